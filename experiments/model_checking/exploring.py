"""Exploring: prove that a protocol keeps its promises in every schedule of a small system, or find a shortest failure.

The explorer runs the same machines as the event queue. A schedule is an order of events with the results of all coin
flips. The events are starts, timers, arrivals of messages, and crashes. A party can also crash while it sends messages.
Protocols with phases, such as Ben-Or's, are explored phase by phase; see `models.exploration.rounds`. For locks, the
explorer visits all orders of the threads' operations; see `models.exploration.lock_search`.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from itertools import pairwise, product
from math import inf
from numbers import Integral
from time import monotonic
from typing import Any
from warnings import catch_warnings, filterwarnings

from ...agents.locks import Lock, locks
from ...agents.messages.base import Problem, Protocol, Timing
from ...agents.messages.faulty_machine import Puppet
from ...agents.messages.lockstep import Lockstep
from ...agents.messages.machine import Value
from ...agents.messages.protocols import protocols
from ...agents.party.parts import Agents
from ...core.calls import count_as_one_call
from ...core.errors import InputError, NoEffectWarning, UnknownNameError, quote_value
from ...core.text_form import parse_text_form
from ...core.user_classes import OWN
from ...models.catalogue.generals import Generals
from ...models.exploration.cycles import endless
from ...models.exploration.graph import event_graph, round_graph
from ...models.exploration.lock_search import TURNS, LockSearch
from ...models.exploration.properties import StateJudge, violations
from ...models.exploration.rounds import RoundGraph, has_rounds
from ...models.exploration.search import Budget, expected_states, search
from ...models.exploration.system import Move, System
from ...models.messages.judge import PROPERTIES
from ...models.messages.simulation import START, TIMER, Choice, Coin
from ...models.messages.trace import Promise, Schedule
from ...models.seeds import seed_global_numbers
from ..designs.own_levels import import_classes_and_rename_levels
from .exploration import Answer, Exploration

__all__ = ["Answer", "Exploration", "explore"]

_PROTOCOL_PROPERTIES = tuple(promise.name for promise in PROPERTIES)
_TERMINATION = "termination"
_LOCK_PROPERTIES = ("agreement", "progress", "fairness")
_MOST_PARTIES = 100
_MOST_THREADS = 64
# If the user gives no inputs, the explorer tries further vectors of inputs up to this total number of states.
_STATES = 50_000
_CYCLE_REPEATS = 2  # how often the run file of an infinite run repeats its cycle


@count_as_one_call
def explore(
    protocol: Protocol | Lock | str,
    n: int | None = None,
    inputs: Sequence[Value] | str | None = None,
    *,
    crashes: int = 0,
    traitors: int = 0,
    conduct: Any = "equivocating",
    placement: Any = "first",
    f: int | None = None,
    properties: Collection[str] | str | None = None,
    max_states: int = 1_000_000,
    time_limit: float | None = None,
) -> Exploration:
    """Model-check a small system by visiting every schedule, breadth first.

    Parameters
    ----------
    protocol
        The protocol, as an object or a string such as "bracha(echo=2)", or a lock such as "ticket". A lock is checked
        for agreement (mutual exclusion: no two threads are in the critical section at once), progress (from every
        state, some thread can enter) and fairness (no thread waits forever while others enter). Only the parameters
        `n`, `properties`, `max_states` and `time_limit` apply to locks.
    n
        Number of parties, by default the number of inputs or else 3. For a lock, the number of threads, by default 2.
    inputs
        The input of each party, or "all" for every binary vector. By default, the search begins with 0 for party 0 and
        1 for all others, and goes on to the other vectors as long as they have at most 50,000 states in total.
    crashes
        Maximum number of parties that crash. The search chooses which of them crash, and when.
    traitors, conduct, placement
        Number, behaviour and places of lying parties, as in the model `Generals`. Their messages may be lost.
    f
        Number of faulty parties that the protocol is configured to tolerate; by default `crashes` or `traitors`.
    properties
        The properties to explore; by default all properties of the model `Generals`.
    max_states, time_limit
        The search stops after this many states or seconds. Each state takes about 200 bytes of memory.

    Raises
    ------
    InputError
        If a parameter is invalid.

    Examples
    --------
    Parties that wait for all inputs agree, but a crash can block them:

    >>> found = explore("minimum", inputs=[0, 1, 1], crashes=1)
    >>> found["agreement"].result, found["termination"].result
    ('proved', 'violated')
    """
    _check_whole_numbers(n=n, crashes=crashes, traitors=traitors, f=f, max_states=max_states)
    _check_positive(max_states=max_states, time_limit=time_limit)

    budget = Budget(max_states, inf if time_limit is None else time_limit)
    # each of these can name a class in a file of the user, such as "mine.py:Vote"
    protocol, conduct, placement = import_classes_and_rename_levels((protocol, conduct, placement))
    if _names_lock_class(protocol):
        protocol = locks.choose(protocol)
    if isinstance(protocol, Lock):
        if inputs is not None or crashes or traitors or f is not None:
            raise InputError(
                f"{protocol} is a lock, and its threads have no inputs and no faults",
                "give only the number of threads",
            )
        threads = 2 if n is None else n
        return _explore_lock(protocol, threads, _choose_properties(properties, _LOCK_PROPERTIES), budget)

    property_names = _choose_properties(properties, _PROTOCOL_PROPERTIES)
    if isinstance(inputs, str) and inputs != "all":
        raise InputError(f"inputs={quote_value(inputs)} must be one number for each party, or all")
    given_inputs = None if inputs is None or isinstance(inputs, str) else tuple(inputs)
    if n is None:
        n = 3 if given_inputs is None else len(given_inputs)
    _check_parties(n, given_inputs, crashes, traitors)

    algorithm: Protocol = protocols.choose(protocol)
    if isinstance(algorithm, Agents):
        raise InputError(
            f"{algorithm} is a class of agents, whose states accord cannot compare",
            "sweep it in the model generals, or derive a class from accord.agents.Protocol",
        )

    configured_f = max(crashes, traitors) if f is None else f
    faults = _describe_faults(crashes, traitors, conduct, placement)
    timing = "within a round" if algorithm.timing is Timing.SYNCHRONOUS else "at any time"
    conditions = f"{n} parties, {faults}, f={configured_f}, messages arrive {timing}"

    def explore_inputs(vector: tuple[Value, ...], budget: Budget) -> Exploration:
        """Explore all schedules for one vector of inputs, which has the input of each party."""
        model = Generals(
            network=f"complete(n={n})",
            protocol=algorithm,
            initial=f"given(values={list(vector)})",
            traitors=traitors,
            # without traitors, the conduct matters only in a replay, where crashed parties become traitors
            conduct=conduct if traitors else "crash(at=1)",
            placement=placement,
            f=configured_f,
            # A protocol with eventual timing must be safe without a bound for delays. Exponential delays have none.
            channel="exponential" if algorithm.timing is Timing.EVENTUAL else "constant",
            allow_below_bound=True,  # also accept too few parties for the protocol's guarantee
            rng=0,
        )
        if traitors and model.scenario.conduct.adaptive:
            raise InputError(
                f"conduct={conduct}: the explorer needs traitors from the start", "use another conduct"
            )
        if has_rounds(algorithm) and not traitors and crashes <= model.scenario.tolerated(n):
            exploration = _explore_by_rounds(model, property_names, budget)
        else:
            exploration = _explore_by_events(model, property_names, crashes, budget)
        answers = {
            name: replace(answer, inputs=() if answer.result == "proved" else vector)
            for name, answer in exploration.items()
        }
        return replace(exploration, answers=answers, inputs=(vector,), conditions=conditions)

    if given_inputs is not None:
        return explore_inputs(given_inputs, budget)
    # in a broadcast, only the input of party 0 matters
    varied_count = 1 if algorithm.problem is Problem.BROADCAST else n
    fixed_inputs = (1,) * (n - varied_count)
    vectors = ((*bits, *fixed_inputs) for bits in product((0, 1), repeat=varied_count))
    first_vector = (0,) + (1,) * (n - 1)  # 0 for party 0, and 1 for all others
    with catch_warnings():
        filterwarnings("ignore", "initial=", NoEffectWarning)  # the user did not choose these inputs
        return _explore_many_inputs(first_vector, vectors, explore_inputs, budget, wants_all=inputs == "all")


def _check_whole_numbers(**counts: int | None) -> None:
    for name, count in counts.items():
        if count is not None and (not isinstance(count, Integral) or isinstance(count, bool)):
            raise InputError(f"{name}={quote_value(count)} must be a whole number, such as {name}=1")


def _check_positive(**limits: float | None) -> None:
    for name, limit in limits.items():
        if limit is not None and not limit > 0:  # also refuses NaN
            raise InputError(f"{name}={limit} must be greater than 0", "leave it out for the default")


def _names_lock_class(protocol: object) -> bool:
    """Return whether the argument is a class of locks, or the text form of a lock from accord or from a user's file."""
    entry = protocol
    if isinstance(protocol, str):
        name, _, _ = parse_text_form(protocol)
        entry = OWN.get(name, locks.get(name))  # `OWN` has the user's classes by name
    return isinstance(entry, type) and issubclass(entry, Lock)


def _check_parties(n: int, inputs: tuple[Value, ...] | None, crashes: int, traitors: int) -> None:
    """Raise InputError unless the number of parties fits the inputs and the faults."""
    if not 1 <= n <= _MOST_PARTIES:
        bound = "at least 1" if n < 1 else f"at most {_MOST_PARTIES}"
        raise InputError(f"n={n} must be {bound}", "use a small number of parties, such as n=3")
    if inputs is not None and len(inputs) != n:
        raise InputError(
            f"inputs={list(inputs)}: there are {len(inputs)} inputs for n={n} parties", f"give {n} inputs"
        )
    if not 0 <= crashes < n:
        raise InputError(
            f"crashes={crashes} must be from 0 to {n - 1}, because one of {n} parties must survive"
        )
    if crashes and traitors:
        raise InputError(
            f"crashes={crashes}, traitors={traitors}: a traitor can also stop", "use only traitors"
        )


def _explore_many_inputs(
    first: tuple[Value, ...],
    vectors: Iterable[tuple[Value, ...]],
    explore_inputs: Callable[[tuple[Value, ...], Budget], Exploration],
    budget: Budget,
    *,
    wants_all: bool,
) -> Exploration:
    """Explore one vector of inputs, and then the others until the budget ends.

    Without `wants_all`, a further vector only counts if its search is complete within a total of `_STATES` states.
    """
    deadline = monotonic() + budget.seconds
    explorations = [explore_inputs(first, budget)]

    def has_failed(name: str) -> bool:
        return any(done[name].result in ("violated", "infinite run") for done in explorations)

    for vector in vectors:
        property_names = explorations[0]  # an exploration maps the name of each property to its answer
        if all(map(has_failed, property_names)) or explorations[-1].stopped:
            break  # other inputs can change no answer, or there is no budget
        if vector == first:
            continue
        most_states = budget.states if wants_all else min(budget.states, _STATES)
        states_left = most_states - sum(done.states for done in explorations)
        seconds_left = deadline - monotonic()
        if min(states_left, seconds_left) <= 0:
            break
        exploration = explore_inputs(vector, Budget(states_left, seconds_left))
        if exploration.stopped and not wants_all:
            break
        explorations.append(exploration)
    else:  # no vector was left out
        return Exploration.joined(explorations, all_inputs=True)
    return Exploration.joined(explorations, all_inputs=False)


def _choose_properties(properties: Collection[str] | str | None, known: tuple[str, ...]) -> tuple[str, ...]:
    """Return the names of the properties to explore."""
    if properties is None:
        return known
    names = (properties,) if isinstance(properties, str) else tuple(properties)
    for name in names:
        if name not in known:
            raise UnknownNameError("property", name, known)
    return names


# By events ----------------------------------------------------------------------------------------------


def _explore_by_events(
    model: Generals, properties: tuple[str, ...], crashes: int, budget: Budget
) -> Exploration:
    setup = model.party_setup
    scenario = model.scenario
    system = System(
        setup.machines(),
        setup.traitors,
        crashes=crashes,
        # the longest delay of a message that the protocol may rely on
        bound=Promise.of(scenario.channel, scenario.protocol.timing).bound,
        # A `Lockstep` machine works in rounds, so the order of the messages within a round does not matter to it. This
        # also holds for traitors only if they run copies of the honest protocol.
        lockstep=isinstance(setup.machine(setup.seat(0)), Lockstep) and setup.honest_copies() is not None,
    )
    judge = StateJudge(system, setup, properties)
    first_violations: dict[str, int] = {}  # by property; a state of the system is coded as an integer

    def note_violations(state: int) -> bool:
        """Record the first state that violates each property, and return whether all properties are violated."""
        for name in judge.violated(state):
            first_violations.setdefault(name, state)
        return len(first_violations) == len(properties)

    # the search calls the function after each decision and in each state in which it could end, and stops at True
    visited = search(system, is_bad=note_violations, is_stuck=note_violations, budget=budget)

    answers = {}
    for name in properties:
        if name in first_violations:
            path = visited.path(first_violations[name])
            answers[name] = Answer("violated", _replay_events(model, system, path, until=name))
        else:
            answers[name] = Answer("incomplete" if visited.stopped else "proved")
    if _TERMINATION in properties and _TERMINATION not in first_violations:
        # a lasso is a path that leads into a cycle; here, some party stays undecided in the whole cycle
        lasso = endless(system, visited, judge.is_undecided)
        if lasso is not None:
            beginning, cycle = lasso
            repeated_states = cycle[1:] * _CYCLE_REPEATS  # `beginning` ends with the first state of the cycle
            run = _replay_events(model, system, [*beginning, *repeated_states], until=None)
            answers[_TERMINATION] = Answer("infinite run", run)
    states = len(visited.numbers)
    # for a stopped search, the total is estimated from the numbers of states at each depth
    total_states = max(expected_states(visited.widths), states) if visited.stopped else states
    decided = frozenset(judge.decisions)
    return Exploration(
        answers, states, visited.stopped, total_states, decided, graph=lambda: event_graph(system, visited)
    )


def _replay_events(
    model: Generals, system: System, path: Sequence[int], until: str | None
) -> Generals | None:
    """Return the finished run through the given states; None if fewer than two parties survive, as `Generals` needs.

    `until` names the property that the path violates. It is None for an infinite run, which is cut off after the path.
    """
    crashed = system.crashed(path[-1])
    if system.n - len(crashed) < 2:
        return None
    moves = []
    for before, after in pairwise(path):
        moves.append(next(move for move in system.moves(before) if move.after == after))

    # in the model, a crashed party is a traitor with the conduct "crash"
    scenario = model.scenario
    if crashed:
        scenario = scenario.but(traitors=len(crashed), placement=f"given(nodes={list(crashed)})")
    model_with_crashes = Generals(scenario, rng=model.seed)

    # a `Choice` is an event of the run, and a `Coin` is the result of a coin flip
    choices: list[Choice | Coin] = []
    for move in moves:
        if move.choice is not None:
            choices += [move.choice, *move.coins]
        # In a run, a party crashes when its timer "crash" expires. One that crashes before its first event needs none.
        if move.crashed is not None and _has_started(choices, move):
            machine = model_with_crashes.party_setup.machines()[move.crashed]
            assert isinstance(machine, Puppet)
            timer = machine.own("crash")
            now = max(choice.time for choice in choices if isinstance(choice, Choice))
            choices.append(Choice(move.crashed, TIMER, timer, now))

    # the parties in `system.early` have started before the search's first state, so the moves lack their starts
    acting = {choice.node for choice in choices}
    starts = [Choice(node, START, None) for node in system.early if node in acting]
    schedule = Schedule((*starts, *choices), prompt=system.prompt, until=until, cut=until is None)
    run = schedule.replay(model_with_crashes)
    # The run skips a crash if another timer must expire first. It is then repeated with only the choices that it made.
    if run.script is not None and run.script.skipped:
        run = replace(schedule, choices=tuple(run.script.made)).replay(model_with_crashes)
    return run


def _has_started(choices: Sequence[Choice | Coin], move: Move) -> bool:
    return any(choice.node == move.crashed for choice in choices)


# By rounds ----------------------------------------------------------------------------------------------


def _explore_by_rounds(model: Generals, properties: tuple[str, ...], budget: Budget) -> Exploration:
    """Explore a protocol phase by phase.

    Crashes are not separate events. In each phase, a party may miss the messages of f others, as if they had crashed.
    """
    scenario = model.scenario
    inputs = model.inputs
    # with `alike`, states that differ only in the order of the parties count as one
    graph = RoundGraph(
        scenario.protocol, [inputs], scenario.tolerated(len(inputs)), alike=True, budget=budget
    )
    start = graph.initial(inputs)
    decisions_by_state = {state: [party.decisions for party in state] for state in graph.phases}

    answers = {}
    for name in properties:
        violating_states = (
            state
            for state, decisions in decisions_by_state.items()
            if name in violations(model.party_setup, decisions, (), over=graph.is_over(state))
        )
        state = next(violating_states, None)
        if state is not None:
            answers[name] = Answer("violated", _replay_rounds(model, graph, graph.path(start, state), name))
        else:
            answers[name] = Answer("incomplete" if graph.stopped else "proved")

    if _TERMINATION in properties and not graph.stopped and answers[_TERMINATION].run is None:
        endless_path = graph.endless(start)
        if endless_path is not None:
            # the last state of the path also occurs earlier, and the cycle is what follows this first occurrence
            first_occurrence = endless_path.index(endless_path[-1])
            cycle = endless_path[first_occurrence + 1 :]
            further_cycles = cycle * (_CYCLE_REPEATS - 1)  # the path already has the cycle once
            run = _replay_rounds(model, graph, [*endless_path, *further_cycles], until=None)
            answers[_TERMINATION] = Answer("infinite run", run)

    party_decisions = (values for decisions in decisions_by_state.values() for values in decisions)
    decided = frozenset(value for values in party_decisions for value in values)
    rounds = None if graph.stopped else graph.expected_rounds()[start]
    states = len(graph.phases)
    total_states = inf if graph.stopped else states
    return Exploration(
        answers, states, graph.stopped, total_states, decided, rounds, graph=lambda: round_graph(graph)
    )


def _replay_rounds(model: Generals, graph: RoundGraph, path: Sequence[Any], until: str | None) -> Generals:
    schedule = Schedule(tuple(graph.choices(path)), prompt=graph.prompt, until=until, cut=until is None)
    return schedule.replay(model)


# Locks --------------------------------------------------------------------------------------------------


def _search_lock(lock: Lock, threads: int, budget: Budget) -> LockSearch:
    """Return the search of a lock. Raise InputError if the lock has a memory or chance that the search cannot see."""
    if lock.__pydantic_private__:
        raise InputError(
            f"{lock} has the attribute {min(lock.__pydantic_private__)}, whose changes the explorer cannot follow",
            "keep what a thread remembers in the detail of its State, and declare constants as ClassVar",
        )
    with seed_global_numbers(lock) as numbers:
        lock_search = LockSearch(lock, threads, budget)
        has_drawn = numbers.used
    if has_drawn:
        raise InputError(
            f"{lock} draws random numbers, so the explorer would try only one of its choices",
            "test it with a sweep of the model locks",
        )
    return lock_search


def _explore_lock(lock: Lock, threads: int, properties: tuple[str, ...], budget: Budget) -> Exploration:
    if not 1 <= threads <= _MOST_THREADS:
        raise InputError(
            f"n={threads} must be from 1 to {_MOST_THREADS}", "use a small number of threads, such as n=2"
        )
    lock_search = _search_lock(lock, threads, budget)
    no_violation = "incomplete" if lock_search.stopped else "proved"
    answers = {}
    # one finds a state with two threads in the critical section, and the other a state from which none can enter
    finders = {"agreement": lock_search.overlapping, "progress": lock_search.stuck}
    for name, find_violating_state in finders.items():
        if name not in properties:
            continue
        state = find_violating_state()
        if state is None:
            answers[name] = Answer(no_violation)
        else:
            answers[name] = Answer("violated", operations=lock_search.path(state))
    if "fairness" in properties:
        starvation = lock_search.starving()
        if starvation is None:
            # `lock.counts` means that the lock has growing counters. Its runs are then cut off after some turns, so the
            # search proves nothing about fairness.
            answers["fairness"] = Answer("incomplete" if lock.counts else no_violation, promised=lock.fair)
        else:
            start, cycle = starvation
            answers["fairness"] = Answer(
                "infinite run", operations=lock_search.path(start), repeated=cycle, promised=lock.fair
            )
    states = len(lock_search.numbers)
    conditions = f"{threads} threads"
    if lock.counts:
        conditions += f"; each run ends after {TURNS} turns of a thread"
    total_states = inf if lock_search.stopped else states
    return Exploration(
        answers, states, lock_search.stopped, total_states, graph=lock_search.graph, conditions=conditions
    )


def _describe_faults(crashes: int, traitors: int, conduct: object, placement: object) -> str:
    if traitors:
        noun = "traitor" if traitors == 1 else "traitors"
        return f"{traitors} {noun} ({conduct}, placement={placement})"
    if crashes == 0:
        return "no crashes"
    return "at most 1 crash" if crashes == 1 else f"at most {crashes} crashes"
