"""Guarantees: the properties that a protocol guarantees in a scenario, and the reasons for missing guarantees.

The theorem of a protocol has conditions: the numbers of parties and traitors, the kind of faults, and the timing of the
network. This file compares these conditions with a scenario. `check` rejects a scenario with too few parties or too
many traitors if `allow_below_bound` is false. `uncovered` and `unguaranteed` say whether safety and termination are
guaranteed.
"""

from collections.abc import Sequence
from itertools import takewhile
from math import inf

from ...agents.conducts.stale import Stale
from ...agents.messages.machine import Seat, Value
from ...agents.messages.protocols import Faults, Timing
from ...agents.party.parts import Agents
from ...agents.party.stage import find_parts_with_agents
from ...core.catalogue import find_catalogue
from ...core.errors import InputError
from ...core.parameters import get_public_name
from ...core.protocol_bounds import AGENTS_WITHOUT_PROOF, PROTOCOL_WITHOUT_PROOF
from ..networks.built import check_enough_honest_parties
from ..networks.network import Network
from ..networks.routes import connectivity, is_complete
from .channels import Row
from .shortfalls import (
    ProtocolLimit,
    Shortfall,
    TooFewParties,
    TooFewRoutes,
    TooManyTraitors,
    TooSevereFaults,
    write_traitors,
)
from .simulation import DIGITS
lazy from .scenario import MessageScenario

__all__ = [
    "check",
    "count_routes_against",
    "count_traitors_for_routes",
    "effective_traitors",
    "is_safety_required_of_traitors",
    "list_shortfalls",
    "may_lie",
    "most_tolerated",
    "recovers_fully",
    "uncovered",
    "unguaranteed",
    "untimely",
]


def recovers_fully(scenario: MessageScenario) -> bool:
    """Return whether a party that recovers from its fault counts as a party that never failed.

    This is true in two cases. In the first case, the party forgot its state, but stable storage contains everything
    that the protocol needs. In the second case, the party only lost messages, and the protocol is not synchronous. Such
    a protocol treats lost messages like late messages.
    """
    protocol, faults = scenario.protocol, scenario.conduct.faults
    if faults is Faults.RECOVERY:
        return bool(protocol.persists)
    return faults is Faults.OMISSION and protocol.timing is not Timing.SYNCHRONOUS


def effective_traitors(scenario: MessageScenario) -> int:
    """Return the number of traitors to compare with the number that a protocol tolerates.

    If traitors recover completely, this is the largest number of traitors that are faulty at the same time. Otherwise,
    all traitors count.
    """
    traitors: int = scenario.traitors
    return int(scenario.conduct.at_once(traitors)) if recovers_fully(scenario) else traitors


def is_safety_required_of_traitors(scenario: MessageScenario) -> bool:
    """Return whether safety also applies to faulty parties.

    This is true if they recover completely, or if the protocol assumes that no party lies, and none does.
    """
    return (
        recovers_fully(scenario) or max(scenario.protocol.faults, scenario.conduct.faults) < Faults.BYZANTINE
    )


def may_lie(scenario: MessageScenario) -> bool:
    """Return whether relays can change messages unnoticed: parties may lie, and the protocol has no signatures."""
    return bool(scenario.protocol.relays_can_lie)


def most_tolerated(scenario: MessageScenario, n: int, traitors: int = 0) -> int:
    """Return the greatest number of faulty parties that a protocol tolerates among n parties.

    If the user weakened a threshold, the proof may cover only fewer faulty parties than `least` allows. The result is
    then the greatest number that the proof covers. If this is less than `traitors`, thresholds are ignored.
    """
    protocol = scenario.protocol

    def fits(f: int) -> bool:
        try:
            protocol.check(n, f)
        except InputError:
            return False
        return bool(protocol.least(f) <= n)

    possible = list(takewhile(fits, range(n)))
    proven = (f for f in reversed(possible) if not protocol.unproven(n, f))
    most = next(proven, -1)
    return most if most >= traitors else max(possible, default=0)


def count_routes_against(scenario: MessageScenario, traitors: int) -> int:
    """Return the number of disjoint routes that messages need, so that traitors can neither forge nor stop them."""
    return (2 if may_lie(scenario) else 1) * traitors + 1


def count_traitors_for_routes(scenario: MessageScenario, routes: int) -> int:
    """Return the greatest number of traitors that this many disjoint routes tolerate; -1 without a route."""
    return (routes - 1) // (2 if may_lie(scenario) else 1)


def _count_traitors_on_routes(scenario: MessageScenario) -> int:
    """Return the number of traitors that the routes must tolerate: the user's `f`, or else those of the scenario."""
    return scenario.f if isinstance(scenario.f, int) else effective_traitors(scenario)


def _find_cut(scenario: MessageScenario, network: Network) -> TooFewRoutes | None:
    """Return why traitors can stop or forge the messages between some honest parties; None if they cannot."""
    traitors = _count_traitors_on_routes(scenario)
    needed = count_routes_against(scenario, traitors)
    if not scenario.relay or is_complete(network) or (least := connectivity(network)) >= needed:
        return None
    return TooFewRoutes(network.name, traitors, needed, least)


def _count_assumed_traitors(scenario: MessageScenario, network: Network) -> int:
    """Return the number of traitors for which the conditions of a protocol are checked.

    If the user did not choose `f`, the protocol must tolerate all traitors of the scenario.
    """
    f = int(scenario.choose_f_for_network(network))
    return f if isinstance(scenario.f, int) else max(f, effective_traitors(scenario))


def _refer_to_models_with(protocol: str) -> str:
    """Return a clause that names the built-in models that accept a protocol; empty if there are none."""
    owners = [
        name
        for name, model in find_catalogue("model").items()
        if "protocol" in model.Scenario.model_fields and protocol in model.Scenario.choices("protocol")
    ]
    return f"; to keep this protocol, use the model {' or '.join(owners)}" if owners else ""


def check(scenario: MessageScenario, network: Network, inputs: Sequence[Value]) -> None:
    """Raise InputError if a scenario does not fit the network, or breaks a bound without `allow_below_bound`."""
    n, traitors, protocol = network.n, scenario.traitors, scenario.protocol
    f = _count_assumed_traitors(scenario, network)
    if protocol.problem not in scenario.problems:
        fitting = ", ".join(type(scenario).choices("protocol"))
        raise InputError(
            f"protocol={protocol}: {_name(scenario)} is not for this model",
            f"use one of {fitting}{_refer_to_models_with(_name(scenario))}",
        )

    parties = scenario.senders(n)
    faulty = effective_traitors(scenario)
    # if there are clients, all servers may fail one after the other, because the clients are honest parties
    check_enough_honest_parties(
        faulty if parties > n and traitors <= n else traitors, network.name, n, scenario.least_honest
    )
    if f >= n:  # always refused, because a party that waits for n - f <= 0 messages would never stop
        raise InputError(
            f"f={f} must be less than the number of nodes, {n} in {network.name}",
            f"use f <= {n - 1}",
            setting="f",
        )

    scenario.channel.among(n, parties).check(parties)
    scenario.scheduler.check(parties)
    if traitors:
        scenario.conduct.check(opinions=False, n=parties)
    for part in (acting := find_parts_with_agents(scenario, protocol)):
        part.assign_parts_to_parties(network.node_labels)
    if acting:
        _check_agents(scenario)

    if not scenario.relay and not is_complete(network) and protocol not in acting:
        relaying = "relay=True to relay messages, or " if "relay" in scenario.__pydantic_fields__ else ""
        raise InputError(
            f"{_name(scenario)} needs a complete network, and {network.name} is not complete",
            f"use {relaying}network='complete(n={n})'",
            changes=[("relay", True), ("network", f"complete(n={n})")],
        )
    if (unsuited := protocol.unsuited(inputs)) and protocol.binary:
        raise InputError(
            f"initial={scenario.initial}: {_name(scenario)}: {unsuited}",
            "use bits, or given(values=[0, 1, ...])",
            setting="initial",
            changes=[("initial", "bits")],
        )
    if protocol not in acting:  # this raises an error if the protocol needs too much memory
        protocol.machine(Seat(0, parties, scenario.choose_f_for_network(network), inputs[0], servers=n))

    # a quorum of more than all parties is a mistake, unless the user insists on it
    is_mistake = (protocol.needed(n, 0) or 0) > n
    if scenario.allow_below_bound and (not is_mistake or "allow_below_bound" in scenario.model_fields_set):
        return
    _check_bounds(scenario, network, f, unsuited)


def _check_bounds(scenario: MessageScenario, network: Network, f: int, unsuited: str) -> None:
    """Raise InputError if a run is outside the protocol's bounds. `unsuited` is its objection to the inputs, if any."""
    n, traitors, protocol = network.n, scenario.traitors, scenario.protocol
    faulty = effective_traitors(scenario)
    named = "f" if isinstance(scenario.f, int) else "traitors"  # the parameter that the user should change
    on_purpose = "(or allow_below_bound=True to watch it fail)"
    permission = ("allow_below_bound", True)

    if unsuited:
        raise InputError(
            f"initial={scenario.initial}: {_name(scenario)}: {unsuited}",
            f"use protocol.spread=... {on_purpose}",
            setting="initial",
            changes=[permission],
        )
    if faulty > f:
        raise InputError(
            f"traitors={traitors}, f={f}: {_name(scenario)} is configured to tolerate f traitors",
            f"use f >= {faulty} {on_purpose}",
            setting="traitors",
            changes=[("f", faulty), permission],
        )

    if n < protocol.least(f):
        most = max((fewer for fewer in range(f) if protocol.least(fewer) <= n), default=None)
        fewer = f" or {named} <= {most}" if most is not None else ""
        raise InputError(
            f"{named}={f}, n={n}: {_name(scenario)} needs n >= {protocol.least(f)} to tolerate {write_traitors(f)}",
            f"use n >= {protocol.least(f)}{fewer} {on_purpose}",
            setting=named,
            changes=[("network.n", protocol.least(f)), permission],
        )

    try:
        protocol.check(n, f)
    except InputError as wrong:
        raise InputError(
            f"protocol={protocol}: {wrong} {on_purpose}", setting="protocol", changes=[permission]
        ) from None

    if _find_cut(scenario, network):
        f, least = _count_traitors_on_routes(scenario), connectivity(network)
        needed = count_routes_against(scenario, f)
        most = count_traitors_for_routes(scenario, least)
        fewer = f", or {named} <= {most}" if most >= 0 else ""
        raise InputError(
            f"{named}={f}, relay=True: {_name(scenario)} needs {needed} disjoint routes to tolerate "
            f"{write_traitors(f)}, and {network.name} has connectivity {least}",
            f"use a network of connectivity {needed}, such as 'harary(k={needed}, n={max(n, needed + 1)})'{fewer} "
            f"{on_purpose}",
            setting=named,
            changes=[permission],
        )


def _check_agents(scenario: MessageScenario) -> None:
    """Raise InputError if a conduct cannot work with classes of agents."""
    singles = scenario.conduct.singles if scenario.traitors else ()
    if any(isinstance(single, Stale) for single in singles):
        raise InputError(
            "conduct=stale stops the steps of an agent, so it would only crash it",
            "use conduct=crash",
            setting="conduct",
            changes=[("conduct", "crash")],
        )
    if scenario.conduct.adaptive and any(isinstance(single, Agents) for single in singles):
        raise InputError(
            f"conduct={scenario.conduct}: an agent cannot change its class during a run", "remove adaptive"
        )


def uncovered(scenario: MessageScenario, network: Network, inputs: Sequence[Value]) -> str:
    """Return the reason why the protocol does not guarantee safety in a run; empty if safety is guaranteed."""
    return str(_find_safety_gap(scenario, network, inputs))


def list_shortfalls(scenario: MessageScenario, network: Network, inputs: Sequence[Value]) -> list[Shortfall]:
    """Return those reasons of `uncovered` and `unguaranteed` that have fields."""
    gaps = [
        _find_safety_gap(scenario, network, inputs),
        _find_termination_gap(scenario, network, inputs),
    ]
    return [gap for gap in gaps if isinstance(gap, Shortfall)]


def _find_safety_gap(scenario: MessageScenario, network: Network, inputs: Sequence[Value]) -> Shortfall | str:
    if isinstance(scenario.protocol, Agents):
        return f"{scenario.protocol} is {AGENTS_WITHOUT_PROOF}"
    if reason := _find_broken_condition(scenario, network, inputs):
        return reason
    unproven = scenario.protocol.unproven(network.n, _count_assumed_traitors(scenario, network))
    if not unproven:
        return ""
    return ProtocolLimit(_name(scenario), f"is {unproven}", depends_on_f=unproven != PROTOCOL_WITHOUT_PROOF)


def _find_excess(scenario: MessageScenario, network: Network, protocol: str) -> TooManyTraitors | None:
    f, traitors = scenario.choose_f_for_network(network), effective_traitors(scenario)
    return TooManyTraitors(protocol, f, traitors) if traitors > f else None


def _find_broken_condition(
    scenario: MessageScenario, network: Network, inputs: Sequence[Value]
) -> Shortfall | str:
    """Return the condition of the protocol that a run breaks; empty if it breaks none.

    Thresholds that the user can weaken, such as the size of a quorum, are not checked here.
    """
    protocol = scenario.protocol
    f = _count_assumed_traitors(scenario, network)
    traitors = effective_traitors(scenario)
    if network.n < protocol.least(f):
        return TooFewParties(_name(scenario), f, protocol.least(f), network.n)

    # a cut can only withhold authenticated messages, which harms the safety of synchronous protocols alone
    is_safe_when_cut = protocol.authenticates and protocol.timing is not Timing.SYNCHRONOUS
    if not is_safe_when_cut and (cut := _find_cut(scenario, network)):
        return cut

    if excess := _find_excess(scenario, network, _name(scenario)):
        return excess
    if traitors and scenario.conduct.faults > protocol.faults:
        return TooSevereFaults(_name(scenario), protocol.faults, scenario.conduct.faults)
    if scenario.liars and scenario.client_conduct.faults > protocol.client_faults:
        faults = protocol.client_faults.name.lower()
        return ProtocolLimit(_name(scenario), f"tolerates only {faults} faults of clients")

    if unsuited := protocol.unsuited(inputs):
        return f"{_name(scenario)}: {unsuited}"
    if protocol.timing is Timing.SYNCHRONOUS:
        return untimely(scenario, network)
    return ""


def _has_queues(scenario: MessageScenario) -> bool:
    """Return whether messages can wait at a server, which is possible only in models with service times."""
    return bool(getattr(scenario, "service", 0))


def untimely(scenario: MessageScenario, network: Network) -> str:
    """Return why a message can arrive too late for a synchronous protocol; empty if all messages arrive in time."""
    row = Row.of(scenario.channel.with_network(network))
    if not row.reliable():
        return "messages may be lost"
    if _has_queues(scenario):
        return "messages may have to wait until a server has time for them"
    if row.stable_from() > 0:
        return f"messages may be late until time {row.stable_from():g}"
    if row.worst() == inf:
        return "message delays have no upper bound"
    if round(row.worst() - scenario.pace, DIGITS) > 0:
        return f"a message may take {row.worst():g} rounds of the network, but the protocol waits {scenario.pace:g}"
    return ""


def unguaranteed(scenario: MessageScenario, network: Network, inputs: Sequence[Value]) -> str:
    """Return the reason why termination is not guaranteed in a run; empty if it is guaranteed.

    Weakened thresholds are ignored, because a run with weakened thresholds must also terminate.
    """
    return str(_find_termination_gap(scenario, network, inputs))


def _find_termination_gap(
    scenario: MessageScenario, network: Network, inputs: Sequence[Value]
) -> Shortfall | str:
    protocol, row = scenario.protocol, Row.of(scenario.channel.with_network(network))
    if reason := _find_broken_condition(scenario, network, inputs) or _find_cut(scenario, network):
        return reason
    if protocol.blocks and scenario.traitors:
        return ProtocolLimit(_name(scenario), "may block if a party fails")

    # allowed, because they do not all fail at the same time
    if scenario.traitors > scenario.choose_f_for_network(network):
        if not scenario.conduct.passes:
            return "more parties fail repeatedly than the protocol tolerates"
        if protocol.timing is Timing.ASYNCHRONOUS:
            return "messages that arrived while a party was down are lost"
    if not row.reliable():
        return "messages may be lost"
    if protocol.timing is Timing.EVENTUAL and row.worst() == inf:
        return "message delays are never bounded"
    if protocol.timing is Timing.EVENTUAL and _has_queues(scenario):
        return "servers may have too little time for all messages"
    return ""


def _name(scenario: MessageScenario) -> str:
    return get_public_name(type(scenario.protocol))
