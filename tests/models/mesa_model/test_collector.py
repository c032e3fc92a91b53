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
