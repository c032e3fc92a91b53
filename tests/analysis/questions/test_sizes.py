"""Searches that cannot finish are refused before they begin."""

import pytest
from accord import InputError, attack, incentives
from accord.analysis.questions.game.players import Players
from accord.analysis.questions.stages import Stages

MENU = ["honest", *(f"bluff(share=0.{digit})" for digit in range(1, 8))]


@pytest.mark.parametrize("name", ["budget", "replicates", "checks"])
@pytest.mark.parametrize("question", [attack, incentives])
def test_a_billion_is_refused_before_any_sweep(question, name, monkeypatch):
    monkeypatch.delattr(Stages, "sweep")
    with pytest.raises(InputError, match=f"{name}=1000000000 is above the limit of 10,000,000"):
        question("market", {"traitors": 1}, **{name: 10**9})


def test_a_menu_for_a_large_network_is_refused_before_a_model_is_set_up(monkeypatch):
    monkeypatch.delattr(Players, "_seated")
    with pytest.raises(InputError, match="too large: 20,000 parties"):
        incentives("negotiation", {"network": "ring(n=20000)"}, menu=MENU)


def test_a_menu_for_a_large_role_is_refused_before_its_strategies_are_checked(monkeypatch):
    monkeypatch.delattr(Players, "scenario")
    with pytest.raises(InputError, match="too large: its payoff table"):
        incentives("market", {"valuation": "uniform(buyers=300, sellers=20)"}, menu={"buyer": MENU})
