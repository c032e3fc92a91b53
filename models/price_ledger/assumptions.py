"""The assumptions that reports state for the model `price-ledger`."""

from collections.abc import Collection, Sequence

from ...agents.conducts.silent import Silent
from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ...core.parameters import has_own_code
from ..declarations import Assumptions
from ..dissemination.task import tells_lies
from ..dissemination.thresholds import format_mechanism_threshold
from ..messages.channels import Channel, Row
from .scenario import PriceLedgerScenario

__all__ = ["PriceLedgerAssumptions"]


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

    def explain_choice(self, name: str, setting: str, scenarios: Sequence[PriceLedgerScenario]) -> str:
        """Return a setting, with its meaning where the name does not show it."""
        value = getattr(scenarios[0], name)
        if name == "witnesses" and value is None:
            return "just over a third of the servers are `witnesses`"
        if name == "relative_tolerance":
            return f"a price within {100 * value:g} % counts as true ({setting})"
        if name == "head_start" and value:
            return f"liars speak first ({setting})"
        if type(value) is SignedMedian and value.size is None:
            return f"{setting} with the votes of more than two thirds of the witnesses"
        return setting


def _can_delay_or_lose_messages(channel: Channel) -> bool:
    """Return whether a message can fail to arrive in the next round."""
    row = Row.of(channel)
    return row.worst() > 1 or row.stable_from() > 0 or not row.reliable() or has_own_code(channel)
