"""The measure of defences, on runs written by hand."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.defences import defences

RUNS = pd.DataFrame(
    {
        "model": "settlement",
        "run": range(8),
        "rule": "w-msr",
        "quorum": True,
        "proofs": [True, True, False, False] * 2,
        "traitors": 4,
        "conduct": ["misreport"] * 4 + ["honest"] * 4,
        "replicate": [0, 1] * 4,
        "control": [4, 5, 6, 7] * 2,
        "nodes": 22,
        "honest_gain": [1.9, 3.7, 1.0, 2.4, 2.0, 4.0, 2.0, 4.0],
        "surplus": [27.0, 27.0, 15.0, 21.0] + [30.0] * 4,
        "equilibrium_price": 2.0,
        "price_bias": [-0.1, 0.1] + [0.0] * 6,
        "price_range": [0.0, 0.4] + [0.0] * 6,
        "imbalance": [1, 5, 2, 2] + [0] * 4,
        "imbalance_bound": [4.0, 4.0, float("nan"), float("nan")] + [0.0] * 4,
        "trades": [10, 10, 6, 8] + [10] * 4,
        "stolen": [0, 0, 2, 4] + [0] * 4,
        "messages": 7,
        "hashes": [9, 9, 0, 0] * 2,
    }
)
COLUMNS = ["gain", "lost", "welfare", "price_error", "stolen", "messages", "hashes"]


def test_runs_are_compared_with_the_same_traders_without_lies() -> None:
    table = defences(RUNS).set_index("defences")
    assert table.loc["all defences", COLUMNS].tolist() == pytest.approx([5.6 / 6, 0, 0.9, 0.05, 0, 7, 9])
    assert table.loc["no proofs", COLUMNS].tolist() == pytest.approx([3.4 / 6, 2.2 / 6, 0.6, 0, 0.3, 7, 0])


def test_imbalances_are_compared_with_their_bound() -> None:
    table = defences(RUNS).set_index("defences")
    columns = ["imbalance", "disagreement", "covered", "beyond"]
    assert table.loc["all defences", columns].tolist() == pytest.approx([3, 0.1, 2, 1])
    assert table.loc["no proofs", columns].tolist() == pytest.approx([2, 0, 0, 0])
    assert defences.check(table).to_dict() == {"all defences": True, "no proofs": False}


def test_runs_of_earlier_versions_have_no_imbalances() -> None:
    table = defences(RUNS.drop(columns=["price_range", "imbalance", "imbalance_bound"]))
    assert "imbalance" not in table.columns
    assert not defences.check(table).any()
    assert defences.digest(table).set_index("proofs")["averaging=trimmed"].to_dict() == {
        True: 0.93,
        False: 0.57,
    }


def test_the_loss_is_the_difference_between_runs_with_the_same_random_numbers() -> None:
    gains = [2.0, 3.0, 1.0, 2.0, 4.0, 4.0, 4.0, 4.0]
    row = defences(RUNS.assign(honest_gain=gains)).set_index("defences").loc["no proofs"]
    assert row[["gain", "lost"]].tolist() == [0.375, 0.25]
    # the gains differ, but both replicates lose the same share
    assert row["gain_low"] < 0 < 0.7 < row["gain_high"]
    assert pd.isna(row["lost_low"])


def joined(*changes: dict[str, Any]) -> pd.DataFrame:
    """Return a copy of the runs for each change. `kept` is the share of their gains that honest traders keep."""
    parts = []
    for place, change in enumerate(changes):
        runs = RUNS.assign(run=RUNS["run"] + 8 * place, control=RUNS["control"] + 8 * place)
        lied = runs["conduct"] != "honest"
        runs = runs.assign(**{name: each for name, each in change.items() if name not in ("kept", "conduct")})
        runs.loc[lied, "conduct"] = change.get("conduct", "misreport")
        runs.loc[lied, "honest_gain"] = [2.0 * change["kept"], 4.0 * change["kept"]] * 2
        parts.append(runs[runs["proofs"]])
    return pd.concat(parts, ignore_index=True)


def test_the_main_table_names_servers_that_lie_by_default() -> None:
    assert defences.digest(defences(RUNS.assign(faulty=1)))["lying_servers"].tolist() == [1, 1]


def test_the_main_table_shows_runs_without_liars_if_there_are_no_others() -> None:
    assert defences.digest(defences(RUNS.assign(traitors=0)))["traitors"].tolist() == [0, 0]


def test_the_main_table_shows_the_most_harmful_conduct_and_placement() -> None:
    table = defences(
        joined(
            {"placement": "random", "conduct": "bluff", "kept": 0.9},
            {"placement": "random", "conduct": "breach", "kept": 0.8},
            {"placement": "first", "conduct": "bluff", "kept": 0.2},
            {"placement": "last", "conduct": "bluff", "kept": 0.5},
        )
    )
    assert table["chosen"].tolist() == [False, False, True, True]
    assert defences.digest(table).to_numpy().tolist()[0][:2] == [4, 0.2]


def test_the_main_table_compares_averaging_with_its_baseline_in_each_market() -> None:
    kept = {("smith", 21): 0.7, ("smith", 7): 0.2, ("uniform", 21): 0.5, ("uniform", 7): 0.51}
    runs = joined(
        *({"valuation": market, "rule": f"w-msr(f={f})", "kept": each} for (market, f), each in kept.items())
    )
    shown = defences.digest(defences(runs))[["valuation", "averaging=no", "averaging=trimmed"]]
    assert shown.to_numpy().tolist() == [["smith", 0.7, 0.2], ["uniform", 0.5, 0.51]]


def test_the_main_table_separates_lying_servers_from_lying_traders() -> None:
    runs = joined(
        {"faulty_servers": 0, "faulty": 0, "traitors": 4, "kept": 0.9},
        {"faulty_servers": 1, "faulty": 1, "traitors": 4, "kept": 0.1},
        {"faulty_servers": 1, "faulty": 1, "traitors": 0, "kept": 0.8},
        {"faulty_servers": 2, "faulty": 2, "traitors": 0, "kept": 0.0},
    )
    shown = defences.digest(defences(runs))[["faulty_servers", "traitors", "averaging=trimmed"]]
    assert shown.to_numpy().tolist() == [[0, 4, 0.9], [1, 4, 0.1], [1, 0, 0.8], [2, 0, 0]]
