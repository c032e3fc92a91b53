"""What holds for every conduct on every protocol: no code is written for any pair of them."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import fields, is_dataclass
from functools import cache
from itertools import product
from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import Claims, Conduct, conducts
from accord.agents.messages.keys import Signature
from accord.agents.messages.machine import Effect, Machine, Message, State, Step
from accord.agents.messages.protocols import Timing, protocols
from accord.core.errors import InputError
from accord.models import Averaging, Generals
from accord.models.catalogue import models
from accord.models.messages.simulation import Choice
from accord.models.stores.base import StoreModel

ACTING = [name for name, kind in conducts.items() if kind.puppet is not Conduct.puppet]
QUOTING = [name for name, kind in conducts.items() if kind.quote is not Conduct.quote]
VARIANTS = [
    *("crash(at=0, reach=0.5)", "crash(at=0.5, reach=0.3)", "crash(at=1, recover=2)"),
    *(
        "crash(at=0.5, recover=2, loses=memory)",
        "corrupting(p=0.3)",
        "stubborn(value=1)",
        "replaying(after=1.5)",
    ),
    *("forging(beside=true)", "adaptive(conduct=forging)", "adaptive(conduct=colluding)"),
    *("adaptive(conduct=random)", "adaptive(conduct='crash(at=0, reach=0.4)')"),
    # two with timers or coins of their own, and two that lead a double life
    *("delaying + corrupting", "delaying(by=0.5) + delaying", "corrupting(p=0.5) + random"),
    *("equivocating + delaying", "delaying + equivocating", "equivocating + colluding"),
    *("equivocating + crash(recover=1, loses=memory)", "adaptive(conduct=equivocating) + replaying"),
    *("crash(at=0.5, recover=2, loses=disk)", "crash(at=1, recover=1, loses=memory, stagger=2, every=5)"),
    *("hunting(at=2, recover=5, loses=memory)", "delaying + hunting", "stale(at=1) + equivocating"),
]
CONDUCTS = [*ACTING, *VARIANTS]

each_conduct = pytest.mark.parametrize("conduct", CONDUCTS)
each_protocol = pytest.mark.parametrize("protocol", list(protocols))


def runs(protocol: str, conduct: str, number: int, first: int | None = None, **given: Any) -> Iterator[Any]:
    """Yield models at the protocol's bound, not yet run.

    Number and placement of the traitors and the channel differ. A pair of a protocol and a conduct gets only some of
    these settings. Each protocol meets all of them, because other conducts get others.
    """
    chosen = protocols.choose(protocol)
    channels = ["constant"] if chosen.timing is Timing.SYNCHRONOUS else ["constant", "uniform(low=0, high=3)"]
    settings = list(product((1, 2), ("first", "last", "random"), channels))
    model: Any = next(
        kind for kind in models.values() if chosen.problem in getattr(kind.Scenario, "problems", ())
    )
    if issubclass(model, StoreModel):
        given = {"commands": 3, "clients": 2, "pause": 10, **given}
    first = CONDUCTS.index(conduct) if first is None else first
    for turn in range(number):  # 5 has no common divisor with 6 or 12, the numbers of settings
        f, placement, channel = settings[(first + 5 * turn) % len(settings)]
        yield model(
            **{
                **{"network": f"complete(n={max(chosen.least(f), f + 2)})", "protocol": protocol},
                **{"conduct": conduct, "traitors": f, "placement": placement, "channel": channel},
                **{"rng": 1, "max_events": 20_000, "max_steps": 200, **given},
            }
        )


# Promises, purity and signatures -----------------------------------------------------------------------


class Watched(Machine):
    """A machine that is asked everything twice, and whose mail is read."""

    def __init__(self, machine: Any, mail: list[tuple[int, Message]]) -> None:
        self.machine, self.mail, self.seat = machine, mail, machine.seat

    @property
    def is_truthful(self) -> bool:
        return self.machine.is_truthful

    def is_stopped(self, state: State) -> bool:
        return self.machine.is_stopped(state)

    def start(self) -> Step:
        return self.twice(self.machine.start)

    def take_over(self, state: State, effects: Sequence[Effect], kept: Any = None) -> Step:
        return self.twice(self.machine.take_over, state, effects, kept)

    def receive(self, state: State, sender: int, message: Message) -> Step:
        hash(message)
        assert message.size > 0
        assert str(message)
        self.mail.append((sender, message))
        return self.twice(self.machine.receive, state, sender, message)

    def timeout(self, state: State, name: Any) -> Step:
        return self.twice(self.machine.timeout, state, name)

    def flip(self, state: State, key: Any, value: Any) -> Step:
        return self.twice(self.machine.flip, state, key, value)

    def twice(self, do: Callable[..., Step], *given: Any) -> Step:
        before = [hash(each) for each in given[:1]]
        (state, effects), (same, alike) = do(*given), do(*given)
        assert (state, tuple(effects)) == (same, tuple(alike))
        assert hash(state) == hash(same)
        assert [hash(each) for each in given[:1]] == before
        return state, effects


def watched(model: Any) -> list[tuple[int, Message]]:
    """Run a model with all machines watched, and return what was delivered, from whom."""
    mail: list[tuple[int, Message]] = []
    simulation = model.simulation
    simulation.machines[:] = [Watched(machine, mail) for machine in simulation.machines]
    if simulation._seize is not None:
        simulation._seize = lambda *given: (
            None if (puppet := model._corrupt_party(*given)) is None else Watched(puppet, mail)
        )
    model.run()
    return mail


def signatures(part: Any) -> Iterator[Signature]:
    if isinstance(part, Signature):
        yield part
    elif isinstance(part, tuple):
        for each in part:
            yield from signatures(each)
    elif is_dataclass(part):
        for field in fields(part):
            yield from signatures(getattr(part, field.name))


@each_conduct
@each_protocol
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
@pytest.mark.filterwarnings("ignore:conduct=adaptive.* can be weaker than colluding")
def test_promises_hold_at_the_bound_and_nobody_forges_a_signature(protocol: str, conduct: str) -> None:
    tolerated = conducts.choose(conduct).faults <= protocols[protocol].faults
    first, *others = runs(protocol, conduct, 3)
    for model in (first, *others):
        outcome = model.run().outcome()
        assert not model.running
        assert outcome["events"] <= 20_000
        assert outcome["covered"] == tolerated
        if tolerated:
            assert not model.verdict.violated, model.verdict
    # the first run again, with all machines watched
    again = type(first)(first.scenario, rng=first.seed)
    known: set[Signature] = set()
    for sender, message in watched(again):
        for signature in signatures(message):
            # an honest party's signature is new to the world only in a message of its own
            assert signature in known or signature.signer == sender or signature.signer in again.traitors
            known.add(signature)
    assert again.recorded() == first.recorded()


@each_conduct
@pytest.mark.parametrize("protocol", ["bracha", "phase-king", "dolev-strong", "ben-or-byzantine"])
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_among_relays_nothing_is_violated_either(protocol: str, conduct: str) -> None:
    given = {"network": "harary(k=3, n=7)", "relay": True, "traitors": 1}
    for model in runs(protocol, conduct, 3, **given):
        assert not model.run().verdict.violated, model.verdict
        assert model.outcome()["covered"]


_BITS = {"initial": "bits"}
_PLAYED: dict[str, dict[str, str]] = {"bracha": _BITS, "phase-king": _BITS, "approximate": _BITS, "raft": {}}


def heard(conduct: str) -> Iterator[list[Any]]:
    """Yield what honest parties hear in each run. The settings are the same for each conduct."""
    for protocol, given in _PLAYED.items():
        for model in runs(protocol, conduct, 4, first=0, traced=True, **given):
            yield sorted(
                (each.time, each.node, each.sender, str(each.what))
                for each in model.run().simulation.trace
                if isinstance(each, Choice) and each.sender >= 0 and each.node not in model.traitors
            )


@cache
def heard_without_lies(conduct: str) -> list[list[Any]]:
    return list(heard(conduct))


@each_conduct
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
@pytest.mark.filterwarnings("ignore:conduct=adaptive.* can be weaker than colluding")
def test_it_makes_a_difference_if_it_lies(conduct: str) -> None:
    chosen = conducts.choose(conduct)
    expected = heard_without_lies("adaptive(conduct=honest)" if chosen.adaptive else "honest")
    # the first difference ends the comparison, and saves the remaining runs
    differs = any(one != other for one, other in zip(heard(conduct), expected, strict=True))
    assert differs == chosen.lies


# What is refused ----------------------------------------------------------------------------------------


DEALING = [name for name, kind in conducts.items() if kind.works_on("deals")]


@pytest.mark.parametrize("conduct", sorted(set(ACTING) - set(DEALING)))
def test_conducts_for_messages_are_refused_for_deals(conduct: str) -> None:
    with pytest.raises(
        InputError, match=rf"{conduct} makes no deals, because it only changes messages; use one of"
    ) as told:
        conducts.choose(conduct).check_dealing()
    assert all(name in str(told.value) for name in DEALING)
    with pytest.raises(InputError, match=f"{conduct} makes no deals"):
        conducts.choose(f"breach + {conduct}").check_dealing()


def test_lies_about_deals_go_on_top_of_each_other() -> None:
    both = conducts.choose("bluff(share=0.5) + misreport(factor=2) + breach(p=0.5) + breach(p=0.2)")
    claims = Claims(np.array([100.0]), np.array([True]), np.zeros(1), np.full(1, 200.0))
    assert both.claim(claims).tolist() == [25]
    assert both.honours(np.array([0.1, 0.3, 0.6])).tolist() == [False, False, True]
    assert both.deals
    assert not both.quotes


@pytest.mark.parametrize("conduct", sorted(set(ACTING) - set(QUOTING)))
def test_conducts_for_messages_are_refused_for_opinions(conduct: str) -> None:
    with pytest.raises(
        InputError, match=rf"conduct={conduct}: {conduct} quotes no opinions; use one of"
    ) as told:
        Averaging(traitors=1, conduct=conduct, rng=1)
    assert all(name in str(told.value) for name in QUOTING)
    assert "\n" not in str(told.value)


@pytest.mark.parametrize("conduct", sorted(set(QUOTING) - set(ACTING)))
def test_conducts_for_quotes_are_refused_for_messages(conduct: str) -> None:
    with pytest.raises(
        InputError, match=rf"conduct={conduct}: {conduct} sends no messages; use one of"
    ) as told:
        Generals(traitors=1, conduct=conduct, rng=1)
    assert all(name in str(told.value) for name in ACTING)
    assert "\n" not in str(told.value)


def test_opinions_are_quoted_by_one_conduct_at_a_time() -> None:
    with pytest.raises(InputError, match="joined for messages and deals only"):
        Averaging(traitors=1, conduct="extreme + drift", rng=1)
    with pytest.raises(InputError, match="drift sends no messages"):
        Generals(traitors=1, conduct="silent + drift", rng=1)
