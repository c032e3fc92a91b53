"""Further names for the results of negotiations in the domain `trade`: `price`, `buyer_gain` and `seller_gain`."""

import pandas as pd

__all__ = ["add_trade_names"]

_GAINS = {
    "buyer_gain": ("first_role_gain", "first_party_gain"),
    "seller_gain": ("other_roles_gain", "other_parties_gain"),
}
"""The columns with the gain of each side: in runs with roles, and in runs without them."""


def add_trade_names(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with the further names, if some of them are trades. A column of the user keeps its name.

    The gains are missing in other domains, whose first party need not be a buyer.
    """
    if "outcome_count" not in runs or "domain" not in runs:
        return runs
    is_trade = runs["domain"].astype(str).str.match(r"trade(?:\(|$)")
    if not is_trade.any():
        return runs

    columns = {"price": runs["issue_price"]} if "issue_price" in runs else {}
    for name, (by_role, by_session) in _GAINS.items():
        if by_role in runs and by_session in runs:
            columns[name] = runs[by_role].fillna(runs[by_session]).where(is_trade)
    return runs.assign(**{name: column for name, column in columns.items() if name not in runs})
