"""Paths that begin with a drive of Windows, whose colon also occurs in "mine.py:Class" and in mappings."""

import sys
from pathlib import Path

import pytest
from accord.commands.commas import check_commas
from accord.core.text_form import text_to_value
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.experiments.user_code import own_parts

FILES = [r"C:\x\mine.py", "d:/x/mine.py", r"..\x\mine.py", "/x/mine.py"]


@pytest.mark.parametrize("file", FILES)
@pytest.mark.parametrize(
    "level",
    [
        "crash(at=2) + @",
        "crash+@(share=0.3)",
        "negmas(agent=@)",
        "[a, @]",
        "{a: @}",
        "{b: c, a:@}",
        "{@: 0.5}",
    ],
)
def test_a_class_keeps_its_whole_path(monkeypatch, file, level):
    monkeypatch.setattr(own_parts, "is_existing_permitted_file", lambda path: False)
    monkeypatch.setattr(own_parts, "_import", lambda path, name, folder: f"<{name} from {path}>")
    found = import_classes_and_rename_levels(level.replace("@", f"{file}:Liar"))
    assert found == level.replace("@", f"<Liar from {file}>")


@pytest.mark.parametrize("file", FILES)
def test_a_mapping_can_have_such_paths(file):
    found = text_to_value(f"{{a: {file}:Liar, {file}:Buyer: 0.5, path: {file}}}")
    assert found == {"a": f"{file}:Liar", f"{file}:Buyer": 0.5, "path": file}


@pytest.mark.parametrize("file", [r"C:\x\mine.py", "d:/x/mine.py", "/x/mine.py", "My code (new)/mine.py"])
@pytest.mark.parametrize("levels", ["@(share=0.3),quorum", "quorum, @", "crash(at=2) + @,@"])
def test_a_comma_beside_a_class_gets_no_warning(capsys, file, levels):
    Path("My code (new)").mkdir()
    Path("My code (new)/mine.py").touch()
    check_commas("mechanism", levels.replace("@", f"{file}:Cautious"))
    assert capsys.readouterr().err == ""


def test_a_sentence_that_names_a_class_gets_the_warning(capsys):
    check_commas("tactic.role", "Act like mine.py:Cautious,please")
    assert "a comma separates levels" in capsys.readouterr().err


@pytest.mark.parametrize("command", ["replay", "odd", "show", "sweep"])
def test_a_drive_is_taken_for_neither_a_module_nor_a_kind(called, capsys, command):
    assert called(command, r"C:\missing\results") == 2
    message = capsys.readouterr().err
    assert "cannot import" not in message
    assert "missing" in message


def test_show_reads_a_file_after_its_kind(called, tmp_path):
    file = tmp_path / "people.csv" if sys.platform == "win32" else Path(r"C:\x\people.csv")
    file.write_text("name,value\nAnn,3\nBob,4\n")
    assert called("show", f"parties:{file}") == 0
