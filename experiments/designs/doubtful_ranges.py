"""Doubtful ranges: a sample from "0..1" draws only whole numbers for a field such as ``tax: float = 0``.

accord takes the type from the field's value. Using the annotation would change the samples in existing results
folders, so accord only warns.
"""

import re
from typing import Any

from ...core.cautions import Caution, CautionKind
from ...core.dotted_parameters import get_default_or_none
from ...core.settings_objects import find_annotation
from ...core.signatures import read_signature
from ...models.agreement import AgreementModel
from .design import Design
from .factors import build_part
from .sampling import Range

__all__ = ["describe_doubtful_range"]

_FLOAT = re.compile(r"\bfloat\b")  # an annotation can be a type, a union or a string


def describe_doubtful_range(
    model: type[AgreementModel], listed: Design, factor: str, span: Range | None
) -> list[Caution]:
    """Return a caution if the user's `float` is sampled in whole numbers. `listed` has the factors without a range."""
    name, _, path = factor.partition(".")
    if span is None or not span.is_whole or not path:
        return []

    field = model.Scenario.model_fields.get(name)
    owners = listed.levels.get(name, ())
    if field is not None:
        owners = tuple(build_part(field, level) for level in owners or [get_default_or_none(field)])
    if not any(_is_declared_as_float(owner, path) for owner in owners):
        return []

    scale = "..log" if span.is_log else ""
    text = (
        f"{factor} is declared as a float, but its range has integer bounds, so only whole numbers are drawn; write "
        f'"{span.low:.1f}..{span.high:.1f}{scale}" to draw fractions, or list the whole numbers'
    )
    return [Caution(text, CautionKind.DECISIVE_SETTING, subject=factor)]


def _is_declared_as_float(owner: Any, path: str) -> bool:
    """Return whether an entry of a settings object, or a keyword of a class of agents, is annotated with `float`."""
    if hasattr(owner, "agent_class"):
        keyword = read_signature(owner.agent_class.__init__).parameters.get(path)
        annotation = keyword.annotation if keyword else None
    else:
        annotation = find_annotation(owner, path)
    return bool(_FLOAT.search(str(annotation)))
