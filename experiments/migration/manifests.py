"""Read a manifest as if its author had typed each default that has changed since.

- A label gains the former defaults of its part.
- A former value that all points share becomes a factor with one level.
- A former value that differs between points goes into `former_settings`, which has an entry for each point. As a
  factor, it would change the design, and with it the pairs of runs that are compared.
"""

import re
from collections.abc import Mapping
from typing import Any

from ...models.agreement import AgreementModel
from ..designs.factors import build_part
from ..designs.level_forms import level_to_json
from ..folders.layout import read_design
from ..folders.manifest_keys import Manifest
from ..frames.columns import build_factor_column
from .former_values import FormerValues
from .part_texts import PartTexts, find_factor_catalogue, list_varied_parameters

__all__ = ["migrate_manifest"]

_RENAMED = {
    "figures": {
        "double-auction": "bilateral-trade",
        "efficiency": "negotiation-welfare",
        "power-network": "network-gains",
        "rounds": "consensus-rounds",
    },
    "measures": {
        "double-auction": "bilateral-trade",
        "rounds": "consensus-rounds",
        "threshold": "protocol-threshold",
    },
}
"""Today's names of the figures and measures in the studies of revision 0."""


def migrate_manifest(manifest: Manifest, model: type[AgreementModel] | None) -> None:
    """Change a manifest in memory; a second call changes nothing. Without its `model`, today's defaults are unknown."""
    study = manifest.get("study") or {}
    if not manifest.get("revision"):
        for kind in _RENAMED.keys() & study.keys():
            study[kind] = [_RENAMED[kind].get(name, name) for name in study[kind]]
    if model is None:
        return

    for factor in manifest["plan"]["factors"]:
        _rewrite_levels(manifest, model, factor)
    for name, value_by_point in FormerValues(manifest, model).find_all().items():
        _add_setting(manifest, model, name, value_by_point)


def _rewrite_levels(manifest: Manifest, model: type[AgreementModel], factor: str) -> None:
    """State the former defaults of a factor's parts wherever the manifest has their texts."""
    plan = manifest["plan"]
    labels = plan["factors"][factor]
    if not any(isinstance(label, str) for label in labels):
        return
    catalogue = find_factor_catalogue(model.Scenario, factor)
    varied = list_varied_parameters(factor, plan["factors"])
    stored = plan["settings"]["parts"].get(factor.partition(".")[0], {}) if "settings" in plan else {}
    contents = manifest["identity"]["factors"][factor]
    forms = plan.get("typed", {}).get(factor, [])

    texts_by_label: dict[str, PartTexts] = {}  # paired levels can repeat a label often
    for label, content in zip(labels, contents, strict=False):
        if isinstance(label, str) and label not in texts_by_label:
            texts_by_label[label] = PartTexts(manifest.get("revision", 0), stored, content)
    new_labels = {
        label: texts.state_defaults(label, catalogue, varied) for label, texts in texts_by_label.items()
    }
    new_labels = {old: new for old, new in new_labels.items() if new != old}
    if not new_labels or not _replace_labels(manifest, factor, new_labels):
        return

    for place, label in enumerate(labels):
        if isinstance(label, str) and label in new_labels:
            texts = texts_by_label[label]
            contents[place] = (
                texts.complete_content(contents[place]) if contents[place] != label else new_labels[label]
            )
            if len(forms) == len(labels):
                forms[place] = texts.state_defaults(forms[place], catalogue, varied)
    for kind, pairs in manifest.get("wording", {}).get(factor, {}).items():
        for pair in (pair for pair in pairs if pair[0] in new_labels):
            is_name = kind == "names" or pair in manifest["wording"][factor].get("names", ())
            words = pair[1] if is_name else texts_by_label[pair[0]].state_defaults(pair[1], catalogue, varied)
            pair[:] = new_labels[pair[0]], words


def _replace_labels(manifest: Manifest, factor: str, new_labels: Mapping[str, str]) -> bool:
    """Replace labels in the levels and in the condition. Return False instead if this would select other points."""
    plan = manifest["plan"]
    labels = [
        new_labels.get(label, label) if isinstance(label, str) else label for label in plan["factors"][factor]
    ]
    new_plan = plan.copy()
    new_plan["factors"] = {**plan["factors"], factor: labels}
    if plan.get("where"):
        in_quotes = rf"""(?<=['"])(?:{"|".join(map(re.escape, new_labels))})(?=['"])"""
        new_plan["where"] = re.sub(in_quotes, lambda match: new_labels[match[0]], str(plan["where"]))
        if read_design(new_plan).kept.tolist() != read_design(plan).kept.tolist():
            return False
        manifest["identity"]["where"] = new_plan["where"]
    plan.update(new_plan)
    return True


def _add_setting(
    manifest: Manifest, model: type[AgreementModel], name: str, value_by_point: Mapping[int, Any]
) -> None:
    """Give some points of the design a value for a parameter."""
    plan = manifest["plan"]
    point_count = len(read_design(plan))
    value = next(iter(value_by_point.values()))
    is_shared = len(value_by_point) == point_count and all(
        other == value for other in value_by_point.values()
    )
    if (
        not is_shared or name in plan["columns"]["runs"]
    ):  # the column can hold the values that the runs derived
        settings = plan.setdefault("former_settings", [{} for _ in range(point_count)])
        for point, own_value in value_by_point.items():
            settings[point][name] = own_value
        return

    field = model.Scenario.model_fields.get(name)
    plan["factors"][name] = [value]
    manifest["identity"]["factors"][name] = [level_to_json(build_part(field, value) if field else value)]
    # the columns of factors come before `replicate`
    column = build_factor_column(model, name, [value])
    columns = [*plan["columns"]["runs"].items()]
    place = [*plan["columns"]["runs"]].index("control" if plan.get("control") else "replicate")
    columns.insert(place, (name, [column.dtype, column.unit, column.meaning]))
    plan["columns"]["runs"] = dict(columns)
