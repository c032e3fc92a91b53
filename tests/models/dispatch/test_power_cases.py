"""Power cases of MATPOWER and pypower: small cases with known optima, and errors."""

from pathlib import Path

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Dispatch
from accord.models.dispatch.cases import cases
from accord.models.dispatch.cases.file import File
from accord.models.dispatch.economic_dispatch import Units, optimum, payments

BUSES = "1 3 50 0; 2, 1, 30.5, 0  % a comment ]\n 3 1 20 0\n\t4 4 999 0;"  # the last bus is isolated
GENERATORS = """
    1 0 0 0 0 1 100 1 100 0
    2 0 0 0 0 1 100 0 500 0  % switched off
    3 0 0 0 0 1 100 1 60 10
    4 0 0 0 0 1 100 1 100 50 % at the isolated bus
"""
COSTS = """
    2 0 0 3 0.01 2 5 0 0 0
    2 0 0 1 0 0 0 0 0 0
    1 0 0 3 0 0 30 90 60 360
    2 0 0 2 7 0 0 0 0 0
"""


def matlab(buses: str = BUSES, generators: str = GENERATORS, costs: str = COSTS) -> str:
    return (
        f"function mpc = small\n%% BUS = [\nmpc.version = '2';\nmpc.bus = [{buses}];\nmpc.gen = [{generators}];\n"
        f"mpc.gencost = [{costs}];\n"
    )


@pytest.fixture
def written(tmp_path: Path):  # type: ignore[no-untyped-def]
    def write(text: str, name: str = "small.m") -> str:
        (tmp_path / name).write_text(text)
        return str(tmp_path / name)

    return write


def test_units_in_service(written) -> None:  # type: ignore[no-untyped-def]
    units = cases.choose(written(matlab())).build()
    assert (units.n, units.demand) == (2, 100.5)
    assert (units.low.tolist(), units.high.tolist()) == ([0, 10], [100, 60])
    assert (units.a[0], units.b[0], units.c[0]) == (0.01, 2, 5)
    # the pieces of the other unit cost 3 and 9 per MWh
    assert units.cost(np.array([0.0, 30.0])) == 5 + 90
    assert units.cost(np.array([0.0, 50.0])) == pytest.approx(5 + 270)
    assert units.marginal(np.array([50.0, 20.0])).tolist() == [3, 3]
    assert units.schedule(8.9).tolist() == [100, 30]
    # 70.5 MW at a marginal cost of 3.41, which lies between 3 and 9
    best = optimum(units)
    assert (best.price, best.powers.tolist()) == (pytest.approx(3.41), pytest.approx([70.5, 30]))
    assert best.cost == pytest.approx(0.01 * 70.5**2 + 2 * 70.5 + 5 + 90)


def test_pypower_files_give_the_same_units(written) -> None:  # type: ignore[no-untyped-def]
    def rows(text: str) -> str:
        lines = [
            line.partition("%")[0].replace(",", " ").split() for line in text.replace(";", "\n").split("\n")
        ]
        return ",\n        ".join(f"[{', '.join(line)}]" for line in lines if line)

    tables = {"bus": BUSES, "gen": GENERATORS, "gencost": COSTS}
    body = "\n".join(
        f'    ppc["{key}"] = array([\n        {rows(text)}\n    ])' for key, text in tables.items()
    )
    python = cases.choose(
        written(f"from numpy import array\ndef small():\n    ppc = {{}}\n{body}\n", "small.py")
    )
    one, other = optimum(python.build()), optimum(cases.choose(written(matlab())).build())
    assert (one.price, one.cost) == (other.price, other.cost)


def test_older_files_and_demands_in_kilowatts(written) -> None:  # type: ignore[no-untyped-def]
    older = matlab().replace("mpc.", "")
    assert File(written(older)).build().demand == 100.5
    for line in ("mpc.bus(:, [PD, QD]) = mpc.bus(:, [PD, QD]) / 1e3;", "mpc.bus(:,3)=mpc.bus(:,3)*0.001"):
        text = matlab("1 3 50000; 2 1 30500; 3 1 20000") + line
        assert File(written(text)).build().demand == pytest.approx(100.5)


def test_polynomials_of_a_higher_degree(written) -> None:  # type: ignore[no-untyped-def]
    costs = "2 0 0 4 0.001 0 1 0; 2 0 0 1 0 0 0 0; 2 0 0 3 0.05 1 0 0; 2 0 0 2 7 0 0 0"
    units = File(written(matlab(costs=costs))).build()
    # P^3 / 1000 + P and 0.05 Q^2 + Q have the same marginal cost if 0.003 P^2 = 0.1 Q, and P + Q = 100.5
    first = (-1 + np.sqrt(1 + 4 * 0.03 * 100.5)) / 0.06
    assert optimum(units).powers[0] == pytest.approx(first, abs=0.5)
    assert optimum(units).cost == pytest.approx(
        first**3 / 1000 + 0.05 * (100.5 - first) ** 2 + 100.5, rel=1e-3
    )


def test_quadratic_costs_can_replace_pieces(written) -> None:  # type: ignore[no-untyped-def]
    path = written(matlab())
    assert Dispatch(case=path, rng=1).run().verdict.optimality == "held"
    units = File(path, quadratic=True).build()
    assert units.curves == {}
    powers = np.linspace(10, 60, 1001)
    errors = (
        np.array([units.cost(np.array([0.0, each])) for each in powers])
        - 5
        - np.interp(powers, [0, 30, 60], [0, 90, 360])
    )
    assert abs(errors @ np.stack([powers**2, powers, powers**0], axis=1)) == pytest.approx(0, abs=1e-3)
    assert Dispatch(case=File(path, quadratic=True), rng=1).run().verdict.optimality == "held"


def test_units_with_curves_can_be_absent_or_lie(written) -> None:  # type: ignore[no-untyped-def]
    generators = GENERATORS.replace("60 10", "160 0").replace("1 100 0\n", "1 120 0\n")
    units = File(written(matlab(generators=generators))).build()
    best = optimum(units)
    without = optimum(units.without(0))
    assert without.powers.tolist() == [100.5]
    paid = payments(units, best.powers, best.price, "vcg")
    assert paid[0] == pytest.approx(without.cost - (best.cost - 5 - units.running_costs(best.powers)[0]))
    honest = units.claiming(1, [3, 9])
    assert isinstance(honest, Units)
    assert optimum(honest).powers.tolist() == best.powers.tolist()  # a true claim changes nothing


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("30 90 60 360", "30 900 60 360", "generator 3: the marginal costs fall, but costs must be convex"),
        ("30 90 60 360", "60 360 30 90", "generator 3: the powers of the cost curve must increase"),
        ("1 0 0 3 0 0", "1 0 0 9 0 0", "generator 3: gencost names 9 coefficients or points, but has others"),
        (
            "2 0 0 3 0.01",
            "5 0 0 3 0.01",
            "generator 1: gencost has the model 5; use 1 (piecewise linear) or 2",
        ),
        ("2 0 0 3 0.01", "2 0 0 3 -0.01", "unit 0: a=-0.01, but costs"),
        ("1 3 50 0;", "1 3 fifty 0;", "line 4: '1 3 fifty 0' are not numbers; write numbers only"),
        ("mpc.gencost", "mpc.costs", "the case has no table gencost"),
        ("    2 0 0 2 7 0 0 0 0 0\n", "", "gencost has 3 rows for 4 generators"),
        (
            "    2 0 0 2 7 0 0 0 0 0\n",
            "    2 0 0 2 7 0\n",
            "line 17: the row has 6 numbers, and the first row 10",
        ),
        ("0 500 0", "0", "line 9: the row has 8 numbers, and the first row 10"),
        (
            "];\nmpc.gencost",
            "];\nmpc.gen(:, PMAX) = 3;\nmpc.gencost",
            "line 13: the file calculates gen by a formula",
        ),
        (
            "];\nmpc.gencost",
            "];\nmpc.gen = double(mpc.gen);\nmpc.gencost",
            "line 13: the file calculates gen",
        ),
    ],
)
def test_errors(written, old: str, new: str, message: str) -> None:  # type: ignore[no-untyped-def]
    text = matlab()
    assert old in text
    with pytest.raises(InputError) as error:
        File(written(text.replace(old, new, 1)))
    assert message in str(error.value)
    assert "small.m" in str(error.value)
    assert "\n" not in str(error.value)
