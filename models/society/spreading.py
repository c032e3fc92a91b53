"""Spreading: one price passes from its witnesses to the agents of a `Society`, in the rounds of `dissemination`."""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from math import inf, isnan
from numbers import Real
from typing import Any

import numpy as np

from ...agents.conducts import Conduct, Joined, conducts
from ...agents.conducts.silent import Silent
from ...agents.mechanisms import Mechanism, mechanisms
from ...agents.party.own_traitors import ask_traitor_for_quote, exclude_conduct_played_by_agent
from ...agents.party.parts import Agents
from ...agents.traitor import Traitor
from ...core.cautions import Caution
from ...core.errors import InputError, quote_value
from ...core.notebook_errors import shorten_tracebacks
from ...core.parameters import has_own_code
from ..dissemination.cautions import describe_failed_double
from ..dissemination.history import History
from ..dissemination.lies import Question, check_lie_parameters, freeze_first_round_lies
from ..dissemination.playing import simulate_dissemination
from ..dissemination.task import Task, is_perfect
from ..dissemination.thresholds import format_mechanism
from ..mesa_model.acts import SPREAD_PRICES, can_affect_price_spreading, keeps_silent
from ..mesa_model.call_settings import (
    HEAD_START,
    LIES_USE_CHANNEL,
    MECHANISM,
    RANGE,
    ROUND_LIMIT,
    find_call_log,
    resolve_default,
)
from ..mesa_model.cautions import get_caution_counts
from ..mesa_model.talk import can_fall_silent, validate_switch
from ..mesa_model.values import is_finite
from ..seeds import Seed
from .arrivals import Arrivals, RecordingRoom, Replay, play_and_keep_arrivals
from .evidence_check import EvidenceCheck
from .present_network import build_channel_of_places, build_network_of_places
from .spread_limit import choose_round_limit, end_unsettled_spread
from .spread_result import SpreadResult
from .state import Member, SocietyState, SpreadLedger
from .witnesses import note_witnesses

__all__ = ["spread_price"]


_PATIENCE = 100
_SECRET = b"society"  # conducts never see it, so it need not be random

# Averaging ends within a hundredth of the tolerance from its limit. This distance is an estimate, so we aim at a tenth
# of the 0.01 % that we promise.
_TOLERANCE = 1e-3

_IGNORED_VALUES = Caution(
    "spread ignores the values of a mapping that is given as witnesses",
    fix="to let each witness announce its value, also pass the mapping as observations, and otherwise give a list of "
    "the witnesses",
    plain="all witnesses announced the same price, and not their individual values",
)


@shorten_tracebacks()
def spread_price[MemberT: Member](
    society: SocietyState[MemberT],
    price: float,
    witnesses: Iterable[Member],
    mechanism: Any,
    prices: tuple[float, float],
    *,
    observations: Mapping[MemberT, float] | None,
    head_start: bool,
    lies_use_channel: bool,
    max_steps: int | None,
) -> SpreadResult[MemberT]:
    """Let witnesses announce a price, and return the entry of each agent with a node; None if it records nothing.

    Raises
    ------
    InputError
        If the range, the price, the witnesses, an observation, the mechanism, a switch or a conduct is invalid.
    """
    low, high = _validate_price_range(prices)
    price = _validate_price_in_range("price", price, low, high)
    roster = society._roster_of_accord
    # the rounds number the present agents by their places
    agents = tuple(society.at)
    witness_places = _read_witnesses(society, witnesses)
    observed = _read_observations(society, observations, witness_places, low, high)
    differing = {node: (value,) for node, value in observed.items() if value != price}

    task = Task(
        network=build_network_of_places(agents),
        mechanism=_resolve_spreading_mechanism(mechanism),
        witnesses=witness_places,
        conducts=_collect_price_conducts_by_place(society),
        prices=(price,),
        observations=differing,
        guesses=np.full((len(agents), 1), low / 2 + high / 2),
        hull=(np.array([low]), np.array([high])),
        tolerance=_TOLERANCE,
        scales=np.array([high - low]),
        head_start=validate_switch("head_start", resolve_default(head_start)),
        lies_use_channel=validate_switch("lies_use_channel", resolve_default(lies_use_channel)),
        channel=build_channel_of_places(society),
        resends=0,
        patience=_PATIENCE,
        secret=_SECRET,
        conduct_rng=society._luck,
        channel_rng=society._channel_luck,
        audits_followers=True,
        classes=roster.name_classes(agents) if roster.has_several_classes else (),
        ids=[agent.node for agent in agents] if roster.has_turnover else (),
    )
    _check_commitment(task)
    if isinstance(witnesses, Mapping) and not observations:
        get_caution_counts(society).tell(_IGNORED_VALUES, _IGNORED_VALUES)

    task = freeze_first_round_lies(task, partial(_ask_traitors, agents))
    _record_use_of_conducts(society, agents, task)
    limit_of_rounds = choose_round_limit(max_steps)
    _record_settings(society, task, (low, high), head_start, lies_use_channel, max_steps)

    history, source = _play_task(society, task, limit_of_rounds)
    if history.error_of_double:
        caution = describe_failed_double(task.mechanism, history.error_of_double)
        get_caution_counts(society).tell(caution, caution)
    if history.ending is None:
        end_unsettled_spread(society, task, history, max_steps)

    entries = history.omit_final_wait().ledgers[:, 0].tolist()
    for node in task.liars:
        entries[node] = price
    limit = None if differing else _TOLERANCE * (high - low)
    witness_nodes = [agents[place].node for place in witness_places]
    # a placement can choose only founders
    note_witnesses(society, [node for node in witness_nodes if node < roster.founder_count])
    society._ledger_of_accord = SpreadLedger(price, limit, entries, witness_places, task.liars, task.ids)

    result = SpreadResult(
        {agent: None if isnan(entry) else entry for agent, entry in zip(agents, entries, strict=True)}
    )
    result.messages = history.messages
    result.rounds = history.last_change
    result.solved_for_rest = history.is_solved
    result._agents = agents
    result._source = source
    result._check = EvidenceCheck(task)
    return result


def _play_task(society: SocietyState, task: Task, max_rounds: int) -> tuple[History, Arrivals | Replay]:
    """Play the rounds, and return their history with the source of their messages."""
    if Agents in type(task.mechanism).__mro__:  # `isinstance` is slow for abstract classes
        return _play_own_servers(society, task, max_rounds)
    if has_own_code(task.mechanism) or has_own_code(task.channel):
        return play_and_keep_arrivals(task, max_rounds)

    replay = Replay.prepare(task, max_rounds)
    return simulate_dissemination(task, max_rounds), replay


def _play_own_servers(society: SocietyState, task: Task, max_rounds: int) -> tuple[History, Arrivals]:
    """Play the rounds, and pass on the warnings about the user's servers."""
    seed = Seed(int(society._server_luck.integers(2**63)))
    room = RecordingRoom(society, task, seed, max_rounds)
    society._are_servers_playing = True
    try:
        history = room.play_rounds()
    finally:
        society._are_servers_playing = False
    for caution in room.list_cautions():
        get_caution_counts(society).tell(caution, caution)
    return history, room.arrivals


def _record_settings(
    society: SocietyState,
    task: Task,
    prices: tuple[float, float],
    head_start: bool,
    lies_use_channel: bool,
    max_steps: int | None,
) -> None:
    """Record the settings that can affect a call. The two switches are as the model has passed them."""
    log = find_call_log(society)
    assert log is not None  # every society has one
    assert task.statements is not None  # the lies are frozen
    mechanism = task.mechanism
    do_liars_speak = any(not np.isnan(told).all() for told in task.statements.values())

    log.note_setting(MECHANISM, mechanism, format_mechanism(mechanism))
    if max_steps is not None:
        log.note_setting(ROUND_LIMIT, max_steps, int(max_steps))
    has_guesses = mechanism.converges or has_own_code(mechanism)
    # the range bounds lies, and sets guesses
    if do_liars_speak or has_guesses:
        log.note_setting(RANGE, prices, prices)
    if do_liars_speak:
        log.note_setting(HEAD_START.name, head_start, task.head_start)
    if do_liars_speak and not is_perfect(task.channel):
        log.note_setting(LIES_USE_CHANNEL.name, lies_use_channel, task.lies_use_channel)


def _validate_price_range(prices: Any) -> tuple[float, float]:
    ends = prices.tolist() if isinstance(prices, np.ndarray) else prices
    is_pair = isinstance(ends, tuple | list) and len(ends) == 2 and all(map(is_finite, ends))
    if not (is_pair and 0 < float(ends[1]) - float(ends[0]) < inf):
        raise InputError(
            f"prices={quote_value(prices)} is not a range",
            "give a lower and a higher finite number, as in prices=(0, 100)",
        )
    return float(ends[0]), float(ends[1])


def _validate_price_in_range(name: str, price: Any, low: float, high: float) -> float:
    if not (is_finite(price) and low <= price <= high):
        raise InputError(
            f"{name}={quote_value(price)} is not a number within prices=({low:g}, {high:g})",
            "give one, or widen the range",
        )
    return float(price) + 0.0  # -0.0 would have another signature than 0.0


def _resolve_spreading_mechanism(choice: Any) -> Mechanism:
    mechanism = mechanisms.choose(choice)
    if not isinstance(mechanism, Mechanism):
        raise InputError(
            f"mechanism={mechanism} does not work in spread",
            f"use one of {', '.join(mechanisms)}, or derive a class from accord.Server",
        )
    return mechanism


def _read_witnesses(society: SocietyState, witnesses: Iterable[Member]) -> frozenset[int]:
    if not isinstance(witnesses, Iterable):
        raise InputError(
            f"witnesses={quote_value(witnesses)} is not a list of agents",
            "give one, such as model.random.sample(list(model.at), 3)",
        )

    places: set[int] = set()
    for witness in witnesses:
        if not society._is_agent_on_a_node(witness):
            raise InputError(
                f"witnesses: {quote_value(witness)} is not an agent with a node in this society",
                "take them from model.at",
            )
        place = society._roster_of_accord.find_place(witness)
        if place in places:
            raise InputError(f"witnesses contains agent {witness.label} twice", "give each once")
        places.add(place)

    if not places:
        raise InputError("witnesses is empty, so nobody knows the price", "give at least one agent")
    return frozenset(places)


def _read_observations(
    society: SocietyState, observations: object, witnesses: frozenset[int], low: float, high: float
) -> dict[int, float]:
    """Return the given observations by place."""
    if observations is None:
        return {}
    if not isinstance(observations, Mapping):
        raise InputError(
            f"observations={quote_value(observations)} is not a mapping from witnesses to numbers",
            "give one, such as dict(zip(witnesses, values))",
        )

    by_place = {}
    for agent, value in observations.items():
        if not society._is_agent_on_a_node(agent):
            raise InputError(
                f"observations: {quote_value(agent)} is not an agent with a node in this society",
                "use the witnesses themselves as keys",
            )
        place = society._roster_of_accord.find_place(agent)
        if place not in witnesses:
            raise InputError(
                f"observations: agent {agent.label} is not a witness",
                "add it to witnesses, or remove its observation",
            )
        by_place[place] = _validate_price_in_range(f"observations[agent {agent.label}]", value, low, high)
    return by_place


def _check_commitment(task: Task) -> None:
    """Raise InputError if the mechanism commits to a price that a witness has not observed."""
    if task.observations and task.commitment is not None:
        raise InputError(
            f"observations differ from the price, but the trusted root of mechanism={task.mechanism} commits to one "
            "value",
            "remove the observations, or use signed-median",
        )


def _collect_price_conducts_by_place(society: SocietyState) -> dict[int, Conduct]:
    """Return the parts of the present conducts that act on prices, by place. A coalition shares one object."""
    quoting = [kind for kind in society._classes if kind.defines("quote")]
    # a conduct of the user need not be hashable
    keys: list[tuple[Conduct, type[Traitor] | None, list[int]]] = []
    selections: list[Conduct | None] = []
    by_place = {}

    for place, agent in enumerate(society._roster_of_accord.present):
        if not agent.conduct:
            continue
        conduct = conducts.choose(agent.conduct)
        own_class = next((kind for kind in quoting if isinstance(agent, kind)), None)

        key = conduct, own_class, _identify_parts_with_state(conduct)
        if key not in keys:
            keys.append(key)
            selections.append(_select_price_conducts(conduct, agent, own_class))
        parts = selections[keys.index(key)]
        society._acts_of_accord.note_question(agent, SPREAD_PRICES, can_lie=parts is not None)
        if parts is not None:
            by_place[place] = parts
    return by_place


def _identify_parts_with_state(conduct: Conduct) -> list[int]:
    """Return the ids of the user's objects that keep a state for each traitor. No equal object can replace them."""
    own = filter(has_own_code, conduct.singles)
    return [id(single) for single in own if single.__pydantic_private__ and not single.schemes]


def _select_price_conducts(
    conduct: Conduct, agent: Member, own_class: type[Traitor] | None
) -> Conduct | None:
    """Return a new conduct with the parts that act on prices; None if the agent follows the mechanism."""
    if keeps_silent(agent):
        return Joined(parts=(Silent(),))
    if own_class is not None:  # as in `hear`, its method `quote` replaces all other lies
        return Joined(parts=(conducts.choose(own_class),))

    parts = []
    for single in exclude_conduct_played_by_agent(conduct, agent).singles:
        if can_fall_silent(single):
            continue  # it crashes in a later step, and not within this call
        if can_affect_price_spreading(single):
            check_lie_parameters(single)
            parts.append(single)
    return Joined(parts=tuple(parts)) if parts else None


def _record_use_of_conducts(society: SocietyState, agents: Sequence[Member], task: Task) -> None:
    """Count the conduct of each coalition that has a listener."""
    degrees = task.network.out_degrees
    for _, nodes, _ in task.coalitions:
        if degrees[nodes].any():
            society._acts_of_accord.count(agents[nodes[0]], "spread")


def _ask_traitors(agents: Sequence[Member], questions: Iterable[Question], _: Any) -> list[float | None]:
    return [_ask_traitor(agents, speaker, listener, price) for speaker, listener, (price,) in questions]


def _ask_traitor(agents: Sequence[Member], speaker: int, listener: int, price: float) -> float | None:
    quote = ask_traitor_for_quote(agents[speaker], agents[listener], price)
    if quote is None:
        return None
    if not (isinstance(quote, Real) or is_finite(quote)):
        raise InputError(
            f"quote has returned {quote_value(quote)} in spread", "return a number, or None for silence"
        )
    return float(quote)
