"""The remark that the fault threshold `f` follows the number of traitors.

A rule such as `trimmed-mean` drops more opinions if there are more traitors. Without the remark, readers would blame
the traitors for harm that the trimming does.
"""

from collections.abc import Collection
from enum import Enum

import numpy as np
import pandas as pd

from ...agents.opinions.resilient import ResilientRule
from ...core.frame_types import IntSeries
from ...core.parameters import get_public_name, has_own_code
from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ...models.messages.scenario import MessageScenario
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .configured_thresholds import read_configured_thresholds
from .setting_columns import Row, find_design_points, find_model_class, list_settings
from .stored_scenarios import read_partial_scenario, sample_settings

__all__ = [
    "describe_fault_threshold",
    "find_fixed_threshold",
    "select_derived_thresholds",
    "write_model_threshold_note",
    "write_threshold_note",
]

_MAX_POINTS = 1_000  # rebuilding more scenarios takes too long for a caption


class _Dependence(Enum):
    """How the threshold depends on the traitors."""

    ALWAYS = "follows the number of traitors"
    UNLESS_SET = "follows the number of traitors unless it is set"

    @property
    def clause(self) -> str:
        """The form that a folder stores."""
        return f"the fault threshold `f` {self.value}"


# A protocol ignores `f` if all these parameters are given. The protocols that are not listed always use it.
_PARAMETERS_IN_PLACE_OF_F = {
    "minimum": (),
    "paxos": (),
    "raft": (),
    "read-one": (),
    "two-phase-commit": (),
    "abd": ("quorum",),
    "berman-garay-perry": ("support", "adopt", "keep", "phases"),
    "bracha": ("echo", "amplify", "deliver"),
    "dolev-strong": ("rounds",),
    "flood-set": ("rounds",),
    "oral-messages": ("m",),
    "phase-king": ("phases", "keep"),
    "ratification": ("quorum",),
    "signed-messages": ("m",),
}


def describe_fault_threshold(model: type[AgreementModel], runs: pd.DataFrame) -> str:
    """Return a clause if the traitors give `f` several values in runs whose rule or protocol uses it."""
    dependence = _find_dependence(model, runs)
    return dependence.clause if dependence else ""


def _find_dependence(model: type[AgreementModel], runs: pd.DataFrame) -> _Dependence | None:
    thresholds = _list_adapted_thresholds(model, runs)
    if len(thresholds - {None}) < 2:
        return None
    return _Dependence.UNLESS_SET if None in thresholds else _Dependence.ALWAYS


def find_fixed_threshold(model: type[AgreementModel], runs: pd.DataFrame) -> int | None:
    """Return the value that all runs which use `f` have derived for it; None if there is no such value."""
    thresholds = _list_adapted_thresholds(model, runs)
    is_given = "f" in runs.columns and pd.to_numeric(runs["f"], errors="coerce").notna().any()
    if thresholds == {None} and "f" in model.reported_assumptions.choices and not is_given:
        thresholds = {None if pd.isna(f) else int(f) for f in read_configured_thresholds(runs).unique()}
    return thresholds.pop() if len(thresholds) == 1 else None


def select_derived_thresholds(runs: pd.DataFrame) -> tuple[pd.DataFrame, IntSeries]:
    """Return the runs whose protocol uses an `f` that follows from the network, and the `f` of each."""
    model = find_model_class(runs)
    is_derived = np.zeros(len(runs), dtype=bool)
    if model is not None and issubclass(model.Scenario, MessageScenario):
        points = find_design_points(runs, list_settings(model, runs.columns))
        if len(points.rows) <= _MAX_POINTS:
            by_point = np.array([_derives_threshold(model, row) for row in points.rows], dtype=bool)
            is_derived = by_point[points.point_of_run]
    selected = runs[is_derived]
    thresholds = read_configured_thresholds(selected)
    is_known = thresholds.notna().to_numpy()
    return selected[is_known], thresholds[is_known]


def _derives_threshold(model: type[AgreementModel], row: Row) -> bool:
    scenario, unknown = read_partial_scenario(model, row)
    if not isinstance(scenario, MessageScenario) or not _uses_threshold(scenario, unknown):
        return False
    return scenario.f is None and not scenario.does_f_follow_traitors


def _list_adapted_thresholds(model: type[AgreementModel], runs: pd.DataFrame) -> set[int | None]:
    if not {"f", "rule"} & set(model.Scenario.model_fields):
        return set()
    thresholds = set()
    for row in sample_settings(model, runs):
        scenario, unknown = read_partial_scenario(model, row)
        if scenario is not None and _uses_threshold(scenario, unknown):
            thresholds.add(_read_adapted_threshold(model, scenario))
    return thresholds


def write_threshold_note(result: Result, runs: pd.DataFrame, *, may_be_absent: bool = False) -> str:
    """Return the remark as a sentence for a figure or a table that shows some `runs` of a result; usually empty.

    The threshold `may_be_absent` if several rules or protocols are compared.
    """
    model = find_model_class(runs)
    dependence = _read_stored_dependence(result, runs) if model is None else _find_dependence(model, runs)
    return _write_sentence(dependence, may_be_absent=may_be_absent)


def write_model_threshold_note(model: type[AgreementModel], settings: pd.DataFrame) -> str:
    """Return the same sentence for settings that are not the runs of one result."""
    return _write_sentence(_find_dependence(model, settings), may_be_absent=False)


def _write_sentence(dependence: _Dependence | None, *, may_be_absent: bool) -> str:
    if dependence is None:
        return ""
    return f"{'Any' if may_be_absent else 'The'} fault threshold f {dependence.value}."


def _read_stored_dependence(result: Result, runs: pd.DataFrame) -> _Dependence | None:
    """Return what a folder has stored for readers who lack the model's class."""
    has_varied_traitors = (runs.filter(["traitors", SHARE]).nunique() > 1).any()
    if not has_varied_traitors:
        return None
    stored = result.manifest.get("choices", {}).get("threshold", ())
    return next((kind for kind in _Dependence if kind.clause in stored), None)


def _uses_threshold(scenario: Scenario, unknown: Collection[str]) -> bool:
    """Return whether the rule or protocol is known to use `f`. The user's code may well ignore it."""
    if not isinstance(scenario, MessageScenario):
        return "rule" not in unknown and isinstance(getattr(scenario, "rule", None), ResilientRule)

    protocol = scenario.protocol
    if "protocol" in unknown or has_own_code(protocol):
        return False
    parameters = _PARAMETERS_IN_PLACE_OF_F.get(get_public_name(type(protocol)))
    return parameters is None or any(getattr(protocol, name) is None for name in parameters)


def _read_adapted_threshold(model: type[AgreementModel], scenario: Scenario) -> int | None:
    """Return the value that the traitors give `f`; None if the user or the number of parties decides it."""
    if isinstance(scenario, MessageScenario):
        return scenario.tolerated(scenario.count_parties()) if scenario.does_f_follow_traitors else None

    has_other_default = "rule.f" in model.reported_assumptions.default_sources
    if has_other_default or vars(scenario)["rule"].f is not None:
        return None
    return scenario.count_traitors_by_parameter().get("traitors")
