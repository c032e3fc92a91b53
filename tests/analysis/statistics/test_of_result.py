"""`Result.summary`, compared with pandas and SciPy."""

from typing import Any

import accord
import pytest
from accord.agents import InputError
from scipy import stats

FACTORS = {"traitors": [0, 4], "conduct": ["breach", "silent"], "periods": 1}


@pytest.fixture(scope="module")
def result() -> Any:
    return accord.sweep("market", FACTORS, replicates=8, record=())


def test_a_row_for_each_setting_with_the_headlines(result: Any) -> None:
    table = result.summary()
    assert [*table.columns[:7]] == [
        "traitors",
        "conduct",
        "runs",
        "failed",
        *(f"efficiency{end}" for end in ("", "_low", "_high")),
    ]
    assert [*table.columns[7:17:3]] == ["honest_gain", "price", "traitor_gain", "traitor_gain_missing"]
    assert table.columns[17] == "honest_change"
    assert all(name.startswith(("honest_change", "traitor_change")) for name in table.columns[17:])
    for row, (_, runs) in zip(
        table.to_dict("records"), result.runs.groupby(["traitors", "conduct"]), strict=True
    ):
        interval = stats.ttest_1samp(runs["price"], 0).confidence_interval()
        assert [row["price"], row["price_low"], row["price_high"]] == pytest.approx(
            [runs["price"].mean(), *interval]
        )


def test_differences_are_paired(result: Any) -> None:
    table = result.summary("surplus", against={"traitors": 0})
    assert table[["traitors", "conduct", "runs"]].to_numpy().tolist() == [[4, "breach", 8], [4, "silent", 8]]
    surplus = result.runs.query("conduct == 'silent'").pivot(
        index="replicate", columns="traitors", values="surplus"
    )
    expected = stats.ttest_rel(surplus[4], surplus[0]).confidence_interval()
    assert table.iloc[1][["surplus_low", "surplus_high"]].tolist() == pytest.approx([*expected])


@pytest.mark.heavy
def test_a_baseline_that_ran_only_once_serves_all_conducts(result: Any) -> None:
    fewer = accord.sweep(
        "market", FACTORS, where="traitors > 0 or conduct == 'breach'", replicates=8, record=()
    )
    assert fewer.summary(against={"traitors": 0}).equals(result.summary(against={"traitors": 0}))


def test_a_sample_is_paired_only_with_its_control() -> None:
    factors, design = (
        {"traitors": 2, "conduct": ["breach", "honest"], "shouts": "10..99"},
        {"design": "random", "points": 4},
    )
    with pytest.raises(InputError, match="repeat the sweep with control="):
        accord.sweep("market", factors, **design, record=()).summary(against={"conduct": "honest"})
    controlled = accord.sweep("market", factors, **design, control={"conduct": "honest"}, record=())
    table = controlled.summary("surplus", against={"conduct": "honest"})
    assert table["surplus"].tolist() == controlled.changes()["surplus"].tolist()


@pytest.mark.parametrize(
    ("against", "message"),
    [
        ({"trators": 0}, "did you mean 'traitors'"),
        ({"traitors": 3}, "traitors"),
        ({"traitors": [0, 4]}, "name one, such as 0"),
        ("traitors=0", "must name the level of a factor"),
    ],
)
def test_bad_baselines(result: Any, against: Any, message: str) -> None:
    with pytest.raises(InputError, match=message):
        result.summary(against=against)


def test_a_printed_summary_hides_no_column_and_has_its_remark(result, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    table = result.summary().round(2)
    assert {*table.columns} <= {*str(table).split()}
    assert "..." not in str(table)
    single = accord.sweep("market", FACTORS, record=()).summary()
    assert single.attrs["note"] in " ".join(str(single).split())
