"""A field that a settings object derives follows the swept field, and a given one stays."""

import linecache
import pickle
import random
from dataclasses import InitVar, dataclass, field
from functools import cached_property

import mesa
import networkx as nx
import pydantic
import pytest
from accord import InputError, sweep
from accord.core.pickling import Pickler
from accord.core.settings_objects import replace_entries
from accord.models.mesa_model import MesaModel
from accord.models.scenario import Scenario
from pydantic import BaseModel, Field, PrivateAttr, field_validator, model_validator


@dataclass
class Settings:
    n: int = 10
    budget: float | None = None
    reserve: float | None = None
    tax: float = 0.1

    def __post_init__(self):
        if self.budget is None:
            self.budget = 2.0 * self.n
        if self.reserve is None:
            self.reserve = self.budget + 1


@dataclass(frozen=True, slots=True)
class Frozen:
    n: int = 10
    budget: float = -1

    def __post_init__(self):
        if self.budget < 0:
            object.__setattr__(self, "budget", 2.0 * self.n)


@dataclass(slots=True)
class Scaled:
    n: int = 10
    scale: InitVar[float] = 2.0
    budget: float | None = None

    def __post_init__(self, scale):
        self.budget = self.budget or scale * self.n


@dataclass(slots=True)
class Computed:
    n: int = 10
    scale: InitVar[float] = 2.0
    budget: float = field(init=False)

    def __post_init__(self, scale):
        self.budget = scale * self.n


@dataclass
class Cached:
    n: int = 10

    @cached_property
    def budget(self):
        return 2.0 * self.n


@dataclass
class Loan:
    n: int = 10
    budget: float | None = None
    rate: float = 200  # in percent
    fee: float = 3

    def __post_init__(self):
        self.rate /= 100
        self.fee /= 100
        if self.budget is None:
            self.budget = self.rate * self.n


@dataclass
class Either:
    n: int = 10
    budget: float | None = None
    share: float | None = None

    def __post_init__(self):
        if (self.budget is None) == (self.share is None):
            raise ValueError("give the budget or the share")
        self.budget = self.budget or self.share * self.n
        self.share = self.budget / self.n


class After(BaseModel):
    n: int = 10
    budget: float | None = Field(None, alias="Budget")

    @model_validator(mode="after")
    def fill_budget(self):
        if self.budget is None:
            self.budget = 2.0 * self.n
        return self


class Before(BaseModel, frozen=True):
    n: int = 10
    budget: float

    @model_validator(mode="before")
    @classmethod
    def fill_budget(cls, data):
        return {"budget": 2.0 * data.get("n", 10), **data}


class OfField(BaseModel):
    n: int = 10
    budget: float | None = Field(None, validate_default=True)

    @field_validator("budget")
    @classmethod
    def fill_budget(cls, budget, info):
        return budget or 2.0 * info.data["n"]


class Factory(BaseModel):
    n: int = 10
    budget: float = Field(default_factory=lambda data: 2.0 * data["n"])


class Unset(BaseModel):
    n: int = 10
    budget: float = 20.0

    def model_post_init(self, context):
        if "budget" not in self.model_fields_set:
            self.budget = 2.0 * self.n


class Private(BaseModel):
    n: int = 10
    _budget: float = PrivateAttr()

    def model_post_init(self, context):
        self._budget = 2.0 * self.n

    @property
    def budget(self):
        return self._budget


@pydantic.dataclasses.dataclass
class Checked:
    n: int = Field(10, gt=0)
    budget: float = Field(default_factory=lambda data: 2.0 * data["n"])


@dataclass
class Region:
    town: Settings = field(default_factory=Settings)
    village: Settings = field(default_factory=lambda: Settings(n=3))
    budget: float | None = None

    def __post_init__(self):
        if self.budget is None:
            self.budget = self.town.budget + self.village.budget


class Town(mesa.Model):
    def __init__(self, settings=None, rng=None):
        super().__init__(rng=rng)
        self.budget = (settings["town"] if isinstance(settings, dict) else settings).budget
        self.datacollector = mesa.DataCollector({"budget": "budget"})
        self.datacollector.collect(self)


@pytest.fixture
def define_town(tmp_path):
    """Return a function that defines a model in a file, with some source code as the default of its settings."""

    def define(default, preamble=""):
        path = tmp_path / "town.py"
        path.write_text(
            f"{preamble}\n"
            "class Written(Town):\n"
            f"    def __init__(self, size=1, *, settings={default}, rng=None):\n"
            "        super().__init__(settings, rng)\n"
        )
        variables = globals() | {"__name__": "written_town", "__file__": str(path)}
        exec(compile(path.read_text(), path, "exec"), variables)
        return variables["Written"]

    return define


def change_default(model, changes):
    factors = {f"settings.{path}": value for path, value in changes.items()}
    return MesaModel.of(model).Scenario(**factors).settings


def list_budgets(model, factors, **options):
    return sweep(model, factors, max_steps=1, **options).runs["budget"].tolist()


@pytest.mark.parametrize(
    ("default", "budget"),
    [
        ("Settings()", 140),
        ("Settings(30, tax=0.3)", 140),
        ("Settings(n=len('four'), budget=None)", 140),
        ("Settings(budget=50)", 50),
        ("Settings(10, 20.0)", 20),
        ("Frozen()", 140),
        ("Scaled(scale=3)", 210),
        ("Computed(scale=3)", 210),
        ("Cached()", 140),
        ("Loan()", 140),
        ("Loan(rate=300, fee=7)", 210),
        ("Either(share=3)", 210),
        ("Either(budget=35)", 35),
        ("After()", 140),
        ("After(Budget=20.0)", 20),
        ("Before()", 140),
        ("Unset()", 140),
        ("Unset(budget=20.0)", 20),
        ("Checked(n=4)", 140),
    ],
)
def test_the_signature_shows_what_was_given(define_town, default, budget):
    assert change_default(define_town(default), {"n": 70}).budget == budget


@pytest.mark.parametrize(
    ("settings", "budget"),
    [
        (Settings(budget=50, reserve=3), 50),
        (Computed(), 140),
        (Cached(), 140),
        (After(Budget=50), 50),
        (OfField(n=4), 140),
        (OfField(budget=20.0), 20),
        (Factory(n=4), 140),
        (Factory(budget=20.0), 20),
        (Private(), 140),
    ],
)
def test_an_object_can_show_what_was_given(settings, budget):
    assert settings.budget  # this fills a cache
    assert replace_entries("settings", settings, {"n": 70}).budget == budget


@pytest.mark.parametrize(
    ("settings", "fix"),
    [
        (Settings(n=10, budget=20.0), 'add "settings.budget": None'),
        (Frozen(), 'add "settings.budget": -1'),
        (Loan(), 'add "settings.budget": None'),
        (After(), 'add "settings.budget": None'),
        (Scaled(scale=3), "give whole objects as the levels of settings"),
        (Before(), "give whole objects as the levels of settings"),
        (Unset(), "give whole objects as the levels of settings"),
        (Checked(), "give whole objects as the levels of settings"),
    ],
)
def test_a_value_that_can_be_given_or_derived_is_refused(settings, fix):
    with pytest.raises(InputError, match=r"whether settings\.budget=\S+ was given") as caught:
        replace_entries("settings", settings, {"n": 70})
    assert caught.value.fix == (
        f'to keep it, add "settings.budget": {settings.budget} to the factors; to derive it, {fix}'
    )
    assert (
        replace_entries("settings", settings, {"n": 70, "budget": 9.0, **list_others(settings)}).budget == 9
    )


def list_others(settings):
    return {"reserve": None} if isinstance(settings, Settings) else {}


def test_a_doubt_that_does_not_matter_is_no_reason_to_refuse():
    assert replace_entries("settings", Settings(), {"tax": 0.3}) == Settings(tax=0.3)
    assert replace_entries("loan", Loan(), {"fee": 8}) == Loan(fee=8)


@dataclass
class Overwriting:
    n: int = 10
    budget: float = 0.0

    def __post_init__(self):
        self.budget = 3.0 * self.n


@dataclass
class Capped:
    budget: float = 30.0

    def __post_init__(self):
        self.budget = min(self.budget, 30.0)


def test_a_field_that_its_class_overwrites_is_no_factor(define_town):
    with pytest.raises(
        InputError, match=r"settings\.budget=70 has no effect, because Overwriting replaces it by 30"
    ):
        change_default(define_town("Overwriting()"), {"budget": 70})
    assert change_default(define_town("Capped()"), {"budget": 70}).budget == 30


def test_derived_fields_follow_each_other(define_town):
    assert change_default(define_town("Settings()"), {"n": 70}) == Settings(70, 140, 141)
    assert change_default(define_town("Settings()"), {"budget": 5}) == Settings(10, 5, 6)


def test_a_percentage_is_converted_once(define_town):
    assert change_default(define_town("Loan(fee=7)"), {"rate": 50}) == Loan(rate=50, fee=7)
    with pytest.raises(InputError, match=r"whether loan\.budget=30\.0 was given"):
        replace_entries("loan", Loan(rate=300), {"rate": 50})


def test_an_init_variable_can_be_a_factor():
    assert replace_entries("settings", Computed(scale=3), {"n": 7, "scale": 5}).budget == 35
    with pytest.raises(InputError, match=r"would change settings\.budget from 30 to 20"):
        replace_entries("settings", Computed(scale=3), {"n": 7})


@pytest.mark.parametrize(
    ("default", "path", "budget"),
    [
        ("Region()", "town.n", 146),
        ("Region()", "village.n", 160),
        ("Region(Settings(budget=20.0))", "town.n", 26),
    ],
)
def test_an_outer_field_follows_an_inner_one(define_town, default, path, budget):
    assert change_default(define_town(default), {path: 70}).budget == budget


@dataclass
class County:
    n: int = 10
    roads: nx.Graph | None = None
    loan: Computed | None = None

    def __post_init__(self):
        self.roads = self.roads or nx.path_graph(self.n)
        self.loan = self.loan or Computed(self.n)


def test_an_inner_object_follows_an_outer_field_and_gets_its_own_levels(define_town):
    county = change_default(define_town("County()"), {"n": 7, "loan.scale": 3})
    assert (len(county.roads), county.loan.budget) == (7, 21)


def test_a_given_graph_is_told_from_a_derived_one():
    star = nx.star_graph(9)
    assert replace_entries("county", County(roads=star, loan=Computed(1)), {"n": 7}).roads is star
    with pytest.raises(InputError, match=r'"county\.roads": VALUE.*"county\.roads": None'):
        replace_entries("county", County(), {"n": 7})


def test_a_random_field_stays_unless_it_depends_on_the_factor():
    @dataclass
    class Crowd:
        n: int = 3
        tax: float = 0.1
        weights: list | None = None

        def __post_init__(self):
            self.weights = self.weights or [random.random() for _ in range(self.n)]

    crowd = Crowd()
    state = random.getstate()
    assert replace_entries("crowd", crowd, {"tax": 0.3}).weights == crowd.weights
    assert random.getstate() == state
    with pytest.raises(InputError, match=r"whether crowd\.weights"):
        replace_entries("crowd", crowd, {"n": 7})


def test_a_default_can_be_a_global(define_town):
    assert change_default(define_town("USUAL", "USUAL = Settings(n=4)"), {"n": 70}).budget == 140


def test_a_default_can_be_in_the_body_of_a_class():
    class Economy(BaseModel):
        town: After = After(n=4)
        village: After = Field(After(Budget=20.0))

    class Own(Scenario):
        economy: Economy = Economy()

    economy = Own(**{"economy.town.n": 70, "economy.village.n": 70}).economy
    assert (economy.town.budget, economy.village.budget) == (140, 20)


def test_a_default_that_was_changed_later_is_doubtful(define_town):
    with pytest.raises(InputError, match="was given"):
        change_default(define_town("USUAL", "USUAL = Settings()\nUSUAL.budget = 20.0"), {"n": 70})


@pytest.mark.parametrize(
    ("default", "factor"), [("Settings()", "settings.n"), ("{'town': Settings()}", "settings.town.n")]
)
def test_the_runs_get_the_derived_values(define_town, default, factor):
    assert list_budgets(define_town(default), {factor: [10, 70]}) == [20, 140]


def test_a_nested_factor_changes_a_derived_field(define_town):
    nested = {"size > 1": {"settings.n": 70}}
    assert list_budgets(define_town("Settings()"), {"size": [1, 2]}, nested=nested) == [20, 140]


def test_the_lines_in_a_refusal_work(tmp_path):
    factors = {"settings": Settings(reserve=3), "settings.n": [10, 70]}
    with pytest.raises(InputError, match="was given"):
        list_budgets(Town, factors, out=tmp_path / "refused")
    assert not (tmp_path / "refused").exists()
    assert list_budgets(Town, factors | {"settings.budget": None}) == [20, 140]
    assert list_budgets(Town, factors | {"settings.budget": 20.0}) == [20, 20]


def test_a_worker_reads_the_cell_of_a_notebook(monkeypatch):
    source = "class Cell(Town):\n    def __init__(self, settings=Settings()):\n        super().__init__(settings)\n"
    monkeypatch.setitem(
        linecache.cache, "<cell>", (len(source), None, source.splitlines(keepends=True), "<cell>")
    )
    variables = {"Town": Town, "Settings": Settings, "__name__": "__main__"}
    exec(compile(source, "<cell>", "exec"), variables)
    pickled = Pickler().dumps(MesaModel.of(variables["Cell"]))

    del linecache.cache["<cell>"]
    pickle.loads(pickled)
    assert change_default(variables["Cell"], {"n": 70}).budget == 140
