"""Observed deals, such as those of a laboratory, with the columns that the models compute for simulated deals."""

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import product
from logging import getLogger
from math import prod
from operator import attrgetter
from typing import Any, NamedTuple
from warnings import warn

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ..agents.bargaining.outcomes import Continuous, Integer, Issue, Space
from ..core.errors import InputError, SettingWarning, UnknownNameError, quoted
from ..models.bargaining.bargain import Bargain
from ..models.bargaining.columns import has_numbers
from ..models.bargaining.deal_quality import gained
from ..models.bargaining.history import Discounting, RecordedSession
from ..models.bargaining.scenario import NegotiationScenario
from ..models.bargaining.stability import realised_efficiency
from ..models.deals.deal import Deal, Ending
from ..models.market.results import Benchmark, Results, early_periods
from ..models.market.scenario import MarketScenario
from ..models.networks.names import spelled_like
from ..models.records import price_column
from ..models.spreadsheets import Spreadsheet
from ..models.spreadsheets.decimals import is_missing, number_in
from .questions.fitting.exclusions import acceptances
from .questions.fitting.exports import OTREE_GROUP, Export
from .questions.fitting.reader import read_export, reading

__all__ = ["observed_deals"]

_PARAMETERS = {
    "market": ("valuation", "periods", "tax", "ceiling", "floor", "tick"),
    "negotiation": ("domain", "discounting"),
}
_MARKET = ["period", "buyer", "seller", "price", "ending"]
_MOST_PERIODS = 100_000
_UNKNOWN = ["shouts_made", "network_surplus", "network_efficiency"]  # deals do not show them


class Frames(NamedTuple):
    """The frames `runs` and `steps` of observed deals. Negotiations have no steps."""

    runs: pd.DataFrame
    steps: pd.DataFrame


class _ObservedSession(RecordedSession):
    """A negotiation whose deal can lie between outcomes. `weights` has the weight of each neighbouring outcome."""

    weights: dict[int, float]

    def agreed_utilities(self) -> NDArray[np.float64]:
        return np.asarray([*self.weights.values()] @ self.bargain.utilities[[*self.weights]])


def observed_deals(
    model: str,
    deals: Any,
    *,
    columns: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
    keep: Iterable[str] = (),
    **parameters: Any,
) -> Frames:
    """Give observed deals the columns of simulated ones, such as efficiency and Smith's alpha.

    `model` is "market" or "negotiation". The result has the data frames `runs`, with a row for each market or
    negotiation, and `steps`, with a row for each period of a market. Each session and group is a market of its own.

    Parameters
    ----------
    deals
        A data frame, a file, or a list of them. For a market, it has a row for each deal, with `period`, `buyer`,
        `seller`, `price` and perhaps `quantity`. For negotiations, each row has the agreed value of each issue, or
        nothing without a deal.
    columns
        The columns that have other names in the file, such as ["price=group.price"].
    sheet, where, keep
        The table and its rows, as in `accord.fit`.
    **parameters
        A market needs `valuation`, such as a table of values, and accepts `periods`, `tax`, `ceiling`, `floor` and
        `tick`. Negotiations need `domain`, and accept `discounting`.

    Examples
    --------
    >>> observed_deals("negotiation", pd.DataFrame({"share": [0.5, None]}), domain="pie").runs["utility"].tolist()
    [0.5, 0.0]
    """
    if model not in _PARAMETERS:
        raise UnknownNameError("model for observed deals", model, _PARAMETERS)
    for name in sorted(parameters.keys() - _PARAMETERS[model]):
        raise UnknownNameError("parameter of observed deals", name, _PARAMETERS[model])
    options: dict[str, Any] = {"columns": columns, "sheet": sheet, "where": where, "keep": keep}
    with reading(deals, sheet):
        frames, table = (_markets if model == "market" else _negotiations)(deals, options, parameters)
    message = f"notes on {table.file.name}: {'; '.join(table.notes)}"
    if "left out" in message:
        warn(message, SettingWarning, stacklevel=2)
    elif table.notes:
        getLogger(__name__).warning(message)
    return frames


def _markets(deals: Any, options: dict[str, Any], parameters: dict[str, Any]) -> tuple[Frames, Export]:
    known, optional = [*_MARKET, "quantity"], ["quantity", "accepted"]
    table = read_export(deals, known, needed=_MARKET, optional=optional, is_market=True, **options)
    _require(table, _MARKET[:4])
    if all(re.search(r"\bgroup\.", table.sources[name][0]) for name in ("buyer", "seller", "price")):
        table = _merged(table)
    names = [name for name in ("session", "group") if name in table.columns]
    groups = {*table.keys(*names)}
    traders = [({*table.keys("session", side)}, {*table.keys(*names, side)}) for side in ("buyer", "seller")]
    if len(groups) > len({*table.keys("session")}) and all(len(one) == len(other) for one, other in traders):
        names.remove("group")  # the values then describe the whole session, and cannot be divided
        note = "the groups have different traders, and count as one market (where chooses one group)"
        table = replace(table, notes=(*table.notes, note))
    if len({*table.keys(*names)}) > 1 and len({*table.keys(*names, "period")}) == len(
        {*table.keys("period")}
    ):
        note = f"the {names[-1]}s share no period, and count as consecutive parts of one market"
        table, names = replace(table, notes=(*table.notes, note)), []
    rows: dict[tuple[str, ...], set[int]] = {}
    for row, key in enumerate(table.keys(*names)):
        rows.setdefault(key, set()).add(row)
    if len(rows) <= 1:
        return _market(table, parameters), table
    markets = {
        key: _market(table.without({*range(len(table.rows))} - own, ""), parameters)
        for key, own in rows.items()
    }
    stacked = (
        pd.concat(frames, keys=[*markets], names=names) for frames in zip(*markets.values(), strict=True)
    )
    return Frames(*(frame.reset_index(names).reset_index(drop=True) for frame in stacked)), table


def _market(table: Export, parameters: dict[str, Any]) -> Frames:
    counts = np.array(
        _numbers(table, "quantity", least=0) if "quantity" in table.columns else [1] * len(table.rows)
    )
    periods, prices = _numbers(table, "period", least=1), np.array(_numbers(table, "price"))
    last = int(max(periods, default=1))
    if last > _MOST_PERIODS:  # probably a date
        raise InputError(f"{table.file}: period {last} exceeds {_MOST_PERIODS:,}; number the periods from 1")
    scenario = MarketScenario(**{"periods": last, **parameters})
    if "valuation" not in parameters or scenario.valuation.is_random:
        raise InputError("observed deals need known values; give valuation=TABLE with trader, side, value")
    if scenario.periods < last:
        raise InputError(f"periods={scenario.periods}, but period {last} has a deal; use periods >= {last}")
    for row in np.flatnonzero(_lacks_deal(table)).tolist():
        raise table.fault(row, "the ending is not 'agreed'; give only deals that both traders honoured")
    first = scenario.valuation.build()
    stages = [first.at(period + 1) for period in range(scenario.periods)]
    gains, used = np.zeros((len(stages), first.n)), np.zeros((len(stages), first.n), dtype=int)
    places = np.array(periods, dtype=np.intp) - 1
    for side, start, end in (("buyer", 0, first.buyers), ("seller", first.buyers, first.n)):
        nodes = {name: node for node, name in enumerate(first.labels[start:end], start)}
        for row, (at, name) in enumerate(zip(places, spelled_like(table.entries(side), nodes), strict=True)):
            if (node := nodes.get(name)) is None:
                if spelled_like([name], first.labels)[0] in first.labels:
                    fault = (
                        f"{quoted(name)} is no {side} in the table of values, and a trader has only one side"
                    )
                    raise table.fault(row, f"{fault}; if it buys and sells, give it a name for each side")
                raise table.fault(row, str(UnknownNameError(side, name, nodes, most=80)))
            units = stages[at].values[node] if side == "buyer" else stages[at].costs[node - start]
            if used[at, node] + counts[row] > len(units):
                fault = f"the {side} {quoted(name)} has no unit left in period {at + 1}"
                raise table.fault(row, f"{fault}; give each deal once, with its session, and all values")
            margins = np.asarray(units[used[at, node] :][: int(counts[row])]) - prices[row]
            gains[at, node] += (margins if side == "buyer" else -margins - scenario.tax).sum()
            used[at, node] += len(margins)
    places, prices = (np.repeat(column, counts.astype(int)) for column in (places, prices))
    predictions = [scenario.interventions.applied(stage, scenario.tick) for stage in stages]
    held = predictions if first.changes else predictions[:1]
    fields = ("dues", "equilibrium.price", "equilibrium.quantity", "equilibrium.surplus", "greatest")
    results = Results(
        paid=prices[places.argsort(kind="stable")],
        trades=np.bincount(places, minlength=len(stages))[None],
        gained=gains.cumsum(axis=0)[None],
        benchmark=Benchmark(*(np.array([[*map(attrgetter(field), held)]]) for field in fields)),
        shouted=np.zeros(1, dtype=np.intp),
        revenue=(prices - scenario.tax).sum(keepdims=True),
        tax=scenario.tax,
        early=early_periods(len(stages)),
        buys=np.arange(first.n) < first.buyers,
    )
    runs = pd.DataFrame(results.outcomes()).drop(columns=_UNKNOWN)
    steps = pd.DataFrame({name: column[0, 1:] for name, column in results.step_columns().items()})
    return Frames(runs, steps)


def _negotiations(deals: Any, options: dict[str, Any], parameters: dict[str, Any]) -> tuple[Frames, Export]:
    scenario = NegotiationScenario(**parameters)
    if "domain" not in parameters or scenario.domain.is_random:
        raise InputError("observed deals need known preferences; give a domain that is not random")
    bargain, rows = scenario.domain.build(), []
    space = bargain.space
    is_discounted = any(profile.discount < 1 for profile in bargain.profiles)
    needed = [*space.names, *(f"issue_{name}" for name in space.names), "period", "round", "ending"]
    price = price_column(needed)  # such as a rent, whose column can also have the name price
    needed += ["price"] if price else []
    table = read_export(
        deals, [*needed, "accepted"], needed=needed, optional=["accepted"], is_negotiation=True, **options
    )
    if has_persons := _has_persons(table):
        table = _merged(table)
    names = [f"issue_{name}" if f"issue_{name}" in table.columns else name for name in space.names]
    if price and "price" in table.columns and "price" not in space.names:
        names = [
            "price" if f"issue_{name}" in price and name not in table.columns else name for name in names
        ]
    _require(table, [*names, "round"] if is_discounted else names)
    rounds = _numbers(table, "round", least=0) if is_discounted else [0] * len(table.rows)
    if table.labels is None and len(table.original) <= len(names):  # empty rows of a file are left out
        raise InputError(f"{table.file}: rows without a deal would be lost; number the rows in a column talk")
    columns = [_values(table, name, issue) for name, issue in zip(names, space.issues, strict=True)]
    failures = _lacks_deal(table)
    if "accepted" in table.columns and "accepted" not in names:
        failures = (np.array(failures, dtype=bool) | np.logical_not(acceptances(table, "accepted"))).tolist()
    empty = sum(
        not is_broken and {*values} == {""} for is_broken, *values in zip(failures, *columns, strict=True)
    )
    if empty and has_persons:  # the export does not show whether these groups have played
        where = " == ".join([f"`{table.sources[names[0]][0]}`"] * 2)  # an empty entry equals nothing
        note = f'rounds without a value count as no deal: {empty} of {len(table.rows)} (where="{where}" removes them)'
        table = replace(table, notes=(*table.notes, note))
    for row, (is_broken, *values) in enumerate(zip(failures, *columns, strict=True)):
        given = {name: value for name, value in zip(space.names, values, strict=True) if value != ""}
        try:
            weights = _neighbours(space, given) if given and not is_broken else {}
        except InputError as error:
            raise table.fault(row, str(error)) from None
        agreed = {
            f"issue_{issue.name}": float(given[issue.name]) if weights else np.nan
            for issue in filter(has_numbers, space.issues)
        }
        rows.append(_outcomes(bargain, scenario.discounting, weights, int(rounds[row])) | agreed)
    runs = pd.DataFrame(rows, index=[table.labels[line] for line in table.lines] if table.labels else None)
    for name in ("period", "group", "session"):
        if name in table.columns and name not in names:
            runs.insert(0, name, table.entries(name))
    return Frames(runs, pd.DataFrame()), table


def _outcomes(
    bargain: Bargain, discounting: Discounting, weights: dict[int, float], last: int
) -> dict[str, float]:
    """Return the columns of a negotiation that ended in the round `last`. Without a deal, `weights` is empty."""
    session = _ObservedSession(range(len(bargain.profiles)), bargain, bargain.profiles, discounting, "")
    session.weights = weights
    session.deal = Deal(
        session.nodes, next(iter(weights), None), last, Ending.AGREED if weights else Ending.LEFT
    )
    own = {"deals": int(bool(weights)), "total_gain": session.gains().sum(), **gained(session)}
    if len(weights) > 1:  # the frontier is known only on the grid, so this distance is interpolated too
        distances = [
            _outcomes(bargain, discounting, {outcome: 1}, last)["frontier_distance"] for outcome in weights
        ]
        own["frontier_distance"] = np.dot(distances, [*weights.values()])
    return {**own, "realised_efficiency": realised_efficiency([session])}


def _neighbours(space: Space, given: dict[str, Any]) -> dict[int, float]:
    """Return the outcomes around a deal, with their weights in a linear interpolation."""
    choices = {name: {value: 1.0} for name, value in given.items()}
    for issue in space.issues:
        value = given.get(issue.name)
        if (
            isinstance(issue, Continuous | Integer)
            and isinstance(value, int | float)
            and issue.low < value < issue.high
        ):
            place = (value - issue.low) / (issue.high - issue.low) * ((issue.size or 1) - 1)
            level, rest = divmod(round(place, 9), 1)
            choices[issue.name] = {
                issue.value(int(level) + up): weight for up, weight in enumerate((1 - rest, rest)) if weight
            }
    return {
        space.index({name: value for name, (value, _) in zip(choices, corner, strict=True)}): prod(
            weight for _, weight in corner
        )
        for corner in product(*(choice.items() for choice in choices.values()))
    }


def _has_persons(table: Export) -> bool:
    """Return whether a table is an export of oTree or z-Tree with a row for each person."""
    fields = [name for name in table.original if re.search(r"\b(?:participant|player|group)\.", name)]
    has_groups = any(map(OTREE_GROUP.fullmatch, table.sources.get("group", ())))
    return table.ztree == "subjects" or (has_groups and not all(map(OTREE_GROUP.fullmatch, fields)))


def _merged(table: Export) -> Export:
    """Return one row for each group and period of an export that has a row for each person."""
    firsts: dict[tuple[str, ...], int] = {}
    rows = [[*row] for row in table.rows]
    for row, key in enumerate(table.keys("session", "group", "period")):
        first = rows[firsts.setdefault(key, row)]
        for place, entry in enumerate(rows[row]):
            if entry and first[place] not in ("", entry):
                fault = f"its group has two values of {table.columns[place]}, {first[place]} and {entry}"
                raise table.fault(row, f"{fault}; choose one person of each group with where")
            first[place] = first[place] or entry
    lines, kept = [table.lines[row] for row in firsts.values()], [rows[row] for row in firsts.values()]
    return replace(
        table, lines=lines, rows=kept, notes=(*table.notes, "the rows of a group and period count as one")
    )


def _values(table: Spreadsheet, column: str, issue: Issue) -> list[Any]:
    """Return the values of an issue that the entries of a column stand for; "" for a missing one."""
    named = {str(value): value for value in getattr(issue, "values", ())}
    return [
        named.get(entry, "" if is_missing(entry) else entry if number_in(text) is None else number_in(text))
        for entry, text in zip(table.entries(column), table.numbers(column), strict=True)
    ]


def _lacks_deal(table: Spreadsheet) -> list[bool]:
    """Return for each row whether the column `ending`, if there is one, says that no deal was honoured."""
    endings = table.entries("ending") if "ending" in table.columns else [Ending.AGREED] * len(table.rows)
    for row, ending in enumerate(endings):
        if ending not in tuple(Ending):
            raise table.fault(row, str(UnknownNameError("ending", ending, map(str, Ending))))
    return [ending != Ending.AGREED for ending in endings]


def _require(table: Spreadsheet, columns: list[str]) -> None:
    if lacking := [name for name in columns if name not in table.columns]:
        advice = f"name yours with columns=['{lacking[0]}=COLUMN']"
        raise InputError(
            f"{table.file}: there is no column {quoted(lacking[0])}; give {', '.join(columns)}, or {advice}"
        )


def _numbers(table: Spreadsheet, column: str, least: int | None = None) -> list[float]:
    """Return the numbers of a column. With `least`, they must be whole, and at least this number."""
    numbers, rule = [], "a number" if least is None else f"a whole number >= {least}"
    for row, entry in enumerate(table.numbers(column)):
        number = number_in(entry)
        if number is None or (least is not None and (number < least or number % 1)):
            raise table.fault(row, f"the {column} is {quoted(entry)}; write {rule}")
        numbers.append(number)
    return numbers
