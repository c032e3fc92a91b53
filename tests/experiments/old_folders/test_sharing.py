"""The folders of earlier releases can be compared with new ones, merged, bundled and resumed, but get no runs."""

import shutil
from pathlib import Path

import pytest
from accord import InputError, Result, attack, bundle, compare, merge, resume, sweep, verify

from .archives import unpack_archive

ZIP = {"trader": "zip", "periods": 1}
COMMITS = ["4da5140", "457ae360", "714d4108"]


def read_files(folder):
    return {file: file.read_bytes() for file in Path(folder).rglob("*") if file.is_file()}


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
@pytest.mark.parametrize("commit", COMMITS)
def test_a_complete_folder_is_resumed_and_compared_but_not_returned_by_a_sweep(commit):
    unpack_archive("commits")
    folder = Path(commit, "zip")
    before = read_files(folder)
    assert resume(folder).runs.equals(Result.open(folder).runs)
    with pytest.raises(InputError, match=r"older revision.*finish them with accord 0\.1\.0"):
        sweep("market", ZIP, replicates=2, record=(), out=folder)
    assert read_files(folder) == before

    is_wrong = commit == "4da5140"  # in its ZIP traders
    today = sweep("market", ZIP, shouts=200, conduct="misreport", replicates=2, record=())
    assert compare(folder, today).empty != is_wrong


@pytest.mark.parametrize("commit", COMMITS)
def test_a_bundle_verifies_and_keeps_the_revision(commit):
    unpack_archive("commits")
    shutil.unpack_archive(bundle(Path(commit, "zip")), "unpacked")
    assert verify("unpacked/zip") == []
    assert compare("unpacked/zip", Path(commit, "zip")).empty
    assert "revision" not in resume("unpacked/zip").manifest
    readme = Path("unpacked/zip/README.md").read_text(encoding="utf-8")
    assert "only the version above can add runs" in readme
    assert "accord resume" not in readme


def test_an_old_part_merges_alone_but_not_with_a_new_one():
    unpack_archive("commits")
    old = Path("714d4108/parts/part-1-of-2")
    new = sweep("market", ZIP, replicates=2, record=(), part="2/2", out="new").folder
    with pytest.raises(InputError, match=r"revision 0, from accord 0\.1\.0.*all parts with one version"):
        merge("both", [old, new])
    assert not Path("both").exists()
    assert merge("alone", [old]).manifest["corrections"] == Result.open(old).manifest["corrections"]


def test_an_old_attack_is_refused_and_bundled_with_one_caution(caplog):
    unpack_archive("0100_gains")
    before = read_files("attack")
    with pytest.raises(
        InputError, match=r"attack has runs of an older revision.*accord 0\.10\.0.*overwrite=True"
    ):
        attack("market", {"traitors": 1}, budget=2, replicates=1, checks=2, out="attack")
    assert read_files("attack") == before

    bundle("attack")
    assert caplog.text.count("CHANGELOG.md") == 1


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_level_without_a_later_parameter_equals_only_its_default():
    unpack_archive("714d4108")
    factors = {"institution": "dutch", "shouts": 5, "periods": 1, "conduct": "misreport"}
    factors["trader"] = "zero-intelligence"
    reserved = {**factors, "institution": "dutch(reserve=2)"}
    assert compare("idle-shouts", sweep("market", factors, replicates=3, record=())).empty
    assert "institution" in set(
        compare("idle-shouts", sweep("market", reserved, replicates=3, record=()))["column"]
    )


def test_new_columns_are_no_difference():
    unpack_archive("0100_gains")
    market = {"valuation": "uniform(buyers=3, sellers=2)", "conduct": "bluff(share=0.4)", "periods": 1}
    assert compare(
        "market", sweep("market", market, traitors=[0, 1], placement="last", shouts=200, seed=1)
    ).empty

    unpack_archive("090_classes")
    liar = {"traitors": 1, "conduct": "stubborn(value=70)", "placement": "first", "max_steps": 1}
    assert compare("gains", sweep("shop.py:Shop", liar, seed=1, record=["parties"], replicates=2)).empty
