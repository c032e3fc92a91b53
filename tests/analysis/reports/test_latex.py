"""Tables for papers: the grid, the note below a table, and the fit to the page."""

import re

import accord
import mesa
import networkx as nx
import pandas as pd
import pytest
from accord.analysis.reports.means import build_means_section
from accord.analysis.reports.table_captions import read_documented_caption
from accord.analysis.reports.tables import typeset_table
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.styles.latex_text import _FORMULAS

from ...latex_texts import read_comments, read_note, read_rows, remove_comments
from ...pdflatex import compile_tables, needs_pdflatex

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
    pytest.mark.usefixtures("few_replicates"),
]

ADVICE = re.compile(r"\b[Tt]ry\b|[;,] (use|set|raise|add|see) |result\.[a-z]|runs\.[a-z]")
CODE = re.compile(r"Unless set|\\texttt|\w\(\w+=|\w\w=\w|\w\\_\w")
NETWORKS = ["complete(n=12)", "ring(n=12)", "watts-strogatz(n=12, k=4, p=0.25)"]
CORE_SWEEPS = {
    "averaging": {"network": NETWORKS, "rule": "w-msr", "max_steps": 30},
    "generals": {"network": NETWORKS, "protocol": "bracha", "conduct": "silent"},
    "market": {"network": NETWORKS, "periods": 1},
    "negotiation": {"network": NETWORKS, "deadline": 5},
    "price-ledger": {"network": NETWORKS},
    "servers": {"protocol": ["raft", "pbft", "hotstuff"], "network": "complete(n=7)", "max_steps": 40},
}


class Product(mesa.Model):
    """Its results are known at each setting, and it fails if x is 13."""

    def __init__(self, x=1, y=1, rng=None):
        super().__init__(rng=rng)
        self.x = x
        self.datacollector = mesa.DataCollector({"product": lambda _: x * y, "total": lambda _: x + y})

    def step(self):
        if self.x == 13:
            raise ValueError("unlucky")
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="module")
def products():
    return accord.sweep(Product, x=[2, 3], y=[100, 500, 700])


@pytest.fixture(scope="module")
def tolerance():
    factors = {"network": NETWORKS[:2], "traitors": [0, 1, 2], "conduct": "forging"}
    return accord.sweep("price-ledger", factors, placement="random", seed=1).tolerance(stored_only=True)


def test_a_grid_has_a_column_for_each_level_and_a_panel_for_each_result(products):
    latex = products.latex("product", "total", across="y")
    assert read_rows(latex) == [
        ["x", "100", "500", "700"],
        ["2", "200", "1,000", "1,400"],
        ["3", "300", "1,500", "2,100"],
        ["2", "102", "502", "702"],
        ["3", "103", "503", "703"],
    ]
    assert re.findall(r"\\emph\{(\w+)\}", latex) == ["Product", "Total"]
    assert r"\caption{Product and total, by x and y.}" in latex
    assert read_note(latex) == "Each setting has one run."


def test_a_grid_shows_differences(products):
    changes = products.latex("product", across="y", against={"y": 500})
    assert read_rows(changes) == [["x", "100", "700"], ["2", "$-$800", "400"], ["3", "$-$1,200", "600"]]

    contrasts = products.latex("product", across="y", against={"y": 500}, versus={"x": 2}, caption="Mine")
    assert read_rows(contrasts) == [["", "100", "700"], ["Difference in product", "$-$400", "200"]]
    assert read_note(contrasts) == (
        "Differences from runs with y = 500. Each entry is this difference in runs with x = 3, "
        "minus the same difference in runs with x = 2. Each setting has one run."
    )


def test_a_grid_tells_failed_runs_from_missing_settings():
    result = accord.sweep(Product, x=[2, 13], y=[100, 500], where="x > 2 or y > 100")
    latex = result.latex("product", across="y")
    failed = "error in 1"
    assert read_rows(latex) == [
        ["x", "100", "500"],
        ["2", "", "1,000"],
        ["13", "--", "--"],
        ["", failed, failed],
    ]
    assert "“Error in 1” means that 1 run failed, and gave no result. Empty cells were not run." in read_note(
        latex
    )
    assert "Caution: 2 of 3 runs failed" in latex
    assert not ADVICE.search(latex)


def test_a_grid_keeps_all_rows_and_close_levels():
    latex = accord.sweep(Product, x=range(100, 160), y=[1.00001, 1.00002]).latex("total", across="y")
    rows = read_rows(latex)
    assert rows[0] == ["x", "1.00001", "1.00002"]
    assert [int(row[0]) for row in rows if row != rows[0]] == list(range(100, 160))
    assert (latex.count(r"\begin{table}"), latex.count(r"\caption")) == (2, 1)
    assert r"\label" not in latex.partition(r"\end{table}")[2]


@pytest.mark.parametrize("across", ["z", "product", ["x"]])
def test_a_grid_needs_a_factor(products, across):
    with pytest.raises(accord.InputError, match="must be one factor that varies; use one of x, y"):
        products.latex(across=across)


def test_a_wide_table_repeats_its_keys_and_loses_no_cell():
    table = pd.DataFrame({"rule": ["a", "b"], **{f"c{at}": [100_000 + at, 200_000 + at] for at in range(20)}})
    rows = read_rows(typeset_table(table, "Wide.", "wide"))
    assert [row[0] for row in rows] == ["Rule", "a", "b"] * 3
    assert [int(cell) for row in rows[2::3] for cell in row[1:]] == list(range(200_000, 200_020))


def test_a_note_explains_only_what_the_table_shows():
    complete = pd.DataFrame({"rule": ["a", "b"], "net_gain": [1, 2], "loss": [3, 4]})
    description = "Gains. The `loss` is large. It grows. `net_gain` is small. The complete table has more."
    caption = read_documented_caption(description).add_padding()
    latex = typeset_table(complete.iloc[:1, :2], caption, "gains", complete=complete)
    assert r"\caption{Gains.}" in latex
    assert (
        read_note(latex)
        == "``Net gain'' is small. Of the 2 rows of the full results, some are left out or combined."
    )


def test_a_note_keeps_the_limits_of_a_placement_without_the_advice():
    latex = accord.sweep("averaging", traitors=1, placement="worst(draws=2)", max_steps=2).latex()
    assert "a search with 2 random draws" in read_note(latex)
    assert not ADVICE.search(latex)


def test_tolerance_has_its_printed_cells_and_findings(tolerance):
    latex = tolerance[["network", "tolerated", "run"]].latex()
    assert str(tolerance[["network", "tolerated"]]).partition("\n")[2].split()[2:6] == [
        "complete(n=12)",
        "1",
        "ring(n=12)",
        "none",
    ]
    assert read_rows(latex) == [
        ["Network", "Tolerated"],
        ["Complete (n = 12)", "1"],
        ["Ring (n = 12)", "None"],
    ]
    assert "weak spots and the witnesses were not tried." in read_note(latex)
    assert "Not all standard attacks were tried." in read_note(latex)
    assert "Safe" not in latex
    assert not ADVICE.search(latex)
    assert "shows 1 of 2 settings" in tolerance.head(1).latex()


def test_changed_tolerances_do_not_get_the_original_note(tolerance):
    with pytest.raises(accord.InputError, match="only select or sort"):
        tolerance.assign(tolerated=9).latex()


@pytest.mark.heavy
@needs_pdflatex
@pytest.mark.parametrize("model", CORE_SWEEPS)
def test_the_tables_of_a_core_model_fit_the_page(model, tmp_path):
    result = accord.sweep(model, CORE_SWEEPS[model], traitors=range(4), replicates=2, seed=1, record=())
    build_means_section(result, find_headlines(result).names, tmp_path)
    tables = {
        "listing": result.latex(),
        "grid": (tmp_path / "tables" / "means.tex").read_text(encoding="utf-8"),
        "differences": result.latex(against={"traitors": 0}),
        "grid of differences": result.latex(against={"traitors": 0}, across="traitors"),
    }
    if model not in ("market", "negotiation"):
        tables["tolerance"] = result.tolerance().latex()

    spanner = "Number of faulty servers" if model == "servers" else "Number of traitors"
    assert rf"\multicolumn{{4}}{{c@{{}}}}{{{spanner}}}" in tables["grid"]
    assert not ADVICE.search(" ".join(tables.values()))
    for name, latex in tables.items():
        assert latex.count(r"\begin{table}") == latex.count(r"\caption"), name
        assert not CODE.search(re.sub(r".*\\label.*", "", remove_comments(latex))), name
        note = read_note(latex).partition(r"\textbf")[0]
        # the clause on padding always stays; apart from it, only the settings may exceed the limit
        note = note.replace("Intervals of shares are widened for rare outcomes.", "")
        has_explanations = "did not vary" in note or "counts as true" in note
        assert len(note.split()) <= (80 if has_explanations else 100), name
        assert f"Model {model}" in read_comments(latex)
    assert compile_tables(tables, tmp_path) == {}


@pytest.mark.heavy
@needs_pdflatex
def test_awkward_texts_and_sizes_fit_the_page(tmp_path):
    names = ["β ≥ ½, Δ² ≠ 0", r"[a] 5% & $x_1^2$ #{~} \input{b}", "*" + "W" * 70]
    graphs = [nx.cycle_graph(6), nx.path_graph(6), nx.complete_graph(6)]
    networks = accord.named(dict(zip(names, graphs, strict=True)))
    result = accord.sweep("price-ledger", network=networks, traitors=[0, 1], replicates=2, seed=1)
    signs = " ".join(entry[0] for entry in _FORMULAS.split())
    huge = pd.DataFrame({f"c{at}": [10**17 + row for row in range(40)] for at in range(120)})
    tables = {
        "rows": result.latex(across="traitors", caption=names[1]),
        "columns": result.latex(across="network"),
        "tolerance": result.tolerance().latex(),
        "signs": typeset_table(pd.DataFrame({"sign": [signs, f"`{signs}`"]}), signs, "signs"),
        "empty": typeset_table(pd.DataFrame(), "Nothing.", "empty"),
        "huge": typeset_table(huge, "Many parts.", "huge"),
    }
    assert compile_tables(tables, tmp_path) == {}


@needs_pdflatex
def test_the_compiler_notices_each_kind_of_problem(tmp_path):
    contents = {"wide": r"\rule{346pt}{1pt}", "fine": "x", "tall": r"\rule{1pt}{551pt}", "error": "≥"}
    tables = {name: rf"\begin{{table}}{content}\end{{table}}" for name, content in contents.items()}
    assert list(compile_tables(tables, tmp_path)) == ["wide", "tall", "error"]


def test_the_rows_show_each_setting_with_failed_runs():
    latex = accord.sweep(Product, x=[1, 13], y=[2, 3]).latex("product")
    assert read_rows(latex)[3:] == [
        ["13", "2", "--"],
        ["", "", "error in 1"],
        ["", "3", "--"],
        ["", "", "error in 1"],
    ]
    assert "Caution: 2 of 4 runs failed to execute, and gave no results." in latex


def test_the_caption_names_the_columns_and_the_kind_of_differences():
    result = accord.sweep(Product, x=[1, 4], y=[2, 3, 5], replicates=2)
    latex = result.latex("product", across="x", against={"x": 1}, versus={"y": 2})
    assert r"\caption{Differences in differences of product by x and y.}" in latex


def test_no_rows_are_left_out_if_levels_have_become_columns():
    table = pd.DataFrame({"latency: Raft": [3], "latency: PBFT": [5]})
    assert "left out" not in typeset_table(table, "Latency.", "a", complete=pd.DataFrame({"latency": [3, 5]}))
