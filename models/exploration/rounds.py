"""Rounds: explore a protocol phase by phase, if a party ignores the messages of earlier phases.

In each phase of such a protocol, every party sends a message to all, and waits for enough messages of this phase. An
adversary chooses which messages each party hears before it continues. Messages that come later have no effect. All
parties can therefore take each phase together: every asynchronous run without crashes has a run of this kind in which
all parties have the same states in the same order [1]_. The graph of rounds is much smaller than the graph of events.

The rounds of such a protocol are alike. A state is therefore the same in every round, and a run can return to it. If
the protocol flips coins, the adversary plays a Markov decision process: it chooses the messages of all parties before
the coins of this phase are flipped. Policy iteration [2]_ then gives the largest expected number of rounds.

References
----------
.. [1] M. Chaouch-Saad, B. Charron-Bost, S. Merz, "A reduction theorem for the verification of round-based distributed
       algorithms", Reachability Problems 2009, LNCS 5797, 93-106, doi:10.1007/978-3-642-04420-5_10.
.. [2] M. L. Puterman, "Markov Decision Processes", Wiley 1994, doi:10.1002/9780470316887, section 7.2 (positive
       models; policy iteration).
"""

from collections import Counter, deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain, combinations_with_replacement, product
from math import inf, prod
from time import monotonic
from typing import Any, NamedTuple

import networkx as nx
import numpy as np
from numpy.typing import NDArray

from ...agents.messages.base import Protocol
from ...agents.messages.machine import Decide, Machine, Message, Seat, Send, State, Value
from ..messages.simulation import START, Choice, Coin
from .reactions import Reaction, reactions
from .search import Budget

__all__ = ["Party", "RoundGraph", "has_rounds"]


class Party(NamedTuple):
    """A party between two phases: its state, its decisions, and its messages that others can still hear."""

    state: State
    decisions: tuple[Value, ...] = ()
    sent: tuple[Message, ...] = ()


Parties = tuple[Party, ...]


class _Option(NamedTuple):
    """One thing that can happen to a party in a phase.

    `heard` has the senders that it hears, in order. `results` has one entry for each way in which its coins can fall:
    the probability, the coins, and the party afterwards.
    """

    heard: tuple[int, ...]
    results: tuple[tuple[float, tuple[Coin, ...], Party], ...]


def _build_idle_option(party: Party) -> _Option:
    """Return the option in which a party hears nobody and stays as it is."""
    return _Option(heard=(), results=((1.0, (), party),))


def has_rounds(protocol: Protocol) -> bool:
    """Return whether a protocol can be explored phase by phase."""
    return type(protocol).phase is not Protocol.phase


@dataclass
class RoundGraph:
    """The graph of rounds of a protocol, for some inputs.

    Parameters
    ----------
    protocol
        A protocol with phases.
    inputs
        The inputs of the parties. Several inputs give several initial states.
    f
        Number of missing messages that a party tolerates in each phase.
    prompt
        Whether a party always hears itself first. Otherwise, its own message can be late, too.
    alike
        Whether states that differ only by the order of the parties count as one state.
    budget
        The limits of the exploration.

    Attributes
    ----------
    phases : dict
        For each state at the beginning of a phase, the possible choices of the adversary. Each choice is a dictionary
        of the next states and their probabilities.
    stopped : str
        The budget that ended the exploration, "states" or "seconds"; empty if the graph is complete.
    """

    protocol: Protocol
    inputs: Sequence[tuple[Value, ...]]
    f: int
    prompt: bool = True
    alike: bool = False
    budget: Budget = Budget()  # noqa: RUF009  # immutable
    phases: dict[Parties, list[dict[Parties, float]]] = field(default_factory=dict)
    stopped: str = ""
    # Each `Party` gets a number. `_next` maps the numbers of all parties after a phase to the state that they form.
    _numbers: dict[Party, int] = field(default_factory=dict, repr=False)
    _next: dict[tuple[int, ...], Parties] = field(default_factory=dict, repr=False)

    def __post_init__(self) -> None:
        waiting = deque(self.initial(inputs) for inputs in self.inputs)
        deadline = monotonic() + self.budget.seconds
        while waiting:
            state = waiting.popleft()
            if state in self.phases:
                continue
            if len(self.phases) >= self.budget.states or monotonic() > deadline:
                self.stopped = "states" if len(self.phases) >= self.budget.states else "seconds"
                return

            # Choices that lead to the same states with the same probabilities count as one.
            distinct: dict[frozenset[tuple[Parties, float]], dict[Parties, float]] = {}
            for options in self._list_choices(state, alike=self.alike):
                after = self._compute_next_states(options)
                distinct.setdefault(frozenset(after.items()), after)
            self.phases[state] = list(distinct.values())
            waiting += [successor for after in self.phases[state] for successor in after]

    # States -----------------------------------------------------------------------------------------

    def initial(self, inputs: tuple[Value, ...]) -> Parties:
        """Return the state after all parties have started."""
        return self._sort_if_alike(self._start_parties(inputs))

    def _start_parties(self, inputs: tuple[Value, ...]) -> Parties:
        parties = []
        for node, machine in enumerate(self._create_machines(inputs)):
            (reaction,) = reactions(machine, None, START, prompt=False)
            parties.append(self._apply_reaction(node, Party(None), reaction))
        return self._rewind_to_first_round(parties)

    def is_decided(self, state: Parties) -> bool:
        """Return whether all parties have decided."""
        return all(party.decisions for party in state)

    def is_over(self, state: Parties) -> bool:
        """Return whether nothing can change any more: all parties have decided, or the others wait forever."""
        return self.phases.get(state) == [{state: 1.0}]

    def _create_machines(self, inputs: Sequence[Value]) -> list[Machine]:
        n = len(inputs)
        return [self.protocol.machine(Seat(node, n, self.f, value)) for node, value in enumerate(inputs)]

    def _apply_reaction(self, node: int, before: Party, reaction: Reaction) -> Party:
        decided = tuple(effect.value for effect in reaction.effects if isinstance(effect, Decide))
        sent = tuple(effect.message for effect in reaction.effects if isinstance(effect, Send))
        return Party(reaction.state, before.decisions + decided, (*before.sent, *sent))

    def _sort_if_alike(self, state: Parties) -> Parties:
        return tuple(sorted(state, key=repr)) if self.alike else state

    def _rewind_to_first_round(self, parties: Sequence[Party]) -> Parties:
        """Return the state without old messages, and as if its round were the first."""
        phases = self._list_undecided_phases(parties)
        if not phases:
            return tuple(Party(None, party.decisions) for party in parties)

        # Round r has the phases 2r and 2r + 1, and the first round is r = 1.
        current_phase = max(phases)
        past_rounds = (current_phase - 2) // 2
        renumber = self.protocol.renumbered
        rewound = []
        for party in parties:
            state = renumber(party.state, past_rounds)
            sent = tuple(
                renumber(message, past_rounds)
                for message in party.sent
                if self._read_phase(message) >= current_phase
            )
            rewound.append(Party(state, party.decisions, sent))
        return tuple(rewound)

    def _list_undecided_phases(self, parties: Sequence[Party]) -> list[int]:
        """Return the phases of the messages that the undecided parties have sent."""
        phases: list[int] = []
        for party in parties:
            if not party.decisions:
                phases += map(self._read_phase, party.sent)
        return phases

    def _read_phase(self, message: Message) -> int:
        return self.protocol.phase(message) or 0

    # Phases -----------------------------------------------------------------------------------------

    def _list_choices(self, state: Parties, *, alike: bool = False) -> Iterator[tuple[_Option, ...]]:
        """Return the possible choices of the adversary in a phase, with one option for each party.

        If equal parties are `alike`, choices that only exchange them are left out, and the options have another order.
        """
        if self.is_decided(state):
            return iter([tuple(_build_idle_option(party) for party in state)])
        machines = self._create_machines([0] * len(state))
        messages = self._collect_messages(state)
        options = [self._list_options(machines[node], party, messages) for node, party in enumerate(state)]
        if not alike:
            return product(*options)
        # Equal parties form a group. It only matters how often each option occurs within a group.
        groups = [(options[state.index(party)], count) for party, count in Counter(state).items()]
        selections = product(*(combinations_with_replacement(shared, count) for shared, count in groups))
        return (tuple(chain(*options_by_group)) for options_by_group in selections)

    def _collect_messages(self, state: Parties) -> dict[int, Message]:
        """Return the message of each party in the current phase."""
        current_phase = self._find_current_phase(state)
        messages = {}
        for sender, party in enumerate(state):
            for message in party.sent:
                if self._read_phase(message) == current_phase:
                    messages[sender] = message
        return messages

    def _find_current_phase(self, state: Parties) -> int:
        return min(self._list_undecided_phases(state), default=0)

    def _list_options(self, machine: Machine, party: Party, messages: dict[int, Message]) -> list[_Option]:
        """Return what can happen to a party, without options that lead to the same results."""
        if party.decisions:
            return [_build_idle_option(party)]

        node = machine.seat.node
        options: dict[Any, _Option] = {}
        # Try all orders of the messages. An entry has the senders heard so far, and the party's state after them. An
        # order ends as soon as the party flips a coin or has an effect, such as a message or a decision.
        waiting: list[tuple[tuple[int, ...], State]] = [((), party.state)]
        seen = set[Any]()
        while waiting:
            heard, state = waiting.pop()
            if state in seen:
                continue
            seen.add(state)

            hears_itself = self.prompt and node in messages and not heard
            senders = [node] if hears_itself else [*(messages.keys() - set(heard))]
            for sender in senders:
                possible_reactions = [*reactions(machine, state, sender, messages[sender], prompt=False)]
                if len(possible_reactions) == 1 and not possible_reactions[0].effects:
                    waiting.append(((*heard, sender), possible_reactions[0].state))
                    continue
                results = tuple(
                    (reaction.chance, reaction.coins, self._apply_reaction(node, party, reaction))
                    for reaction in possible_reactions
                )
                without_coins = tuple((chance, after) for chance, _, after in results)
                options.setdefault(without_coins, _Option((*heard, sender), results))

        if not options:  # too few messages are left, so that the party waits forever
            return [_build_idle_option(party)]
        return list(options.values())

    def _compute_next_states(self, options: tuple[_Option, ...]) -> dict[Parties, float]:
        """Return the next states and their probabilities for one choice of the adversary."""
        # Each party is replaced by its number, because numbers are much faster to compare.
        numbers = self._numbers
        results = [
            [(chance, numbers.setdefault(party, len(numbers))) for chance, _, party in option.results]
            for option in options
        ]

        chances: dict[tuple[int, ...], float] = {}
        for combination in product(*results):
            party_numbers = [number for _, number in combination]
            key = tuple(sorted(party_numbers) if self.alike else party_numbers)
            chances[key] = chances.get(key, 0.0) + prod([chance for chance, _ in combination])

        after: dict[Parties, float] = {}
        for key, chance in chances.items():
            if key not in self._next:
                party_by_number = list(numbers)
                parties = [party_by_number[number] for number in key]
                self._next[key] = self._sort_if_alike(self._rewind_to_first_round(parties))
            after[self._next[key]] = after.get(self._next[key], 0.0) + chance
        return after

    # Answers ----------------------------------------------------------------------------------------

    @cached_property
    def rounds(self) -> "nx.DiGraph[Parties]":
        """The graph of all states at the beginning of a round. A decided state is followed by itself."""
        graph: nx.DiGraph[Parties] = nx.DiGraph()
        for state in self.phases:
            if self._begins_round(state):
                graph.add_edges_from((state, after) for after in self._find_states_after_round(state))
        return graph

    def _begins_round(self, state: Parties) -> bool:
        return self.is_decided(state) or self._find_current_phase(state) % 2 == 0

    def _find_states_after_round(self, state: Parties) -> set[Parties]:
        """Return the states with which the next round can begin, which are at most two phases away."""
        reached = {successor for after in self.phases[state] for successor in after}
        ends = set()
        for successor in reached:
            if self._begins_round(successor):
                ends.add(successor)
            else:
                two_phases_later = {last for after in self.phases[successor] for last in after}
                for last in two_phases_later:
                    ends.add(last)
        return ends

    def values(self, state: Parties) -> set[Value]:
        """Return all values that parties can still decide in the runs from a state. With two values it is bivalent."""
        reached = {state, *nx.descendants(self.rounds, state)}
        parties = chain.from_iterable(reached)
        return {value for party in parties for value in party.decisions}

    def endless(self, state: Parties) -> list[Parties] | None:
        """Return the states of an infinite run in which some party never decides; None if there is no such run.

        The list has the states at the beginning of each phase. Its last state is one of the earlier states, so that the
        run can repeat the part between them forever. The adversary can force this run, whatever the coins show.
        """
        stalling = self._find_stalling_states()
        if state not in stalling:
            return None
        path = [state]
        while len(set(path)) == len(path):
            successors: set[Parties] = set()
            for after in self.phases[path[-1]]:
                if stalling.issuperset(after):
                    successors.update(after)
            # Prefer a state that closes the cycle. Ties are broken by the text of the state.
            path.append(min(successors, key=lambda successor: (successor not in path, repr(successor))))
        return path

    def path(self, start: Parties, state: Parties) -> list[Parties]:
        """Return the states at the beginning of each phase on a shortest way to a state."""
        path: list[Parties] = nx.shortest_path(self._build_phase_graph(), start, state)
        return path

    def choices(self, path: Sequence[Parties]) -> list[Choice | Coin]:
        """Return the events of a run with these states at the beginning of each phase.

        The path begins with the initial state for the first entry of `inputs`.
        """
        events: list[Choice | Coin] = [Choice(node, START, None) for node in range(len(path[0]))]
        state = self._start_parties(self.inputs[0])
        for number, after in enumerate(path[1:]):
            messages = self._collect_messages(state)
            options, coins, state = next(self._find_ways(state, after))
            # All states look like the first round, so messages and coins must get their true rounds back.
            past_rounds = number // 2
            for node, option in enumerate(options):
                for sender in option.heard:
                    message = self.protocol.renumbered(messages[sender], -past_rounds)
                    if sender != node or not self.prompt:
                        events.append(Choice(node, sender, message))
                events += [
                    coin._replace(key=coin.key + past_rounds) if isinstance(coin.key, int) else coin
                    for coin in coins[node]
                ]
        return events

    def _find_ways(
        self, state: Parties, after: Parties
    ) -> Iterator[tuple[tuple[_Option, ...], list[tuple[Coin, ...]], Parties]]:
        """Yield the options and the coins that lead to a state that counts as `after`, and this state."""
        for options in self._list_choices(state):
            for coins, then in self._list_coin_results(options):
                if self._sort_if_alike(then) == after:
                    yield options, coins, then

    def _list_coin_results(
        self, options: tuple[_Option, ...]
    ) -> Iterator[tuple[list[tuple[Coin, ...]], Parties]]:
        """Return the coins of each party and the next state, for each result of the coin flips."""
        for results in product(*(option.results for option in options)):
            parties = [party for _, _, party in results]
            yield [coins for _, coins, _ in results], self._rewind_to_first_round(parties)

    def _find_stalling_states(self) -> set[Parties]:
        """Return the states from which the adversary can prevent that all parties decide, whatever the coins show."""
        stalling = {state for state in self.phases if not self.is_decided(state)}

        def can_keep_stalling(state: Parties) -> bool:
            return any(stalling.issuperset(after) for after in self.phases[state])

        while True:
            still_stalling = set(filter(can_keep_stalling, stalling))
            if still_stalling == stalling:
                return stalling
            stalling = still_stalling

    def expected_rounds(self) -> dict[Parties, float]:
        """Return the largest expected number of rounds until all have decided, from each state.

        It is infinite if the adversary can reach a state from which it can prevent the decision forever.
        """
        endless = self._find_stalling_states()
        graph = self._build_phase_graph()
        for state in [*endless]:
            endless |= nx.ancestors(graph, state)

        undecided = [state for state in self.phases if not self.is_decided(state)]
        states = [state for state in undecided if state not in endless]
        index_of = {state: number for number, state in enumerate(states)}
        # A round is counted in the state with which it begins.
        costs = np.array([float(self._begins_round(state)) for state in states])
        # Each state has a matrix with one row for each choice, which has the probabilities of the next states.
        transitions = [np.zeros((len(self.phases[state]), len(states))) for state in states]
        for state, choices in zip(states, transitions, strict=True):
            for row, after in zip(choices, self.phases[state], strict=True):
                for successor, chance in after.items():
                    if successor in index_of:
                        row[index_of[successor]] += chance

        # Every policy ends with probability 1, because the adversary cannot stall from any of these states.
        expected = _iterate_policies(transitions, costs)

        rounds = dict.fromkeys(self.phases, 0.0) | dict.fromkeys(endless, inf)
        return rounds | dict(zip(states, expected, strict=True))

    def _build_phase_graph(self) -> "nx.DiGraph[Parties]":
        """Return the graph of the states at the beginning of each phase."""
        graph: nx.DiGraph[Parties] = nx.DiGraph()
        for state, choices in self.phases.items():
            graph.add_edges_from((state, successor) for after in choices for successor in after)
        return graph


def _iterate_policies(transitions: Sequence[NDArray[np.float64]], costs: NDArray[np.float64]) -> list[float]:
    """Return the largest expected total cost from each state, by policy iteration. A policy is a choice for each state.

    `transitions` has a matrix of probabilities for each state, (choices, states). `costs` has the cost of a visit.
    """
    policy = np.zeros(len(transitions), dtype=np.intp)
    while True:
        step = np.array([choices[choice] for choices, choice in zip(transitions, policy, strict=True)])
        totals = np.linalg.solve(np.eye(len(transitions)) - step, costs)
        improved_policy = policy.copy()
        for number, choices in enumerate(transitions):
            total_by_choice = choices @ totals
            # Another choice must be better by more than a rounding error.
            if total_by_choice.max() > total_by_choice[policy[number]] * (1 + 1e-9) + 1e-12:
                improved_policy[number] = total_by_choice.argmax()
        if np.array_equal(improved_policy, policy):
            largest_totals: list[float] = totals.tolist()
            return largest_totals
        policy = improved_policy
