"""The gains of an honest control, averaged over the same agents as those of a run whose traitors have moved.

A society that corrupts agents during a run has other honest agents than its control run, in which the traitors have no
conduct to pass on. The plain difference of the two means would then show who has moved, and not what the lies did.
"""

from collections.abc import Collection, Mapping

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...models.deals.party_gains import decode_gains, read_traitors, sum_gains_by_group
from ...models.society.moves import mark_runs_with_moves
from .gain_changes import find_change

__all__ = ["compute_shifts"]


def compute_shifts(
    runs: pd.DataFrame,
    pairs: tuple[NDArray[np.intp], NDArray[np.intp]],
    headers: Mapping[int, str],
    node_gains: Mapping[int, str],
    runs_with_turnover: Collection[int],
) -> pd.DataFrame:
    """Return what must be added to the differences of some pairs, so that both runs have the liars' groups.

    `pairs` has the positions of the treated runs and of their partners, or -1. The two mappings have the stored texts
    by the number of the run. The result has the labels of the treated runs that need a shift. The shift is NaN if the
    honest run has further traitors, or if agents have joined or left, because the texts cover only the initial ones.
    """
    has_moves = mark_runs_with_moves(runs).to_numpy()
    numbers = runs["run"].to_numpy()
    shifts = {}
    for treated, partner in zip(*pairs, strict=True):
        is_reversed = int(numbers[treated]) in node_gains  # the liars are in the baseline
        lying, honest = (partner, treated) if is_reversed else (treated, partner)
        run, control = int(numbers[lying]), int(numbers[honest])
        is_honest_control = control in node_gains and run not in node_gains
        if partner < 0 or not is_honest_control:
            continue
        if not (has_moves[lying] and run in headers):
            continue
        traitors, of_control = read_traitors(headers[run]), read_traitors(headers[control])
        if traitors != of_control:
            means = _average_by_side(node_gains[control], traitors)
            is_closed = run not in runs_with_turnover and control not in runs_with_turnover
            are_comparable = is_closed and set(of_control) <= set(traitors)
            columns = _shift_columns(runs, (lying, honest), means, are_comparable)
            sign = -1 if is_reversed else 1
            shifts[runs.index[treated]] = {name: sign * shift for name, shift in columns.items()}
    return pd.DataFrame.from_dict(shifts, orient="index")


def _average_by_side(text: str, traitors: list[int]) -> dict[str, float]:
    """Return the mean gains of a run by column, as if these nodes were its traitors."""
    stored = decode_gains(text)
    if max(traitors, default=0) >= len(stored.numbers):  # the two runs have different networks
        return {}
    totals = sum_gains_by_group(stored.numbers, stored.members, traitors)
    sizes = sum_gains_by_group(np.ones(len(stored.numbers)), stored.members, traitors)

    means = {}
    with np.errstate(all="ignore"):  # a group without members has no mean
        for side, gain in enumerate(("honest_gain", "traitor_gain")):
            means[gain] = float(totals[side].sum() / sizes[side].sum())
            for index, group in enumerate(stored.groups):
                means[f"{gain}_{group}"] = float(totals[side, index] / sizes[side, index])
    return means


def _shift_columns(
    runs: pd.DataFrame, pair: tuple[int, int], means: Mapping[str, float], are_comparable: bool
) -> dict[str, float]:
    """Return the shifts of one pair. Among the same agents, a change differs by as much as its gain."""
    treated, partner = pair
    shifts = {}
    for gain, mean in means.items():
        if gain not in runs:
            continue
        difference = runs[gain].iloc[treated] - mean if are_comparable else np.nan
        for name in filter(None, (gain, find_change(runs, gain))):
            shifts[name] = difference - (runs[name].iloc[treated] - runs[name].iloc[partner])
    return shifts
