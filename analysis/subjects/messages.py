"""Message protocols: proven and observed thresholds, the number of rounds, and the conditions of cost formulas."""

from collections.abc import Sequence
from math import inf, nan
from typing import Any, NamedTuple

import numpy as np
from pandas import DataFrame, Series
lazy from scipy.stats import binom

from ...agents.conducts import Conduct
from ...agents.messages.base import Protocol
from ...core.frame_types import BoolSeries, FloatSeries
from ...models.declarations import Theory
from ...models.openings import Opening
from ...models.openings.bits import Bits
from ..runs.frames import number_groups
from ..runs.sizes import read_network_kinds
from ..theory.bounds import least_parties
from ..theory.connectivity import least_connectivity
from . import prediction
lazy from ..theory.ben_or import LARGEST, best_rounds, random_rounds, worst_rounds

__all__ = [
    "Rounds",
    "is_lockstep",
    "label_complete_network_theory",
    "needed_connectivity",
    "passed_from",
    "proven_bound",
    "rounds",
]

# `proven_bound` checks a proof only for the smallest number of parties and for this large number. If the proof covers
# a protocol's parameters in both cases, it covers them for all numbers in between.
_MANY_PARTIES = 10**6


@prediction(Theory.PROTOCOLS, otherwise=nan)
def proven_bound(
    protocol: Protocol, faulty: int, f: int | str | None = None, conduct: Conduct | None = None
) -> float:
    """Return the smallest number of parties with which a protocol provably tolerates `faulty` faulty parties.

    This number comes from the literature. For protocols that are not in `accord.analysis.theory.bounds`, it is the
    number that the protocol itself declares. It is NaN if no proof covers the parameters of the protocol, or
    the kind of faults of the `conduct`.

    If the protocol is configured for a fixed number `f` of faults, the bound is that for `f`. No number of parties then
    tolerates more faults.

    Examples
    --------
    >>> from accord.agents.messages.protocols.bracha import Bracha
    >>> proven_bound(Bracha(), 2), proven_bound(Bracha(deliver=1), 2)
    (7.0, nan)
    >>> proven_bound(Bracha(), 0, f=1), proven_bound(Bracha(), 2, f=1)
    (4.0, nan)
    """
    if faulty and isinstance(conduct, Conduct) and conduct.faults > protocol.faults:
        return nan
    if not isinstance(f, str | None):
        return nan if faulty > f else proven_bound(protocol, f)
    least = least_parties(str(protocol), faulty)
    if least is None:
        least = protocol.least(faulty)
    is_unproven = any(protocol.unproven(n, faulty) for n in (least, _MANY_PARTIES))
    return nan if is_unproven else float(least)


@prediction(Theory.PROTOCOLS, otherwise=nan)
def needed_connectivity(protocol: Protocol, faulty: int, f: int | str | None = None) -> float:
    """Return the vertex connectivity that is sufficient if `faulty` of the parties that relay messages are faulty.

    With a fixed `f`, it is the connectivity for `f`. It is NaN if there are more faulty parties than that.

    >>> from accord.agents.messages.protocols.bracha import Bracha
    >>> needed_connectivity(Bracha(), 2)
    5.0
    """
    if not isinstance(f, str | None):
        return nan if faulty > f else needed_connectivity(protocol, f)
    return float(least_connectivity(faulty, liars=protocol.relays_can_lie))


def passed_from(table: DataFrame, by: Sequence[str], size: str, failures: FloatSeries) -> FloatSeries:
    """Return for each row the smallest tested size in its group from which no row had failures; NaN if there is none.

    A row whose `failures` are missing did not test its size.

    >>> table = DataFrame({"protocol": "bracha", "nodes": [3, 4, 5, 6]})
    >>> passed_from(table, ["protocol"], "nodes", Series([0, 0.1, nan, 0])).tolist()
    [6.0, 6.0, 6.0, 6.0]
    """
    groups = number_groups(table, by)
    sizes = table[size].astype(float)
    failed_sizes = sizes.where(failures > 0)  # NaN in the other rows
    # For each row, the largest size that failed in its group, or -inf if none did.
    largest_failed_size = failed_sizes.groupby(groups).transform("max").fillna(-inf)
    is_pass_after_last_failure = (failures == 0) & (sizes > largest_failed_size)
    return sizes.where(is_pass_after_last_failure).groupby(groups).transform("min")


def is_lockstep(runs: DataFrame, **settings: Any) -> BoolSeries:
    """Mark the runs with these settings in which each message takes one round, as the formulas of costs assume."""
    assumed = Series({"channel": "constant", "scheduler": "earliest", "pace": 1, "relay": False, **settings})
    columns = assumed.index.intersection(runs.columns)
    has_assumed_settings = runs[columns].eq(assumed[columns]).all(axis=1)
    return has_assumed_settings & (read_network_kinds(runs) == "complete")


def label_complete_network_theory(label: str, runs: DataFrame) -> str:
    r"""Return the label of a line that holds on complete networks. It says so if some runs have another network.

    >>> label_complete_network_theory("Formula", DataFrame({"network": ["complete(n=4)", "ring(n=4)"]}))
    'Formula\non a complete network'
    """
    if "network" not in runs.columns or (read_network_kinds(runs) == "complete").all():
        return label
    return f"{label}\non a complete network"


class Rounds(NamedTuple):
    """Mean numbers of rounds until all parties have decided. They depend on which messages each party receives in time.

    Parameters
    ----------
    best
        Mean if each party receives the messages that end the run soonest.
    chance
        Mean if each party receives random messages.
    worst
        Mean if an adversary chooses the messages that each party receives. It must choose them before the parties toss
        the coins of the round.
    worst_seeing_coins
        Mean if the adversary sees the coin of each party before it chooses the messages of the next party.
    """

    best: float = nan
    chance: float = nan
    worst: float = nan
    worst_seeing_coins: float = nan


@prediction(Theory.PROTOCOLS, otherwise=Rounds())
def rounds(protocol: Protocol, nodes: int, f: int | None, initial: Opening) -> Rounds:
    """Return the mean numbers of rounds of Ben-Or's consensus with random bits as inputs; NaN in other cases.

    With more than 50 parties, the worst cases are NaN, because they cannot be computed precisely. `f` is the number
    of crashes that the protocol is configured to tolerate, or None if it is unknown.

    Examples
    --------
    >>> from accord.agents.messages.protocols.ben_or import BenOr
    >>> round(rounds(BenOr(), 5, 2, Bits()).worst, 6)
    16.0
    """
    if str(protocol) != "ben-or" or not isinstance(initial, Bits):
        return Rounds()
    if f is None or isinstance(f, str) or not nodes > 2 * f:
        return Rounds()

    n, f = int(nodes), int(f)
    # Each of these arrays has an element for each number of parties with the input 1, from 0 to n.
    probabilities = binom.pmf(np.arange(n + 1), n, initial.p)
    rounds_by_field = {"best": best_rounds(n), "chance": random_rounds(n, f)}
    if n <= LARGEST:
        rounds_by_field["worst"] = worst_rounds(n, f)
        rounds_by_field["worst_seeing_coins"] = worst_rounds(n, f, sees_coins=True)
    means = {field: float(probabilities @ mean_rounds) for field, mean_rounds in rounds_by_field.items()}
    return Rounds(**means)
