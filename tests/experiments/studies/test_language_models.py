"""The study of language models: its small version starts a scripted server, and says so."""

import pytest
from accord.analysis.measures.language_models import language_models
from accord.core.errors import InputError
from accord.experiments.studies import studies

STUDY = studies["language-models"]


def test_its_small_size_has_all_games_and_says_that_a_script_answered(small) -> None:
    result = small("language-models")
    assert set(result.runs["status"]) == {"ok"}
    table = language_models.of(result)
    assert len(table) == 3 * 2 * 3 + 3  # the responder gets six offers instead of three opponents
    responder = table.dropna(subset="offered")
    assert responder["offered"].tolist() == responder["control_gain"].tolist() == [0, 1, 2, 3, 4, 5]
    assert set(language_models.digest(table)["speaker"]) == {"script, no language model"}
    ultimatum = table[(table["deadline"] == 1) & (table["opponent"] == "equilibrium")]
    assert ultimatum["control_gain"].tolist() == [10, 0]  # in equilibrium, the proposer takes the whole pie


def test_the_full_study_needs_a_model() -> None:
    with pytest.raises(InputError, match="use --set model=NAME"):
        STUDY.run()
