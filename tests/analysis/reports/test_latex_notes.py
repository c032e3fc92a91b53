"""The note below a table says what the reader of a paper needs, and a wide table spans two columns."""

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.latex.notes import explain_missing_intervals
from accord.analysis.reports.tables import typeset_table

from ...pdflatex import compile_tables, needs_pdflatex

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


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


def test_each_result_has_one_clause(servers):
    latex = servers.latex("latency", "all_answered", "agreement")
    assert "``Mean latency'': mean time from a command to its answer, in rounds.\n" in latex
    assert "share of runs in which every command of the honest clients was answered.\n" in latex
    assert (
        "``Agreement held'': share of runs in which for any two servers, one ledger is a prefix of the other.\n"
        in latex
    )


class Club(accord.Society):
    def __init__(self, **settings):
        super().__init__(lambda node, data: accord.Server if node else accord.Negotiator, **settings)
        self.datacollector = mesa.DataCollector({"mine": lambda _: 1}, {"rank": "unique_id"})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def test_derived_columns_are_defined_but_those_of_the_user_are_not():
    club = accord.sweep(Club, traitors=[0, 1], conduct="silent", seed=1, workers=1)
    latex = club.latex("honest_rank", "rank", "honest_gain_Server", "honest_change_Server", "mine")
    assert r"final mean of \texttt{rank} over the honest agents." in latex
    assert "``Rank'': final mean over all agents, including any traitors." in latex
    assert "mean gain of the honest agents of the class Server." in latex
    assert "own gains, against the run without traitors, for the class or role Server." in latex
    assert "``Mine''" not in latex

    latex = accord.sweep("negotiation", domain="trade(value=80, cost=30)", network="path(n=2)").latex(
        "price", "buyer_gain"
    )
    assert "``Agreed price'': agreed value of this issue" in latex
    assert "``Gain per buyer'': gain of the first party" in latex


def test_a_note_omits_neutral_values_and_remarks_on_defaults(servers, ledger):
    latex = servers.latex()
    assert r"Traitors: \texttt{silent}." in latex
    assert r"\texttt{channel=constant}, \texttt{placement=random}." in latex
    assert not [word for word in ("warmup", "service", "default", "follows") if word in latex]

    latex = ledger.latex()
    assert r"a price within 1 \% counts as true, liars speak first." in latex
    assert "follows" not in latex


def test_levels_have_their_proper_names(servers):
    for across in (None, "traitors", "protocol"):
        latex = servers.latex("latency", across=across)
        assert ("PBFT" in latex, "Raft" in latex, "pbft" in latex) == (True, True, False)

    levels = pd.DataFrame(
        {"scale": ["micro", "macro"], "tactic": ["micro", "fair"], "mine": ["raft", "Raft"]}
    )
    assert r"micro & MiCRO & raft \\" in typeset_table(levels, "Levels.", "levels")


def test_a_note_names_the_method_of_padded_intervals(ledger):
    assert "the t interval after adding the values 0 and 1, each weighted by the squared" in ledger.latex()
    assert "observations that were exactly 0 or 1." in ledger.latex()
    assert "were exactly $-$1, 0 or 1." in ledger.latex(against={"traitors": 0})
    assert "adding the values $-$1 and 1," in ledger.latex(against={"traitors": 0})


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


def test_both_forms_of_a_summary_explain_missing_intervals(servers):
    for across in (None, "traitors"):
        assert "no interval if all its runs gave the same value" in servers.latex("asked", across=across)


def test_the_tolerance_table_defines_its_marks_and_names(ledger, servers):
    latex = ledger.tolerance().latex()
    assert r"Complete (n = 7) & $\geq$ 1 & $\geq$ 1" in latex
    assert r"$\geq$ marks the largest number that was tried." in latex
    assert (
        "Attacks: Silent = say nothing to any party; Forging = send invented messages; Equivocating ="
        in latex
    )
    assert (
        "Placements: Cut = the fewest nodes that cut somebody off, or that stall a quorum; Around =" in latex
    )
    assert "Watts-Strogatz (n = 8, k = 4, p = 0.3) has 8 nodes and 16 links" in latex
    assert "use at least" not in latex
    assert "The network has 4 nodes and 6 links." in servers.tolerance().latex()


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
    assert tables["many"].count(r"\begin{table*}") < servers.latex(results).count(r"\begin{table}")
    assert compile_tables(tables, tmp_path, has_two_columns=True) == {}
