"""Contract of every model: a row of a table has the same mean and interval in the whole sweep and in a selection.

A few real runs rarely have the values that could mislead a summary, such as a count that is 0 or 1 in one row and
greater in another. The tests therefore plant such values in every numeric column. Users' columns are exempt.
"""

import re

import accord
import numpy as np
import pandas as pd
import pytest
from accord.analysis.runs.quantities import quantities
from accord.analysis.statistics.of_result import summarise_result
from accord.analysis.sweep_plots.estimates import by_setting, over_time
from accord.experiments import estimates
from accord.experiments.frames.interval_choice import use_interval
from accord.experiments.frames.outcomes import find_quantity, is_count
from accord.experiments.plans.precision import Precision
from accord.models import models

from ..latex_texts import read_rows

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

REPLICATES = 3
PLANTED = {1: [1, 1, 0], 2: [0, 1, 0], 3: [0.1, 0.9, 0], 4: [-0.5, 3, 1.5]}
"""The values of the replicates, for each level of `max_steps`. The first level is the baseline."""


def sweep(model, factors, **options):
    return accord.sweep(model, factors, **{"replicates": REPLICATES, "seed": 1, "workers": 1, **options})


def list_stored_numbers(runs):
    results = runs.loc[:, "status":"seconds"].drop(columns="seconds")
    numbers = results.select_dtypes(["number", "bool", "boolean"])
    return [name for name in numbers if not find_quantity(runs, name)]


def plant_values(runs):
    """Write `PLANTED` into each stored column, as far as its type allows, and remove the derived columns."""
    for name in [name for name in runs if find_quantity(runs, name)]:
        del runs[name]
    planted = pd.Series(np.concatenate(list(PLANTED.values())), index=runs.index)
    for name in list_stored_numbers(runs):
        if runs[name].dtype.kind == "b":
            runs[name] = (planted == 1).astype(runs[name].dtype)
        elif is_count(runs, name):
            runs[name] = planted.abs().round().astype(runs[name].dtype)
        else:
            runs[name] = planted
    for total in runs.columns.intersection(
        ["tables", "asked"]
    ):  # so that `deal_share` and the like vary, too
        runs[total] = runs[total].groupby(runs["max_steps"]).transform("max")


def find_dependent_columns(result, names, factor, selections, against=None):
    """Return the columns in which a row changes if only some levels of the factor are selected.

    `summary` and `latex` both format the table of `summarise_result`, which takes much less time.
    """
    whole = summarise_result(result, names, against).set_index(factor)
    dependent = set()
    for levels in selections:
        part = summarise_result(result.select(**{factor: levels}), names, against).set_index(factor)
        same_rows = whole.loc[part.index, part.columns]
        is_equal = (part == same_rows) | (part.isna() & same_rows.isna())
        dependent.update(part.columns[~is_equal.all()])
    return dependent


@pytest.mark.parametrize("model", models)
def test_no_row_depends_on_the_others(model):
    result = sweep(model, {"max_steps": list(PLANTED)}, record=[])
    runs = result.runs
    assert runs["status"].eq("ok").all()
    plant_values(runs)
    derived = [name for name, quantity in quantities.items() if quantity.fits_columns(runs.columns)]
    names = [*list_stored_numbers(runs), *derived]
    declared = {name for name, column in models[model].outcomes.items() if not column.dtype.startswith("str")}
    assert declared <= {*names}

    # the selection has only zeros and ones, so it also lies within the bounds of a share
    assert not find_dependent_columns(result, names, "max_steps", [[1, 2]])


@pytest.mark.parametrize(("model", "names"), [("market", ["efficiency", "caught"]), ("generals", ["value"])])
def test_no_difference_depends_on_the_other_rows(model, names):
    result = sweep(model, {"max_steps": list(PLANTED)}, record=[])
    plant_values(result.runs)
    assert not find_dependent_columns(result, names, "max_steps", [[1, 2], [1, 3]], against={"max_steps": 1})


SERVERS = {"protocol": "pbft", "network": "complete(n=4)", "placement": "last", "clients": 1, "commands": 4}
TALKS = {"network": ["path(n=2)", "ring(n=5)"], "traitors": 1, "conduct": "breach(p=0.4)", "deadline": 6}
MARKET = {"valuation": "uniform(buyers=3, sellers=3)", "conduct": "breach", "periods": 1, "shouts": 30}
SWEEPS = {
    "served_share": (
        "servers",
        {"traitors": [0, 2], "conduct": "crash(at=10)", "max_steps": 40, **SERVERS},
    ),
    "caught": ("market", {"traitors": [0, 1, 3], **MARKET}),
    "deal_share": ("negotiation", TALKS | {"network": ["complete(n=2)", "path(n=2)", "ring(n=5)"]}),
    "value": (
        "averaging",
        {"initial": ["bits(p=0.3)", "bits(p=0.9)", "ramp"], "rule": "voter", "network": "complete(n=4)"},
    ),
}
"""For some results, a sweep whose first factor gives rows of different kinds."""


@pytest.fixture(scope="module", params=SWEEPS)
def mixed(request):
    """A result's name, its sweep, and the varied factor."""
    model, factors = SWEEPS[request.param]
    return request.param, sweep(model, factors, replicates=6), next(iter(factors))


@pytest.mark.parametrize("interval", ["auto", "t"])
def test_rows_of_different_kinds_keep_their_intervals(mixed, interval):
    name, result, factor = mixed
    first, *others = levels = result.runs[factor].unique().tolist()
    pairs = [[first, level] for level in others]
    with use_interval(interval):
        assert not find_dependent_columns(result, [name], factor, levels)
        assert not find_dependent_columns(result, [name], factor, pairs, against={factor: first})


def test_latex_has_the_same_numbers_apart_from_their_digits(mixed):
    name, result, factor = mixed

    def read_cells(text):
        """Return the mean and the interval of each row, which can take two lines."""
        cells = []
        for *_, cell in read_rows(text)[1:]:
            if cell.startswith("["):
                cells[-1] += cell
            elif not re.search(r"^[a-z ]+ in \d", cell):  # the count of some runs
                cells.append(cell)
        return [[float(number) for number in re.findall(r"[\d.]+", cell.partition("(")[0])] for cell in cells]

    levels = result.runs[factor].unique().tolist()
    for level, cell in zip(levels, read_cells(result.latex(name)), strict=True):
        (alone,) = read_cells(result.select(**{factor: level}).latex(name))
        assert cell == pytest.approx(alone, abs=0.0051, rel=0.05)


def test_a_plot_has_the_interval_of_each_selection(mixed):
    name, result, factor = mixed
    drawn = by_setting(result.runs, name, [factor]).numbers
    for row, level in enumerate(result.runs[factor].unique().tolist()):
        alone = summarise_result(result.select(**{factor: level}), [name]).iloc[0]
        # without an interval, the bar has no length
        assert drawn.loc[row, "low"] == alone[[f"{name}_low", name]].dropna().iloc[0]


def test_a_curve_keeps_its_bounds_beside_a_share_below_zero():
    result = sweep("market", {"traitors": [0, 1], **MARKET}, replicates=4)
    efficiency = np.repeat([0.1, 0.9, 0.05, 0.2, -0.5, 0.3, 0.9, 0.1], len(result.steps) // 8)
    result.steps = result.steps.assign(efficiency=efficiency)
    result.steps_with = lambda columns: result.steps
    curves = over_time(result, "efficiency", ["traitors"])
    lows = curves.numbers["low"].groupby(curves.levels["traitors"]).min()
    assert lows[0] == 0
    assert lows[1] < -0.5


@pytest.mark.heavy_except("deal_share")
@pytest.mark.parametrize("name", ["served_share", "deal_share"])
def test_until_gives_a_setting_the_same_interval_in_any_company(name):
    model, factors = SWEEPS[name]
    factor, levels = next(iter(factors.items()))
    options = {"until": {name: 99}, "most": 6}
    columns = ["replicates", name, f"{name}_low", f"{name}_high"]
    whole = estimates(sweep(model, factors, **options))[columns]
    alone = estimates(sweep(model, factors | {factor: levels[0]}, **options))[columns]
    assert whole.iloc[0].tolist() == alone.iloc[0].tolist()


def test_until_keeps_the_bounds_of_a_setting_beside_a_share_below_zero():
    runs = pd.DataFrame({"model": "market", "efficiency": [0.1, 0.9, 0.2, -0.5, 0.3, 0.9]})
    points = np.repeat([0, 1], 3)
    (low, _), _ = Precision({"efficiency": 0.1}, 3, 3).compute_intervals(runs, "efficiency", points, size=2)
    assert low[0] == 0
    assert low[1] < -0.5


def test_robustness_gives_an_alternative_its_own_kind_of_interval():
    single = sweep("negotiation", {"network": "path(n=2)", "deadline": 4})
    table = single.robustness("deal_share", network=["ring(n=3)"], replicates=10)
    # all sessions end with a deal; as a yes or no, ten such runs would give 0.69
    assert table.loc[0, ["after", "after_low"]].tolist() == pytest.approx([1, 0.73], abs=0.005)


@pytest.mark.parametrize(
    ("model", "plain", "other"),
    [("negotiation", "breach", "bluff(share=0.4)"), ("generals", "stale", "crash(at=2)")],
)
def test_a_label_borrows_no_parameter_from_another_class(model, plain, other):
    result = sweep(model, {"conduct": [plain, other], "traitors": 1, "max_steps": 1}, replicates=1)
    for text, label in ((str(result.summary("steps")), plain), (result.latex("steps"), plain.capitalize())):
        assert re.search(rf"{label} +[^( ]", text)
        assert not re.search(rf"{label} ?\(", text)
