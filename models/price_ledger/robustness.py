"""The alternatives that `Result.robustness` tries in the model `price-ledger`."""

lazy import pandas as pd

from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ..declarations import Alternative
from ..parties.robustness import TRAITORS_AT_HUBS
from .scenario import PriceLedgerScenario

__all__ = ["ALTERNATIVES"]


def _can_fill_quorum(scenario: PriceLedgerScenario, _runs: pd.DataFrame) -> bool:
    return isinstance(scenario.mechanism, Quorum) and scenario.traitors >= 2


def _can_survive_trimming(scenario: PriceLedgerScenario, _runs: pd.DataFrame) -> bool:
    return isinstance(scenario.mechanism, TrimmedAveraging) and scenario.traitors >= 2


ALTERNATIVES: tuple[Alternative[PriceLedgerScenario], ...] = (
    Alternative("head_start", False),
    Alternative(
        "mechanism.size",
        compute=lambda scenario, _: scenario.traitors + 1,
        rule="traitors+1",
        applies=_can_fill_quorum,
    ),
    Alternative(
        "mechanism.f",
        compute=lambda scenario, _: scenario.traitors,
        rule="traitors",
        applies=_can_survive_trimming,
    ),
    Alternative("placement", "spare-witnesses"),
    Alternative("placement", "witnesses"),
    TRAITORS_AT_HUBS,
)
