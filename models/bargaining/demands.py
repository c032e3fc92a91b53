"""Demands: the utility that a conduct makes a traitor ask for in each round of a session."""

import numpy as np

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.view import View
from ...agents.conducts import Conduct
from ...agents.conducts import View as Quoting
from ...agents.conducts._crashes import changes_quotes, crashes_after
from ...agents.conducts._each_traitor import quote_for_traitors
from ...agents.conducts._repeated_quotes import has_fixed_quotes
from ...agents.conducts.crash import Crash

__all__ = ["Demands"]


class Demands:
    """The conduct of a traitor in one session. It is asked only once for whatever is the same in all rounds.

    Parameters
    ----------
    conduct
        The conduct that changes the bids.
    turn
        Position of this session among the traitor's sessions, from 0 (first) to 1 (last).
    node
        The traitor's node.

    Attributes
    ----------
    is_fixed : bool
        Whether the demand stays the same as long as the traitor's profile does.
    """

    _node = 0  # for pickles that lack the attribute

    def __init__(self, conduct: Conduct, turn: float, node: int) -> None:
        self._conduct = conduct
        self._turn = turn
        self._node = node
        self._can_crash = any(isinstance(single, Crash) for single in conduct.singles)
        self._lies_from_start = changes_quotes(conduct, 1)
        self.is_fixed = has_fixed_quotes(conduct)

        self._latest_profile: Profile | None = None
        self._latest_demand = 0.0

    def is_honest(self, view: View) -> bool:
        """Return whether the conduct leaves the next offer to the honest tactic."""
        if self._can_crash:
            return not changes_quotes(self._conduct, view.round + 1)
        return not self._lies_from_start

    def crashes_before_offer(self, view: View) -> bool:
        """Return whether the traitor crashes between its answer and its counteroffer."""
        return self._can_crash and crashes_after(self._conduct, view.round)

    def choose_demand(self, view: View, honest_bid: int) -> float:
        """Return the utility that the traitor asks for instead of its honest bid; NaN if it is silent."""
        if not self.is_fixed or view.profile is not self._latest_profile:
            self._latest_demand = self._ask_conduct(view, honest_bid)
            self._latest_profile = view.profile
        return self._latest_demand

    def _ask_conduct(self, view: View, honest_bid: int) -> float:
        profile = view.profile

        # A conduct quotes to many listeners at once, so each number becomes an array for a single listener.
        low = np.array([profile.reservation])
        high = np.array([profile.best])
        heard = np.array([profile.utilities[view.heard[-1]]]) if view.heard else low
        own = np.array([profile.utilities[honest_bid]])
        quoting = Quoting(
            step=view.round + 1,
            own=own,
            opening=high,
            listener=heard,
            low=low,
            high=high,
            honest_low=low,
            honest_high=high,
            honest_mean=heard,
            turn=np.array([self._turn]),
            luck=np.array([view.luck]),
        )
        return float(quote_for_traitors(self._conduct, self._node, quoting)[0])
