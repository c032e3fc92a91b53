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

_ROUNDING = 1e-9  # the largest error in the sum of two shares, relative to the greatest value of a deal

# Each property has a name, a kind, a statement, and the condition under which a run puts it to the test. If this
# condition is false, the property holds trivially, and its judgement is called vacuous. A violation names witnesses,
# which are the nodes of the parties that show it.
PROPERTIES = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "at the end of the run, no two honest neighbours are both without a deal",
        "two honest parties are neighbours",
        "neighbours without a deal",
        violation="two neighbours were both without a deal",
        success="all possible deals were made",
        dates_violation=False,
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
        _judge_agreement(account),
        _judge_validity(account),
        _judge_stability(account),
        _judge_balance(account),
        _judge_termination(account),
    ]


def _judge_agreement(account: Account) -> Judgement:
    links = account.links
    is_honest = np.ones(links.n, dtype=bool)
    is_honest[account.traitors] = False
    has_honest_link = (is_honest[links.sources] & is_honest[links.targets]).any()

    lacks_deal = is_honest.copy()
    for round_deals in account.signed:
        parties_of_honoured_deals = round_deals.parties[round_deals.kept]
        lacks_deal[parties_of_honoured_deals] = False

    unused_links = np.flatnonzero(lacks_deal[links.sources] & lacks_deal[links.targets])
    if not len(unused_links):
        return Judgement(Status.HELD, account.clock, vacuous=not has_honest_link)
    if account.play.over:
        link = unused_links[0]
        witnesses = int(links.sources[link]), int(links.targets[link])
        return Judgement(Status.VIOLATED, account.clock, witnesses, "both parties are without a deal")
    return Judgement(Status.INCONCLUSIVE, reason="some parties have no deal yet", vacuous=not account.clock)


def _judge_validity(account: Account) -> Judgement:
    links, claimed = account.links, account.claimed
    # Each link gets the key source * n + target. The links are sorted by this key, which allows a binary search. An
    # additional last key keeps the result of the search inside the arrays, also for parties that are not neighbours.
    link_keys = np.append(links.sources * links.n + links.targets, links.n**2)
    worths = np.append(claimed.worths, np.nan)
    allowed_error = _ROUNDING * claimed.top  # `top` is the greatest value of a deal

    for step, round_deals in enumerate(account.signed, 1):
        parties, shares = round_deals.parties, round_deals.shares  # both have the shape (deals, 2)
        deal_keys = parties[:, 0].astype(np.intp) * links.n + parties[:, 1]
        link_of_deal = np.searchsorted(link_keys, deal_keys)
        worth = worths[link_of_deal]
        are_strangers = link_keys[link_of_deal] != deal_keys
        has_negative_share = shares.min(axis=1) < 0
        has_wrong_sum = np.abs(shares.sum(axis=1) - worth) > allowed_error
        is_second_deal = _mark_second_deals(parties, round_deals.periods)
        invalid_deals = np.flatnonzero(are_strangers | has_negative_share | has_wrong_sum | is_second_deal)
        if not len(invalid_deals):
            continue

        first = int(invalid_deals[0])
        if are_strangers[first]:
            reason = "the parties are not neighbours"
        elif has_negative_share[first]:
            reason = "a share is negative"
        elif has_wrong_sum[first]:
            total = shares[first].sum()
            reason = f"the shares sum to {total:g}, but the claimed value of the link is {worth[first]:g}"
        else:
            reason = "a party made two deals at the same time"
        return Judgement(Status.VIOLATED, step, tuple(parties[first].tolist()), reason)
    return Judgement(Status.HELD, vacuous=not len(account.signed))


def _mark_second_deals(parties: NDArray[np.int32], periods: NDArray[np.intp]) -> NDArray[np.bool_]:
    """Return for each deal whether one of its parties made an earlier deal in the same period.

    A round can have several periods. Deals in the same period count as made at the same time.
    """
    if (np.diff(periods) > 0).all():  # each deal has its own period
        return np.zeros(len(periods), dtype=bool)
    # Each deal gives two pairs (period, party), one after the other. Mark all pairs that have occurred before.
    period_and_party = np.stack([periods.repeat(2), parties.ravel()])
    _, first_occurrences = np.unique(period_and_party, axis=1, return_index=True)
    is_repeated = np.ones(parties.size, dtype=bool)
    is_repeated[first_occurrences] = False
    first_party_repeats, second_party_repeats = is_repeated[::2], is_repeated[1::2]
    return first_party_repeats | second_party_repeats


def _judge_stability(account: Account) -> Judgement:
    if not account.play.over:
        return Judgement(Status.HELD, vacuous=True)
    reason = "both parties would gain from a deal with each other"
    if account.odd_cycle:
        reason += f"; the odd cycle {account.odd_cycle} excludes all stable outcomes"
    blocking_pair = account.play.blocking(account.links)  # two such neighbours; empty if there are none
    return _judge_by_witnesses(blocking_pair, reason, account)


def _judge_balance(account: Account) -> Judgement:
    reason = "the deal does not divide its surplus as theory predicts"
    parties_of_unbalanced_deal = account.play.unbalanced(account.links)
    step_of_deal = account.play.date_imbalance()
    return _judge_by_witnesses(parties_of_unbalanced_deal, reason, account, step=step_of_deal)


def _judge_by_witnesses(
    witnesses: tuple[int, ...], reason: str, account: Account, step: int | None = None
) -> Judgement:
    """Return the judgement that a property is violated if there are witnesses, and held otherwise.

    `step` is the step of the violation; by default, it is the current step.
    """
    if witnesses:
        return Judgement(Status.VIOLATED, step or account.clock, witnesses, reason)
    return Judgement(Status.HELD, vacuous=not len(account.signed))


def _judge_termination(account: Account) -> Judgement:
    if account.play.over:
        has_links = account.links.m > 0
        return Judgement(Status.HELD, account.clock, vacuous=not has_links)
    return Judgement(
        Status.INCONCLUSIVE, reason="the bargaining has not ended yet", vacuous=not account.clock
    )
