"""A table of means fits one float, and its entries have the digits and the counts that a reader needs."""

import re

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.latex.entries import build_entries
from accord.analysis.reports.latex.short_note import Rank, fit_note

from ...latex_texts import read_comments, read_note, read_rows
from ...pdflatex import compile_tables, needs_pdflatex

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")

RESULTS = [f"result_{letter}" for letter in "abcdefghijkl"]


class Noise(mesa.Model):
    """All its results scatter around `scale` times x."""

    def __init__(self, x=1, kind="plain", scale=1, rng=None):
        super().__init__(rng=rng)
        reporters = dict.fromkeys(RESULTS, lambda _: scale * (x + self.random.random()))
        self.datacollector = mesa.DataCollector(reporters)

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def sweep_noise(**factors):
    return accord.sweep(Noise, factors, replicates=3, seed=1, workers=1)


@pytest.fixture(scope="module")
def attacks():
    factors = {
        "mechanism": ["averaging", "quorum"],
        "traitors": range(3),
        "network": "torus(rows=3, columns=4)",
    }
    settings = {"conduct": "byzantine", "placement": "weak-spots", "pairs": 1}
    return accord.sweep("price-ledger", factors | settings, replicates=2, seed=1, workers=1)


def find_worst_means(result, name, end):
    means = result.runs.groupby(["mechanism", "traitors", "conduct", "placement"])[name].mean()
    return means.groupby(["mechanism", "traitors"]).agg(end).tolist()


def count_floats(latex):
    return latex.count(r"\begin{table}")


def test_a_repeated_heading_stays_blank():
    rows = read_rows(sweep_noise(kind=["a", "b"], x=[1, 2]).latex("result_a"))
    assert [row[:2] for row in rows] == [["Kind", "x"], ["a", "1"], ["", "2"], ["b", "1"], ["", "2"]]


def test_a_long_table_becomes_a_grid_and_a_wide_grid_its_transpose():
    latex = sweep_noise(x=range(18), kind=[*"abc"]).latex("result_a")
    assert (count_floats(latex), read_rows(latex)[0]) == (1, ["x", "a", "b", "c"])
    latex = sweep_noise(x=range(18), kind=[*"abc"]).latex("result_a", across="x")
    assert (count_floats(latex), read_rows(latex)[0]) == (1, ["x", "a", "b", "c"])


def test_only_unnamed_results_give_way_and_the_console_names_them(caplog):
    result = sweep_noise(x=range(6), kind=[*"ab"])
    latex = result.latex()
    shown = [name for name in RESULTS if f"Result {name[-1]}" in latex]
    assert (count_floats(latex), shown) == (1, RESULTS[: len(shown)])
    assert re.findall(r'"(\w+)"', caplog.text) == RESULTS[len(shown) :] != []

    caplog.clear()
    latex = result.latex(RESULTS)
    assert all(f"Result {name[-1]}" in latex for name in RESULTS)
    assert not caplog.text


def test_the_standard_attacks_give_the_worst_mean_of_each_result(attacks):
    latex = attacks.latex("true_share", "false_share")
    rows = [row[2:] for row in read_rows(latex)[1:] if row[1]]
    means = [float(row[position]) for position in (0, 1) for row in rows]
    expected = find_worst_means(attacks, "true_share", "min") + find_worst_means(
        attacks, "false_share", "max"
    )
    assert means == pytest.approx(expected, abs=0.0051)
    assert (
        "the least favourable mean over 3 attacks (silent, forging, equivocating) and 4 placements" in latex
    )
    assert "4 placements (random, cut, around, witnesses)." in latex
    assert count_floats(latex) == 1


def test_a_comparison_of_defences_keeps_each_attack(attacks):
    assert "worst" not in attacks.latex("true_share", against={"mechanism": "averaging"})


def test_no_attack_is_the_worst_of_those_that_a_setting_has_not_met():
    factors = {
        "mechanism": ["merkle", "quorum", "averaging"],
        "network": ["petersen", "ring(n=8)", "complete(n=6)"],
    }
    condition = "mechanism != 'averaging' or conduct == 'silent'"
    result = accord.sweep(
        "price-ledger", factors, conduct="byzantine", traitors=range(3), where=condition, pairs=1
    )
    assert "worst" not in str(result.summary()).lower() + result.latex(
        "true_share", "false_share", "missing_share"
    )


def test_attacks_without_a_value_are_mentioned():
    factors = {
        "protocol": ["bracha", "phase-king"],
        "network": ["complete(n=4)", "complete(n=7)"],
        "traitors": range(3),
    }
    result = accord.sweep("generals", factors, conduct="byzantine", seed=2)
    assert result.summary("solved")["solved"].hasnans
    assert "Attacks without a value do not count." in " ".join(str(result.summary("solved")).split())
    assert len(str(result.summary()).splitlines()) <= 30
    with pd.option_context("display.max_rows", None):
        assert "Worst" not in str(result.summary())


def test_a_factor_with_one_level_beside_the_baseline_is_part_of_the_first_sentence():
    factors = {"escrow": [True, False], "traitors": 2, "conduct": "breach", "periods": 1}
    note = read_note(
        accord.sweep("market", factors, replicates=2, seed=1).latex("price", against={"escrow": True})
    )
    assert note.startswith("Means of 2 paired differences")
    assert ": runs without escrow minus runs with escrow." in note
    assert "no escrow" not in note


def test_the_printed_summary_has_the_worst_attacks_and_says_how_to_get_the_rest(attacks):
    summary = attacks.summary("true_share")
    header, *lines = str(summary).splitlines()
    assert header.split() == ["mechanism", "traitors=0", "traitors=1", "traitors=2"]
    means = [float(mean) for line in lines[:2] for mean in re.findall(r"(?<=  )\d\.\d+", line)]
    assert means == pytest.approx(find_worst_means(attacks, "true_share", "min"), abs=0.0051)
    assert len(lines) < 30
    assert "For all 72 rows, print to_string()" in " ".join(lines)
    assert "Traitors:" not in str(summary)
    assert "traitors=2" in summary._repr_html_()
    assert len(summary) == len(summary.to_string().splitlines()) - 1 == 72
    assert "Worst" not in str(summary.sort_values("true_share"))


def test_no_printed_note_concerns_a_hidden_result():
    factors = {"protocol": ["bracha", "phase-king"], "traitors": range(3), "conduct": "byzantine"}
    result = accord.sweep(
        "generals", factors, network=["complete(n=4)", "complete(n=7)"], replicates=3, seed=1
    )
    sentence = "The means of last_decision include"
    assert sentence in " ".join(str(result.summary("last_decision")).split())
    text = str(result.summary())
    assert "last_decision" not in text.splitlines()[0]
    assert sentence not in " ".join(text.split())
    assert text.split("\n\n")[-1].startswith("Caution")


@pytest.mark.parametrize(
    ("means", "margins", "expected"),
    [
        ([0.0623, 0.5], [0.3, 0.5], ["0.06", "0.50"]),
        ([1.9703, 2.1], [0.058, 0.07], ["1.97", "2.10"]),
        ([0.9512, 0.9], [0.004, 0.003], ["0.951", "0.900"]),
        ([12345.6, 980.2], [300, 20], ["12,346", "980"]),
        ([-2.47, 0.4], [1.1, 1.3], ["-2.5", "0.4"]),
        ([1.33, 0.0029, 0.04], [0.1, 0.001, 0.05], ["1.33", "0.0029", "0.040"]),
        ([3, 4.5], [None, None], ["3.0", "4.5"]),
    ],
)
def test_the_intervals_decide_the_decimals(means, margins, expected):
    centres, widths = pd.Series(means, dtype=float), pd.Series(margins, dtype=float)
    rows = pd.DataFrame({"x": centres, "x_low": centres - widths, "x_high": centres + widths})
    assert list(map(str, build_entries(rows, "x", intervals=False))) == expected


def test_a_count_says_what_it_counts():
    factors = {"domain": "trade", "deadline": [10, 50]}
    result = accord.sweep("negotiation", factors, replicates=20, seed=1, workers=1)
    counts = result.runs.groupby("deadline")["deals"].agg(lambda deals: (deals == 0).sum())
    cells = [row[-1] for row in read_rows(result.latex("price"))]
    assert re.findall(r"[a-z ]+ in \d+", "|".join(cells)) == [f"no deal in {count}" for count in counts]


def test_a_constant_result_moves_to_the_note_unless_it_is_named():
    result = accord.sweep(
        "price-ledger", mechanism="merkle", traitors=range(4), pairs=1, replicates=2, seed=1
    )
    assert read_rows(result.latex())[0] == ["Number of traitors", "Share of true prices"]
    assert "“Share of false prices” and “Share of missing prices” are 0 throughout." in result.latex()
    assert "Share of false prices" in read_rows(result.latex("true_share", "false_share"))[0]


def test_a_long_note_loses_its_least_needed_sentences():
    ranked = [
        (Rank.DEFAULT, "a " * 30 + "end."),
        (Rank.NEEDED, "b " * 30 + "end."),
        (Rank.SETTING, "c " * 30 + "end."),
    ]
    note, surplus = fit_note(ranked)
    assert ([text[0] for text in note], [text[0] for text in surplus]) == (["b", "c"], ["a"])


def test_a_line_break_in_a_level_cannot_end_a_comment():
    latex = sweep_noise(kind=["a\n\\input{b}", "c"]).latex("result_a")
    assert all(line.startswith("% ") for line in latex.partition(r"\begin{table}")[0].splitlines())
    assert "input{b}" in read_comments(latex)


@needs_pdflatex
def test_five_levels_and_eight_rows_fit_and_each_table_has_its_own_label(tmp_path):
    kinds = [f"Continuous auction {number}" for number in range(8)]
    results = [sweep_noise(kind=kinds, x=range(5), scale=scale) for scale in (-0.1, -1000)]
    tables = {str(place): result.latex("result_a", across="x") for place, result in enumerate(results)}
    tables["given"] = results[0].latex("result_b", across="x", label="tab:mine")
    for latex in tables.values():
        assert (count_floats(latex), read_rows(latex)[0]) == (1, ["Kind", *"01234"])
        assert read_note(latex).startswith(r"Means of 3 runs, with 95 \% confidence intervals in brackets.")
    assert compile_tables(tables, tmp_path) == {}

    labels = re.findall(r"\\newlabel\{(.*?)\}\{\{(\d)\}", (tmp_path / "tables.aux").read_text())
    assert [number for _, number in labels] == [*"1123"]
    assert len(dict(labels)) == 4
    assert {("tab:means", "1"), ("tab:mine", "3")} <= set(labels)
