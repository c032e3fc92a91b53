"""Observed deals, such as those of a laboratory, with the columns that the models compute for simulated deals."""

from operator import attrgetter
from typing import Any, NamedTuple
from warnings import warn

import numpy as np
import pandas as pd

from ..agents.bargaining.outcomes import Issue
from ..core.errors import InputError, SettingWarning, UnknownNameError, quoted
from ..models.bargaining.deal_quality import gained
from ..models.bargaining.history import RecordedSession
from ..models.bargaining.scenario import NegotiationScenario
from ..models.bargaining.stability import realised_efficiency
from ..models.deals.deal import Deal, Ending
from ..models.market.results import Benchmark, Results, early_periods
from ..models.market.scenario import MarketScenario
from ..models.networks.names import spelled_like
from ..models.spreadsheets import Spreadsheet, checked_table
from ..models.spreadsheets.decimals import is_missing, number_in

__all__ = ["observed_deals"]

_PARAMETERS = {
    "market": ("valuation", "periods", "tax", "ceiling", "floor", "tick"),
    "negotiation": ("domain", "discounting"),
}
_KNOWN = ("period", "buyer", "seller", "price", "ending", "round")
_MOST_PERIODS = 100_000
_UNKNOWN = ["shouts_made", "network_surplus", "network_efficiency"]  # deals do not show them


class Frames(NamedTuple):
    """The frames `runs` and `steps` of observed deals. Negotiations have no steps."""

    runs: pd.DataFrame
    steps: pd.DataFrame


def observed_deals(model: str, deals: Any, **parameters: Any) -> Frames:
    """Give observed deals the columns of simulated ones, such as efficiency and Smith's alpha.

    `model` is "market" or "negotiation". The result has the data frames `runs`, with a row for the market or for each
    negotiation, and `steps`, with a row for each period of the market.

    Parameters
    ----------
    deals
        A data frame or a file. For one session of a market, it has a row for each deal, with `period`, `buyer`,
        `seller` and `price`. For negotiations, each row has the agreed value of each issue, or nothing without a deal.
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
    if isinstance(deals, pd.DataFrame):
        table = Spreadsheet.of_frame(deals, _KNOWN)
    else:
        table = Spreadsheet.of(checked_table(str(deals), 2**24, "one session"), _KNOWN)
    if table.notes:
        warn(f"notes on {table.file.name}: {'; '.join(table.notes)}", SettingWarning, stacklevel=2)
    return (_market if model == "market" else _negotiations)(table, parameters)


def _market(table: Spreadsheet, parameters: dict[str, Any]) -> Frames:
    _require(table, ["period", "buyer", "seller", "price"])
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
                raise table.fault(row, str(UnknownNameError(side, name, nodes, most=80)))
            units = stages[at].values[node] if side == "buyer" else stages[at].costs[node - start]
            if used[at, node] == len(units):
                fault = f"the {side} {quoted(name)} has no unit left in period {at + 1}"
                raise table.fault(row, f"{fault}; give one session, one row for each deal, and all values")
            margin = units[used[at, node]] - prices[row]
            gains[at, node] += margin if side == "buyer" else -margin - scenario.tax
            used[at, node] += 1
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


def _negotiations(table: Spreadsheet, parameters: dict[str, Any]) -> Frames:
    scenario = NegotiationScenario(**parameters)
    if "domain" not in parameters or scenario.domain.is_random:
        raise InputError("observed deals need known preferences; give a domain that is not random")
    bargain, rows = scenario.domain.build(), []
    space, nodes = bargain.space, range(len(bargain.profiles))
    is_discounted = any(profile.discount < 1 for profile in bargain.profiles)
    names = [f"issue_{name}" if f"issue_{name}" in table.columns else name for name in space.names]
    _require(table, [*names, "round"] if is_discounted else names)
    rounds = _numbers(table, "round", least=0) if is_discounted else [0] * len(table.rows)
    if table.labels is None and set(table.columns) <= {*names}:  # empty rows of a file are left out
        raise InputError(f"{table.file}: rows without a deal would be lost; number the rows in a column talk")
    columns = [_values(table, name, issue) for name, issue in zip(names, space.issues, strict=True)]
    for row, (is_broken, *values) in enumerate(zip(_lacks_deal(table), *columns, strict=True)):
        given = {name: value for name, value in zip(space.names, values, strict=True) if value != ""}
        try:
            outcome = space.index(given) if given and not is_broken else None
        except InputError as error:
            raise table.fault(row, str(error)) from None
        session = RecordedSession(nodes, bargain, bargain.profiles, scenario.discounting, "")
        ending = Ending.LEFT if outcome is None else Ending.AGREED
        session.deal = Deal(session.nodes, outcome, int(rounds[row]), ending)
        own = {"deals": int(outcome is not None), "total_gain": session.gains().sum()}
        rows.append({**own, **gained(session), "realised_efficiency": realised_efficiency([session])})
    labels = [table.labels[line] for line in table.lines] if table.labels else None
    return Frames(pd.DataFrame(rows, index=labels), pd.DataFrame())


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
        raise InputError(f"{table.file}: there is no column {quoted(lacking[0])}; give {', '.join(columns)}")


def _numbers(table: Spreadsheet, column: str, least: int | None = None) -> list[float]:
    """Return the numbers of a column. With `least`, they must be whole, and at least this number."""
    numbers, rule = [], "a number" if least is None else f"a whole number >= {least}"
    for row, entry in enumerate(table.numbers(column)):
        number = number_in(entry)
        if number is None or (least is not None and (number < least or number % 1)):
            raise table.fault(row, f"the {column} is {quoted(entry)}; write {rule}")
        numbers.append(number)
    return numbers
