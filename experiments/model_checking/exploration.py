"""Exploration: what the explorer found out about a protocol or a lock, for one or several vectors of inputs."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import inf, isfinite

import networkx as nx

from ...agents.messages.machine import Value
from ...core.graph_types import DiGraphOf
from ...core.printing import escape_unprintable_text
from ...models.catalogue.generals import Generals

__all__ = ["Answer", "Exploration"]

_LIVE = "termination"
# of answers for several inputs, the first one counts
_ORDER = ("violated", "infinite run", "incomplete", "proved")
_SHOWN = 4  # largest number of vectors of inputs in a text


@dataclass(frozen=True)
class Answer:
    """What the explorer found out about one property.

    Parameters
    ----------
    result
        "proved" (it holds in every schedule), "violated" (there is a counterexample), "infinite run" (an honest party
        may never decide, although every message arrives, or a thread may wait forever while others enter) or
        "incomplete" (the budget ended first).
    run
        The finished run of the model `Generals` that shows the failure; None if there is none. `write_run` saves it.
    operations
        For a lock, the operations that lead to the failure.
    repeated
        For an infinite run of a lock, the operations that then repeat forever.
    promised
        Whether the protocol or lock promises the property.
    inputs
        The inputs with which the property fails.
    """

    result: str
    run: Generals | None = None
    operations: tuple[str, ...] = ()
    repeated: tuple[str, ...] = ()
    promised: bool = True
    inputs: tuple[Value, ...] = ()

    @property
    def events(self) -> int:
        """Number of events that lead to the failure: starts, timers, crashes, messages, and operations of a lock."""
        schedule = None if self.run is None else self.run.schedule
        return len(self.operations) if schedule is None else len(schedule)


@escape_unprintable_text
@dataclass(frozen=True)
class Exploration(Mapping[str, Answer]):
    """The answers for all explored properties, by name.

    Parameters
    ----------
    answers
        The answer for each property.
    states
        Number of visited states.
    stopped
        The budget that ended the search, "states" or "seconds"; empty if it did not end early.
    expected_states
        Estimated number of all states. It is exact if all states were visited, and inf if it cannot be estimated.
    decisions
        The values that parties decided in any visited state. If a complete exploration of one vector of inputs has two
        values, these inputs are *bivalent*: the schedule determines the decision.
    expected_rounds
        The expected number of rounds until all decide, under the worst scheduler; inf if it can prevent this forever.
        None if the protocol was not explored by rounds.
    graph
        A function that returns the graph of the visited states; see `models.exploration.graph`.
    inputs
        All explored vectors of inputs; empty for locks.
    all_inputs
        Whether these are all vectors of 0 and 1.
    conditions
        The conditions under which the answers hold, apart from the inputs: the numbers of parties and faults.
    """

    answers: Mapping[str, Answer]
    states: int
    stopped: str = ""
    expected_states: float = inf
    decisions: frozenset[Value] = frozenset()
    expected_rounds: float | None = None
    graph: Callable[[], DiGraphOf[int]] = field(default=nx.DiGraph, repr=False, compare=False)
    inputs: tuple[tuple[Value, ...], ...] = ()
    all_inputs: bool = False
    conditions: str = ""

    @classmethod
    def joined(cls, parts: Sequence[Exploration], *, all_inputs: bool) -> Exploration:
        """Return the answers for several vectors of inputs. A property that fails has its shortest counterexample."""
        if len(parts) == 1:
            return replace(parts[0], all_inputs=all_inputs)
        answers = {
            name: min(
                (part[name] for part in parts),
                key=lambda answer: (_ORDER.index(answer.result), answer.events),
            )
            for name in parts[0]
        }
        rounds = [part.expected_rounds for part in parts if part.expected_rounds is not None]
        return cls(
            answers,
            sum(part.states for part in parts),
            next((part.stopped for part in parts if part.stopped), ""),
            sum(part.expected_states for part in parts),
            frozenset().union(*(part.decisions for part in parts)),
            max(rounds) if rounds else None,
            lambda: nx.DiGraph(nx.disjoint_union_all([part.graph() for part in parts])),
            tuple(vector for part in parts for vector in part.inputs),
            all_inputs,
            parts[0].conditions,
        )

    def __getitem__(self, name: str) -> Answer:
        return self.answers[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self.answers)

    def __len__(self) -> int:
        return len(self.answers)

    @property
    def is_partially_correct(self) -> bool:
        """Whether all explored safety properties are proved: every decision is correct."""
        return all(answer.result == "proved" for name, answer in self.items() if name != _LIVE)

    @property
    def is_totally_correct(self) -> bool:
        """Whether all explored properties that are promised are proved. Then every run decides, and correctly."""
        return all(answer.result == "proved" for answer in self.values() if answer.promised)

    def __str__(self) -> str:
        size = f"{self.states:,}"
        if self.stopped:
            likely = f"about {self.expected_states:,.0f}" if isfinite(self.expected_states) else "many more"
            size += f", and {likely} in total; the budget of {self.stopped} ended the search"
        lines = {"conditions": self.conditions} if self.conditions else {}
        lines["states"] = size
        for name, answer in self.items():
            text = answer.result
            if answer.result == "violated" and answer.events:
                text += " after 1 event" if answer.events == 1 else f" after {answer.events} events"
            if self.inputs:
                text += f" for {_format_inputs([answer.inputs]) if answer.inputs else self._explored}"
            if not answer.promised:
                text += " (not promised)"
            lines[name] = text
        if self.decisions:
            values = " or ".join(f"{value:g}" for value in sorted(self.decisions))
            is_bivalent = len(self.decisions) > 1 and len(self.inputs) == 1
            if is_bivalent:
                values += ", depending on the schedule"
            lines["decisions"] = values
        if self.expected_rounds is not None:
            lines["rounds"] = f"{self.expected_rounds:.6g} expected under the worst scheduler"
        return "\n".join(f"{name:<14} {text}" for name, text in lines.items())

    @property
    def _explored(self) -> str:
        return "all inputs" if self.all_inputs else _format_inputs(self.inputs)


def _format_inputs(vectors: Sequence[Sequence[Value]]) -> str:
    """Return vectors of inputs as a text.

    >>> _format_inputs([(0, 1, 1), (0, 0, 0)])
    'the inputs 0,1,1 and 0,0,0'
    """
    shown = [",".join(f"{value:g}" for value in vector) for vector in vectors[:_SHOWN]]
    more = len(vectors) - len(shown)
    return f"the inputs {' and '.join(shown)}" + (f" and {more} others" if more else "")
