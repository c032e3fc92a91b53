"""Words for people."""

import math

import numpy as np
import pytest
from accord.analysis.labels import heading, number, share
from accord.analysis.vocabulary.text_forms import level_labels, panel_title, write_text_form


def test_names_alone_where_they_tell_levels_apart() -> None:
    assert level_labels(["barabasi-albert(n=60)", "les-miserables", 3]) == {
        "barabasi-albert(n=60)": "Barabási-Albert",
        "les-miserables": "Les Misérables",
        3: "3",
    }
    assert list(level_labels(["ring(n=9)", "ring(n=12)", "ring(n=9)"]).values()) == [
        "Ring (n = 9)",
        "Ring (n = 12)",
    ]


@pytest.mark.parametrize("text", ["mine", "a + (b", "data-1.0.csv", "x=3", "ring(9)", "a; b(x=1), c"])
def test_texts_that_name_nothing_stay_as_they_are(text: str) -> None:
    assert number(text) == text


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (0, "0"),
        (1e-12, "1e-12"),
        (math.inf, "inf"),
        (None, ""),
        (True, "True"),
        (1234567.0, "1.235e+06"),
        (1_000_000, "1000000"),
        (-2.5, "-2.5"),
    ],
)
def test_number(value: object, text: str) -> None:
    assert number(value) == text


def test_titles_and_headings() -> None:
    assert panel_title("traitors", "2") == "2 traitors"
    assert panel_title("rule", "W-MSR") == "W-MSR"
    assert heading("tolerance-map") == "Tolerance map"
    assert share(math.nan) == ""


@pytest.mark.parametrize(("name", "part"), [("max", "Maximum"), ("english", "English auction")])
def test_an_ordinary_word_names_a_part_only_if_it_is_built_in(name: str, part: str) -> None:
    assert write_text_form(name, [name]) == part
    assert write_text_form(name, []) == name
    assert heading(name) == level_labels([name])[name] == name.capitalize()


def test_only_all_and_none_are_100_and_0_percent() -> None:
    assert [share(each) for each in (1, sum([0.1] * 10), 0)] == ["100 %", "100 %", "0 %"]
    assert [share(each) for each in (0.9995, 0.99999, 1e-5)] == ["99.95 %", "99.999 %", "0.001 %"]


def test_an_array_becomes_one_line():
    """It can be the default of a Mesa model, which the report lists."""
    assert number(np.array([[1, 2], [3, 4]])) == "[[1 2] [3 4]]"
