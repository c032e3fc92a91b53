"""The default table of a sweep of traitors has no repeated or misleading column, and no false alarm."""

import accord
import pytest
from accord.analysis.reports.means import build_means_section
from accord.analysis.runs.headlines import find_headlines

COMMON = {"seed": 0, "workers": 1, "record": ()}
PAXOS = {"protocol": "paxos", "network": "complete(n=5)", "conduct": "crash", **COMMON}


def write_table(result, *names):
    """Return the LaTeX without its comments."""
    return " ".join(line for line in result.latex(*names).splitlines() if not line.startswith("%"))


def test_success_has_one_column_but_the_frame_keeps_both():
    result = accord.sweep("generals", network="complete(n=4)", traitors=[0, 1], replicates=3, **COMMON)
    table = write_table(result)
    assert r"\caption{Share of successful runs" in table
    assert "solved" not in table + repr(result.summary())
    assert {"succeeded", "solved"} <= set(result.summary().columns)
    assert "such shares come from identical runs" in table


@pytest.mark.parametrize(("traitors", "max_steps", "is_slow"), [(3, 30, False), (2, 2, True)])
def test_paxos_without_a_majority_needs_no_higher_limit(traitors, max_steps, is_slow):
    result = accord.sweep("generals", traitors=traitors, max_steps=max_steps, **PAXOS)
    assert result.runs["ended"].tolist() == ["step-limit"]
    assert ("cut short" in write_table(result)) == is_slow


def test_the_note_says_that_a_valid_consensus_can_be_shifted():
    settings = {"network": "petersen", "conduct": "stubborn(value=0.8)", "initial": "ramp"}
    result = accord.sweep("averaging", traitors=range(4), **settings, **COMMON)
    assert "towards their own values, as they did in 3 runs" in write_table(result)


def test_a_price_from_very_few_deals_is_shown_only_on_request(tmp_path):
    result = accord.sweep("negotiation", domain="trade", traitors=[0, 1], replicates=10, **COMMON)
    assert "Agreed price" not in write_table(result)
    assert "Too few runs had a deal to estimate the agreed price" in write_table(result)
    assert "no deal in 8" in write_table(result, "issue_price")
    lines = build_means_section(result, ["realised_efficiency", "issue_price"], tmp_path)
    assert "excludes 5 runs per setting without a possible surplus" in " ".join(lines)


def test_many_numbers_of_traitors_do_not_give_each_result_a_table(tmp_path):
    settings = {
        "institution": ["call-auction", "continuous-double-auction"],
        "trader": "truthful",
        "periods": 1,
    }
    result = accord.sweep("market", traitors=range(7), replicates=2, **settings, **COMMON)
    lines = build_means_section(result, find_headlines(result).names, tmp_path)
    assert sum(line.startswith("|:") for line in lines) <= 3
    assert not any("inconclusive" in line for line in lines)
