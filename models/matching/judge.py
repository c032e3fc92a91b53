"""The properties that a matching should have, and the function that checks them for a run."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from ..deals.deal import Deal
from ..verdict import Judgement, Kind, Property, Status
from .deals import Deals
from .links import Links
from .matchings import Play

__all__ = ["PROPERTIES", "Account", "judge"]

_ROUNDING = 1e-9

PROPERTIES = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "at the end of the run, no two honest neighbours are both without a deal",
        "two honest parties are neighbours",
        "neighbours without a deal",
        violation="two neighbours were both without a deal",
        success="all possible deals were made",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "each deal is between neighbours, its shares are non-negative and sum to the claimed value of the link, and no "
        "party makes two deals at the same time",
        "a deal was signed",
        violation="there was a deal against the rules",
    ),
    Property(
        "stability",
        Kind.SAFETY,
        "no two neighbours missed a deal that would be better for both of them",
        "the bargaining ended with at least one deal",
        violation="the bargaining ended, although two neighbours missed a deal that would be better for both",
    ),
    Property(
        "balance",
        Kind.SAFETY,
        "each deal divides its surplus as theory predicts; the surplus is the value minus both parties' alternatives",
        "a deal was signed",
        violation="the bargaining ended, and a deal divided its surplus in another way than theory predicts",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "the bargaining ends",
        "two parties are neighbours",
        violation="the offers still changed",
        success="the bargaining ended",
    ),
)


@dataclass(frozen=True, eq=False)
class Account:
    """The facts about a finished or unfinished run that the function `judge` needs.

    `links` has the true values of deals, and `claimed` has those that the parties claim. `play` is the current state of
    the institution, after `clock` rounds. `deals` has all signed deals, in order of time. `traitors` has nodes, (k,).
    `odd_cycle` has the names of the parties in an odd cycle that excludes all stable outcomes. It is empty if there is
    no such cycle or the run continues.
    """

    links: Links
    claimed: Links
    play: Play
    deals: Sequence[Deal] | Deals
    traitors: NDArray[np.intp]
    clock: int
    odd_cycle: str

    @cached_property
    def signed(self) -> Deals:
        """The deals as arrays."""
        return self.deals if isinstance(self.deals, Deals) else Deals(self.deals)


def judge(account: Account) -> list[Judgement]:
    """Return one judgement for each property, in the order of `PROPERTIES`."""
    return [
        _agreement(account),
        _validity(account),
        _stability(account),
        _balance(account),
        _termination(account),
    ]


def _agreement(account: Account) -> Judgement:
    links = account.links
    without = np.ones(links.n, dtype=bool)
    without[account.traitors] = False
    honest = without[links.sources] & without[links.targets]
    for round_ in account.signed:
        without[round_.parties[round_.kept]] = False

    failed = np.flatnonzero(without[links.sources] & without[links.targets])
    if not len(failed):
        return Judgement(Status.HELD, account.clock, vacuous=not honest.any())
    if account.play.over:
        witnesses = int(links.sources[failed[0]]), int(links.targets[failed[0]])
        return Judgement(Status.VIOLATED, account.clock, witnesses, "both parties are without a deal")
    return Judgement(Status.INCONCLUSIVE, reason="some parties have no deal yet", vacuous=not account.clock)


def _validity(account: Account) -> Judgement:
    links, claimed = account.links, account.claimed
    # the links are in this order; the last entry stands for all pairs that are no neighbours
    pairs = np.append(links.sources * links.n + links.targets, links.n**2)
    worths = np.append(claimed.worths, np.nan)

    for step, (parties, shares, periods, _) in enumerate(account.signed, 1):
        wanted = parties[:, 0].astype(np.intp) * links.n + parties[:, 1]
        place = np.searchsorted(pairs, wanted)
        worth = worths[place]
        strangers = pairs[place] != wanted
        negative = shares.min(axis=1) < 0
        unequal = np.abs(shares.sum(axis=1) - worth) > _ROUNDING * claimed.top
        busy = _busy(parties, periods)
        wrong = np.flatnonzero(strangers | negative | unequal | busy)
        if not len(wrong):
            continue

        first = int(wrong[0])
        if strangers[first]:
            reason = "the parties are not neighbours"
        elif negative[first]:
            reason = "a share is negative"
        elif unequal[first]:
            reason = f"the shares sum to {shares[first].sum():g}, but the claimed value of the link is {worth[first]:g}"
        else:
            reason = "a party made two deals at the same time"
        return Judgement(Status.VIOLATED, step, tuple(parties[first].tolist()), reason)
    return Judgement(Status.HELD, vacuous=not len(account.signed))


def _busy(parties: NDArray[np.int32], periods: NDArray[np.intp]) -> NDArray[np.bool_]:
    """Return for each deal whether one of its parties made an earlier deal in the same period."""
    if (np.diff(periods) > 0).all():
        return np.zeros(len(periods), dtype=bool)
    _, first = np.unique(np.stack([periods.repeat(2), parties.ravel()]), axis=1, return_index=True)
    repeated = np.ones(parties.size, dtype=bool)
    repeated[first] = False
    return repeated[::2] | repeated[1::2]


def _stability(account: Account) -> Judgement:
    if not account.play.over:
        return Judgement(Status.HELD, vacuous=True)
    reason = "both parties would gain from a deal with each other"
    if account.odd_cycle:
        reason += f"; the odd cycle {account.odd_cycle} excludes all stable outcomes"
    return _unless(account.play.blocking(account.links), reason, account)


def _balance(account: Account) -> Judgement:
    reason = "the deal does not divide its surplus as theory predicts"
    return _unless(account.play.unbalanced(account.links), reason, account, account.play.date_imbalance())


def _unless(witnesses: tuple[int, ...], reason: str, account: Account, step: int | None = None) -> Judgement:
    """Return the judgement that a property is violated if there are witnesses, and held otherwise."""
    if witnesses:
        return Judgement(Status.VIOLATED, step or account.clock, witnesses, reason)
    return Judgement(Status.HELD, vacuous=not len(account.signed))


def _termination(account: Account) -> Judgement:
    if account.play.over:
        return Judgement(Status.HELD, account.clock, vacuous=not account.links.m)
    return Judgement(
        Status.INCONCLUSIVE,
        reason="the bargaining has not ended yet",
        vacuous=not account.clock,
    )
