"""Seats: a control run has the same traitors as its run, also if a conduct by name, role or column chooses them.

Such a conduct implies the number of traitors and their placement. The design then states both as factors, so that they
remain if the control replaces the conduct.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import numpy as np

from ...agents.conducts._several import Several
from ...core.cautions import Caution, CautionKind
from ...models.parties.scenario import PartyScenario
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .design import Design, paired
from .labelled_levels import pick_levels
from .level_forms import level_to_key

__all__ = ["add_traitor_seats_to_controls", "list_seating_notes"]

_SEATS = ("traitors", "placement")


def add_traitor_seats_to_controls(design: Design, scenario_at: Callable[[int], Scenario]) -> Design:
    """Return a design whose control points have the traitors of their points. `scenario_at` takes a point's number.

    Conducts that choose different traitors get different control points.
    """
    missing = [name for name in _SEATS if name not in _list_stated(design)]
    if not (missing and _controls_conducts(design) and _seating(design)):
        return design
    numbers = np.arange(len(design))
    points = np.setdiff1d(numbers, design.find_control_points(numbers)).tolist()
    seats = [_find_seats(scenario_at(point)) for point in points]
    added = {name: tuple(own[name] for own in seats) for name in missing}
    added = {name: own if len({*map(level_to_key, own)}) > 1 else own[:1] for name, own in added.items()}
    if design.chosen is None and all(len(own) == 1 for own in added.values()):
        return replace(design, levels={**design.levels, **added})
    places = design.find_level_indices(points)
    levels = {
        factor: pick_levels(own, places[factor]) if len(own) > 1 else own
        for factor, own in design.levels.items()
    }
    last = design.find_level_indices(design.find_control_points(points[:1]))
    control = {factor: pick_levels(design.levels[factor], last[factor]) for factor in design.control}
    whole = paired(levels | added, control=control)
    return replace(design, levels=whole.levels, side_by_side=True, where=None, chosen=None)


def _find_seats(scenario: Scenario) -> dict[str, Any]:
    assert isinstance(scenario, PartyScenario), (
        "a conduct that chooses its traitors needs a scenario with seats"
    )
    return scenario.seats()


def list_seating_notes(design: Design) -> list[str]:
    """Return a note if honest runs are no control for a conduct that chooses its traitors."""
    seating = _seating(design)
    is_stated = {*_SEATS} <= _list_stated(design)
    has_baseline = any(not getattr(level, "lies", True) for level in design.levels.get("conduct", ()))
    if not seating or is_stated or not (has_baseline or "conduct" in design.control):
        return []
    return [
        Caution(
            f"conduct={seating[0]} chooses its own traitors",
            CautionKind.UNFAIR_COMPARISON,
            subject="conduct",
            value=seating[0],
            consequence="runs with another conduct can have other traitors",
            fix="to compare the same parties, use the control conduct=honest",
            plain="one conduct chooses its own traitors, so the compared runs can have different traitors",
        )
    ]


def _list_stated(design: Design) -> set[str]:
    """Return the parameters that the factors determine."""
    return {"traitors" if factor == SHARE else factor.partition(".")[0] for factor in design.levels}


def _seating(design: Design) -> list[Several]:
    """Return the conducts that choose their traitors."""
    return [level for level in design.levels.get("conduct", ()) if isinstance(level, Several)]


def _controls_conducts(design: Design) -> bool:
    """Return whether the control replaces the conduct, and leaves the choice of the traitors to the other runs."""
    if "conduct" not in design.control or {*_SEATS, SHARE} & {*design.control}:
        return False
    return not isinstance(design.point(int(design.find_control_points([0])[0]))["conduct"], Several)
