"""An honest traitor changes nothing, so it is the control for all lies."""

from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.agents.conducts import conducts

pytestmark = pytest.mark.quick

_DEALING: dict[str, dict[str, Any]] = {
    "market": {
        "trader": ["zero-intelligence", "zip"],
        "institution": ["continuous-double-auction", "posted-prices"],
    },
    "exchange": {"network": "complete(n=6)", "max_steps": 20},
    "matching": {"network": "path(n=6)", "matching": ["leaving", "replacement"]},
    "dispatch": {
        "payment": ["uniform", "vcg"],
        "case": "given(units=[[1,1,0,0,9],[2,1,0,0,9],[3,1,0,0,9]], demand=9)",
    },
    "negotiation": {"network": "path(n=4)", "domain": "random(issues=1, levels=4, reservation=0.1)"},
    "treaty": {"network": "complete(n=4)"},
}


@pytest.mark.slow
@pytest.mark.parametrize("model", _DEALING)
def test_every_party_gains_the_same_as_without_traitors(model: str) -> None:
    without, honest = (
        sweep(model, {**_DEALING[model], **lies}, replicates=2, seed=1, record=("parties",)).parties
        for lies in ({"traitors": 0}, {"traitors": 1, "conduct": "honest"})
    )
    assert honest["traitor"].sum() > without["traitor"].sum() == 0
    same = ["party", "utility" if model == "negotiation" else "gain"]
    pd.testing.assert_frame_equal(honest[same], without[same])


def test_only_this_conduct_does_not_lie() -> None:
    texts = [f"{name}(scripted)" if kind.needs_briefing else name for name, kind in conducts.items()]
    assert [text for text in texts if not conducts.choose(text).lies] == ["honest"]


def test_joined_conducts_lie_if_one_of_them_lies() -> None:
    assert not conducts.choose("honest + honest").lies
    assert conducts.choose("honest + breach").lies
