"""Opinions: the predictions for single runs, the opinions that charts show, and final clusters."""

from types import SimpleNamespace
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.subjects.opinions import (
    decay,
    hull,
    rate,
    rounding,
    shown_opinions,
    stubborn_value,
    traitors_of,
    trajectory,
    with_clusters,
)
from accord.core.errors import InputError
from accord.models import Averaging, Dispatch

RUN = {"network": "petersen", "rng": 3, "replicate": 1}


def test_without_traitors() -> None:
    prediction = decay(Averaging(**{**RUN, "weights": "best-constant"}))
    assert prediction is not None
    assert prediction.rate == pytest.approx(3 / 7, abs=1e-12)
    assert prediction.at([0, 2]) == pytest.approx([prediction.initial, prediction.initial * 9 / 49])
    assert prediction.initial == Averaging(network="petersen", rng=3, replicate=1).disagreement


def test_with_one_value_told_for_ever() -> None:
    prediction = decay(Averaging(**{**RUN, "traitors": 2, "conduct": "stubborn(value=2)"}))
    assert prediction is not None
    assert 0.5 < prediction.rate < 1
    assert 1 < prediction.initial / np.sqrt(8) < 2  # each of eight is between 1 and 2 away


@pytest.mark.parametrize("more", [{"rule": "median"}, {"traitors": 1, "conduct": "drift"}, {"traitors": 2}])
def test_nothing_where_nothing_is_known(more: dict[str, object]) -> None:
    assert decay(Averaging(**{**RUN, **more})) is None


def test_stubborn_value() -> None:
    model = Averaging(network="petersen", traitors=1, conduct="stubborn", rng=0)
    assert stubborn_value(model) == model.opinions[model.traitors[0]]
    assert stubborn_value(Averaging(network="petersen", traitors=2, conduct="stubborn", rng=0)) is None
    assert stubborn_value(Averaging(network="petersen", traitors=2, conduct="stubborn(value=2)", rng=0)) == 2
    assert stubborn_value(Averaging(network="petersen", rng=0)) is None


def test_nothing_for_a_model_that_does_not_declare_the_theory() -> None:
    class Weird(Averaging):
        """Opinions that follow other laws."""

        theory = ()

    assert decay(Weird(**RUN)) is None


def test_equal_matrices_are_solved_once(monkeypatch: pytest.MonkeyPatch) -> None:
    solved = []
    monkeypatch.setattr(
        "accord.analysis.subjects.opinions.spectral_rate", lambda matrix: solved.append(matrix) or 0.5
    )
    for seed in range(3):
        assert rate(Averaging(network="ring(n=17)", rng=seed).matrix) == 0.5
    assert len(solved) == 1


@pytest.mark.parametrize(("weights", "is_bound"), [("metropolis", True), ("uniform", False)])
def test_only_a_symmetric_matrix_has_a_bound_at_every_step(weights: str, is_bound: bool) -> None:
    model = Averaging(network="path(n=4)", initial="given(values=[1, 1, 0, 0])", weights=weights, rng=1)
    found = decay(model)
    assert found is not None
    assert found.is_bound == is_bound
    model.step()
    assert (model.disagreement <= found.at(1)) == is_bound


def test_a_traitor_has_the_mean_of_what_it_told() -> None:
    model: Any = Averaging(network="star(n=5)", traitors=1, placement="first", conduct="equivocating", rng=1)
    assert traitors_of(model).tolist() == [0]
    assert np.isnan(shown_opinions(model, model.opinions)[0])  # it has told nothing yet
    model.step()
    shown = shown_opinions(model, model.opinions)
    assert shown[0] == pytest.approx(np.mean(list(model.quotes(0).values())))
    assert shown[0] != model.opinions[0]
    assert shown[1:].tolist() == model.opinions[1:].tolist()


def test_silence_is_missing() -> None:
    model = Averaging(network="star(n=5)", traitors=1, conduct="silent", rng=1)
    model.step()
    assert np.isnan(shown_opinions(model, model.opinions)).sum() == 1


def test_a_traitor_that_is_silent_to_some_has_the_mean_of_what_it_told_the_others() -> None:
    model = SimpleNamespace(traitors=[0], quotes=lambda node: {1: np.nan, 2: 3.0, 3: 4.0})
    assert shown_opinions(model, np.zeros(4)).tolist() == [3.5, 0, 0, 0]


def test_honest_parties_have_their_own_opinions() -> None:
    for model in (Averaging(rng=1), Dispatch(rng=1)):
        model.step()
        assert shown_opinions(model, model.opinions).tolist() == model.opinions.tolist()


def test_a_trajectory_has_every_step_of_a_run() -> None:
    result = sweep(
        "averaging", {"network": "petersen", "traitors": 1, "conduct": "stubborn(value=3)"}, seed=2
    )
    row = result.runs.iloc[0].to_dict()
    parties = trajectory(row)
    assert parties["step"].max() == row["steps"]
    assert (parties.groupby("step")["party"].count() == 10).all()
    traitor = parties[parties["role"] == "traitor"]
    assert set(traitor["opinion"].dropna()) == {3.0}
    assert set(parties["conduct"]) == {"stubborn(value=3.0)"}
    assert trajectory(row, most=4)["step"].max() == 4
    assert trajectory({**row, "steps": 3, "termination": "inconclusive"})["step"].max() == 3


def test_messages_have_no_trajectory() -> None:
    result = sweep("generals", {"network": "complete(n=4)"}, seed=1)
    with pytest.raises(InputError, match="runs of generals have no opinions that change step by step"):
        trajectory(result.runs.iloc[0].to_dict())


def test_the_hull_of_nothing() -> None:
    assert hull(np.array([np.nan, np.inf])) is None


def test_rounding_is_far_smaller_than_a_range_and_never_zero() -> None:
    assert 0 < rounding(1, 1) < rounding(0, 100) < 1e-6


@pytest.mark.parametrize("conduct", ["stubborn(value=3)", "random"])
def test_a_trajectory_of_averaging_shows_what_single_steps_show(conduct: str) -> None:
    settings = {"network": "karate", "traitors": 2, "conduct": conduct, "rule": "median", "max_steps": 60}
    model = Averaging(**settings, rng=1)
    expected = [shown_opinions(model, model.opinions)]
    fast = model.stated_opinions()
    while model.running:
        model.step()
        expected.append(shown_opinions(model, model.opinions))
    assert np.array_equal(fast, expected, equal_nan=True)
    assert np.array_equal(model.stated_opinions(5), expected[:6], equal_nan=True)


def test_gaps_separate_clusters_and_small_ones_are_not_large() -> None:
    runs = pd.DataFrame({"model": "averaging", "run": [0], "rule": "linear"})
    opinions = [0.5, *[1.0] * 15, 1.015, *[1.5] * 13, 0.0]  # 1 % of the initial range is 0.02
    roles = ["negotiator"] * 30 + ["traitor"]
    first = pd.DataFrame({"run": 0, "step": 0, "role": roles, "opinion": [*np.linspace(0, 2, 30), 9]})
    last = first.assign(step=7, opinion=opinions)
    found = with_clusters(runs, pd.concat([first, last]))
    assert found[["clusters", "large"]].to_numpy().tolist() == [[3, 2]]
    assert found["theory"].isna().all()


def test_theory_is_known_for_one_rule() -> None:
    result = sweep(
        "averaging",
        {
            "rule": ["hegselmann-krause(epsilon=0.1)", "deffuant"],
            "initial": "ramp",
            "network": "complete(n=9)",
        },
        record=("parties",),
    )
    theory = with_clusters(result.runs, result.parties)["theory"]
    assert theory.iloc[0] == pytest.approx(1 / 0.26)
    assert np.isnan(theory.iloc[1])
