"""Thresholds and rounds of protocols."""

from math import nan
from typing import Any

import numpy as np
import pytest
from accord.analysis.subjects.messages import Rounds, proven_bound, rounds
from pandas import DataFrame


def predicted(prediction: Any, **run: Any) -> Any:
    """Return what a prediction says about a run, given as it stands in a frame."""
    return prediction.of(DataFrame([run])).iloc[0]


def of(protocol: str, nodes: int, f: int, initial: str) -> Rounds:
    return predicted(rounds, model="generals", protocol=protocol, nodes=nodes, f=f, initial=initial)


def test_ben_or_rounds_are_means_over_inputs() -> None:
    # recomputed: against the strongest adversary 5 rounds from mixed inputs with n=3, f=1
    assert of("ben-or", 3, 1, "bits").worst == pytest.approx(0.75 * 5 + 0.25)
    assert of("ben-or", 3, 1, "bits(p=1)") == pytest.approx(Rounds(1, 1, 1, 1))
    best, chance, worst, seeing = of("ben-or", 7, 2, "bits(p=0.3)")
    assert best < chance < worst < seeing


def test_the_worst_case_of_many_parties_is_unknown() -> None:
    assert not np.isnan(of("ben-or", 50, 1, "bits")).any()
    assert np.isnan(of("ben-or", 51, 1, "bits")).tolist() == [False, False, True, True]


def test_the_rounds_need_a_number_for_f() -> None:
    run = {"model": "generals", "protocol": "ben-or", "nodes": 5, "initial": "bits"}
    assert predicted(rounds, **run, f=2) == of("ben-or", 5, 2, "bits")
    assert predicted(rounds, **run, f=None) == Rounds()


@pytest.mark.parametrize(
    "point",
    [
        ("ben-or-byzantine", 6, 1, "bits"),
        ("ben-or", 4, 2, "bits"),
        ("ben-or", 3, 1, "ramp"),
        ("ben-or", 3, 1, "mine"),
    ],
)
def test_of_other_things_nothing_is_said(point: tuple[str, int, int, str]) -> None:
    assert np.isnan(of(*point)).all()


@pytest.mark.parametrize(
    ("protocol", "faulty", "bound"),
    [
        ("bracha", 3, 10),
        ("phase-king(phases=1)", 2, nan),  # a weaker setting proves nothing
        ("phase-king(phases=4)", 2, 9),  # a stronger one takes nothing away
        ("bracha(echo=3)", 1, nan),  # proven with four parties and not with more
        ("my-own(x=1)", 1, nan),
    ],
)
def test_bounds_are_those_proven_or_else_claimed(protocol: str, faulty: int, bound: float) -> None:
    found = predicted(proven_bound, model="generals", protocol=protocol, faulty=faulty)
    assert found == pytest.approx(bound, nan_ok=True)
