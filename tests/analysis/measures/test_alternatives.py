"""The measure of alternatives compares the seller's gain with that in the same replicate without lies."""

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures.alternatives import alternatives


def test_the_change_is_paired_with_the_honest_run() -> None:
    runs = pd.DataFrame(
        {"run": range(4), "replicate": [0, 1, 0, 1], "conduct": ["honest"] * 2 + ["inventing"] * 2}
    ).assign(model="negotiation", domain="trade", rival_offers="told", traitors=1, deals=1, caught=0)
    parties = pd.DataFrame({"run": range(4), "gain": [10.0, 30.0, 15.0, 35.0]})
    table = alternatives(runs, parties.assign(step=9, party=0, side="seller"))
    assert table[["buyers", "gain", "change"]].to_numpy().tolist() == [[1, 20, 0], [1, 25, 5]]
    assert alternatives.digest(table)["buyers=1"].tolist() == [20, 25]


@pytest.mark.parametrize("traitors", [{"traitors": [0, 1]}, {"traitor_share": [0, 0.34]}])
def test_the_change_can_compare_with_runs_without_traitors(traitors: dict[str, list[float]]) -> None:
    star = {"network": "star(n=3)", "domain": "trade(cost=0.0)", "roles": "{0: seller, '*': buyer}"}
    lie = {"capacity": 1, "placement": "first", "conduct": "bluff(share=0.7)", "deadline": 10}
    table = alternatives.of(sweep("negotiation", star | lie | traitors, record=["parties"], seed=1))
    honest_gain, gain = table["gain"]
    assert gain != honest_gain
    assert table["change"].tolist() == pytest.approx([0, gain - honest_gain])
