"""The history of a bargaining session: its offers and its result, and what they are worth to the parties."""

from collections.abc import Sequence
from typing import Any, Literal, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.transcript import Kind, Move, Transcript
from ...agents.bargaining.view import Offered
from ...core.columns import Column
from ..deals.deal import Deal, Ending, Offer
from .bargain import Bargain

__all__ = ["HISTORY", "Discounting", "RecordedSession"]

Discounting = Literal["all", "deals"]

HISTORY = {
    "utility": Column.of_utility(
        "discounted utility of the party's deal; without a deal, the utility of no deal at that time",
        title="Utility",
    ),
    "gain": Column.of_utility(
        "`utility` minus the utility of no deal at that time; 0 without a deal", title="Gain"
    ),
    "offer": Column.of_integer(
        "number of the outcome in the party's latest offer; -1 before its first offer"
    ),
    "asked": Column.of_utility(
        "utility that the party's latest offer gives to the party itself; missing before its first offer",
        title="Own utility of the latest offer",
    ),
    "conceded": Column.of_utility(
        "utility that the party's latest offer gives to the next party in the session; missing before its first offer",
        title="Utility offered to the opponent",
    ),
    "outside": Column.of_utility(
        "gain of the party's outside option in the latest round: the offer in another session that it would give up "
        "for a deal in this one; undiscounted, and computed from the values that the party claims; 0 if it has none",
        title="Gain from the outside option",
    ),
}
"""The columns of the frame `parties` that `RecordedSession.history` computes."""


class _Offers(NamedTuple):
    """The offers of a session in order of time, as three lists that the transcript shares."""

    rounds: list[int]
    seats: list[int]
    outcomes: list[int]


class RecordedSession:
    """A session that records its moves, and knows no tactics. Its subclass `Table` describes the parameters.

    Attributes
    ----------
    seats : range
        Indices of the parties in this session, from 0.
    mine, heard : list of list of int
        For each party, the outcome numbers of its own offers (`mine`) and of the offers of others (`heard`).
    transcript : Transcript
        All offers and answers with their texts.
    deal : Deal, or None
        The result of the session; None while it is open.
    """

    def __init__(
        self,
        nodes: Sequence[int],
        bargain: Bargain,
        claimed: Sequence[Profile],
        discounting: Discounting,
        rules: str,
    ) -> None:
        self.nodes = tuple(nodes)
        self.seats = range(len(self.nodes))
        self.bargain = bargain
        self.space = bargain.space
        self.profiles = tuple(claimed)
        self.discounting = discounting
        self.rules = rules

    def reopen(self) -> None:
        """Delete all offers and the result, so that the session can start again."""
        names = [profile.name for profile in self.profiles]
        self.transcript = Transcript(names, self.rules, self.discounting == "all", self.nodes)
        self._offers = _Offers(*self.transcript.offers)
        self._texts: dict[int, str] = {}  # by seat; others hear a text only when its move is recorded
        self._outside_by_round: list[Sequence[float]] = []  # gains of the outside options, (rounds, seats)

        self.deal: Deal | None = None
        self.mine = [Offered() for _ in self.nodes]
        self.heard = [Offered() for _ in self.nodes]

    def offered(self, number: int, seat: int, outcome: int) -> None:
        """Record an offer of a party or a mediator. All other parties hear this offer."""
        offers = self._offers
        if seat in self._texts:
            self.transcript.texts[len(offers.rounds)] = self._texts.pop(seat)
        offers.rounds.append(number)
        offers.seats.append(seat)
        offers.outcomes.append(outcome)

        for listener, heard in enumerate(self.heard):
            if listener == seat:
                self.mine[seat].append(outcome)
            else:
                heard.append(outcome)

    def offered_in_turn(self, outcomes: Sequence[int]) -> None:
        """Record all offers of a session in which two parties made offers alternately, one in each round."""
        for seat in self.seats:
            self.mine[seat] = Offered(outcomes[seat::2])
            self.heard[seat] = Offered(outcomes[1 - seat :: 2])

        rounds = list(range(len(outcomes)))
        seats = [number % 2 for number in rounds]
        self.transcript.offers = rounds, seats, list(outcomes)
        self._offers = _Offers(*self.transcript.offers)

    def answered(self, seat: int, kind: Kind, outcome: int | None = None) -> None:
        """Record a move of a party that is not an offer, with its text."""
        self.transcript.answered(Move(self.latest, seat, kind, outcome, self._texts.pop(seat, "")))

    @property
    def offers(self) -> list[Offer]:
        """All offers, in order of time."""
        return list(map(Offer, *self._offers, strict=True))

    def __len__(self) -> int:
        """Return the number of offers."""
        return len(self._offers.rounds)

    @property
    def latest(self) -> int:
        """Number of the round in which the session was closed, or in which the latest offer was made; 0 at first."""
        if self.deal is not None:
            return self.deal.round
        return self._offers.rounds[-1] if self._offers.rounds else 0

    @property
    def ending(self) -> Ending | None:
        """The way in which the session ended; None while it is open."""
        return None if self.deal is None else self.deal.ending

    @property
    def agreed(self) -> int | None:
        """The outcome of the deal; None if there is no deal or a party broke the deal."""
        return self.deal.outcome if self.deal is not None and self.deal.ending is Ending.AGREED else None

    @property
    def has_outside_options(self) -> bool:
        """Whether the session has recorded the outside options of its parties, even if they had none."""
        return bool(self._outside_by_round)

    def agreed_utilities(self) -> NDArray[np.float64]:
        """Return each party's true undiscounted utility of the deal, (parties,). There must be a deal."""
        utilities: NDArray[np.float64] = self.bargain.utilities[self.agreed]
        return utilities

    def worth(self, seat: int, outcome: int) -> float:
        """Return the undiscounted utility of an outcome in a party's claimed profile."""
        return float(self.profiles[seat].utilities[outcome])

    def demand(self, seat: int, *, after_failure: bool) -> float:
        """Return the utility that a party asks for, or has obtained. `after_failure` counts no deal as a result."""
        if self.deal is not None and self.deal.outcome is not None:
            return self.worth(seat, self.deal.outcome)
        if self.deal is not None and after_failure:
            return self.profiles[seat].reservation
        # before its first offer, a party is assumed to ask for its best outcome
        return self.worth(seat, self.mine[seat][-1]) if self.mine[seat] else self.profiles[seat].best

    def discounts(self, number: int | NDArray[np.intp] | None = None) -> NDArray[np.float64]:
        """Return the factor by which each party discounts utilities in a round, by default the latest, (parties,)."""
        factors = np.array([profile.discount for profile in self.bargain.profiles])
        return np.asarray(factors ** (self.latest if number is None else number))

    def no_deal(self, number: int | NDArray[np.intp] | None = None) -> NDArray[np.float64]:
        """Return each party's utility if a round, by default the latest, ends the session without a deal, (parties,).

        This utility is discounted, like the utility of a deal, unless `discounting` is "deals".
        """
        factors = self.discounts(number)
        return self.bargain.disagreement * (factors if self.discounting == "all" else np.ones_like(factors))

    def payoffs(self) -> NDArray[np.float64]:
        """Return each party's true discounted utility of the deal, or else that of no deal, (parties,).

        All utilities and gains in the results come from this method. A new cost therefore belongs here. If it depends
        on the nodes or on single offers, `identify_result` must tell such sessions apart.
        """
        if self.agreed is None:
            return self.no_deal()
        return np.asarray(self.agreed_utilities() * self.discounts())

    def gains(self) -> NDArray[np.float64]:
        """Return each party's payoff minus the utility of no deal at that time, (parties,)."""
        return self.payoffs() - self.no_deal()

    def history(self, seat: int, rounds: NDArray[np.intp]) -> dict[str, NDArray[Any]]:
        """Return the columns in `HISTORY` for a party, after each of the given numbers of rounds."""
        offer = self._trace_own_offers(seat, rounds)
        utilities = self.bargain.utilities  # (outcomes, parties)
        next_seat = (seat + 1) % len(self.nodes)

        is_final = rounds > self.latest
        gain = np.where(is_final, self.gains()[seat], 0.0)
        closing_round = None if self.deal is None else self.deal.round
        latest_rounds = np.clip(rounds - 1, 0, closing_round)  # discounting stops when the session closes
        utility = self.no_deal(latest_rounds[:, None])[:, seat] + gain
        if self.deal is not None:
            utility[is_final] = self.payoffs()[seat]  # without the rounding error of the sum

        outside = np.array([0.0, *(gains[seat] for gains in self._outside_by_round)])
        return {
            "utility": utility,
            "gain": gain,
            "offer": offer,
            "asked": np.where(offer < 0, np.nan, utilities[offer, seat]),
            "conceded": np.where(offer < 0, np.nan, utilities[offer, next_seat]),
            "outside": outside[np.minimum(rounds, len(self._outside_by_round))],
        }

    def _trace_own_offers(self, seat: int, rounds: NDArray[np.intp]) -> NDArray[np.intp]:
        """Return a party's latest offer after each of the given numbers of rounds; -1 before its first offer."""
        is_own = np.array(self._offers.seats, dtype=np.intp) == seat
        own_rounds = np.array(self._offers.rounds, dtype=np.intp)[is_own]
        offer_counts = np.searchsorted(own_rounds, rounds)
        offers: NDArray[np.intp] = np.array([-1, *self.mine[seat]])[offer_counts]
        return offers

    def apart(self) -> NDArray[np.float64]:
        """Return the mean gap between the utility that parties ask for and the utility that they are offered.

        The array has one entry for the time before the first round, and one for the time after each round. After a
        deal, the gap is 0. A party that has made no offer yet is assumed to ask for its best outcome. A party that has
        heard no offer yet is assumed to be offered its reservation value.
        """
        numbers, seats, outcomes = (np.array(column, dtype=np.intp) for column in self._offers)
        rounds = np.arange(numbers.max(initial=-1) + 1)
        offer_counts = np.searchsorted(numbers, rounds, side="right")  # number of offers up to each round

        gaps = np.empty((len(self.seats), len(rounds) + 1))  # (seats, steps)
        for seat, profile in enumerate(self.profiles):
            worth = profile.utilities[outcomes]
            asked = _fill_forward(worth, seats == seat, profile.best)
            offered = _fill_forward(worth, seats != seat, profile.reservation)
            gaps[seat] = np.maximum(asked - offered, 0.0)[np.concatenate(([0], offer_counts))]

        apart: NDArray[np.float64] = gaps.mean(axis=0)
        if self.agreed is not None:
            apart[-1] = 0.0
        return apart


def _fill_forward(
    values: NDArray[np.float64], is_selected: NDArray[np.bool_], first: float
) -> NDArray[np.float64]:
    """For k = 0, 1, ..., return the last selected value among the first k values, or `first` if none is selected."""
    places = np.maximum.accumulate(np.where(is_selected, np.arange(1, len(values) + 1), 0))
    return np.concatenate(([first], np.concatenate(([first], values))[places]))
