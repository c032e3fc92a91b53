"""Calls that users know from Mesa, NumPy and pandas work, or are refused with the right way."""

import pickle
import re
from math import inf
from pathlib import Path

import accord
import matplotlib.pyplot as plt
import mesa
import numpy as np
import pandas as pd
import pytest
from accord.analysis.runs.rebuilding import rebuild_model
from accord.commands.outcome_lines import show_result
from accord.experiments.designs.design import grid
from accord.experiments.reading.selecting import mark_points_with_levels
from accord.models import PriceLedger


class Savings(mesa.Model):
    def __init__(self, cap=2, is_open=True, rate: float = 1.0, rng=None):
        super().__init__(rng=rng)
        self.total = 7 if cap is None else min(5, cap)
        self.datacollector = mesa.DataCollector({"total": "total"})

    def step(self):
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def result() -> accord.Result:
    factors = {"traitor_share": np.linspace(0, 0.4, 5), "conduct": "breach", "periods": 1}
    return accord.sweep("market", factors, record=("steps", "parties", "deals"), seed=1)


def test_a_mesa_model_gets_none_and_infinity(tmp_path: Path) -> None:
    accord.sweep(Savings, {"cap": [2, None, inf], "is_open": None, "max_steps": 1}, out=tmp_path / "caps")
    caps = accord.Result.open(tmp_path / "caps", Savings)

    assert caps.to_pandas()["total"].tolist() == [2, 7, 5]
    assert sorted(caps.summary("total")["total"]) == [2, 5, 7]
    assert caps.select(cap=inf).runs["total"].tolist() == [5]
    assert [rebuild_model(row).mesa_model.total for row in caps.runs.to_dict("records")] == [2, 7, 5]


@pytest.mark.parametrize("factors", [{"cap": "many"}, {"cap": np.nan}, {"rate": None}])
def test_other_levels_are_still_checked(factors) -> None:
    with pytest.raises(accord.InputError):
        accord.sweep(Savings, factors)


def test_a_model_records_one_detail() -> None:
    assert PriceLedger(record="trajectories", rng=1).record == {"trajectories"}
    with pytest.raises(accord.InputError, match="did you mean 'trajectories'"):
        PriceLedger(record="trajectory")


def test_rounding_errors_do_not_hide_a_level(result) -> None:
    assert result.select(traitor_share=0.3).runs["run"].tolist() == [3]
    assert len(result.summary("efficiency", against={"traitor_share": 0.3})) == 4


@pytest.mark.parametrize(
    ("levels", "wanted", "place"), [(np.arange(-0.3, 0.2, 0.1), 0, 3), ([0.1 + 0.2, 0.3], 0.3, 1)]
)
def test_a_number_selects_one_level(levels, wanted, place) -> None:
    assert np.flatnonzero(mark_points_with_levels(grid({"x": levels}), {"x": wanted}, None)).tolist() == [
        place
    ]


@pytest.mark.parametrize(
    ("levels", "wanted"), [([1e-20, 1], 0), ([0.3], 0.3000001), ([10**15], 10**15 + 1), ([1.0], True)]
)
def test_a_different_number_selects_no_level(levels, wanted) -> None:
    with pytest.raises(accord.InputError, match="is not a level"):
        mark_points_with_levels(grid({"x": levels}), {"x": wanted}, None)


@pytest.mark.parametrize("table", ["runs", "steps", "agents", "deals"])
def test_a_selection_keeps_the_columns(result, table) -> None:
    honest = result.select(traitor_share=0).select(periods=1)
    assert [*honest.to_pandas(table)] == [*result.to_pandas(table)]


def test_latex_takes_a_caption_and_a_label(result) -> None:
    usual = result.latex("price")
    expected = re.sub(
        r"\\caption.*\n.*\n.*", lambda _: "\\caption{Up to 40~\\%}\n\\label{tab:q_1}\\smallskip", usual
    )
    assert result.latex("price", caption="Up to 40 %", label="tab:q_1") == expected
    with pytest.raises(accord.InputError, match="without markup"):
        result.latex(label="a}")


def test_a_result_names_the_way_to_columns_and_files(result) -> None:
    with pytest.raises(TypeError, match=r"use result.to_pandas\(\)\['price'\]"):
        result["price"]
    with pytest.raises(AttributeError, match=r"out=.*to_csv"):
        result.save("first")
    assert not np.iterable(result)


def test_the_advice_for_a_csv_file_works(tmp_path: Path, capsys) -> None:
    show_result(accord.sweep(Savings, {"cap": [2, 3], "max_steps": 1}, out=tmp_path / "runs.csv"))
    advice = capsys.readouterr().out.partition("in Python: ")[2].splitlines()[0]
    exec(advice, {"accord": accord})
    assert pd.read_csv(tmp_path / "runs-table.csv")["total"].tolist() == [2, 3]


def test_a_traitor_is_told_to_add_quote() -> None:
    class Liar(accord.Traitor):
        def lie(self, listener):
            return 2 * self.opinion

    with pytest.raises(accord.InputError, match=r"give it a method quote\(self, listener\)"):
        PriceLedger(conduct=Liar, traitors=2)


@pytest.mark.parametrize(
    ("base", "build"),
    [
        (accord.Server, lambda old: PriceLedger(mechanism=old)),
        (accord.Buyer, lambda old: accord.models.Market(trader=old)),
        (mesa.Agent, accord.Society),
    ],
)
def test_the_constructor_of_mesa_2_is_recognised(base, build) -> None:
    class Old(base):
        def __init__(self, unique_id, model):
            super().__init__(unique_id, model)

    with pytest.raises(accord.InputError, match=r"as in Mesa 2.*__init__\(self, model\)"):
        build(Old)


def test_a_notebook_shows_only_the_line_and_the_message() -> None:
    with pytest.raises(accord.InputError) as caught:
        PriceLedger(traitors=-1)

    place, line, message = caught.value._render_traceback_()[0].splitlines()
    assert place == f"File {__file__}, line {caught.tb.tb_lineno}"
    assert line.strip() == "PriceLedger(traitors=-1)"
    assert message == f"InputError: {caught.value}"


def test_a_huge_level_does_not_make_other_levels_equal() -> None:
    caps = accord.sweep(Savings, {"cap": [-1, 1000, 1e15], "max_steps": 1})
    with pytest.raises(accord.InputError):
        caps.select(cap=950.0)


@pytest.mark.parametrize(
    ("habit", "error_type"),
    [
        (lambda result: result["price"], TypeError),
        (lambda result: result.save, AttributeError),
        (lambda result: result.groupby, AttributeError),
        (lambda result: result.unknown, AttributeError),
        (lambda result: accord.models.Unknown, AttributeError),
        (lambda result: PriceLedger(rng=1).G, AttributeError),
    ],
)
def test_other_refusals_are_short_and_keep_their_types(result, habit, error_type) -> None:
    with pytest.raises(error_type) as caught:
        habit(result)

    *frames, message = caught.value._render_traceback_()[0].splitlines()
    assert all(__file__ in place for place in frames[::2])
    assert message == f"{error_type.__name__}: {caught.value}"
    assert type(pickle.loads(pickle.dumps(caught.value))) is error_type


@pytest.mark.parametrize("kind", ["line", "bar"])
def test_an_unknown_option_of_a_plot_is_named(result, kind) -> None:
    figures = plt.get_fignums()
    with pytest.raises(accord.InputError, match=f"no option 'logx'.*{kind}plot.*xscale='log'"):
        result.plot("price", kind=kind, alpha=0.3, logx=True)
    assert plt.get_fignums() == figures


class OldAgent(mesa.Agent):
    def __init__(self, unique_id, model):
        super().__init__(unique_id, model)


class OldTown(Savings):
    def __init__(self, fault="start", rng=None):
        super().__init__(rng=rng)
        if fault == "start":
            OldAgent(1, self)
        if fault == "other":
            mesa.Agent(self, 3)

    def step(self):
        OldAgent(1, self)


def test_a_failed_run_names_the_constructor_of_mesa_2() -> None:
    errors = accord.sweep(OldTown, {"fault": ["start", "step", "other"]}).runs["error"]
    assert errors.str.startswith("TypeError").all()
    assert errors.str.contains("OldAgent passes unique_id.*Mesa 2").tolist() == [True, True, False]
