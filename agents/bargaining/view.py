"""Bargaining: the information that a negotiator has when it acts, and its possible actions.

A negotiator acts by making an offer or by answering an offer. It returns `Answer.ACCEPT`, `Answer.LEAVE`, or the number
of an outcome, which is its offer or counteroffer. The procedure decides which negotiator acts next. The tactic decides
which offer to make, and the acceptance condition decides which offer to accept.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from enum import Enum
from functools import cached_property
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from .outcomes import Space
from .profile import Profile
from .transcript import Transcript

__all__ = ["Act", "Answer", "Offered", "SessionResult", "View", "frequencies"]


class Answer(Enum):
    """The possible actions of a negotiator, apart from offers."""

    ACCEPT = "accept"
    LEAVE = "leave"  # end the negotiation without a deal


Act = int | Answer


class Offered(list[int]):
    """The outcome numbers of offers in order of time. New offers are appended, and earlier ones never change."""

    _counted = 0

    @cached_property
    def _counts(self) -> dict[int, int]:
        return {}

    def counts(self) -> Mapping[int, int]:
        """Return how often each outcome was offered. A call reads only the offers since the last call."""
        for outcome in self[self._counted :]:
            self._counts[outcome] = self._counts.get(outcome, 0) + 1
        self._counted = len(self)
        return self._counts


def frequencies(offers: Sequence[int]) -> Mapping[int, int]:
    """Return how often each outcome occurs in `View.mine` or `View.heard`.

    In a session, the time of a call does not grow with the number of earlier offers.

    >>> dict(frequencies([4, 7, 4]))
    {4: 2, 7: 1}
    """
    return offers.counts() if isinstance(offers, Offered) else Counter(offers)


class View(NamedTuple):
    """The information that a negotiator has when it acts.

    Parameters
    ----------
    space
        The possible outcomes.
    profile
        The negotiator's own preferences. The reservation value is the undiscounted utility that a deal needs now to be
        worth as much as no deal.
    round
        Number of the round in which the next offer is made, from 0.
    deadline
        Maximum number of rounds; None without a limit.
    mine
        Numbers of the outcomes that the negotiator has offered, in order of time.
    heard
        Numbers of the outcomes that the rivals or a mediator have offered, in order of time.
    luck
        A uniform random number in [0, 1), which is drawn anew for each view.
    rivals
        The other negotiators' preferences, in the order in which they act after this negotiator. Empty if negotiators
        do not know each other's preferences.
    break_off
        The probability that the negotiation breaks off after a round without a deal.
    answering
        The negotiator's preferences in the round of the rival's offer, if its reservation value is different in the
        next round; otherwise None.
    seat
        The negotiator's index in its session, from 0.
    transcript
        All moves so far, each with its round, its party and its text; None outside a session.
    outside
        The gain of the negotiator's outside option: the offer in another session that it would give up for a deal. The
        reservation value includes it, unless the tactic speaks.
    told
        The gain of the outside option that the rival tells of; 0 if it tells of none.
    matching
        The best outcome for the negotiator that beats the offer that the rival tells of; None if there is none. Only
        tactics that speak get it.
    rival_utilities
        The other negotiators' utilities of all outcomes, in the order of `rivals`. Empty with private information. With
        ``information="utilities"``, `rivals` stays empty, because the reservation values are unknown.
    """

    space: Space
    profile: Profile
    round: int
    deadline: int | None
    mine: Sequence[int] = ()
    heard: Sequence[int] = ()
    luck: float = 0.0
    rivals: Sequence[Profile] = ()
    break_off: float = 0.0
    answering: Profile | None = None
    seat: int = 0
    transcript: Transcript | None = None
    outside: float = 0.0
    told: float = 0.0
    matching: int | None = None
    rival_utilities: Sequence[NDArray[np.float64]] = ()

    @property
    def time(self) -> float:
        """The time of the next offer, from 0 at the start to 1 at the deadline; always 0 without a deadline."""
        return self.round / self.deadline if self.deadline else 0.0

    @property
    def partners(self) -> tuple[int, ...]:
        """The nodes of the other parties of the session."""
        nodes = self.transcript.nodes if self.transcript else ()
        return (*nodes[: self.seat], *nodes[self.seat + 1 :])


class SessionResult(NamedTuple):
    """What a negotiator learns when its session has closed.

    Parameters
    ----------
    partners
        The nodes of the other parties.
    ending
        The way in which the session ended, such as "agreed", "deadline", "breached" or "outbid".
    outcome
        Number of the outcome that the parties signed, even if one of them broke the deal; otherwise None.
    round
        Number of the last round, from 0.
    gain
        The negotiator's true discounted utility minus that of no deal; 0 unless the ending is "agreed".
    """

    partners: tuple[int, ...]
    ending: str
    outcome: int | None
    round: int
    gain: float
