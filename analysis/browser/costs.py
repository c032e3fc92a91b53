"""Tiles that show what traitors cost in a run that is not compared with a run without lies."""

import pandas as pd

from ...experiments.frames.bounds import is_declared_share
from ...experiments.user_code.loading import get_model_address
from ...models.agreement import AgreementModel
from ...models.society.class_gains import average_gains, average_honest_gains_by_class
from ...models.society.run import SocietyRun
from ..labels import number, share
from ..run_plots.diagrams import is_model
from ..runs.deal_results import Tile
from ..runs.quantities import quantities
from ..statistics.endings import read_outcome
from ..subjects.mesa_model import is_society
from .cell_texts import name_result_of_run

__all__ = ["list_cost_tiles"]

_WITH_HEADLINE = ("price-ledger", "averaging", "generals", "servers")


def list_cost_tiles(model: AgreementModel) -> list[Tile]:
    """Return the gains of a society so far, or the first headline of a finished core model."""
    if is_society(model):
        return _list_gain_tiles(model)
    if model.running or not any(is_model(model, name) for name in _WITH_HEADLINE):
        return []
    return _list_headline_tiles(model)


def _list_gain_tiles(model: SocietyRun) -> list[Tile]:
    """Return the mean gains of the honest agents and of the traitors. Each class that has gains gets its own tile."""
    gains = model.tally_gains()
    if not gains.values.any():  # many societies have no gains
        return []

    means = {("Gain per honest agent", "honest_gain"): average_gains(gains.values[gains.honest])}
    if len(set(gains.classes)) > 1:
        gaining = {name for name, gain in zip(gains.classes, gains.values, strict=True) if gain}
        by_class = average_honest_gains_by_class(gains.values, gains.classes, gains.honest)
        shown = [name for name in by_class if name in gaining]
        means = {(f"Gain per honest {name}", f"honest_gain_{name}"): by_class[name] for name in shown}
    means["Gain per traitor", "traitor_gain"] = average_gains(gains.values[gains.traitors])
    known = {key: number(mean, short=True) for key, mean in means.items() if pd.notna(mean)}
    return [Tile(title, text, column=column) for (title, column), text in known.items()]


def _list_headline_tiles(model: AgreementModel) -> list[Tile]:
    """Return the tile of the first headline, with the value that a sweep reports; none if it has no value."""
    settings = {
        name: value if isinstance(value, int | float) else str(value) for name, value in model.scenario
    }
    record = model.compose_record(model.verdict, model.clock, model.outcome(), {}, {})
    runs = pd.DataFrame([{**settings, **record.run}])
    name = model.headlines_of(runs)[0]
    is_share_column = is_declared_share(name, model.outcomes.get(name))
    if not is_share_column and name not in quantities:  # a subclass has its own headlines
        return []

    value = read_outcome(runs, name).values.iloc[0]
    if pd.isna(value):
        return []
    title = name_result_of_run(runs.assign(model=get_model_address(type(model))), name)
    if is_share_column:
        return [Tile(title, share(value, short=True), column=name)]
    quantity = quantities[name]
    if quantity.is_share:
        return [Tile(title, "Yes" if value else "No", column=name)]
    write = number if quantity.is_distance or quantity.is_duration else share
    return [Tile(title, write(value, short=True), column=name)]
