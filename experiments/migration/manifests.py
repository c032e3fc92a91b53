"""Read a manifest as if its author had typed each default that has changed since.

- A label gains the former defaults of its part.
- A former value that all points share becomes a factor with one level.
- A former value that differs between points goes into `former_settings`, which has an entry for each point. As a
  factor, it would change the design, and with it the pairs of runs that are compared.
"""

import re
from itertools import chain
from typing import Any

from ...models.agreement import AgreementModel
from ..designs.factors import describe_level
from ..designs.level_forms import walk_content_parts
from ..folders.layout import read_design
from ..folders.manifest_keys import Manifest
from ..frames.columns import build_factor_column
from ..stored_code.stored_files import NO_FILES, StoredFiles
from .assumption_lines import migrate_choices
from .caution_subjects import migrate_caution_subjects
from .former_values import FormerValues
from .network_files import FormerReadings
from .part_texts import PartTexts

__all__ = ["migrate_manifest"]

_RENAMED = {
    "double-auction": "bilateral-trade",
    "efficiency": "negotiation-welfare",
    "power-network": "network-gains",
    "rounds": "consensus-rounds",
    "threshold": "protocol-threshold",
}
"""Today's names of the figures and measures in the studies of revision 0."""
_TYPED_GRID = re.compile(r"(pie|trade)\(.*\bsteps=100[,)]")


def migrate_manifest(
    manifest: Manifest, model: type[AgreementModel] | None, files: StoredFiles = NO_FILES
) -> None:
    """Change a manifest in memory; a second call changes nothing. Without its `model`, today's defaults are unknown."""
    revision = manifest.get("revision", 0)
    study = manifest.get("study") or {}
    if revision == 0:
        for kind in study.keys() & {"figures", "measures"}:
            study[kind] = [_RENAMED.get(name, name) for name in study[kind]]
    if "choices" in manifest:
        manifest["choices"] = migrate_choices(manifest["choices"])
    migrate_caution_subjects(manifest.get("cautions", ()))
    if model is None:
        return

    manifest["plan"].pop("former_settings", None)  # a merged folder has those of its day
    if revision <= 1:
        _name_price_rules(manifest)
        _forget_typed_grids(manifest)
    readings = FormerReadings(revision, files, manifest["plan"])
    for factor in manifest["plan"]["factors"]:
        _rewrite_levels(manifest, model, factor, readings)
    for name, value_by_point in FormerValues(manifest, model).find_all().items():
        _add_setting(manifest, model, name, value_by_point)


def _name_price_rules(manifest: Manifest) -> None:
    """Replace a `price_rule` of None. It meant `competitive`, except on a network, where a row restores `pairs`."""
    for part in walk_content_parts(manifest["identity"]["factors"].get("institution")):
        if part.get("price_rule", "") is None:
            part["price_rule"] = "competitive"


def _forget_typed_grids(manifest: Manifest) -> None:
    """Forget a typed `steps=100` of a `pie` or a `trade`, because a parameter must not be set in two places.

    Its label omits it, so a row of `FORMER_DEFAULTS` gives such a level `domain.steps=100` where this matters.
    """
    forms = manifest["plan"].get("typed", {}).get("domain", [])
    forms[:] = [None if _TYPED_GRID.match(str(form)) else form for form in forms]


def _rewrite_levels(
    manifest: Manifest, model: type[AgreementModel], factor: str, readings: FormerReadings
) -> None:
    """State the former defaults of a factor's parts wherever the manifest has their texts."""
    plan = manifest["plan"]
    labels = plan["factors"][factor]
    contents = manifest["identity"]["factors"][factor]
    content_by_label = {label: contents[place] for place, label in enumerate(labels) if type(label) is str}
    stored = plan["settings"]["parts"] if "settings" in plan else {}
    texts = PartTexts(model.Scenario, factor, plan["factors"], manifest.get("revision", 0), stored, readings)
    rewritten = {old: texts.state_defaults(old, content) for old, content in content_by_label.items()}
    for content in contents:
        texts.update_varied_defaults(content)
    new_labels = {old: new for old, new in rewritten.items() if new != old}
    if not new_labels:
        return

    plan["factors"][factor] = [new_labels.get(str(label), label) for label in labels]
    _relabel_answer_rows(manifest, factor, new_labels)
    if plan.get("where"):  # the condition must select the same points as in its day
        in_where = plan.setdefault("labels_in_where", {}).setdefault(factor, {})
        in_where.update({new: in_where.get(old, old) for old, new in new_labels.items()})
    forms = plan.get("typed", {}).get(factor, [])
    for place, label in enumerate(labels):
        if type(label) is str and label in new_labels:
            # the content of a dotted factor is only its label
            is_text = contents[place] == label
            contents[place] = new_labels[label] if is_text else texts.complete_content(contents[place])
            if len(forms) == len(labels):
                forms[place] = texts.state_defaults(forms[place], content_by_label[label])

    wording = manifest.get("wording", {}).get(factor, {})
    names = dict(wording.get("names", ()))
    for pair in chain.from_iterable(wording.values()):
        label, words = pair
        if label in new_labels:
            new_words = words if label in names else texts.state_defaults(words, content_by_label[label])
            pair[:] = new_labels[label], new_words


def _relabel_answer_rows(manifest: Manifest, factor: str, new_labels: dict[str, str]) -> None:
    """Let the cells of a study's answer find their rows under the new labels of a factor."""
    answer = manifest.get("study_answer") or {}
    for cell in answer.get("cells", {}).values():
        row = cell.get("row", {})
        if isinstance(row.get(factor), str):
            row[factor] = new_labels.get(row[factor], row[factor])


def _add_setting(manifest: Manifest, model: type[AgreementModel], name: str, values: dict[int, Any]) -> None:
    """Give a parameter a value at some points of the design."""
    plan = manifest["plan"]
    point_count = len(read_design(plan))
    first = next(iter(values.values()))
    is_shared = [*values.values()] == [first] * point_count
    has_column = name in plan["columns"]["runs"]  # it holds the stored values that the runs derived
    if has_column or not is_shared:
        by_point = plan.setdefault("former_settings", [{} for _ in range(point_count)])
        for point, value in values.items():
            by_point[point][name] = value
        return

    plan["factors"][name] = [first]
    manifest["identity"]["factors"][name] = [describe_level(model.Scenario, name, first)]
    column = build_factor_column(model, name, [first])
    columns = [*plan["columns"]["runs"].items()]
    after_factors = [*plan["columns"]["runs"]].index("control" if plan.get("control") else "replicate")
    columns.insert(after_factors, (name, [column.dtype, column.unit, column.meaning]))
    plan["columns"]["runs"] = dict(columns)
