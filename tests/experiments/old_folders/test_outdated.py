import json
import sys

import pytest
from accord import Result, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

from .test_released_folders import released


def notices(caplog):
    return [record.getMessage() for record in caplog.records if "corrected since" in record.getMessage()]


@pytest.mark.parametrize("name", ["one-price", "sealed-k", "named-roles", "complete-values"])
def test_a_corrected_folder_says_so_once(tmp_path, caplog, name):
    folder = released(name, tmp_path)
    assert len(Result.open(folder).runs) == len(Result(folder).runs)
    (notice,) = notices(caplog)
    assert f"has results that accord has corrected since ({name}: {CORRECTIONS[name].meaning})" in notice


def test_correct_old_folders_and_new_folders_say_nothing(tmp_path, caplog):
    for name in ("pairs", "one-liar", "split"):
        Result.open(released(name, tmp_path))
    Result.open(sweep("market", {"institution": "uniform-price", "periods": 1}, out=tmp_path / "new").folder)
    assert notices(caplog) == []


def test_opening_imports_no_code_of_the_user(tmp_path, caplog, monkeypatch):
    folder = released("own-bans", tmp_path)
    file = folder / "manifest.json"
    manifest = json.loads(file.read_text().replace("earlier.py", "unknown.py"))
    del manifest["checksum"], manifest["parts"]
    file.write_text(json.dumps(manifest))
    (tmp_path / "unknown.py").write_text("raise SystemExit('imported')")
    monkeypatch.chdir(tmp_path)
    Result.open(folder)
    (notice,) = notices(caplog)
    assert "may have results" in notice
    assert "own-bans" in notice
    assert "unknown" not in sys.modules
