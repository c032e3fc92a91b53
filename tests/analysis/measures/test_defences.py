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


def test_runs_of_earlier_versions_have_no_imbalances() -> None:
    table = defences(RUNS.drop(columns=["price_range", "imbalance", "imbalance_bound"]))
    assert "imbalance" not in table.columns
    assert defences.answer(table).count("theorem") == 0
    assert "Trimmed averaging, no proofs: 57 %." in defences.answer(table)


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


def test_the_answer_compares_the_defences_and_says_what_it_lacks() -> None:
    assert defences.answer(defences(RUNS.assign(faulty=1))) == (
        "These are the gains that honest traders keep, as a share of their gains without lies, if 4 traders lie. The "
        "liars have random places; chosen places can do more harm. Some servers lie too; faulty_servers=0 shows the "
        "harm of the traders alone. Trimmed averaging: 93 %. Trimmed averaging, no proofs: 57 %. The baseline without "
        "averaging is missing; with 22 traders, it is rule=w-msr(f=21). Points have as few as 2 runs, so differences "
        "can be chance; see the intervals. In 2 runs with lying traders, a theorem says that honest demand and supply "
        "differ by at most the liars' units. They differed by more in 1 of these runs."
    )
    assert "no runs with traitors" in defences.answer(defences(RUNS.assign(traitors=0)))


def test_the_answer_and_the_report_show_the_most_harmful_conduct_and_placement() -> None:
    table = defences(
        joined(
            {"placement": "random", "conduct": "bluff", "kept": 0.9},
            {"placement": "random", "conduct": "breach", "kept": 0.8},
            {"placement": "first", "conduct": "bluff", "kept": 0.2},
            {"placement": "last", "conduct": "bluff", "kept": 0.5},
        )
    )
    answer = defences.answer(table)
    assert "most harmful attack that was tried. Trimmed averaging: 20 %." in answer
    assert "random places" not in answer
    shown = defences.digest(table)[["conduct", "placement", "chosen"]]
    assert shown.to_numpy().tolist() == [["breach", "random", False], ["bluff", "first", True]]


def test_the_answer_compares_averaging_with_its_baseline_in_each_market() -> None:
    kept = {("smith", 21): 0.7, ("smith", 7): 0.2, ("uniform", 21): 0.5, ("uniform", 7): 0.51}
    runs = joined(
        *({"valuation": market, "rule": f"w-msr(f={f})", "kept": each} for (market, f), each in kept.items())
    )
    assert (
        "Smith. No averaging: 70 %. Trimmed averaging: 20 %. Uniform. No averaging: 50 %. Trimmed averaging: 51 %. "
        "Compared with no averaging, trimmed averaging was better at 0 and worse at 1 of 2 points"
    ) in defences.answer(defences(runs))


def test_the_answer_separates_lying_servers_from_lying_traders() -> None:
    runs = joined(
        {"faulty_servers": 0, "traitors": 4, "kept": 0.9},
        {"faulty_servers": 1, "traitors": 4, "kept": 0.1},
        {"faulty_servers": 1, "traitors": 0, "kept": 0.8},
        {"faulty_servers": 2, "traitors": 0, "kept": 0.0},
    )
    answer = defences.answer(defences(runs))
    assert "Trimmed averaging: 90 %." in answer
    assert "if 1, 2 servers and no traders lie. Trimmed averaging: 80 %, 0 %." in answer
