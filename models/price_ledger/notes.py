"""Notes on the settings of `price-ledger` that are valid, but easily misunderstood or slow."""

import os
from collections.abc import Iterator, Sequence
from logging import getLogger
from typing import Protocol

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.misreport import Misreport
from ...agents.mechanisms import Mechanism
from ...agents.party.parts import Agents
from ...core.compiled import QUIET, is_enabled
from ...core.errors import Note
from ..dissemination.history import History
from ..dissemination.lies import USUAL_LIE
from ..dissemination.rest import has_no_plan_for_later_rounds
from ..messages.channels import Channel, Row
from ..networks.built import count_nodes_and_edges
from ..networks.topologies import Topology

__all__ = ["count_slow_seconds", "describe_noisy_ending", "generate_scenario_notes"]

_MAX_SECONDS_WITHOUT_NOTE = 5.0
_MAX_IDLE_STEPS_WITHOUT_NOTE = 50_000  # of all servers in one run, which take about half a second

_slow_seconds = 0.0  # of all runs of this process


class _Settings(Protocol):
    """The part of `PriceLedgerScenario` on which the notes depend."""

    @property
    def mechanism(self) -> Mechanism: ...
    @property
    def conduct(self) -> Conduct: ...
    @property
    def network(self) -> Topology: ...
    @property
    def channel(self) -> Channel: ...
    @property
    def patience(self) -> int: ...
    @property
    def max_steps(self) -> int: ...
    @property
    def has_fast_path(self) -> bool: ...
    @property
    def model_fields_set(self) -> set[str]: ...


def generate_scenario_notes(scenario: _Settings, mechanisms_of_sweep: Sequence[Mechanism]) -> Iterator[str]:
    """Yield the notes on unfair comparisons, slow runs and the end of a run."""
    is_comparison = len({type(mechanism) for mechanism in mechanisms_of_sweep}) > 1
    is_lossy = not Row.of(scenario.channel).reliable()
    if is_comparison and is_lossy and "resends" not in scenario.model_fields_set:
        yield (
            "resends: the built-in mechanisms send votes, proofs and announcements only once, so lost messages "
            "favour any mechanism that repeats itself; for a fair comparison, also try resends=10"
        )

    nodes, _ = count_nodes_and_edges(scenario.network)
    is_waiting_slow = nodes * min(scenario.patience, scenario.max_steps) > _MAX_IDLE_STEPS_WITHOUT_NOTE
    parts: list[Mechanism | Conduct] = [scenario.mechanism, *scenario.conduct.singles]
    for part in parts:  # a sweep may begin without traitors
        if type(part) is Misreport and "factor" not in part.model_fields_set:
            yield (
                "misreport: without a factor, it adds 10 % to the price, whereas the default conduct and forging "
                f"add 50 %; for lies of the same size, use {USUAL_LIE}"
            )
        classes = part.classes if isinstance(part, Agents) else [type(part)]
        for kind in classes:
            if is_waiting_slow and kind.settles is None and not has_no_plan_for_later_rounds(part):
                yield (
                    f"{kind.__name__}: a stalled run waits for patience={scenario.patience} uneventful rounds, "
                    "which is slow at this size; if the class never acts after a wait or by chance, give it "
                    "the attribute settles = True, and otherwise settles = False"
                )


def count_slow_seconds(seconds: float, scenario: _Settings) -> None:
    """Add the time of a round in which the servers acted one by one, and log one note when the sum becomes large."""
    global _slow_seconds
    if _slow_seconds > _MAX_SECONDS_WITHOUT_NOTE:
        return
    _slow_seconds += seconds
    if _slow_seconds <= _MAX_SECONDS_WITHOUT_NOTE or QUIET in os.environ:
        return

    if not scenario.has_fast_path:
        advice = (
            "they do so with step(), signed-median or your own servers, and for votes or proofs with changing lies, a "
            "faulty channel or resends; try fewer servers, pairs or replicates first"
        )
    elif not is_enabled():
        advice = "with the compiled loops of the extra `fast`, these settings can run many times as fast"
    else:
        _slow_seconds = 0.0  # the user has asked for single steps, or the compilation would take longer
        return
    getLogger(__name__).warning(
        "speed: the servers have acted one by one for %.0f s so far; %s", _slow_seconds, advice
    )


def describe_noisy_ending(scenario: _Settings, history: History) -> list[Note]:
    """Return a note if the default of `max_steps` has ended a run whose opinions only fluctuate."""
    is_cut = history.ending is None and history.clock == scenario.max_steps
    if not (is_cut and scenario.mechanism.converges) or "max_steps" in scenario.model_fields_set:
        return []

    # opinions that converge slowly need more rounds; their movements shrink, and rarely grow again
    *_, earlier, latest = np.array_split([tally.movement for tally in history.tallies], 4)
    is_shrinking = latest.sum() < 0.85 * earlier.sum()
    is_steady = np.count_nonzero(latest[1:] > 1.01 * latest[:-1]) < len(latest) / 4
    if is_shrinking or is_steady:
        return []
    return [
        Note(
            f"max_steps: the opinions kept fluctuating, so the run used all {history.clock:,} rounds; if the error "
            "levels off early, a limit such as max_steps=200 saves time"
        )
    ]
