"""Whether a column of the runs comes from accord or from the user's code.

The kind of interval of accord's columns follows from their declarations. That of a user's column is guessed from its
values in all runs, because a reporter cannot say that its 0 and 1 stand for no and yes.
"""

from collections.abc import Mapping

lazy import pandas as pd

from ...core.columns import Column
from ...core.parameters import is_of_accord
from ...models.agreement import USAGE, AgreementModel
from ...models.catalogue import models
from ...models.shares import SHARE
from .gain_changes import list_changes
from .outcomes import find_deal_counts, find_model_of_runs, is_step_of_verdict
from .trade_names import TRADE_NAMES
lazy from ...models.society.class_gains import is_class_column, list_class_gains
lazy from ...models.society.moves import MOVES_COLUMN

__all__ = ["is_column_of_accord", "is_issue_column", "note_inherited_columns"]


def is_column_of_accord(runs: pd.DataFrame, name: str) -> bool:
    """Return whether accord computes a column. This includes the columns that a user's model inherits.

    >>> import pandas as pd
    >>> runs = pd.DataFrame({"model": ["market"], "caught": 1, "wealth": 1})
    >>> is_column_of_accord(runs, "caught"), is_column_of_accord(runs, "wealth")
    (True, False)
    """
    if name in runs.attrs.get("inherited", ()) or _is_added_to_outcomes(runs, name):
        return True
    model = find_model_of_runs(runs)
    if model is None or name not in model.outcomes:
        return False
    bases = [base for base in model.__mro__ if issubclass(base, AgreementModel)]
    built_in = [base.outcomes.get(name) for base in bases if is_of_accord(base)]
    return model.outcomes[name] in built_in


def is_issue_column(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a column has the agreed value of an issue of negotiations, such as the price."""
    return "outcome_count" in runs.columns and (name == "price" or name.startswith("issue_"))


def note_inherited_columns(runs: pd.DataFrame, columns: Mapping[str, Column]) -> None:
    """Note accord's columns in the runs of a user's model that cannot be looked up, given the stored declarations."""
    inherited = [name for name, column in columns.items() if column.meaning != name]
    if "model_seed" not in columns:  # unlike a Mesa model, this model can declare columns of its own
        built_in = {
            (name, column.meaning) for model in models.values() for name, column in model.outcomes.items()
        }
        inherited = [name for name in inherited if (name, columns[name].meaning) in built_in]
    if inherited:
        runs.attrs["inherited"] = inherited


def _is_added_to_outcomes(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a column is one of those that accord adds to the declared outcomes of a model."""
    if is_step_of_verdict(runs, name):
        return True
    if is_issue_column(runs, name) or name in list_changes(runs):
        return True

    added = list_class_gains(runs) if is_class_column(name) else []
    if deal_counts := find_deal_counts(runs.columns):
        added += [*deal_counts, "price"]
    if "traitor_nodes" in runs.columns:
        added.append(MOVES_COLUMN)
    if "outcome_count" in runs.columns:
        added += TRADE_NAMES
    if all(column in runs.columns for column in USAGE):
        added += USAGE
    if SHARE in runs.columns:
        added.append("traitors")
    return name in added
