"""Conducts that cannot act in a model with messages, or that act in another way than their parameters say.

A check calls a conduct idle only if it has no effect in any run of the scenario. The checks know the conducts
and protocols of the catalogue. They say nothing about classes of the user.
"""

from collections.abc import Iterator
from contextlib import suppress
from itertools import combinations
from math import inf

from ...agents.conducts import Conduct
from ...agents.conducts._several import Several
from ...agents.conducts.adaptive import Adaptive
from ...agents.conducts.colluding import Colluding
from ...agents.conducts.crash import Crash
from ...agents.conducts.equivocating import Equivocating
from ...agents.conducts.hunting import Hunting
from ...agents.conducts.random import Random
from ...agents.conducts.selective import Selective
from ...agents.conducts.stale import Stale
from ...agents.conducts.stubborn import Stubborn
from ...agents.messages.machine import Decide, Send
from ...agents.messages.outage import Outage
from ...agents.messages.protocols import Problem
from ...agents.messages.protocols.ben_or import BenOr
from ...agents.messages.protocols.minimum import Minimum
from ...core.cautions import Caution, Hindrance
from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ..networks.routes import is_complete
from ..placements._base import NoRoomError
from ..placements.last import Last
from ..seeds import UNUSED, Seed
from .channels.constant import Constant
from .schedulers.earliest import Earliest
from .setup import MessageSetup
from .simulation import TIMER, Choice, Luck, Simulation
lazy from .scenario import MessageScenario

__all__ = ["describe_broken_collusion", "describe_crash_order", "idle_clients", "idle_traitors", "misread"]

_ANSWERING = Problem.REGISTER, Problem.DISK
"""The problems in which a server only answers the client that asked."""
_TWINS = Equivocating, Colluding
_MOST_EVENTS = 2_000  # of the run that finds out when a protocol ends


def idle_traitors(scenario: MessageScenario) -> Iterator[Caution]:
    """Yield a caution for each part of `conduct` that cannot act, or that does not do what it says."""
    if not scenario.traitors:
        return
    conduct, is_known = scenario.conduct, is_of_accord(type(scenario.protocol))
    for single in conduct.singles:
        yield from misread("conduct", single, scenario)
        hindrance = _never(single, scenario) if is_known else None
        if not hindrance and is_known and _is_alone(conduct):
            hindrance = _not_alone(single, scenario)
        if hindrance:
            yield Caution.of_idle_conduct("conduct", single, hindrance)
    ignores_placement = conduct.adaptive and not (
        scenario.placement.spares_sender or scenario.placement.group
    )
    if ignores_placement and str(scenario.placement) != "random":
        yield Caution.idle(
            "placement",
            f"placement={scenario.placement} has no effect",
            value=scenario.placement,
            reason=f"conduct={conduct} chooses the traitors during the run",
            fix="leave the placement out",
            plain="the placement has no effect, because the traitors are chosen during the run",
        )


def idle_clients(scenario: MessageScenario) -> Iterator[Caution]:
    """Yield the same cautions for `client_conduct`."""
    if not scenario.liars:
        return
    for single in scenario.client_conduct.singles:
        yield from misread("client_conduct", single, scenario)
        if type(single) in _TWINS and single is scenario.client_conduct:
            hindrance = Hindrance(
                "both copies of a client send the same commands", "use client_conduct=forging"
            )
            yield Caution.of_idle_conduct("client_conduct", single, hindrance)


def describe_broken_collusion(scenario: MessageScenario) -> Iterator[Caution]:
    """Yield a caution if colluders are corrupted one after another, because each knows only the earlier ones."""
    conduct = scenario.conduct
    colludes = any(isinstance(single, Colluding) for single in conduct.singles)
    if colludes and conduct.adaptive and scenario.traitors > 1:
        yield Caution.decisive(
            "conduct",
            f"conduct={conduct} can be weaker than colluding",
            value=conduct,
            reason="a traitor does not cooperate with those that are corrupted later",
            fix="also try conduct=colluding with placement=first",
            plain="traitors do not cooperate with those that are corrupted later, which can weaken their collusion",
        )


def describe_crash_order(scenario: MessageScenario) -> Iterator[Caution]:
    """Yield a caution if a crash is joined before one that loses data, whose restart also restarts the first."""
    conduct = scenario.conduct
    kinds = conduct.kinds if isinstance(conduct, Several) else (conduct,)
    pairs = (pair for kind in kinds for pair in combinations(kind.singles, 2))
    for inner, outer in pairs if scenario.traitors else ():
        if isinstance(inner, Crash) and isinstance(outer, Outage) and outer.loses != "nothing":
            yield Caution.decisive(
                "conduct",
                f"conduct={inner} begins again at each restart of {outer}",
                value=inner,
                consequence="its crash can come late, twice or never",
                fix="let only the first of the joined conducts lose data, or use a single crash with every=...",
                plain="one kind of crash restarts another, which can therefore come late, twice or never",
            )


def misread(field: str, conduct: Conduct, scenario: MessageScenario) -> Iterator[Caution]:
    """Yield a caution if a parameter of a conduct names a lie that no message can contain."""
    if (type(conduct) is Equivocating or type(conduct) is Random) and conduct.reach:
        yield Caution.idle(
            field,
            f"{field}={conduct}: reach has no effect",
            value=conduct,
            reason="a lie in a message is 0, 1 or the input of a party",
            fix="remove reach",
            plain="the reach of a lie has no effect, because a lie in a message is 0, 1 or a party's input",
        )
    if type(conduct) is Stubborn and isinstance(conduct.value, float) and conduct.value not in (0, 1):
        value, inputs = conduct.value, list[float]()
        with suppress(InputError):  # a random network can be unsuitable in some runs
            setup = scenario.setup_class
            inputs += setup.draw_inputs(scenario, setup.draw_network(scenario, Seed(0)), Seed(0))
        if value not in inputs:
            nearest = min(sorted({0, 1, *inputs}), key=lambda candidate: abs(candidate - value))
            yield Caution.idle(
                field,
                f"{field}={conduct} does not say {value:g}",
                value=conduct,
                reason="a lie in a message is 0, 1 or the input of a party; the traitor says the nearest of these, "
                f"such as {nearest:g}",
                fix="use one of them as value",
                plain="stubborn traitors do not send their stated value, but the nearest of 0, 1 and the parties' "
                "inputs",
            )


def _never(conduct: Conduct, scenario: MessageScenario) -> Hindrance | None:
    """Return why a conduct cannot act under the protocol, with a fix; None if it can act."""
    protocol = scenario.protocol
    if type(conduct) is Hunting and protocol.problem is not Problem.LEDGER:
        return Hindrance(
            f"protocol={protocol} has no terms or views with a leader", "use conduct='crash(at=0)'"
        )
    if type(conduct) in _TWINS and protocol.problem is Problem.BROADCAST and _has_honest_sender(scenario):
        return Hindrance(
            "it changes only a party's input, only party 0 has an input, and this party is honest with "
            f"placement={scenario.placement}",
            "use conduct=corrupting",
        )
    if protocol.problem not in _ANSWERING:
        return None
    servers = scenario.network.size[0] if scenario.network.size else None
    if type(conduct) is Adaptive and servers and conduct.share * (servers - 1) >= 1:
        return Hindrance(
            "a server answers one client at a time, and is therefore never corrupted",
            "use conduct=corrupting",
        )
    if type(conduct) in _TWINS and (protocol.problem is Problem.DISK or scenario.clients == 1):
        return Hindrance(
            "a server has no input, and each of its copies tells a client only what it was told",
            "use conduct=corrupting",
        )
    if type(conduct) is Selective and servers:
        if conduct.nodes is None:
            reaches_all = not round(conduct.share * scenario.clients)
        else:
            reaches_all = max(conduct.find_ids(conduct.nodes), default=0) < servers
        if reaches_all:
            return Hindrance(
                "servers send only to clients, and it leaves out no client", "use conduct=silent"
            )
    return None


def _not_alone(conduct: Conduct, scenario: MessageScenario) -> Hindrance | None:
    """Return why the only conduct of the traitors cannot act at their nodes or at its time; None if it can act."""
    protocol = scenario.protocol
    is_broadcast = protocol.problem is Problem.BROADCAST
    if type(conduct) is Stubborn:
        # in a treaty, every input is 0, which stands for the proposer's draft
        is_agreed = is_broadcast and not hasattr(scenario, "initial") and conduct.value in (None, 0)
        is_sender = is_broadcast and conduct.value is None and _nodes(scenario) == [0]
        if is_agreed or is_sender or (type(protocol) is Minimum and conduct.value is None):
            return Hindrance("an honest party would send the same value", "use conduct=corrupting")
    if (type(conduct) is Stale or type(conduct) is Crash) and _is_too_late(conduct, scenario):
        other = "corrupting" if type(conduct) is Stale else "'crash(at=0)'"
        return Hindrance(
            f"protocol={protocol} has ended when the conduct begins (at={conduct.at:g})",
            f"use an earlier time, or conduct={other}",
        )
    return None


def _is_alone(conduct: Conduct) -> bool:
    """Return whether all traitors have one conduct from the start. Adaptive ones begin later, and at any node."""
    return len(conduct.singles) == 1 and not conduct.adaptive


def _has_honest_sender(scenario: MessageScenario) -> bool:
    """Return whether party 0 is known to be honest in every run."""
    if scenario.placement.spares_sender:
        return True
    if not _is_alone(scenario.conduct):
        return False
    if type(scenario.restricted_placement) is Last:  # also on a random network
        return True
    nodes = _nodes(scenario)
    return nodes is not None and 0 not in nodes


def _nodes(scenario: MessageScenario) -> list[int] | None:
    """Return the nodes of the traitors; None if they can differ between runs."""
    if scenario.network.is_random:
        return None
    nodes: list[int] | None = scenario.restricted_placement.fixed(
        scenario.setup_class.draw_network(scenario, Seed(0)), scenario.traitors
    )
    return nodes


def _is_too_late(conduct: Stale | Crash, scenario: MessageScenario) -> bool:
    """Return whether a run without traitors ends before a conduct begins; False if chance can change its length."""
    if type(scenario.channel) is not Constant or type(scenario.scheduler) is not Earliest:
        return False
    if not scenario.channel.delay or scenario.network.is_random or not conduct.at:
        return False
    if hasattr(scenario, "commands") or isinstance(scenario.protocol, BenOr):  # random commands, or coins
        return False
    try:
        setup = scenario.setup_class.of(scenario, Seed(0))
    except NoRoomError:  # the runs report this
        return False
    if not (is_complete(setup.network) or scenario.relay) or setup.parties**2 > _MOST_EVENTS:
        return False
    simulation = Simulation(
        # no party abstains, as some do in a treaty, so that no other run takes longer
        [setup.relayed(MessageSetup.unrelayed(setup, setup.seat(node))) for node in range(setup.parties)],
        scenario.channel,
        scenario.scheduler,
        Luck(UNUSED, UNUSED, lambda node, key, sides: sides[0]),
        pace=scenario.pace,
        traced=True,
        max_events=_MOST_EVENTS,
    )
    is_cut = simulation.drain(inf)
    events = [choice for choice in simulation.trace or () if isinstance(choice, Choice)]
    if is_cut or len(events) < len(simulation.trace or ()):  # the rest of the trace are coin flips
        return False
    begin = conduct.at * scenario.pace
    # `stale` changes only messages, but a crash can also prevent a decision
    changed = Send if type(conduct) is Stale else (Send, Decide)
    for event, effects in zip(events, simulation.deeds, strict=True):
        if event.sender != TIMER and event.time > begin:
            return False
        # the conduct's timer comes after the messages of the same time, but before other timers
        is_later_timer = event.sender == TIMER and event.time >= begin
        if is_later_timer and any(isinstance(effect, changed) for effect in effects):
            return False
    return True
