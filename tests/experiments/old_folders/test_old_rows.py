"""Folders of version 0.10.0, whose summaries guessed the kind of interval from all rows. Their runs were correct."""

import tarfile
from pathlib import Path

import pytest
from accord import Result, sweep
from scipy.stats import binomtest, sem, t

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_rows.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def read_first_interval(result, name):
    return result.summary(name).loc[0, [f"{name}_low", f"{name}_high"]].tolist()


def test_a_count_has_a_t_interval_although_it_is_zero_or_one():
    whole = Result.open("caught")
    part = whole.select(traitors=1)
    counts = part.runs["caught"].astype(int)
    assert sorted(counts) == [0, 0, 0, 0, 1, 1]
    _, high = t.interval(0.95, 5, counts.mean(), sem(counts))
    for result in (whole, part):
        assert read_first_interval(result, "caught") == pytest.approx([0, high])


def test_the_deal_of_a_single_session_is_a_yes_or_no_beside_many_sessions():
    whole = Result.open("sessions")
    for result in (whole, whole.select(network="path(n=2)")):
        assert read_first_interval(result, "deal_share") == pytest.approx(binomtest(4, 6).proportion_ci())


def test_the_folder_grows(caplog):
    factors = {"traitors": [1, 3], "network": "ring(n=6)", "conduct": "breach(p=0.3)", "deadline": 5}
    assert (
        len(sweep("negotiation", factors, replicates=7, seed=1, record=[], workers=1, out="caught").runs)
        == 14
    )
    assert "corrected" not in caplog.text
