"""Whatever rebuilds a sweep from its folder gets the levels that the user typed."""

import json
import runpy
import subprocess
import sys
import tomllib
import zipfile
from collections import namedtuple
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from accord import InputError, Result, resume, sweep
from accord.__main__ import app
from accord.analysis.browser.reopening import reopened
from accord.analysis.reports.repeat_commands import _format_sweep_call, _has_literal_arguments
from accord.analysis.runs.rebuilding import rebuild_model
from accord.core.errors import SettingWarning
from accord.experiments import bundle, merge, read_study
from accord.experiments.recording.store import Store
from accord.experiments.storage.manifest import read_manifest_and_layout, write_manifest
from accord.models import Market
from accord.models.catalogue import models
from accord.models.networks.topologies.grid import Grid
from accord.models.networks.topologies.ring import Ring
from typer.testing import CliRunner

MARKET = {"network": "ring(n=20)", "traitors": [0, 4], "conduct": "breach", "periods": 1}
HUBS = {"network": "complete-bipartite(a=5)", "network.n": 40, "traitors": [0, 2], "max_steps": 5}
CORE_SWEEPS = {
    "market": (MARKET, 20, 20),
    "averaging": (HUBS, 40, 175),
    "negotiation": ({"network": "grid(rows=10)", "network.n": 20, "deadline": [3, 4]}, 20, 28),
    "price-ledger": ({"network": "grid(rows=10)", "network.n": 30, "traitors": [0, 1]}, 30, 47),
    "generals": ({"network": "complete-bipartite(a=5)", "network.n": 7, "traitors": [0, 1], "f": 0}, 7, 10),
    "servers": ({"network": "complete-bipartite(a=5)", "network.n": 7, "commands": [1, 2]}, 7, 10),
}
CORRIDOR = """
from collections import namedtuple
from enum import Enum, IntEnum, IntFlag, StrEnum

import accord
import mesa

Place = namedtuple("Place", "x y")
Speed = IntEnum("Speed", "SLOW FAST")
Exit = IntFlag("Exit", "LEFT RIGHT")


class Mood(StrEnum):
    CALM = "calm"


class Shape(Enum):
    ROUND = (1, 2)


class Metres(float):
    pass


class Corridor(mesa.Model):
    def __init__(self, door=None, rng=None):
        super().__init__(rng=rng)
        self.door = door
        self.datacollector = mesa.DataCollector({"seen": lambda model: f"{type(door).__name__} {door!r}"})

    def step(self):
        self.running = False
        self.datacollector.collect(self)


class Walker(accord.Negotiator):
    def __init__(self, model, door=(9, 0)):
        super().__init__(model)
        self.door = door

    def step(self):
        self.opinion = float(self.door == (3, 0))


class Faint(accord.Negotiator):
    def step(self):
        raise ValueError("no opinion")


class Hermit(accord.Negotiator):
    def step(self):
        for neighbour in list(self.neighbours):
            self.model.rewire(self, neighbour, None)


class Hermits(accord.Society):
    def __init__(self, **settings):
        super().__init__(Hermit, **settings)


class Circle(accord.models.Topology):
    n: int = 20
    chords: list = []

    @property
    def size(self):
        return self.n, self.n

    def build(self, rng=None):
        chord = [(0, 4)] if (0, 4) in self.chords else []
        links = [*zip(range(self.n), [*range(1, self.n), 0]), *chord]
        return accord.models.Network.from_edges(self.n, *zip(*links))
"""


@pytest.fixture(autouse=True)
def _in_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def corridor(tmp_path, monkeypatch):
    (tmp_path / "corridor.py").write_text(CORRIDOR)
    monkeypatch.syspath_prepend(tmp_path)
    yield __import__("corridor")
    sys.modules.pop("corridor", None)


def sweep_half(model, factors, **options):
    """Leave the folder "half" with the first half of the runs."""
    sweep(model, factors, out="half", part="1/2", **options)
    return merge("half")


def read_results(result):
    return result.runs.drop(columns=["seconds", "results_folder"], errors="ignore")


@pytest.mark.heavy_except("price-ledger-1")
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("model", CORE_SWEEPS)
@pytest.mark.usefixtures("copied_workers")
def test_an_interrupted_sweep_ends_like_an_uninterrupted_one(model, workers, monkeypatch):
    factors, nodes, edges = CORE_SWEEPS[model]
    whole = sweep(model, factors, replicates=2, seed=1)

    append = Store.append

    def press_ctrl_c(store, packet):
        if store.done.any():
            raise KeyboardInterrupt
        append(store, packet)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):  # noqa: PT012
        patch.setattr(Store, "append", press_ctrl_c)
        sweep(model, factors, replicates=2, seed=1, workers=workers, out="folder")
    assert 0 < len(Result.open("folder").runs) < 4

    resumed = resume("folder", workers=workers)
    assert resumed.runs[["status", "nodes", "edges"]].to_numpy().tolist() == [["ok", nodes, edges]] * 4
    pd.testing.assert_frame_equal(read_results(resumed), read_results(whole))
    pd.testing.assert_frame_equal(resumed.steps, whole.steps)


@pytest.mark.heavy
def test_all_readers_of_a_folder_get_the_typed_network():
    sweep("market", MARKET, replicates=2, seed=1, out="folder")
    result = Result.open("folder")
    assert result.runs["network"].unique().tolist() == ["ring"]

    assert result.replay(3).network.n == 20
    assert rebuild_model(result.runs.iloc[3].to_dict()).network.n == 20
    assert len(result.to_pandas("nodes")) == 4 * 20
    assert reopened(result, 3, models).scenario(Market).network.n == 20
    assert "'network': ['ring(n=20)']" in _format_sweep_call(result)
    assert "'conduct': ['breach']" in _format_sweep_call(result)

    bundle("folder", "archive.zip")
    with zipfile.ZipFile("archive.zip") as archive:
        archive.extractall("archive")
    study = next(Path("archive").rglob("study.toml"))
    assert read_study(study).factors["network"] == ["ring(n=20)"]
    assert Result.open(study.parent).replay(3).network.n == 20


@pytest.mark.heavy
def test_the_figures_of_an_unfinished_sweep_say_what_is_missing(blank_figures, no_suggestions):
    sweep_half("market", MARKET, replicates=4).report()
    lines = Path("half/report.md").read_text().splitlines()
    caption = next(line for line in lines if line.startswith("**Allocative efficiency**"))
    assert "The sweep is unfinished: it lacks 4 of its 8 runs." in caption


@pytest.mark.heavy
def test_robustness_is_the_same_after_reopening():
    result = sweep("market", MARKET, replicates=3, seed=1, out="folder")
    tables = [
        same.robustness("efficiency", shouts=[50]).to_string() for same in (result, Result.open("folder"))
    ]
    assert tables[0] == tables[1]


@pytest.mark.parametrize(
    "subject", [["folder"], ["market", "--set", "network=ring(n=20)", "--out", "folder"]]
)
def test_the_description_has_the_typed_network(subject):
    sweep("market", MARKET, out="folder")
    assert CliRunner().invoke(app, ["odd", *subject]).exit_code == 0
    text = Path("folder/odd.md").read_text()
    assert "buyers=10" in text
    assert "n=22" not in text


def test_a_typed_default_adds_no_column_if_the_label_gives_the_same_runs():
    for network in ("ring(n=20)", "torus(rows=10, columns=10)", "watts-strogatz(k=4)"):
        assert "results_folder" not in sweep("averaging", network=network, max_steps=1).runs


def test_a_dotted_factor_still_overrules_the_default_in_an_object():
    sweep_half("averaging", {"network": Ring(n=20), "network.n": [5, 6], "max_steps": 1})
    assert resume("half").runs["nodes"].tolist() == [5, 6]


def test_a_condition_keeps_its_points():
    factors = {"network": [Grid(rows=10), "ring"], "network.n": [20, 30], "max_steps": 1}
    sweep_half("averaging", factors, where="network == 'grid'")
    assert resume("half").runs["edges"].tolist() == [28, 47]


def test_paired_levels_with_one_label_stay_apart():
    factors = {"network": ["complete-bipartite", "complete-bipartite(a=5)"], "network.n": 40, "max_steps": 1}
    with pytest.warns(SettingWarning, match="two levels with the label complete-bipartite"):
        sweep_half("averaging", factors, design="paired")
    with pytest.warns(SettingWarning, match="two levels"):
        assert resume("half").runs["edges"].tolist() == [400, 175]


def test_a_market_without_a_network_grows_beside_a_typed_one():
    for replicates in (1, 2):
        result = sweep("market", network=[None, "ring(n=20)"], periods=1, replicates=replicates, out="folder")
    assert result.runs["nodes"].tolist() == [22, 22, 20, 20]


@pytest.mark.parametrize(
    "networks", [("torus(rows=10)", "torus"), ("shuffled(of=torus)", "shuffled(of=torus(rows=10))")]
)
def test_another_form_of_a_network_is_another_sweep(networks):
    first, second = ({"network": network, "network.n": 40, "max_steps": 1} for network in networks)
    sweep("averaging", first, out="folder")
    with pytest.raises(InputError, match="contains another sweep: network was"):
        sweep("averaging", second, replicates=2, out="folder")

    sweep("averaging", second, out="folder", overwrite=True)
    assert Path("folder.old-1").is_dir()


def test_another_form_continues_a_folder_if_it_gives_the_same_runs():
    sweep("averaging", {"network": "grid", "network.n": [100], "max_steps": 1}, out="folder")
    sweep("averaging", {"network": "grid(rows=10)", "network.n": [100, 20], "max_steps": 1}, out="folder")
    assert str(Result.open("folder").replay(1).scenario.network) == "grid(columns=2)"


def test_parts_with_other_forms_are_merged_with_a_warning():
    sweep("averaging", HUBS, out="folder", part="1/2")
    sweep("averaging", {**HUBS, "network": "complete-bipartite"}, out="folder", part="2/2")
    with pytest.warns(SettingWarning, match="got network in different forms"):
        merge("folder")
    with pytest.raises(InputError, match="had 40 nodes and 400 links"):
        resume("folder")


@pytest.mark.parametrize(
    ("model", "factors"),
    [
        ("dispatch", {"network": "ring", "events": "link-fails(at=2, between=[0, 1])"}),
        ("averaging", {"network": "adaptive(of=grid)", "network.n": 12, "max_steps": 5}),
        ("averaging", {"network": "erdos-renyi(directed=true)", "initial": [[0.5] * 12], "max_steps": 1}),
        ("market", {"network": "erdos-renyi(n=14, p=0.2, connected=giant, seed=1)", "periods": 1}),
        ("corridor.py:Hermits", {"network": "grid", "network.n": 6, "max_steps": 2}),
        ("averaging", {"network": "grid", "network.n": 6, "rule": "corridor.py:Faint"}),
    ],
)
def test_other_correct_folders_grow(model, factors, corridor):
    for replicates in (2, 3):
        runs = sweep(model, factors, replicates=replicates, out="folder").runs
    assert runs["status"].tolist() == ["failed" if "rule" in factors else "ok"] * 3


def test_a_mesa_model_gets_the_types_of_its_levels(corridor):
    doors = [
        (9, 0),
        [3, 0],
        tuple(np.array([4, 1])),
        [(1, 2), (3, (4,))],
        {"name": "north", "at": (3, 0), 5: ()},
        corridor.Place(7, (1, 2)),
        corridor.Speed.FAST,
        corridor.Exit.LEFT | corridor.Exit.RIGHT,
        corridor.Mood.CALM,
        corridor.Shape.ROUND,
        [corridor.Speed.SLOW, corridor.Place(0, 1)],
    ]
    seen = [f"{type(door).__name__} {door!r}" for door in doors]
    sweep(corridor.Corridor, door=doors, out="folder")
    result = Result.open("folder")
    assert result.runs["seen"].tolist() == seen
    assert [repr(rebuild_model(row).scenario.door) for row in result.runs.to_dict("records")] == [
        *map(repr, doors)
    ]
    assert [repr(result.replay(run).mesa_model.door) for run in range(len(doors))] == [*map(repr, doors)]

    for shard in Path("folder").glob("*.parquet"):
        shard.unlink()
    del sys.modules["corridor"]  # as in a new process
    assert resume("folder").runs["seen"].tolist() == seen


@pytest.mark.heavy
def test_an_address_and_an_archive_never_turn_a_tuple_into_a_list(corridor):
    result = sweep("corridor.py:Corridor", door=[(3, 0)], out="folder")
    model = result._plan.model
    assert reopened(Result.open("folder"), 0, {"corridor": model}).scenario(model).door == (3, 0)

    bundle("folder", "archive.zip")
    with zipfile.ZipFile("archive.zip") as archive:
        assert not any(name.endswith("study.toml") for name in archive.namelist())


@pytest.mark.heavy
@pytest.mark.parametrize("door", [{"name": "gate", "width": 3}, [{"name": "gate"}, {"name": "hatch"}]])
def test_a_dict_with_a_name_stays_a_dict_in_a_study_and_a_report(door, corridor):
    result = sweep("corridor.py:Corridor", door=[door], out="folder")
    assert result.runs["seen"].tolist() == [f"{type(door).__name__} {door!r}"]
    assert f"'door': [{door!r}]" in _format_sweep_call(result)

    bundle("folder", "archive.zip")
    with zipfile.ZipFile("archive.zip") as archive:
        (name,) = (name for name in archive.namelist() if name.endswith("study.toml"))
        assert tomllib.loads(archive.read(name).decode())["factors"]["door"] == [door]


def test_a_class_of_agents_gets_its_tuple(corridor):
    factors = {"rule": "corridor.py:Walker", "rule.door": [(9, 0), (3, 0)], "max_steps": 1, "network": "ring"}
    sweep_half("averaging", factors)
    assert resume("half").runs["final_mean"].tolist() == [0, 1]

    rules = ["corridor.py:Walker(door=(1, 0))", "corridor.py:Walker(door=(3, 0))"]
    sweep("averaging", rule=rules, max_steps=1, network="ring", out="folder", part="1/2")
    merge("folder")
    assert resume("folder").runs["final_mean"].tolist() == [0, 1]


def test_a_topology_of_the_user_keeps_its_typed_size(corridor):
    sweep_half("market", {**MARKET, "network": corridor.Circle(n=20)})
    assert resume("half").runs["nodes"].tolist() == [20, 20]


def test_a_part_of_the_user_keeps_the_tuples_in_its_list(corridor):
    network = corridor.Circle(n=8, chords=[(0, 4)])
    sweep_half("averaging", {"network": network, "max_steps": [1, 2]})
    assert resume("half").runs["edges"].tolist() == [9, 9]


def test_the_call_in_a_report_is_python(corridor):
    assert "'rule': ['median']" in _format_sweep_call(sweep("averaging", rule="median", max_steps=1))
    factors = {"rule": corridor.Walker, "network": "ring", "max_steps": 1}
    assert "[(3, float('inf'))]" in _format_sweep_call(
        sweep("averaging", factors | {"rule.door": [(3, np.inf)]})
    )
    assert not _has_literal_arguments(sweep("averaging", factors | {"rule.door": [corridor.Speed.FAST]}))


def test_a_value_without_its_class_is_plain_after_a_warning(corridor):
    place = namedtuple("Hidden", "x y")
    place.__qualname__ = "test.<locals>.Hidden"
    doors = [(9, 0), corridor.Metres(1.5), 7, place(3, 0)]
    sweep_half(corridor.Corridor, {"door": doors})
    with pytest.warns(SettingWarning) as caught:
        result = resume("half")
    assert result.runs["seen"].tolist()[2:] == ["int 7", "tuple (3, 0)"]
    messages = " ".join(str(warning.message) for warning in caught)
    assert "door: the runs get (3, 0) in place of your Hidden" in messages
    assert "door: the runs get 1.5 in place of your Metres" in messages

    with pytest.warns(SettingWarning, match="in place of your Hidden"):
        rebuild_model(result.runs.iloc[3].to_dict())


def test_the_classes_of_a_script_come_back_if_the_user_names_a_file(corridor, monkeypatch):
    script = "from collections import namedtuple\nSpot = namedtuple('Spot', 'x y')\n"
    Path("spots.py").write_text(script)
    spot = runpy.run_path("spots.py", run_name="__main__")["Spot"]
    sweep_half(corridor.Corridor, {"door": [spot(9, 0), spot(3, 0)]})
    with pytest.warns(SettingWarning, match="in place of your Spot.*give code="):
        Result.open("half").replay(1)
    assert Result.open("half", code="spots.py").replay(1).mesa_model.door.x == 3


@pytest.mark.heavy
def test_the_enum_of_a_script_comes_back_from_its_file():
    start = (
        "accord.sweep(Corridor, door=[Shape.ROUND, [Shape.ROUND]], out='half', part='1/2', progress=False)"
    )
    Path("script.py").write_text(f"{CORRIDOR}\nif __name__ == '__main__':\n    {start}\n")
    subprocess.run([sys.executable, "script.py"], check=True)
    merge("half")
    runs = resume("half", code="script.py").runs
    assert runs["seen"].tolist() == ["Shape <Shape.ROUND: (1, 2)>", "list [<Shape.ROUND: (1, 2)>]"]


def test_a_list_in_place_of_a_tuple_continues_with_a_warning(corridor):
    sweep(corridor.Corridor, door=[(9, 0)], out="folder")
    with pytest.warns(SettingWarning) as caught:
        sweep(corridor.Corridor, door=[[9, 0]], replicates=2, out="folder")
    assert "door=[9, 0] now has another type" in str(caught[0].message)


def test_a_folder_cannot_call_a_function(corridor, capfd):
    sweep(corridor.Corridor, door=[(9, 0)], out="folder")
    manifest, _ = read_manifest_and_layout(Path("folder"))
    manifest["plan"]["typed"]["door"] = [
        {"class": "builtins.print", "recipe": "value", "value": 1, "plain": [9, 0]}
    ]
    write_manifest(Path("folder"), json.loads(json.dumps(manifest)))
    with pytest.warns(SettingWarning, match="in place of your print"):
        Result.open("folder").replay(0)
    assert not capfd.readouterr().out


def test_a_condition_compares_a_tuple_as_the_frame_shows_it(corridor):
    doors = [(9, 0), (3, 0)]
    assert sweep(corridor.Corridor, door=doors, where="door != '[9, 0]'").runs["door"].tolist() == ["[3, 0]"]
    with pytest.raises(InputError, match=r"write '\[9, 0\]'"):
        sweep(corridor.Corridor, door=doors, where="door != '(9, 0)'")
