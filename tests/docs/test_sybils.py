"""The page "Does a vote by stake stop a Sybil attack?": its model, and the answers that it derives by hand."""

import pytest
from accord.docs.examples.sybils import Poll
from scipy.stats import binom

from .copies import ROOT, code_of

CODE = code_of(ROOT / "docs" / "examples" / "sybils.py")


def test_the_page_shows_the_model_in_at_most_70_lines():
    assert f"```py\n{CODE}```" in (ROOT / "docs" / "sybils.md").read_text(encoding="utf-8")
    assert len(CODE.splitlines()) <= 70


@pytest.mark.parametrize(("count", "budget", "true_weight"), [("heads", 20, 3), ("stake", 80, 15)])
def test_a_voter_is_fooled_exactly_if_the_false_neighbours_weigh_more(count, budget, true_weight):
    poll = Poll(network="ring(n=20)", count=count, budget=budget, rng=1)
    poll.step()
    outweighed = [len(voter.neighbours) - 2 > true_weight for voter in poll.voters]
    assert [voter.is_fooled for voter in poll.voters] == outweighed
    assert 0 < sum(outweighed) < 20


@pytest.mark.heavy
def test_the_sweep_of_the_page_agrees_with_the_binomial_distribution(check_outputs):
    runs = check_outputs("docs/sybils.md").names["result"].runs
    for (network, count, budget), shares in runs.groupby(["network", "count", "budget"])["fooled"]:
        true_weight = (3 if "ring" in network else 20) * (5 if count == "stake" else 1)
        assert shares.mean() == pytest.approx(binom.sf(true_weight, budget, 0.2), abs=0.05)
