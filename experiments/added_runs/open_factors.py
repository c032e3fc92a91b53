"""Open factors: the choices of an adversary that the user has not made in a sweep."""

from collections.abc import Collection, Iterator
from typing import Any

import numpy as np

from ...core.parameters import is_of_accord
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from ..designs.factors import build_part
from ..folders.manifest_keys import Manifest
from ..result import Result
from ..storage.revisions import has_other_revision
from .variants import MIN_REPLICATES, number_series

__all__ = ["list_open_factors", "needs_search"]

_FACTORS = ("conduct", "placement", "initial")


def list_open_factors(model: type[AgreementModel], manifest: Manifest) -> list[str]:
    """Return the factors that have standard levels, and for which neither the call nor the user's data chose any."""
    factors = [factor for factor in _FACTORS if model.Scenario._get_standard_levels(factor)]
    if has_other_revision(manifest):  # former defaults look like factors, but have no wording
        return [factor for factor in factors if factor not in manifest.get("wording", {})]
    return [factor for factor in factors if _has_default_of_accord(model.Scenario, manifest, factor)]


def needs_search(result: Result, open_factors: Collection[str]) -> bool:
    """Return whether a result lacks standard levels, replicates, or the runs without traitors of some setting.

    The search of an older revision tried only the standard levels.
    """
    if open_factors or has_other_revision(result.manifest):
        return bool(open_factors)
    points = (result.runs["run"] // result.replicates).to_numpy()
    _, replicates = np.unique(points, return_counts=True)
    series = number_series(result._layout.design)[points]
    has_no_traitors = result.runs["traitors"].eq(0).to_numpy(dtype=bool, na_value=False)
    return bool(replicates.min() < MIN_REPLICATES or not np.isin(series, series[has_no_traitors]).all())


def _has_default_of_accord(scenario_class: type[Scenario], manifest: Manifest, factor: str) -> bool:
    """Return whether a factor has a default that comes neither from the user's class nor from a table of parties."""
    bases: Iterator[Any] = filter(is_of_accord, scenario_class.__mro__)
    built_in = next(base for base in bases if _declares_factor(base, factor))
    default = _read_default(built_in, factor)
    field = scenario_class.model_fields[factor]
    # a placement such as `among` only says who can be a traitor, and all other placements choose within this group
    if getattr(build_part(field, field.get_default(call_default_factory=True)), "group", None) is not None:
        default = _read_default(scenario_class, factor)
    if _read_default(scenario_class, factor) != default:
        return False

    standard = {str(build_part(field, level)) for level in scenario_class._get_standard_levels(factor)}
    labels = _read_untyped_labels(manifest, factor)
    return bool(labels) and {*labels} <= {default, *standard}


def _declares_factor(kind: type, factor: str) -> bool:
    return factor in getattr(kind, "model_fields", ())


def _read_default(scenario_class: type[Scenario], factor: str) -> str:
    field = scenario_class.model_fields[factor]
    return str(build_part(field, field.get_default(call_default_factory=True)))


def _read_untyped_labels(manifest: Manifest, factor: str) -> Collection[str]:
    """Return the values that the runs got for a parameter; none if the user typed it, or one of its own parameters."""
    plan = manifest["plan"]
    if any(name.startswith(f"{factor}.") for name in plan["factors"]):
        return []
    if factor in plan["factors"]:
        return _read_default_beside_control(manifest, factor)

    settings = plan["settings"]
    if factor in settings["by_point"]:
        return [str(value) for value in settings["by_point"][factor]["values"]]
    return [str(settings["shared"].get(factor))]


def _read_default_beside_control(manifest: Manifest, factor: str) -> list[str]:
    """Return the default that a sweep has added as the treatment, if the user typed only the control "honest"."""
    labels = list(dict.fromkeys(map(str, manifest["plan"]["factors"][factor])))
    typed = dict(manifest.get("wording", {}).get(factor, {}).get("typed", ()))
    if factor not in manifest["plan"].get("control", ()) or labels[1:] != ["honest"]:
        return []
    return [label for label in labels[:1] if label not in typed]
