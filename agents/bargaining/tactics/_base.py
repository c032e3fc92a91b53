"""The base class of tactics, and the definitions that they share.

For each move, the session calls `Tactic.respond` with a `View` and the standing offer. By default, the move has three
parts, which a tactic can replace separately:

1. `bid` chooses the offer that the party would make next. An `Aspiring` tactic derives it from a target utility.
2. `least` gives the utility with which the standing offer is compared.
3. `answer` accepts the standing offer if the acceptance condition holds, and makes the bid otherwise.

Each party has its own copy of its tactic in each session, so a tactic can keep state. If its bids depend only on time,
`plan` returns all of them at once, and the procedure can skip the rounds.
"""

from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat

from ....core.errors import InputError
from ....core.parameters import Parameters, get_public_name
from ..acceptances import Acceptance, acceptances
from ..opponents import OpponentModel, opponents
from ..profile import Profile, once_a_pair
from ..solutions import pareto
from ..view import Act, Answer, SessionResult, View

__all__ = ["Aspiring", "Tactic", "frontier"]


_ROUNDING = 1e-12


class Tactic(Parameters, ABC):
    """A rule by which a negotiator makes offers and answers them.

    Attributes
    ----------
    needs_rivals
        True if the tactic reads `View.rivals`. Such a tactic is made for one rival, and needs common knowledge of the
        preferences.
    needs_utilities
        True if the tactic reads `View.rival_utilities`.
    needs_price
        True if the tactic bids a price. Such a tactic needs a domain whose only issue is a price.
    needs_discounting
        True if the tactic assumes that the utility of no deal is discounted in the same way as the utility of a deal.
    """

    needs_rivals: ClassVar[bool] = False
    needs_utilities: ClassVar[bool] = False
    needs_price: ClassVar[bool] = False
    needs_discounting: ClassVar[bool] = False
    _bidding_methods: ClassVar[tuple[str, ...]] = ("bid", "aspiration")  # a plan stands for them

    accept: Annotated[Acceptance, *acceptances.choice] = acceptances.option(
        "next", "condition for accepting an offer", title="Acceptance condition"
    )

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        # `bid` is abstract, but a class that defines `respond` does not need it.
        if cls.bid is Tactic.bid and cls.respond is not Tactic.respond:
            cls.bid = _no_bid  # type: ignore[method-assign]

    @property
    def only_responds(self) -> bool:
        """Whether the class defines `respond` instead of `bid`."""
        return type(self).bid is _no_bid

    def begin_session(self, view: View) -> None:
        """Prepare for a session. It is called once, before the party's first move, or else before `end_session`."""

    def end_session(self, result: SessionResult) -> None:
        """Take note of the result of the session. It is called once, in whichever way the session has closed."""

    @property
    def follows_session(self) -> bool:
        """Whether the class defines `begin_session` or `end_session`. Its sessions are played round by round."""
        kind = type(self)
        return kind.begin_session is not Tactic.begin_session or kind.end_session is not Tactic.end_session

    def bid(self, view: View) -> int:
        """Return the number of the outcome to offer, which must be worth at least the reservation value.

        The caller ensures that such an outcome exists.
        """
        raise NotImplementedError

    if not TYPE_CHECKING:  # type checkers cannot see that `respond` replaces it
        bid = abstractmethod(bid)

    def least(self, view: View, bid: int) -> float:
        """Return the utility with which a rival's offer is compared; by default, that of the negotiator's own bid."""
        return float(view.profile.utilities[bid])

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the negotiator's answer to an offer, or its own offer if `offer` is None.

        A class that defines this method needs no `bid`. It returns `Answer.ACCEPT`, `Answer.LEAVE` or the number of an
        outcome. The session replaces an offer below the reservation value, but never an acceptance.

        By default, the negotiator calls `bid` exactly once. If all outcomes are worth less than its reservation value
        in the next round, it instead takes what is good enough now, or leaves.
        """
        if view.profile.acceptable.size:
            return self.answer(view, offer, self.bid(view))

        now = view.answering or view.profile
        is_enough = offer is not None and now.utilities[offer] >= now.reservation
        return Answer.ACCEPT if is_enough else Answer.LEAVE

    @property
    def speaks(self) -> bool:
        """Whether the session calls `say` instead of `respond`. It never corrects the moves of such a tactic."""
        return False

    def say(self, view: View, offer: int | None) -> tuple[Act, str]:
        """Return the negotiator's response to an offer, and a text for the other parties."""
        return self.respond(view, offer), ""

    def answer(self, view: View, offer: int | None, bid: int) -> Act:
        """Accept an offer if it meets the acceptance condition, and make the offer `bid` otherwise."""
        if offer is None:
            return bid
        profile = view.answering or view.profile
        offered = float(profile.utilities[offer])
        return Answer.ACCEPT if self.accept.takes(profile, view.time, offered, self.least(view, bid)) else bid

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Return whether the negotiator votes to replace the current text of a mediator by a new text.

        By default, it does so if the new text is at least as good for it. Texts are outcome numbers.
        """
        utilities = view.profile.utilities
        return bool(utilities[text] >= utilities[standing])

    def overruled(self) -> Tactic:
        """Return the tactic for a traitor whose conduct changes its bids, so that `View.mine` has other offers."""
        return self

    def plan(self, profile: Profile, times: NDArray[np.float64]) -> NDArray[np.intp] | None:
        """Return the bids at the given times, or None if bids depend on more than the time."""
        return None

    @property
    def keeps_to_plan(self) -> bool:
        """Whether the party's answers depend only on its plan and its acceptance condition.

        This is false if a class changes the answers, or inherits the plan of another tactic but changes the bids.
        """
        kind = type(self)
        bases = kind.__mro__
        planning = next(place for place, base in enumerate(bases) if "plan" in vars(base))
        changes_bids = any(name in vars(base) for base in bases[:planning] for name in self._bidding_methods)

        answers = ("respond", "answer", "least")
        return not changes_bids and all(getattr(kind, name) is getattr(Tactic, name) for name in answers)


def _no_bid(self: Tactic, view: View) -> int:
    """Raise InputError, because the tactic decides in `respond`."""
    raise InputError(
        f"the tactic {get_public_name(type(self))} has no bid", "call its method respond, or define bid"
    )


class Aspiring(Tactic):
    """A tactic with an aspiration, the utility that the negotiator wants now."""

    trade_off: NonNegativeFloat = Field(
        0.0,
        title="Trade-off margin (utility)",
        description="range of utility above the aspiration; the party offers the outcome in this range that the rival "
        "seems to like best; 0: the outcome with the lowest utility that reaches the aspiration",
    )

    opponent: Annotated[OpponentModel | None, *opponents.choice_or_none] = opponents.option(
        "frequency",
        "opponent model, which estimates what the rival likes; it has an effect only with `trade_off`; none: the party "
        "ignores what the rival likes",
        title="Opponent model",
    )

    @abstractmethod
    def aspiration(self, view: View) -> float:
        """Return the utility that the negotiator wants now. `bid` raises it to the reservation value if necessary."""

    def bid(self, view: View) -> int:
        """Return an outcome that is worth at least the aspiration, or the best outcome if there is none."""
        profile = view.profile
        # A rounding error must not exclude an outcome that is worth exactly the aspiration.
        aspired = max(self.aspiration(view) - profile.rounding, profile.reservation)
        if not self.trade_off or self.opponent is None:
            return int(profile.above(aspired))

        band = profile.between(aspired, aspired + self.trade_off + 2 * profile.rounding)
        liked = np.asarray(self.opponent.estimate(view.space, view.heard, band))
        # The party's own order decides between equal estimates, and not their rounding errors.
        greatest = float(liked.max())
        margin = _ROUNDING if profile.has_ties else _ROUNDING * abs(greatest)
        return int(band[(liked >= greatest - margin).argmax()])


@once_a_pair
def frontier(profile: Profile, rival: Profile) -> NDArray[np.intp]:
    """Return the outcomes on two parties' Pareto frontier, from the best for `profile` to the best for `rival`."""
    order = profile.order  # it decides between outcomes that are equally good for both
    along: NDArray[np.intp] = order[pareto(np.stack([profile.ranked, rival.utilities[order]], axis=1))]
    return along
