"""How tables and figures treat the results of a negotiation."""

lazy import pandas as pd

from ..declarations import AGREEMENT, SHORT_HEADLINES, Event, ResultRules
from ..records import find_price_column
from .headlines import compares_tactics

__all__ = ["RESULT_RULES"]

_UTILITIES = ("utility", "rival_utility")
_SESSION_COLUMNS = ["table", "side", "tactic", "utility", "offer", "asked", "conceded", "outside"]
"""The values that a negotiator has for each of its sessions, and that cannot be added up."""


class _NegotiationRules(ResultRules):
    def choose_short_headlines(self, names: tuple[str, ...]) -> tuple[str, ...]:
        """Give an extra column to each result that the model inserts among its usual headlines.

        These are the utilities of both sides, `total_gain`, and the agreed value of the only issue, such as
        `issue_days`. A price gets no extra column, since it is among the usual headlines.
        """
        if names[:2] == _UTILITIES:
            return (*_UTILITIES, *self.choose_short_headlines(names[2:]))
        if "realised_efficiency" not in names[:SHORT_HEADLINES] or "total_gain" not in names:
            return super().choose_short_headlines(names)

        count = SHORT_HEADLINES + 1  # with `total_gain`
        has_issue = any(name.startswith("issue_") for name in names[:count])
        if has_issue and not find_price_column(names[:count]):
            count += 1
        return names[:count]

    def qualify_result(self, name: str, runs: pd.DataFrame) -> str:
        """Say if a mean of the honest parties mixes the users of the compared tactics with their opponents."""
        if name != "honest_change" or not compares_tactics(runs):
            return ""
        if runs.loc[runs["traitor_nodes"] != "", "traitor_nodes"].nunique() < 2:
            return ""
        return "The party with the compared tactic is honest in some runs, and a traitor in others."

    def merge_party_rows(self, parties: pd.DataFrame) -> pd.DataFrame:
        """Add up the gains from a party's sessions."""
        gains = parties.groupby(["run", "party"])["gain"].transform("sum")
        return parties.assign(gain=gains).drop(columns=_SESSION_COLUMNS, errors="ignore")


RESULT_RULES: ResultRules = _NegotiationRules(
    events=(
        Event.counted_by("zone", "a possible surplus", ("efficiency", "realised_efficiency")),
        Event.counted_by("deals", "a deal"),
        AGREEMENT,
    ),
    true_gains=("honest_gain", "traitor_gain", "total_gain"),
    side_gains=("first_role_gain", "other_roles_gain", "first_party_gain", "other_parties_gain"),
    idle_values={"gain": 0.0},  # of a party without a session
    kept_deals="deals",
    story_shares=("realised_efficiency",),  # `efficiency` would leave out the sessions without a deal
)
