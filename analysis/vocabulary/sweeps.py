"""The title of a sweep."""

from ...experiments.result import Result
from ..labels import heading, join_names, plural
from .factors import name_factor

__all__ = ["name_model", "name_sweep"]

_MAX_NAMED_FACTORS = 5


def name_model(result: Result) -> str:
    """Return the title of the model. That of a user's class does not name its file."""
    return heading(result.model.rpartition(":")[2].rpartition(".")[2])


def name_sweep(result: Result) -> str:
    """Return the model and the varied factors in words.

    >>> from accord import sweep
    >>> name_sweep(sweep("price-ledger", mechanism=["merkle", "quorum"], traitors=[0, 1]))
    'Price ledger, by mechanism and number of traitors'
    """
    runs = result.runs
    model = name_model(result)
    varied = [factor for factor in result.factors if runs[factor].nunique(dropna=False) > 1]
    phrases = [name_factor(runs, factor).phrase for factor in varied]
    if len(phrases) > _MAX_NAMED_FACTORS:
        phrases[_MAX_NAMED_FACTORS - 1 :] = [plural(len(phrases) - _MAX_NAMED_FACTORS + 1, "other factor")]
    return f"{model}, by {join_names(phrases)}" if phrases else model
