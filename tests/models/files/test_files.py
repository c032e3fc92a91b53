"""Input files of users: checks before a file is read."""

from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Dispatch, Market, Negotiation, Optimisation
from accord.models.files import checked_path, digest, only_from, toml

LIMITS = {".toml": (10, "fewer issues")}


def test_folders_and_empty_or_large_files_are_refused(tmp_path: Path) -> None:
    (tmp_path / "folder.toml").mkdir()
    (tmp_path / "empty.toml").write_text("")
    (tmp_path / "long.toml").write_text("x" * 11)
    for name, told in [
        ("bargain.doc", r"unknown kind of file '.doc'; known: .toml"),
        ("bargain", r"unknown kind of file '\(no suffix\)'"),
        ("missing.toml", "there is no such file; check the path"),
        ("folder.toml", "this is a folder; name a file in it"),
        ("empty.toml", "the file is empty"),
        ("long.toml", "11 bytes are more than the 10 bytes allowed for this format; use fewer issues"),
    ]:
        with pytest.raises(InputError, match=told):
            checked_path(str(tmp_path / name), LIMITS)


def test_digests_follow_the_content(tmp_path: Path) -> None:
    file = tmp_path / "A.TOML"
    file.write_text("a = 1")
    assert checked_path(str(file), LIMITS) == file
    first = digest(file)
    file.write_text("a = 22")
    assert digest(file) != first
    assert len(first) == 64


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("a = \n", "not valid TOML: .*line 1"),
        ("a = 1\nb = '\x81'", "line 2: byte 6 is not UTF-8"),
        ("a = " + "[" * 3000 + "]" * 3000, "brackets are nested too deeply; use fewer levels"),
        ("\na" + ".a" * 50 + " = 1", "line 2: a key has more than 50 parts between dots; use fewer levels"),
        ("a = 1" + "0" * 5000, "a whole number has too many digits; use a smaller number"),
    ],
)
def test_a_file_that_is_not_toml(tmp_path: Path, text: str, told: str) -> None:
    file = tmp_path / "a.toml"
    file.write_text("a = 1")
    assert toml(file) == {"a": 1}
    file.write_bytes(text.encode("latin-1"))
    with pytest.raises(InputError, match=told) as error:
        toml(file)
    assert str(file) in str(error.value)
    assert "\n" not in str(error.value)


REFUSED = "this server reads only files that were named on its command line"


@pytest.mark.parametrize(
    "path",
    [
        "{outside}/there.toml",
        "{outside}/missing.toml",
        "{inside}/../outside/there.toml",
        "{inside}/link.toml",  # leads out
        "{inside}/folder/there.toml",  # in a folder that leads out
        "{inside}-more/there.toml",
        "there.toml",
        "~/there.toml",
        "~nobody-of-this-name/there.toml",
        "file://{inside}/there.toml",
        "C:\\there.toml",
        "/dev/stdin",
        "",
    ],
)
def test_a_server_reads_nothing_outside_its_folders(tmp_path: Path, path: str) -> None:
    inside, outside = tmp_path / "inside", tmp_path / "outside"
    for folder in (inside, outside, tmp_path / "inside-more"):
        folder.mkdir()
        (folder / "there.toml").write_text("a = 1")
    (inside / "link.toml").symlink_to(outside / "there.toml")
    (inside / "folder").symlink_to(outside)
    with only_from(inside):
        assert checked_path(f"{inside}/there.toml", LIMITS).read_text() == "a = 1"
        with pytest.raises(InputError, match="no such file"):
            checked_path(f"{inside}/missing.toml", LIMITS)
        with pytest.raises(InputError, match=REFUSED):
            checked_path(path.format(inside=inside, outside=outside), LIMITS)
    assert checked_path(f"{outside}/there.toml", LIMITS)


def test_a_link_to_itself_is_refused(tmp_path: Path) -> None:
    (tmp_path / "round.toml").symlink_to(tmp_path / "round.toml")
    with only_from(tmp_path), pytest.raises(InputError, match=f"{REFUSED}|there is no such file"):
        checked_path(str(tmp_path / "round.toml"), LIMITS)


def test_refused_files_are_not_looked_at(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def look(*given: object, **named: object) -> None:
        raise AssertionError("it was looked at")

    for name in ("stat", "lstat", "resolve", "open", "exists", "is_dir"):
        monkeypatch.setattr(Path, name, look)
    with only_from(), pytest.raises(InputError, match=REFUSED):
        checked_path(str(tmp_path / "there.toml"), LIMITS)


def test_a_server_reads_what_was_read_before_it_began(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine.toml").write_text("a = 1")
    (tmp_path / "other.toml").write_text("a = 1")
    checked_path("mine.toml", LIMITS)
    with only_from():
        assert checked_path("mine.toml", LIMITS) == Path("mine.toml")
        assert checked_path(str(tmp_path / "mine.toml"), LIMITS)
        with pytest.raises(InputError, match=REFUSED):
            checked_path("other.toml", LIMITS)


def test_a_path_has_no_null_characters() -> None:
    with pytest.raises(InputError, match="cannot contain null characters"):
        checked_path("mine.toml\0/../../there.toml", LIMITS)


@pytest.mark.parametrize(
    ("model", "field", "path"),
    [
        (Averaging, "network", "{}/a.graphml"),
        (Averaging, "network", "file(path={}/a.npz)"),
        (Averaging, "network", "../../a.csv"),
        (Averaging, "network.path", "{}/a.gml"),
        (Negotiation, "domain", "{}/a.toml"),
        (Negotiation, "domain", "file(path={}/a.xml, profiles=[b.xml])"),
        (Market, "valuation", "{}/a.csv"),
        (Dispatch, "case", "{}/a.toml"),
    ],
)
def test_every_file_that_a_scenario_names_is_checked(
    tmp_path: Path, model: Any, field: str, path: str
) -> None:
    given = {field: path.format(tmp_path)} | ({"network": {"name": "file"}} if "." in field else {})
    with only_from(), pytest.raises(InputError, match=REFUSED):
        model.Scenario(**given)


@pytest.mark.parametrize("name", ["mine.xyz", "mine", "ring"])
@pytest.mark.parametrize(
    ("model", "field"),
    [
        (Averaging, "network"),
        (Averaging, "weights"),
        (Negotiation, "domain"),
        (Market, "valuation"),
        (Dispatch, "case"),
        (Optimisation, "data"),
    ],
)
def test_an_existing_file_is_a_file_whatever_its_suffix(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, model: Any, field: str, name: str
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / name).write_text("content")
    if (field, name) == ("network", "ring"):  # the name of an entry has priority
        assert str(model.Scenario(network=name).network) == "ring"
        return
    with only_from(), pytest.raises(InputError, match="unknown"):  # a server does not look for the file
        model.Scenario(**{field: name})
    # the content of a table shows its format, so its reader names what is wrong with it
    complaint = {
        "network": ", line 1: the line has one entry",
        "weights": ": not a valid matrix of numbers",
        "valuation": ", line 1: the first line is content",
        "data": ": unknown column 'target'",
    }.get(field, ": unknown kind of file .*; known: .*; convert the file")
    with pytest.raises(InputError, match=name + complaint):
        model.Scenario(**{field: name})


def test_profiles_are_checked_as_well(tmp_path: Path) -> None:
    (tmp_path / "domain.xml").write_text("<negotiation_template/>")
    with only_from(tmp_path), pytest.raises(InputError, match=rf"file: /etc/b.xml: {REFUSED}"):
        Negotiation.Scenario(domain=f"file(path={tmp_path}/domain.xml, profiles=[/etc/b.xml])")
