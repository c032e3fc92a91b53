"""Folders of version 0.12.0 whose conditions name networks. Each sweep had one replicate and the seed 1."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, resume, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

MEANING = CORRECTIONS["sized-conditions"].meaning
MARKET = {"network": ["ring", "complete"], "tax": [0, 1], "periods": 1, "shouts": 5}
SIZED = MARKET | {"network": ["ring(n=22)", "complete(n=22)"]}
AFFECTED = {
    "bare": (MARKET, "network != 'ring' or tax == 0"),
    "same-network": (MARKET, "network != 'complete' or tax == 1"),  # only the tax of one row is wrong
    "sized": (MARKET, "network == 'ring(n=22)' or tax == 0"),
    "objects": (MARKET, "network != 'ring' or tax == 0"),  # the networks were objects
}
UNAFFECTED = {
    "typed": (SIZED, "network == 'ring(n=22)' or tax == 0"),
    "typed-bare": (SIZED, "network != 'ring' or tax == 0"),
    "sized-objects": (SIZED, "network == 'ring(n=22)' or tax == 0"),  # the networks were objects
    "one-network": (MARKET, "network != 'ring'"),
    "resumed": (MARKET, "network != 'ring(n=22)' or tax == 0"),  # `sweep` failed, and `resume` made all runs
}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0120_conditions.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def run_sweep(name, factors, where, replicates, **options):
    return sweep(
        "market", factors, where=where, replicates=replicates, seed=1, record=(), out=name, **options
    )


@pytest.mark.parametrize("name", AFFECTED)
def test_a_folder_with_wrong_labels_opens_with_a_warning_and_is_not_continued(name, caplog):
    Result.open(name)
    assert f"has results that accord has corrected since (sized-conditions: {MEANING})" in caplog.text
    with pytest.raises(InputError, match=MEANING):
        resume(name)
    with pytest.raises(InputError, match=MEANING):
        run_sweep(name, *AFFECTED[name], 2)


@pytest.mark.heavy_except("one-network", "sized-objects")
@pytest.mark.parametrize("name", UNAFFECTED)
def test_a_correct_folder_opens_and_grows(name, caplog):
    count = len(Result.open(name).runs)
    assert len(run_sweep(name, *UNAFFECTED[name], 2).runs) == 2 * count
    assert len(resume(name).runs) == 2 * count
    assert "corrected" not in caplog.text


@pytest.mark.parametrize("name", ["last-point", "own-code"])
def test_a_folder_with_an_unwanted_point_but_correct_labels_gets_no_warning(name, caplog):
    assert Result.open(name).runs["edges"].tolist() == [22, 22, 231, 231]
    assert "sized-conditions" not in caplog.text


def test_overwrite_replaces_a_folder_with_wrong_labels():
    runs = run_sweep("sized", *AFFECTED["sized"], 1, overwrite=True).runs
    assert runs["edges"].tolist() == [22, 22, 231]
    assert resume("sized").runs.equals(runs)
