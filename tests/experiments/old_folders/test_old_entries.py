"""Folders that version 0.7.0 wrote for dotted factors of a dict. The archive also contains the model."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.core.errors import SettingWarning
from accord.experiments.past_faults.corrections import CORRECTIONS

MEANING = CORRECTIONS["nested-entries"].meaning
BANK = {"bank": {"rate": 1}, "bank.fee": 0}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_070_entries.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def sweep_town(out, factors, **options):
    return sweep("banks.py:Town", factors, max_steps=1, record=(), out=out, **options)


@pytest.mark.parametrize(
    ("out", "given", "amounts"),
    [("default", {}, [203, 503]), ("given", {"params": {"loans": 10, **BANK}}, [20, 50])],
)
def test_a_folder_with_an_ignored_factor_opens_but_does_not_grow(out, given, amounts):
    factors = {**given, "params.bank.rate": [2, 5]}
    assert MEANING in Result.open(out).cautions[0]
    with pytest.raises(InputError, match=MEANING):
        sweep_town(out, factors, replicates=2)
    fresh = sweep_town(out, factors, overwrite=True)
    assert fresh.runs["amount"].tolist() == amounts
    assert not fresh.cautions


def test_a_folder_whose_factor_arrived_grows():
    result = sweep_town("right", {"params": BANK, "params.loans": [2, 5]}, replicates=2)
    assert result.runs["amount"].tolist() == [2, 2, 5, 5]
    assert not result.cautions


def test_a_repeat_reveals_a_key_that_had_become_a_string():
    with pytest.warns(SettingWarning, match="amount was 2 and is now 5"):
        result = sweep_town("keys", {"params.loans": [2, 5]})
    assert [caution.kind for caution in result.cautions] == ["differing-repeat"]
