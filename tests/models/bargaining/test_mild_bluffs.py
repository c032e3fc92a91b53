"""A sweep says if the default bluff has changed nothing."""

import pytest
from accord import sweep

pytestmark = pytest.mark.quick

MEDIATION = {"procedure": "single-text", "traitors": [0, 1]}


def list_mild_cautions(result):
    return [caution for caution in result.cautions if caution.kind == "mild-conduct"]


def test_a_bluff_that_changes_no_gain_gets_a_caution_for_its_settings():
    result = sweep(
        "negotiation", MEDIATION | {"procedure": ["single-text", "alternating-offers"]}, replicates=10
    )
    [caution] = list_mild_cautions(result)
    assert caution.finding == "the default bluff changed no gain in 1 setting"
    assert caution.levels == {"procedure": ["single-text"]}
    assert "in 1 setting (" in result.latex()
    assert "the default bluff may be too small" in str(result.summary())
    assert not list_mild_cautions(result.select(procedure="alternating-offers"))


@pytest.mark.slow
def test_the_advised_bluff_changes_the_gains():
    runs = sweep("negotiation", MEDIATION, conduct="bluff(share=0.8)", replicates=10).runs
    assert runs["traitor_change"].min() < 0


@pytest.mark.parametrize(
    ("changes", "replicates"),
    [
        pytest.param({"conduct": "bluff"}, 10, id="chosen conduct"),
        pytest.param({}, 9, id="few runs"),
        pytest.param(
            {"procedure": "alternating-offers", "domain": "trade(value=80, cost=30)", "traitors": [0, 2]},
            10,
            id="two bluffs that cancel out",
        ),
        pytest.param({"traitors": 1}, 10, id="no baseline"),
        pytest.param(
            {"procedure": "alternating-offers", "tactic": "stubborn", "rivals": "stubborn"}, 10, id="no deal"
        ),
    ],
)
def test_other_sweeps_get_no_such_caution(changes, replicates):
    assert not list_mild_cautions(sweep("negotiation", MEDIATION | changes, replicates=replicates))
