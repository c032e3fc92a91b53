"""Ratification of treaties with liars: shares, gains and the check of conflicts."""

from typing import Any

import pandas as pd
import pytest
from accord import Result
from accord.analysis.measures.ratification import ratification
from scipy.stats import binom


def run(deals: int, approvals: int = 8, traitors: int = 0, nodes: str = "", **more: Any) -> dict[str, Any]:
    return {
        "network": "complete(n=10)", "protocol": "ratification(quorum=7)", "traitors": traitors, "conduct": "silent",
        "placement": "first", "draft": "selfish", "domain": "random(parties=10, issues=1, reservation=0.25)",
        "nodes": 10, "needed": 7, "approvals": approvals, "deals": deals, "traitor_nodes": nodes,
        "honest_gain": 0.5 * (deals == 1), "honest_due": 0.5, "traitor_gain": {0: None, 1: 0.2}.get(traitors, 0.1),
        "traitor_due": 0.1 if traitors else None, "status": "ok", **more,
    }  # fmt: skip


def test_shares_and_theory() -> None:
    blocked, forced = (
        run(0, traitors=1, nodes="3"),
        run(1, approvals=6, traitors=1, nodes="3", conduct="forging"),
    )
    table = ratification(
        pd.DataFrame([run(1), run(0, approvals=6), blocked, blocked, forced]).assign(model="treaty")
    )
    shares = (
        table[["conduct", "traitors", "runs", "ratified", "blocked", "forced", "conflict"]]
        .to_numpy()
        .tolist()
    )
    assert shares == [
        ["silent", 0, 2, 0.5, 0, 0, 0],
        ["silent", 1, 2, 0, 1, 0, 0],
        ["forging", 1, 1, 1, 0, 1, 0],
    ]
    assert table["theory"].tolist() == pytest.approx(
        [binom.sf(5, 9, 0.7), binom.sf(5, 8, 0.7), binom.sf(4, 8, 0.7)]
    )
    assert set(table["safe"]) == set(table["live"]) == {3}
    assert table["honest_gain"].tolist() == [0.25, 0, 0.5]
    assert table["traitor_due"].tolist()[1:] == [0.1, 0.1]
    assert table["traitor_change"].round(9).tolist()[1:] == [0.1, 0.1]
    assert table["within"].all()


def test_significant_advantage_with_all_its_settings() -> None:
    runs = [
        run(
            1,
            traitors=1,
            nodes="3",
            conduct="forging",
            replicate=k,
            seed=1,
            traitor_gain=0.2 + k / 1000,
            draft=draft,
        )
        for k in range(9)
        for draft in ("selfish", "passable")
    ]
    for row in runs[::2]:
        row["traitor_gain"] -= 0.1
    table = ratification(pd.DataFrame(runs).assign(model="treaty"))
    assert table["traitor_change_sure"].tolist() == [True, True]
    assert table["traitor_gain"].tolist() == pytest.approx([0.104, 0.204])


def test_conflicts_with_few_and_with_many_liars() -> None:
    lies = {"conduct": "colluding", "nodes": "0 1 2"}
    four = {"conduct": "colluding", "nodes": "0 1 2 3"}
    table = ratification(
        pd.DataFrame(
            [run(1, traitors=3, **lies), run(2, traitors=4, **four), run(1, traitors=4, **four)]
        ).assign(model="treaty")
    )
    assert table["conflict"].tolist() == [0, 0.5]
    assert table["theory"].isna().all()
    assert not ratification.check(table).any()
    assert ratification.check(table.assign(conflict=0.5)).tolist() == [True, False]


def test_conflicts_in_a_sweep(ratifications: Result) -> None:
    table = ratification(ratifications.runs)
    below = (table["needed"] == 2) & (table["conduct"] == "colluding") & (table["proposer"] == "traitor")
    assert (table.loc[below & (table["traitors"] > 0), "conflict"] > 0).all()
    assert (table.loc[table["traitors"] <= table["safe"], "conflict"] == 0).all()
