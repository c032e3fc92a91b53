"""Opinions over time: lines for few parties, counts for many, on axes that rarely change."""

import json
from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.analysis.browser.views.opinions import opinions
from accord.analysis.styles.style import VERMILION
from accord.analysis.subjects.opinions import trajectory
from accord.models.catalogue import models


def _playback(model: str, step: int = 0, **settings: str) -> Playback:
    playback = Playback(models[model], Address(model, settings, seed=1, step=step))
    assert opinions.fits(playback.model)
    return playback


def test_only_models_with_changing_numbers_have_this_view() -> None:
    having = {name for name, kind in models.items() if opinions.fits(kind(rng=1))}
    assert not having & {"servers", "registers", "disks", "generals", "treaty"}
    assert {"averaging", "exchange", "negotiation", "market"} <= having


def test_few_parties_have_lines_and_traitors_have_another_colour() -> None:
    playback = _playback("averaging", 3, network="karate", traitors="1", conduct="stubborn(value=3)")
    chart: Any = opinions(playback)
    assert json.loads(json.dumps(chart, allow_nan=False)) == chart
    steps, *rows = chart["dataset"]["source"]
    assert steps == [0, 1, 2, 3]
    model: Any = playback.model
    (traitor,) = model.traitors.tolist()
    expected = model.opinions.copy()
    expected[traitor] = 3.0  # its quote, not its own opinion
    assert [row[-1] for row in rows] == pytest.approx(expected, rel=1e-4)
    assert rows[traitor] == [None, 3.0, 3.0, 3.0]
    told = "Traitor: mean of what it sends"
    assert [each["name"] for each in chart["series"] if each["color"] == VERMILION] == [
        f"party {traitor}",
        told,
    ]
    assert chart["legend"]["data"] == ["Honest party", told]
    assert chart["xAxis"]["max"] == 10


def test_lines_are_those_of_the_figure() -> None:
    found = sweep(
        "averaging", {"network": "petersen", "traitors": 2, "conduct": "random", "max_steps": 4}, seed=1
    )
    drawn = trajectory(found.runs.iloc[0].to_dict()).pivot_table(
        index="party", columns="step", values="opinion"
    )
    settings = {"network": "petersen", "traitors": "2", "conduct": "random", "max_steps": "4"}
    _, *rows = opinions(_playback("averaging", 4, **settings))["dataset"]["source"]
    assert np.array(rows, dtype=float) == pytest.approx(drawn.to_numpy(), rel=1e-4, nan_ok=True)


def test_missing_values_leave_a_gap() -> None:
    _, *rows = opinions(_playback("market", 1))["dataset"]["source"]
    assert all(row[0] is None for row in rows)
    assert any(row[1] is not None for row in rows)


def test_lines_that_end_close_together_share_a_label_above_the_axis() -> None:
    chart = opinions(
        _playback("averaging", network="ring(n=5)", initial="given(values=[0, 0.04, 0.06, 1, 0])")
    )
    labels = {line["name"]: line["endLabel"] for line in chart["series"][:5] if line["endLabel"]["show"]}
    texts = {name: label["formatter"] for name, label in labels.items()}
    assert texts == {"party 0": "3 parties", "party 2": "{a}", "party 3": "{a}"}
    assert labels["party 0"]["verticalAlign"] == "bottom"


def test_lines_without_points_have_no_label() -> None:
    playback = _playback("averaging", network="ring(n=12)", initial="ramp", traitors="2")
    lines = opinions(playback)["series"][:12]
    assert [
        node for node in range(12) if not lines[node]["endLabel"]["show"]
    ] == playback.model.traitors.tolist()


def test_the_legend_and_the_caption_name_only_what_is_drawn() -> None:
    playback = _playback("price-ledger", 4, traitors="3")
    chart = opinions(playback)
    assert chart["legend"]["data"] == ["Honest party"]
    assert (chart["xAxis"]["name"], chart["yAxis"]["name"]) == ("Round", "Prices (monetary units)")
    assert (
        opinions.write_caption(playback.model) == "Each line is one party. Only the steps so far are shown."
    )
    crowd = models["averaging"](network="ring(n=51)", rng=1)
    assert opinions.write_caption(crowd).startswith("Colours show how many parties have each value.")


def test_many_parties_are_counted_by_opinion() -> None:
    playback = _playback("averaging", 4, network="ring(n=300)")
    chart: Any = opinions(playback)
    assert json.loads(json.dumps(chart, allow_nan=False)) == chart
    (series,) = chart["series"]
    for step in range(5):
        assert sum(count for time, _, count, _ in series["data"] if time == str(step)) == 300
    levels = chart["yAxis"]["data"]
    assert len(set(levels)) == len(levels)
    now = playback.model.opinions  # type: ignore[attr-defined]
    held = [float(level) for time, level, *_ in series["data"] if time == "4"]
    assert min(held) == pytest.approx(now.min(), abs=0.02)
    assert max(held) == pytest.approx(now.max(), abs=0.02)
    assert chart["visualMap"]["max"] == round(np.log10(300), 2)


def test_long_runs_have_a_limited_number_of_columns() -> None:
    playback = _playback("averaging", 700, network="ring(n=200)")
    chart: Any = opinions(playback)
    columns = chart["xAxis"]["data"]
    assert len(columns) <= playback.trail.MOST
    assert str(playback.step) in columns
    assert len(set(columns)) == len(columns)
    assert len(json.dumps(chart)) < 250_000


def test_a_bargainer_has_the_colour_of_its_offers() -> None:
    playback = Playback(models["negotiation"], Address("negotiation", {"domain": "flat"}, step=3))
    offers = {each.get("name"): each.get("color") for each in views["offer-space"](playback)["series"]}
    lines = {each["name"]: each["color"] for each in opinions(playback)["series"]}
    assert lines == {name: offers[f"Offers of {name}"] for name in ("tenant", "landlord")}
