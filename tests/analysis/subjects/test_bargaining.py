"""Shares that theory gives to bargainers, and where it gives none."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.subjects.bargaining import division, is_equilibrium, proposer_share
from pandas import DataFrame


def predicted(prediction: Any, **run: Any) -> Any:
    """Return what a prediction says about a run, given as it stands in a frame."""
    return prediction.of(DataFrame([run])).iloc[0]


LEGISLATURE = {"model": "legislature", "recognition": "random", "discount": 0.8, "nodes": 5, "needed": 3}


@pytest.mark.parametrize(
    ("settings", "share"),
    [
        ({}, 0.68),
        ({"deadline": "none", "network": "complete(n=5)", "generosity": 1.0}, 0.68),
        ({"break_off": 0.25}, 0.76),  # 0.8 * 0.75 = 0.6
        ({"recognition": "rotating"}, 1),
        ({"recognition": "rotating", "needed": 5, "discount": 1.0}, 0.2),
        ({"recognition": "fixed", "needed": 5}, 1),
    ],
)
def test_the_first_proposers_share(settings: dict[str, object], share: float) -> None:
    assert predicted(proposer_share, **{**LEGISLATURE, **settings}) == pytest.approx(share, abs=1e-12)


@pytest.mark.parametrize(
    "settings",
    [
        {"deadline": 9},
        {"network": "ring(n=5)"},
        {"generosity": 2},
        {"demand": 0.5},
        {"tremble": 0.1},
        {"needed": 0},
    ],
)
def test_no_share_where_theory_is_silent(settings: dict[str, object]) -> None:
    assert np.isnan(predicted(proposer_share, **{**LEGISLATURE, **settings}))


GAME = {"model": "negotiation"}


def test_division_of_a_pie() -> None:
    found = predicted(division, **GAME, domain="pie(steps=100, discount=[0.5, 0.5])", deadline=np.nan)
    assert found.discounts == (0.5, 0.5)
    assert found.share == pytest.approx(2 / 3)
    assert found.error == pytest.approx(0.01 / 0.75)
    assert predicted(division, **GAME, domain="pie", deadline=3) == ((1.0, 1.0), 1.0, 0.03)


@pytest.mark.parametrize(
    "settings",
    [
        {"deadline": np.nan},
        {"domain": "my-own"},
        {"domain": "random"},
        {"domain": "pie(reservation=0.1)"},
        {"model": "market"},
        {"model": "somebody.py:Bargain"},
    ],
)
def test_no_division_where_theory_is_silent(settings: dict[str, object]) -> None:
    assert predicted(division, **{**GAME, "domain": "pie", "deadline": 3, **settings}) is None


def test_theory_applies_to_two_equilibrium_tactics() -> None:
    game = {**GAME, "tactic": "equilibrium", "rivals": "equilibrium"}
    assert predicted(is_equilibrium, **game)
    for other in (
        {"rivals": "micro"},
        {"procedure": "single-text"},
        {"tactics": "{1: micro}"},
    ):
        assert not predicted(is_equilibrium, **{**game, **other})
