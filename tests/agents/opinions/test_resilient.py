"""Rules that ignore as many opinions on each side as there can be traitors."""

import pytest
from accord.agents.opinions.resilient import ResilientRule
from accord.agents.opinions.rules.trimmed_mean import TrimmedMean
from accord.agents.opinions.rules.w_msr import WMSR

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("rule", [TrimmedMean, WMSR])
def test_the_number_of_traitors_counts_unless_the_user_gives_another(rule: type[ResilientRule]) -> None:
    assert (rule().f, rule().numbers) == (None, (0,))
    assert rule().facing(3).numbers == (3,)
    assert rule(f=1).facing(3).numbers == (1,)


def test_a_derived_rule_keeps_its_other_parameters():
    class Damped(WMSR):
        damping: float = 1.0

    rule = Damped(damping=0.2).facing(3)
    assert (rule.damping, rule.f) == (0.2, 3)
