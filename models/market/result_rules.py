"""How tables and figures treat the results of a market."""

from dataclasses import replace

lazy import pandas as pd

from ...core.columns import Column
from ..declarations import AGREEMENT, Event, ResultRules
from .results import TOTALS_NOTE

__all__ = ["RESULT_RULES"]


class _MarketRules(ResultRules):
    def adapt_column(self, runs: pd.DataFrame, name: str, column: Column) -> Column:
        """Mention neither a tax that nobody has set, nor the periods if there is only one."""
        if name == "revenue" and "tax" not in runs:
            column = replace(column, title="Revenue (monetary units)")
        if column.note == TOTALS_NOTE and "periods" in runs and runs["periods"].max() == 1:
            column = replace(column, note="")
        return column

    def qualify_result(self, name: str, runs: pd.DataFrame) -> str:
        """Say that theft does not lower the efficiency."""
        has_theft = "stolen" in runs and runs["stolen"].any()
        return "The efficiency counts a stolen unit as traded." if name == "efficiency" and has_theft else ""

    def choose_short_headlines(self, names: tuple[str, ...]) -> tuple[str, ...]:
        """Keep the two sides of an auction, which come last."""
        return names if {"revenue", "buyer_surplus"} <= set(names) else super().choose_short_headlines(names)


RESULT_RULES = _MarketRules(
    events=(
        # a run without a deal has the efficiency 0, unless it could gain nothing
        Event.counted_by("network_surplus", "a possible surplus", ("efficiency", "network_efficiency")),
        Event.counted_by("trades", "a deal"),
        AGREEMENT,
    ),
    kept_deals="trades",
    story_shares=("efficiency",),
    story_losses=("stolen",),
)
