"""Sources: the works behind everything that the runs used, and nothing else."""

import pandas as pd
from accord import sweep
from accord.analysis.reports.citation import format_citation
from accord.analysis.reports.sources import collect_references


def cited(runs: pd.DataFrame) -> str:
    first, second, *others = collect_references(runs).format_list()
    assert first == f"1. {format_citation()}"
    assert '"Mesa 3: Agent-based modeling with Python in 2025"' in second
    return "\n".join(others)


def test_the_works_behind_the_used_rules_are_cited() -> None:
    runs = sweep("averaging", {"rule": ["w-msr", "deffuant"], "max_steps": 1}).runs
    both = cited(runs)
    assert "Resilient asymptotic consensus" in both
    assert "Mixing beliefs among interacting agents" in both
    assert "Mixing beliefs" not in cited(runs[runs["rule"].str.startswith("w-msr")])


def test_a_price_ledger_cites_its_mechanisms_and_no_unrelated_work() -> None:
    factors = {"mechanism": ["quorum", "signed-quorum", "merkle"], "network": "circulant(n=7)", "pairs": 1}
    text = cited(sweep("price-ledger", factors).runs)
    assert "locally bounded Byzantine faults" in text
    assert "Byzantine quorum systems" in text
    assert "R. C. Merkle" in text
    assert "deep learning" not in text
    assert "opponent modeling" not in text


def test_an_opponent_model_is_cited_if_the_tactic_uses_it() -> None:
    runs = sweep("negotiation", {"tactic": "time-dependent(trade_off=0.1)", "deadline": 2}).runs
    assert "opponent modeling" in cited(runs)


def test_only_accord_and_mesa_are_cited_for_a_model_that_is_not_loaded() -> None:
    runs = sweep("averaging", {"max_steps": 1}).runs
    assert cited(runs.assign(model="elsewhere.py:Walk")) == ""
    assert "@article{10.21105/joss.07668," in collect_references(runs).format_bibtex()
