"""A sweep says once how many runs failed, at which settings, and why."""

import re
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import accord
import pandas as pd
import pytest
from accord.analysis.questions.repeated_sweeps import notes_once
from accord.core.error_places import place_in
from accord.experiments import Result, Study
from accord.experiments.frames.failures import describe_first_error

FACTORS = {"trouble": ["none", "raise"], "length": 2}
MESSAGE = (
    r"1 of 6 runs failed: 1 of 3 with trouble=raise; the first unsuccessful run is run 4: RuntimeError: the path is "
    r"blocked \(.*walks\.py, line \d+, in _trouble\); see result\.failed"
)


@pytest.fixture(scope="module")
def own_model(walks_file: Path, tmp_path_factory: pytest.TempPathFactory) -> str:
    """Return a model outside the folder of the tests, whose files do not count as code of the user."""
    file = tmp_path_factory.mktemp("code") / "blocked_walks.py"
    file.write_bytes(walks_file.read_bytes())
    return f"{file}:Walks"


def take_message(caplog: pytest.LogCaptureFixture) -> str:
    """Return the only message about failed runs since the last call."""
    (message,) = [text for text in caplog.messages if "unsuccessful" in text]
    caplog.clear()
    return message


@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.usefixtures("copied_workers")
def test_a_sweep_and_its_frames_say_it_once(own_model: str, workers: int, caplog: Any) -> None:
    result = accord.sweep(own_model, FACTORS, replicates=3, workers=workers)
    assert re.fullmatch(MESSAGE, take_message(caplog))

    result.to_pandas()
    result.select(trouble="raise").to_pandas("steps")
    assert not caplog.text


def test_a_study_says_it(own_model: str, caplog: Any) -> None:
    Study(name="walks", question="How far?", model=own_model, factors=FACTORS, replicates=3).run()
    assert re.fullmatch(MESSAGE, take_message(caplog))


def test_a_reopened_folder_says_it_once(walk: Any, tmp_path: Path, caplog: Any) -> None:
    accord.sweep(walk, FACTORS, replicates=3, out=tmp_path)
    message = take_message(caplog)

    for table in ("runs", "steps"):
        opened = Result.open(tmp_path)
        opened.select(trouble="none").to_pandas(table)
        assert not caplog.text
        opened.to_pandas(table)
        opened.to_pandas(table)
        assert take_message(caplog) == message

    Result.open(tmp_path).select(trouble="raise").tidy()
    assert take_message(caplog).startswith("1 of 3 runs failed with trouble=raise;")


@pytest.mark.heavy
def test_a_continued_folder_counts_earlier_failures(walk: Any, tmp_path: Path, caplog: Any) -> None:
    factors = {"trouble": "raise", "unlucky": [1, 2]}
    accord.sweep(walk, factors, out=tmp_path).to_pandas()
    assert not caplog.text

    accord.sweep(walk, factors, replicates=2, out=tmp_path)
    assert "earlier" not in take_message(caplog)

    accord.sweep(walk, factors, replicates=3, out=tmp_path)
    message = take_message(caplog)
    assert message.startswith("2 of 6 runs failed: 1 of 3 with unlucky=1; 1 of 3 with unlucky=2;")
    assert "an earlier call computed 1 of these runs" in message

    accord.resume(tmp_path, retry="failed")
    assert "earlier" not in take_message(caplog)


def test_the_rounds_of_until_share_one_message(walk: Any, caplog: Any) -> None:
    accord.sweep(walk, FACTORS, replicates=4, until={"end": 0.01}, most=8)
    message = take_message(caplog)
    assert message.startswith("1 of 16 runs failed: 1 of 8 with trouble=raise;")
    assert "earlier" not in message


def test_the_sweeps_of_a_search_share_one_message(walk: Any, caplog: Any) -> None:
    with notes_once():
        accord.sweep(walk, FACTORS, replicates=2)
        accord.sweep(walk, FACTORS, replicates=3)
    assert take_message(caplog).startswith("in one sweep of this search, 1 of 4 runs failed")


def test_many_settings_are_summarised(walk: Any, caplog: Any) -> None:
    accord.sweep(walk, {**FACTORS, "length": range(1, 8)}, replicates=2)
    message = take_message(caplog)
    assert message.startswith("7 of 28 runs failed at 7 of 14 settings, all with trouble=raise, including")
    assert message.count("1 of 2 with trouble=raise, length=") == 5


@pytest.mark.usefixtures("copied_workers")
def test_crashes_and_named_levels(walk: Any, caplog: Any) -> None:
    unlucky = accord.named({"early": 0, "late": 5})
    accord.sweep(walk, trouble="die", unlucky=unlucky, workers=2)
    expected = "1 of 2 runs failed (by status: 1 crashed): 1 of 1 with unlucky=early;"
    assert take_message(caplog).startswith(expected)


def test_a_stored_error_cannot_control_the_terminal() -> None:
    runs = pd.DataFrame({"run": [3], "status": "failed", "error": "a\x1b[1m\nb", "traceback": None})
    assert describe_first_error(runs) == r"run 3: a\x1b[1m b"


@pytest.mark.parametrize("file", ["<ipython-input-3-9f2c>", "temporary/ipykernel_71/2840.py"])
def test_the_cell_of_a_notebook_is_named(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    traceback = f'  File "{file}", line 7, in step'
    assert place_in(traceback) == " (a notebook cell, line 7, in step)"

    shell = SimpleNamespace(compile=SimpleNamespace(format_code_name={file: ("Cell", "In[3]")}.get))
    monkeypatch.setitem(sys.modules, "IPython", SimpleNamespace(get_ipython=lambda: shell))
    assert place_in(traceback) == " (cell In[3], line 7, in step)"


def test_another_copy_of_accord_is_no_code_of_the_user() -> None:
    files = ["/old/accord/experiments/executors/block.py", "mine.py", "/old/accord/agents/quorum.py"]
    traceback = "\n".join(f'  File "{file}", line 3, in step' for file in files)
    assert place_in(traceback) == " (mine.py, line 3, in step)"
