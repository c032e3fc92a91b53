"""The names in a response or criterion: the columns that a user means by them, and whom these columns cover."""

from ...experiments.frames.populations import describe_coverage
from ...experiments.result import Result
from ..runs.renamed_columns import find_meant_column
from ..vocabulary.results import name_result, name_step_result, name_time
from ..vocabulary.title import Title
from .conditions import list_names, replace_names

__all__ = ["describe_covered_agents", "name_response", "resolve_response"]


def resolve_response(result: Result, response: str) -> str:
    """Return a response with the stored names of its reporters, such as `error_reported` for `error`."""
    if response in result.runs.columns:  # such a name can consist of several words
        return find_meant_column(result, response)

    names = dict.fromkeys(list_names(response))
    return replace_names(response, {name: _resolve_name(result, name) for name in names})


def _resolve_name(result: Result, name: str) -> str:
    column, at_sign, step = name.partition("@")
    return find_meant_column(result, column, by_step=bool(at_sign)) + at_sign + step


def name_response(result: Result, response: str) -> Title:
    """Return the title of a response, which can be a value at a step. A condition stays as it was typed."""
    column, _, step = response.partition("@")
    if not (column.isidentifier() and step.isdecimal()):
        return name_result(result.runs, response)
    title = name_step_result(result.runs, column)
    return title._replace(words=f"{title.words} at {name_time(result.runs).phrase} {step}")


def describe_covered_agents(result: Result, response: str) -> list[str]:
    """Return the sentences that say whether a response covers the agents without a node; usually none."""
    columns = [name.partition("@")[0] for name in (response, *list_names(response))]
    return describe_coverage(result, columns)
