"""Ask for `f` where its default would make the runs of `generals` too long.

The default is the greatest `f` that a protocol tolerates, and the cost of some protocols grows quickly with `f`. The
estimates are for runs without traitors. Protocols whose cost does not depend on `f`, and those of users, have none.
"""

from collections.abc import Callable
from itertools import takewhile
from math import comb, inf, perm
from typing import Any, NamedTuple

from ...agents.messages.keys import Keys
from ...agents.messages.machine import Seat
from ...agents.messages.protocols import Protocol
from ...agents.messages.protocols.approximate import Approximate
from ...agents.messages.protocols.ben_or import BenOr
from ...agents.messages.protocols.ben_or_byzantine import BenOrByzantine
from ...agents.messages.protocols.berman_garay_perry import BermanGarayPerry
from ...agents.messages.protocols.dolev_strong import DolevStrong
from ...agents.messages.protocols.flood_set import FloodSet
from ...agents.messages.protocols.oral_messages import OralMessages
from ...agents.messages.protocols.phase_king import PhaseKing
from ...agents.messages.protocols.signed_messages import SignedMessages
from ...core.errors import InputError
from ..networks.network import Network
from ..networks.routes import connectivity, is_complete
from ..seeds import Seed
from .channels.constant import Constant
from .guarantees import count_routes_against
from .scenario import USUAL_EVENTS, USUAL_STEPS, MessageScenario

__all__ = ["check_cost_of_default_f"]

# Ben-Or's number of rounds is geometric, so 95 % of the runs end within three times its mean
_ROUNDS_PER_MEAN = 3
_DEEPEST_RELAY = 20  # oral messages of this depth are beyond every limit


class _Cost(NamedTuple):
    events: float
    steps: float


def check_cost_of_default_f(scenario: MessageScenario, network: Network) -> None:
    """Raise InputError if runs would pass a limit with the default of `f`, but not with a smaller `f`."""
    if type(scenario.protocol) not in _ESTIMATES:
        return
    default = scenario.choose_f_for_network(network)
    limit = _name_passed_limit(scenario, network, default)
    if not limit:
        return

    affordable = list(takewhile(lambda f: not _name_passed_limit(scenario, network, f), range(default)))
    if affordable:
        raise InputError(
            f"f is not given, and with its default f={default}, runs of protocol={scenario.protocol} among "
            f"{network.n} parties would pass the limit of {limit}",
            f"give f <= {affordable[-1]}",
        )


def _name_passed_limit(scenario: MessageScenario, network: Network, f: int) -> str:
    """Return a limit that runs would pass, such as "1,000 steps"; empty if there is none.

    A limit below the usual one does not count, because the user then wants runs to end early.
    """
    cost = _ESTIMATES[type(scenario.protocol)](scenario, network, f)
    max_steps = max(scenario.max_steps or 0, USUAL_STEPS)
    if cost.steps > max_steps:
        return f"{max_steps:,} steps"

    max_events = max(scenario.max_events or 0, USUAL_EVENTS)
    if cost.events > max_events / _count_copies(scenario, network, f):
        return f"{max_events:,} events"
    return ""


def _count_copies(scenario: MessageScenario, network: Network, f: int) -> float:
    """Return the mean number of routes of a message. Their lengths do not count, because they extend the limits."""
    if is_complete(network):
        return 1
    routes = min(connectivity(network), count_routes_against(scenario, f))
    linked_share = float(network.out_degrees.mean()) / (network.n - 1)
    return linked_share + (1 - linked_share) * max(routes, 1)


def _build_machine(protocol: Protocol, n: int, f: int) -> Any:
    return protocol.machine(Seat(0, n, f, 0, Keys((0,))))


def _estimate_lockstep(scenario: MessageScenario, network: Network, f: int) -> _Cost:
    """Estimate a protocol in which all send to all in each round, except in the rounds of a king."""
    n, protocol = network.n, scenario.protocol
    rounds = _build_machine(protocol, n, f).rounds
    rounds_of_kings = {PhaseKing: rounds // 2, BermanGarayPerry: rounds // 3}.get(type(protocol), 0)
    messages = (rounds - rounds_of_kings) * n * n + rounds_of_kings * n
    # the step limit covers these rounds
    return _Cost(messages + _count_starts_and_timers(n, rounds), steps=0)


def _estimate_signed(scenario: MessageScenario, network: Network, f: int) -> _Cost:
    """Estimate a broadcast in which each party passes the sender's signed value on once."""
    n, protocol = network.n, scenario.protocol
    rounds = _build_machine(protocol, n, f).rounds
    messages = n * (n - 1) if rounds > 1 else n - 1
    is_planned = type(protocol) is DolevStrong  # the step limit covers its rounds
    return _Cost(messages + _count_starts_and_timers(n, rounds), 0 if is_planned else rounds * scenario.pace)


def _estimate_oral(scenario: MessageScenario, network: Network, f: int) -> _Cost:
    """Estimate OM(m), which sends one message along each path of up to m + 1 hops."""
    n, m = network.n, vars(scenario.protocol)["m"]
    rounds = (f if m is None else m) + 1
    messages = sum(perm(n - 1, hops) for hops in range(1, min(rounds, _DEEPEST_RELAY) + 1))
    return _Cost(messages + _count_starts_and_timers(n, rounds), rounds * scenario.pace)


def _estimate_ben_or(scenario: MessageScenario, network: Network, f: int) -> _Cost:
    """Estimate Ben-Or's consensus, in which each round has two phases, and one more round follows the decision."""
    n = network.n
    machine = _build_machine(scenario.protocol, n, f)
    inputs = scenario.setup_class.draw_inputs(scenario, network, Seed(0))
    needs_luck = machine.coin == "fair" and len(set(inputs)) > 1
    rounds = _ROUNDS_PER_MEAN * _estimate_rounds_of_coins(n - f, machine.propose) if needs_luck else 1

    phases = 2 * (rounds + 1)
    delay = scenario.channel.delay if isinstance(scenario.channel, Constant) else 1
    return _Cost(phases * n * n, phases * delay)


def _estimate_rounds_of_coins(heard: int, needed: int) -> float:
    """Return the mean number of rounds until `needed` of the `heard` coins are equal.

    A party always hears its own coin, and some party's coin has the needed value. So only the other coins count.

    >>> _estimate_rounds_of_coins(6, 6)
    16.0
    """
    others = heard - 1
    lucky = 2 * sum(comb(others, equal) for equal in range(needed - 1, others + 1))
    share = min(lucky / 2**others, 1.0)
    return 1 / share if share else inf


def _count_starts_and_timers(n: int, rounds: int) -> int:
    return n * (rounds + 1)


_ESTIMATES: dict[type[Protocol], Callable[[MessageScenario, Network, int], _Cost]] = {
    Approximate: _estimate_lockstep,
    BermanGarayPerry: _estimate_lockstep,
    FloodSet: _estimate_lockstep,
    PhaseKing: _estimate_lockstep,
    DolevStrong: _estimate_signed,
    SignedMessages: _estimate_signed,
    OralMessages: _estimate_oral,
    BenOr: _estimate_ben_or,
    BenOrByzantine: _estimate_ben_or,
}
