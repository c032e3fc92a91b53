"""Means that cover different runs have a caution wherever they are shown, and notes say why values are missing."""

import ast
import re

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.statistics.endings import read_outcome
from accord.analysis.statistics.missing_values import (
    describe_missing_values,
    list_selection_cautions,
    read_incomplete_outcomes,
)
from accord.analysis.statistics.result_cautions import list_result_cautions

pytestmark = pytest.mark.quick


class Firm(mesa.Model):
    """The hurdle changes no firm, but only which ones report a profit. A tax lowers each profit."""

    def __init__(self, hurdle=0.0, tax=0, rng=None):
        super().__init__(rng=rng)
        quality = self.random.random()
        profit = quality - tax if quality > hurdle else None
        self.datacollector = mesa.DataCollector({"profit": lambda _: profit, "quality": lambda _: quality})

    def step(self):
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def firms():
    factors = {"hurdle": [0.0, 0.2, 0.7], "tax": [0, 3], "max_steps": 1}
    return accord.sweep(Firm, factors, replicates=20, seed=1, workers=1)


def check_counts(*counts):
    """Return the cautions for settings that have a price in some of their runs, such as (7, 10)."""
    rows = []
    for level, (valued, total) in enumerate(counts):
        rows += [(level, 1, 5.0)] * valued + [(level, 0, None)] * (total - valued)
    runs = pd.DataFrame(rows, columns=["tax", "deals", "price"]).assign(model="negotiation")
    return list_selection_cautions(runs, read_incomplete_outcomes(runs, ["price"]), ["tax"])


def test_the_caution_states_the_shares_and_the_sparsest_setting():
    assert check_counts((9, 10), (3, 10), (6, 10), (0, 10)) == [
        "the means of price cover only the runs with a deal (30 % to 90 % of a setting's runs), so a trend could be "
        "due to selection; to compare the same replicates, give summary or plot against={'tax': 1}, and add "
        "replicates, because that setting has only 3 values"
    ]


@pytest.mark.parametrize(
    ("counts", "is_cautioned"),
    [
        ([(7, 10), (9, 10)], True),
        ([(8, 10), (9, 10)], False),
        ([(61, 100), (80, 100)], False),  # many runs, but only 19 points
        ([(60, 100), (80, 100)], True),
        ([(2, 3), (3, 3)], False),  # 33 points, but only one run
        ([(1, 3), (3, 3)], True),
        ([(0, 10), (10, 10)], False),  # only one setting has a mean
        ([(3, 10), (9, 10), (1, 1)], True),  # a setting with few runs does not hide the others
    ],
)
def test_the_shares_must_differ_by_20_points_and_two_runs(counts, is_cautioned):
    assert bool(check_counts(*counts)) == is_cautioned


def test_failed_runs_are_not_missing_values():
    runs = pd.DataFrame({"tax": [0] * 4 + [1] * 4, "price": [5.0] * 5 + [None] * 3})
    runs["status"] = ["ok"] * 5 + ["failed"] * 3
    assert read_incomplete_outcomes(runs, ["price"]) == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "baselines", "is_cautioned"),
    [
        ("profit", {}, True),
        ("quality", {}, False),
        ("profit", {"against": {"hurdle": 0.0}}, True),
        ("profit", {"against": {"hurdle": 0.7}}, False),
        ("profit", {"against": {"tax": 0}}, True),
        ("profit", {"against": {"tax": 0}, "versus": {"hurdle": 0.7}}, False),
    ],
)
def test_summaries_and_tables_caution_only_the_affected_result(firms, name, baselines, is_cautioned):
    summary = firms.summary(name, **baselines)
    for text in (repr(summary), summary._repr_html_(), firms.latex(name, **baselines)):
        assert ("selection" in text) == is_cautioned
    assert not firms.cautions


def test_the_fix_removes_the_false_trend_and_keeps_the_true_effect(firms):
    means = firms.select(tax=0).summary("profit")["profit"]
    assert means.iloc[2] > means.iloc[0] + 0.2

    (caution,) = list_result_cautions(firms, ["profit"])
    against = ast.literal_eval(re.search(r"against=(\{.*\})", caution)[1])
    changes = firms.summary("profit", against=against)
    assert changes["profit"].tolist() == pytest.approx((-changes["tax"]).tolist())
    assert "Caution" not in repr(changes)


def test_a_selection_of_comparable_settings_has_no_caution(firms):
    assert list_result_cautions(firms.select(hurdle=0.7), ["profit"]) == []


def test_the_caution_goes_with_its_column(firms):
    summary = firms.summary("profit", "quality")
    assert "selection" in repr(summary[["hurdle", "profit"]])
    assert "selection" not in repr(summary[["hurdle", "quality"]])


@pytest.mark.slow
@pytest.mark.heavy_except("hurdle")
@pytest.mark.parametrize("x", ["hurdle", "step"])
def test_a_figure_has_the_caution_without_its_fix(firms, x):
    note = " ".join(firms.plot("profit", x=x).figure.get_suptitle().split())
    assert "selection" in note
    assert "against" not in note


@pytest.mark.heavy
def test_the_report_cautions_its_answer_its_figure_and_its_means(firms, tmp_path):
    paragraphs = firms.report(tmp_path).read_text().split("\n\n")
    cautioned = [text for text in paragraphs if "selection" in text]
    assert any(text.startswith("**Caution:**") and "against=" in text for text in cautioned)
    assert any(text.startswith("**Profit**") for text in cautioned)
    assert paragraphs[paragraphs.index("## Means") - 1].startswith("**Caution:**")
    assert not any(text.startswith("**Quality") for text in cautioned)
    assert "selection" in (tmp_path / "tables" / "means.tex").read_text()


@pytest.mark.parametrize(
    ("columns", "name", "reason"),
    [
        ({"model": "market", "trades": [2, 0, 0], "network_surplus": [4, 0, 0]}, "price", "a deal"),
        (
            {"model": "market", "trades": [2, 0, 0], "network_surplus": [4, 0, 0]},
            "efficiency",
            "a possible surplus",
        ),
        ({"model": "price-ledger", "missing_share": [0.5, 1, 1]}, "price_error", "a recorded price"),
        ({"model": "servers", "answered": [3, 0, 0]}, "latency", "an answer"),
        ({"model": "averaging", "agreement": ["held", "violated", "inconclusive"]}, "value", "agreement"),
        (
            {"model": "generals", "agreement": ["held", "violated", "held"], "undecided": [0, 0, 1]},
            "value",
            "a common decision",
        ),
        (
            {"model": "market", "trades": [2, 0, 1]},
            "price",
            None,
        ),  # the last run has a deal, so this is not the reason
    ],
)
def test_the_note_names_the_reason_that_the_runs_show(columns, name, reason):
    runs = pd.DataFrame({**columns, "agreement_step": 1, name: [0.4, None, None]})
    expected = [f"The means of {name} omit runs without {reason}."] if reason else []
    assert describe_missing_values(runs, [name]) == expected


def test_the_note_for_a_paper_names_the_results_in_words():
    runs = pd.DataFrame(
        {"model": "negotiation", "deals": [1, 0], "final_price": [40.0, None], "pH": [7.0, None]}
    )
    (note,) = describe_missing_values(runs, ["final_price", "pH"], for_paper=True)
    assert note == "The final price and the pH exclude runs without a deal."


@pytest.mark.heavy
@pytest.mark.filterwarnings("ignore:conduct=misreport has no effect")
@pytest.mark.parametrize(
    "model", ["price-ledger", "negotiation", "market", "averaging", "generals", "servers"]
)
def test_the_default_sweeps_over_traitors_have_no_such_caution(model):
    result = accord.sweep(model, {"traitors": [0, 1, 2]}, replicates=10, seed=1, workers=1)
    assert list_result_cautions(result, find_headlines(result).names) == []
    assert "unfair-comparison" not in [caution.kind for caution in result.cautions]


@pytest.mark.slow
def test_a_summary_and_a_table_give_the_reason_only_for_the_results_that_they_show():
    result = accord.sweep("negotiation", domain="trade", deadline=40, replicates=4, seed=1, workers=1)
    reason = "The means of price omit runs without a deal."
    summary = result.summary("price", "total_gain")
    assert reason in " ".join(repr(summary).split())
    assert "The agreed price excludes runs without a deal." in result.latex("price")
    assert "omit" not in repr(summary[["total_gain"]])


def test_the_fix_uses_the_names_of_levels():
    factors = {"hurdle": accord.named({"easy": 0.0, "tough": 0.7}), "max_steps": 1}
    result = accord.sweep(Firm, factors, replicates=10, seed=1, workers=1)
    assert "against={'hurdle': 'tough'}" in list_result_cautions(result, ["profit"])[0]
    assert result.summary("profit", against={"hurdle": "tough"})["profit"].tolist() == [0]


@pytest.mark.slow
def test_the_fix_for_a_sample_is_a_grid():
    factors = {"hurdle": "0..0.9", "max_steps": 1}
    result = accord.sweep(Firm, factors, design="latin-hypercube", points=3, replicates=8, seed=1, workers=1)
    assert list_result_cautions(result, ["profit"])[0].endswith(
        "repeat some settings as a grid, and use against"
    )


@pytest.mark.parametrize(("valued", "shares"), [(0, []), (2, ["20 % to 80 %"])])
def test_untested_runs_have_no_value_but_cause_no_caution(valued, shares):
    prices = [5.0] * 8 + [None] * 2 + [5.0] * valued + [None] * (10 - valued)
    runs = pd.DataFrame({"tax": [0] * 10 + [1] * 10, "price": prices, "model": "negotiation"})
    is_untested = runs.index.to_series().isin([8, 9, 17, 18, 19])
    gaps = {"untested": is_untested, "missing": runs["price"].isna() & ~is_untested}
    outcome = read_outcome(runs, "price")._replace(gaps=gaps)
    cautions = list_selection_cautions(runs, {"price": outcome}, ["tax"])
    assert re.findall(r"\d+ % to \d+ %", " ".join(cautions)) == shares
