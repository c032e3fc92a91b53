"""Equal sessions are measured once, which changes no column."""

import pytest
from accord.models import Negotiation
from accord.models.bargaining import columns, stability
from accord.models.bargaining.history import RecordedSession
from accord.models.catalogue import negotiation

pytestmark = pytest.mark.quick


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    [
        {"conduct": "equivocating"},
        {"conduct": "bluff(share=0.3) + breach(p=0.5)"},
        {"conduct": "bluff(share=0.9)", "tactic": "stubborn", "rivals": "stubborn"},  # only claims differ
        {"conduct": "breach(p=0.5)", "break_off": 0.1},
        {"conduct": "random", "max_steps": 4},
        {"conduct": "random", "capacity": 1},
        {"conduct": "breach", "domain": "random(issues=1, levels=3)"},
    ],
    ids=str,
)
def test_each_session_could_be_measured_by_itself(settings, monkeypatch):
    domain = "pie(steps=10, reservation=[0.1, 0.2], discount=0.9)"
    usual = {"network": "ring(n=12)", "domain": domain, "deadline": 9, "traitors": 4, "rng": 2}
    model = Negotiation(**usual | settings, record=["steps", "trajectories"]).run()
    shared = model.recorded()

    for module in (columns, stability, negotiation):
        monkeypatch.setattr(
            module, "measure_each_session", lambda measure, tables, *_: [*map(measure, tables)]
        )
    assert model.recorded() == shared


def test_equal_offers_are_measured_once(monkeypatch):
    calls, apart = [], RecordedSession.apart
    monkeypatch.setattr(RecordedSession, "apart", lambda table: calls.append(table) or apart(table))
    Negotiation(network="ring(n=20)", domain="pie(steps=10)", rng=1).run().step_columns()
    assert len(calls) == 1
