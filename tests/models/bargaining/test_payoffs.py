"""All utilities and gains of a negotiation come from `RecordedSession.payoffs`."""

import numpy as np
import pandas as pd
import pytest
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.models import Negotiation
from accord.models.bargaining.history import RecordedSession

pytestmark = pytest.mark.quick

COSTS = np.array([0.03, 0.11])


@pytest.mark.parametrize("reservation", [(0.1, 0.2), (0.5, 0.7)], ids=["deal", "no deal"])
def test_a_new_cost_reaches_all_results(monkeypatch, reservation):
    told = {}

    class Listening(TimeDependent):
        def end_session(self, result):
            told[result.partners[0]] = result.gain

    def results():
        domain = f"pie(steps=10, reservation={[*reservation]}, discount=[0.99, 0.98])"
        tactics = {"tactic": Listening(beta=1), "rivals": Listening(beta=2)}
        model = Negotiation(domain=domain, deadline=9, **tactics, record=["trajectories"], rng=1).run()
        record = model.recorded()
        parties = pd.DataFrame(record.parties)
        assert not parties.query(f"step < {model.clock}")["gain"].any()
        last, run = parties.tail(2), record.run
        ranges = 1 - np.array(reservation)
        by_party = [
            model.gains(),
            last["gain"],
            last["utility"],
            [told[1], told[0]],
            [run["utility"], run["rival_utility"]],
            [run["advantage"], run["rival_advantage"]] * ranges,
        ]
        return np.array(by_party), np.array([run["total_gain"], run["welfare"], 2 * run["honest_gain"]])

    before, usual = results(), RecordedSession.payoffs
    monkeypatch.setattr(RecordedSession, "payoffs", lambda session: usual(session) - COSTS)
    after = results()
    assert before[0] - after[0] == pytest.approx(np.tile(COSTS, (6, 1)))
    assert before[1] - after[1] == pytest.approx([0.14] * 3)
