"""Missing answers in a table of parties. On request, their parties are left out, or a number takes their place."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from itertools import compress
from math import isfinite
from statistics import fmean, median
from typing import Annotated, Any, Final

import numpy as np
from numpy.typing import NDArray
from pydantic import BeforeValidator, Field

from ...core.errors import InputError, quote_value
from ..networks.everybody import Everybody, is_unlisted
from ..networks.network import Network, select_nodes
from ..spreadsheets.decimals import number_in, reason_against_comma

__all__ = ["Missing", "check_answers", "listed", "without_gaps"]

_FILLS: Final[dict[str, Any]] = {"mean": fmean, "median": median}


def _parse_gap_treatment(value: Any) -> Any:
    if value is None or value in ("drop", *_FILLS):
        return value
    number = number_in(str(value))
    if number is None:
        raise InputError(
            f"{quote_value(value)} is not a way to treat missing answers",
            "use drop, mean, median or a number",
        )
    return number


Missing = Annotated[
    float | str | None,
    BeforeValidator(_parse_gap_treatment),
    Field(
        title="Treatment of missing values",
        description="what happens to a missing answer in a column that a parameter reads: drop leaves the party out; "
        "mean, median or a number takes the place of the answer; none: an error",
    ),
]
"""Type of the parameter `missing`."""


def without_gaps(
    network: Network, columns: Collection[str], missing: float | str | None, title: str
) -> tuple[Network, list[str]]:
    """Return a network whose nodes have all answers in some attributes, and notes.

    Gaps in a column of words are filled with nothing. The parameter that reads the column decides what they mean.

    Raises
    ------
    InputError
        If a number is missing and `missing` is None, or if the comma of a number has two readings.
    """
    attributes = dict(network.attributes or {})
    labels = network.node_labels
    notes = []
    is_kept = np.ones(network.n, dtype=bool)
    for column in columns:
        values = attributes[column]
        if missing is None:
            check_answers(labels, values, column, title)
            continue

        answers = [value for value in values if value is not None]
        _refuse_ambiguous_commas(answers, column, title)
        if len(answers) == len(values):
            continue
        if not answers:
            raise InputError(f"{title}: the column {quote_value(column)} is empty", "choose another column")

        gap_note = _describe_gaps(labels, values, column, title)
        if missing == "drop":
            is_kept &= [value is not None for value in values]
            notes.append(f"{gap_note}; these parties and their links are left out")
        elif _are_numbers(answers):  # the gaps in a column of words stay
            fill = float(_FILLS[missing](answers) if isinstance(missing, str) else missing)
            attributes[column] = tuple(fill if value is None else value for value in values)
            notes.append(f"{gap_note}; they get {fill:g}")

    if not notes:  # no gap was filled, and no party was left out
        return network, notes
    return _keep_nodes(network, is_kept, attributes), notes


def check_answers(labels: Sequence[str], values: Sequence[Any], column: str, title: str) -> None:
    """Raise InputError if a column of numbers has a gap, or if the comma of a number has two readings."""
    answers = [value for value in values if value is not None]
    _refuse_ambiguous_commas(answers, column, title)
    if 0 < len(answers) < len(values) and _are_numbers(answers):
        raise InputError(
            f"{_describe_gaps(labels, values, column, title)}",
            "add the values, leave these parties out with "
            "parties.missing=drop, or fill the gaps with parties.missing=mean (or median, or a number)",
        )


def _describe_gaps(labels: Sequence[str], values: Sequence[Any], column: str, title: str) -> str:
    labels_with_gaps = [label for label, value in zip(labels, values, strict=True) if value is None]
    return f"{title} has no value for {listed(labels_with_gaps)} in the column {quote_value(column)}"


def _are_numbers(answers: Sequence[Any]) -> bool:
    return all(isinstance(value, float) and isfinite(value) for value in answers)


def _refuse_ambiguous_commas(answers: list[Any], column: str, title: str) -> None:
    """Raise an InputError for an answer such as 1,500, whose comma can separate decimals or thousands."""
    for answer in answers:
        reason = reason_against_comma(answer) if isinstance(answer, str) else None
        if reason:
            raise InputError(f"{title}, column {quote_value(column)}: {reason}")


def _keep_nodes(network: Network, is_kept: NDArray[np.bool_], attributes: dict[str, Any]) -> Network:
    """Return the network of some nodes. `attributes` has the values of all nodes."""
    if not is_kept.any():
        raise InputError(f"{network.name}: no party has all answers", "use parties.missing=mean")
    if is_unlisted(network):  # a large complete network, which stores no links
        labels = tuple(compress(network.node_labels, is_kept))
        attributes = {name: tuple(compress(values, is_kept)) for name, values in attributes.items()}
        return Everybody(len(labels), network.name, labels, attributes)
    return select_nodes(replace(network, labels=network.node_labels, attributes=attributes), is_kept)


def listed(names: Collection[str], most: int = 10) -> str:
    """Return the first names as a text."""
    shown_names = [*names][:most]
    if len(names) > most:
        shown_names.append("...")
    return ", ".join(shown_names)
