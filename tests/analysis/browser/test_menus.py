"""Buttons and menus have the words of the figures, and begin with the main settings."""

import pytest
from accord import sweep
from accord.analysis.browser.menus import name_controls, order_settings
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import scenes_of
from accord.analysis.browser.switch_values import SWITCHES
from accord.analysis.browser.switches import list_switches
from accord.analysis.vocabulary.factors import name_factor
from accord.analysis.vocabulary.levels import name_levels_in_words
from accord.models import models


def open_first_scene(model: str) -> Playback:
    return Playback(models[model], scenes_of(model)[0].side.address)


@pytest.mark.parametrize(
    ("model", "mechanism"),
    [
        ("price-ledger", ["mechanism"]),
        ("averaging", ["rule"]),
        ("generals", ["protocol"]),
        ("servers", ["protocol"]),
        ("market", ["institution"]),
        ("negotiation", ["procedure", "tactic"]),
    ],
)
def test_a_menu_begins_with_the_main_settings(model: str, mechanism: list[str]) -> None:
    expected = [*mechanism, "network", "traitors", "conduct"]
    assert order_settings(name_controls(open_first_scene(model)))[: len(expected)] == expected


@pytest.mark.parametrize("model", SWITCHES)
def test_buttons_have_the_words_of_the_menus(model: str) -> None:
    playback = open_first_scene(model)
    controls = name_controls(playback)
    for label, field, values in list_switches(playback):
        if field == "traitors":
            assert f"Number of {label.lower()}" == controls[field].label
        else:
            assert label == controls[field].label
            is_flag = controls[field].kind == "switch"
            assert set(values) <= ({"No", "Yes"} if is_flag else set(controls[field].words.values()))


def test_a_menu_has_the_words_of_the_figures() -> None:
    control = name_controls(open_first_scene("price-ledger"))["mechanism"]
    result = sweep("price-ledger", mechanism=list(control.choices), max_steps=1)
    assert control.label == str(name_factor(result.runs, "mechanism"))
    assert control.words == name_levels_in_words(result, "mechanism")
