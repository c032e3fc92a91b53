"""A summary prints one line for each setting, and stays a plain DataFrame."""

import pickle

import accord
import pandas as pd
import pytest
from accord.analysis.reports.entry_texts import explain_entry
from accord.analysis.reports.summary_layout import SummaryLayout
from accord.analysis.statistics.result_titles import find_result_title
from accord.models.catalogue import models

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")]


@pytest.fixture(scope="module")
def bluffs():
    factors = {"network": ["complete(n=6)", "ring(n=6)"], "traitors": [0, 2], "conduct": "bluff"}
    return accord.sweep("negotiation", factors, replicates=5, seed=1, workers=1)


@pytest.fixture(scope="module")
def gains(bluffs):
    return bluffs.summary("total_gain")


def read_words(model, **factors):
    return " ".join(str(accord.sweep(model, factors, seed=1, workers=1).summary()).split())


def test_a_wide_summary_keeps_the_intervals_of_the_lead_and_the_changes(bluffs):
    lines = str(bluffs.summary()).splitlines()
    assert lines[:3] == [
        "network        traitors  realised_efficiency     honest_change             traitor_change",
        "complete(n=6)  0         0.889 (0.859 to 0.919)  0.000",
        "complete(n=6)  2         0.899 (0.862 to 0.936)  0.027 (-0.065 to 0.118)   0.07 (-0.07 to 0.22)",
    ]
    assert "Not shown: total_gain, deal_share, first_party_gain, other_parties_gain" in lines[6]
    assert len(lines[5:]) <= 7
    assert max(map(len, lines)) <= 100


def test_requested_results_continue_in_blocks_with_their_intervals(bluffs):
    names = ["total_gain", "honest_gain", "deal_share", "first_party_gain", "other_parties_gain"]
    lines = str(bluffs.summary(names)).splitlines()
    titles = [line.split()[2:] for line in lines if line.startswith("network ")]
    assert titles == [names[:3], names[3:]]
    assert sum(line.count(" to ") for line in lines if line.startswith("ring")) == 2 * len(names)
    assert max(map(len, lines)) <= 100


@pytest.mark.slow
def test_a_notebook_shows_one_column_for_each_result(bluffs):
    html = bluffs.summary()._repr_html_()
    assert html.count("<th>") == 2 + 7
    assert "<td>0.899 (0.862 to 0.936)</td>" in html


@pytest.mark.slow
def test_exports_stay_plain(bluffs):
    summary = bluffs.summary()
    assert summary.to_string() == pd.DataFrame(summary).to_string()
    assert summary.to_csv() == pd.DataFrame(summary).to_csv()
    assert str(pickle.loads(pickle.dumps(summary))) == str(summary)


def test_selected_and_sorted_rows_keep_the_layout(bluffs):
    rows = bluffs.summary().query("traitors == 2").sort_values("total_gain", ignore_index=True)
    assert str(rows).splitlines()[2].startswith("complete(n=6)  2         0.899 (0.862 to 0.936)")


@pytest.mark.parametrize(
    "change",
    [
        lambda table: table.round(1),
        lambda table: table.assign(total_gain=table.total_gain * 100),
        lambda table: table.assign(network=[[1], [2], [3], [4]]),
        lambda table: table.assign(ratio=1),
        lambda table: table.drop(columns="runs"),
        lambda table: table.set_index("network"),
        lambda table: table.set_axis(list("abcd")),
        lambda table: table.head(0),
        lambda table: table.T,
    ],
)
def test_pandas_prints_a_changed_table(gains, change):
    changed = change(gains)
    assert "total_gain_low" in str(changed)
    assert "total_gain_low" in changed._repr_html_()


def test_a_change_in_place_is_printed(bluffs):
    summary = bluffs.summary()
    summary.loc[0, "other_parties_gain"] = 123.25
    assert "123.25" in str(summary)


def test_counts_and_levels_survive_a_narrow_table():
    rows = pd.DataFrame({"tax": [0.100001, 0.1 + 0.2], "runs": [4, 5], "failed": [1, 0], "cut": [0, 2]})
    rows = rows.assign(x=2.0, x_low=1.0, x_high=3.0, y=0.5, y_low=0.1, y_high=0.9, y_untested=[1, 2])
    (block,), legend, *_ = SummaryLayout(["tax"], ["x", "y"], is_requested=False).build_rows(rows, width=20)
    assert block == {
        "tax": ["0.100001", "0.3"],
        "runs": ["4", "5"],
        "failed": ["1", "0"],
        "cut": ["0", "2"],
        "x": ["2.0 (1.0 to 3.0)"] * 2,
    }
    assert "Not shown: y (3 untested)" in legend[-1]


@pytest.mark.slow
def test_cautions_come_last_and_are_set_apart():
    result = accord.sweep("averaging", network=["ring(n=9)", "path(n=9)"], max_steps=2, workers=1)
    notes, cautions = str(result.summary()).split("\n\n")
    assert "Assumptions: " in notes
    assert cautions.startswith("Caution: ")


@pytest.mark.heavy
@pytest.mark.slow
def test_neutral_values_and_theory_are_left_to_reports(bluffs):
    assert "break_off" not in str(bluffs.summary())
    assert "break_off=0.02" in read_words("negotiation", break_off=0.02)
    words = read_words("generals", network="ring(n=4)")
    assert "a relay where links are missing" in words
    assert "disjoint" not in words


def test_thresholds_are_named_unless_they_vary():
    compared = read_words("price-ledger", mechanism=["quorum", "trimmed-averaging", "merkle"], max_steps=1)
    assert "Assumptions: quorum(size=2), trimmed-averaging(f=1), " in compared
    assert "Assumptions: network=" in read_words(
        "price-ledger", mechanism=["quorum", "quorum(size=3)"], max_steps=1
    )
    assert "rule=w-msr (f=3, " in read_words("averaging", rule="w-msr", traitors=3, max_steps=1)


@pytest.mark.parametrize("name", models)
def test_each_model_declares_its_mechanism_and_defines_its_headlines(name):
    model = models[name]
    choices = set(model.reported_assumptions.choices)
    assert choices - {"placement"}
    assert choices <= set(model.Scenario.model_fields)

    section = "\n".join(explain_entry("model", name)).partition("\nHeadline results")[2].partition("\n\n")[0]
    meanings = dict(line.strip().split(": ", 1) for line in section.splitlines()[1:])
    assert tuple(meanings) == model.headlines


def test_the_label_of_lies_says_that_it_counts_only_deals():
    totals = ["model_seed", "contracts", "price", "lies"]
    assert find_result_title("lies", totals) == "Lies in deals"
    assert find_result_title("lies", [*totals, "lies_of_deals"]) == "Lies"  # the user's own reporter


@pytest.mark.slow
def test_a_headline_without_values_takes_no_room(bluffs):
    assert "no value" not in str(bluffs.summary(against={"traitors": 0}))
    assert "no value" in str(bluffs.summary("traitor_gain", against={"traitors": 0}))


@pytest.mark.slow
def test_each_difference_keeps_its_interval():
    result = accord.sweep(
        "negotiation",
        traitors=1,
        conduct="bluff",
        control={"conduct": "honest"},
        replicates=4,
        seed=1,
        workers=1,
    )
    gain = str(result.summary("traitor_gain", against={"conduct": "honest"})).splitlines()[1]
    text = str(result.summary(against={"conduct": "honest"}))
    assert " to " in gain
    assert gain.removeprefix("bluff").strip() in text
    assert max(map(len, text.splitlines())) <= 100
