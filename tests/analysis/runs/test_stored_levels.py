"""Tests of levels that are free texts: each of them stays one level with its own label."""

from pathlib import Path
from typing import Any

import mesa
import pytest
from accord import Result, sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.runs.rebuilding import rebuild_model
from accord.analysis.runs.scenarios import described
from accord.analysis.subjects.language import spoken
from accord.analysis.vocabulary.factor_labels import factor_labels
from accord.analysis.vocabulary.text_forms import level_labels
from accord.experiments import resume

TEXTS = [
    *(
        "Be tough, but fair.",
        "Don't give in.",
        "Don't lie.",
        """It's "x" (""",
        "a=b # & %",
        "one\ntwo",
        "C:\\new",
    ),
    *(" x", "x", "", "5", "5.0", "None", "true", "[1, 2]", "[a,,b]", "0..3", "See main.py:run"),
]


class Keeper(mesa.Model):
    def __init__(self, kept: Any = None, rng: Any = None) -> None:
        super().__init__(rng=rng)

    def step(self) -> None:
        pass


def _rebuilt(result: Result) -> list[Any]:
    return [rebuild_model(row).scenario for row in result.runs.to_dict("records")]


@pytest.mark.heavy
def test_each_role_stays_one_level_with_its_own_label(tmp_path: Path) -> None:
    game = {"domain": "trade(steps=5)", "tactic": "language-model(model=scripted)", "deadline": 2}
    with scripted_server():
        sweep("negotiation", {**game, "tactic.role": TEXTS}, out=tmp_path, progress=False)
    result = Result.open(tmp_path)
    assert [each.tactic.role for each in _rebuilt(result)] == TEXTS
    assert spoken(result.runs)["speaker"].nunique() == len(TEXTS)
    for labels in (factor_labels(result, "tactic.role"), level_labels(TEXTS)):
        assert len({" ".join(each.split()) for each in labels.values()}) == len(TEXTS)
        assert labels["Don't lie."] == "Don't lie."
    # without the manifest, the type of the parameter decides
    assert described(result.runs.drop(columns="results_folder"))["tactic"].nunique() == len(TEXTS)
    for text in TEXTS:
        assert result.select(**{"tactic.role": text}).runs["tactic.role"].tolist() == [text]


def test_names_of_columns_and_paths_stay_texts(tmp_path: Path) -> None:
    path = tmp_path / """Ann's "new", 1""" / "net.csv"
    path.parent.mkdir()
    path.write_text('source,target,"w, 1",None,it\'s\nA,B,1,2,3\nB,C,2,1,1\n')
    weights = ["w, 1", "None", "it's"]
    result = sweep(
        "averaging", {"network": [path], "network.weight": weights, "max_steps": 1}, progress=False
    )
    assert [each.network.weight for each in _rebuilt(result)] == weights
    assert described(result.runs)["network"].nunique() == 3
    assert all(str(tmp_path) in each for each in described(result.runs)["network"])


def test_the_levels_of_a_mesa_parameter_keep_their_types(tmp_path: Path) -> None:
    levels = ["a, b", "5", "[1]", "true", None, 3, [1, "a, b"], {"a": "x, y"}]
    sweep(Keeper, {"kept": levels, "max_steps": 1}, out=tmp_path, progress=False)
    result = resume(tmp_path, model=Keeper, progress=False)
    assert [each.kept for each in _rebuilt(result)] == levels
    again: Any = Result.open(tmp_path).replay(len(levels) - 1, Keeper)  # type: ignore[arg-type]
    assert again.scenario.kept == levels[-1]


def test_a_text_that_looks_like_another_level_gets_a_note(caplog: pytest.LogCaptureFixture) -> None:
    sweep(Keeper, {"kept": [1, "1"], "max_steps": 1}, progress=False)
    assert "kept has 1 as a string and as another value" in caplog.text


def test_a_mapping_with_the_key_name_can_be_resumed(tmp_path: Path) -> None:
    levels = [{"name": "a", "x": 1}, {"name": "b"}]
    sweep(Keeper, {"kept": levels, "max_steps": 1}, out=tmp_path, progress=False)
    result = resume(tmp_path, model=Keeper, progress=False)
    assert [result.replay(run, Keeper).scenario.kept for run in (0, 1)] == levels
