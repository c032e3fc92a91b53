"""The sweeps of a search repeat no note, and their folder belongs to one question."""

from pathlib import Path

import networkx as nx
import pytest
from accord import sweep
from accord.analysis.questions.repeated_sweeps import claim, notes_once, resumable
from accord.core.errors import InputError


def test_each_note_appears_once(caplog: pytest.LogCaptureFixture) -> None:
    factors = {"network": nx.path_graph(3), "max_steps": 1}
    with caplog.at_level("INFO", "accord"), notes_once():
        sweep("averaging", factors)
        sweep("averaging", factors)
        assert len(caplog.messages) == 1
        sweep("averaging", {**factors, "network": nx.path_graph(4)})
        assert len(caplog.messages) == 2
    with caplog.at_level("INFO", "accord"):
        sweep("averaging", factors)
    assert len(caplog.messages) == 4  # outside a search, the sweep also reports its cut run


def test_a_folder_has_one_question(tmp_path: Path) -> None:
    claim(tmp_path / "new", {"levels": (0, 1), "target": 0.5})
    claim(tmp_path / "new", {"levels": (0, 1), "target": 0.5})
    with pytest.raises(InputError, match=r"another search: target was 0\.5 and is now 1"):
        claim(tmp_path / "new", {"levels": (0, 1), "target": 1})
    (tmp_path / "new" / "search.json").write_text('{"levels"')
    with pytest.raises(InputError, match=r"search\.json is damaged; delete this file"):
        claim(tmp_path / "new", {"levels": (0, 1), "target": 0.5})


def test_the_folder_of_a_sweep_is_not_used(tmp_path: Path) -> None:
    sweep("averaging", {"network": "path(n=3)", "max_steps": 1}, out=tmp_path)
    with pytest.raises(InputError, match="contains a sweep; give another folder"):
        claim(tmp_path, {})


def test_an_interruption_says_how_to_continue() -> None:
    for folder, advice in ((None, "give a folder"), (Path("mine"), "the same call continues in mine")):
        with (
            pytest.raises(KeyboardInterrupt, match=f"the fit was stopped; {advice}"),
            resumable("fit", folder),
        ):
            raise KeyboardInterrupt


def test_a_part_can_have_a_parameter_that_an_earlier_version_lacked(tmp_path: Path) -> None:
    claim(tmp_path, {"factors": {"institution": [{"name": "dutch", "step": 1}]}})
    same = {"name": "dutch", "step": 1, "reserve": None}
    claim(tmp_path, {"factors": {"institution": [same]}})
    for other in ({"institution": [{**same, "step": 2}]}, {"institution": [same], "tax": [1]}):
        with pytest.raises(InputError, match="contains another search"):
            claim(tmp_path, {"factors": other})
