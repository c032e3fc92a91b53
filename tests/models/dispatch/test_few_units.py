"""Few units: the rounds with Python's numbers equal those with arrays, to the last bit."""

from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import View
from accord.agents.conducts.drift import Drift
from accord.models import Dispatch
from accord.models.dispatch import few_units

NINE = {"name": "given", "units": [(0.001 * k, 5 + k / 7, 0, 10, 150) for k in range(1, 10)], "demand": 700}


def history(model: Dispatch) -> list[Any]:
    arrays = [np.array(each).tobytes() for each in (model.prices, model.powers, model.mismatches)]
    return [*arrays, repr(model.outcome()), [model.quotes(node) for node in range(model.units.n)]]


@pytest.mark.parametrize("conduct", ["drift(rate=-0.02, swing=3)", "random(reach=1)", "misreport"])
@pytest.mark.parametrize(
    "setting",
    [
        {},
        {"leader": 1},
        {"network": "path(n=3)", "events": "demand(at=70, to=700)"},
        {"events": "link-fails(at=60, between=[0, 1])"},
        {"case": NINE, "network": "complete(n=9)", "traitors": 3},
        {"case": NINE, "network": "star(n=9)", "traitors": 2},
    ],
)
def test_the_rounds_equal_those_with_arrays(
    conduct: str, setting: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    parameters = {"traitors": 1, "conduct": conduct, "max_steps": 200, "rest": 1e-300, **setting}
    monkeypatch.setattr(few_units, "_AT_ONCE", 32)
    fast = Dispatch(**parameters, rng=2).run()
    assert (fast._few is not None) == few_units._rounds_alike(fast._matrix)
    monkeypatch.setattr(few_units, "_MOST_WEIGHTS", 0)
    slow = Dispatch(**parameters, rng=2).run()
    assert slow._few is None
    assert history(fast) == history(slow)


class Following(Drift):
    """A conduct that reads the current prices."""

    def quote(self, view: View) -> Any:
        return view.honest_mean + self.rate


@pytest.mark.parametrize(
    "setting",
    [
        {"conduct": Following()},
        {"rule": "w-msr(f=0)"},
        {"case": {**NINE, "units": [(0, 5, 0, 10, 150), *NINE["units"][1:]]}},  # type: ignore[index]
    ],
)
def test_other_conducts_rules_and_costs_use_arrays(setting: dict[str, Any]) -> None:
    model = Dispatch(**{"traitors": 1, "conduct": "drift", "max_steps": 60, **setting}, rng=2).run()
    assert (model.clock, model._few) == (60, None)
