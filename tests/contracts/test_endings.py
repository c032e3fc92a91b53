"""Contract of every measure and figure: runs that were cut, failed or tested nothing are named, and decide nothing.

A number depends on the verdict if it changes when all properties are violated instead of held. If the same properties
are untested, such a number must show neither of these two values. If they are inconclusive, it is the range 0 to 1.
"""

import re
from contextlib import suppress
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import Result
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.reports.tables import format_markdown_table
from accord.analysis.statistics.ending_notes import describe_endings
from accord.analysis.statistics.endings import is_cut
from accord.core.errors import InputError
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page

from .test_figures import FACTORS, SHOWN, in_memory, marks
from .test_measures import _POINTS, _sweep

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning"),
]

_IN_TIME = {"clusters": "ended", "sampling": "decided"}
"""Shares of the runs that ended before the step limit. A run that was cut decides them."""

_NO_NUMBER = re.compile(r"\bnan\b|<NA>|\b0 of 0\b", re.IGNORECASE)


def _judged(runs: pd.DataFrame, status: str) -> pd.DataFrame:
    """Return runs in which all properties have one status, or in which they held without a test."""
    names = [each for each in runs.columns if f"{each}_step" in runs.columns]
    is_untested = status == "untested"
    endings = {"ended": "step-limit"} if status == "inconclusive" and "ended" in runs.columns else {}
    verdict = dict.fromkeys(names, "held" if is_untested else status)
    return runs.assign(**verdict, **endings, vacuous=" ".join(names) if is_untested else "")


def _texts(ax: Axes) -> str:
    return " ".join(" ".join(each.get_text() for each in ax.texts).split())


def _of_figure(name: str, **changes: Any) -> Result:
    model, own = SHOWN[name]
    return _sweep(model, **{factor: first for factor, (first, _) in (FACTORS[model] | own).items()} | changes)


@pytest.mark.heavy_except(
    "availability",
    "bargaining-power",
    "best-lies",
    "deterrence",
    "dispatch",
    "inequality",
    "locks",
    "market",
    "optimisers",
    "proof-cost",
    "scaling",
    "stale-blocks",
)
@pytest.mark.parametrize("name", _POINTS)
def test_a_measure_counts_cut_and_failed_runs(name: str) -> None:
    measure, (model, point) = measures[name], _POINTS[name]
    usual = _sweep(model, **point)
    runs = usual.runs.assign(status=np.where(usual.runs["replicate"] == 0, "timeout", "ok"))
    table = measure.of(usual, runs)
    assert table["runs"].max() == 2 * table["failed"].max() > 0
    short = _sweep(model, **point | {"max_steps": 1})
    with suppress(InputError):  # some measures need a run that ended
        table = measure.of(short)
        assert ("hit the step or event limit" in describe_endings(table)) == is_cut(short.runs).any()
        assert not _NO_NUMBER.search(
            " ".join([measure.answer(table), *format_markdown_table(measure.digest(table))])
        )


@pytest.mark.heavy_except("robustness")
@pytest.mark.parametrize("name", _POINTS)
def test_undecided_properties_decide_no_share_of_a_measure(name: str) -> None:
    measure, (model, point) = measures[name], _POINTS[name]
    result = in_memory(_sweep(model, **point))
    good = measure.of(result, _judged(result.runs, "held"))
    shares = [share for share in good.columns if f"{share}_low" in good.columns and {*good[share]} <= {0, 1}]
    if shares:
        bad = measure.of(result, _judged(result.runs, "violated"))
        shares = [
            share
            for share in shares
            if {*good[share], *bad[share]} == {0, 1} and not good[share].equals(bad[share])
        ]
    for status in ("untested", "inconclusive"):
        try:
            table = measure.of(result, _judged(result.runs, status))
        except InputError:
            assert (name, status) == (
                "conservation",
                "inconclusive",
            )  # it needs a rule that conserves the mean
            continue
        for share in set(shares) - {_IN_TIME.get(name)}:
            if status == "untested":
                assert table[share].isna().all(), f"{share} counts untested runs"
            else:
                assert ({*table[share]}, {*table[f"{share}_upper"]}) == ({0}, {1}), f"{share} is no range"
            assert table[f"{share}_{status}"].equals(table["runs"])
        assert not _NO_NUMBER.search(
            " ".join([measure.answer(table), *format_markdown_table(measure.digest(table))])
        )


@pytest.mark.parametrize("name", SHOWN)
def test_a_figure_draws_cut_runs_or_refuses_them(name: str) -> None:
    with suppress(InputError):
        page = figures[name].page(_of_figure(name, max_steps=1))
        assert not _NO_NUMBER.search(" ".join(map(_texts, page.axes)))


@pytest.mark.heavy_except("condition-number")
@pytest.mark.parametrize(
    "name", [each for each in SHOWN if {"agreement", "termination"} & {*figures[each].needs}]
)
def test_undecided_properties_decide_no_mark_of_a_figure(name: str) -> None:
    runs, drawn = figures[name].cases(_of_figure(name)), {}
    for status in ("held", "violated", "untested", "inconclusive"):
        page = Page()
        figures[name](_judged(runs, status), ax=page.subplots())
        drawn[status] = marks(page, name), _texts(page.axes[0])
    if drawn["held"][0] == drawn["violated"][0] or name in (*_IN_TIME, "nemesis"):  # `nemesis` shows no share
        return
    for status in ("untested", "inconclusive"):
        values, text = drawn[status]
        assert not ({0, 1} if status == "untested" else {1}) & {*values}
        assert re.search(
            r"\b3 (of 3 runs undecided|untested|inconclusive|did not test|were inconclusive)", text
        )
