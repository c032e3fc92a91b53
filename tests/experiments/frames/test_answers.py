"""The frame of answers."""

import pytest
from accord import sweep
from accord.agents.language.scripted import scripted_server
from accord.core.errors import InputError


def test_each_answer_has_its_run_and_party() -> None:
    traders = {"buyer 2": "language-model(scripted)"}
    with scripted_server():
        result = sweep(
            "market", {"traders": [traders], "institution": "call-auction", "periods": 2}, replicates=2
        )
    answers = result.answers
    assert answers["run"].tolist() == [0, 0, 1, 1]
    assert {result.replay(0).network.labels[each] for each in answers["party"]} == {"buyer 2"}
    assert answers.groupby("run")["tokens"].sum().tolist() == result.runs["tokens"].tolist()
    assert set(answers["reported_model"]) == {"scripted"}
    assert result.only([1]).answers["run"].tolist() == [1, 1]


def test_runs_without_speakers_have_none() -> None:
    with pytest.raises(InputError, match="no language model"):
        _ = sweep("negotiation", {"deadline": 2}).answers
