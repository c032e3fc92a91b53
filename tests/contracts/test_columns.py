"""Columns declare what shared code needs to know about them."""

import pandas as pd
import pytest
from accord.analysis.runs.quantities import quantities
from accord.analysis.statistics.worst_attacks import find_worst_end
from accord.core.errors import InputError
from accord.core.standard_attacks import SHORTHANDS
from accord.experiments.frames.column_owners import note_inherited_columns
from accord.models import Column
from accord.models.catalogue import models
from accord.models.society.run import SocietyRun

ATTACKED = [
    model
    for model in (*models.values(), SocietyRun)
    if any(model.Scenario._get_standard_levels(factor) for factor in SHORTHANDS)
]


@pytest.mark.parametrize("model", ATTACKED, ids=lambda model: model.__name__)
def test_each_number_of_a_model_with_traitors_declares_its_worse_direction(model):
    numbers = {
        name: column for name, column in model.outcomes.items() if column.dtype not in ("str", "string")
    }
    lacking = [name for name, column in numbers.items() if column.worse is None]
    assert not lacking, f"give these columns worse='lower', 'higher' or 'neither': {lacking}"


def test_each_quantity_declares_its_worse_direction():
    assert [name for name, quantity in quantities.items() if quantity.worse is None] == []


@pytest.mark.parametrize(
    ("model", "name", "end"),
    [
        ("price-ledger", "true_share", "lowest"),
        ("price-ledger", "price_error", "highest"),
        ("price-ledger", "price", None),
        ("market", "honest_gain", "lowest"),
        ("market", "traitor_gain", "highest"),
        ("averaging", "disagreement", "highest"),  # a column of the steps
        ("averaging", "mean_error", "highest"),
        ("biased-averaging", "mean_error", None),  # here, it has a sign
        ("servers", "latency", None),  # missing if no command is answered
        ("servers", "served_share", "lowest"),
    ],
)
def test_the_worst_end_follows_the_declaration_of_the_model(model, name, end):
    assert find_worst_end(pd.DataFrame({"model": [model]}), name) == end


def test_a_model_that_is_not_loaded_keeps_the_directions_of_the_columns_that_it_inherits():
    stored = {**models["market"].outcomes, "stolen": Column.of_number("goods that the police has found")}
    runs = pd.DataFrame({"model": ["mine.py:Bazaar"], **dict.fromkeys(stored, 1.0)})
    note_inherited_columns(runs, stored)
    assert [find_worst_end(runs, name) for name in ("efficiency", "cheated", "stolen")] == [
        "lowest",
        "highest",
        None,
    ]


def test_an_unknown_direction_is_refused():
    with pytest.raises(InputError, match="worse='high' is no direction; use 'lower', 'higher' or 'neither'"):
        Column.of_number("loss", worse="high")
