"""Plain and trimmed averaging in compiled loops, for runs with constant lies and a perfect channel.

Each link then holds the previous opinion of its speaker, and the rule of `Rest` reduces to the tests in
`convergence.py`.

Trimming is discontinuous at ties, so every sum has the order in which `Averaging.learn` adds its terms. Each deal has a
row of opinions: first those of the servers, and then the prices of the liars' claims, which never change.
"""

from math import nan

import numpy as np

from ....core.compiled import callable_in_loops, compiled
from ..convergence import ROUNDING, Duration, has_converged, is_creeping
from .layout import MAX_DEGREE_FOR_INSERTION, Places, Servers, Truth, Values
from .tallies import Row, tally_entries

__all__ = ["average_all", "average_opinions", "average_trimmed"]

callable_in_loops(has_converged, is_creeping)


@compiled
def average_opinions(
    servers: Servers,
    truth: Truth,
    opinions: Values,
    starts: Places,
    sources: Places,
    trim: int,
    tolerance: float,
    duration: Duration,
) -> tuple[Values, list[Row], bool]:
    """Return the final opinions, the tally of each round, and whether the opinions have converged.

    `opinions` has those of the first honest round, with NaN for silence. A negative `trim` means plain averaging.
    `starts` and `sources` are those of a `Hearing`, with each link replaced by the place of its opinion.
    """
    ranked = np.empty(len(starts))
    sorted_sources = [sources.copy() for _ in range(len(opinions) if trim >= 0 else 0)]  # by deal
    now, before = opinions.copy(), opinions.copy()
    hubs = [
        node for node in range(len(starts) - 1) if starts[node + 1] - starts[node] > MAX_DEGREE_FOR_INSERTION
    ]
    missing = np.full(opinions.shape, nan)
    movers, last_round = np.empty(0, dtype=np.uint32), 0

    rows = []
    for clock in range(1, servers.max_rounds + 1):
        if clock <= servers.first_round:
            rows.append(tally_entries(truth, missing, now if clock == servers.first_round else missing))
            continue

        oldest = before.copy() if clock > servers.first_round + 1 else missing
        if clock > last_round:  # at the start, and after a crash
            movers, last_round = _list_movers(servers, clock)
            before = now.copy()
        before, now = now, before
        for deal in range(len(now)):
            if trim < 0:
                average_all(movers, starts, sources, before[deal], now[deal])
            else:
                for hub in hubs:
                    _sort_roughly(sorted_sources[deal][starts[hub] : starts[hub + 1]], before[deal])
                average_trimmed(movers, starts, sorted_sources[deal], before[deal], now[deal], trim, ranked)

        rows.append(tally_entries(truth, before, now))
        earlier, latest = rows[-2][5], rows[-1][5]
        if not has_converged(earlier, latest, tolerance):
            continue
        if latest < ROUNDING or not _is_any_entry_creeping(truth, oldest, before, now, duration):
            return now, rows, True
    return now, rows, False


@compiled
def _is_any_entry_creeping(
    truth: Truth, oldest: Values, before: Values, now: Values, duration: Duration
) -> bool:
    for deal in range(len(now)):
        for node in truth.learners:
            earlier = before[deal, node] - oldest[deal, node]
            latest = now[deal, node] - before[deal, node]
            if is_creeping(earlier, latest, truth.limits[deal], duration):
                return True
    return False


@compiled
def _list_movers(servers: Servers, clock: int) -> tuple[Places, int]:
    """Return the servers that revise their opinions in a round, and the last round in which they all do."""
    movers = np.empty(len(servers.is_witness), dtype=np.uint32)
    count, last_round = 0, servers.max_rounds
    for node in range(len(movers)):
        if not servers.is_witness[node] and clock <= servers.last_rounds[node]:
            movers[count] = node
            count += 1
            last_round = min(last_round, servers.last_rounds[node])
    return movers[:count], last_round


def average_all(movers: Places, starts: Places, sources: Places, before: Values, now: Values) -> None:
    """Let each mover take the mean of its own opinion and those that it hears."""
    for node in movers:
        first, end = starts[node], starts[node + 1]
        total = 0.0
        for link in range(first, end):
            total += before[sources[link]]
        now[node] = (before[node] + total) / (1 + end - first)


@compiled
def _sort_roughly(sources: Places, opinions: Values) -> None:
    """Make all passes of Shell's sort but the last, so that the insertion sort of a hub is not quadratic."""
    gap = len(sources)
    while gap > 8:
        gap = gap // 4 + 1
        for position in range(gap, len(sources)):
            source, place = sources[position], position
            while place >= gap and opinions[sources[place - gap]] > opinions[source]:
                sources[place] = sources[place - gap]
                place -= gap
            sources[place] = source


def average_trimmed(
    movers: Places, starts: Places, sources: Places, before: Values, now: Values, trim: int, ranked: Values
) -> None:
    """Do the same as `average_all`, but drop the most extreme opinions. `ranked` is room for sorting."""
    for node in movers:
        own, start = before[node], np.int64(starts[node])
        count = starts[node + 1] - start
        below = above = 0

        # This insertion sort also reorders `sources`. The order changes little between rounds, so it is fast.
        for position in range(count):
            source = sources[start + position]
            opinion, place = before[source], position
            while place > 0 and ranked[place - 1] > opinion:
                ranked[place] = ranked[place - 1]
                sources[start + place] = sources[start + place - 1]
                place -= 1
            ranked[place] = opinion
            sources[start + place] = source
            if opinion < own:
                below += 1
            if opinion > own:
                above += 1

        first, end = min(trim, below), count - min(trim, above)
        total = 0.0
        for place in range(first, end):
            total += ranked[place]
        now[node] = (own + total) / (1 + end - first)


callable_in_loops(average_all, average_trimmed)
