"""Declarations choose the interval of accord's columns, and values choose that of a user's column."""

import subprocess
import sys
from dataclasses import replace
from typing import ClassVar

import accord
import numpy as np
import pandas as pd
import pytest
from accord.analysis.statistics.directions import choose_baseline, compute_directions
from accord.analysis.statistics.endings import read_outcome
from accord.analysis.statistics.summary import summarise
from accord.analysis.sweep_plots.estimates import over_time
from accord.models import Column, Market
from scipy.stats import binomtest, sem, t

pytestmark = pytest.mark.quick

BITS = [1.0, 0, 0, 1, 0, 0, 0]
EXACT = list(binomtest(2, 7).proportion_ci())
STUDENT = list(t.interval(0.95, 6, np.mean(BITS), sem(BITS)))


def compute_interval(name, **columns):
    runs = pd.DataFrame({name: BITS, "row": 0, **columns})
    return summarise(runs, ["row"], outcomes=[name]).loc[0, [f"{name}_low", f"{name}_high"]].tolist()


@pytest.mark.parametrize(
    ("name", "columns", "interval"),
    [
        ("double_spent", {"model": "chain"}, EXACT),  # as numbers, which `to_pandas` gives if a run failed
        ("value", {"model": "generals"}, EXACT),
        ("value", {"model": "generals", "initial": "given(values=[0, 1, 1, 0])"}, EXACT),
        ("value", {"model": "generals", "initial": "given(values=[0, 1, 2, 0])"}, STUDENT),
        ("final_mean", {"model": "averaging", "initial": "halves"}, EXACT),
        ("final_mean", {"model": "averaging", "initial": "halves(high=3)"}, STUDENT),
        ("value", {"model": "averaging", "initial": "categories(k=2)"}, EXACT),
        ("value", {"model": "averaging", "initial": "categories(k=3)"}, STUDENT),
        ("honest_gain", {"model": "market"}, STUDENT),
        ("caught", {"model": "market"}, [0, STUDENT[1]]),
        ("price", {"model": "farm.py:Farm", "model_seed": 1, "contracts": 1, "lies": 1}, [0, STUDENT[1]]),
        ("happy", {"model": "market"}, EXACT),  # a reporter of the user's traders
        ("caught", {"model": "farm.py:Farm"}, EXACT),
    ],
)
def test_zeros_and_ones_get_the_interval_of_their_column(name, columns, interval):
    assert compute_interval(name, **columns) == pytest.approx(interval)


@pytest.mark.parametrize(("asked", "low"), [(1, 0.631), (12, 0.674)])
def test_served_share_is_a_yes_or_no_only_with_one_command(asked, low):
    runs = pd.DataFrame({"row": [0] * 8, "asked": asked, "answered": asked, "covered": True})
    table = summarise(runs, ["row"], outcomes=["served_share"])
    assert table.loc[0, "served_share_low"] == pytest.approx(low, abs=0.001)


class Watched(Market):
    outcomes: ClassVar[dict[str, Column]] = {
        **Market.outcomes,
        "alarm": Column("int64", "1", "1 after a theft"),
    }

    def outcome(self):
        outcome = super().outcome()
        return {**outcome, "alarm": outcome["caught"]}


THEFTS = {"valuation": "uniform(buyers=3, sellers=3)", "conduct": "breach(p=0.5)", "periods": 1, "shouts": 30}
READ_KINDS = """
import sys, accord
from accord.analysis.statistics.endings import read_outcome
runs = accord.Result.open(sys.argv[1]).runs
print([read_outcome(runs, name).is_share for name in ("caught", "alarm")])
"""


@pytest.mark.heavy
def test_a_subclass_inherits_declarations_even_if_it_is_not_imported(tmp_path):
    runs = accord.sweep(
        Watched, {"traitors": 1, **THEFTS}, replicates=12, seed=1, workers=1, out=tmp_path
    ).runs
    assert set(runs["caught"]) == {0, 1}
    assert [read_outcome(runs, name).is_share for name in ("caught", "alarm")] == [False, True]
    later = subprocess.run(
        [sys.executable, "-c", READ_KINDS, tmp_path], capture_output=True, text=True, check=True
    )
    assert later.stdout.strip() == "[False, True]"


def test_a_curve_follows_the_present_declaration_and_not_that_of_its_folder():
    result = accord.sweep("market", {"traitors": 1, **THEFTS}, replicates=3, seed=1, workers=1)
    expected = over_time(result, "efficiency", ["traitors"]).numbers
    declared = result.columns["steps"]
    declared["efficiency"] = replace(
        declared["efficiency"], meaning="surplus divided by the greatest surplus"
    )
    assert over_time(result, "efficiency", ["traitors"]).numbers.equals(expected)
    assert expected["low"].min() == 0


def test_a_yes_or_no_needs_the_sign_test_beside_other_numbers():
    factors = {"max_steps": [1, 2, 3], "initial": "bits", "network": "path(n=2)"}
    result = accord.sweep("averaging", factors, replicates=8, seed=1, workers=1)
    # five of eight answers change, which would pass the t test alone
    result.runs = result.runs.assign(value=[0] * 8 + [1] * 5 + [0] * 3 + [0.5, 0.6] * 4)
    directions = compute_directions(result, read_outcome(result.runs, "value"), choose_baseline(result))
    assert directions["is_clear"].tolist() == [False, False, True]
