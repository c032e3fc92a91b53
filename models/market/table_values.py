"""The messages about values and costs in a table of parties, which a market does not read."""

from collections.abc import Iterator, Sequence

from ...core.cautions import Caution

__all__ = ["USE_VALUATION", "generate_value_cautions"]

USE_VALUATION = "give values and costs as valuation=TABLE, with the columns trader, side and value"

_COLUMNS_WITH_VALUES = ("value", "valuation", "cost", "limit")


def generate_value_cautions(unread_columns: Sequence[str]) -> Iterator[Caution]:
    """Yield a caution if a market with the default valuation ignores a column that seems to have values or costs."""
    ignored = [name for name in unread_columns if name.lower().removesuffix("s") in _COLUMNS_WITH_VALUES]
    if ignored:
        yield Caution.decisive(
            "valuation",
            f"the market uses the default valuation, and ignores the column {ignored[0]} of parties",
            fix=USE_VALUATION,
            plain="the traders have default values and costs, and not those in the data",
        )
