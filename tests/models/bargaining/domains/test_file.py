"""Domains from files, and how the catalogue knows a path."""

import pickle
import shutil
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.bargaining.domains import domains
from accord.models.bargaining.domains.file import File

pytestmark = pytest.mark.quick

HERE = Path(__file__).parents[1] / "bargains"
FLAT = str(HERE / "flat.toml")
BOAT = str(HERE / "boat_domain.xml")
PARTIES = (str(HERE / "boat_captain.xml"), str(HERE / "boat_owner.xml"))


def test_a_path_is_enough_for_toml() -> None:
    for choice in (FLAT, Path(FLAT), f"file('{FLAT}')", {"name": "file", "path": FLAT}):
        assert domains.choose(choice).build().space.size == 324


def test_genius_takes_a_profile_for_each_party() -> None:
    domain = File(BOAT, PARTIES, levels=3, rounds=10)
    assert domain.build().space.shape == (2, 5, 3)
    assert domains.choose(str(domain)) == domain
    assert pickle.loads(pickle.dumps(domain)) == domain


def test_parties_can_have_the_same_profile() -> None:
    domain = File(BOAT, PARTIES[1:] * 2)
    assert domain.party_names == ("boat_owner", "boat_owner 2")
    assert domains.choose(str(domain)) == domain


def test_the_content_of_the_files_is_part_of_the_identity(tmp_path: Path) -> None:
    shutil.copytree(HERE, tmp_path / "b")
    domain = File(
        str(tmp_path / "b" / "boat_domain.xml"),
        [str(tmp_path / "b" / Path(p).name) for p in PARTIES],
        rounds=5,
    )
    before = domain.canonical()
    assert len(before["sha256"]) == 3
    owner = tmp_path / "b" / "boat_owner.xml"
    owner.write_text(owner.read_text().replace('evaluation="3"', 'evaluation="33"'))
    assert domain.canonical() != before


def test_invalid_input_is_refused_before_anything_runs(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="profiles are only for a Genius domain"):
        File(FLAT, PARTIES)
    with pytest.raises(InputError, match="needs the parties' profiles"):
        File(BOAT)
    with pytest.raises(InputError, match=r"too few profiles \(1\)"):
        File(BOAT, PARTIES[:1], rounds=5)
    with pytest.raises(InputError, match="levels=1 must be at least 2"):
        File(FLAT, levels=1)
    with pytest.raises(
        InputError, match=r"mine.yaml: unknown kind of file '.yaml'; known: .json, .toml, .xml"
    ):
        File("mine.yaml")
    with pytest.raises(InputError, match="no such file"):
        domains.choose("somewhere/else.toml")
    huge = tmp_path / "huge.xml"
    with huge.open("wb") as stream:
        stream.truncate(20 * 2**20)
    with pytest.raises(InputError, match=r"bytes are more than the 1\.7e\+07 bytes allowed for this format"):
        File(str(huge), PARTIES)
