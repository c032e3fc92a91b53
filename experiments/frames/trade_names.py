"""Further names for results of negotiations: `price`, and in the domain `trade` `buyer_gain` and `seller_gain`."""

from collections.abc import Collection, Iterable

lazy import pandas as pd

from ...core.errors import InputError
from ...core.frame_types import BoolSeries, FloatSeries
from ...models.records import find_price_column

__all__ = [
    "ROLE_GAINS",
    "TRADE_NAMES",
    "add_needed_trade_names",
    "add_trade_names",
    "depends_on_domain",
    "find_trade_side",
]

TRADE_NAMES = {"price": "issue_price", "buyer_gain": "first_party_gain", "seller_gain": "other_parties_gain"}
"""The stored column for each name, in a trade without roles."""

ROLE_GAINS = {"buyer_gain": "first_role_gain", "seller_gain": "other_roles_gain"}
"""The stored columns if the parties have roles."""


def depends_on_domain(name: str, columns: Collection[str]) -> bool:
    """Return whether these are the columns of a negotiation, whose domain can add a result with this name."""
    if "outcome_count" not in columns or name in columns:
        return False
    return name in TRADE_NAMES or name.startswith("issue_")


def add_trade_names(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with the further names that apply to some of them. A column of the user keeps its name.

    The gains are missing in domains other than `trade`, whose first party need not be a buyer.
    """
    if "outcome_count" not in runs:
        return runs

    columns = {}
    prices = _read_prices(runs)
    if find_price_column(runs.columns) or prices.notna().any():
        columns["price"] = prices

    is_trade = _mark_trades(runs)
    if is_trade.any():
        columns["price"] = prices  # also if all runs have failed, and thus recorded no issues
        for name, by_role in ROLE_GAINS.items():
            by_session = TRADE_NAMES[name]
            if by_role in runs and by_session in runs:
                columns[name] = runs[by_role].fillna(runs[by_session]).where(is_trade)
    return runs.assign(**{name: column for name, column in columns.items() if name not in runs})


def find_trade_side(runs: pd.DataFrame, name: str) -> str:
    """Return "buyer" or "seller" for the stored column with that side's gain, if all runs are trades; else ""."""
    sides = [alias for alias in ROLE_GAINS if name in (ROLE_GAINS[alias], TRADE_NAMES[alias])]
    are_trades = bool(sides) and "outcome_count" in runs and _mark_trades(runs).all()
    return sides[0].removesuffix("_gain") if are_trades else ""


def _mark_trades(runs: pd.DataFrame) -> BoolSeries:
    return runs.reindex(columns=["domain"])["domain"].astype(str).str.match(r"trade(?:\(|$)", na=False)


def add_needed_trade_names(runs: pd.DataFrame, names: Iterable[str]) -> pd.DataFrame:
    """Add the further names if one of them is needed. Raise InputError if it applies to none of the negotiations."""
    needed = [name for name in names if name in TRADE_NAMES and depends_on_domain(name, runs.columns)]
    if not needed:
        return runs

    runs = add_trade_names(runs)
    absent = [name for name in needed if name not in runs and f"issue_{name}" not in runs]
    if "price" in absent:
        issues = [str(name) for name in runs if str(name).startswith("issue_")]
        advice = " or ".join(issues) or "another result, such as total_gain"
        raise InputError("no issue of these runs is clearly the price", f"use {advice}")
    if absent:
        name = absent[0]
        raise InputError(
            f"only runs in the domain trade have {name}",
            f"use {TRADE_NAMES[name]}, or {ROLE_GAINS[name]} if the parties have roles",
        )
    return runs


def _read_prices(runs: pd.DataFrame) -> FloatSeries:
    """Return the price of each run. Its column depends on the run's domain: the price of a flat is its rent."""
    candidates = runs[[name for name in runs.columns if find_price_column([name])]].astype("float64")
    prices = candidates.sum(axis=1).where(candidates.count(axis=1) == 1)
    return candidates["issue_price"].fillna(prices) if "issue_price" in candidates else prices
