"""The tournament: a tactic that never concedes reaches no deal against itself and has the lowest rank."""

import pytest
from accord.analysis.measures.best_responses import best_responses
from accord.analysis.measures.tournament import tournament
from accord.experiments.studies import studies


def test_its_small_size_ranks(small) -> None:
    study = studies["tournament"]
    assert study.factors["tactic"] == study.factors["rivals"]
    result = small("tournament")
    assert set(result.runs["status"]) == {"ok"}
    table = tournament(result.runs).set_index("entry")
    # no deal, so that both get the reservation value
    assert table.loc["stubborn", "itself"] == pytest.approx(0.1)
    assert table.index[-1] == "stubborn"
    pairs = best_responses(result.runs).set_index(["entry", "opponent"])
    assert pairs.loc[("micro", "micro"), "equilibrium"]
