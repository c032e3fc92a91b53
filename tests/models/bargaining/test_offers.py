"""The frame `offers` has all moves of all tactics."""

from typing import Any

import accord
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

LINEAR = {
    "domain": "pie(size=4, steps=4)",
    "tactic": "time-dependent(beta=1)",
    "rivals": "time-dependent(beta=1)",
}


def offers(model: Negotiation) -> pd.DataFrame:
    return pd.DataFrame(model.frame_columns("offers"))


def test_a_known_negotiation() -> None:
    frame = accord.sweep("negotiation", LINEAR | {"deadline": 4}, record=["offers"]).offers
    assert frame[["run", "session", "round", "party", "move", "utility", "text"]].to_numpy().tolist() == [
        [0, 0, 0, 0, "offer", 4, ""],
        [0, 0, 1, 1, "offer", 3, ""],
        [0, 0, 2, 0, "offer", 2, ""],
        [0, 0, 2, 1, "accept", 2, ""],
    ]
    assert frame["outcome"].tolist() == ["share=4.0", "share=1.0", "share=2.0", "share=2.0"]


@pytest.mark.parametrize(
    "more",
    [
        {},
        {"network": "ring(n=4)"},
        {"procedure": "sealed-offers"},
        {"tactic": "stubborn", "rivals": "stubborn"},
    ],
    ids=str,
)
def test_settled_and_played_runs_have_the_same_rows_at_any_step(more: dict[str, Any]) -> None:
    settings = LINEAR | {"deadline": 6, "rng": 1} | more
    played = Negotiation(**settings)
    counts = [len(offers(played))]
    while played.running:
        played.step()
        counts.append(len(offers(played)))
    assert counts[0] == 0
    assert counts == sorted(set(counts))
    pd.testing.assert_frame_equal(offers(played), offers(Negotiation(**settings).run()))
    assert (offers(played)["move"] == "offer").sum() == played.outcome()["offers"]


def test_a_mediator_and_a_party_that_leaves() -> None:
    mediated = offers(Negotiation(procedure="single-text", deadline=3, rng=1).run())
    assert mediated[["party", "label"]].to_numpy().tolist() == [[-1, "mediator"]] * 3
    left = offers(Negotiation(domain="pie(reservation=[0, 2])").run())
    assert left[["party", "move"]].to_numpy().tolist() == [[0, "offer"], [1, "leave"]]
    assert (left["outcome"][1], left["utility"].isna().tolist()) == ("", [False, True])


def test_other_models_refuse_the_frame() -> None:
    with pytest.raises(InputError, match="a model such as negotiation"):
        accord.sweep("averaging", {}, record=["offers"])
