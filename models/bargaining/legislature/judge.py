"""The properties that a legislature should have, and the function that checks them for a run.

They differ from the properties of negotiations in `models/bargaining/judge.py`, because a proposal with enough votes
binds all members.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...deals.deal import Ending
from ...networks.routes import is_complete
from ...verdict import Judgement, Kind, Property, Status
from .continuation import Continuation
from .weighted import WeightedContinuation

__all__ = ["PROPERTIES", "Account", "Proposal", "judge"]

_ROUNDING = 1e-9

PROPERTIES: tuple[Property, ...] = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "a proposal passes",
        "there was a proposal",
        "no proposal passed",
        violation="no proposal had passed",
        success="a proposal passed",
        dates_violation=False,
        times_success=True,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "a proposal passes only if it has enough votes, and if its shares are non-negative and sum to one dollar",
        "a proposal passed",
        violation="a proposal passed against the rules",
    ),
    Property(
        "rationality",
        Kind.SAFETY,
        "no member votes for a share below its continuation value, which it can expect if the proposal fails",
        "a member voted for a proposal",
        violation="a member voted for less than it could expect without the proposal",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "the run ends: a proposal passes, the last round ends, or the negotiation breaks off",
        "there was a proposal",
        violation="the negotiation did not end",
        success="the negotiation ended",
    ),
)


class Proposal(NamedTuple):
    """The proposal of a round, and the votes on it.

    Parameters
    ----------
    round
        Number of the round, from 0.
    proposer
        Node of the proposer.
    partners
        Nodes of the members whose votes the proposer bought, including votes with the price 0.
    shares
        Proposed share of each member, (n,).
    votes
        Whether each member voted for the proposal, (n,).
    """

    round: int
    proposer: int
    partners: NDArray[np.intp]
    shares: NDArray[np.float64]
    votes: NDArray[np.bool_]


@dataclass(frozen=True)
class Account:
    """The facts about a finished or unfinished run that the function `judge` needs.

    Parameters
    ----------
    proposals
        The proposals so far, one for each round.
    ending
        The way in which the run ended; None while it continues.
    quota
        Number of votes that a proposal needs.
    continuation
        The continuation values of all members after each round.
    in_equilibrium
        True if members vote without errors, proposers pay at least the equilibrium price of a vote, and members demand
        at most this price.
    """

    proposals: Sequence[Proposal]
    ending: Ending | None
    quota: int
    continuation: Continuation | WeightedContinuation
    in_equilibrium: bool

    @property
    def passed(self) -> Proposal | None:
        """The proposal that passed; None if no proposal has passed."""
        return self.proposals[-1] if self.ending is Ending.AGREED else None


def judge(account: Account) -> list[Judgement]:
    """Return one judgement for each property, in the order of `PROPERTIES`."""
    return [_agreement(account), _validity(account), _rationality(account), _termination(account)]


def _agreement(account: Account) -> Judgement:
    proposals = account.proposals
    if account.passed is not None:
        return Judgement(Status.HELD, len(proposals))
    if proposals and account.in_equilibrium and is_complete(account.continuation.network):
        reason = "the first proposal failed, but it would pass in equilibrium"
        return _report_violation(1, ~proposals[0].votes, reason)
    reason = (
        "no proposal has passed yet"
        if account.ending is None
        else f"a deal is not guaranteed; ending of the negotiation: {account.ending}"
    )
    return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=not proposals)


def _validity(account: Account) -> Judgement:
    passed, quota = account.passed, account.quota
    if passed is None:
        return Judgement(Status.HELD, vacuous=True)
    # counted again, because the model's own count may be wrong
    shares, voters = passed.shares, int(account.continuation.weights[passed.votes].sum())
    if voters < quota:
        witnesses, reason = passed.votes, f"the number of votes is {voters}, but the quota is {quota}"
    elif shares.min() < 0:
        witnesses, reason = shares < 0, f"a share is {shares.min():g}"
    elif abs(shares.sum() - 1) > _ROUNDING:
        witnesses, reason = shares > 0, f"the shares sum to {shares.sum():g}"
    else:
        return Judgement(Status.HELD)
    return _report_violation(len(account.proposals), witnesses, reason)


def _rationality(account: Account) -> Judgement:
    for proposal in account.proposals:
        hoped = account.continuation.after(proposal.round)
        worse = proposal.votes & (proposal.shares < hoped - _ROUNDING)
        if worse.any():
            reason = "a member voted for a share below its continuation value"
            return _report_violation(proposal.round + 1, worse, reason)
    return Judgement(Status.HELD, vacuous=not account.proposals)


def _termination(account: Account) -> Judgement:
    if account.ending is not None:
        return Judgement(Status.HELD, len(account.proposals))
    reason = "the negotiation has not ended yet"
    return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=not account.proposals)


def _report_violation(step: int, is_witness: NDArray[np.bool_], reason: str) -> Judgement:
    return Judgement(Status.VIOLATED, step, tuple(np.flatnonzero(is_witness).tolist()), reason)
