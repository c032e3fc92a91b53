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
from ...core.graph_types import DiGraphOf
from ..messages.simulation import START, Choice, Coin
from .reactions import Reaction, reactions
from .search import Budget

__all__ = ["Party", "RoundGraph", "has_rounds"]


class Party(NamedTuple):
    """A party between two phases: its state, its decisions, and its messages that others can still hear."""

    state: State
    decisions: tuple[Value, ...] = ()
    sent: tuple[Message, ...] = ()


Parties = tuple[Party, ...]  # a state of the graph


class _CoinResult(NamedTuple):
    """One way in which the coins of a party can fall in a phase, with its probability and the party afterwards."""

    chance: float
    coins: tuple[Coin, ...]
    party: Party


class _Option(NamedTuple):
    """One choice of the adversary for one party in a phase: the senders that it hears, in order, and the results."""

    heard: tuple[int, ...]
    results: tuple[_CoinResult, ...]


def _apply_reaction(party: Party, reaction: Reaction) -> Party:
    """Return the party after a reaction of its machine: with the new state, decisions and messages."""
    decided = tuple(effect.value for effect in reaction.effects if isinstance(effect, Decide))
    sent = tuple(effect.message for effect in reaction.effects if isinstance(effect, Send))
    return Party(reaction.state, party.decisions + decided, (*party.sent, *sent))


def _build_idle_option(party: Party) -> _Option:
    """Return the option in which a party hears nobody and stays as it is."""
    return _Option(heard=(), results=(_CoinResult(chance=1.0, coins=(), party=party),))


def has_rounds(protocol: Protocol) -> bool:
    """Return whether a protocol can be explored phase by phase."""
    return type(protocol).phase is not Protocol.phase  # its class overrides the method `phase`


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
    # `_numbers` gives each distinct `Party` a number. `_next` is a cache, which maps the numbers of all parties after a
    # phase to the next state.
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
                next_states = self._compute_next_states(options)
                distinct.setdefault(frozenset(next_states.items()), next_states)
            self.phases[state] = list(distinct.values())
            waiting += self._list_successors(state)

    # States -----------------------------------------------------------------------------------------

    def initial(self, inputs: tuple[Value, ...]) -> Parties:
        """Return the state after all parties have started."""
        return self._sort_if_alike(self._start_parties(inputs))

    def _start_parties(self, inputs: tuple[Value, ...]) -> Parties:
        parties = []
        for machine in self._create_machines(inputs):
            (reaction,) = reactions(machine, None, START, prompt=False)
            parties.append(_apply_reaction(Party(state=None), reaction))
        return self._rewind_to_first_round(parties)

    def is_decided(self, state: Parties) -> bool:
        """Return whether all parties have decided."""
        return all(party.decisions for party in state)

    def is_over(self, state: Parties) -> bool:
        """Return whether nothing can change any more: all parties have decided, or the others wait forever."""
        return self.phases.get(state) == [{state: 1.0}]  # the only choice leads back to the same state

    def _list_successors(self, state: Parties) -> list[Parties]:
        """Return the states that can follow after one phase, for all choices of the adversary."""
        return [successor for next_states in self.phases[state] for successor in next_states]

    def _create_machines(self, inputs: Sequence[Value]) -> list[Machine]:
        n = len(inputs)
        return [self.protocol.machine(Seat(node, n, self.f, value)) for node, value in enumerate(inputs)]

    def _sort_if_alike(self, state: Parties) -> Parties:
        return tuple(sorted(state, key=repr)) if self.alike else state

    def _rewind_to_first_round(self, parties: Sequence[Party]) -> Parties:
        """Return the state without old messages, and as if its round were the first."""
        phases = self._list_undecided_phases(parties)
        if not phases:  # no undecided party has sent a message, so only the decisions matter
            return tuple(Party(None, party.decisions) for party in parties)

        # Round r has the phases 2r and 2r + 1, and the first round is r = 1.
        current_phase = max(phases)
        past_rounds = (current_phase - 2) // 2
        # This function subtracts a number from all round numbers in a machine's state or in a message.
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
        # The parties have already started, so any input will do for their machines.
        machines = self._create_machines([0] * len(state))
        messages = self._collect_messages(state)
        options = [self._list_options(machines[node], party, messages) for node, party in enumerate(state)]
        if not alike:
            return product(*options)
        # Equal parties form a group. It only matters how often each option occurs within a group.
        selections_by_group = [
            combinations_with_replacement(options[state.index(party)], group_size)
            for party, group_size in Counter(state).items()
        ]
        return (tuple(chain(*selections)) for selections in product(*selections_by_group))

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
        options: dict[Any, _Option] = {}  # by the probabilities and the parties in their results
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
                    _CoinResult(reaction.chance, reaction.coins, _apply_reaction(party, reaction))
                    for reaction in possible_reactions
                )
                without_coins = tuple((result.chance, result.party) for result in results)
                options.setdefault(without_coins, _Option((*heard, sender), results))

        if not options:  # too few messages are left, so that the party waits forever
            return [_build_idle_option(party)]
        return list(options.values())

    def _compute_next_states(self, options: tuple[_Option, ...]) -> dict[Parties, float]:
        """Return the next states and their probabilities for one choice of the adversary."""
        # Each party is replaced by its number, because numbers are much faster to compare. In `setdefault`, a party
        # that has not occurred before gets the next free number.
        numbers = self._numbers
        results_by_party = [
            [(chance, numbers.setdefault(party, len(numbers))) for chance, _, party in option.results]
            for option in options
        ]

        # The parties flip their coins independently, so the probabilities of their results multiply.
        chance_of_numbers: dict[tuple[int, ...], float] = {}
        for combination in product(*results_by_party):
            party_numbers = [number for _, number in combination]
            key = tuple(sorted(party_numbers) if self.alike else party_numbers)
            joint_chance = prod([chance for chance, _ in combination])
            chance_of_numbers[key] = chance_of_numbers.get(key, 0.0) + joint_chance

        # Turn the numbers back into states. Different numbers can give the same state, whose probabilities then add up.
        next_states: dict[Parties, float] = {}
        for key, chance in chance_of_numbers.items():
            if key not in self._next:
                party_by_number = list(numbers)
                parties = [party_by_number[number] for number in key]
                self._next[key] = self._sort_if_alike(self._rewind_to_first_round(parties))
            state = self._next[key]
            next_states[state] = next_states.get(state, 0.0) + chance
        return next_states

    # Answers ----------------------------------------------------------------------------------------

    @cached_property
    def rounds(self) -> DiGraphOf[Parties]:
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
        next_round_states = set()
        for successor in set(self._list_successors(state)):
            if self._begins_round(successor):
                next_round_states.add(successor)
            else:
                for two_phases_later in set(self._list_successors(successor)):
                    next_round_states.add(two_phases_later)
        return next_round_states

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
        while len(set(path)) == len(path):  # until a state occurs twice
            successors: set[Parties] = set()
            for next_states in self.phases[path[-1]]:
                if stalling.issuperset(next_states):
                    successors.update(next_states)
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
        for past_phases, target in enumerate(path[1:]):
            messages = self._collect_messages(state)
            options, coins, state = next(self._find_ways(state, target))
            # All states look like the first round, so messages and coins must get their true rounds back.
            past_rounds = past_phases // 2
            for node, option in enumerate(options):
                for sender in option.heard:
                    message = self.protocol.renumbered(messages[sender], -past_rounds)
                    if sender != node or not self.prompt:
                        events.append(Choice(node, sender, message))
                # If the key of a coin is an integer, it is the number of the round.
                events += [
                    coin._replace(key=coin.key + past_rounds) if isinstance(coin.key, int) else coin
                    for coin in coins[node]
                ]
        return events

    def _find_ways(
        self, state: Parties, target: Parties
    ) -> Iterator[tuple[tuple[_Option, ...], list[tuple[Coin, ...]], Parties]]:
        """Yield the ways from `state` to `target` in one phase: the options, the coins, and the state that is reached.

        If parties are `alike`, the state that is reached can have the parties of `target` in another order.
        """
        for options in self._list_choices(state):
            # Try each result of the coin flips of all parties.
            for results in product(*(option.results for option in options)):
                reached = self._rewind_to_first_round([result.party for result in results])
                if self._sort_if_alike(reached) == target:
                    yield options, [result.coins for result in results], reached

    def _find_stalling_states(self) -> set[Parties]:
        """Return the states from which the adversary can prevent that all parties decide, whatever the coins show."""
        stalling = {state for state in self.phases if not self.is_decided(state)}

        def can_keep_stalling(state: Parties) -> bool:
            return any(stalling.issuperset(next_states) for next_states in self.phases[state])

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
        # A round is counted in the state with which it begins.
        costs = np.array([float(self._begins_round(state)) for state in states])
        transitions = self._build_transition_matrices(states)

        # Every policy ends with probability 1, because the adversary cannot stall from any of these states.
        expected = _iterate_policies(transitions, costs)

        rounds = dict.fromkeys(self.phases, 0.0)  # this value remains if all parties have decided
        rounds.update(dict.fromkeys(endless, inf))
        rounds.update(zip(states, expected, strict=True))
        return rounds

    def _build_transition_matrices(self, states: Sequence[Parties]) -> list[NDArray[np.float64]]:
        """Return a matrix for each of these states, with the probability that a choice (row) leads to a state (column).

        Successors that are not among `states` are left out.
        """
        column_of_state = {state: column for column, state in enumerate(states)}
        matrices = []
        for state in states:
            matrix = np.zeros((len(self.phases[state]), len(states)))
            for row, next_states in enumerate(self.phases[state]):
                for successor, chance in next_states.items():
                    if successor in column_of_state:
                        matrix[row, column_of_state[successor]] += chance
            matrices.append(matrix)
        return matrices

    def _build_phase_graph(self) -> DiGraphOf[Parties]:
        """Return the graph of the states at the beginning of each phase."""
        graph: nx.DiGraph[Parties] = nx.DiGraph()
        for state in self.phases:
            graph.add_edges_from((state, successor) for successor in self._list_successors(state))
        return graph


def _iterate_policies(transitions: Sequence[NDArray[np.float64]], costs: NDArray[np.float64]) -> list[float]:
    """Return the largest expected total cost from each state, by policy iteration. A policy is a choice for each state.

    `transitions` has a matrix of probabilities for each state, (choices, states). `costs` has the cost of a visit.
    """
    policy = np.zeros(len(transitions), dtype=np.intp)
    while True:
        # Under a fixed policy with the transition matrix P, the expected totals solve totals = costs + P @ totals.
        policy_matrix = np.array([matrix[choice] for matrix, choice in zip(transitions, policy, strict=True)])
        totals = np.linalg.solve(np.eye(len(transitions)) - policy_matrix, costs)
        improved_policy = policy.copy()
        for number, matrix in enumerate(transitions):
            total_by_choice = matrix @ totals
            # Another choice must be better by more than a rounding error.
            if total_by_choice.max() > total_by_choice[policy[number]] * (1 + 1e-9) + 1e-12:
                improved_policy[number] = total_by_choice.argmax()
        if np.array_equal(improved_policy, policy):
            largest_totals: list[float] = totals.tolist()
            return largest_totals
        policy = improved_policy
