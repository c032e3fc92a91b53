"""Own modules: a user's file can import files in its folder, and other modules cannot."""

import os
import sys
from importlib import import_module
from importlib.util import cache_from_source, find_spec
from pathlib import Path
from py_compile import PycInvalidationMode
from py_compile import compile as cached

import pytest
from accord.core.errors import InputError
from accord.experiments import Result, sweep
from accord.experiments.user_code.loading import find_known_model, get_model_address, imported, load_model
from accord.experiments.user_code.read_values import ReadValues
from accord.models import Averaging

from ...waiting import PATIENCE

LOOK = """
from importlib.util import find_spec
from first_of_mine import FIRST

class Look(Walk):
    def outcome(self):
        import later_of_mine
        from part_of_mine.inner import INNER
        found = FIRST + later_of_mine.LATER + INNER
        return {**super().outcome(), "turns": found, "far": find_spec("stray_of_mine") is not None}
"""


def write(folder: Path, files: dict[str, str]) -> None:
    """Write Python files."""
    for name, text in files.items():
        path = folder / f"{name}.py"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


@pytest.mark.heavy
def test_a_file_finds_what_it_names_also_in_another_process(tmp_path: Path, walks_file: Path) -> None:
    named = {"first_of_mine": "FIRST = 1", "later_of_mine": "LATER = 20", "part_of_mine/inner": "INNER = 300"}
    write(tmp_path, {"mine": walks_file.read_text() + LOOK, "stray_of_mine": "raise SystemError", **named})
    before = [*sys.path]
    look = load_model(f"{tmp_path}/mine.py:Look")
    assert look(rng=1).run().outcome()["turns"] == 321
    runs = sweep(look, {"length": 3}, time_limit=PATIENCE).runs  # the time limit needs a worker process
    assert runs[["turns", "far"]].values.tolist() == [[321, False]]
    assert sys.path == before


SHAPES = """
import numpy
import shapes_of_mine
import shapes_of_mine.round, json.decoder
import shapes_of_mine.round as other
from shapes_of_mine import NAME
from shapes_of_mine.round import AREA

def told():
    from shapes_of_mine.late import LATE
    return [NAME, shapes_of_mine.NAME, shapes_of_mine.round.AREA, other.AREA, AREA, LATE, json.decoder.__name__]
"""


def test_files_in_two_folders_have_modules_of_the_same_name(tmp_path: Path) -> None:
    told = {}
    for name in ("one", "two"):
        package = {
            "__init__": f"NAME = {name!r}",
            "round": "from shapes_of_mine import NAME\nAREA = 'round ' + NAME",
            "late": "from . import NAME\nLATE = 'late ' + NAME",
        }
        write(tmp_path / name, {"mine": SHAPES})
        write(tmp_path / name / "shapes_of_mine", package)
        told[name] = imported(f"{tmp_path}/{name}/mine.py:told")
    for name, each in told.items():
        assert each() == [name, name, *[f"round {name}"] * 3, f"late {name}", "json.decoder"]
    one, two = (ReadValues(Averaging, [each]).checksums for each in told.values())
    assert one != two
    assert import_module("shapes_of_mine").NAME == "one"


def test_installed_packages_come_first_and_other_modules_of_the_user_last(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    write(tmp_path / "path", {"tools_of_mine": "X = 'path'", "only_there": "Y = 'path'"})
    monkeypatch.syspath_prepend(tmp_path / "path")
    text = "import networkx, tools_of_mine, only_there\nX = networkx.__name__, tools_of_mine.X, only_there.Y"
    write(tmp_path / "here", {"mine": text, "networkx": "raise SystemError", "tools_of_mine": "X = 'here'"})
    assert imported(f"{tmp_path}/here/mine.py:X") == ("networkx", "here", "path")
    assert import_module("tools_of_mine").X == "path"


def test_the_code_that_runs_is_that_of_the_file(tmp_path: Path) -> None:
    write(tmp_path, {"mine": "from shown_of_mine import X", "shown_of_mine": "X = 'hidden'"})
    file = tmp_path / "shown_of_mine.py"
    # Python does not compare such a cached file with its source
    cached(str(file), cache_from_source(str(file)), invalidation_mode=PycInvalidationMode.UNCHECKED_HASH)
    file.write_text("X = 'shown'")
    assert imported(f"{tmp_path}/mine.py:X") == "shown"


def test_a_model_can_come_from_a_file_beside_the_named_one(tmp_path: Path, walks_file: Path) -> None:
    write(tmp_path, {"mine": "from models_of_mine import Walk", "models_of_mine": walks_file.read_text()})
    model = load_model(f"{tmp_path}/mine.py:Walk")
    assert get_model_address(model) == f"{tmp_path}/mine.py:Walk"
    assert find_known_model(get_model_address(model)) is model
    sweep(model, {"length": 3}, out=tmp_path / "out")
    for name in (model.__module__, imported(f"{tmp_path}/mine.py:__name__")):
        del sys.modules[name]
    assert Result.open(tmp_path / "out").replay(0).clock == 3


def test_a_module_that_no_import_statement_names_is_reported(tmp_path: Path) -> None:
    write(
        tmp_path, {"mine": "import importlib\nimportlib.import_module('hidden_' + 'part')", "hidden_part": ""}
    )
    with pytest.raises(InputError, match=r"mine.py, line 2: .*; name hidden_part in an import statement, or"):
        imported(f"{tmp_path}/mine.py:X")
    assert find_spec("hidden_part") is None
    assert os.fspath(tmp_path) not in sys.path
