import pytest
from accord.agents.reputation.rules.none import NoMemory
from accord.agents.reputation.tally import Dealt
from accord.models import Market

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("none", ["none", None])
def test_no_memory_is_the_default(none):
    assert Market.Scenario(reputation=none) == Market.Scenario()
    assert Market(reputation=none, rng=1).community is None


def test_a_victim_accepts_the_thief_again():
    rule = NoMemory()
    rule.hear(Dealt(1, 0, 2, 1.0), [2])
    assert (rule.accepts(0, 2), rule.refused(0, [1, 2])) == (True, set())
