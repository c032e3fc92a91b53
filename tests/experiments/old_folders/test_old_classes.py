"""Folders of version 0.9.0 with two replicates: a `Shop` of clerks and shoppers, and a `Village` that reads a flag."""

import tarfile
from pathlib import Path

import pandas as pd
import pytest
from accord import InputError, compare, sweep
from accord.analysis.runs.headlines import find_headlines
from accord.core.errors import SettingWarning
from accord.experiments import VersionWarning

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

SETTINGS = {"max_steps": 1, "seed": 1, "workers": 1, "record": ["parties"]}
LIAR = {"traitors": 1, "conduct": "stubborn(value=70)", "placement": "first"}
PEOPLE = pd.DataFrame({"name": [*"abcd"], "insured": [True, False, False, False]})


@pytest.fixture(autouse=True)
def _unpack_folders(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_090_classes.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_a_folder_without_the_gains_of_classes_grows_without_a_caution():
    for replicates in (3, 4):  # the second sweep finds both old and new runs
        grown = sweep("shop.py:Shop", LIAR, **SETTINGS, replicates=replicates, out="gains")
        assert not grown.cautions
    assert grown.runs["honest_gain_Shopper"].fillna(0).tolist() == [0, 0, 45, 45]
    assert find_headlines(grown).names == ("honest_gain", "traitor_gain")
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        grown.replay(0)


def test_the_gains_of_classes_are_not_a_difference_from_an_old_folder():
    assert compare("gains", sweep("shop.py:Shop", LIAR, **SETTINGS, replicates=2)).empty


def test_a_folder_that_compares_flags_with_strings_grows_without_a_caution():
    grown = sweep(
        "shop.py:Village", parties=PEOPLE, compares_text=True, **SETTINGS, replicates=3, out="texts"
    )
    assert not grown.cautions
    assert grown.runs["honest_gain"].tolist() == [0.25] * 3


def test_a_folder_with_the_former_worst_placement_does_not_grow():
    with pytest.raises(InputError, match="no longer prefers the best earners"):
        sweep("shop.py:Shop", LIAR | {"placement": "worst"}, **SETTINGS, replicates=3, out="worst")


@pytest.mark.parametrize(
    ("folder", "model", "factors", "old", "new"),
    [
        ("equivocation", "Shop", LIAR | {"conduct": "equivocating"}, 271.875 / 9, 300 / 9),
        ("flags", "Village", {"parties": PEOPLE}, 1, 0.25),
    ],
)
def test_a_folder_with_wrong_runs_grows_with_a_warning(folder, model, factors, old, new):
    with pytest.warns(SettingWarning, match="upgrading"):
        grown = sweep(f"shop.py:{model}", factors, **SETTINGS, replicates=3, out=folder)
    assert grown.runs["honest_gain"].tolist() == pytest.approx([old, old, new])
