"""Reporters: enums are spelt alike in all frames, and a model that never collects data is told what to add."""

from enum import Enum, Flag, IntEnum, StrEnum

import accord
import mesa
import pytest
from accord.core.errors import SettingWarning
from accord.models.mesa_model.values import make_storable

Health = Enum("Health", "WELL ILL")
Grade = IntEnum("Grade", "LOW HIGH")
Side = StrEnum("Side", "BUY SELL")
Mood = Enum("Mood", {"CALM": "calm"}, type=str)
Right = Flag("Right", "READ WRITE")
SPELLINGS = [
    (Health.ILL, "Health.ILL"),
    (Grade.HIGH, 2),
    (Side.SELL, "sell"),
    (Mood.CALM, "Mood.CALM"),
    (Right.READ | Right.WRITE, "Right.READ|WRITE"),
]


class Ward(mesa.Model):
    def __init__(self, given=None, collects=True, rng=None):
        super().__init__(rng=rng)
        self.given = given
        self.collects = collects
        mesa.Agent(self).given = given
        self.notes = mesa.DataCollector({"whole": "given"}, {"own": "given"}, tables={"log": ["entry"]})

    def step(self):
        if self.collects:
            self.notes.collect(self)
            self.notes.add_table_row("log", {"entry": self.given})


@pytest.mark.parametrize(("member", "spelling"), SPELLINGS)
def test_an_enum_is_spelt_alike_in_all_frames(member, spelling):
    record = ("steps", "parties", "tables")
    result = accord.sweep(Ward, {"given": [member], "max_steps": 2}, record=record, workers=1)
    columns = [
        result.runs["whole"],
        result.steps["whole"].dropna(),
        result.parties["own"],
        result.tables["log"]["entry"],
    ]
    assert [{*column} for column in columns] == [{spelling}] * 4
    assert result.runs["given"].tolist() == [str(spelling)]


@pytest.mark.parametrize(("member", "spelling"), SPELLINGS)
def test_an_enum_keeps_its_spelling_in_a_collection(member, spelling):
    assert make_storable([member, member]) == [spelling, spelling]
    assert make_storable({member: 3}) == repr({spelling: 3})


def test_a_model_that_never_collects_is_told_what_to_add():
    with pytest.warns(SettingWarning, match=r"Ward never collected .* add self\.notes\.collect\(self\)"):
        accord.sweep(Ward, {"collects": False, "max_steps": 2}, record=("steps", "tables"), workers=1)


class Audit(mesa.Model):
    def __init__(self, every=2, rng=None):
        super().__init__(rng=rng)
        self.every = every
        self.stock = 0
        self.datacollector = mesa.DataCollector({"stock": "stock"})

    def step(self):
        self.stock += 1
        if self.stock % self.every == 0:
            self.datacollector.collect(self)


def test_last_values_from_long_before_the_end_get_a_caution():
    with pytest.warns(
        SettingWarning, match=r"Audit stopped collecting .* self.datacollector.collect\(self\)"
    ):
        result = accord.sweep(Audit, {"every": [2, 7]}, max_steps=40, workers=1)
    assert result.runs["stock"].tolist() == [40, 35]


@pytest.mark.parametrize(("every", "steps"), [(6, 40), (2, 3)])
def test_recent_last_values_get_no_caution(every, steps):
    assert not accord.sweep(Audit, {"every": every}, max_steps=steps, workers=1).cautions
