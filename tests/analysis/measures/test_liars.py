"""Gains and losses from lies: means, differences from runs without liars, and the digest."""

from itertools import chain
from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.figures.efficiency_liars import efficiency_liars
from accord.analysis.measures.liars import liars
from accord.analysis.reports.tables import format_markdown_table
from accord.analysis.statistics.intervals import mean_interval
from accord.core.errors import InputError


def run(
    traitors: int, replicate: int, honest: float, liar: float | None = None, **more: Any
) -> dict[str, Any]:
    """Return a run of a market with four traders, each with a benchmark of 10."""
    return {
        "valuation": "smith", "institution": "call-auction", "trader": "truthful", "conduct": "misreport",
        "traitors": traitors, "seed": 1, "replicate": replicate, "nodes": 4, "honest_gain": honest, "honest_due": 10.0,
        "traitor_gain": liar, "traitor_due": 10.0 if traitors else None, "breached": 0, "caught": 0, "caught_by": "",
        "efficiency": 1.0, "status": "ok", **more,
    }  # fmt: skip


def controlled(*runs: dict[str, Any]) -> pd.DataFrame:
    """Return a frame in which each run with a lie is followed by its control run."""
    frame = pd.DataFrame(runs).assign(model="market", run=range(len(runs)))
    return frame.assign(control=frame["run"] // 2 * 2 + 1)


def test_changes_are_differences_from_the_same_parties_in_the_control_run() -> None:
    table = liars(
        controlled(
            run(1, 0, 7, 12),
            run(1, 0, 9, 11, conduct="honest"),
            run(1, 1, 4, 9),
            run(1, 1, 5, 4, conduct="honest"),
        )
    )
    lied, honest = table.itertuples()
    assert (honest.honest_change, lied.honest_change, lied.traitor_change) == (0, -1.5, 3)
    assert (lied.honest_change_low, lied.honest_change_high) == pytest.approx(mean_interval([-2, -1]))
    assert honest.surplus == pytest.approx((3 * 9 + 11 + 3 * 5 + 4) / 80)
    assert liars.digest(table)[["traitor_change", "honest_change"]].to_numpy().tolist() == [[3, -1.5]]


def test_a_control_without_traitors_measures_only_the_effect_of_random_traitors() -> None:
    runs = controlled(
        run(1, 0, 7, 12, placement="random"),
        run(0, 0, 9, placement="random"),
        run(1, 0, 4, 12, placement="first"),
        run(0, 0, 9, placement="first"),
    )
    changes = liars(runs).query("traitors == 1").set_index("placement")["honest_change"]
    assert changes["random"] == -2
    assert pd.isna(changes["first"])


def test_without_control_runs_the_effect_of_lies_is_unknown() -> None:
    table = liars(pd.DataFrame([run(0, 0, 10), run(1, 0, 6, 14)]).assign(model="market"))
    assert table[["honest_change", "traitor_change"]].isna().all(axis=None)
    assert liars.digest(table)[["traitor_gain", "traitor_due"]].to_numpy().tolist() == [[14, 10]]


def test_without_control_runs_no_change_is_called_insignificant() -> None:
    table = liars(sweep("market", {"traitors": 2, "conduct": "breach", "periods": 1}, replicates=2).runs)
    assert table[["honest_change_sure", "traitor_change_sure"]].isna().all(axis=None)
    assert "sure" not in format_markdown_table(liars.digest(table))[0]


def test_without_control_runs_the_changes_are_those_against_no_traitors() -> None:
    star = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)", "placement": "first"}
    table = liars.of(sweep("negotiation", star, traitors=[0, 1], conduct="bluff(share=0.4)"))
    assert liars.digest(table)[["traitor_change", "honest_change"]].to_numpy().tolist() == [[48, -12]]


def test_ways_of_detection() -> None:
    runs = [
        run(0, 0, 10),
        run(2, 0, 5, 1, caught=2, caught_by="settlement", breached=3),
        run(2, 1, 5, 1, caught=1, caught_by="comparison settlement", breached=1),
    ]
    table = liars(pd.DataFrame(runs).assign(model="market"))
    assert table["caught_by"].tolist() == ["", "comparison settlement"]
    assert (table["caught"].iloc[1], table["breached"].iloc[1]) == (0.75, 2)
    assert liars.digest(table)["traitors"].tolist() == [2]


def test_the_digest_of_many_settings_has_the_greatest_gain_and_the_greatest_loss() -> None:
    pairs = [
        (run(1, 0, 9, periods, periods=periods), run(1, 0, 9, 30, periods=periods, conduct="honest"))
        for periods in range(1, 33)
    ]
    changes = liars.digest(liars(controlled(*chain(*pairs))))["traitor_change"].tolist()
    assert (len(changes), changes[0], changes[-1]) == (32, 2, -29)  # each level of `periods` has a row


_DEALING: dict[str, dict[str, Any]] = {
    "market": {
        "valuation": "uniform(buyers=3, sellers=3)",
        "institution": "call-auction",
        "trader": "truthful",
        "periods": 1,
    },
    "exchange": {"network": "complete(n=6)", "max_steps": 20},
    "matching": {"network": "path(n=6)", "matching": "leaving"},
    "dispatch": {},
    "negotiation": {"network": "path(n=4)", "domain": "random(issues=1, levels=4, reservation=0.1)"},
}


@pytest.mark.parametrize("model", _DEALING)
def test_every_model_with_deals_is_measured(model: str) -> None:
    factors = {**_DEALING[model], "traitors": [1, 2], "conduct": ["misreport(factor=1.3)", "breach"]}
    result = sweep(model, factors, control={"conduct": "honest"}, replicates=2, seed=1, record=())
    table = liars(result.runs)
    assert (len(table), table["failed"].sum()) == (6, 0)
    rows = table.set_index(["conduct", "traitors"])
    assert (rows.loc["honest", ["honest_change", "traitor_change"]] == 0).all(axis=None)
    assert rows.loc[("breach", 2), "traitor_gain"] == 0  # a breached deal gives no gain
    assert set(rows.loc["breach", "caught_by"]) == {"settlement"}
    assert (rows.loc["misreport(factor=1.3)", "caught"].dropna() == 0).all()
    assert len(liars.digest(table)) == 4
    drawn = efficiency_liars.cases(result)
    assert set(drawn["who"]) == {"all", "honest", "liars"}
    assert drawn.loc[(drawn["who"] == "all") & (drawn["conduct"] == "honest"), "gain"].gt(0).any()


def test_treaties_have_no_breached_deals() -> None:
    factors = {"traitors": [0, 1], "conduct": ["silent", "forging"], "placement": "last"}
    table = liars(sweep("treaty", factors, replicates=2, seed=1, record=()).runs)
    assert {"breached", "caught_by"}.isdisjoint(table.columns)
    assert table.loc[table["traitors"] == 0, "surplus"].notna().all()
    assert len(liars.digest(table)) == 2


def test_exchanges_of_money_have_no_benchmark() -> None:
    factors = {
        "exchange": "coin",
        "endowment": "equal(amount=2)",
        "network": "complete(n=6)",
        "max_steps": 10,
        "traitors": 1,
        "conduct": "breach(p=1)",
    }
    result = sweep("exchange", factors, control={"conduct": "honest"}, replicates=2, seed=1, record=())
    lied = liars(result.runs).iloc[0]
    assert lied.traitor_change > 0 > lied.honest_change
    assert 5 * lied.honest_gain + lied.traitor_gain == pytest.approx(0)  # the number of coins is constant
    assert pd.isna(lied.surplus)
    with pytest.raises(InputError, match="these runs have none; use the measure liars"):
        efficiency_liars.cases(result)


def test_each_institution_has_a_panel() -> None:
    factors = {"network": "path(n=4)", "matching": ["leaving", "replacement"], "traitors": [0, 1]}
    drawn = efficiency_liars.cases(sweep("matching", factors, seed=1, record=()))
    assert set(drawn["institution"]) == {"leaving", "replacement"}


def test_rounding_errors_are_no_gains() -> None:
    runs = [
        each
        for replicate in range(3)
        for each in (
            run(1, replicate, 9 - 1e-9, 9 + 1e-9 * replicate),
            run(1, replicate, 9, 9, conduct="honest"),
        )
    ]
    assert not liars(controlled(*runs)).filter(like="_sure").any(axis=None)


def test_the_surplus_is_known_if_all_parties_lie() -> None:
    runs = pd.DataFrame([run(4, 0, float("nan"), 7, honest_due=float("nan"))]).assign(model="market")
    assert liars(runs)["surplus"].item() == pytest.approx(0.7)
    result = sweep("matching", network="path(n=4)", matching="leaving", traitors=4)
    assert efficiency_liars.cases(result)["who"].tolist() == ["all", "liars"]
