"""Selecting runs by levels: every text form of a level means the same."""

from typing import Any

import pytest
from accord import sweep
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.core.errors import InputError
from accord.experiments import Result
from accord.experiments.designs.design import Design
from accord.experiments.reading.selecting import mark_points_with_levels


@pytest.fixture(scope="module")
def result() -> Result:
    factors = {
        "tactic": ["time-dependent(beta=1)", "time-dependent(beta=0.5)", "micro"],
        "domain": "pie(steps=10)",
        "domain.discount": [[0.5, 0.9], 1.0],
        "deadline": [None, 5],
    }
    return sweep("negotiation", factors, replicates=2)


@pytest.mark.parametrize(
    "level",
    [
        "time-dependent(beta=1)",
        "time-dependent(beta=1.0)",
        " time-dependent( beta = 1 ) ",
        {"name": "time-dependent", "beta": 1},
        TimeDependent(beta=1),
    ],
)
def test_a_level_can_be_written_in_every_form(result: Result, level: Any) -> None:
    runs = result.select(tactic=level).runs
    assert len(runs) == 8
    assert set(runs["tactic"]) == {"time-dependent(beta=1.0)"}


@pytest.mark.parametrize(
    ("levels", "count"),
    [
        ({"deadline": None}, 12),
        ({"deadline": "none"}, 12),
        ({"deadline": "5"}, 12),
        ({"deadline": [None, 5]}, 24),
        ({"domain.discount": [[0.5, 0.9]]}, 12),
        ({"domain.discount": 1}, 12),
        ({"tactic": ["micro", "time-dependent(beta=.5)"], "deadline": 5}, 8),
        ({}, 24),
    ],
)
def test_several_levels_and_factors(result: Result, levels: dict[str, Any], count: int) -> None:
    part = result.select(**levels)
    assert len(part.runs) == count
    assert part.counts == {"ok": count}


def test_selections_can_follow_each_other(result: Result) -> None:
    assert len(result.select(tactic="micro").select(deadline=5).runs) == 4


def test_the_error_names_the_factors_or_levels(result: Result) -> None:
    with pytest.raises(
        InputError, match="speed is not a factor of this sweep; the factors are tactic, domain"
    ):
        result.select(speed=1)
    with pytest.raises(
        InputError, match=r"tactic='boulware' is not a level of this sweep; the levels are time-dep"
    ):
        result.select(tactic="boulware")
    with pytest.raises(InputError, match="deadline=True is not a level"):
        result.select(deadline=True)


def test_levels_of_an_unknown_model_are_compared_as_text_forms() -> None:
    design = Design({"rule": ("mean(k=1.0)", "mean"), "on": (True, 1)})
    assert mark_points_with_levels(design, {"rule": "mean(k=1)"}, None).tolist() == [True, True, False, False]
    assert mark_points_with_levels(design, {"on": 1}, None).tolist() == [False, True, False, True]
