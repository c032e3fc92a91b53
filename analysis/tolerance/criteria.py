"""Criteria: the columns that a user's condition of success means, and whether they can tell anything."""

from ...core.errors import InputError, quote_value
from ...experiments.frames.outcomes import is_ok
from ...experiments.frames.populations import list_gains
from ...experiments.result import Result
from ..questions.conditions import list_names
from ..questions.response_names import resolve_response
from .findings import Finding

__all__ = ["list_criterion_cautions", "resolve_criterion"]


def resolve_criterion(result: Result, criterion: str) -> str:
    """Return a criterion with the stored names of its reporters, such as `error_reported` for `error`.

    Raises InputError unless the criterion is a string.
    """
    if not isinstance(criterion, str):
        raise InputError(f'the criterion {quote_value(criterion)} must be a text, such as "abs(bias) <= 10"')
    return resolve_response(result, criterion)


def list_criterion_cautions(result: Result, criterion: str | None) -> list[Finding]:
    """Return a caution if a criterion reads the gains of a society in which nobody has gained or lost anything."""
    runs = result.runs
    if criterion is None or "honest_gain" not in runs.columns or not is_ok(runs).any():
        return []

    gains = runs.filter(list_gains(runs))
    if set(gains.columns).isdisjoint(list_names(criterion)) or gains.fillna(0).to_numpy().any():
        return []
    return [Finding("the criterion compares the gains of agents, but all are 0", "add to agent.gain")]
