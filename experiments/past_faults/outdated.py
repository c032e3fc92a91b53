"""Outdated results: say once that a correction concerns the runs of a folder that is opened.

Opening a folder imports no code of the user and repeats no run. Some corrections therefore remain only possible.
"""

import warnings
from collections.abc import Mapping
from logging import getLogger
from pathlib import Path
from typing import Any

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from ...models.catalogue import models
from ...models.shares import SHARE
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from .affected_runs import has_ignored_entries
from .corrections import ANY, CORRECTIONS, FILES, MESA, Correction, has_lost_control_seats
from .mixtures import collections_in, may_show_symptom, scenarios_of
from .old_networks import find_other_network, may_mix_equal_sizes
from .restored_scenarios import TRAITOR_PARTS, build_scenario_without, restore_design
from .sized_conditions import has_mislabelled_runs

__all__ = ["describe_missing_corrections", "warn_of_missing_corrections"]

_LOG = getLogger(__name__)
_FINDINGS: dict[tuple[Path, str, bool], str] = {}


def warn_of_missing_corrections(folder: Path, manifest: Manifest, layout: Layout) -> None:
    """Warn through the logger "accord" if the runs lack a correction. A process checks each folder only once."""
    is_new = _identify_folder(folder, manifest) not in _FINDINGS
    if is_new and (finding := describe_missing_corrections(folder, manifest, layout)):
        _LOG.warning(Caution(f"{folder} {finding}", CautionKind.OUTDATED_RUNS))


def describe_missing_corrections(folder: Path, manifest: Manifest, layout: Layout) -> str:
    """Return which corrections the runs lack, as the predicate of a sentence about their folder; empty if none."""
    missing = {name: fix for name, fix in CORRECTIONS.items() if name not in manifest.get("corrections", ())}
    if not missing:
        return ""

    key = _identify_folder(folder, manifest)
    if key not in _FINDINGS:
        _FINDINGS[key] = _examine_folder(folder, manifest, layout, missing)
    return _FINDINGS[key]


def _identify_folder(folder: Path, manifest: Manifest) -> tuple[Path, str, bool]:
    return folder.resolve(), repr(manifest["identity"]), "typed" in manifest["plan"]


def _examine_folder(
    folder: Path, manifest: Manifest, layout: Layout, missing: Mapping[str, Correction[Any]]
) -> str:
    frames = ("", *manifest["identity"]["record"])
    kinds = [layout.model]
    if layout.model in models and _has_file(manifest["identity"]["factors"]):
        kinds.append(FILES)
    own = {name: fix for name, fix in missing.items() if fix.covers_any(kinds) and fix.frame in frames}
    own = {name: fix for name, fix in own.items() if may_show_symptom(folder, layout, fix)}
    try:
        with warnings.catch_warnings(action="ignore"):  # the sweep has given its advice on these settings
            scenarios = _scenarios(folder, manifest, layout) if own else []
            certain, possible = [name for name, fix in own.items() if any(map(fix.concerns, scenarios))], []
    except InputError as error:
        certain = [name for name, fix in own.items() if fix.refusal and fix.refusal in str(error)]
        possible = [] if certain else _list_possible_corrections(folder, manifest, layout, own)
    if has_lost_control_seats(manifest):
        certain.append("control-seats")
    if has_ignored_entries(manifest):
        certain.append("nested-entries")
    if has_mislabelled_runs(folder, manifest, layout):
        certain.append("sized-conditions")
    other_network = find_other_network(folder, manifest, layout) if "typed-networks" in missing else None
    if other_network and other_network.is_mixed:
        certain.append("typed-networks")
    if layout.model not in models:
        certain += [
            name for name, fix in missing.items() if fix.model == MESA and collections_in(folder, layout)
        ]
    elif manifest.get("files"):
        possible += [name for name, fix in missing.items() if fix.model == ANY]
    findings = [f"{name}: {missing[name].meaning}" for name in certain]
    if possible:
        findings.append(f"without your code or files, accord cannot rule out {', '.join(possible)}")
    if "model_source" not in manifest["identity"]["code"]:  # all later commits record this key
        findings.append("accord cannot detect all errors of its first commit")
    if "typed-networks" in missing and not other_network and may_mix_equal_sizes(folder, manifest, layout):
        findings.append(
            f"typed-networks, if an earlier version resumed it: {missing['typed-networks'].meaning}"
        )
    if not findings and other_network:
        return (
            f"cannot rebuild its runs for replays, measures and descriptions: {other_network.description}; "
            f"{other_network.advise()}"
        )
    if not findings:
        return ""
    return (
        f"{'has' if certain else 'may have'} results that accord has corrected since ({'; '.join(findings)}); "
        "docs/upgrading.md has the details; repeat the sweep in another folder, and use accord compare"
    )


def _list_possible_corrections(
    folder: Path, manifest: Manifest, layout: Layout, corrections: Mapping[str, Correction[Any]]
) -> list[str]:
    """Return the corrections that cannot be ruled out, for a folder whose scenarios need missing code or files."""
    factors = manifest["identity"]["factors"]
    possible = {
        name: fix for name, fix in corrections.items() if not fix.fits_levels or fix.fits_levels(factors)
    }
    # without these factors, the conduct or the placement can decide the number of traitors
    states_traitors = "traitors" in factors or SHARE in factors
    if not states_traitors or not any(fix.ignores_conduct for fix in possible.values()):
        return [*possible]

    try:
        with warnings.catch_warnings(action="ignore"):
            scenarios = _build_scenarios_without_conduct(folder, manifest, layout)
            return [
                name
                for name, fix in possible.items()
                if not fix.ignores_conduct or any(map(fix.concerns, scenarios))
            ]
    except InputError:
        return [*possible]


def _has_file(content: Any) -> bool:
    """Return whether stored levels have a part with the name `file`, at any depth."""
    if isinstance(content, Mapping):
        return content.get("name") == "file" or any(map(_has_file, content.values()))
    return isinstance(content, list) and any(map(_has_file, content))


def _scenarios(folder: Path, manifest: Manifest, layout: Layout) -> list[Any]:
    """Return the scenarios of the runs. Raise InputError if they need code that is not imported, or lost files."""
    design = restore_design(folder, manifest, layout)
    return list(scenarios_of(Plan.of(models[layout.model], design, 1, 0, ())))


def _build_scenarios_without_conduct(folder: Path, manifest: Manifest, layout: Layout) -> list[Any]:
    """Return the scenarios of the runs, but with the default conduct, placement and initial opinions."""
    design = restore_design(folder, manifest, layout)
    omitted = (*TRAITOR_PARTS, "initial")
    return [build_scenario_without(omitted, layout, design, point) for point in range(len(layout.design))]
