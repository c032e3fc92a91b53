"""The figure of the effects of lies: changes from the control runs, or from theory."""

import pandas as pd
import pytest
from accord import Result
from accord.analysis.figures.lie_effects import lie_effects
from accord.core.errors import InputError
from matplotlib.figure import Figure


def test_without_control_runs_gains_are_compared_with_theory() -> None:
    runs = pd.DataFrame({"honest_gain": [2.0, 4.0], "honest_due": [8.0, 12.0]})
    runs = runs.assign(model="market", institution="call-auction", conduct="breach")
    ax = lie_effects(runs, ax=Figure().add_subplot())
    assert ax.lines[0].get_xydata().tolist() == [[-7, 0]]
    assert ax.get_xlabel().startswith("Gain above theory per honest trader")


def test_runs_without_liars_are_refused(markets: Result) -> None:
    with pytest.raises(InputError, match="needs runs with liars"):
        lie_effects.page(markets.select(traitors=0))
