"""The columns that show whether the limit of shouts cuts a double auction short."""

from ...core.columns import Column

__all__ = ["SHOUT_OUTCOMES"]

SHOUT_OUTCOMES: dict[str, Column] = {
    "late_surplus": Column.of_value(
        "surplus of the honoured deals that came after half of a period's `shouts`; sum over the periods; missing "
        "outside the continuous double auction",
        title="Surplus from late deals (monetary units)",
        worse="neither",
    ),
    "market_units": Column(
        "int64",
        "units",
        "units of all buyers and sellers in one period; with shocks, the greatest number",
        title="Number of units in the market",
        worse="neither",
    ),
}
