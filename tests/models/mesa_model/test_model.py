"""Mesa models run in sweeps without changes: their parameters, seeds, reporters and errors."""

import gc
import pickle
import random
import sys
from pathlib import Path
from typing import Any

import cloudpickle
import mesa
import numpy as np
import pytest
from accord.__main__ import main
from accord.analysis.browser.views import fitting
from accord.core.errors import InputError
from accord.experiments import Result, resume, sweep
from accord.experiments.plans.job import Job
from accord.models.mesa_model import MesaModel
from mesa import examples


class Walk(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    """A walker that stops at the height `top`."""

    def __init__(self, start: int, top: float = 2, rng: Any = None) -> None:
        """Create the walk.

        Args:
            start (int): height at the start
            top: height at which the walk ends
        """
        super().__init__(rng=rng)
        self.height, self.top, self.made = start, top, [("top", top)]
        self.walker = mesa.Agent(self)
        self.datacollector = mesa.DataCollector(
            {"height": "height", "steps": lambda model: -1, "made": "made"},
            {"rank": lambda agent: agent.unique_id},
        )
        self.datacollector.collect(self)

    def step(self) -> None:
        self.height += int(self.rng.integers(2))
        self.running = self.height < self.top
        if self.height % 2 == 0:
            self.datacollector.collect(self)


class Careless(mesa.Model):  # type: ignore[misc]
    """A model that takes no seed, and also uses the global generators."""

    def __init__(self) -> None:
        super().__init__()
        self.datacollector = mesa.DataCollector({"drawn": lambda model: str(model.drawn())})

    def drawn(self) -> list[float]:
        return [self.random.random(), self.rng.random(), random.random(), np.random.random()]

    def step(self) -> None:
        self.datacollector.collect(self)


def test_the_results_are_those_of_the_model_alone() -> None:
    result = sweep(Walk, {"start": [0, 5], "top": [2, 7.5]}, replicates=3, record=("steps", "parties"))
    assert result.counts == {"ok": 12}
    for _, row in result.runs.iterrows():
        alone = Walk(row["start"], row["top"], rng=row["model_seed"])
        clock = 0
        while alone.running:
            alone.step()
            clock += 1
        steps = result.steps[result.steps["run"] == row["run"]]
        assert row["steps"] == clock == steps["step"].iloc[-1]
        assert [*steps["height"].dropna()] == alone.datacollector.model_vars["height"]
        assert row["height"] == alone.datacollector.model_vars["height"][-1]
    # the names of accord's own columns stay free, and other objects become texts
    assert result.runs["steps_reported"].eq(-1).all()
    assert result.runs["made"][0] == "[('top', 2.0)]"
    assert result.parties["party"].eq(1).all()
    assert result.parties.groupby("run")["step"].first().eq(0).all()
    assert result.columns["runs"]["height"].dtype == "int64"


def test_each_replicate_has_its_own_seed_at_all_points() -> None:
    seeds = sweep(Walk, {"start": [0, 1]}, replicates=3, seed=4).runs.pivot(
        index="replicate", columns="start", values="model_seed"
    )
    assert (seeds[0] == seeds[1]).all()
    assert seeds[0].nunique() == 3


def test_a_model_without_a_seed_can_be_repeated() -> None:
    random.seed(3)
    np.random.seed(3)
    before = random.getstate(), np.random.get_state()[1].tolist()  # type: ignore[index]
    first, second = (sweep(Careless, {"max_steps": 2}, replicates=2, record=()).runs for _ in range(2))
    assert (first["drawn"] == second["drawn"]).all()
    assert first["drawn"].nunique() == 2
    assert before == (random.getstate(), np.random.get_state()[1].tolist())  # type: ignore[index]
    # two runs that alternate have the same random numbers as each run alone
    runs = [MesaModel.of(Careless)(max_steps=2, rng=0, replicate=replicate) for replicate in range(2)]
    for _ in range(2):
        for run in runs:
            run.step()
    assert [run.outcome()["drawn"] for run in runs] == [*first["drawn"]]


def test_a_sweep_leaves_no_model_in_memory() -> None:
    # Mesa would keep every model whose cells were ever asked for their neighbours
    def kept() -> int:
        gc.collect()
        # `isinstance` would fail for a dead weak proxy, which other tests can leave behind
        return sum(issubclass(type(each), examples.BoltzmannWealth) for each in gc.get_objects())

    gc.freeze()  # the collector then visits only the objects of this test
    before = kept()
    sweep(examples.BoltzmannWealth, {"max_steps": 2}, replicates=3)
    assert kept() <= before


@pytest.mark.parametrize(
    ("factors", "complaint"),
    [
        ({}, "start is missing; give start="),
        ({"start": 0, "tip": 1}, "unknown factor of walk 'tip'; did you mean 'top'"),
        ({"start": [0, "low"]}, "start='low' is not a whole number; give one in digits"),
        ({"start": 0, "top": "high"}, "top='high'.*number"),
    ],
)
def test_invalid_settings_are_reported_before_any_run(factors: dict[str, Any], complaint: str) -> None:
    with pytest.raises(InputError, match=complaint) as caught:
        sweep(Walk, factors)
    assert "\n" not in str(caught.value)


def test_names_that_accord_uses_are_refused() -> None:
    class Copies(mesa.Model):  # type: ignore[misc]
        def __init__(self, choices: int = 1) -> None:
            super().__init__()

    with pytest.raises(InputError, match="parameter choices, because it uses this name itself; rename it"):
        sweep(Copies, {"choices": 2})


def test_parameters_have_their_descriptions() -> None:
    fields = MesaModel.of(Walk).Scenario.model_fields
    assert [fields[name].description for name in ("start", "top")] == [
        "height at the start",
        "height at which the walk ends",
    ]


SMALL: dict[str, dict[str, Any]] = {
    "BoidFlockers": {"population_size": 5},
    "BoltzmannWealth": {"n": [5, 10]},
    "ConwaysGameOfLife": {"width": 5, "height": 5},
    "EpsteinCivilViolence": {"width": 6, "height": 6},
    "MultiLevelAllianceModel": {"n": 5},
    "PdGrid": {"width": 4, "height": 4},
    "Schelling": {"width": 6, "height": 6},
    "SugarscapeG1mt": {"initial_population": 10},
    "VirusOnNetwork": {"num_nodes": 8},
    "WolfSheep": {"width": 6, "height": 6},
}


@pytest.mark.filterwarnings("ignore")  # some examples warn on their own
@pytest.mark.parametrize("name", examples.__all__)
def test_every_example_of_mesa_can_be_swept_and_replayed(name: str) -> None:
    result = sweep(
        getattr(examples, name), {**SMALL.get(name, {}), "max_steps": 3}, record=("steps", "parties")
    )
    assert set(result.counts) == {"ok"}
    assert result.runs["steps"].eq(3).all()
    found = result.replay(0).outcome()
    assert {each: str(result.runs[each][0]) for each in found} == {each: str(found[each]) for each in found}


def test_settings_reach_the_constructor_or_the_scenario_of_mesa() -> None:
    result = sweep(examples.BoltzmannWealth, {"n": [5, 10], "max_steps": 1})
    assert [len(result.replay(run).mesa_model.agents) for run in (0, 1)] == [5, 10]


def test_the_browser_shows_the_reporters() -> None:
    model = MesaModel.of(Walk)(start=0, rng=1, record=("steps", "parties")).run()
    assert [view.title for view in fitting(model)] == ["Agents", "Step by step"]


def test_worker_processes_receive_the_class_that_the_user_wrote() -> None:
    job = Job(MesaModel.of(examples.Schelling), ("steps",))
    assert pickle.loads(cloudpickle.dumps(job)) == job


def run(capsys: pytest.CaptureFixture[str], *words: str) -> str:
    with pytest.raises(SystemExit) as end:
        main([*words])
    told = capsys.readouterr()
    assert not end.value.code, told.err
    return told.out


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_commands_work_for_a_model_in_a_file(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    source = (
        "import mesa\n" + Path(__file__).read_text().partition("\n\n\n")[2].partition("class Careless")[0]
    )
    (tmp_path / "walk.py").write_text(f"from typing import Any\n{source}")
    name, out = f"{tmp_path}/walk.py:Walk", str(tmp_path / "out")
    told = run(capsys, "sweep", name, "--set", "start=0,1", "--replicates", "2", "--out", out)
    assert "4 ok" in told
    assert "note" not in told
    alone = sweep(Walk, {"start": [0, 1]}, replicates=2).runs
    assert [*Result.open(out).runs["height"]] == [*alone["height"]]
    (tmp_path / "out" / "runs-00000.parquet").unlink()
    del sys.modules[type(Result.open(out).replay(0)).__module__]  # as in a new process
    assert resume(out).counts == {"ok": 4}
    assert "height" in run(capsys, "replay", out, "1")
    assert "report" in run(capsys, "plot", out)


def test_a_sweep_says_that_a_model_collects_nothing(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    settings = ["--set", "population_size=3", "max_steps=1", "--out", str(tmp_path / "out")]
    told = run(capsys, "sweep", "mesa.examples:BoidFlockers", *settings)
    assert "note     BoidFlockers has no DataCollector, so the results have only" in told


def made_elsewhere() -> Any:
    return mesa.DataCollector({"one": lambda model: 1}, tables={})


def test_a_note_says_which_data_is_missing() -> None:
    class Silent(mesa.Model):  # type: ignore[misc]
        pass

    class Listing(mesa.Model):  # type: ignore[misc]
        def __init__(self) -> None:
            super().__init__()
            self.notes = mesa.DataCollector({"one": lambda model: 1}, tables={"deaths": ["age"]})

    class Asking(mesa.Model):  # type: ignore[misc]
        def __init__(self) -> None:
            super().__init__()
            self.notes = made_elsewhere()

    assert "Silent has no DataCollector" in MesaModel.of(Silent).note_on(["steps"])
    assert "do not contain the tables" in MesaModel.of(Listing).note_on(["steps"])
    assert "do not contain the tables" in MesaModel.of(Asking).note_on(["steps"])
    assert not MesaModel.of(Listing).note_on(["tables"])
    assert not MesaModel.of(Walk).note_on(["steps"])


class Lucky(mesa.Model):
    """A model that draws one number."""

    def __init__(self, rng: int | None = None) -> None:
        super().__init__(rng=rng)
        self.drawn = self.rng.random()
        self.datacollector = mesa.DataCollector({"luck": lambda model: model.drawn})
        self.datacollector.collect(self)

    def step(self) -> None:
        self.datacollector.collect(self)


def test_the_constructor_gets_the_seeds_of_the_user() -> None:
    runs = sweep(Lucky, {"model_seed": [42, 7], "max_steps": 1}, progress=False).runs
    assert runs["luck"].tolist() == [Lucky(rng=seed).drawn for seed in (42, 7)]
    assert runs["model_seed"].tolist() == [42, 7]
