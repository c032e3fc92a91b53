"""Balanced outcomes of small networks: Easley and Kleinberg, Networks, Crowds, and Markets, chapter 12."""

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures.balanced_outcomes import balanced_outcomes
from accord.core.errors import InputError

GAME = {"domain": "pie(size=24, steps=24)", "deadline": 10}


def test_known_outcomes_of_lines_and_none_in_a_triangle() -> None:
    networks = ["path(n=2)", "path(n=3)", "path(n=4)", "ring(n=3)"]
    result = sweep("negotiation", {**GAME, "network": networks, "capacity": 1}, record=["parties"])
    table = balanced_outcomes.of(result)
    assert table["balanced"].tolist() == pytest.approx([12, 24, 16, float("nan")], nan_ok=True, abs=1e-3)
    assert table["gain"][1] == result.replay(1).gains()[1]


def test_a_given_network_is_shown_with_its_name() -> None:
    table = pd.DataFrame(
        {"network": ["given(kite#a73ac29c)", "path(n=4)"], "runs": 1, "gain": 9.0, "balanced": 16.0}
    )
    assert balanced_outcomes.digest(table)["network"].tolist() == ["Kite", "Path"]


def test_the_theory_needs_one_deal_for_each_party() -> None:
    result = sweep("negotiation", {**GAME, "network": "path(n=3)"}, record=["parties"])
    with pytest.raises(InputError, match="capacity=1"):
        balanced_outcomes.of(result)
