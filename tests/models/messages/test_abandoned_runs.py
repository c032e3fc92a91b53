"""A run in which nobody follows a faulty sender counts for safety, but not for delivery, on every network."""

import accord
import pytest
from accord.analysis.statistics.ending_notes import describe_untested_runs, explain_untested_runs

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

NETWORKS = ["complete(n=7)", "ring(n=7)"]


def sweep(model="generals", **factors):
    return accord.sweep(model, factors, replicates=1, seed=1, workers=1, record=())


@pytest.fixture(scope="module")
def silent():
    """Return a sweep with one faulty sender and two honest ones on each network."""
    placements = [f"given(nodes=[{node}])" for node in (0, 2, 3)]
    return sweep(network=NETWORKS, traitors=1, conduct="silent", placement=placements)


@pytest.mark.parametrize("conduct", ["silent", "equivocating"])
def test_the_bounds_do_not_enter_the_scores(conduct):
    runs = sweep(network="complete(n=13)", f=4, traitors=[4, 5], conduct=conduct, placement="first").runs
    assert runs["covered"].tolist() == [True, False]
    assert runs[["succeeded", "solved", "termination_held"]].isna().all(axis=None)
    assert runs[["agreement_held", "integrity_held"]].eq(1).all(axis=None)
    assert runs["vacuous"].tolist() == ["validity weak_validity termination"] * 2


def test_the_bounds_do_not_enter_the_verdict_on_a_treaty():
    runs = sweep("treaty", traitors=[1, 2], conduct="silent", placement="first").runs
    assert runs["covered"].tolist() == [True, False]
    assert runs["agreement_held"].tolist() == [1, 1]
    assert runs["vacuous"].nunique() == 1


@pytest.mark.parametrize("name", ["succeeded", "solved", "termination", "first_decision", "last_decision"])
def test_a_summary_counts_the_runs_that_it_leaves_out(silent, name):
    summary = silent.summary(name)
    assert summary[f"{name}_untested"].tolist() == [1, 0, 0] * 2
    assert summary[name].isna().tolist()[:3] == [True, False, False]
    assert "In 2 of 6 runs, nobody followed the faulty sender" in describe_untested_runs(silent.runs, name)


def test_an_abandoned_broadcast_makes_no_time_a_lower_bound(silent):
    assert "last_decision_unfinished" not in silent.select(network=NETWORKS[0]).summary("last_decision")


@pytest.mark.parametrize("name", ["agreement", "validity", "messages"])
def test_other_results_do_not_blame_the_refusal(silent, name):
    assert explain_untested_runs(silent.runs, name) == ""


def test_a_stall_with_an_honest_sender_is_still_a_failure(silent):
    assert silent.runs["succeeded"].dropna().tolist() == [1, 1, 0, 0]


@pytest.mark.parametrize(("placement", "tolerated"), [("first", [1, 1]), ("last", [1, 0])])
def test_tolerance_counts_a_stall_but_no_refusal(placement, tolerated):
    result = sweep(
        network=NETWORKS, traitors=[0, 1], conduct="silent", placement=placement, initial="bits(p=1)"
    )
    assert result.tolerance()["tolerated"].tolist() == tolerated


def test_a_blocked_run_has_not_terminated_although_nothing_guaranteed_it():
    result = sweep(traitors=2, conduct="silent", placement="last", allow_below_bound=True)
    row = result.runs.iloc[0]
    assert (row["ended"], row["termination"], row["termination_held"]) == ("blocked", "inconclusive", 0)
    summary = result.summary("termination")
    assert summary["termination"].tolist() == [0]
    assert "termination_upper" not in summary
