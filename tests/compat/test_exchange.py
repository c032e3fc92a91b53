"""Old names of the model of exchange. The expected values come from the released commits."""

import sys

import numpy as np
import pytest


def test_meetings_have_the_shape_of_the_release_whose_path_is_imported(old, monkeypatch):
    meetings = old("models.meetings").Meetings(old("models").Exchange(network="complete(n=5)").network)
    monkeypatch.setitem(sys.modules, "accord.models.meetings", old("models.meetings"))
    assert np.array(meetings.draw(np.random.default_rng(1), 3)).tolist() == [[2, 2, 3], [4, 0, 0]]
    monkeypatch.delitem(sys.modules, "accord.models.meetings")
    assert np.array(meetings.draw(np.random.default_rng(1), 3)).tolist() == [[[2, 2, 3]], [[4, 0, 0]]]


def test_terms_and_audit(old):
    module = old("models.exchange_terms")
    network = old("models").Exchange(network="complete(n=3)").network
    meetings, units = old("models.meetings").Meetings(network), np.array([[900, 100, 300], [200, 700, 300]])
    terms = module.Terms(
        old("agents.exchanges.barter").Barter(),
        old("agents.conducts.silent").Silent(),
        np.arange(0),
        meetings=meetings,
        units=units,
        exponents=np.array([0.2, 0.5, 0.75]),
    )
    assert terms.meetings is meetings
    assert terms.hull(units) == pytest.approx((1 / 18, 7))
    ends = np.array([0]), np.array([1])
    step = module.Encounters(*ends, terms.hull(units))
    assert step.hull == module.Encounters(*ends, hull=terms.hull(units)).hull == terms.hull(units)
    step.whims = whims = np.zeros((4, 1))
    assert step.whims is step.draws is whims
    met = terms.meet(units, step, slice(None), 1)
    assert isinstance(met, module.Met)
    assert met.moved.tolist() == [[511], [-319]]
    judged = old("models.exchange_audit").Audit(terms, 0.01, units).judged()
    assert [judgement.status for judgement in judged] == [
        "inconclusive",
        "held",
        "inconclusive",
        "held",
        "held",
    ]


@pytest.mark.parametrize(("name", "given"), [("coin", [[1]]), ("split", [[60]]), ("barter", [[38], [-30]])])
def test_a_rule_takes_a_meeting(old, name, given):
    rule = getattr(old(f"agents.exchanges.{name}"), name.title())()
    held = np.array([[[90], [20]], [[10], [70]]])[:, : rule.goods]
    meeting = old("agents.exchanges").Meeting(*held, *np.array([[0.25], [1.0], [0.8], [0.3]]))
    assert rule.transfer(meeting=meeting).tolist() == given


def test_group_size_takes_a_model(old):
    group_size, model = (
        old("models.exchange.batch").group_size,
        old("models").Exchange(network="complete(n=7)", exchange="coin"),
    )
    assert group_size(model) == group_size(model=model) == 1428
