"""Observed negotiations: the utilities and the quality of their deals, which can lie between the outcomes of a grid."""

import re
from itertools import product
from math import prod
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...agents.bargaining.outcomes import Continuous, Integer, Issue, Space
from ...core.errors import InputError
from ...models.bargaining import scenario as simulated
from ...models.bargaining.bargain import Bargain
from ...models.bargaining.columns import has_numbers
from ...models.bargaining.deal_quality import measure_session
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.history import Discounting, RecordedSession
from ...models.bargaining.seating import Seating
from ...models.bargaining.stability import realised_efficiency
from ...models.deals.deal import Deal, Ending
from ...models.records import find_price_column
from ...models.spreadsheets import Spreadsheet
from ...models.spreadsheets.decimals import is_missing, number_in
from ..questions.fitting.acceptance import read_acceptances
from ..questions.fitting.exports import OTREE_GROUP, Export
from ..questions.fitting.reader import ReadingOptions, read_export
from .limits import LIMITS, assign_limits, build_trades, note_unused_limits
from .tables import Frames, by_group, column_numbers, lacks_deal, require_columns

__all__ = ["observed_negotiations"]

_NEEDS_PREFERENCES = (
    "observed deals need known preferences; give a domain that is not random, or the value and the cost of each "
    "trade, as in columns=['value=COLUMN', 'cost=COLUMN']"
)


class NegotiationScenario(simulated.NegotiationScenario):
    """The parameters of observed negotiations. No tactic plays, so no default decides a result."""

    def _check_defaults_fit_game(self, seating: Seating) -> None:
        pass


class _ObservedSession(RecordedSession):
    """A negotiation whose deal can lie between outcomes. `weights` has the weight of each neighbouring outcome."""

    weights: dict[int, float]

    def agreed_utilities(self) -> NDArray[np.float64]:
        return np.asarray([*self.weights.values()] @ self.bargain.utilities[[*self.weights]])


def observed_negotiations(
    deals: Any, options: ReadingOptions, parameters: dict[str, Any]
) -> tuple[Frames, Export]:
    """Return a row for each negotiation, and the table that was read."""
    scenario = NegotiationScenario(**{"domain": "trade", **parameters})
    trade = scenario.domain if isinstance(scenario.domain, Trade) else None
    if trade is None and scenario.domain.is_random:
        raise InputError(_NEEDS_PREFERENCES)
    bargain = scenario.domain.build(np.random.default_rng(0))  # the rows replace a trade's random limits
    space = bargain.space
    is_discounted = any(profile.discount < 1 for profile in bargain.profiles)
    needed = [*space.names, *(f"issue_{name}" for name in space.names), "period", "round", "ending"]
    price = find_price_column(needed)  # such as a rent, whose column can also have the name price
    needed += ["price"] if price else []
    table = _read_table(deals, options, needed, trade)
    has_persons = _has_persons(table) or (trade is not None and {"role", "group"} <= {*table.sources})
    if has_persons:
        table = by_group(table)

    names = [f"issue_{name}" if f"issue_{name}" in table.columns else name for name in space.names]
    if price and "price" in table.columns and "price" not in space.names:
        names = [
            "price" if f"issue_{name}" in price and name not in table.columns else name for name in names
        ]
    require_columns(table, [*names, "round"] if is_discounted else names)
    rounds = column_numbers(table, "round", least=0) if is_discounted else [0] * len(table.rows)
    if table.labels is None and len(table.original) <= len(names):  # empty rows of a file are left out
        raise InputError(
            f"{table.file}: rows without a deal would be lost", "number the rows in a column talk"
        )
    columns = [_values(table, name, issue) for name, issue in zip(names, space.issues, strict=True)]
    failures = lacks_deal(table)
    if "accepted" in table.columns and "accepted" not in names:
        is_rejected = np.logical_not(read_acceptances(table, "accepted"))
        failures = (np.array(failures, dtype=bool) | is_rejected).tolist()
    empty = sum(
        not is_broken and {*values} == {""} for is_broken, *values in zip(failures, *columns, strict=True)
    )
    if empty and has_persons:  # the export does not show whether these groups have played
        where = " == ".join([f"`{table.sources[names[0]][0]}`"] * 2)  # an empty entry equals nothing
        note = f'rounds without a value count as no deal: {empty} of {len(table.rows)} (where="{where}" removes them)'
        table = table.with_note(note)

    has_limits = not LIMITS.keys().isdisjoint(table.columns)
    trades = build_trades(table, trade, columns[0]) if trade and has_limits else []
    rows = []
    for row, (is_broken, *values) in enumerate(zip(failures, *columns, strict=True)):
        bargain = trades[row].build() if trades else bargain
        given = {name: value for name, value in zip(space.names, values, strict=True) if value != ""}
        try:
            weights = _neighbours(bargain.space, given) if given and not is_broken else {}
        except InputError as error:
            raise table.fault(row, str(error)) from None
        agreed = {
            f"issue_{issue.name}": float(given[issue.name]) if weights else np.nan
            for issue in filter(has_numbers, space.issues)
        }
        rows.append(_outcomes(bargain, scenario.discounting, weights, int(rounds[row])) | agreed)
    runs = pd.DataFrame(rows, index=[table.labels[line] for line in table.lines] if table.labels else None)
    if trades:
        for name in LIMITS:
            runs[name] = [float(getattr(own, name)) for own in trades]
        # any price realises the whole gain, even if no step of the grid lies between the limits
        runs["realised_efficiency"] = runs["deals"].astype(float).where(runs["value"] > runs["cost"])
    for name in ("period", "group", "session"):
        if name in table.columns and name not in names:
            runs.insert(0, name, table.entries(name))
    return Frames(runs, pd.DataFrame()), table


def _read_table(deals: Any, options: ReadingOptions, needed: list[str], trade: Trade | None) -> Export:
    """Return the table with the `needed` columns, and with the limits that a trade leaves open."""
    limits = [name for name in LIMITS if trade and getattr(trade, name) is None]
    known = [*needed, "accepted", *([*LIMITS, "role"] if trade else [])]
    table = read_export(
        deals, known, needed=[*needed, *limits], optional=["accepted"], is_negotiation=True, **options
    )
    if trade is None:
        return table

    if not {*limits} <= {*table.columns}:
        raise InputError(f"{table.file}: {_NEEDS_PREFERENCES}")
    table = note_unused_limits(table, trade)
    return assign_limits(table) if "role" in table.columns else table


def _outcomes(
    bargain: Bargain, discounting: Discounting, weights: dict[int, float], last: int
) -> dict[str, float]:
    """Return the columns of a negotiation that ended in the round `last`. Without a deal, `weights` is empty."""
    session = _ObservedSession(range(len(bargain.profiles)), bargain, bargain.profiles, discounting, "")
    session.weights = weights
    ending = Ending.AGREED if weights else Ending.LEFT
    session.deal = Deal(session.nodes, next(iter(weights), None), last, ending)
    own = {"deals": int(bool(weights)), "total_gain": session.gains().sum(), **measure_session(session)}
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
        if not isinstance(issue, Continuous | Integer):
            continue
        if isinstance(value, int | float) and issue.low < value < issue.high:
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


def _values(table: Spreadsheet, column: str, issue: Issue) -> list[Any]:
    """Return the values of an issue that the entries of a column stand for; "" for a missing one."""
    named = {str(value): value for value in getattr(issue, "values", ())}
    values = []
    for entry, text in zip(table.entries(column), table.numbers(column), strict=True):
        if entry in named:
            values.append(named[entry])
        elif is_missing(entry):
            values.append("")
        else:
            number = number_in(text)
            values.append(entry if number is None else number)
    return values
