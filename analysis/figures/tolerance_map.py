"""Number of traitors that a network tolerates: share of runs that withstood them."""

import re
from functools import partial

from matplotlib.axes import Axes
from pandas import DataFrame, Series

from ...core.errors import InputError
from ...core.frame_types import BoolSeries, TextSeries
from ...experiments.frames.failures import lacks_placement
from ...experiments.frames.outcomes import decide_properties
from ...experiments.result import Result
from ...models.messages.abandoned_runs import mark_abandoned_runs
from ..runs.frames import number_groups
from ..runs.scenarios import described
from ..runs.setting_columns import find_model_class, get_field_name
from ..runs.withstanding import can_judge_withstanding, judge_withstanding, name_pooled_spots
from ..statistics.endings import Outcome, read_outcome
from ..vocabulary.factors import name_factor
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
from ._base import FigureOptions
from ._tolerance_cells import (
    add_tolerance_key,
    draw_tolerance_cells,
    note_undecided_runs,
    tabulate_worst_attacks,
)

__all__ = ["tolerance_map"]

_DEFENCES = ("rule", "mechanism", "protocol")  # a model with standard attacks has one of these fields
_OPTIONS = FigureOptions(
    features=("network",),
    needs=("network", "traitors", "agreement", "validity"),
    rows="placement",
    columns="rule",
    separates=("network", "traitors"),
    key=add_tolerance_key,
    aspect=0.8,
    shared="xy",
    overview=Overview("tolerated", columns="traitors", rows="network"),
)


def _choose_options(runs: DataFrame) -> FigureOptions:
    """Return the options with which the map shows what `Result.tolerance` judges, if the model has this table."""
    columns = set(runs.columns)
    is_society = {"model_seed", "traitor_nodes"} <= columns
    if is_society and not {"agreement", "validity"} <= columns:
        raise InputError(
            "figure tolerance-map cannot know when a run of a society succeeds",
            'use the table result.tolerance(criterion), with a criterion such as "abs(bias) <= 10"',
        )

    options = _OPTIONS.copy()
    options["combines"] = _list_attack_fields(runs)
    model = find_model_class(runs)
    if model is None or not can_judge_withstanding(model, runs.columns):
        return options

    options["needs"] = ("network", "traitors")
    options["cases"] = _select_cases
    if _mark_weak_spots(runs).all():
        options["combines"] = [*options["combines"], "placement"]
    options["columns"] = next((field for field in _DEFENCES if field in model.Scenario.model_fields), None)
    if model.Scenario.tolerance_criterion.success != "tolerated":  # agreement and validity are not enough
        options["key"] = partial(add_tolerance_key, title="Traitors tolerated (share of runs)")
    return options


def _select_cases(result: Result) -> DataFrame:
    """Return all runs, including those with an error.

    The weak spots share one level of `placement`, and thus one panel. The column `weak_spot` tells them apart.
    """
    runs = described(result.runs)
    model = find_model_class(runs)
    spots = runs["placement"].astype(str).where(_mark_weak_spots(runs))
    if model is None or spots.nunique() < 2:
        return runs
    pool = name_pooled_spots(model, spots.dropna())
    return runs.assign(placement=runs["placement"].astype(str).mask(spots.notna(), pool), weak_spot=spots)


def _mark_weak_spots(runs: DataFrame) -> BoolSeries:
    model = find_model_class(runs)
    if model is None or "placement" not in runs.columns:
        return Series(False, index=runs.index)
    return runs["placement"].isin(model.Scenario.standard_placements)


@figure(**(_OPTIONS | {"adapt": _choose_options}))
def tolerance_map(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs that withstood their traitors.

    Each row is a network, and each column is a number of traitors. Models with standard attacks are judged as in
    `result.tolerance(stored_only=True)`, so a stall or an error is a failure, and a cell shows the worst conduct
    among the stored runs (in `generals`, with the worst inputs). The placements of `weak-spots` share a panel, which
    shows the worst of them. In other models, agreement and validity must hold. The numbers are percentages. A cell
    shows 100 only if all its runs succeeded, and 0 only if none did. Hatched cells have no runs. Undecided runs cover
    their part of a cell in pink. Inconclusive runs, such as those that had not agreed at the step limit, give a range:
    they count first as failures, and then as successes. The colour shows the lower end. A question mark means that
    untested runs are left out.

    Parameters
    ----------
    runs
        `network`, `traitors`, `agreement` and `validity`, one row for each run. The judgement of `result.tolerance()`
        also needs `model` and the other results of `result.runs`; without them, only agreement and validity count.
    """
    # the network is missing in markets in which every buyer can deal with every seller
    networks = runs["network"].map(str)
    attack_fields = [*_list_attack_fields(runs), "placement", "weak_spot"]
    attacks = number_groups(
        runs, [column for column in runs.columns if get_field_name(column) in attack_fields]
    )
    tolerated = _read_tolerated(runs)
    cells = tabulate_worst_attacks(tolerated, networks, runs["traitors"], attacks)
    draw_tolerance_cells(cells, networks.unique().tolist(), ax)
    ax.set_yticks(ax.get_yticks(), _label_rows(networks))
    scope = "worst attack in stored runs" if attacks.nunique() > 1 else "stored runs only"
    if (runs.filter(["placement", "weak_spot"]).nunique() > 1).any():
        scope = "worst attack and placement\nin stored runs"
    ax.set_xlabel(f"{name_factor(runs, 'traitors')}\n({scope})")
    note_undecided_runs(tolerated, ax)


def _label_rows(networks: TextSeries) -> list[str]:
    """Return the names of the networks. The rows are low, so parameters appear only if they tell networks apart."""
    labels = list(level_labels(networks).values())
    names = [re.sub(r" \([^()]+ = .*\)$", "", label) for label in labels]
    pairs = zip(names, labels, strict=True)
    return [name if names.count(name) == 1 else label.replace(" (", "\n(") for name, label in pairs]


def _list_attack_fields(runs: DataFrame) -> list[str]:
    """Return the settings whose worst level a cell shows. `_choose_options` decides about the placements."""
    model = find_model_class(runs)
    if model is None or not model.Scenario.standard_attacks:
        return []
    pooled = model.Scenario.tolerance_criterion.pooled
    return ["conduct", *(field for field in pooled if field != "placement")]


def _read_tolerated(runs: DataFrame) -> Outcome:
    """Return whether each run withstood its traitors."""
    model = find_model_class(runs)
    if model is None or not can_judge_withstanding(model, runs.columns):
        return read_outcome(runs, "tolerated")
    judged = judge_withstanding(model, runs)
    is_untested = judged.is_tolerated  # a success that tested no property at all
    for name in runs.columns.intersection([claim.name for claim in model.properties]):
        is_untested = is_untested & decide_properties(runs, [name])[0].isna()
    if model.Scenario.tolerance_criterion.success:  # such a run is no failure, but did not test delivery
        is_untested = is_untested | (judged.is_tolerated & mark_abandoned_runs(runs))
    if "error" in runs.columns:
        is_untested = is_untested | lacks_placement(runs)

    values = judged.is_tolerated.astype(float).mask(judged.is_undecided | is_untested)
    gaps = {"inconclusive": judged.is_undecided, "untested": is_untested}
    return Outcome(values, is_share=True, gaps=gaps, bounds=(0, 1))
