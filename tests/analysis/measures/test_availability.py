"""Availability: shares of runs by number of failed servers, weighted by the binomial distribution."""

from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures.availability import availability
from accord.analysis.theory import quorums


def runs(answered: dict[int, tuple[int, int]], n: int = 3, protocol: str = "raft") -> pd.DataFrame:
    """Return runs for each number of failed servers, given as (answered runs, all runs)."""
    rows: list[dict[str, Any]] = [
        {
            "protocol": protocol, "network": f"complete(n={n})", "nodes": n, "f": None, "traitors": down,
            "asked": 4, "answered": 4 if number < hits else 1, "entries": 4,
        }
        for down, (hits, tries) in answered.items()
        for number in range(tries)
    ]  # fmt: skip
    return pd.DataFrame(rows).assign(model="servers")


def at(table: pd.DataFrame, p: float) -> pd.Series:
    return table[table["p"] == p].squeeze()


def test_shares_are_weighted_by_the_binomial_distribution() -> None:
    row = at(availability(runs({0: (10, 10), 1: (5, 10), 2: (0, 10)})), 0.1)
    assert row["available"] == pytest.approx(0.9**3 + 0.5 * 3 * 0.9**2 * 0.1)
    assert row["formula"] == pytest.approx(0.972)
    assert row["low"] < row["available"] < row["high"] < 1
    assert (row["nodes"], row["runs"], row["failed"]) == (3, 30, 0)


def test_only_runs_with_all_servers_down_may_be_missing() -> None:
    table = availability(runs({0: (1, 1), 1: (1, 1), 2: (1, 1)}, protocol="read-one"))
    assert at(table, 0.1)["available"] == pytest.approx(1 - 0.1**3)
    assert at(table, 0.1)["formula"] == pytest.approx(1 - 0.1**3)
    table = availability(runs({0: (1, 1), 2: (1, 1)}))
    assert table["available"].isna().all()


def test_protocols_without_a_formula() -> None:
    table = availability(runs({0: (1, 1), 1: (1, 1), 2: (0, 1)}, protocol="my-own"))
    assert table["formula"].isna().all()


def test_a_quorum_that_depends_on_f_has_a_formula_only_if_f_is_set() -> None:
    given = runs({0: (1, 1), 1: (1, 1), 2: (0, 1), 3: (0, 1), 4: (0, 1)}, n=5, protocol="pbft")
    unset = availability(given)  # each run is set up for its own number of traitors
    assert unset["f"].isna().all()
    assert unset["formula"].isna().all()
    assert at(availability(given.assign(f=1)), 0.1)["formula"] == quorums.availability(5, 4, 0.1)


def test_a_majority_of_five() -> None:
    table = availability(runs({k: (9 * (k < 3), 9) for k in range(5)}, n=5))
    assert table["within"].all()
    assert availability.digest(table)["p=0.1"].item() == pytest.approx(0.99144)  # computed independently


def test_a_ledger_is_available_while_a_majority_is_up() -> None:
    result = sweep(
        "servers",
        {
            "protocol": "raft", "network": "complete", "network.n": [3, 4], "traitors": range(4), "f": 0,
            "conduct": "crash(at=0)", "clients": 1, "commands": 2, "allow_below_bound": True, "max_steps": 200,
        },
        where="traitors < `network.n`",
        replicates=5,
        record=(),
    )  # fmt: skip
    table = availability(result.runs)
    for row in table.itertuples():
        assert row.available == pytest.approx(quorums.availability(row.nodes, row.nodes // 2 + 1, row.p))
