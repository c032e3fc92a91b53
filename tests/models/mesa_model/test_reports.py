"""All collectors of a model are stored, each at its own times and under predictable names."""

from types import SimpleNamespace

import accord
import mesa
import pytest
from accord.analysis.questions.response import statistic_values
from accord.core.errors import SettingWarning
from accord.models import observed
from accord.models.mesa_model import MesaModel


class Farmer(mesa.Agent):
    @property
    def crop(self):
        return 3 * self.model.days


class Farm(mesa.Model):
    def __init__(self, audit=2, rng=None):
        super().__init__(rng=rng)
        self.audit = audit
        self.days = 0
        Farmer(self)
        self.datacollector = mesa.DataCollector({"days": "days"}, tables={"log": ["day"]})
        self.accounts = mesa.DataCollector(
            {"days": lambda model: -model.days, "debt": lambda model: 5 * model.days},
            agenttype_reporters={Farmer: {"crop": "crop"}},
            tables={"log": ["sum"]},
        )
        self.same = self.accounts

    def step(self):
        self.days += 1
        self.datacollector.collect(self)
        self.datacollector.add_table_row("log", {"day": self.days})
        if self.days % self.audit == 0:
            self.accounts.collect(self)
            self.accounts.add_table_row("log", {"sum": 7})


def test_each_collector_has_its_columns_and_its_steps():
    result = accord.sweep(Farm, max_steps=5, record=("steps", "parties", "tables"))
    assert result.runs[["days", "accounts_days", "debt", "crop"]].iloc[0].tolist() == [5, -4, 20, 12]
    assert result.steps["debt"].fillna(-1).tolist() == [-1, -1, 10, -1, 20, -1]
    assert result.parties[["step", "crop"]].to_numpy().tolist() == [[2, 6], [4, 12]]
    assert result.tables["log"]["day"].tolist() == [1, 2, 3, 4, 5]
    assert result.tables["accounts_log"]["sum"].tolist() == [7, 7]


def test_curves_join_the_collections_of_their_own_source():
    result = accord.sweep(Farm, max_steps=5)
    x, y = result.plot("debt", x="step").axes.flat[0].lines[0].get_data()
    assert ([*x], [*y]) == ([2, 4], [10, 20])
    (ax,) = accord.plot(result.replay(0)).axes
    assert {line.get_label(): [*line.get_xdata()] for line in ax.lines} == {
        "days": [1, 2, 3, 4, 5],
        "accounts_days": [2, 4],
        "debt": [2, 4],
    }


def test_the_browser_gets_the_steps_of_each_reporter():
    model = MesaModel.of(Farm)(max_steps=3, rng=1).run()
    assert (model.list_report_steps("days"), model.list_report_steps("debt")) == ([1, 2, 3], [2])


def test_a_caution_names_its_collector():
    with pytest.warns(SettingWarning, match=r"Farm never collected .* add self\.accounts\.collect\(self\)"):
        accord.sweep(Farm, audit=9, max_steps=2)


def test_the_model_keeps_its_name_beside_a_reporter_from_outside():
    runs = accord.sweep(observed(Farm, reporters={"days": lambda model: 9}), max_steps=2).runs
    assert runs[["days", "observed_days"]].iloc[0].tolist() == [2, 9]


class Books:
    def __init__(self):
        self.collector = mesa.DataCollector({"audits": lambda model: 5})


class Country(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.regions = {"north": self.count("sales", 1), "far south": self.count("sales", 2)}
        self.banks = [None, self.count("sales", 3), self.count("loans", 4)]
        self.books = Books()
        self.office = SimpleNamespace(notes=self.count("letters", 6))
        self.neighbour = Farm()

    def count(self, name, value):
        return mesa.DataCollector({name: lambda model: value})

    def step(self):
        for collector in (*self.regions.values(), *self.banks[1:], self.books.collector, self.office.notes):
            collector.collect(self)
        self.neighbour.run_for(3)


def test_collectors_in_containers_and_helpers_count_but_not_those_of_another_model():
    outcome = MesaModel.of(Country)(max_steps=2, rng=1).run().outcome()
    del outcome["model_seed"]
    expected = {"regions_north_sales": 1, "regions_far_south_sales": 2, "banks_1_sales": 3}
    assert outcome == {**expected, "loans": 4, "audits": 5, "letters": 6}


def test_no_note_says_that_a_model_with_data_has_none():
    class Helped(mesa.Model):
        def __init__(self):
            super().__init__()
            self.books = Books()

    class Silent(mesa.Model):
        pass

    for kind in (Helped, observed(Silent, reporters={"one": lambda model: 1})):
        assert MesaModel.of(kind).note_on(["steps"]) == ""


class Orders(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.orders = 0
        self.datacollector = mesa.DataCollector({"orders": "orders"})
        for time in (0.5, 2.5):
            self.schedule_event(self.order, at=time)

    def order(self):
        self.orders += 1
        self.datacollector.collect(self)


@pytest.mark.filterwarnings("ignore:Orders stopped collecting data")
def test_a_value_holds_while_only_another_source_collects():
    result = accord.sweep(observed(Orders, reporters={"half": lambda model: model.time / 2}), max_steps=4)
    values = statistic_values(result, ["orders@2", "orders@4", "half@3", "half@4"])
    assert values.iloc[0].tolist() == [1, 2, 1.25, 2]


def test_the_code_of_accord_causes_no_note_on_tables():
    class Rumour(accord.Society):
        def step(self):
            self.spread(50, witnesses=self.at[:1])

    assert MesaModel.of(Rumour).note_on(["steps"]) == ""
