"""The cautions about single results. They appear only where such a result is shown, and not in `Result.cautions`.

The console prints them in full. Figures and tables for papers show their `plain` sentence, which has no fix.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.cautions import Caution, CautionKind
from ...experiments.expected_cautions import read_expected_cautions
from ...experiments.frames.declarations import find_result_rules
from ...experiments.result import Result
from ...models.scenario import Scenario
from ..labels import join_names
from ..runs.cautions import format_caution, make_shareable
from ..runs.reporters import add_reporter_means
from ..runs.setting_columns import find_model_class
from ..runs.stored_scenarios import sample_scenarios
from .missing_values import join_results, list_selection_cautions, read_incomplete_outcomes
from .of_result import compute_changes
from .pairs import list_varied_factors, pair_with_baseline

__all__ = ["list_distortion_cautions", "list_result_captions", "list_result_cautions"]


def list_result_cautions(
    result: Result,
    names: Iterable[str],
    against: Mapping[str, Any] | None = None,
    versus: Mapping[str, Any] | None = None,
) -> list[Caution]:
    """Return the cautions about the means of some results, or about their changes from the baselines."""
    names = [name for name in dict.fromkeys(names) if name not in result.factors]
    result = add_reporter_means(result, names)
    runs = result.runs

    compared_runs = runs
    outcomes = read_incomplete_outcomes(runs, names)
    if against and outcomes:
        pairs = pair_with_baseline(result, against)
        second = pair_with_baseline(result, versus, option="versus") if versus else None
        compared_runs, outcomes = compute_changes(result, outcomes, pairs, second)
    factors = list_varied_factors(result)
    level_names = {factor: result._levels.get_names(factor) for factor in factors if outcomes}
    cautions = list_selection_cautions(
        compared_runs, outcomes, factors, are_changes=bool(against), level_names=level_names
    )

    if model := find_model_class(runs):
        cautions += list_distortion_cautions(runs, sample_scenarios(model, runs), names)
    expected = read_expected_cautions(result)
    return [make_shareable(caution) for caution in cautions if caution.kind not in expected]


def list_distortion_cautions(
    runs: pd.DataFrame, scenarios: Iterable[Scenario], names: Sequence[str]
) -> list[Caution]:
    """Return a caution if the model knows a cause that distorts some of the results."""
    distortion = find_result_rules(runs).find_distortion(runs, scenarios, names)
    if distortion is None:
        return []
    cause, affected, fix = distortion
    finding = f"{cause} distorts {join_names(affected)}"
    plain = f"{cause} distorts {join_results(runs, affected)}"
    return [Caution(finding, CautionKind.UNFAIR_COMPARISON, fix=fix, results=affected, plain=plain)]


def list_result_captions(
    result: Result, names: Iterable[str], against: Mapping[str, Any] | None = None
) -> list[str]:
    """Return the same cautions as lines for a figure or a table."""
    cautions = list_result_cautions(result, names, against)
    return [format_caution(caution.plain) for caution in cautions]
