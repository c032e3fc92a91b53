"""A condition is refused if it compares a factor with a text that is meant as a level, but matches none."""

import re

import mesa
import pytest
from accord import InputError, threshold
from accord.experiments.plans.planning import build_plan

MARKET = {"network": ["ring", "star"], "periods": [1, 2]}
LIES = {"traitors": 1, "conduct": ["extreme(reach=2)", "drift"]}
RULES = {"rule": ["linear", "w-msr"], "rule.f": 2, "traitors": [1, 2]}
MISSPELT = "where: unknown level of network 'rnig'; did you mean 'ring'?"


class Town(mesa.Model):
    def __init__(self, policy="tax", size=1, rng=None):
        super().__init__(rng=rng)


@pytest.mark.parametrize(
    "where",
    [
        "network == 'rnig' or periods == 1",
        "network != 'rnig'",
        "'rnig' != `network`",
        "network in ['star', 'rnig']",
        "not (network == 'rnig' & periods == 1)",
    ],
)
def test_a_misspelt_level_is_refused(where):
    with pytest.raises(InputError, match=re.escape(MISSPELT)):
        build_plan("market", MARKET, 1, 0, (), where=where)


def test_the_conditions_of_nested_factors_and_thresholds_are_checked_too():
    factors = {"network": ["ring", "star"], "traitors": range(3)}
    with pytest.raises(InputError, match=re.escape(MISSPELT)):
        build_plan("market", MARKET, 1, 0, (), nested={"network != 'rnig'": {"shouts": [5, 9]}})
    with pytest.raises(InputError, match=re.escape(MISSPELT)):
        threshold("averaging", "traitors", factors=factors, where="network != 'rnig'")


@pytest.mark.parametrize(
    ("model", "factors", "where", "fix"),
    [
        ("averaging", LIES, "conduct != 'extreme(reach=2)'", "write 'extreme(reach=2.0)'"),
        ("averaging", LIES, "conduct != 'extreme'", "conduct.str.startswith('extreme')"),
        ("averaging", RULES, "rule != 'w-msr' or traitors == 1", "write levels such as 'w-msr(f=2)'"),
        ("market", MARKET, "periods != '1'", "write 1"),
        (Town, {"policy": ["tax", "ban"]}, "policy != 'txa'", "did you mean 'tax'?"),
    ],
)
def test_the_error_has_the_text_that_matches(model, factors, where, fix):
    with pytest.raises(InputError, match=re.escape(fix)):
        build_plan(model, factors, 1, 0, (), where=where)


@pytest.mark.parametrize(
    ("factors", "where", "points"),
    [
        (LIES, "conduct not in ['extreme(reach=2.0)', 'extreme(reach=3)']", 1),
        (LIES, "conduct in ['extreme', 'extreme(reach=2.0)']", 1),
        (LIES, "conduct != 'stubborn'", 2),  # the condition can serve other sweeps, too
        (RULES, "rule == 'linear' or traitors == 1", 3),
        (RULES, "not rule.str.startswith('w-msr') or traitors == 1", 3),
    ],
)
def test_levels_searches_and_other_valid_choices_are_accepted(factors, where, points):
    assert len(build_plan("averaging", factors, 1, 0, (), where=where).design) == points
