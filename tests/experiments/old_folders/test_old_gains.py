"""Folders of version 0.10.0, which stored no gains of parties. Each has one replicate of the settings below."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, attack, compare, sweep
from accord.analysis.runs.headlines import find_headlines
from accord.experiments import Result, VersionWarning
from accord.experiments.past_faults.worst_placements import may_compare_placements
from pandas.testing import assert_frame_equal

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

RING = {"network": "ring(n=5)", "domain": "trade(value=80, cost=30)", "conduct": "bluff(share=0.4)"}
MARKET = {"valuation": "uniform(buyers=3, sellers=2)", "conduct": "bluff(share=0.4)", "periods": 1}
TOWN = {"network": "complete(n=4)", "conduct": "stubborn(value=55)", "max_steps": 1}
WORST = {"traitors": 1, "placement": "worst"}
LAST = {"traitors": [0, 1], "placement": "last"}

AFFECTED = {
    "worst-ring": ("negotiation", RING | WORST),
    "worst-market": ("market", MARKET | WORST),
    "worst-town": ("town.py:Town", TOWN | WORST),
}
UNAFFECTED = {
    "ring": ("negotiation", RING | LAST),
    "market": ("market", MARKET | LAST),
    "town": ("town.py:Town", TOWN | LAST),
    "one-draw": ("negotiation", RING | WORST | {"placement": "worst(draws=1)"}),
    "no-traitors": ("negotiation", RING | WORST | {"traitors": 0}),
    "no-gains": ("town.py:Town", TOWN | WORST | {"placement": "worst(of=last)", "incomes": None}),
}


def run_sweep(name, replicates, out):
    model, settings = (AFFECTED | UNAFFECTED)[name]
    return sweep(model, settings, replicates=replicates, seed=1, workers=1, out=out)


@pytest.fixture(autouse=True)
def _unpack_folders(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_gains.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", AFFECTED)
def test_a_folder_with_the_former_worst_placement_opens_but_does_not_grow(name, caplog):
    assert Result.open(name).runs["status"].tolist() == ["ok"]
    if name != "worst-town":  # opening a folder imports no class of the user
        assert "worst-losses" in caplog.text
    with pytest.raises(InputError, match="no longer prefers the best earners"):
        run_sweep(name, 2, name)


def test_the_recorded_levels_show_worst_without_the_code_of_the_user():
    factors = [Result.open(name).manifest["identity"]["factors"] for name in ("worst-town", "town")]
    assert [*map(may_compare_placements, factors)] == [True, False]


@pytest.mark.filterwarnings("ignore:placement=worst compares the gains", "ignore:.*no effect|.*traitors=0")
@pytest.mark.parametrize("name", ["one-draw", "no-traitors", "no-gains"])
def test_a_folder_in_which_worst_had_no_choice_grows(name, caplog):
    assert len(run_sweep(name, 2, name).runs) == 2
    assert "correct" not in caplog.text


@pytest.mark.heavy_except("market")
@pytest.mark.parametrize("name", ["ring", "market", "town"])
def test_a_folder_grows_without_a_caution_and_only_its_new_runs_have_changes(name):
    assert Result.open(name).runs["honest_change"].isna().all()
    fresh = run_sweep(name, 3, None)
    for replicates in (2, 3):  # the second sweep finds both old and new runs
        grown = run_sweep(name, replicates, name)
        assert {caution.kind for caution in grown.cautions} <= {"few-replicates"}

    assert "honest_change" in find_headlines(fresh).names
    assert "honest_change" not in find_headlines(grown).names  # it would leave out the old replicate

    expected = fresh.runs.drop(columns=["seconds", "model"])
    added = expected.loc[:, "honest_change":].columns
    expected.loc[expected["replicate"] == 0, added] = float("nan")
    assert_frame_equal(grown.runs[expected.columns], expected)
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        grown.replay(3)


@pytest.mark.parametrize("name", ["market", "town"])
def test_the_new_columns_are_no_difference_from_an_old_folder(name):
    assert compare(name, run_sweep(name, 1, None)).empty


def test_a_stored_attack_keeps_its_ranking(caplog):
    answer = attack("market", MARKET | {"traitors": 1}, budget=2, replicates=1, checks=2, out="attack")
    assert answer.ranking is None
    assert "honest_change" not in answer.table
    assert answer.strategies["value"].round(2).tolist() == [11.87, 26.26, 17.79]
    assert "to rank them by honest_change, use another folder" in caplog.text
