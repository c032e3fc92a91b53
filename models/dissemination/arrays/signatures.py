"""The signed quorum in compiled loops.

Each server has a bit for each witness, which says that it holds this witness's vote, so one operation forwards many
votes. The first bits belong to the *doubtful* witnesses, whose valid signatures occur in lies. Only for these must a
server also remember the price, because all other votes are for the true one.
"""

from math import isnan, nan

import numpy as np

from ....core.compiled import compiled
from .layout import Flags, Numbers, Servers, Spread, Truth, Values

__all__ = ["spread_signatures"]

_BITS = 63  # of a signed integer


@compiled
def spread_signatures(
    servers: Servers,
    truth: Truth,
    deal: int,
    signers: Numbers,
    lies: Values,
    is_signed: Flags,
    spread: Spread,
) -> None:
    """Forward the votes on one deal until no server receives a new one.

    `signers` has the node of each bit, and `lies` the price of each claim, (claims, deals). `is_signed` says whether a
    claim has the valid signature of a doubtful witness, (claims, doubtful).
    """
    size, doubtful = len(servers.is_witness), is_signed.shape[1]
    words, majority = len(signers) // _BITS + 1, len(signers) // 2 + 1
    price, limit = truth.prices[deal], truth.limits[deal]
    held, sending = np.full((size, words), 0), np.full((size, words), 0)
    totals = np.full(size, 0)
    votes = np.full((size, doubtful), nan)
    lie_bits = _pack_bits(is_signed, words)

    for clock in range(servers.first_round, servers.max_rounds + 1):
        arriving, sending = sending, np.full((size, words), 0)
        if clock == servers.first_round:
            _sign_price(servers, signers, price, sending, votes)

        is_quiet = clock > servers.first_round
        for node in range(size):
            if clock > servers.last_rounds[node] or totals[node] == len(signers):
                continue

            count = 0
            for word in range(words):
                known = held[node, word] | sending[node, word]
                doubtful_bits = ~(-1 << min(max(doubtful - word * _BITS, 0), _BITS))
                for link in range(servers.starts[node], servers.starts[node + 1]):
                    speaker, claim = servers.speakers[link], servers.claims[link]
                    offered = lie_bits[claim, word] if clock == 2 and claim >= 0 else arriving[speaker, word]
                    unread = offered & ~known & doubtful_bits
                    known |= offered
                    while unread:
                        signer = word * _BITS + _count_bits(~unread & (unread - 1))  # of the lowest bit
                        unread &= unread - 1
                        votes[node, signer] = lies[claim, deal] if claim >= 0 else votes[speaker, signer]
                        if abs(votes[node, signer] - price) > limit:
                            spread.misled_at[node] = min(spread.misled_at[node], clock)
                sending[node, word] = known & ~held[node, word]
                held[node, word] = known
                count += _count_bits(sending[node, word])
            if not count:
                continue

            is_quiet = False
            totals[node] += count
            spread.messages[clock] += count * servers.audiences[node]
            if totals[node] >= majority and isnan(spread.entries[deal, node]):
                spread.entries[deal, node] = _find_majority(votes[node], totals[node], price, majority)
                spread.recorded_at[deal, node] = clock
        if is_quiet:
            break


@compiled
def _sign_price(servers: Servers, signers: Numbers, price: float, sending: Numbers, votes: Values) -> None:
    """Let each witness that follows the mechanism cast its own vote."""
    for bit, node in enumerate(signers):
        if servers.last_rounds[node] >= servers.first_round:
            sending[node, bit // _BITS] = 1 << (bit % _BITS)
            if bit < votes.shape[1]:
                votes[node, bit] = price


@compiled
def _find_majority(doubtful_votes: Values, total: int, price: float, majority: int) -> float:
    """Return the price with a majority among a server's `total` votes; NaN if there is none."""
    # only the candidate of Boyer and Moore's majority vote can have most of the false votes
    candidate, lead, false = nan, 0, 0
    for vote in doubtful_votes:
        if not isnan(vote) and vote != price:
            false += 1
            if lead == 0:
                candidate = vote
            lead += 1 if vote == candidate else -1
    if total - false >= majority:
        return price

    support = 0
    for vote in doubtful_votes:
        if vote == candidate:
            support += 1
    return candidate if support >= majority else nan


@compiled
def _pack_bits(flags: Flags, words: int) -> Numbers:
    packed = np.full((len(flags), words), 0)
    for row in range(len(flags)):
        for bit in range(flags.shape[1]):
            if flags[row, bit]:
                packed[row, bit // _BITS] |= 1 << (bit % _BITS)
    return packed


@compiled
def _count_bits(word: int) -> int:
    """Return the number of ones. The compiler turns this loop into a single instruction."""
    count = 0
    while word:
        word &= word - 1
        count += 1
    return count
