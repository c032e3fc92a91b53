"""Deals: the results of negotiations, with or without agreement."""

from enum import StrEnum
from typing import Any, NamedTuple

__all__ = ["UNANSWERED", "Catch", "Deal", "Ending", "Offer"]


class Ending(StrEnum):
    """The ways in which a negotiation ends."""

    AGREED = "agreed"
    DEADLINE = "deadline"  # the last round ended without a deal
    LEFT = "left"  # a party left
    BROKEN_OFF = "broken off"  # a random event ended the negotiation
    STUCK = "stuck"  # the procedure ended without a deal, for example because no party conceded
    BREACHED = "breached"  # a party broke the signed deal
    UNSETTLED = "unsettled"  # both parties kept the deal, but the ledger did not settle it
    INVALID = "invalid"  # a party, such as a language model, gave no valid answer
    OUTBID = "outbid"  # a party has signed with others as many deals as it can
    REFUSED = "refused"  # a language model refused to answer
    FILTERED = "filtered"  # a content filter stopped the answer of a language model


UNANSWERED = (Ending.REFUSED, Ending.FILTERED, Ending.INVALID)
"""The endings in which a party made no decision. If a run has several of them, the first one is its status."""


class Catch(StrEnum):
    """The ways in which a traitor is caught."""

    SETTLEMENT = "settlement"  # the traitor broke a deal that it had signed
    SILENCE = "silence"  # the traitor made no offer or gave no quote
    COMPARISON = "comparison"  # the traitor gave different quotes or votes, which parties can compare
    PROOF = "proof"  # the traitor could not prove a claim


class Offer(NamedTuple):
    """An offer: the round, the party that made the offer, and the number of the outcome.

    The party is an index into the session's parties; -1 stands for a mediator.
    """

    round: int
    party: int
    outcome: int


class Deal(NamedTuple):
    """The result of a negotiation.

    Parameters
    ----------
    parties
        Nodes of the parties.
    outcome
        The agreement, such as the number of an outcome, a price or a tuple of shares; None without an agreement.
    round
        Time at which the negotiation ended. The model determines the unit, such as a round, an encounter or a shout.
    ending
        The way in which the negotiation ended.
    """

    parties: tuple[int, ...]
    outcome: Any
    round: int
    ending: Ending
