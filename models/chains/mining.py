"""Mining: miners find blocks, hear of blocks from others, and extend the longest chain that they know.

The number of a block is its place in the order in which blocks were found. Block 0, the genesis block, is known to all.
Miner 0 can attack. It then keeps blocks secret, and publishes them when this helps its attack.

The functions use only loops, arrays and numbers, so that numba can compile them. `loops` contains the compiled forms.
They are the same functions, so their results are equal to the last bit.
"""

from enum import IntEnum
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

__all__ = ["Attack", "Blocks", "Luck", "Progress", "Rules", "mine", "settle"]

Numbers = NDArray[np.int64]
Places = NDArray[np.int32]
Values = NDArray[np.float64]


class Attack(IntEnum):
    """What miner 0 does."""

    NONE = 0
    DOUBLE_SPEND = 1
    SELFISH = 2


class Blocks(NamedTuple):
    """All blocks of a run. Most arrays have one entry for each block.

    Parameters
    ----------
    parents, heights, finders
        The previous block in the chain, the number of blocks before it, and the miner that found it.
    found, published
        When the miner found the block, and when it sent it to others; inf for secret blocks.
    difficulties
        Mean time between two blocks when the block was found, as a multiple of `Rules.interval`.
    same
        Another block with the same height, which was found earlier; -1 if there is none.
    newest
        For each height, the block that was found last; -1 if there is none.
    noticed
        Whether a selfish miner has responded to the block.
    secret
        The blocks that miner 0 has kept secret, in the order in which it found them.
    """

    parents: Places
    heights: Places
    finders: Places
    found: Values
    published: Values
    difficulties: Values
    same: Places
    newest: Places
    noticed: NDArray[np.bool_]
    secret: Places

    @classmethod
    def genesis(cls, size: int) -> Blocks:
        """Return arrays for `size` blocks after the genesis block. The entries of later blocks have no meaning yet."""
        parents, heights, finders, same, newest, secret = np.zeros((6, size + 1), dtype=np.int32)
        found, published, difficulties = np.zeros((3, size + 1))
        noticed = np.zeros(size + 1, dtype=np.bool_)
        same[0], difficulties[0], noticed[0] = -1, 1, True
        return cls(parents, heights, finders, found, published, difficulties, same, newest, noticed, secret)


class Luck(NamedTuple):
    """The random numbers of a run, with one entry for each block after the genesis block.

    Parameters
    ----------
    gaps
        Time since the previous block, as a multiple of its mean.
    finders
        Uniform numbers, which decide who finds the block. The lowest numbers belong to miner 0.
    ties
        Uniform numbers, which decide between two chains of the same length.
    """

    gaps: Values
    finders: Values
    ties: Values


class Rules(NamedTuple):
    """The parameters of a run. `Chain` explains them."""

    attack: int
    share: float
    gamma: float
    confirmations: int
    patience: int
    interval: float
    window: int


class Progress(NamedTuple):
    """The state of a run, as arrays with one entry each, because the functions change them.

    Parameters
    ----------
    last
        The block that was found last.
    top, public
        The greatest height of all blocks, and of the published blocks.
    tip, seen
        The block that miner 0 extends when it attacks, and the greatest height of the chains that others extend, as far
        as a selfish miner knows.
    kept, shown
        Numbers of blocks in `Blocks.secret`, and of those that are not secret any more.
    races
        Whether a selfish miner has published a chain that is as long as the others' chain.
    waiting
        A selfish miner has responded to all blocks before this one.
    over
        1 if the attacker double-spent, -1 if it gave up, and otherwise 0.
    due, since
        The height at which the difficulty changes next, and the time of the latest change.
    """

    last: Numbers
    top: Numbers
    public: Numbers
    tip: Numbers
    seen: Numbers
    kept: Numbers
    shown: Numbers
    races: Numbers
    waiting: Numbers
    over: Numbers
    due: Numbers
    since: Values

    @classmethod
    def start(cls, window: int) -> Progress:
        """Return the state of a run in which no block has been found."""
        last, top, public, tip, seen, kept, shown, races, waiting, over = np.zeros((10, 1), dtype=np.int64)
        due, since = np.array([window]), np.zeros(1)
        return cls(last, top, public, tip, seen, kept, shown, races, waiting, over, due, since)


def mine(until: int, blocks: Blocks, luck: Luck, lags: Values, rules: Rules, now: Progress) -> None:
    """Let the miners find blocks until there are `until`, or until the attack is over.

    ``lags[i, j]`` is the time that a block of miner i takes to miner j.
    """
    parents, heights, finders, published = blocks.parents, blocks.heights, blocks.finders, blocks.published
    others = len(lags) - 1
    selfish = rules.attack == Attack.SELFISH
    while now.last[0] < until and now.over[0] == 0:
        new = now.last[0] + 1
        difficulty = blocks.difficulties[new - 1]
        time = blocks.found[new - 1] + luck.gaps[new - 1] * rules.interval * difficulty
        drawn = (luck.finders[new - 1] - rules.share) / (1 - rules.share)
        finder = 0 if drawn < 0 else min(1 + int(drawn * others), others)

        # A selfish miner responds to the blocks of others, in the order in which they arrive (Eyal and Sirer).
        while selfish:
            heard, moment = -1, time
            for block in range(now.waiting[0], new):
                if not blocks.noticed[block]:
                    arrival = published[block] + lags[finders[block], 0]
                    if arrival <= moment:
                        heard, moment = block, arrival
            if heard < 0:
                break
            blocks.noticed[heard] = True
            while now.waiting[0] < new and blocks.noticed[now.waiting[0]]:
                now.waiting[0] += 1
            if heights[heard] <= now.seen[0]:
                continue
            lead = heights[now.tip[0]] - now.seen[0]
            now.seen[0] = heights[heard]
            now.races[0] = lead == 1
            if lead <= 0:  # the others are ahead
                now.tip[0], now.shown[0] = heard, now.kept[0]
                continue
            # with a great lead, one block is enough to match the others; otherwise, the lead is in danger
            some = now.shown[0] + 1 if lead > 2 else now.kept[0]
            for place in range(now.shown[0], some):
                published[blocks.secret[place]] = moment
            now.shown[0] = some
            if lead <= 2:
                now.seen[0] = heights[now.tip[0]]
                now.public[0] = max(now.public[0], now.seen[0])

        # The finder extends the longest chain that it knows, or its secret chain.
        attacks = rules.attack != Attack.NONE and finder == 0
        parent = now.tip[0] if attacks else -1
        height = now.top[0]
        while parent < 0 and height > 0:
            first, rival = np.inf, -1
            block = blocks.newest[height]
            while block >= 0:
                arrival = published[block] + lags[finders[block], finder]
                if arrival <= time:
                    if selfish and finders[block] == 0:
                        rival = block
                    elif arrival < first:
                        first, parent = arrival, block
                block = blocks.same[block]
            if rival >= 0 and (parent < 0 or luck.ties[new - 1] < rules.gamma):
                parent = rival
            height -= 1
        parent = max(parent, 0)

        height = heights[parent] + 1
        parents[new], heights[new], finders[new], blocks.found[new] = parent, height, finder, time
        blocks.same[new] = blocks.newest[height] if height <= now.top[0] else -1
        blocks.newest[height] = new
        now.last[0], now.top[0] = new, max(now.top[0], height)
        blocks.noticed[new] = attacks or lags[finder, 0] == np.inf  # miner 0 never hears of the block
        if attacks:
            now.tip[0], published[new] = new, np.inf
            blocks.secret[now.kept[0]] = new
            now.kept[0] += 1
        else:
            published[new] = time
            now.public[0] = max(now.public[0], height)

        # An attacker publishes its chain when this ends a race.
        lead = heights[now.tip[0]] - now.public[0]
        wins = False
        if rules.attack == Attack.DOUBLE_SPEND:
            wins = lead > 0 and now.public[0] >= rules.confirmations
            if wins:
                now.over[0] = 1
            elif -lead >= rules.patience:
                now.over[0] = -1
        elif attacks and now.races[0] == 1:
            wins = True
        if wins:
            for place in range(now.shown[0], now.kept[0]):
                published[blocks.secret[place]] = time
            now.shown[0], now.races[0] = now.kept[0], 0
            now.seen[0] = heights[now.tip[0]]
            now.public[0] = max(now.public[0], now.seen[0])

        if rules.window > 0 and now.public[0] >= now.due[0]:
            # as in Bitcoin, one change is at most by a factor of 4
            change = rules.window * rules.interval / max(time - now.since[0], 1e-300)
            difficulty *= min(max(change, 0.25), 4.0)
            now.since[0] = time
            now.due[0] = (now.public[0] // rules.window + 1) * rules.window
        blocks.difficulties[new] = difficulty


def settle(last: int, blocks: Blocks, main: NDArray[np.bool_], roots: Places, kept: Numbers) -> int:
    """Mark the blocks of the longest published chain, and return the length of the longest other published branch.

    If several chains have the same length, the one that was published first counts. `main` and `roots` have one entry
    for each block. `roots` becomes the height at which the block's branch begins, and `kept` the number of
    blocks that each miner has in the longest chain.
    """
    tip = 0
    for block in range(1, last + 1):
        longer = blocks.heights[block] - blocks.heights[tip]
        if blocks.published[block] < np.inf and (
            longer > 0 or (longer == 0 and blocks.published[block] < blocks.published[tip])
        ):
            tip = block
    while tip > 0:
        main[tip] = True
        kept[blocks.finders[tip]] += 1
        tip = blocks.parents[tip]
    main[0] = True
    longest = 0
    for block in range(1, last + 1):
        roots[block] = blocks.heights[block] if main[block] else roots[blocks.parents[block]]
        if blocks.published[block] < np.inf:
            longest = max(longest, blocks.heights[block] - roots[block])
    return longest
