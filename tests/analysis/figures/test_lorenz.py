"""The figure of Lorenz curves: the mean curve of the runs, and the curve in theory if there is one."""

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.figures.lorenz import lorenz
from accord.analysis.theory.wealth import geometric_lorenz
from accord.core.errors import InputError
from matplotlib.figure import Figure


def parties(exchange: str, conduct: str = "misreport", traitors: int = 0) -> pd.DataFrame:
    rows = [
        {"run": run, "step": step, "wealth": wealth if step else 1.0}
        for run, held in enumerate(([0, 0, 0, 4], [1, 1, 1, 1]))
        for step in (0, 5)
        for wealth in held
    ]
    return (
        pd.DataFrame(rows)
        .assign(model="exchange")
        .assign(exchange=exchange, endowment="equal(amount=1)", traitors=traitors, conduct=conduct)
    )


def test_the_mean_curve_of_the_last_step_and_theory() -> None:
    ax = lorenz(parties("coin"), ax=Figure().add_subplot())
    equal, runs, theory, _ = ax.lines
    share = runs.get_xdata()
    assert list(equal.get_xdata()) == [0, 1]
    assert np.interp([0.5, 0.75, 1.0], share, runs.get_ydata()) == pytest.approx([0.25, 0.375, 1.0])
    assert theory.get_linestyle() == "--"
    assert theory.get_ydata() == pytest.approx(geometric_lorenz(1.0, share))


def test_theory_with_defaulters() -> None:
    ax = lorenz(parties("coin", "breach(p=0.5)", traitors=1), ax=Figure().add_subplot())
    theory = ax.lines[2]
    assert theory.get_ydata() == pytest.approx(
        geometric_lorenz(1.0, theory.get_xdata(), defaulters=0.25, pays=0.5)
    )


def test_exchanges_of_goods_have_no_theory() -> None:
    assert len(lorenz(parties("barter"), ax=Figure().add_subplot()).lines) == 3


def test_says_that_parties_were_not_recorded() -> None:
    result = sweep("exchange", {"exchange": "coin", "network": "complete(n=4)", "max_steps": 2}, record=())
    with pytest.raises(InputError, match="parties were not recorded"):
        lorenz.page(result)


def test_debts_take_the_curve_below_zero() -> None:
    frame = parties("coin").assign(debt=1.0, wealth=lambda rows: 2 * rows["wealth"] - 1)
    ax = lorenz(frame, ax=Figure().add_subplot())
    # with a mean of two coins above the limit, a third of the parties owes one coin each
    assert np.interp(0.3, *ax.lines[2].get_data()) == pytest.approx(-0.3)
    assert ax.get_ylim()[0] < -0.3
