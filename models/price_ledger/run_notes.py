"""Notes on runs of `price-ledger` that have turned out to be slow."""

import os
from collections.abc import Collection
from logging import getLogger

import numpy as np

from ...core.cautions import Caution, CautionKind
from ...core.compiled import QUIET, is_enabled
from ..dissemination.history import History
from ..records import Detail
from .scenario import PriceLedgerScenario

__all__ = ["count_slow_seconds", "describe_noisy_ending"]

_MAX_SECONDS_WITHOUT_NOTE = 5.0

_slow_seconds = 0.0  # of all runs of this process
_MIN_ROUNDS_TO_SEE_NOISE = 200


def count_slow_seconds(seconds: float, scenario: PriceLedgerScenario, record: Collection[Detail]) -> None:
    """Add the time of a round in which the servers acted one by one, and log one note when the sum becomes large."""
    global _slow_seconds
    if _slow_seconds > _MAX_SECONDS_WITHOUT_NOTE:
        return
    _slow_seconds += seconds
    if _slow_seconds <= _MAX_SECONDS_WITHOUT_NOTE or QUIET in os.environ:
        return

    cause = _describe_slow_setting(scenario, record)
    if cause:
        advice = f"the cause is {cause}; try fewer servers, pairs or replicates first"
    elif not is_enabled():
        advice = "with the compiled loops of the extra `fast`, these settings can run many times as fast"
    else:
        _slow_seconds = 0.0  # the user has asked for single steps, or the compilation would take longer
        return
    getLogger(__name__).warning(
        "speed: the servers have acted one by one for %.0f s so far; %s", _slow_seconds, advice
    )


def _describe_slow_setting(scenario: PriceLedgerScenario, record: Collection[Detail]) -> str:
    """Return what keeps a run from using arrays; empty if the compiled loops could play it."""
    parameter = scenario.find_slow_parameter()
    if parameter is not None:
        return f"{parameter}={getattr(scenario, parameter)}"
    if (
        scenario.mechanism.converges
    ):  # run() averages on arrays, even with trajectories or without compiled loops
        return "code that uses the model's steps or agents"
    return "the recording of trajectories" if Detail.TRAJECTORIES in record else ""


def describe_noisy_ending(scenario: PriceLedgerScenario, history: History) -> list[Caution]:
    """Return a caution if `max_steps` has ended a run whose opinions only fluctuate."""
    is_cut = history.ending is None and history.clock == scenario.max_steps
    if not (is_cut and scenario.mechanism.converges) or history.clock < _MIN_ROUNDS_TO_SEE_NOISE:
        return []

    # opinions that converge slowly need more rounds; their movements shrink, and rarely grow again
    *_, earlier, latest = np.array_split([tally.movement for tally in history.tallies], 4)
    is_shrinking = latest.sum() < 0.85 * earlier.sum()
    is_steady = np.count_nonzero(latest[1:] > 1.01 * latest[:-1]) < len(latest) / 4
    if is_shrinking or is_steady:
        return []
    return [
        Caution(
            f"max_steps: the opinions kept fluctuating, so the run used all {history.clock:,} rounds; they may "
            "never come to rest, so check in a plot over the steps that the error has levelled off",
            CautionKind.CUT_RUNS,
            subject="max_steps",
        )
    ]
