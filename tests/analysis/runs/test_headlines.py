"""The headline results that models declare."""

import accord
import pytest
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.runs.quantities import quantities
from accord.models import Market, models
from mesa.examples import BoltzmannWealth


@pytest.mark.heavy_except("settlement")
@pytest.mark.parametrize("name", models)
def test_every_model_declares_two_to_four_results(name: str) -> None:
    kind = models[name]
    columns = {"steps", *kind.outcomes, *kind.Scenario.model_fields, *(each.name for each in kind.properties)}
    assert 2 <= len(set(kind.headlines)) == len(kind.headlines) <= 4
    for each in kind.headlines:
        assert each in columns or set(quantities[each].needs) <= columns
    table = accord.sweep(name, {"max_steps": 3}, record=()).summary(*kind.headlines)
    assert set(kind.headlines) <= set(table.columns)


class Mine(Market):
    headlines = ("revenue", "trades")


def test_a_model_of_the_user_has_its_own_or_its_numbers() -> None:
    assert find_headlines(accord.sweep(Mine, {"periods": 1})).names == ("revenue", "trades")
    assert find_headlines(accord.sweep(BoltzmannWealth, {"n": 5, "max_steps": 2})).names == (
        "Gini",
        "Wealth",
        "wealth",
    )


def test_a_result_without_values_is_left_out() -> None:
    assert "traitor_gain" not in find_headlines(accord.sweep("matching", {"max_steps": 2})).names


@pytest.mark.parametrize(
    "factor", [{"tactic": ["stubborn", "micro"]}, {"tactic.beta": [1, 2]}, {"rivals.beta": [1, 2]}]
)
def test_a_comparison_of_tactics_begins_with_their_advantage(factor: dict[str, list[object]]) -> None:
    result = accord.sweep(
        "negotiation", {"tactic": "time-dependent", "rivals": "time-dependent", **factor, "deadline": 4}
    )
    assert find_headlines(result).names[:2] == ("advantage", "realised_efficiency")
