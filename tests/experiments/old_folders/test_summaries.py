"""Summaries, selections and tables keep their meaning in the folders of earlier releases."""

from contextlib import nullcontext

import pytest
from accord import Result
from accord.agents import SettingWarning
from scipy.stats import binomtest, sem, t

from .archives import unpack_archive

FOUR_ATTACKS = {"silent", "extreme", "equivocating", "colluding"}


def read_first_interval(result, name):
    return result.summary(name).loc[0, [f"{name}_low", f"{name}_high"]].tolist()


def test_a_count_has_a_t_interval_although_it_is_zero_or_one():
    unpack_archive("0100_rows")
    whole = Result.open("caught")
    part = whole.select(traitors=1)
    counts = part.runs["caught"].astype(int)
    assert sorted(counts) == [0, 0, 0, 0, 1, 1]
    _, high = t.interval(0.95, 5, counts.mean(), sem(counts))
    for result in (whole, part):
        assert read_first_interval(result, "caught") == pytest.approx([0, high])


def test_the_deal_of_a_single_session_is_a_yes_or_no_beside_many_sessions():
    unpack_archive("0100_rows")
    whole = Result.open("sessions")
    for result in (whole, whole.select(network="path(n=2)")):
        assert read_first_interval(result, "deal_share") == pytest.approx(binomtest(4, 6).proportion_ci())


def test_byzantine_stands_for_the_four_attacks_that_were_swept():
    unpack_archive("090_attacks")
    old = Result.open("grid")
    assert old.tolerance(stored_only=True)[["conduct", "safe"]].to_numpy().tolist() == [
        ["byzantine", 2],
        ["stubborn", 2],
    ]
    assert "drift was not tried" in " ".join(repr(old.tolerance(stored_only=True)).split())
    assert set(old.select(conduct="byzantine").runs["conduct"]) == FOUR_ATTACKS


def test_a_listed_drift_keeps_its_row():
    unpack_archive("090_attacks")
    old = Result.open("listed")
    assert old.tolerance(stored_only=True)["conduct"].tolist() == ["byzantine", "drift"]
    assert set(old.select(conduct="byzantine").runs["conduct"]) == FOUR_ATTACKS


@pytest.mark.parametrize(("name", "wealth"), [("quiet", [2.5]), ("mixed", [2.5, 3])])
def test_summaries_count_the_runs_that_lack_the_means_of_their_agents(name, wealth):
    unpack_archive("49274ff7_means")
    with (
        pytest.warns(SettingWarning, match="wealth.*: no value in 1 runs")
        if name == "mixed"
        else nullcontext()
    ):
        table = Result.open(name).summary("wealth", "size", "size_reported")
    assert sorted(table["wealth"]) == wealth
    assert ({*table["size"]}, {*table["size_reported"]}, {*table["runs"]}) == ({2}, {1.5}, {1})


def test_undecided_runs_count_as_today():
    unpack_archive("c6e0ccd0")
    split, no_deal = Result.open("split"), Result.open("no-deal")
    assert split.runs["agreement"].tolist() == ["inconclusive", "inconclusive", "held"]
    assert split.summary("agreement")[["agreement", "agreement_upper"]].to_numpy().tolist() == [[1 / 3, 1]]
    assert no_deal.runs["agreement"].tolist() == ["inconclusive"] * 6 + ["held"] * 3
    assert no_deal.summary("agreement")["agreement"].tolist() == [0, 0, 1]
    assert "agreement_upper" not in no_deal.summary("agreement")


def test_runs_with_a_capacity_name_the_rival_that_played():
    unpack_archive("c6e0ccd0")
    assert set(Result.open("played-rivals").runs["rivals"]) == {"micro"}


def test_a_folder_without_a_headline_shows_the_next_one_and_does_not_change(tmp_path):
    unpack_archive("714d4108")
    folder = tmp_path / "false-limits"
    before = {file: file.read_bytes() for file in folder.iterdir()}
    table = Result.open(folder).summary()
    assert [*table.columns[3::3]] == ["deal_share", "honest_gain", "traitor_gain"]
    assert "lack the result `realised_efficiency`" in table.attrs["note"]
    assert {file: file.read_bytes() for file in folder.iterdir()} == before


def test_runs_without_stored_gains_have_no_changes():
    unpack_archive("0100_gains")
    assert Result.open("market").runs["honest_change"].isna().all()
