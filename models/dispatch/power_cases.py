"""Read generating units from power cases in the format of MATPOWER [1]_.

A case has tables of buses, generators and costs. MATPOWER stores them in .m files, and pypower stores the same tables
in .py files. This module reads both without running their code. It uses the following rules:

* Generators and buses that are switched off are left out.
* The demand is the total active demand (PD) of the buses.
* Costs are polynomials or piecewise linear functions. A polynomial of a higher degree than 2 becomes a piecewise linear
  function with 100 pieces.
* Many files convert the demand from kW by a line such as ``mpc.bus(:, [PD, QD]) = mpc.bus(:, [PD, QD]) / 1e3``. Files
  with other calculations are rejected.

References
----------
.. [1] R. D. Zimmerman, C. E. Murillo-Sanchez, R. J. Thomas, "MATPOWER: steady-state operations, planning, and analysis
       tools for power systems research and education", IEEE Transactions on Power Systems 26 (2011) 12-19,
       doi:10.1109/TPWRS.2010.2051168.
"""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Final, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from .. import files
from .units import Curve, Units

__all__ = ["tables", "units"]

Table = NDArray[np.float64]

_TABLES: Final = {"bus": 3, "gen": 10, "gencost": None}  # names, and the number of columns that are read
_PIECES: Final = 100  # of a polynomial of a higher degree
_ROUNDING: Final = 1e-9

# column numbers
_NUMBER, _KIND, _DEMAND = 0, 1, 2  # of buses
_BUS, _STATUS, _HIGH, _LOW = 0, 7, 8, 9  # of generators
_MODEL, _COUNT, _FIRST = 0, 3, 4  # of costs
_ISOLATED, _PIECEWISE, _POLYNOMIAL = 4, 1, 2


class _Language(NamedTuple):
    """How a language writes tables.

    The groups of `statement` are the table, the part of it that changes, the first bracket, and the rest of the line.
    """

    comment: re.Pattern[str]
    statement: re.Pattern[str]
    end: re.Pattern[str]
    row: re.Pattern[str]


_MATLAB = _Language(
    re.compile(r"%.*"),
    re.compile(r"^[ \t]*(?:\w+\.)?(bus|gen|gencost)[ \t]*(\([^=\n]*\))?[ \t]*=[ \t]*(\[)?(.*)", re.MULTILINE),
    re.compile(r"\]"),
    re.compile(r"[;\n]"),
)
_PYTHON = _Language(
    re.compile(r"#.*"),
    re.compile(
        r"""^[ \t]*\w+\[["'](bus|gen|gencost)["']\](\[[^=\n]*\])?[ \t]*[-+*/]?=[ \t]*((?:\w+\.)?array\(\s*\[)?(.*)""",
        re.MULTILINE,
    ),
    re.compile(r"\]\s*\)"),
    re.compile(r"\]"),
)
_SCALED = re.compile(r"(?:\w+\.)?bus(\([^)\n]*\))([*/])(\d+\.?\d*(?:[eE][-+]?\d+)?);?")


def tables(file: Path) -> dict[str, Table]:
    """Return the tables of buses, generators and costs of a file.

    Raises
    ------
    InputError
        If a table has no end or contains something else than numbers, or the file changes a table by a calculation.
    """
    language = _PYTHON if file.suffix.lower() == ".py" else _MATLAB
    text = language.comment.sub("", files.text(file))
    found: dict[str, Table] = {}
    position = 0
    while statement := language.statement.search(text, position):
        position = statement.end()
        if statement[2] or not statement[3]:
            _scale(file, text, statement, found)
            continue
        start = statement.end(3)
        end = language.end.search(text, start)
        if end is None:
            raise _fault(file, text, start, f"the table {statement[1]} has no end; add the last bracket")
        found[statement[1]] = _table(file, text, start, end.start(), language, _TABLES[statement[1]])
        position = end.end()
    return found


def _scale(file: Path, text: str, statement: re.Match[str], found: dict[str, Table]) -> None:
    """Multiply the demand by a constant, or raise an error if the file demands another calculation."""
    part, value = ("".join((text or "").split()) for text in statement.group(2, 4))
    scaled = _SCALED.fullmatch(value)
    factor = float(scaled[3]) if scaled and scaled[1] == part in ("(:,[PD,QD])", "(:,PD)", "(:,3)") else 0.0
    if not factor or "bus" not in found or found["bus"].shape[1] <= _DEMAND:
        message = f"the file calculates {statement[1]} by a formula; save the result, in MATLAB with savecase"
        raise _fault(file, text, statement.start(), message)
    found["bus"][:, _DEMAND] *= factor if scaled and scaled[2] == "*" else 1 / factor


def _table(file: Path, text: str, start: int, end: int, language: _Language, width: int | None) -> Table:
    """Return the first columns of the table between two positions of the text."""
    rows: list[list[float]] = []
    position = start
    for row in language.row.split(text[start:end]):
        try:
            numbers = [float(number) for number in row.replace(",", " ").replace("[", " ").split()[:width]]
        except ValueError:
            message = f"{quote_value(row.strip())} are not numbers; write numbers only"
            raise _fault(file, text, position, message) from None
        if numbers and rows and len(numbers) != len(rows[0]):
            message = f"the row has {len(numbers)} numbers, and the first row {len(rows[0])}; add zeros"
            raise _fault(file, text, position, message)
        if numbers:
            rows.append(numbers)
        position += len(row) + 1
    return np.array(rows, dtype=np.float64, ndmin=2)


def _fault(file: Path, text: str, position: int, message: str) -> InputError:
    return InputError(f"{file}, line {text.count(chr(10), 0, position) + 1}: {message}")


def units(given: Mapping[str, Table], name: str) -> Units:
    """Return the generators of a case that are in service, and the demand.

    Raises
    ------
    InputError
        If a table is missing or incomplete, costs are not convex, or the units cannot meet the demand.
    """
    for table, width in _TABLES.items():
        if table not in given:
            raise InputError(f"{name}: the case has no table {table}", "add it, or use another case")
        if given[table].shape[1] < (width or _FIRST + 1):
            raise InputError(
                f"{name}: the table {table} needs at least {width or _FIRST + 1} columns", "add the others"
            )
    buses, generators, costs = (np.asarray(given[table], dtype=np.float64) for table in _TABLES)
    if len(costs) < len(generators):  # more rows may follow, with the costs of reactive power
        raise InputError(
            f"{name}: gencost has {len(costs)} rows for {len(generators)} generators", "add the others"
        )
    buses = buses[buses[:, _KIND] != _ISOLATED]
    is_on = (generators[:, _STATUS] > 0) & np.isin(generators[:, _BUS], buses[:, _NUMBER])
    rows, curves = [], {}
    for unit, row in enumerate(np.flatnonzero(is_on)):
        low, high = generators[row, _LOW], generators[row, _HIGH]
        with np.errstate(over="ignore", invalid="ignore"):  # infinity and NaN are reported later
            coefficients, curve = _cost(f"{name}: generator {row + 1}", costs[row], low, high)
        rows.append((*coefficients, low, high))
        if curve is not None:
            curves[unit] = curve
    return Units.of(rows, float(buses[:, _DEMAND].sum()), name, curves=curves)


def _cost(
    where: str, cost: Table, low: float, high: float
) -> tuple[tuple[float, float, float], Curve | None]:
    """Return a, b and c of a generator, and its curve if the costs are not quadratic."""
    if cost[_MODEL] not in (_PIECEWISE, _POLYNOMIAL):
        raise InputError(
            f"{where}: gencost has the model {cost[_MODEL]:g}", "use 1 (piecewise linear) or 2 (polynomial)"
        )
    count, is_piecewise = cost[_COUNT], cost[_MODEL] == _PIECEWISE
    per_term = 2 if is_piecewise else 1  # a point has two numbers
    least = 4 if is_piecewise else 1
    numbers = cost[_FIRST : _FIRST + int(count) * per_term] if 0 < count < len(cost) else cost[:0]
    if len(numbers) < count * per_term or len(numbers) < least or not np.isfinite(cost).all():
        raise InputError(
            f"{where}: gencost names {count:g} coefficients or points, but has others", "correct the row"
        )
    if is_piecewise:
        return _pieces(where, numbers[::2], numbers[1::2], low, high)
    if not numbers[:-3].any():
        a, b, c = np.concatenate([np.zeros(3), numbers])[-3:].tolist()
        return (a, b, c), None
    powers = np.linspace(low, max(high, low + 1), _PIECES + 1)
    values = np.asarray(np.polyval(numbers, powers), dtype=np.float64)
    return _pieces(where, powers, values, low, high)


def _pieces(
    where: str, powers: Table, costs: Table, low: float, high: float
) -> tuple[tuple[float, float, float], Curve | None]:
    """Return the costs between two limits, given the points of a piecewise linear function."""
    if not (np.diff(powers) > 0).all():
        raise InputError(f"{where}: the powers of the cost curve must increase", "sort its points")
    slopes = np.diff(costs) / np.diff(powers)
    if not np.isfinite(slopes).all():
        raise InputError(f"{where}: the costs are too large to calculate with", "use smaller numbers")
    rise = np.diff(slopes)
    rounding = _ROUNDING * np.abs(slopes).max()
    if (rise < -rounding).any():
        raise InputError(
            f"{where}: the marginal costs fall, but costs must be convex", "correct the cost curve"
        )
    bends = np.flatnonzero((rise > rounding) & (powers[1:-1] > low) & (powers[1:-1] < high)) + 1
    points = np.array([low, *powers[bends], high])
    piece = np.clip(np.searchsorted(powers, points, side="right") - 1, 0, len(slopes) - 1)
    values = costs[piece] + slopes[piece] * (points - powers[piece])
    slope = float(slopes[piece[0]])
    constant = float(values[0] - slope * low)
    if not len(bends):
        return (0.0, slope, constant), None
    return (0.0, 0.0, constant), Curve(points, values - constant)
