"""The note below a table says what the reader of a paper needs, and a wide table spans two columns."""

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.latex.notes import explain_missing_intervals
from accord.analysis.reports.tables import typeset_table

from ...latex_texts import read_comments, read_note, read_rows, remove_comments
from ...pdflatex import compile_tables, needs_pdflatex

pytestmark = [
    pytest.mark.quick,
    pytest.mark.usefixtures("few_replicates"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]


@pytest.fixture(scope="module")
def servers():
    factors = {"protocol": ["raft", "pbft"], "traitors": [0, 1], "network": "complete(n=4)", "commands": 1}
    return accord.sweep("servers", factors, max_steps=60, replicates=2, seed=1, workers=1)


@pytest.fixture(scope="module")
def ledger():
    networks = ["complete(n=7)", "watts-strogatz(n=8, k=4, p=0.3)"]
    factors = {
        "network": networks,
        "traitors": [0, 1],
        "conduct": "byzantine",
        "placement": ["cut", "around"],
    }
    return accord.sweep("price-ledger", factors, mechanism="merkle", pairs=1, replicates=2, seed=1, workers=1)


@pytest.mark.slow
def test_the_comments_define_each_result_and_the_note_only_those_whose_heading_does_not(servers):
    latex = servers.latex("latency", "all_answered", "agreement", "served_share")
    comments = read_comments(latex)
    assert "Mean latency: mean time from a command to its answer." in comments
    assert "share of runs in which every command of the honest clients was answered." in comments
    assert "share of runs in which for any two servers, one ledger is a prefix of the other." in comments
    assert "No command counts as served in a run that violates safety." in read_note(latex)
    assert "from a command" not in read_note(latex)


class Club(accord.Society):
    def __init__(self, **settings):
        super().__init__(lambda node, data: accord.Server if node else accord.Negotiator, **settings)
        self.datacollector = mesa.DataCollector({"mine": lambda _: 1}, {"rank": "unique_id"})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def test_derived_columns_are_defined_but_the_note_omits_those_of_the_user():
    club = accord.sweep(Club, traitors=[0, 1], conduct="silent", seed=1, workers=1)
    latex = club.latex("honest_rank", "rank", "honest_gain_Server", "honest_change_Server", "mine")
    comments = read_comments(latex)
    assert "final mean of rank over the honest agents." in comments
    assert "“Rank”: final mean over all agents, including any traitors." in read_note(latex)
    assert "mean gain of the honest agents of the class Server." in comments
    assert "own gains, against the run without traitors, for the class or role Server." in comments
    assert "Mine: last value that the model reported in each run." in comments
    assert "“Mine”" not in latex

    result = accord.sweep("negotiation", domain="trade(value=80, cost=30)", network="path(n=2)")
    comments = read_comments(result.latex("price", "buyer_gain"))
    assert "Agreed price: agreed value of this issue" in comments
    assert "Gain per buyer: gain of the first party" in comments


@pytest.mark.slow
def test_a_note_omits_neutral_values_and_the_comments_have_them(servers, ledger):
    latex = servers.latex("latency")
    assert (
        read_note(latex)
        .partition(r" \textbf")[0]
        .endswith(
            "There are 4 servers on a complete network. Runs have at most 60 rounds. Messages have a constant delay of "
            "1 round. Each of 2 clients sends 1 command. The faulty server is placed at random and forges messages."
        )
    )
    assert "channel=constant(delay=1.0)" in read_comments(latex)
    assert "warmup=0.0" in read_comments(latex)
    assert (
        "a price within 1 % counts as true (relative_tolerance=0.01), liars speak first (head_start=True)."
        in read_comments(ledger.latex())
    )


@pytest.mark.slow
def test_levels_have_their_proper_names(servers):
    for across in (None, "traitors", "protocol"):
        latex = remove_comments(servers.latex("latency", across=across))
        assert ("PBFT" in latex, "Raft" in latex, "pbft" in latex) == (True, True, False)

    levels = pd.DataFrame(
        {"scale": ["micro", "macro"], "tactic": ["micro", "fair"], "mine": ["raft", "Raft"]}
    )
    assert r"micro & MiCRO & raft \\" in typeset_table(levels, "Levels.", "levels")


@pytest.mark.slow
def test_the_comments_name_the_method_of_padded_intervals(ledger):
    method = (
        "the t interval after adding the values 0 and 1 (−1 and 1 for differences), each weighted by the squared "
        "fraction of observations that were whole numbers."
    )
    latex = ledger.latex("true_share")
    assert "Intervals of shares are widened for rare outcomes." in read_note(latex)
    assert method in read_comments(latex)
    assert method in read_comments(ledger.latex("true_share", against={"traitors": 0}))


@pytest.mark.parametrize(
    ("counts", "reasons"),
    [
        ({}, ["all its runs gave the same value"]),
        ({"x_missing": [0, 2]}, ["only one run has a value"]),
        ({"x_unfinished": [0, 1]}, []),
    ],
)
def test_a_note_gives_the_reason_for_a_missing_interval(counts, reasons):
    summary = pd.DataFrame({"runs": 3, "x": [2, 5], "x_low": [1, None], "x_high": [3, None], **counts})
    assert explain_missing_intervals(summary) == [
        f"A mean has no interval if {reason}." for reason in reasons
    ]


@pytest.mark.slow
def test_both_forms_of_a_summary_explain_missing_intervals(servers):
    for across in (None, "traitors"):
        assert "Entries without brackets did not vary." in read_note(servers.latex("asked", across=across))


def test_the_tolerance_table_defines_its_marks_and_names(ledger, servers):
    latex = ledger.tolerance().latex()
    assert read_rows(latex)[1][:3] == ["Complete (n = 7)", r"$\geq$ 1", r"$\geq$ 1"]
    assert r"The sign $\geq$ marks the largest number tried." in read_note(latex)
    assert "3 attacks (silent, forging, equivocating) and 2 placements, with 2 runs each." in read_note(latex)
    comments = read_comments(latex)
    assert (
        "Attacks: Silent = say nothing to any party; Forging = send invented messages; Equivocating ="
        in comments
    )
    assert (
        "Placements: Cut = the fewest nodes that cut somebody off, or that stall a quorum; Around ="
        in comments
    )
    assert "watts-strogatz(n=8, p=0.3) has 8 nodes and 16 links" in comments
    assert "use at least" not in latex
    assert "There are 4 servers on a complete network." in read_note(servers.tolerance().latex())


def test_the_tolerance_table_says_what_failed_and_tells_no_proof_from_no_tolerance():
    factors = {"protocol": "phase-king", "network": "complete(n=7)", "f": 2, "traitors": range(3)}
    latex = accord.sweep("generals", factors, conduct="forging", replicates=5, seed=1).tolerance().latex()
    headings, cells = read_rows(latex)
    row = dict(zip(headings, cells, strict=True))
    assert (row["Tolerated"], row["Safe in theory"], row["Failure"]) == (
        "1",
        "No proof",
        "Agreement violated",
    )
    assert "the fault threshold is f = 2" in read_note(latex).lower()
    assert "even without traitors" not in latex


def test_a_part_of_the_tolerance_table_counts_its_settings(servers):
    table = servers.tolerance()
    assert "The table shows" not in table.latex()
    assert "The table shows 1 of 2 settings." in table.head(1).latex()


@pytest.mark.heavy
@needs_pdflatex
def test_a_wide_table_uses_both_columns(servers, ledger, tmp_path):
    results = ["latency", "latency_median", "messages", "served_share", "all_answered", "consistent", "steps"]
    tables = {
        "means": ledger.latex(wide=True),
        "tolerance": ledger.tolerance().latex(wide=True),
        "many": servers.latex(results, wide=True),
    }
    for name in ("means", "tolerance"):
        assert rf"\label{{tab:{name}}}" in tables[name]
    assert "{table}" not in "".join(tables.values())
    assert len(read_rows(tables["many"])[0]) > len(read_rows(servers.latex(results))[0])
    assert compile_tables(tables, tmp_path, has_two_columns=True) == {}


def test_a_long_note_still_says_that_intervals_are_padded():
    factors = {
        "mechanism": ["quorum", "signed-quorum"],
        "traitors": [0, 2],
        "network": "watts-strogatz(n=30)",
    }
    result = accord.sweep("price-ledger", factors, replicates=3, workers=1)
    assert "Intervals of shares are widened" in read_note(result.latex("true_share", "false_share"))
