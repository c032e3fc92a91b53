"""Plans for folders that an earlier version has begun with other points or seeds."""

import logging
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from ...core.errors import InputError
from ...core.parameters import Parameters
from ...models.placements.highest_degree import HighestDegree
from ..designs.design import Design
from ..designs.level_forms import level_to_json
from ..designs.plan import Plan
from ..designs.reach import SIZE
from ..folders.file_names import MANIFEST
from ..folders.identities import level_text
from ..folders.manifest import read_manifest_and_layout
from ..folders.questions import QUESTION, read_search_file
from .corrections import has_lost_control_seats
from .filled_caches import find_filled_copies
from .lost_diagonals import find_levels_without_diagonal

__all__ = ["keep_earlier_checksums_of_search", "keep_earlier_ties_of_study", "keep_plan_of_earlier_version"]

_LOG = logging.getLogger("accord")


def keep_plan_of_earlier_version(folder: Path, plan: Plan) -> Plan:
    """Return the plan with the points, seeds and checksums with which an earlier version has begun it in a folder."""
    plan = _keep_earlier_attacks(folder, plan)
    plan = _keep_earlier_sizes(folder, plan)
    plan = _keep_earlier_seats(folder, plan)
    plan = _keep_earlier_points(folder, plan)
    plan = _keep_earlier_seeds(folder, plan)

    for path in _list_begun_folders(folder, plan)[:1]:  # all parts of a sweep have the same checksums
        with suppress(InputError):  # a damaged manifest is reported when its folder is opened
            manifest, _ = read_manifest_and_layout(path)
            recorded = manifest["identity"]["factors"]
            if "inner-settings" not in manifest.get("corrections", ()):
                copies = find_filled_copies(plan.design, recorded)
                plan = replace(plan, history=replace(plan.history, earlier_forms=copies))
            if "matrix-diagonal" not in manifest.get("corrections", ()):
                plan = _keep_earlier_matrices(plan, recorded)
            plan = _keep_earlier_checksums(plan, recorded)
    return plan


def keep_earlier_checksums_of_search(folder: Path, plan: Plan) -> Plan:
    """Return the plan with the checksums with which an earlier version has begun a search, such as `threshold`."""
    question = read_search_file(folder / QUESTION) if (folder / QUESTION).is_file() else None
    if not isinstance(question, dict) or not isinstance(question.get("factors"), dict):
        return plan
    plan = _keep_earlier_matrices(plan, question["factors"])
    return _keep_earlier_checksums(plan, question["factors"])


def _keep_earlier_matrices(plan: Plan, recorded: Mapping[str, Sequence[Any]]) -> Plan:
    """Return the plan with checksums that omit the diagonal of a symmetric matrix, if the recorded levels have them."""
    forms = {**plan.history.earlier_forms, **find_levels_without_diagonal(plan.design, recorded)}
    return replace(plan, history=replace(plan.history, earlier_forms=forms))


def _keep_earlier_checksums(plan: Plan, recorded: Mapping[str, Sequence[Any]]) -> Plan:
    """Return the plan with checksums that depend on the order of sets, if the recorded levels have such a checksum.

    Versions up to 0.8.0 wrote them. They match if the order is the same again, as with a fixed PYTHONHASHSEED.
    """
    for factor, levels in plan.design.levels.items():
        objects = {
            id(level): level for level in levels if not isinstance(level, int | float | str | Parameters)
        }
        if not objects:
            continue
        stored = set(map(level_text, recorded.get(factor, ())))
        for level in plan.history.list_recorded_forms([*objects.values()]):
            earlier = level_text(level_to_json(level, sorts_sets=False))
            if earlier in stored and earlier != level_text(level_to_json(level)):
                return replace(plan, history=replace(plan.history, sorts_sets=False))
    return plan


def keep_earlier_ties_of_study(folder: Path, plan: Plan, study_name: str) -> Plan:
    """Return the plan of a study without random ties between hubs if its folder, or another part, was begun so.

    Up to version 0.5.0, the studies `mechanisms` and `traitors` took the first nodes in a tie.
    """
    if study_name not in ("mechanisms", "traitors") or "placement" not in plan.design.levels:
        return plan
    if plan.format_levels_for_manifest("placement") != ("random", "highest-degree(ties=random)"):
        return plan
    recorded = [design.levels.get("placement") for design in _read_earlier_designs(folder, plan)]
    if ("random", "highest-degree") not in recorded:
        return plan

    _LOG.warning(
        "%s was begun with placement=highest-degree, and can continue only with this level; the study now uses "
        "ties=random, which needs a new folder",
        folder,
    )
    placements = (plan.design.levels["placement"][0], HighestDegree())
    levels = {**plan.design.levels, "placement": placements}
    return plan.with_checked_design(replace(plan.design, levels=levels))


def _keep_earlier_attacks(folder: Path, plan: Plan) -> Plan:
    """Return the plan of a sample or a part without the later standard attacks if it was begun without them.

    A further level would move the points of a sample, and the runs of a part. A whole grid simply grows.
    """
    build_original = plan.history.build_with_original_attacks
    if build_original is None or (plan.part is None and not plan.design.own_seeds):
        return plan
    for path in _list_begun_folders(folder, plan):
        manifest, layout = read_manifest_and_layout(path)
        # a small sample can lack an attack by chance
        attacks = {*manifest.get("later_attacks", ()), *layout.design.levels.get("conduct", ())}
        if attacks.isdisjoint(plan.origin.later_attacks):
            return replace(build_original(plan.record), part=plan.part, until=plan.until)
    return plan


def _keep_earlier_seats(folder: Path, plan: Plan) -> Plan:
    """Return the plan without factors for the traitors' seats if the control runs of its folder lack them."""
    if plan.history.unseated is None or not (folder / MANIFEST).exists():
        return plan
    if not has_lost_control_seats(read_manifest_and_layout(folder)[0]):
        return plan
    return plan.with_checked_design(plan.history.unseated)


def _keep_earlier_sizes(folder: Path, plan: Plan) -> Plan:
    """Return the plan with `network.n` inside the levels of `network` if its folder, or another part, has this form.

    Earlier versions chose it whenever a topology had no parameter `n`.
    """
    if plan.history.build_former is None:
        return plan
    if all(
        SIZE in design.levels or not design.side_by_side for design in _read_earlier_designs(folder, plan)
    ):
        return plan
    return replace(plan.history.build_former(plan.record), part=plan.part, until=plan.until)


def _read_earlier_designs(folder: Path, plan: Plan) -> list[Design]:
    """Return the designs that a folder and the other parts of its sweep already have."""
    return [read_manifest_and_layout(path)[1].design for path in _list_begun_folders(folder, plan)]


def _list_begun_folders(folder: Path, plan: Plan) -> list[Path]:
    """Return a folder and the other parts of its sweep, as far as they have a manifest."""
    folders = [folder]
    if plan.part is not None:
        folders += folder.parent.glob("part-*")
    return [path for path in folders if (path / MANIFEST).exists()]


def _keep_earlier_points(folder: Path, plan: Plan) -> Plan:
    """Return the plan of a sample without rounding if its folder, or another part of the sweep, has such points.

    Earlier versions recorded the drawn values of parameters that the model rounds, such as a price ceiling.
    """
    exact = plan.design.unrounded
    if exact is None:
        return plan

    recorded = _read_earlier_designs(folder, plan)
    for factor, levels in exact.levels.items():
        drawn = {level for level in levels if isinstance(level, float)}
        lost = drawn.difference(plan.design.levels[factor]) if drawn else drawn
        if lost and any(lost.intersection(design.levels.get(factor, ())) for design in recorded):
            earlier = Plan.of(plan.model, exact, plan.replicates, plan.seed, plan.record)
            return replace(earlier, part=plan.part, until=plan.until)
    return plan


def _keep_earlier_seeds(folder: Path, plan: Plan) -> Plan:
    """Return the plan of a sample with common random numbers if its folder, or another part of the sweep, has them.

    Earlier versions gave all points of a sample the same random numbers.
    """
    if not plan.design.own_seeds:
        return plan
    begun = _read_earlier_designs(folder, plan)
    if not begun or any(design.own_seeds for design in begun):
        return plan
    return replace(plan, design=replace(plan.design, own_seeds=False))
