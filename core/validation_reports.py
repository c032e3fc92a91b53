"""Validation reports: which of pydantic's reports about some input the user should read."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

__all__ = ["select_reports"]

_TYPE_NAME = re.compile(r"int|float|str|bool|none|constrained-\w+|[\w-]+\[.*\]")
"""The names of types that pydantic adds to its errors if a field accepts several types, such as "list[float]"."""


def select_reports(reports: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return one report for each refused value. Their locations contain no names of types."""
    likeliest = _select_likeliest_errors([dict(report) for report in reports])
    return _keep_one_report_per_value(likeliest)


def _select_likeliest_errors(errors: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return only the errors for the type that the user probably meant.

    If a field accepts several types, pydantic reports errors for each type. The user probably meant the type with the
    fewest errors. If two types have equally many errors, the user probably meant the type whose error is nested more
    deeply. For the value ``[0.1, "x"]`` of a field for a number or a list of numbers, pydantic says that the value is
    not a number, and that its second entry is not a number. Only the second error is returned.
    """
    # The location "loc" of such an error is (field, name of the type, index or key, ...).
    depths: dict[tuple[Any, Any], list[int]] = {}  # the depth of each error, by field and type
    for error in errors:
        location = error["loc"]
        if len(location) > 1 and _TYPE_NAME.fullmatch(str(location[1])):
            field, type_name = location[:2]
            depths.setdefault((field, type_name), []).append(len(location))

    def rank_type(field_and_type: tuple[Any, Any]) -> tuple[int, int]:
        """Sort types with few errors first, and among them those with deep errors."""
        error_depths = depths[field_and_type]
        return len(error_depths), -max(error_depths)

    meant_types: dict[Any, Any] = {}  # the name of the first type in this order, by field
    for field, type_name in sorted(depths, key=rank_type):
        meant_types.setdefault(field, type_name)

    likeliest = []
    for error in errors:
        location = error["loc"]
        has_several_types = location[:2] in depths
        if not has_several_types or meant_types[location[0]] == location[1]:
            without_types = [key for key in location if not _TYPE_NAME.fullmatch(str(key))]
            likeliest.append({**error, "loc": without_types})
    return likeliest


def _keep_one_report_per_value(reports: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the last report for each value. A value that can have several types has a report for each of them.

    If a number or a string would do, the report about the number is kept, because quotes would rarely help.
    """
    by_location: dict[tuple[str, ...], dict[str, Any]] = {}
    for report in reports:
        location = tuple(map(str, report["loc"]))
        if location not in by_location or report["type"] != "string_type":
            by_location[location] = report
    return list(by_location.values())
