"""The assumptions that reports state for the model `price-ledger`."""

from collections.abc import Collection, Sequence

lazy import pandas as pd

from ...agents.conducts.silent import Silent
from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ...core.assumptions import SETTING, Explanation
from ...core.parameters import has_own_code
from ..declarations import Assumptions
from ..dissemination.task import tells_lies
from ..dissemination.thresholds import format_mechanism_threshold
from ..messages.channels import Channel, Row
from .scenario import PriceLedgerScenario

__all__ = ["PriceLedgerAssumptions"]

_MAX_LIST_LENGTH = 50  # a summary only counts the nodes of a longer list


class PriceLedgerAssumptions(Assumptions[PriceLedgerScenario]):
    """States the advantages of liars only if there are liars, and explains the defaults."""

    def can_affect_runs(self, name: str, scenario: PriceLedgerScenario, unknown: Collection[str]) -> bool:
        """Return whether a choice matters with these traitors and this channel."""
        conduct = scenario.conduct
        do_traitors_speak = scenario.traitors > 0 and type(conduct) is not Silent
        if name == "head_start":  # it also decides how much a server sends before it crashes
            return do_traitors_speak and conduct.lies
        if name == "lies_use_channel":
            return do_traitors_speak and tells_lies(conduct) and _can_delay_or_lose_messages(scenario.channel)
        return super().can_affect_runs(name, scenario, unknown)

    def read_threshold(self, scenario: PriceLedgerScenario) -> int | None:
        """Return the size of a quorum, or the number of prices that a server trims at each end."""
        mechanism = scenario.mechanism
        if isinstance(mechanism, Quorum):
            return mechanism.size
        return mechanism.f if isinstance(mechanism, TrimmedAveraging) else None

    def format_threshold(self, name: str, scenario: PriceLedgerScenario) -> str:
        """Return a mechanism with its decisive parameter, even if this is the default."""
        return format_mechanism_threshold(getattr(scenario, name))

    def explain_choice(self, name: str, scenarios: Sequence[PriceLedgerScenario]) -> Explanation:
        """Return the meaning of a setting whose name does not show it."""
        value = getattr(scenarios[0], name)
        if name == "witnesses" and value is None:
            return Explanation(
                "just over a third of the servers are `witnesses`",
                "just over a third of the servers are witnesses",
            )
        if name == "witnesses" and isinstance(value, tuple) and len(str(value)) > _MAX_LIST_LENGTH:
            return Explanation(f"{len(value):,} witnesses")
        if name == "relative_tolerance":
            clause = f"a price within {100 * value:g} % counts as true"
            return Explanation(f"{clause} ({SETTING})", clause)
        if name == "head_start" and value:
            return Explanation(f"liars speak first ({SETTING})")
        if name == "lies_use_channel" and value:
            return Explanation(clause="the channel also affects lies")
        if type(value) is SignedMedian and value.size is None:
            votes = "the votes of more than two thirds of the witnesses"
            return Explanation(f"{SETTING} with {votes}", remark=f"the median needs {votes}")
        return Explanation()

    def state_derived_settings(self, runs: pd.DataFrame) -> dict[str, str]:
        """Give the default number of witnesses, if all networks have the same size."""
        if "witnesses" not in runs.columns or runs["witnesses"].nunique() != 1:
            return {}
        count = runs["witnesses"].dropna().iloc[0]
        if isinstance(count, str):  # a list of nodes
            return {}
        witnesses = f"{int(count):,} witnesses" if count > 1 else "one witness"
        return {"witnesses": f"prices are first known to {witnesses} (just over a third of the servers)"}


def _can_delay_or_lose_messages(channel: Channel) -> bool:
    """Return whether a message can fail to arrive in the next round."""
    row = Row.of(channel)
    return row.worst() > 1 or row.stable_from() > 0 or not row.reliable() or has_own_code(channel)
