"""How tables, figures and answers treat the results of `price-ledger`."""

from collections.abc import Iterable

lazy import pandas as pd

from ...agents.mechanisms.quorum import Quorum
from ..declarations import AGREEMENT, Event, ResultRules
from ..scenario import Scenario
from .scenario import PriceLedgerScenario

__all__ = ["RESULT_RULES"]

_ROUND_OF_EARLY_LIES = 2  # the lies of the head start arrive in it, and the first honest votes are only sent


class _PriceLedgerRules(ResultRules):
    def explain_harm(self, name: str, settings: Iterable[tuple[Scenario, pd.DataFrame]]) -> str:
        """Blame the head start if all false prices of a quorum began with it, and they outweigh the missing ones."""
        if name not in ("true_share", "false_share"):
            return ""
        sizes = set()
        is_main_loss = False
        for scenario, runs in settings:
            if not isinstance(scenario, PriceLedgerScenario) or type(scenario.mechanism) is not Quorum:
                continue
            deceived = runs[runs["false_share"] > 0]
            if deceived.empty or not scenario.head_start:
                continue
            if not deceived["validity_step"].isin([_ROUND_OF_EARLY_LIES]).all():
                return ""
            sizes.add(scenario.mechanism.size)
            is_main_loss |= bool(runs["false_share"].mean() > runs["missing_share"].mean())
        if not is_main_loss:
            return ""
        return (
            f"servers record false prices because {_count_liars(sizes)} can fill the quorum, and the head start "
            "lets this happen before any honest vote arrives."
        )


def _count_liars(sizes: set[int]) -> str:
    if len(sizes) > 1:
        return "the liars alone"
    [size] = sizes
    return "one liar" if size == 1 else f"{size} liars"


RESULT_RULES = _PriceLedgerRules(
    events=(
        Event(
            "a recorded price",
            ("missing_share",),
            lambda runs: runs["missing_share"] == 1,
            ("price_error",),
        ),
        Event.counted_by("deals", "a deal"),
        AGREEMENT,
    )
)
