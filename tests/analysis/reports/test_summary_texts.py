"""The exact texts of summaries, and their advice, for a model whose results are known."""

import shlex
from math import inf, nan

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.baseline_advice import describe_compared_factors, suggest_paired_command
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.reports.summary_labels import _claim_title
from accord.analysis.reports.summary_layout import SummaryLayout
from accord.analysis.statistics.directions import choose_baseline
from accord.commands.options import levels_of
from accord.commands.outcome_lines import show_report, show_summary
from accord.core.errors import InputError

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")]


class Shop(mesa.Model):
    def __init__(self, tax=0, cost=10, brand=None, rng=None):
        super().__init__(rng=rng)
        self.price = cost + 3 * tax
        self.datacollector = mesa.DataCollector({"price": "price", "Tax": lambda model: 2 * tax})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="module")
def shops():
    return accord.sweep(Shop, tax=[2, 5], cost=[10, 14], control={"tax": 1}, replicates=2, workers=1)


@pytest.fixture(scope="module")
def networks():
    return accord.sweep(
        "averaging", network=["complete", "ring", "star", "path", "wheel(n=5)"], tolerance=0.5, workers=1
    )


@pytest.mark.slow
def test_a_summary_with_a_control_gives_the_call_for_paired_effects(shops):
    lines = str(shops.select(cost=14).summary("price")).splitlines()
    assert lines == [
        "tax  cost  price",
        "2    14    20.0",
        "5    14    29.0",
        "1    14    17.0",
        "Means of 2 runs.",
        'For paired effects, use result.summary("price", against={"tax": 1})',
    ]
    effects = eval(lines[-1].partition("use ")[2], {"result": shops})
    assert effects["price"].tolist() == [3, 3, 12, 12]
    assert str(effects).endswith("\nMeans of 2 runs. Each value is the change from tax = 1.")
    assert 'summary("Tax", "price", against' in str(shops.summary("Tax", "price"))
    assert 'result.summary(against={"tax": 1})' in str(shops.summary())


def test_a_selection_without_pairs_gets_no_advice(shops):
    assert "paired" not in str(shops.select(tax=1).summary())
    assert "paired" not in str(shops.summary().head(2))
    assert suggest_paired_command(shops.select(tax=1)) == []


def test_a_long_call_stays_in_one_line():
    brand = "a very long name " * 5 + "in Zürich"
    result = accord.sweep(Shop, brand="short", control={"brand": brand}, workers=1)
    assert f'result.summary("price", against={{"brand": "{brand}"}})' in str(result.summary("price"))


def test_the_shell_gets_a_command_for_paired_effects(shops, capsys):
    show_summary(shops)
    assert f"For paired effects, use accord plot {shops.folder} --against tax=1\n" in capsys.readouterr().out


@pytest.mark.parametrize(
    "brands",
    [["a, b", "c"], [None, 1], [inf, 1], [0.25, 1], [[1, 2], [3]], accord.named({"cheap": 3, "dear": 4})],
)
def test_the_advice_for_another_factor_works_in_python_and_in_the_shell(brands):
    result = accord.sweep(Shop, tax=[2, 5], brand=brands, workers=1)
    *_, call, _, command, _ = describe_compared_factors(result, choose_baseline(result)).split("`")
    in_python = eval(call.replace("report", "summary"), {"result": result})
    in_shell = result.summary(against=levels_of(shlex.split(command)[-1:], None))
    assert in_python["price"].tolist() == [0, 0]
    assert in_python.equals(in_shell)


def test_one_factor_needs_no_advice(networks):
    assert describe_compared_factors(networks, choose_baseline(networks)) == ""


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_an_automatic_answer_says_which_factor_it_compares(shops, tmp_path, capsys):
    report = shops.report(tmp_path)
    assert (
        "This answer compares the levels of `tax`, and not those of `cost`. To compare another factor, name its "
        'baseline: `result.report(against={"cost": 10})` or `accord plot FOLDER --against cost=10`.'
    ) in report.read_text(encoding="utf-8")
    show_report(report)
    assert "This answer compares the levels of tax" in capsys.readouterr().out
    assert shops.report(tmp_path, against={"cost": 10}).first_screen.scope == ""


def test_a_long_summary_prints_every_level(shops):
    summary = shops.summary("price")
    with pd.option_context("display.max_rows", 4):
        assert "These are 4 of 6 rows, with every level of each factor." in str(summary).splitlines()[5]
        assert "These are 4 of 6 rows" in str(summary.set_index("tax"))
        assert "These are 4 of 6 rows" in str(summary.set_index("tax", drop=False))
    with pd.option_context("display.max_rows", None):
        assert "These are" not in str(summary)


@pytest.mark.slow
def test_pandas_decides_how_many_rows_are_printed():
    lines = str(accord.sweep(Shop, tax=range(7), cost=range(7), workers=1).summary("price")).splitlines()
    assert lines[49] == "6    6     24.0"


def test_a_notebook_gets_the_notes_as_paragraphs(shops):
    summary = shops.summary("price")
    assert "</table><p>Means of 2 runs.</p><p>For paired effects" in summary._repr_html_()
    assert "border" not in summary._repr_html_()
    with pd.option_context("display.notebook_repr_html", False):
        assert summary._repr_html_() is None


def test_notes_are_wrapped_at_100_characters_and_only_between_words(shops):
    summary = shops.summary("price")
    lines = ["a" * 98 + " b", "c" * 99, "d", "e" * 120, "f" * 90, "small-world"]
    summary.attrs["circumstances"] = [" ".join(lines)]
    assert str(summary).splitlines()[-6:] == lines


def test_a_summary_leads_to_its_plain_frame(shops):
    summary = shops.summary("price")
    assert type(summary.to_pandas()) is pd.DataFrame
    with pytest.raises(AttributeError, match=r"use summary\.to_pandas"):
        summary.to_dataframe()
    summary.attrs.clear()
    with pytest.raises(InputError, match="lost the labels"):
        summary.to_pandas()


def test_a_measure_is_only_suggested_if_it_fits_the_model(networks):
    with pytest.raises(InputError, match=r'is a measure, so use .*measures\["agreement-time"\]'):
        networks.summary("steps", "nothing", "agreement_time")
    for name in ("liars", "locks"):  # the first needs deals, and the second another theory
        with pytest.raises(InputError) as refusal:
            networks.summary(name)
        assert "is a measure" not in str(refusal.value)


def test_the_terminal_tells_a_factor_from_a_result_with_the_same_title(shops):
    texts, _ = build_short_summary(shops)
    assert list(texts.columns[:5]) == ["Tax", "Cost", "Runs", "Price", "Tax (result)"]
    assert texts.iloc[0].tolist()[:5] == ["2", "10", "2", "16.0", "4.0"]


def lay_out(width=100, *, is_requested=False, **changes):
    """Return the blocks and the legend of a table whose three results need 55 characters with their intervals."""
    rows = pd.DataFrame({"n": [3, 4], "runs": 5, "failed": 0})
    for name, mean in {"x": 2, "y": 4, "z": 7}.items():
        rows[[name, f"{name}_low", f"{name}_high"]] = [mean, mean - 1, mean + 2]
    layout = SummaryLayout(["n"], ["x", "y", "z"], is_requested)
    blocks, legend, *_ = layout.build_rows(rows.assign(**changes), width)
    return blocks, " ".join(filter(None, legend))


@pytest.mark.parametrize(
    ("width", "cells"),
    [
        (55, ["4.0 (3.0 to 6.0)", "7.0 (6.0 to 9.0)"]),
        (54, ["4.0", "7.0"]),
        (29, ["4.0", "7.0"]),
        (28, ["4.0"]),
    ],
)
def test_a_narrow_table_loses_first_its_intervals_and_then_its_results(width, cells):
    (block,), _ = lay_out(width)
    assert [column[0] for column in block.values()] == ["3", "2.0 (1.0 to 4.0)", *cells]


@pytest.mark.parametrize(("width", "titles"), [(55, ["nxyz"]), (37, ["nxy", "nz"]), (36, ["nx", "ny", "nz"])])
def test_requested_results_fill_blocks(width, titles):
    blocks, _ = lay_out(width, is_requested=True)
    assert ["".join(block) for block in blocks] == titles


@pytest.mark.parametrize(
    ("changes", "titles", "legend"),
    [
        ({}, "n x y z", "Means of 5 runs, with 95 % intervals."),
        ({"runs": 1}, "n x y z", ""),
        ({"runs": 0, "failed": 2}, "n runs failed x y z", ""),
        ({"runs": [1, 2]}, "n runs x y z", "Means, with 95 % intervals."),
        ({"runs": 1, "cut": [0, 1]}, "n cut x y z", "The column cut counts runs that hit a limit."),
        ({"runs": 1, "y": nan}, "n x z", "Not shown: y."),
        ({"runs": 1, "y_unfinished": 1}, "n x y z", "≥ marks a lower bound."),
        ({"runs": 1, "y_upper": 4.001}, "n x y z", ""),
    ],
)
def test_the_legend_explains_what_the_table_shows(changes, titles, legend):
    (block,), text = lay_out(**changes)
    assert (" ".join(block), text) == (titles, legend)


@pytest.mark.parametrize("missing", [None, nan, pd.NA])
def test_a_missing_level_is_blank(missing):
    (block,), _ = lay_out(n=pd.Series([missing, "ring"], dtype=object))
    assert block["n"] == ["", "ring"]


def test_the_other_baseline_is_the_first_level(shops):
    assert '`result.report(against={"cost": 10})`' in describe_compared_factors(shops, choose_baseline(shops))


def test_equal_titles_are_numbered():
    taken = set()
    titles = [
        _claim_title(wanted, "result", taken) for wanted in ("Gini", "gini", "gini", "gini", "price_low")
    ]
    assert titles == ["Gini", "gini (result)", "gini (result 2)", "gini (result 3)", "Price low"]


def test_a_repeated_row_has_no_notes_on_the_whole_sweep(shops):
    assert "paired" not in str(shops.summary("price").iloc[[0] * 7])
