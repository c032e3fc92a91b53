"""The figure of concession curves: offers follow the aspiration level in theory, up to a step of the grid."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.figures.concession_curves import concession_curves
from matplotlib.axes import Axes
from matplotlib.figure import Figure


def drawn(tactic: str, rivals: str, **more: object) -> Axes:
    row = {"tactic": tactic, "rivals": rivals, "domain": "pie(steps=1000)", "seed": 0, "replicate": 0, **more}
    return concession_curves(pd.DataFrame([row]).assign(model="negotiation"), ax=Figure().add_subplot())


@pytest.mark.parametrize(
    "tactic", ["time-dependent(beta=0.5)", "time-dependent(beta=2, k=0.1, form=exponential)"]
)
def test_offers_follow_theory(tactic: str) -> None:
    ax = drawn(tactic, "stubborn")
    (asked,) = (line for line in ax.lines if line.get_label() == "First party's offers")
    theory, *more = (line for line in ax.lines if line.get_linestyle() == "--" and len(line.get_xdata()))
    assert not more
    there = np.interp(asked.get_xdata(), theory.get_xdata(), theory.get_ydata())
    above = asked.get_ydata() - there
    assert (above > -1e-3).all()
    assert (above < 2e-3).all()


def test_aspirations_rise_again_if_no_deal_keeps_its_value() -> None:
    domain = "pie(steps=1000, reservation=0.3, discount=0.97)"
    ax = drawn("time-dependent(beta=1)", "stubborn", domain=domain, discounting="deals")
    (asked,) = (line for line in ax.lines if line.get_label() == "First party's offers")
    theory = next(line for line in ax.lines if line.get_linestyle() == "--" and len(line.get_xdata()))
    wanted = theory.get_ydata()
    assert np.isnan(wanted[-1])  # .3 / .97^k exceeds the whole pie from round 40 on
    assert np.nanargmin(wanted) < np.isfinite(wanted).sum() - 1
    there = np.interp(asked.get_xdata(), theory.get_xdata(), wanted)
    assert np.abs(asked.get_ydata() - there).max() < 2e-3


def test_aspirations_can_end_at_the_worst_outcome() -> None:
    ax = drawn("time-dependent(beta=1, floor=worst)", "stubborn", domain="pie(reservation=-1)")
    theory = next(line for line in ax.lines if line.get_linestyle() == "--" and len(line.get_xdata()))
    assert theory.get_ydata()[[0, -1]].tolist() == [1, 0]


def test_other_tactics_have_no_theory() -> None:
    ax = drawn("random", "random")
    assert not [line for line in ax.lines if line.get_linestyle() == "--" and len(line.get_xdata())]
    assert len([line for line in ax.lines if line.get_marker() == "*"]) == 2


@pytest.mark.parametrize(("traitors", "white"), [(0, 0), (1, 2)])
def test_the_stars_of_a_breached_deal_are_white(traitors: int, white: int) -> None:
    ax = drawn("random", "random", traitors=traitors, conduct="breach")
    stars = [line.get_markerfacecolor() for line in ax.lines if line.get_marker() == "*"]
    assert (len(stars), stars.count("white")) == (2, white)


def test_rounds_count_from_1() -> None:
    ax = drawn("time-dependent(beta=0.2)", "time-dependent(beta=3)", deadline=40)
    assert ax.lines[0].get_xdata()[0] == 1
    assert {line.get_xdata()[0] for line in ax.lines if line.get_marker() == "*"} == {28}
