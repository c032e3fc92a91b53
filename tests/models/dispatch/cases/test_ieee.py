"""Cases of pypower: what is read of them, and what is told where that cannot be."""

from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError, UnknownNameError
from accord.models.dispatch.cases.ieee import IEEE
from accord.models.dispatch.economic_dispatch import optimum


def test_the_30_bus_system() -> None:
    units = IEEE("case30").build()
    assert (units.n, units.demand) == (6, pytest.approx(189.2))
    assert units.a.tolist() == [0.02, 0.0175, 0.0625, 0.00834, 0.025, 0.025]
    assert units.b.tolist() == [2, 1.75, 1, 3.25, 3, 3]
    assert units.high.tolist() == [80, 80, 50, 55, 30, 40]


def test_costs_of_reactive_power_are_left_out() -> None:
    assert IEEE("case9Q").build().n == 3


def test_units_out_of_service_and_short_curves(monkeypatch: pytest.MonkeyPatch) -> None:
    told = IEEE("case9")._read()
    told["gen"][1, 7] = 0
    told["gencost"] = np.array([[2, 0, 0, 3, 0.1, 5, 150], [2, 0, 0, 3, 0.1, 5, 150], [2, 0, 0, 2, 7, 9, 0]])
    monkeypatch.setattr(IEEE, "_read", lambda self: told)
    units = IEEE("case9").build()
    assert (units.a.tolist(), units.b.tolist(), units.c.tolist()) == ([0.1, 0], [5, 7], [150, 9])


def test_piecewise_linear_costs() -> None:
    # at 44 per MWh, three units are at the end of a piece, and the others produce the remaining 81.2 MW
    best = optimum(IEEE("case30pwl").build())
    assert (best.price, best.cost) == (pytest.approx(44), pytest.approx(5732.8))
    assert best.powers[[0, 3, 5]].tolist() == [36, 36, 36]


def test_invalid_input_is_refused() -> None:
    with pytest.raises(UnknownNameError, match="unknown case of pypower 'case31'; did you mean 'case39'"):
        IEEE("case31").build()
    with pytest.raises(UnknownNameError, match="unknown case"):
        IEEE("caseformat").build()
    with pytest.raises(InputError, match=r"ieee.*case4gs.*: the case has no table gencost"):
        IEEE("case4gs").build()


def test_without_pypower_the_extra_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    def nothing(name: str) -> Any:
        return None

    monkeypatch.setattr("accord.models.dispatch.cases.ieee.find_spec", nothing)
    with pytest.raises(InputError, match=r"pip install 'pypower>=5\.1\.21'"):
        IEEE().build()
