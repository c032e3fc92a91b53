"""Texts in a condition that are meant as a level, but match none, such as 'rnig', or 'ring' for the level ring(n=9).

Such a text cannot be given another meaning, because folders store the condition. New sweeps are therefore refused.
"""

from pydantic.fields import FieldInfo

from ...core.errors import InputError, UnknownNameError, quote_value
from ...models.agreement import AgreementModel
from .design import Design, replace_network_synonyms
from .factors import accepts_level, build_part, find_field_of_factor
from .labelled_levels import list_levels
from .level_forms import levels_to_cells
lazy from ...models.spreadsheets.conditions import list_compared_texts

__all__ = ["reject_unmatched_levels"]

_ARBITRARY_TEXT = "no-such-level"
_MAX_LIST_LENGTH = 200  # characters


def reject_unmatched_levels(model: type[AgreementModel], design: Design) -> None:
    """Raise InputError if the condition of a design compares a factor with a text that is none of its levels.

    A valid choice that this design lacks, such as 'star' among rings, is allowed, so that sweeps can share a condition.
    """
    if not design.where:
        return
    where = replace_network_synonyms(design.where, design.levels.get("network", ()))
    compared = list_compared_texts(where)
    for factor, text in compared:
        labels = levels_to_cells(design.levels[factor])
        # a condition with both 'ring' and 'ring(n=9)' knows that they differ
        is_told_apart = any(name == factor and other.startswith(f"{text}(") for name, other in compared)
        if text in labels or is_told_apart:
            continue
        field = find_field_of_factor(model, design, factor)
        if fix := _advise_on_spelling(design, factor, field, text):
            raise InputError(f"where: no level of {factor} is written as {quote_value(text)}", fix)
        if not _is_other_choice(design, field, text):
            error = UnknownNameError(f"level of {factor}", text, map(str, labels), _MAX_LIST_LENGTH)
            raise error.add_owners("where")


def _advise_on_spelling(design: Design, factor: str, field: FieldInfo | None, text: str) -> str:
    """Return the fix if a text is another form of a level, or only its name; otherwise an empty string."""
    levels = design.levels[factor]
    labels = [*map(str, levels_to_cells(levels))]
    built = text if field is None else str(build_part(field, text))  # ring(30) has the label ring(n=30)
    for cell in levels_to_cells(levels):
        if str(cell) == built:  # a number needs no quotes
            return f"write {cell!r}"

    for level, label in zip(list_levels(levels), labels, strict=True):
        if isinstance(level.value, tuple) and str(level.value) == text:
            return f"write {label!r}"
        # a factor such as rule.f can turn the level w-msr into w-msr(f=2)
        if label.startswith(f"{text}(") or (level.added and level.typed == text):
            return f"write levels such as {label!r}, or {factor}.str.startswith({text.partition('(')[0]!r})"
    return ""


def _is_other_choice(design: Design, field: FieldInfo | None, text: str) -> bool:
    """Return whether a text is evidently no mistake, although the design lacks this level."""
    if field is None or accepts_level(field, _ARBITRARY_TEXT):
        return design.own_seeds  # a small sample can miss a level
    return accepts_level(field, text)
