"""A dict of numbers has a column for each key, and `Decimal` and `Fraction` are numbers."""

from collections import Counter
from decimal import Decimal
from enum import Enum
from fractions import Fraction

import accord
import mesa
import pytest
from accord.experiments import Result, verify
from accord.models.mesa_model.dict_columns import MAX_KEYS, split_dicts

Health = Enum("Health", "WELL ILL")


class Patient(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        self.pills = Counter()


class Ward(mesa.Model):
    def __init__(self, cases=2, cost_rent=0, rng=None):
        super().__init__(rng=rng)
        self.cases = cases
        self.patients = [Patient(self) for _ in range(4)]
        self.ill = Counter()
        self.cost = {}
        self.datacollector = mesa.DataCollector({"ill": "ill", "cost": "cost"}, {"pills": "pills"})

    def step(self):
        self.ill.clear()
        self.cost = {"rent": Decimal("2.5")}
        if self.time == 2 and self.cases:
            self.ill[Health.ILL] = self.cases
            self.cost[7] = Fraction(1, 4)
            self.patients[0].pills["pain killer"] += self.cases
        self.datacollector.collect(self)


@pytest.mark.parametrize("parts", [1, 2])
def test_a_counter_counts_0_for_the_keys_of_other_steps_agents_and_runs(tmp_path, parts):
    for part in range(1, parts + 1):
        options = {"part": f"{part}/{parts}"} if parts > 1 else {}
        accord.sweep(
            Ward, {"cases": [0, 6]}, max_steps=3, record=("steps", "parties"), out=tmp_path, **options
        )
    result = accord.experiments.merge(tmp_path) if parts > 1 else Result.open(tmp_path)
    assert result.runs[["ill_ILL", "pills_pain_killer"]].to_numpy().tolist() == [[0, 0], [0, 1.5]]
    assert result.steps_with(["ill_ILL"])["ill_ILL"].fillna(-1).tolist() == [-1, 0, 0, 0, -1, 0, 6, 0]
    assert result.parties["pills_pain_killer"].tolist() == [0] * 12 + [6, 0, 0, 0]
    assert not [
        name for frame in (result.runs, result.steps, result.parties) for name in frame if name[0] == "_"
    ]
    assert not verify(tmp_path)


def test_a_plain_dict_has_no_value_for_a_key_that_it_lacks():
    result = accord.sweep(Ward, {"cases": [0, 6]}, max_steps=2)
    assert result.steps["cost_7"].fillna(-1).tolist() == [-1, -1, -1, -1, -1, 0.25]
    assert result.runs["cost_7"].fillna(-1).tolist() == [-1, 0.25]
    assert result.summary("cost_rent_reported")["cost_rent_reported"].tolist() == [2.5, 2.5]


@pytest.mark.parametrize(
    "values",
    [
        [{"a": 1}, 2],
        [{"a": "x"}],
        [{"a": {"b": 1}}],
        [{object(): 1}],
        [{1: 1}, {"1": 2}],
        [{key: 1} for key in range(MAX_KEYS + 1)],
    ],
)
def test_other_dicts_keep_one_column(values):
    assert split_dicts("name", values, taken=()) is None


class Bank(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        for share in (Fraction(1, 4), Fraction(1, 2)):
            mesa.Agent(self).share = share
        reporters = {
            "cash": lambda model: Decimal("1.25") * int(model.time),
            "coins": lambda _: [Decimal("0.5")],
        }
        self.datacollector = mesa.DataCollector(reporters, {"share": "share"})

    def step(self):
        self.datacollector.collect(self)


def test_decimals_and_fractions_are_numbers():
    result = accord.sweep(Bank, max_steps=2)
    assert result.runs[["cash", "coins", "share"]].iloc[0].tolist() == [2.5, [0.5], 0.375]
    assert result.steps["cash"].dropna().tolist() == [1.25, 2.5]
    assert [*accord.plot(result.replay(0)).axes[0].lines[0].get_ydata()] == [1.25, 2.5]
