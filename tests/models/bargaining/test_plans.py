"""Sessions that follow a plan while others play, compared with runs in which every session plays each round."""

import pickle

import hypothesis
import numpy as np
import pytest
from accord.agents.bargaining.acceptances.next import Next
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics import tactics
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.conducts import Conduct
from accord.agents.conducts.stubborn import Stubborn
from accord.models import Bargain, Negotiation, Seed
from accord.models.bargaining.liars import Lying
from accord.models.bargaining.plans import follow_plan, plan_sessions
from accord.models.bargaining.procedures.alternating_offers import AlternatingOffers
from accord.models.bargaining.session import Table
from accord.models.bargaining.setup import Luck
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

# the planned sessions close in different rounds, and lie before, between and after those of node 3
RING = {
    "network": "ring(n=8)",
    "domain": "random(issues=2, levels=4)",
    "tactic": "time-dependent(beta=1.5)",
    "deadline": 14,
    "record": ["steps", "parties", "offers", "deals"],
}
LIAR = {"traitors": 1, "placement": "given(nodes=[3])"}


def play_each_round(**settings):
    model = Negotiation(**settings)
    while model.running:
        model.step()
    return model


def check_equal_runs(fast, slow):
    assert fast.recorded() == slow.recorded()
    assert (fast.deals, fast.caught, fast.clock) == (slow.deals, slow.caught, slow.clock)
    for one, other in zip(fast.tables, slow.tables, strict=True):
        assert (one.mine, one.heard) == (other.mine, other.heard)


@pytest.fixture
def asked(monkeypatch):
    """The nodes of the sessions in which a tactic was asked for a move."""
    sessions, respond = set(), Table.respond

    def note_and_respond(table, *arguments):
        sessions.add(table.nodes)
        return respond(table, *arguments)

    monkeypatch.setattr(Table, "respond", note_and_respond)
    return sessions


@pytest.mark.slow
@pytest.mark.parametrize("break_off", [0, 0.07])
@pytest.mark.parametrize(
    "settings",
    [
        LIAR | {"conduct": "random"},
        LIAR | {"conduct": "random", "deadline": 1},
        LIAR | {"conduct": "random", "tactic": "stubborn", "rivals": "stubborn"},
        LIAR | {"conduct": "random", "rivals": "time-dependent(k=1)"},
        {"traitors": 3, "conduct": "random + breach(p=0.4)"},
        {"conduct": "{3: random, 5: breach(p=0.4), 7: bluff}", "domain": "trade"},
        LIAR | {"conduct": "silent"},
        {"conduct": "{3: random, 1: equivocating, 6: extreme + breach(p=0.4)}"},
        {"tactics": "{3: random}"},
        {"tactics": "{3: micro}"},
        {},
    ],
    ids=str,
)
def test_plans_change_no_result(settings, break_off):
    for seed in range(2):
        whole = RING | settings | {"break_off": break_off, "rng": seed}
        check_equal_runs(Negotiation(**whole).run(), play_each_round(**whole))


@pytest.mark.parametrize("break_off", [0, 0.07])
def test_only_the_sessions_of_a_liar_play(asked, break_off):
    Negotiation(**RING, **LIAR, conduct="drift", break_off=break_off, rng=1).run()
    assert asked == {(2, 3), (3, 4)}


@pytest.mark.parametrize("conduct", ["equivocating", "extreme", "stubborn", "bluff + equivocating"])
def test_a_fixed_demand_needs_no_rounds(asked, conduct):
    Negotiation(**RING, **LIAR, conduct=conduct, rng=1).run()
    assert not asked


UTILITIES = st.lists(st.integers(-1, 3), min_size=4, max_size=4)
TACTICS = st.sampled_from(
    ["time-dependent(beta=2)", "time-dependent(accept=time)", "time-dependent(k=1)", "stubborn", "random"]
)


@pytest.mark.heavy
@hypothesis.settings(deadline=None, max_examples=400)
@hypothesis.given(
    utilities=st.tuples(UTILITIES, UTILITIES),
    reservations=st.tuples(st.integers(-2, 3), st.integers(-2, 3)),
    names=st.tuples(TACTICS, TACTICS),
    demand=st.sampled_from([-3, -1, 0, 0.5, 1, 2, 3, 4]),
    seat=st.integers(0, 1),
    deadline=st.integers(1, 6),
)
@hypothesis.example(  # the traitor is indifferent, so its honest tactic answers
    utilities=([1] * 4, [0, 1, 2, 3]),
    reservations=(0, 0),
    names=("stubborn(accept=next(plus=-1))", "stubborn"),
    demand=1,
    seat=0,
    deadline=4,
)
def test_a_fixed_demand_is_planned_as_it_is_played(utilities, reservations, names, demand, seat, deadline):
    bargain = Bargain(
        Space([Integer("number", 0, 3)]), list(map(Profile, utilities, reservations, strict=True))
    )
    using = [tactics.choose(name) for name in names]
    honest = using[seat]
    using[seat] = Lying(honest=honest, accept=honest.accept, conduct=Stubborn(value=demand))
    planned, played = (
        Table((0, 1), bargain, using, deadline=deadline, informed=False, luck=lambda: 0.3) for _ in range(2)
    )

    list(AlternatingOffers().rounds(played))
    for plan in plan_sessions([planned]).values():
        follow_plan(planned, plan)
        assert (planned.deal, list(planned.transcript)) == (played.deal, list(played.transcript))


def test_equal_sessions_share_their_plan(monkeypatch):
    calls, plan = [], TimeDependent.plan
    monkeypatch.setattr(TimeDependent, "plan", lambda *arguments: calls.append(1) or plan(*arguments))
    Negotiation(network="ring(n=20)", domain="pie(steps=10)", traitors=6, conduct="bluff", rng=1).run()
    assert 0 < len(calls) <= 4 * 2  # each of two seats can have a bluffer


def test_a_distant_deadline_is_not_planned_if_the_session_breaks_off_early(asked):
    Negotiation(domain="trade", deadline=100_000, break_off=0.1, rng=1).run()
    assert asked == {(0, 1)}


def test_the_users_code_plays_each_round_if_other_sessions_do(asked):
    class OneByOne(Next):
        def suffices(self, profile, time, offered, planned):
            return bool(offered >= planned)  # fails for arrays

    own = {"5": TimeDependent(accept=OneByOne())}
    Negotiation(**RING, **LIAR, conduct="drift", tactics=own, rng=1).run()
    assert asked == {(2, 3), (3, 4), (4, 5), (5, 6)}


def test_a_conduct_of_the_user_gets_the_same_random_numbers():
    class Noisy(Conduct):
        def quote(self, view):
            return view.low + view.width * (view.luck + np.random.random()) / 2  # noqa: NPY002

    settings = RING | LIAR | {"conduct": Noisy(), "rng": 1}
    check_equal_runs(Negotiation(**settings).run(), play_each_round(**settings))


def test_a_copy_follows_the_plans_with_its_own_random_numbers():
    settings = RING | LIAR | {"conduct": "random", "rng": 1}
    model = Negotiation(**settings)
    copy = pickle.loads(pickle.dumps(model))
    check_equal_runs(model.run(), copy.run())


@pytest.mark.parametrize("count", [0, 1, 48, 49, 50, 173])
def test_skipping_numbers_is_drawing_them(count):
    skipping, drawing = Luck(Seed(1)), Luck(Seed(1))
    assert skipping.draw() == drawing.draw()
    skipping.skip_draws(count)
    numbers = [drawing.draw() for _ in range(count + 60)]
    assert [skipping.draw() for _ in range(60)] == numbers[count:]
