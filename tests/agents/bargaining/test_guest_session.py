"""Guests play in accord as they do in NegMAS, and their failures are never taken for results."""

import pickle
import random
from copy import deepcopy
from itertools import permutations, product
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.agents import InputError, SettingWarning
from accord.agents.bargaining.outcomes import Categorical, Continuous, Integer, Ordinal, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics import negmas as tactic_module
from accord.agents.bargaining.view import Answer, SessionResult, View
from accord.core import catalogue
from accord.models import Negotiation
from accord.models.bargaining.bargain import Bargain

DOMAIN = "random(issues=2, levels=4, opposition=0.4, reservation=0.2)"
BRIEF = {"domain": DOMAIN, "deadline": 9, "rng": 1}
AGENTS = (
    *("BoulwareTBNegotiator", "NaiveTitForTatNegotiator", "ConcederTBNegotiator", "GHardHeaded"),
    *("MiCRONegotiator", "CABNegotiator", "ToughNegotiator", "GAgentK"),
)


@pytest.fixture
def sao(monkeypatch: pytest.MonkeyPatch) -> Any:
    """NegMAS is imported only by the tests that need it. Classes of one test are unknown to the others."""
    monkeypatch.setattr(tactic_module, "OWN", {})
    before = dict(catalogue.GUESTS)
    yield pytest.importorskip("negmas.sao")
    catalogue.GUESTS.clear()
    catalogue.GUESTS.update(before)


def guest(agent: Any) -> Any:
    return tactic_module.Negmas(agent=agent)


def seeded(kind: Any) -> type:
    """Return a negotiator that draws the same random numbers in both programs."""

    def call(self: Any, state: Any, dest: Any = None) -> Any:
        random.seed(state.step)
        np.random.seed(state.step)  # noqa: NPY002
        return kind.__call__(self, state, dest=dest)

    return type(f"Seeded{kind.__name__}", (kind,), {"__call__": call})


@pytest.mark.heavy
def test_guests_reach_their_native_deals_in_56_of_56_sessions(sao: Any) -> None:
    from negmas import MappingUtilityFunction, make_issue, make_os

    outcomes, deals = list(product(range(1, 5), repeat=2)), []
    guests = [guest(seeded(guest(each).negotiator())) for each in AGENTS]
    for seed, (first, second) in enumerate(permutations(guests, 2)):
        steps = 8 + seed % 2
        model = Negotiation(domain=DOMAIN, tactic=first, rivals=second, deadline=2 * steps - 1, rng=seed)
        (table,) = model.run().tables
        space = make_os([make_issue([1, 2, 3, 4], name) for name in "ab"])
        native = sao.SAOMechanism(outcome_space=space, n_steps=steps)
        for each, profile in zip((first, second), table.profiles, strict=True):
            values = dict(zip(outcomes, profile.utilities.tolist(), strict=True))
            ufun = MappingUtilityFunction(values, outcome_space=space, reserved_value=profile.reservation)
            native.add(each.negotiator()(), ufun=ufun)
        deals.append(native.run().agreement)
        assert (None if table.agreed is None else outcomes[table.agreed]) == deals[-1], (first, second)
        offers = [outcomes[each.outcome] for each in table.offers]
        assert offers == native.offers[: model.scenario.deadline], (first, second)
    assert len(deals) == 56
    assert None in deals
    assert len(set(deals)) > 8


@pytest.mark.parametrize(("seat", "deadline"), [("tactic", 6), ("rivals", 7)])
def test_a_guest_can_accept_the_last_offer(sao: Any, seat: str, deadline: int) -> None:
    class Late(sao.SAOCallNegotiator):
        def __call__(self, state: Any, dest: Any = None) -> Any:
            if state.step == self.nmi.n_steps - 1:
                return sao.SAOResponse(sao.ResponseType.ACCEPT_OFFER, state.current_offer)
            return sao.SAOResponse(sao.ResponseType.REJECT_OFFER, self.ufun.best())

    tactics = {"tactic": "stubborn", "rivals": "stubborn", seat: guest(Late)}
    row = Negotiation(domain="pie(steps=10)", deadline=deadline, **tactics, rng=1).run().outcome()
    assert (row["deals"], row["round"]) == (1, deadline - 1)


def test_global_random_numbers_are_repeatable_and_those_of_the_caller_continue(sao: Any) -> None:
    class Dice(sao.SAOCallNegotiator):
        def __call__(self, state: Any, dest: Any = None) -> Any:
            offer = (random.randrange(1, 5), np.random.randint(1, 5))  # noqa: S311, NPY002
            return sao.SAOResponse(sao.ResponseType.REJECT_OFFER, offer)

    def offers(seed: int) -> list[Any]:
        return (
            Negotiation(domain=DOMAIN, deadline=9, tactic=guest(Dice), rivals=guest(Dice), rng=seed)
            .run()
            .tables[0]
            .offers
        )

    first = offers(1)
    random.random(), np.random.random()  # noqa: S311, NPY002
    state = random.getstate()
    assert offers(1) == first != offers(2)
    assert len({each.outcome for each in first}) > 3
    assert random.getstate() == state


@pytest.mark.parametrize("agent", ["BoulwareTBNegotiator", "GAgentK"])
def test_a_copy_of_a_running_model_continues_alike(sao: Any, agent: str) -> None:
    model = Negotiation(**BRIEF, tactic=guest(agent), rivals=guest(agent))
    for _ in range(3):
        model.step()
    copies = [deepcopy(model), pickle.loads(pickle.dumps(model))]
    assert [each.run().tables[0].offers for each in copies] == [model.run().tables[0].offers] * 2


def test_a_guest_that_does_not_repeat_its_moves_cannot_be_copied(sao: Any) -> None:
    values = iter(range(1, 5))

    class Fickle(sao.SAOCallNegotiator):
        def __call__(self, state: Any, dest: Any = None) -> Any:
            return sao.SAOResponse(sao.ResponseType.REJECT_OFFER, (next(values), 1))

    model = Negotiation(**BRIEF, tactic=guest(Fickle), rivals="stubborn")
    model.step()
    with pytest.raises(InputError, match="does not repeat its moves"):
        deepcopy(model)


@pytest.mark.parametrize("error", [ValueError, TimeoutError])
@pytest.mark.parametrize(
    "method",
    ["__call__", "on_negotiation_start", "on_round_end", "on_partner_proposal", "on_negotiation_end"],
)
def test_a_guest_that_raises_fails_the_run(sao: Any, method: str, error: type[Exception]) -> None:
    def fail(*_: Any, **__: Any) -> None:
        raise error("broken")

    broken = guest(type("Broken", (sao.ToughNegotiator,), {method: fail}))
    for seat in ("tactic", "rivals"):
        with pytest.raises((error, RuntimeError), match=r"broken|timed out"):
            Negotiation(**BRIEF, **{"tactic": "stubborn", "rivals": "stubborn", seat: broken}).run()


def test_the_failure_is_a_failed_run_of_a_sweep(sao: Any) -> None:
    runs = sweep(
        "negotiation", {"tactic": "negmas(agent=LimitedOutcomesAcceptor)"}, workers=1, progress=False
    ).runs
    assert runs["status"].tolist() != ["ok"]
    assert "made no move" in runs["error"][0]


@pytest.mark.parametrize(
    ("information", "reservation"), [("private", None), ("utilities", 0), ("complete", 0.2)]
)
def test_what_a_guest_learns(sao: Any, information: str, reservation: float | None) -> None:
    seen = []

    class Spy(sao.ToughNegotiator):
        def on_negotiation_end(self, state: Any) -> None:
            rival = self.opponent_ufun
            seen.append((state.agreement, rival and (rival.reserved_value, rival((2, 3)))))

    model = Negotiation(
        **BRIEF,
        tactic=guest(Spy),
        rivals="time-dependent(accept=constant(level=0))",
        information=information,
        max_steps=9,
    )
    (table,) = model.run().tables
    known = None if reservation is None else (reservation, table.profiles[1].utilities[6])
    assert seen == [
        (None if table.agreed is None else tuple(table.space.outcome(table.agreed).values()), known)
    ]


def test_a_guest_learns_its_outside_option(sao: Any) -> None:
    seen = set()

    class Spy(sao.LinearTBNegotiator):
        def on_round_end(self, state: Any) -> None:
            seen.add(self.ufun.reserved_value)

    model = Negotiation(**BRIEF, network="ring(n=4)", capacity=1, tactic=guest(Spy)).run()
    assert min(seen) == 0.2 < max(seen)
    assert 1 <= model.outcome()["deals"] <= 2


@pytest.mark.heavy
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_guests_can_have_every_conduct(sao: Any) -> None:
    settings = {
        **BRIEF,
        "tactic": "negmas(agent=GLinear)",
        "rivals": "negmas(agent=GLinear)",
        "network": "ring(n=4)",
    }
    honest, changed = Negotiation(**settings).run(), set()
    for name in Negotiation.Scenario.choices("conduct"):
        if name not in ("language-model", "person"):
            told = {"rival_offers": "told"} if name == "inventing" else {}
            model = Negotiation(**settings, **told, traitors=1, conduct=name).run()
            assert all(table.deal for table in model.tables)
            if [(each.offers, each.deal) for each in model.tables] != [
                (each.offers, each.deal) for each in honest.tables
            ]:
                changed.add(name)
    assert changed >= {"bluff", "silent", "breach"}


@pytest.mark.parametrize(
    ("seat", "deadline", "ending", "outcome"),
    [(0, 5, "deadline", None), (0, 6, "agreed", 5), (1, 6, "left", None), (1, 7, "agreed", 5)],
)
def test_a_guest_sees_the_offers_the_clock_and_the_end_of_its_session(
    sao: Any, seat: int, deadline: int, ending: str, outcome: int | None
) -> None:
    seen, ends = [], []

    class Spy(sao.SAOCallNegotiator):
        def __call__(self, state: Any, dest: Any = None) -> Any:
            seen.append(
                (self.nmi.n_steps, state.step, state.time, state.current_offer, self.ufun.reserved_value)
            )
            return sao.SAOResponse(sao.ResponseType.REJECT_OFFER, (2, state.step + 1))

        def on_negotiation_start(self, state: Any) -> None:
            ends.append(self.ufun.reserved_value)

        def on_negotiation_end(self, state: Any) -> None:
            ends.append((state.agreement, state.timedout, state.broken, state.running, state.waiting))

    space, tactic = Space([Integer("a", 1, 2), Integer("b", 1, 3)]), guest(Spy)
    view = View(space, Profile(range(6), reservation=1.5), 0, deadline, seat=seat, outside=0.25)
    assert tactic.respond(view, 1 if seat else None) == 3
    assert tactic.respond(view._replace(outside=2), 2) == 4
    tactic.end_session(SessionResult((), ending, outcome, 3, 0))
    steps = 4 if (seat, deadline) in ((0, 6), (1, 7)) else 3  # one step is two rounds
    assert seen == [(steps, 0, 0, (1, 2) if seat else None, 1.75), (steps, 1, 0.002, (1, 3), 3.5)]
    assert ends == [1.75, (outcome and (2, 3), ending == "deadline", ending == "left", False, False)]


def test_a_guest_can_accept_or_leave_until_its_last_step(sao: Any) -> None:
    class Moody(sao.SAOCallNegotiator):
        def __call__(self, state: Any, dest: Any = None) -> Any:
            kinds = {(1,): sao.ResponseType.END_NEGOTIATION, (2,): sao.ResponseType.ACCEPT_OFFER}
            return sao.SAOResponse(kinds.get(state.current_offer, sao.ResponseType.REJECT_OFFER), (2,))

    view = View(Space([Integer("a", 1, 3)]), Profile(range(3)), 0, 2, mine=[0, 0, 2])
    assert [guest(Moody).respond(view._replace(seat=1), offer) for offer in (0, 1)] == [
        Answer.LEAVE,
        Answer.ACCEPT,
    ]
    tactic = guest(Moody)
    assert [tactic.respond(view, offer) for offer in (None, 1)] == [1, Answer.ACCEPT]
    tactic, view = guest(Moody), view._replace(deadline=1)
    assert [tactic.respond(view, offer) for offer in (None, 1)] == [1, 2]  # then it repeats its last offer


ODD = Space(
    [
        Ordinal("mixed", [0, 0.5, 2]),
        Ordinal("size", ["small", 7]),
        Categorical("code", [30, 10]),
        Categorical("insured", [True, False]),
        Continuous("share", 0.1, 0.4, levels=4),
        Integer("fixed", 5, 5),
    ]
)
FILES = Path(__file__).parents[2] / "models" / "bargaining" / "bargains"
BOAT = [str(FILES / name) for name in ("boat_captain.xml", "boat_owner.xml")]
ADDITIVE = [
    *("flat", "job-offer", "job-points", "pie(powers=[1, 0.5], reservation=0.3)", DOMAIN),
    *(
        "trade(value=80, cost=20)",
        str(FILES / "flat.toml"),
        {"name": "file", "path": str(FILES / "boat_domain.xml"), "profiles": BOAT, "rounds": 3},
    ),
    [[1, 0], [0.7, 0.7], [0, 1]],
    Bargain(ODD, [Profile(np.arange(96) / 10 - 3), Profile(np.full(96, 0.7))]),
]
TABLES = ["supply-contract", Bargain(ODD, [Profile(np.arange(96) ** 2), Profile(-(np.arange(96) ** 0.5))])]


def seen_by_guest(sao: Any, domain: Any) -> tuple[Any, list[Any]]:
    """Return the session, and the guest's own utility function and that of its rival."""
    functions = []

    class Spy(sao.ToughNegotiator):
        def on_negotiation_start(self, state: Any) -> None:
            functions.extend([self.ufun, self.opponent_ufun])

    model = Negotiation(domain=domain, tactic=guest(Spy), deadline=3, information="complete", rng=1)
    return model.run().tables[0], functions


@pytest.mark.parametrize("domain", ADDITIVE + TABLES)
def test_a_guest_has_exactly_the_utilities_of_accord(sao: Any, domain: Any) -> None:
    table, functions = seen_by_guest(sao, domain)
    assert table.profiles[0].utilities[table.offers[0].outcome] == pytest.approx(table.profiles[0].best)
    for ufun, profile in zip(functions, table.profiles, strict=True):
        outcomes = list(ufun.outcome_space.enumerate())
        assert list(map(table.space.index, outcomes)) == list(range(table.space.size))
        assert len(set(map(ufun, outcomes))) == len(set(profile.levelled))  # ties stay ties
        assert list(map(ufun, outcomes)) in (profile.utilities.tolist(), profile.levelled.tolist())
        assert ufun(None) == profile.reservation
        assert hasattr(ufun, "weights") == (domain not in TABLES)
        if domain not in TABLES:
            assert sum(ufun.weights) == pytest.approx(1)
            doubled = ufun.scale_by(2)  # NegMAS computes it only from the weights and the values
            assert list(map(doubled, outcomes)) == pytest.approx(2 * profile.utilities, abs=1e-9)


def test_a_guest_sees_the_real_values_and_weights_and_can_change_them(sao: Any) -> None:
    _, (ufun, _) = seen_by_guest(sao, "flat")
    values = [issue.values for issue in ufun.outcome_space.issues]
    assert values == [list(range(800, 1201, 20)), [1, 2, 3], ["none", "cat", "dog"]]
    assert ufun.weights == pytest.approx([400 / 560, 80 / 560, 80 / 560])
    assert ufun((810, 2, "dog")) == -np.inf
    changed = deepcopy(ufun)
    changed.weights[:] = [0, 0, 1]
    assert (ufun((1000, 2, "dog")), changed((1000, 2, "dog"))) == (160, pytest.approx(380))


def test_an_offer_of_levels_fails_the_run(sao: Any) -> None:
    class Counter(sao.SAOCallNegotiator):
        def __call__(self, state: Any, dest: Any = None) -> Any:
            return sao.SAOResponse(sao.ResponseType.REJECT_OFFER, (0, 1))

    runs = sweep("negotiation", {"domain": DOMAIN, "tactic": guest(Counter)}, workers=1, progress=False).runs
    assert "has no value 0; its values are whole numbers from 1 to 4" in runs["error"][0]


def test_a_guest_that_draws_from_a_set_of_texts_warns(sao: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    settings = {"domain": "flat", "tactic": guest("MiCRONegotiator"), "deadline": 3}
    monkeypatch.delenv("PYTHONHASHSEED", raising=False)
    with pytest.warns(SettingWarning, match="set PYTHONHASHSEED=0"):
        Negotiation(**settings).run()
    monkeypatch.setenv("PYTHONHASHSEED", "0")
    Negotiation(**settings).run()
