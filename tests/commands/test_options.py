"""Options that several commands share."""

from pathlib import Path

import pytest
from accord.commands.options import check_writable, levels_of, single_levels_of, widths_of
from accord.core.errors import InputError


def test_both_forms_of_settings_have_the_same_meaning() -> None:
    expected = {"traitors": [0, 1, 2], "network": ["ring(n=9)", "karate"]}
    assert levels_of(["traitors=0..2"], ["network=ring(n=9),karate"]) == expected
    assert levels_of(None, ["traitors=0,1,2", "network=ring(n=9),karate"]) == expected
    assert levels_of(None, None) is None


def test_widths_of_intervals() -> None:
    assert widths_of(["steps=2", "agreement=0.1"]) == {"steps": 2, "agreement": 0.1}
    with pytest.raises(InputError, match="'steps' is not a width; write OUTCOME=WIDTH"):
        widths_of(["steps"])


def test_a_single_run_has_one_level_of_each_factor() -> None:
    assert single_levels_of(["traitors=1"], ["network=karate"]) == {"traitors": 1, "network": "karate"}
    with pytest.raises(InputError, match="traitors has 2 levels"):
        single_levels_of(["traitors=0,1"], None)


def test_a_file_in_a_new_folder_can_be_written_but_not_below_a_file(tmp_path: Path) -> None:
    check_writable(tmp_path / "new" / "run.json")
    assert not (tmp_path / "new").exists()
    (tmp_path / "file").touch()
    with pytest.raises(InputError, match="cannot be written"):
        check_writable(tmp_path / "file" / "run.json")
