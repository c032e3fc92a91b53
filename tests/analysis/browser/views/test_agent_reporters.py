"""Agent reporters: means, ranges and shares by step."""

from pathlib import Path
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views.agent_reporters import agent_reporters
from accord.experiments.user_code.loading import load_model

FIRMS = f"{Path(__file__).parents[2] / 'own_models/firms.py'}:Firms"


def curves(model: str, step: int, **settings: str) -> list[tuple[str, Any]]:
    chart = agent_reporters(Playback(load_model(model), Address("own", settings, step=step)))
    return [
        (line["name"], dict(point["value"] if "step" in point else point for point in line["data"]))
        for line in chart["series"]
    ]


def test_texts_have_shares_and_numbers_have_a_mean_and_a_range() -> None:
    assert curves(FIRMS, 2) == [  # the sets are left out
        ("Word: apple", {1: 0.2, 2: 0}),
        ("Word: pear", {1: 0.8, 2: 1}),
        ("Mean", {1: 4, 2: 6}),
        ("Range", {1: 10, 2: 20}),
        ("Range", {1: 1, 2: 1}),
    ]


def test_traitors_have_their_own_mean() -> None:
    shown = dict(curves(FIRMS, 2, traitors="1", placement="last", conduct="bluff"))
    assert (shown["Honest"], shown["Traitors"]) == ({1: 4, 2: 6.5}, {1: 4, 2: 4})


def test_a_model_without_data_has_empty_axes() -> None:
    assert not any(points for _, points in curves(FIRMS, 0))


def test_a_long_run_with_many_agents_keeps_its_first_and_last_step() -> None:
    means = dict(curves("mesa.examples:BoltzmannWealth", 41, n="1000"))["Mean"]
    assert means == pytest.approx(dict.fromkeys([*range(0, 41, 8), 41], 1))  # money is conserved
