"""Bargaining power: rank correlations with centrality and theory, and the parts of the variance."""

from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures.bargaining_power import bargaining_power


def measured(
    gains: dict[str, list[float]], dues: list[float] | None = None, network: str = "path(n=4)"
) -> pd.DataFrame:
    """Return the table of runs on a network, by default a path of four parties, with one run for each institution."""
    runs, parties = [], []
    for run, (matching, got) in enumerate(gains.items()):
        common: dict[str, Any] = {"run": run, "seed": 1, "replicate": 0, "status": "ok", "odd_cycle": ""}
        runs.append({**common, "network": network, "matching": matching})
        for step in (0, 5):
            parties += [
                {"run": run, "step": step, "party": node, "gain": gain if step else 0.0, "due": due}
                for node, (gain, due) in enumerate(zip(got, dues or got, strict=True))
            ]
    return bargaining_power(pd.DataFrame(runs).assign(model="matching"), pd.DataFrame(parties))


def test_rank_correlations() -> None:
    (row,) = measured({"leaving": [1 / 3, 2 / 3, 2 / 3, 1 / 3]}, [0.5, 0.5, 0.2, 0.2]).itertuples()
    assert (row.degree, row.betweenness, row.eigenvector) == pytest.approx((1, 1, 1))
    assert row.theory == pytest.approx(0)
    assert row.apart == pytest.approx((0.5 - 1 / 3 + 2 / 3 - 0.5 + 2 / 3 - 0.2 + 1 / 3 - 0.2) / 4)
    assert row.gini == pytest.approx(1 / 6)
    assert (row.stable, row.runs, row.failed) == (1, 1, 0)
    assert pd.isna(row.by_place)  # there is only one institution


def test_equal_gains_have_no_rank_correlation() -> None:
    table = measured({"replacement": [0.5, 0.501, 0.499, 0.5]})
    assert table[["degree", "betweenness", "eigenvector", "theory"]].isna().all(axis=None)
    assert (table["smallest"].item(), table["greatest"].item()) == pytest.approx((0.499, 0.501))


def test_different_gains_without_a_rank_correlation() -> None:
    table = measured({"leaving": [1, 0, 0, 1]}, [0.5] * 4)
    assert pd.isna(table["theory"]).all()
    assert table.loc[0, ["weakest", "strongest"]].tolist() == ["party 1, party 2", "party 0, party 3"]
    assert table.loc[0, ["degree", "betweenness", "eigenvector"]].tolist() == pytest.approx([-1] * 3)


def test_centrality_uses_the_values_of_the_links(tmp_path: Path) -> None:
    links = tmp_path / "triangle.csv"  # without the values, all three parties have the same position
    links.write_text("source,target,weight\nAda,Bob,4\nBob,Cleo,4\nAda,Cleo,1\n")
    (row,) = measured({"leaving": [0, 1, 0]}, network=str(links)).itertuples()
    assert (row.strongest, row.weakest) == ("Bob", "Ada, Cleo")
    assert (row.degree, row.betweenness, row.eigenvector) == pytest.approx((1, 1, 1))


@pytest.mark.parametrize(
    ("one", "other", "parts"),
    [
        ([1, 2, 2, 1], [1, 2, 2, 1], (1, 0, 0)),  # only the position matters
        ([1, 1, 1, 1], [2, 2, 2, 2], (0, 1, 0)),  # only the institution matters
        ([1, 2, 2, 1], [2, 1, 1, 2], (0, 0, 1)),  # the institutions favour opposite positions
        ([1, 1, 1, 1], [0, 2, 2, 0], (0.5, 0, 0.5)),  # only one institution favours a position
    ],
)
def test_parts_of_the_variance(one: list[float], other: list[float], parts: tuple[float, ...]) -> None:
    table = measured({"replacement": one, "leaving": other})
    for row in table.itertuples():
        assert (row.by_place, row.by_institution, row.by_both) == pytest.approx(parts)


def test_real_runs() -> None:
    result = sweep(
        "matching",
        {"network": "path(n=4)", "matching": ["replacement(discount=0.999999)", "leaving"]},
        replicates=2,
        seed=1,
        record=("parties",),
    )
    table = bargaining_power.of(result)
    assert table["by_place"].tolist() == pytest.approx([0.5, 0.5], abs=1e-4)
    shown = bargaining_power.digest(table)[["smallest", "greatest"]]
    assert shown.to_numpy().tolist() == [[0.5, 0.5], [0.333, 0.667]]
