"""The page "Does slashing protect a price oracle?": its model, and the answers that it derives by hand."""

from itertools import combinations

import pytest
from accord.docs.examples.stakes import Oracle

from .copies import ROOT, code_of

CODE = code_of(ROOT / "docs" / "examples" / "stakes.py")


def play_days(days, **settings):
    oracle = Oracle(rng=1, **settings)
    for _ in range(days):
        oracle.step()
    return oracle


def test_the_page_shows_the_model_in_at_most_70_lines():
    assert f"```py\n{CODE}```" in (ROOT / "docs" / "stakes.md").read_text(encoding="utf-8")
    assert len(CODE.splitlines()) <= 70


def test_five_moving_liars_capture_the_star_on_the_third_day():
    oracle = Oracle(traitors=5, liars="moving", rng=1)
    for honest_stake in (10, 7, 4, 1.6):
        liars = [reporter for reporter in oracle.reporters if reporter.is_traitor]
        assert [liar.stake for liar in liars] == [1] * 5
        assert sum(reporter.stake for reporter in oracle.reporters) == pytest.approx(5 + honest_stake)
        oracle.step()
    assert max(map(abs, oracle.errors[:2])) <= 2
    assert oracle.errors[2:] == pytest.approx([20, 20])


def test_four_moving_liars_never_capture_the_star():
    assert max(play_days(20, traitors=4, liars="moving").errors) <= 2  # the stakes repeat after 15 days


def test_small_lies_are_never_slashed_and_bias_the_median_as_much_as_large_ones():
    small = play_days(10, traitors=5, conduct="misreport(factor=1.025)")
    assert {reporter.stake for reporter in small.reporters} == {1}
    assert small.errors == play_days(10, traitors=5, slash=0).errors


@pytest.mark.parametrize(
    ("nodes", "slashed"), [([2, 5, 6, 9, 12], [1, 13, 14, 15]), ([3, 5, 6, 9, 12], [3, 5, 6, 9, 12])]
)
def test_five_liars_capture_the_ring_if_at_most_four_honest_reports_arrive(nodes, slashed):
    oracle = play_days(1, network="ring(n=16)", traitors=5, placement=f"given(nodes={nodes})")
    assert [reporter.node for reporter in oracle.reporters if reporter.stake < 1] == slashed


def test_most_placements_on_the_ring_let_at_most_four_honest_reports_arrive():
    arrivals = [(nodes[0] - 1) + (15 - nodes[-1]) for nodes in combinations(range(1, 16), 5)]
    assert round(sum(count <= 4 for count in arrivals) / len(arrivals), 2) == 0.71


def test_the_contract_keeps_its_last_price_if_no_report_arrives():
    oracle = play_days(
        2, network="ring(n=16)", conduct="silent", traitors=2, placement="given(nodes=[1, 15])"
    )
    assert oracle.published == 100


@pytest.mark.heavy
def test_the_sweep_of_the_page_agrees_with_the_answers_by_hand(check_outputs):
    names = check_outputs("docs/stakes.md").names
    biases = names["star"].runs.groupby(["liars", "slash"])["percent_bias"]
    assert biases.mean()["fixed", 0] == pytest.approx(10 / 11, abs=2 * biases.sem()["fixed", 0])
    assert biases.get_group(("moving", 0.6)).between(15.6, 16.4).all()

    changes = names["result"].summary(against={"slash": 0}).set_index("liars")
    assert (changes.loc["fixed", "percent_bias_high"] < 0).all()
    assert (changes.loc["moving", "percent_bias_low"] > 0).all()
