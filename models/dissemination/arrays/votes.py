"""The quorum of neighbours and Merkle proofs in compiled loops. A server records one price and says it once."""

from math import isnan, nan

import numpy as np

from ....core.compiled import compiled
from .layout import Servers, Spread, Truth, Values

__all__ = ["spread_votes"]


@compiled
def spread_votes(servers: Servers, truth: Truth, lies: Values, quorum: int, spread: Spread) -> None:
    """Let the prices spread until nobody records one.

    `lies` has the prices that count, (claims, deals). With a `quorum` of 0, a server takes the first price that counts.
    """
    size = len(servers.is_witness)
    votes = np.empty(size)
    for deal in range(len(truth.prices)):
        entries, recorded_at = spread.entries[deal], spread.recorded_at[deal]
        for clock in range(servers.first_round, servers.max_rounds + 1):
            is_quiet = clock > servers.first_round
            for node in range(size):
                if recorded_at[node] < clock or clock > servers.last_rounds[node]:
                    continue

                count, has_news = 0, clock == 2  # the lies arrive in round 2
                for link in range(servers.starts[node], servers.starts[node + 1]):
                    speaker, claim = servers.speakers[link], servers.claims[link]
                    if recorded_at[speaker] < clock:
                        has_news = has_news or recorded_at[speaker] == clock - 1
                        votes[count] = entries[speaker]
                        count += 1
                    elif claim >= 0 and not isnan(lies[claim, deal]):
                        votes[count] = lies[claim, deal]
                        count += 1

                if servers.is_witness[node]:
                    entries[node] = truth.prices[deal]
                elif has_news and count >= max(quorum, 1):
                    entries[node] = _find_plurality(votes, count, quorum) if quorum else votes[0]
                if isnan(entries[node]):
                    continue

                is_quiet = False
                recorded_at[node] = clock
                spread.messages[clock] += servers.audiences[node]
                if abs(entries[node] - truth.prices[deal]) > truth.limits[deal]:
                    spread.misled_at[node] = min(spread.misled_at[node], clock)
            if is_quiet:
                break


@compiled
def _find_plurality(votes: Values, count: int, quorum: int) -> float:
    """Return the price with at least `quorum` of the first `count` votes, and more than any other; else NaN."""
    winner, most = nan, 0
    while count:
        # count the votes for one price, and keep only the others
        price, others = votes[0], 0
        for place in range(count):
            if votes[place] != price:
                votes[others] = votes[place]
                others += 1
        support, count = count - others, others

        if support > most:
            winner, most = price, support
        elif support == most:
            winner = nan
    return winner if most >= quorum else nan
