"""The parameter `traitor_share`, which states the number of traitors as a share of the parties.

Each of accord's scenarios with `traitors` gets this parameter, and converts it before its own checks. The models
therefore read only `traitors`. If a user's model declares a parameter with the same name, accord leaves it alone.
"""

from collections.abc import Collection, Mapping
from math import floor
from typing import Any

from pydantic import BaseModel, Field

from ..core.signatures import read_annotations

__all__ = [
    "RIVALS",
    "SHARE",
    "adapt_baseline_to_traitor_factor",
    "convert_share_to_traitor_count",
    "declare_traitor_share",
    "has_traitor_share",
]

SHARE = "traitor_share"
RIVALS = {"traitors": SHARE, SHARE: "traitors"}
"""For each way to state the number of traitors, the other way."""
_MEANING = (
    "share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up"
)


def convert_share_to_traitor_count(share: float, parties: int) -> int:
    """Return the number of traitors that is nearest to a share of the parties. Halves are rounded up.

    >>> [convert_share_to_traitor_count(share, n) for share, n in [(0.25, 9), (0.25, 10), (0.58, 25)]]
    [2, 3, 15]
    """
    exact = round(share * parties, 7)  # in floating point, 0.58 * 25 is just below 14.5
    return floor(exact + 0.5)


def declare_traitor_share(scenario_class: type[BaseModel]) -> None:
    """Add `traitor_share` after `traitors` in a new class, before pydantic collects its fields."""
    if "traitors" not in vars(scenario_class):
        return
    annotations = {}
    for name, annotation in read_annotations(scenario_class).items():
        annotations[name] = annotation
        if name == "traitors":
            annotations[SHARE] = float | None
    scenario_class.__annotations__ = annotations
    setattr(scenario_class, SHARE, Field(None, ge=0, le=1, title="Share of traitors", description=_MEANING))


def has_traitor_share(scenario_class: type[BaseModel]) -> bool:
    """Return whether a scenario has accord's `traitor_share`, as opposed to none or the user's own."""
    field = scenario_class.__pydantic_fields__.get(SHARE)
    return field is not None and field.description == _MEANING


def adapt_baseline_to_traitor_factor(levels: Mapping[str, Any], factors: Collection[str]) -> dict[str, Any]:
    """Return the levels of a baseline, in which "no traitors" uses the factor that the sweep has.

    >>> adapt_baseline_to_traitor_factor({"traitors": 0}, ["network", "traitor_share"])
    {'traitor_share': 0}
    """
    restated = dict(levels)
    for name, rival in RIVALS.items():
        is_zero = str(levels.get(name)) in ("0", "0.0", "[0]", "[0.0]")
        if is_zero and rival in factors and name not in factors and rival not in levels:
            restated[rival] = restated.pop(name)
    return restated
