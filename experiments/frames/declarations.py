"""The declarations of the model that has computed a frame of runs: those of its columns, and its result rules.

A frame can come from a user's model that this process has not loaded. Such a model is treated like the built-in model
from which it has its columns.
"""

from collections.abc import Collection

lazy import pandas as pd

from ...core.columns import Column, Duration, Endings
from ...models.agreement import AgreementModel
from ...models.catalogue import models
from ...models.declarations import ResultRules
from ..user_code.loading import find_known_model

__all__ = [
    "find_declared_column",
    "find_duration",
    "find_endings",
    "find_model_of_runs",
    "find_model_or_base",
    "find_result_rules",
]


def find_model_of_runs(runs: pd.DataFrame) -> type[AgreementModel] | None:
    """Return the model of the first run, if this process knows it."""
    return find_known_model(str(runs["model"].iloc[0])) if "model" in runs.columns and len(runs) else None


def find_model_or_base(runs: pd.DataFrame) -> type[AgreementModel] | None:
    """Return the model of the runs, or else the built-in model whose columns they have."""
    return find_model_of_runs(runs) or _find_similar_model(runs.columns)


def find_declared_column(runs: pd.DataFrame, name: str) -> Column | None:
    """Return the declaration of a result of the runs, or else of their steps; None if their model has none.

    If a user's model is not loaded, only the columns that it has inherited from accord have declarations.

    >>> import pandas as pd
    >>> find_declared_column(pd.DataFrame({"model": ["market"]}), "stolen").worse
    'higher'
    """
    model = find_model_of_runs(runs) or _find_base_with_column(runs.attrs.get("inherited", ()), name)
    if model is None:
        return None
    return model.outcomes.get(name) or model.step_outcomes.get(name)


def find_duration(runs: pd.DataFrame, name: str) -> Duration | None:
    """Return the declaration that makes a result of the runs a duration; None for other results."""
    if name == "steps":
        return Duration(ends_with_agreement=True)
    model = find_model_or_base(runs)
    column = None if model is None else model.outcomes.get(name)
    return None if column is None else column.duration


def find_endings(runs: pd.DataFrame) -> tuple[str, Endings]:
    """Return the column that says why the runs ended, and its declaration. Both are empty if the runs have none."""
    model = find_model_or_base(runs) or AgreementModel
    for name, column in model.outcomes.items():
        if column.endings is not None and name in runs.columns:
            return name, column.endings
    return "", Endings(cut=())


def find_result_rules(runs: pd.DataFrame) -> ResultRules:
    """Return the result rules of the model of some runs, or the default ones."""
    model = find_model_or_base(runs) or AgreementModel
    return model.result_rules


def _find_base_with_column(inherited: Collection[str], name: str) -> type[AgreementModel] | None:
    """Return the built-in model that declares an inherited column, and most of the other inherited ones."""
    if name not in inherited:
        return None
    bases = [model for model in models.values() if name in model.outcomes]
    return max(bases, key=lambda base: len(base.outcomes.keys() & inherited), default=None)


def _find_similar_model(columns: Collection[str]) -> type[AgreementModel] | None:
    """Return the built-in model with most outcomes among some columns, if these are over two thirds of its outcomes.

    An older folder can lack the others. The columns of a Mesa model are the user's, whatever their names.
    """
    if "model_seed" in columns:
        return None
    counts = {model: len(model.outcomes.keys() & columns) for model in models.values()}
    similar = [model for model, count in counts.items() if 3 * count > 2 * len(model.outcomes)]
    return max(similar, key=counts.__getitem__, default=None)
