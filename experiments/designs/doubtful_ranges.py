"""Doubtful ranges: a sample from "0..1" draws only whole numbers for a field such as ``tax: float = 0``.

accord takes the type from the field's value. Using the annotation would change the samples in existing results
folders, so accord only warns. Likewise, a search tries only 0 and 1 for "0..1", even if a field takes fractions.
"""

import re
from collections.abc import Mapping
from typing import Any

from ...core.cautions import Caution
from ...core.dotted_parameters import get_default_or_none
from ...core.settings_objects import find_annotation
from ...core.signatures import read_signature
from ...models.agreement import AgreementModel
from .design import Design
from .factors import build_part, find_field_of_factor, takes_only_integers
from .sampling import Range

__all__ = ["describe_doubtful_range", "describe_range_of_two_values"]

_FLOAT = re.compile(r"\bfloat\b")  # an annotation can be a type, a union or a string


def describe_doubtful_range(
    model: type[AgreementModel], listed: Design, factor: str, span: Range | None
) -> list[Caution]:
    """Return a caution if the user's `float` is sampled in whole numbers. `listed` has the factors without a range."""
    if span is None or not span.is_whole or not _has_float_annotation(model, listed, factor):
        return []

    scale = "..log" if span.is_log else ""
    caution = Caution.decisive(
        factor,
        f"{factor} is declared as a float, but its range has integer bounds",
        consequence="only whole numbers are drawn",
        fix=f'write "{span.low:.1f}..{span.high:.1f}{scale}" to draw fractions, or list the whole numbers',
        plain="only whole numbers were drawn for a parameter that can also have fractions",
    )
    return [caution]


def describe_range_of_two_values(
    model: type[AgreementModel], listed: Design, factor: str, given: Any
) -> list[Caution]:
    """Return a caution if a search tries only the ends of a range, although the factor takes fractions.

    `given` is the factor as the user typed it, and `listed` has the levels of all factors.
    """
    levels = listed.levels[factor]
    is_text_range = isinstance(given, str) and given.count("..") == 1
    is_mapping_range = isinstance(given, Mapping) and given.keys() == {"from", "to"}
    if len(levels) != 2 or not (is_text_range or is_mapping_range):
        return []
    takes_fractions = takes_only_integers(find_field_of_factor(model, listed, factor)) is False
    if not takes_fractions and not _has_float_annotation(model, listed, factor):
        return []

    low, high = levels
    # only the parameters of a conduct are searched continuously
    finer = f"{low}.0..{high}.0" if factor.startswith("conduct.") else f"{low}..{high}..0.1"
    caution = Caution.decisive(
        factor,
        f"the range of {factor} has integer bounds",
        consequence=f"the search tries only {low} and {high}",
        fix=f'write "{finer}" to try fractions, or list the two values',
        plain="the search tried only the two ends of a range, although the parameter can also have fractions",
    )
    return [caution]


def _has_float_annotation(model: type[AgreementModel], listed: Design, factor: str) -> bool:
    """Return whether the user has annotated the parameter of a dotted factor with `float`."""
    name, _, path = factor.partition(".")
    if not path:
        return False
    field = model.Scenario.model_fields.get(name)
    owners = listed.levels.get(name, ())
    if field is not None:
        owners = tuple(build_part(field, level) for level in owners or [get_default_or_none(field)])
    return any(_is_declared_as_float(owner, path) for owner in owners)


def _is_declared_as_float(owner: Any, path: str) -> bool:
    """Return whether an entry of a settings object, or a keyword of a class of agents, is annotated with `float`."""
    if hasattr(owner, "agent_class"):
        keyword = read_signature(owner.agent_class.__init__).parameters.get(path)
        annotation = keyword.annotation if keyword else None
    else:
        annotation = find_annotation(owner, path)
    return bool(_FLOAT.search(str(annotation)))
