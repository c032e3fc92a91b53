"""A user's tactic with state: each party has its own state in each session, whatever the procedure."""

from typing import Any

import accord
import pytest
from accord.agents.bargaining.tactics import Tactic
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.bargaining.view import View
from accord.agents.conducts import conducts
from accord.models import Negotiation
from accord.models.bargaining.liars import Lying
from accord.models.bargaining.procedures import procedures

pytestmark = pytest.mark.quick

PIE = {"domain": "pie(steps=40, discount=0.99)", "deadline": 12}


class Counting(Tactic):
    """Offers its best outcome, then the next one, and so on. Votes for every second text."""

    _asked: int = 0
    _votes: list[int] = []  # noqa: RUF012  # each copy has its own list

    def bid(self, view: View) -> int:
        self._asked += 1
        return int(view.profile.order[self._asked - 1])

    def approves(self, view: View, text: int, standing: int) -> bool:
        self._votes.append(text)
        return len(self._votes) % 2 == 0


SHARED = Counting(accept="constant(level=1)")


def offered(model: Negotiation) -> list[list[int]]:
    """Return the places of all offers in the order of preference, for each party."""
    table = model.tables[0]
    return [
        [table.profiles[seat].order.tolist().index(outcome) for outcome in table.mine[seat]]
        for seat in table.seats
    ]


@pytest.mark.filterwarnings(
    "ignore:Counting.(bid|approves) has no effect"
)  # a procedure calls only one of them
@pytest.mark.parametrize("discounting", ["all", "deals"])
@pytest.mark.parametrize("procedure", sorted({*procedures} - {"deferred-acceptance"}))  # it asks no tactic
def test_parties_and_runs_share_a_tactic_but_no_state(procedure: str, discounting: str) -> None:
    rounds = {"alternating-offers": 6, "monotonic-concession": 12, "sealed-offers": 1, "single-text": 0}[
        procedure
    ]
    settings: dict[str, Any] = {**PIE, "procedure": procedure, "discounting": discounting}
    found = []
    for _ in range(2):
        model = Negotiation(**settings, tactic=SHARED, rivals=SHARED, rng=1).run()
        assert offered(model) == [list(range(rounds))] * 2
        found.append(model.recorded().run)
    assert str(found[0]) == str(found[1])
    assert Counting(accept="constant(level=1)") == SHARED


@pytest.mark.slow
def test_runs_of_a_sweep_are_equal_to_single_runs_and_replays() -> None:
    factors = {**PIE, "procedure": ["single-text", "alternating-offers"], "tactic": SHARED, "rivals": SHARED}
    result = accord.sweep("negotiation", factors, replicates=2, seed=1)
    for number, row in result.runs.iterrows():
        again = result.replay(int(str(number))).recorded().run
        assert (again["deal"], again["offers"]) == (row["deal"], row["offers"])


def test_a_traitor_asks_its_honest_tactic_once() -> None:
    honest = Counting()
    model = Negotiation(**PIE, rng=1)
    view = View(model.tables[0].space, model.tables[0].profiles[0], 0, 12)
    Lying(honest=honest, conduct=conducts.choose("drift")).respond(view, None)
    assert honest._asked == 1


def test_a_changed_aspiration_replaces_the_plan() -> None:
    class Stiff(TimeDependent):
        def aspiration(self, view: View) -> float:
            return view.profile.best

    assert TimeDependent().keeps_to_plan
    assert not Stiff().keeps_to_plan
    model = Negotiation(**PIE, tactic=Stiff(), rivals=Stiff(), rng=1).run()
    assert model.outcome()["ended"] == "deadline"
