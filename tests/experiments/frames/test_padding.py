"""The interval of a declared share allows for a rare collapse, and is the same in every output."""

import accord
import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.response import Response
from accord.analysis.statistics.directions import choose_baseline, compute_directions
from accord.analysis.statistics.endings import read_outcome
from accord.analysis.statistics.pairs import Pairs
from accord.analysis.statistics.summary import summarise
from accord.analysis.sweep_plots.estimates import by_setting, over_time
from accord.core.errors import InputError
from accord.experiments import estimates
from accord.experiments.frames.interval_choice import PADDED, use_interval
from accord.experiments.frames.padding import SHARE
from accord.experiments.plans.precision import intervals
from accord.experiments.sharing.differences import mean_differences
from accord.models import PriceLedger
from matplotlib.figure import Figure
from scipy import stats

ENDS = ["true_share_low", "true_share_high"]
FACTORS = {"traitors": [0, 1, 9], "mechanism": ["signed-quorum", "quorum"], "pairs": 1}


class OwnLedger(PriceLedger):
    """A user's model, which a reader of its results need not have."""


def compute_t_interval(values, bounds=(0, 1), confidence=0.95):
    ends = stats.t.interval(confidence, len(values) - 1, np.mean(values), stats.sem(values))
    return pytest.approx(np.clip(ends, *bounds).tolist())


def compute_graded_interval(values, added=(0, 1), bounds=(0, 1)):
    weight = np.mean(np.isclose(values, np.rint(values))) ** 2
    sample = np.array([*values, *added])
    weights = np.array([1] * len(values) + [weight] * 2)
    centre = np.average(sample, weights=weights)
    freedom = weights.sum() - 1
    error = np.sqrt(np.average((sample - centre) ** 2, weights=weights) / freedom)
    return pytest.approx(np.clip(stats.t.interval(0.95, freedom, centre, error), *bounds).tolist())


def make_runs(shares):
    numbers = range(len(shares))
    return pd.DataFrame(
        {"model": "price-ledger", "replicate": numbers, "price": numbers, "true_share": shares}
    )


@pytest.fixture(scope="module")
def result():
    return accord.sweep("price-ledger", FACTORS, replicates=10, seed=2)


@pytest.mark.parametrize(
    ("shares", "expected"),
    [
        ([0.9, 0.7, 1.0, 0.8, 0.6], compute_graded_interval([0.9, 0.7, 1.0, 0.8, 0.6])),
        ([0.0, 0.1, 0.3, 0.1], compute_graded_interval([0.0, 0.1, 0.3, 0.1])),
        ([1.0] * 10, pytest.approx([0.7333, 1], abs=1e-4)),
        ([1.0] * 30, pytest.approx([0.9050, 1], abs=1e-4)),
        ([1.0] + [0.95] * 9, pytest.approx([0.9287, 0.9795], abs=1e-4)),
        ([1.0] * 5 + [0.95] * 5, pytest.approx([0.8426, 1], abs=1e-4)),
        ([1 + 2e-16] * 10, compute_t_interval([1] * 11 + [0])),
        ([1.0] * 9 + [0.0], compute_t_interval([1] * 10 + [0, 0])),
        ([0.9, 0.7, 0.99, 0.8, 0.6], compute_t_interval([0.9, 0.7, 0.99, 0.8, 0.6])),
    ],
)
def test_padding_grows_with_the_fraction_of_runs_at_a_bound(shares, expected):
    of_until = intervals(pd.Series([*shares, np.nan]), np.zeros(len(shares) + 1, dtype=int), 1, padding=SHARE)
    assert np.ravel(of_until).clip(0, 1).tolist() == expected
    for option in ("means", "outcomes"):
        row = summarise(make_runs(shares), ["model"], **{option: ["true_share"]}).iloc[0]
        assert row["true_share"] == pytest.approx(np.mean(shares))
        assert row[ENDS].tolist() == expected
    assert list(Response.of(PriceLedger, "true_share").interval(shares)) == expected


def test_the_weight_counts_the_single_runs_of_a_replicate():
    runs = make_runs([1, 0.6] * 10).assign(replicate=np.arange(10).repeat(2))
    table = summarise(runs, ["model"], outcomes=["true_share"])
    assert table.loc[0, ENDS].tolist() == pytest.approx([0.6937, 0.8778], abs=1e-4)


def test_a_single_run_and_a_deterministic_model_have_no_interval():
    for runs in (make_runs([1.0]), make_runs([1.0] * 5).assign(price=3)):
        assert summarise(runs, ["model"], outcomes=["true_share"])[ENDS].isna().all(axis=None)


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ([0.9, 0.8, 0.7, 0.9], [0.6, 0.7, 0.5, 0.4], compute_t_interval([-0.3, -0.1, -0.2, -0.5], (-1, 1))),
        ([1.0, 0.8, 0.7, 0.9], [0.6, 0.0, 0.5, 0.4], compute_t_interval([-0.4, -0.8, -0.2, -0.5], (-1, 1))),
        ([0.9] * 10, [0.9] * 2 + [0.7] * 8, pytest.approx([-0.2490, -0.0685], abs=1e-4)),
        ([0.9] * 10, [0.9] * 10, pytest.approx([-0.2709, 0.2709], abs=1e-4)),
        (
            [True, True, True, False],
            [True, False, True, False],
            compute_t_interval([0, -1, 0, 0, -1, 1], (-1, 1)),
        ),
    ],
)
def test_padding_grows_with_the_fraction_of_whole_differences(before, after, expected):
    size = len(before)
    runs = make_runs(before + after)
    pairs = Pairs([], [], np.arange(2 * size) < size, np.arange(size, 2 * size), np.arange(size))
    change = pairs.subtract_partners(read_outcome(runs, "true_share"))
    assert (
        summarise(runs[size:], ["model"], outcomes={"true_share": change}).loc[0, ENDS].tolist() == expected
    )

    points = [np.zeros(2 * size, dtype=int)] * 2
    compared = mean_differences(
        [runs, runs], "true_share", points, [pairs.partners, pairs.treated], paired=True
    )
    assert compared.loc[0, ["low", "high"]].tolist() == expected
    response = Response.of(PriceLedger, "true_share")
    assert list(response.compute_change_interval(np.array(after, float), np.array(before, float))) == expected


def test_differences_of_differences_are_padded(result):
    shares = result.runs.pivot(index="replicate", columns=["traitors", "mechanism"], values="true_share")
    changes = shares[9] - shares[0]
    table = result.summary("true_share", against={"traitors": 0}, versus={"mechanism": "signed-quorum"})
    expected = compute_graded_interval(changes["quorum"] - changes["signed-quorum"], (-1, 1), (-2, 2))
    assert table[ENDS].iloc[-1].tolist() == expected


@pytest.mark.heavy
def test_plots_have_the_intervals_of_the_summary(result):
    factors = ["traitors", "mechanism"]
    expected = result.summary("true_share")[ENDS].to_numpy()
    assert by_setting(result.runs, "true_share", factors).numbers[
        ["low", "high"]
    ].to_numpy() == pytest.approx(expected)

    for against in (None, {"traitors": 0}):
        curves = over_time(result, "true_share", factors, against and choose_baseline(result, against))
        last = curves.numbers[~curves.levels.duplicated(factors, keep="last")]
        expected = result.summary("true_share", against=against)[ENDS].to_numpy()
        assert last[["low", "high"]].to_numpy() == pytest.approx(expected)

        ax = Figure().subplots()
        result.plot("true_share", x="traitors", hue="mechanism", against=against, kind="bar", ax=ax)
        bars = sorted(tuple(line.get_ydata()) for line in ax.lines if np.ptp(line.get_ydata()) > 0)
        assert np.array(bars) == pytest.approx(np.array(sorted(map(tuple, expected))))


@pytest.mark.parametrize(
    ("traitors", "replicates", "is_clear"), [(3, 20, False), (6, 10, True), (12, 10, True)]
)
def test_a_change_is_significant_if_its_interval_leaves_out_zero(traitors, replicates, is_clear):
    factors = {"traitors": [0, traitors], "mechanism": "quorum", "pairs": 1}
    result = accord.sweep("price-ledger", factors, replicates=replicates, seed=1)
    shares = result.runs.pivot(index="replicate", columns="traitors", values="true_share")
    assert stats.ttest_rel(shares[0], shares[traitors]).pvalue < 0.05
    row = compute_directions(result, read_outcome(result.runs, "true_share"), choose_baseline(result)).iloc[
        -1
    ]
    assert row["is_clear"] == (row["change_high"] < 0) == is_clear
    with use_interval("t"):
        plain = compute_directions(result, read_outcome(result.runs, "true_share"), choose_baseline(result))
    assert plain["is_clear"].iloc[-1]


@pytest.mark.heavy
def test_plain_intervals_equal_those_of_scipy_and_only_padded_ones_have_a_note(caplog):
    factors = {"traitors": [0, 3], "mechanism": "quorum", "pairs": 1}
    some = accord.sweep("price-ledger", factors, replicates=10, seed=1)
    shares = some.runs.pivot(index="replicate", columns="traitors", values="true_share")
    plain = pytest.approx(list(stats.ttest_rel(shares[3], shares[0]).confidence_interval()))
    padded = compute_graded_interval(shares[3] - shares[0], (-1, 1), (-1, 1))
    assert some.summary("true_share", interval="t")[ENDS].iloc[-1].tolist() == compute_t_interval(shares[3])
    assert PADDED not in repr(some.summary("steps"))

    for interval, expected in (("t", plain), ("auto", padded)):
        options = {"against": {"traitors": 0}, "interval": interval}
        table = some.summary("true_share", **options)
        assert table.loc[0, ENDS].tolist() == expected
        ax = some.plot("true_share", kind="bar", ax=Figure().subplots(), **options)
        assert list(ax.lines[0].get_ydata()) == expected
        compared = accord.experiments.compare(
            some.select(traitors=0), some.select(traitors=3), interval=interval
        )
        assert compared.set_index("column").loc["true_share", ["low", "high"]].tolist() == expected
        for text in (repr(table), some.latex("true_share", **options), caplog.text):
            assert (PADDED in " ".join(text.split())) == (interval == "auto")
        assert not ax.get_title("left")


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
@pytest.mark.parametrize("interval", ["auto", "t"])
def test_a_report_has_the_chosen_intervals(result, tmp_path, interval):
    text = result.report(tmp_path, interval=interval).read_text(encoding="utf-8")
    assert text.count(PADDED) == (1 if interval == "auto" else 0)
    means = text.partition("## Means")[2].partition("## Changes")[0]
    assert ("widened for rare outcomes" in means) == (interval == "auto")
    assert ("plain t intervals" in text) == (interval == "t")
    expected = result.summary("true_share", interval=interval)[ENDS].to_numpy()
    written = pd.read_csv(tmp_path / "tables" / "means.csv")[ENDS].to_numpy()
    assert written == pytest.approx(expected, nan_ok=True)


def test_an_unknown_interval_is_refused(result):
    with pytest.raises(InputError, match="use 'auto', or 't'"):
        result.summary(interval="bootstrap")


def test_until_narrows_the_padded_interval():
    factors = {"mechanism": "merkle", "pairs": 1}
    result = accord.sweep("price-ledger", factors, replicates=10, most=40, until={"true_share": 0.2}, seed=1)
    row = estimates(result).iloc[0]
    assert row["replicates"] == 20
    assert row[ENDS].tolist() == compute_t_interval([1] * 21 + [0], confidence=1 - 0.05 / 3)


def test_a_folder_knows_its_shares_without_the_model(tmp_path, monkeypatch):
    accord.sweep(OwnLedger, {"mechanism": "merkle", "pairs": 1}, replicates=5, seed=1, out=tmp_path)
    monkeypatch.setattr("accord.experiments.frames.bounds.find_model_of_runs", lambda _: None)
    table = accord.Result.open(tmp_path).summary("true_share")
    assert table.loc[0, ENDS].tolist() == compute_t_interval([1] * 6 + [0])


@pytest.mark.parametrize(("replicates", "is_clear"), [(5, False), (6, True)])
def test_a_change_that_is_always_the_same_needs_six_replicates(replicates, is_clear):
    factors = {
        "traitors": [0, 30],
        "mechanism": "signed-quorum",
        "placement": "first",
        "witnesses": [[0, 1, 2]],
    }
    result = accord.sweep("price-ledger", factors, replicates=replicates, seed=1)
    row = compute_directions(result, read_outcome(result.runs, "true_share"), choose_baseline(result)).iloc[
        -1
    ]
    assert (row["change"], row["is_clear"]) == (-1, is_clear)
