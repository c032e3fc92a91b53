"""AgreementModel, tested with a very small model."""

import gc
import inspect
import pickle
import warnings
import weakref
from collections.abc import Callable
from copy import deepcopy
from random import Random
from typing import Any, ClassVar

import mesa
import numpy as np
import pytest
from accord.agents.negotiator import Negotiator
from accord.core.columns import Column
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.agreement import AgreementModel
from accord.models.scenario import Scenario
from accord.models.seeds import Purpose, Seed
from accord.models.verdict import Judgement, Kind, Property, Status
from pydantic import Field


class Countdown(AgreementModel):
    """Counts down from a random number."""

    class Scenario(Scenario):
        top: int = Field(5, ge=1, description="greatest number to start from")

    properties: ClassVar[tuple[Property, ...]] = (
        Property("landing", Kind.LIVENESS, "reaches zero", "counted"),
    )
    outcomes: ClassVar[dict[str, Column]] = {"start": Column("int64", "1", "number started from")}

    def setup(self) -> None:
        self.left = self.start = int(self.seed.stream(Purpose.INITIAL).integers(1, self.scenario.top + 1))

    def advance(self) -> None:
        self.left -= 1
        self.running = self.left > 0

    def judge(self) -> list[Judgement]:
        return [Judgement(Status.INCONCLUSIVE if self.left else Status.HELD, self.clock)]

    def outcome(self) -> dict[str, Any]:
        return {"start": self.start}


class Peopled(Countdown):
    """The same model, with parties."""

    def parties(self) -> None:
        for node in range(3):
            Negotiator(self, node)


def test_it_is_a_mesa_model_that_runs_to_its_end() -> None:
    model = Countdown(top=9, rng=1)
    assert isinstance(model, mesa.Model)
    assert model.run() is model
    assert (model.clock, model.steps, model.running) == (model.start, model.start, False)
    assert model.verdict.landing == "held"


def test_stepping_on_is_refused_and_changes_nothing() -> None:
    model = Countdown(rng=1).run()
    clock = model.clock
    with pytest.raises(InputError, match=f"the run ended at step {clock}"):
        model.step()
    assert (model.clock, model.steps, model.time) == (clock, clock, clock)


@pytest.mark.parametrize("run", [lambda model: model.run_for(1000), lambda model: model.run_until(1000)])
def test_running_for_a_time_stops_at_the_end_of_the_run(run: Callable[[Countdown], None]) -> None:
    model, whole = Countdown(top=9, rng=1), Countdown(top=9, rng=1).run_model()
    run(model)
    assert (model.clock, model.steps, model.running) == (whole.clock, whole.clock, False)
    assert model.recorded() == whole.recorded()
    run(model)
    assert model.clock == model.time == whole.clock


def test_running_for_a_time_makes_one_step_for_each_unit() -> None:
    model = Countdown(top=1000, rng=3)
    model.run_for(2)
    model.run_until(5)
    model.run_for(1)
    assert (model.clock, model.running) == (6, True)


def test_a_run_can_stop_between_two_steps() -> None:
    model = Countdown(top=1000, rng=3)
    model.run_for(0.5)
    assert (model.clock, model.time) == (0, 0.5)
    model.run_for(1)
    assert (model.clock, model.time) == (1, 1.5)


def test_the_limit_ends_a_run() -> None:
    model = Countdown(top=1000, max_steps=2, rng=3).run()
    assert (model.clock, model.verdict.landing) == (2, "inconclusive")


def test_the_verdict_of_a_run_that_goes_on_is_not_kept() -> None:
    model = Countdown(top=1000, rng=3)
    assert model.verdict.landing == "inconclusive"
    assert model.run().verdict.landing == "held"


def test_the_record_has_verdict_steps_and_the_models_own_columns() -> None:
    model = Countdown(rng=1).run()
    record = model.recorded()
    assert record.run == {
        "landing": "held",
        "landing_step": model.clock,
        "witnesses": "",
        "vacuous": "",
        "steps": model.clock,
        "start": model.start,
    }
    assert record.steps["step"].tolist() == list(range(model.clock + 1))
    assert not record.parties


def test_a_run_is_its_scenario_seed_and_replicate() -> None:
    starts = [Countdown(top=10**6, rng=seed, replicate=r).start for seed in (1, 2) for r in (0, 1)]
    assert len(set(starts)) == 4
    assert Countdown(top=10**6, rng=Seed(2, 1)).start == starts[3]


def test_a_seed_is_made_up_and_remembered() -> None:
    model = Countdown(top=10**6)
    assert Countdown(top=10**6, rng=model.seed.number).start == model.start


def test_seed_is_a_synonym_of_rng() -> None:
    assert Countdown(top=10**6, seed=7).start == Countdown(top=10**6, rng=7).start


def test_a_scenario_can_have_its_own_parameter_seed() -> None:
    class Sown(Countdown):
        class Scenario(Countdown.Scenario):
            seed: int = Field(3, description="seeds sown")

    model = Sown(seed=5, rng=7)
    assert (model.scenario.seed, model.start) == (5, Countdown(rng=7).start)


def test_help_shows_the_scenarios_parameters() -> None:
    signature = inspect.signature(Countdown)
    assert list(signature.parameters) == ["scenario", "rng", "replicate", "record", "max_steps", "top"]
    assert signature.parameters["top"].default == 5
    assert "top : int, at least 1, default 5\n    greatest number to start from" in str(Countdown.__doc__)


def test_many_runs_are_single_runs() -> None:
    seeds = [Seed(1, replicate) for replicate in range(5)]
    expected = [Countdown(rng=seed).run().recorded() for seed in seeds]
    assert Countdown.run_many(Countdown.Scenario(), seeds) == expected


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"top": 0}, "scenario: top=0 must be at least 1"),
        ({"topp": 3}, "unknown scenario parameter 'topp'; did you mean 'top'"),
        ({"rng": "one"}, "rng='one' must be a non-negative integer"),
        ({"scenario": Countdown.Scenario(), "top": 3}, "pass a scenario or its parameters, not both"),
        ({"rng": 1, "seed": 2}, "rng=1, seed=2: both set the seed; use only one of them"),
        ({"scenario": Scenario()}, "does not fit this model; use Countdown.Scenario"),
        ({"record": ["everything"]}, "everything"),
    ],
)
def test_bad_input(arguments: dict[str, Any], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        Countdown(**arguments)


def test_parties_come_to_be_when_somebody_looks() -> None:
    model = Peopled(rng=1)
    assert len(model._all_agents) == 0
    assert [party.unique_id for party in model.agents] == [1, 2, 3]
    assert model.agent_types == [Negotiator]
    assert len(model.agents_by_type[Negotiator]) == 3
    assert len(model.agents) == 3


def test_models_are_let_go() -> None:
    gc.freeze()  # the collector then visits only the objects of this test
    model = Peopled(rng=1)
    list(model.agents)
    gone = weakref.ref(model.run())
    del model
    gc.collect()
    assert gone() is None


def test_it_runs_under_mesas_own_batch_run() -> None:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # batch_run's own deprecations
        rows = mesa.batch_run(
            Peopled, {"top": [3, 4]}, rng=[5], max_steps=50, display_progress=False, data_collection_period=1
        )
    assert {row["top"] for row in rows} == {3, 4}
    last = max((row for row in rows if row["top"] == 4), key=lambda row: row["Step"])
    assert last["step"] == Peopled(top=4, rng=5).run().clock


def copied(model: AgreementModel) -> AgreementModel:
    return pickle.loads(pickle.dumps(model))  # type: ignore[no-any-return]


@pytest.mark.parametrize("copy", [lambda model: model, deepcopy, copied])
def test_generators_of_mesa_are_those_that_mesa_creates(copy: Callable[[AgreementModel], Any]) -> None:
    seed = int(Seed(4, 2).stream(Purpose.MODEL).integers(2**31))
    expected = mesa.Model(rng=seed)
    model = Peopled(rng=4, replicate=2)
    assert not {"random", "rng"} & vars(model).keys()  # to create them takes time
    for each in (copy(model), copy(model.run())):
        assert type(each.random) is Random
        assert each.random.getstate() == expected.random.getstate()
        assert each.rng.bit_generator.state == expected.rng.bit_generator.state == each._rng
        sets = each.agents, each.agents_by_type[Negotiator], each.agents.select()
        assert all(agents.random is each.random for agents in sets)
        assert each.agents[0].random is each.random


def test_generators_of_mesa_can_start_again() -> None:
    model = Countdown(rng=4)
    first = model.random.random()
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # Mesa wants no seeds
        model.reset_randomizer()
        assert model.random.random() == first
        model.reset_randomizer(7)
    assert model.random.random() == Random(7).random()  # noqa: S311
    model.reset_rng(7)
    assert model.rng.random() == np.random.default_rng(7).random()


def test_generators_of_mesa_are_seeded_too() -> None:
    assert Countdown(rng=4).random.random() == Countdown(rng=4).random.random()
    assert Countdown(rng=4).rng.random() == Countdown(rng=4).rng.random()
    assert Countdown(rng=4).random.random() != Countdown(rng=4, replicate=1).random.random()
    assert Countdown(rng=4).rng.random() != Countdown(rng=4, replicate=1).rng.random()


@pytest.mark.parametrize("steps", [0, 1])
def test_parameters_cannot_change_after_creation(steps: int) -> None:
    model = Countdown(top=9, rng=1)
    for _ in range(steps):
        model.step()
    told = (
        r"top=3: .* create a new model with Countdown\(model\.scenario\.but\(top=\.\.\.\), rng=model\.seed\)"
    )
    with pytest.raises(InputError, match=told):
        model.top = 3
    with pytest.raises(InputError, match=r"Countdown\(scenario, rng=model\.seed\)"):
        model.scenario = Countdown.Scenario()
    model.note = "other attributes can change"
    assert Countdown(model.scenario.but(top=3), rng=model.seed).scenario.top == 3


def test_a_model_can_use_the_name_of_a_parameter_for_its_own_state() -> None:
    class Shrinking(Countdown):
        def advance(self) -> None:
            self.top = self.left
            super().advance()

    assert Shrinking(top=9, rng=1).run().top == 1


@pytest.mark.parametrize("name", ["traitors", "rule"])
def test_traitors_and_rules_cannot_change_after_creation(name: str) -> None:
    for model in (Averaging(rng=1), Averaging(rng=1, traitors=1).run()):
        with pytest.raises(InputError, match=rf"Averaging\(model\.scenario\.but\({name}="):
            setattr(model, name, 3)
