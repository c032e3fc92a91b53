"""A conduct is asked once for a demand that is the same in all rounds."""

import pytest
from accord.agents.conducts.equivocating import Equivocating
from accord.models import Negotiation
from accord.models.bargaining import demands

pytestmark = pytest.mark.quick

STAR = {
    "network": "star(n=5)",
    "domain": "trade(discount=0.95)",
    "deadline": 12,
    "traitors": 1,
    "placement": "given(nodes=[0])",
    "rivals": "tit-for-tat",  # it has no plan, so the sessions play
    "rng": 1,
}


@pytest.mark.parametrize(
    "settings",
    [
        {"conduct": "equivocating"},
        {"conduct": "equivocating", "capacity": 2, "tactic": "tit-for-tat", "domain": "pie(steps=20)"},
        {
            "conduct": "equivocating",
            "discounting": "deals",
            "domain": "pie(reservation=[0.2, 0.1], discount=0.9)",
        },
        {"conduct": "equivocating + crash(at=5)"},
        {"conduct": "extreme(side=low) + bluff"},
        {"conduct": "stubborn(value=20)"},
        {"conduct": "stubborn + random"},
        {"conduct": "drift(rate=-3)"},
        {"conduct": "colluding"},
        {"conduct": "silent"},
    ],
    ids=str,
)
def test_a_remembered_demand_is_the_demand_of_each_round(settings, monkeypatch):
    remembered = Negotiation(**STAR | settings).run()
    monkeypatch.setattr(demands, "has_fixed_quotes", lambda conduct: False)
    asked = Negotiation(**STAR | settings).run()
    for one, other in zip(remembered.tables, asked.tables, strict=True):
        assert list(one.transcript) == list(other.transcript)


def test_a_fixed_demand_is_quoted_once_in_each_session(monkeypatch):
    model = Negotiation(**STAR, conduct="equivocating")
    calls, quote = [], Equivocating.quote
    monkeypatch.setattr(Equivocating, "quote", lambda *arguments: calls.append(1) or quote(*arguments))
    for _ in range(3):
        model.step()
    assert len(model.tables) == len(calls) == 4
