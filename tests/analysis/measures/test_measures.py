"""Contract of every measure: it returns a table, counts failed runs and names missing columns."""

import subprocess
import sys
from contextlib import suppress
from functools import cache

import pandas as pd
import pytest
from accord import Result, sweep
from accord.analysis.measures import Measure, measures
from accord.analysis.statistics.cells import format_plain_table
from accord.core.errors import InputError

# columns without values in failed runs
MISSING = {
    *("agreement", "validity", "integrity", "termination", "steps", "average", "mean_error", "final_mean"),
    *("nodes", "covered", "connectivity", "undecided", "rounds", "last_decision", "messages", "bytes"),
    *("asked", "answered", "latency", "latency_max", "throughput", "reigns"),
    *("linearizability", "durability"),
    *(
        "authenticity",
        "claims",
        "lies",
        "accepted_false",
        "hashes",
        "hashes_max",
        "hashes_read",
        "proof_bytes",
    ),
    *("consistency", "durability", "answered_reads", "wrong_reads", "blank_reads"),
    *("needed", "round", "proposer_share", "partner_share", "coalition", "welfare", "rationality"),
    *("deals", "tables", "round", "offers", "opposition", "zone", "utility", "rival_utility", "welfare"),
    "odd_cycle",
    *("mean_wealth", "gini", "top_share", "broke", "traitor_wealth"),
    *("efficiency", "nash_product", "share", "frontier_distance", "nash_distance"),
    *("balance", "optimality", "mismatch", "excess_cost", "price_range"),
    *("trades", "surplus", "price", "equilibrium_price", "alpha", "profit_dispersion", "shouts_made"),
    *("honest_gain", "honest_due", "traitor_gain", "traitor_due", "breached", "caught", "caught_by"),
    *("kalai_smorodinsky_distance", "egalitarian_distance", "utilitarian_distance"),
    *("approvals", "traitor_nodes"),
    *("true_share", "false_share", "missing_share"),
}


@pytest.fixture(params=list(measures))
def measure(request: pytest.FixtureRequest) -> Measure:
    return measures[request.param]


@pytest.fixture
def own(
    measure: Measure, sweeps: tuple[Result, ...], talks: Result, bluffers: Result, jobs: Result
) -> Result:
    """Runs of a model that the measure applies to."""
    if measure is measures["language-models"]:
        return talks
    if measure is measures["incentives"]:
        return bluffers
    if measure is measures["stable-prices"]:
        return jobs
    return next(each for each in sweeps if set(measure.needs) <= set(each.runs.columns))


@cache
def whole(measure: Measure, own: Result) -> pd.DataFrame:
    """Return the table of all runs. Check that the measure does not change its input."""
    runs = own.runs.copy()
    before = runs.copy()
    table = measure.of(own, runs)
    pd.testing.assert_frame_equal(runs, before)
    return table


@pytest.mark.heavy_except("coordinated-attack", "gode-sunder", "recovery")
def test_returns_a_table_with_counts_and_an_answer(measure: Measure, own: Result) -> None:
    table = whole(measure, own)
    assert {"runs", "failed"} <= set(table.columns)
    assert (table["runs"] > 0).all()
    assert (table["failed"] == 0).all()
    assert measure.caption.endswith(".")
    assert measure.answer(table) == f"{measure.title}\n{format_plain_table(measure.digest(table))}"
    assert len(measure.digest(table))


@pytest.mark.heavy_except("incentives")
def test_counts_failed_runs(measure: Measure, own: Result) -> None:
    runs = own.runs.copy()
    lost = runs.index[runs["replicate"] == 0]
    runs.loc[lost, "status"] = "timeout"
    runs.loc[lost, sorted((MISSING & set(runs.columns)) - {*own.factors})] = None
    table = measure.of(own, runs)
    assert (table["runs"] + table["failed"] == whole(measure, own)["runs"]).all()
    assert (2 * table["failed"] == table["runs"]).all()
    assert measure.answer(table)


def test_names_the_column_that_is_missing(measure: Measure, own: Result) -> None:
    for column in measure.needs:
        with pytest.raises(InputError, match=f"'{column}'"):
            measure.of(own, own.runs.drop(columns=column))
    for frame, needs in (("steps", measure.needs_steps), ("parties", measure.needs_parties)):
        for column in needs:
            with pytest.raises(InputError, match=f"'{column}'"):
                measure(own.runs, getattr(own, frame).drop(columns=column))
    with pytest.raises(InputError, match="rows"):
        measure.of(own, own.runs[:0])


@pytest.mark.heavy_except("robustness")
def test_measures_or_refuses_runs_of_other_models(
    measure: Measure, own: Result, sweeps: tuple[Result, ...]
) -> None:
    for other in sweeps:
        if other is not own:
            with suppress(InputError):  # anything else is a defect
                measure.of(other)


def test_settings_need_not_be_factors() -> None:
    usual = sweep("generals", {"traitors": [0, 1]}, replicates=2)
    named = sweep("generals", {"traitors": [0, 1], "protocol": "bracha"}, replicates=2)
    table = measures["protocol-threshold"].of(usual)
    assert table["protocol"].tolist() == ["bracha"] * 2
    pd.testing.assert_frame_equal(table, measures["protocol-threshold"].of(named))


@pytest.mark.parametrize("frame", ["steps", "parties"])
def test_names_the_way_to_pass_a_missing_frame(frame: str, sweeps: tuple[Result, ...]) -> None:
    name = next(name for name, each in measures.items() if each.beside == frame)
    runs = next(each.runs for each in sweeps if set(measures[name].needs) <= set(each.runs.columns))
    with pytest.raises(InputError, match=rf'needs the {frame}; use measures\["{name}"\]\.of\(result\)'):
        measures[name](runs)


@pytest.mark.parametrize("name", ["capture", "conservation", "contraction", "robustness", "validity"])
def test_refuses_runs_that_it_does_not_apply_to(name: str, result: Result) -> None:
    other = result.runs[result.runs["rule"] == "median"].assign(traitors=0)
    with pytest.raises(InputError, match="sweep traitors="):
        measures[name](other, result.steps)


def test_runs_without_traitors_have_a_table(result: Result) -> None:
    assert "traitors" in measures["tolerance"](result.runs[result.runs["traitors"] == 0])


def test_listing_names_does_not_import_pandas() -> None:
    code = (
        "import sys; from accord.analysis.measures import measures; "
        "from accord.analysis.figures import figures; list(measures), list(figures); "
        "print({'pandas', 'matplotlib', 'mesa', 'scipy', 'numpy', 'seaborn'} & set(sys.modules))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "set()"
