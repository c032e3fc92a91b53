"""The settings of `price-ledger` that rule out a false price, so that `false_share` needs no interval.

Only settings count. A condition that merely held in all runs, such as honest witnesses, can fail in the next one.
"""

from collections.abc import Mapping
from typing import Any

lazy import pandas as pd

from ...core.frame_types import BoolSeries
from .outcomes import marks

__all__ = ["LEDGER_MODEL", "mark_proven_zeros", "note_ledger_code"]

LEDGER_MODEL = "price-ledger"

_NOTED = "is_built_in_ledger"  # a key in the `attrs` of the runs; their labels can also name a user's classes
_DEFAULT_MECHANISM = "quorum"
_VOTING_MECHANISMS = ("quorum", "signed-quorum", "signed-median")


def note_ledger_code(runs: pd.DataFrame, code: Mapping[str, Any]) -> None:
    """Note in the runs of `price-ledger` whether all their code is accord's own. `code` has the sweep's checksums."""
    runs.attrs[_NOTED] = not code.get("model")  # this checksum covers all definitions of the user


def mark_proven_zeros(runs: pd.DataFrame, name: str) -> BoolSeries | None:
    """Mark the runs whose settings prove that `false_share` is 0. Return None for other results and models."""
    if name != "false_share" or _NOTED not in runs.attrs or "traitor_nodes" not in runs:
        return None

    labels = runs.reindex(columns=["mechanism"], fill_value=_DEFAULT_MECHANISM)["mechanism"].astype(str)
    mechanisms = labels.str.replace(r"\(.*", "", regex=True)
    has_honest_votes = mechanisms.isin(_VOTING_MECHANISMS) & marks(runs["traitor_nodes"] == "")
    is_built_in: bool = runs.attrs[_NOTED]
    return (marks(mechanisms == "merkle") | has_honest_votes) & is_built_in
