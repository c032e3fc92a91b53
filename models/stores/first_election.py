"""The distortion of latencies under ``raft(initial_election=true)``, where the first commands wait for a leader."""

from collections.abc import Collection, Iterable, Sequence
from math import inf

lazy import pandas as pd

from ...agents.stores.protocols.raft import Raft
from ..declarations import Distortion
from ..scenario import Scenario
from .scenario import StoreScenario

__all__ = ["find_election_distortion"]

# A percentile measures the election if more than this share of the commands waits for it.
_SHARE_BY_PERCENTILE = {"latency_median": 0.4, "latency_p95": 0.05, "latency_p99": 0.01, "latency_max": 0}
_MEANS = ("latency", "throughput")
_MIN_PART_OF_MEAN = 0.1  # the election distorts a mean latency if it makes up at least this part of it
_USUAL_WARMUP = 100
_STEPS_PER_WARMUP = 10  # with a lower limit, a run can miss the steps that the warm-up takes


def find_election_distortion(
    runs: pd.DataFrame, scenarios: Iterable[Scenario], names: Collection[str]
) -> Distortion | None:
    """Return the distortion if the election decides a percentile among the results `names`, or affects a comparison.

    `scenarios` has the settings of the runs. It is read only if a result could be affected.
    """
    candidates = [name for name in names if name in (*_SHARE_BY_PERCENTILE, *_MEANS)]
    if not candidates:
        return None
    stores = [scenario for scenario in scenarios if isinstance(scenario, StoreScenario)]
    early = [store for store in stores if store.warmup < _read_patience(store)]
    if "warmup" in runs.columns:  # whoever types warmup=0 wants to measure the election
        early = [store for store in early if store.warmup > 0]
    if not early:
        return None

    waiting_share = max(map(_estimate_waiting_share, early))
    affected = [name for name in candidates if waiting_share > _SHARE_BY_PERCENTILE.get(name, 1)]

    # The same election in all settings would only shift the means.
    elections = {(str(store.protocol), str(store.network), _estimate_mean_wait(store)) for store in stores}
    is_noticeable = max(map(_estimate_mean_wait, early)) >= _MIN_PART_OF_MEAN * runs["latency"].median()
    if len(elections) > 1 and is_noticeable:
        affected += [name for name in candidates if name in _MEANS]
    if not affected:
        return None

    return Distortion("the wait for Raft's first election", affected, _suggest_warmup(early))


def _suggest_warmup(stores: Sequence[StoreScenario]) -> str:
    """Return the advice to delay the clients, together with the limits and faults that would then come too early."""
    warmup = max(_USUAL_WARMUP, 3 * max(map(_read_patience, stores)))
    delayed = []
    if any((store.max_steps or inf) < _STEPS_PER_WARMUP * warmup for store in stores):
        delayed.append("max_steps")
    if any(store.traitors for store in stores):
        delayed.append("the times of any faults")

    fix = f"to start the clients after it, set warmup={warmup}"
    return f"{fix}, and add as much to {' and '.join(delayed)}" if delayed else fix


def _read_patience(scenario: StoreScenario) -> int:
    """Return the least number of rounds before the first election; 0 if the protocol begins without one."""
    protocol = scenario.protocol
    return protocol.patience if isinstance(protocol, Raft) and protocol.initial_election else 0


def _estimate_waiting_share(scenario: StoreScenario) -> float:
    """Return the share of the commands that are sent before the first election."""
    if scenario.rate is None:  # each client sends one command, and waits for its answer
        return 1 / scenario.commands
    sent = scenario.rate * (_read_patience(scenario) - scenario.warmup)
    return min(1, sent / (scenario.clients * scenario.commands))


def _estimate_mean_wait(scenario: StoreScenario) -> float:
    """Return roughly how many rounds the election adds to the mean latency."""
    wait = max(0, _read_patience(scenario) - scenario.warmup)
    return _estimate_waiting_share(scenario) * wait
