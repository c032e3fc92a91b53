"""A class that a sweep gets as an object also works in resume, the browser and archives."""

import json
import re
import shlex
import sys
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from shutil import rmtree
from types import ModuleType
from typing import Any
from zipfile import ZipFile

import networkx as nx
import pytest
from accord import Result, named, sweep
from accord.__main__ import main
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.python_line import write_python
from accord.analysis.browser.reopening import reopened
from accord.analysis.browser.small_sweep import SmallSweep
from accord.core.errors import InputError
from accord.core.user_classes import OWN
from accord.experiments import bundle, compare, read_run, resume, write_run
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.experiments.recording.store import Store
from accord.experiments.user_code.loading import load_model
from accord.experiments.user_code.own_modules import FINDER
from accord.models.catalogue import models

TUTORIAL = (Path(__file__).parents[2] / "docs" / "tutorial.md").read_text(encoding="utf-8")
CLASSES = "import accord\n" + next(
    block for block in re.findall(r"```python\n(.*?)```", TUTORIAL, re.S) if "class Cautious" in block
)
OTHERS = """
import accord, mesa, networkx

class Median(accord.agents.Rule):  # accord has a rule with this name, too
    pull: float = 0.2

    def __call__(self, own, heard, weights):
        return own * self.pull

class Hasty(accord.Server):
    def step(self):
        if self.decision is None:
            self.decide(self.opinion)

def tree(seed):
    return networkx.barabasi_albert_graph(7, 1, seed=seed)

class Saver(mesa.Agent):
    rate = 3

class Town(mesa.Model):
    def __init__(self, kind=None, size=2, rng=None):
        super().__init__(rng=rng)
        self.wealth = size * (kind is Saver and kind.rate) + self.random.random()
        self.datacollector = mesa.DataCollector({"wealth": "wealth"})

    def step(self):
        self.datacollector.collect(self)
        self.running = False
"""
SOCIETY = """
class Village(accord.Society):
    def step(self):
        ledger = self.spread(50, witnesses=list(self.at)[:5], mechanism=Cautious, prices=(0, 100))
        for agent in self.at:
            agent.gain += (ledger[agent] or 1) * self.random.random()
"""


def forget_code() -> None:
    """Forget the user's files, as a new process would."""
    for name in [name for name in sys.modules if name.partition(".")[0] in ("mine", "lab", "job")]:
        del sys.modules[name]
    OWN.clear()
    FINDER.folders.clear()
    FINDER.renamed.clear()


@pytest.fixture(autouse=True)
def author(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    (tmp_path / "author").mkdir()
    monkeypatch.chdir(tmp_path / "author")
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "author" / "config"))
    monkeypatch.setattr(FINDER, "folders", {})
    monkeypatch.setattr(FINDER, "renamed", {})
    before = dict(OWN)
    forget_code()
    yield
    forget_code()
    OWN.update(before)


def import_code(code: str, module: str = "mine") -> Any:
    Path(f"{module.replace('.', '/')}.py").write_text(code)
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(Path.cwd())
        return import_module(module)


def run_as_main(code: str, file: str | None) -> None:
    module = ModuleType("__main__")
    if file:
        Path(file).write_text(code)
        module.__file__ = str(Path(file).resolve())
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(sys.modules, "__main__", module)
        exec(code, vars(module))


def run_command(line: str) -> None:
    forget_code()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "argv", shlex.split(line))
        try:
            main()
        except SystemExit as end:
            if end.code:
                pytest.fail(f"{line} ended with {end.code}")


def send_to_reader(monkeypatch: pytest.MonkeyPatch, all_columns: bool = False) -> None:
    home = Path.cwd()
    with ZipFile(bundle("runs", all_columns=all_columns)) as archive:
        archive.extractall("../reader")
    monkeypatch.chdir("../reader/runs")
    assert str(home) not in Path("manifest.json").read_text()
    rmtree(home)
    forget_code()


def follow_readme(*, plot: bool = False) -> list[str]:
    """Run the commands of an archive, and return their names."""
    study = Path("study.toml")
    if study.exists():
        study.write_text(study.read_text().replace("# model", "model"))
    lines = re.findall(r"^accord .*", Path("README.md").read_text(), re.M)
    for line in lines:
        if plot or "plot" not in line:
            run_command(line)
    return [line.split()[1] for line in lines]


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_tutorial_goes_from_a_sweep_to_a_reader(monkeypatch: pytest.MonkeyPatch) -> None:
    mine = import_code(CLASSES)
    factors = {
        "network": nx.random_partition_graph([10, 10, 10], p_in=0.6, p_out=0.05, seed=1),
        "pairs": 1,
        "traitors": 6,
        "mechanism": named({"Cautious": mine.Cautious, "Quorum of two": "quorum"}),
        "conduct": named({"Crash": "crash(at=0)", "Lie": mine.Discounter}),
    }
    whole = sweep("price-ledger", factors, replicates=2, seed=1)
    assert whole.runs["mechanism"][0] == "cautious"
    append = Store.append

    def append_and_interrupt(store: Store, packet: Any) -> None:
        append(store, packet)
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(Store, "append", append_and_interrupt)
        with pytest.raises(KeyboardInterrupt):
            sweep("price-ledger", factors, replicates=2, seed=1, out="runs")
    assert 0 < len(Result.open("runs").runs) < 8
    run_command("accord resume runs")
    assert compare(whole, "runs").empty

    forget_code()
    line = write_python(Playback(models["price-ledger"], reopened(Result.open("runs"), 3, models)))
    forget_code()
    variables: dict[str, Any] = {}
    exec(line, variables)
    assert variables["model"].outcome()["true_share"] == whole.runs["true_share"][3]

    with pytest.raises(InputError, match="attributes of nodes: block"):  # networkx has added it
        bundle("runs")
    send_to_reader(monkeypatch, all_columns=True)
    assert reopened(Result.open("."), 4, models).settings["conduct"].startswith("crash")
    for attempt in (lambda: reopened(Result.open("."), 3, models), lambda: resume(".")):
        with pytest.raises(InputError, match=r"Cautious, which you have not run.*--code files/\w+/mine.py"):
            attempt()
    assert "mine" not in sys.modules
    assert follow_readme(plot=True) == ["replay", "verify", "plot", "replay", "resume", "run", "compare"]
    assert Result.open(".").replay(3).outcome()["true_share"] == whole.runs["true_share"][3]


@pytest.mark.heavy_except("Town, kind=Saver-script")
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
@pytest.mark.parametrize("place", ["mine", "lab.parts", "script"])
@pytest.mark.parametrize(
    "arguments",
    ["'averaging', rule=[Median(pull=0.3), 'median'], network=tree, max_steps=3", "Town, kind=Saver"],
)
def test_readers_repeat_all_kinds_of_code(
    place: str, arguments: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    call = f"accord.sweep({arguments}, seed=2, out='runs')"
    Path("lab").mkdir()
    Path("lab/__init__.py").touch()
    if place == "script":
        run_as_main(f"{OTHERS}\nif __name__ == '__main__':\n    {call}", "job.py")
    else:
        exec(call, vars(import_code(OTHERS, place)))

    send_to_reader(monkeypatch)
    commands = follow_readme()
    assert {"replay", "resume"} <= {*commands}
    assert ("compare" in commands) == (place == "mine")

    forget_code()
    result = Result.open(".")
    if "Town" in arguments:
        assert 6 < result.replay(0).outcome()["wealth"] < 7
        site = {"town": load_model(result.manifest["classes"][0]["address"])}
        assert ".py:Saver" in reopened(result, 0, site).settings["kind"]
    else:
        assert reopened(result, 0, models).settings["rule"].endswith(".py:Median(pull=0.3)")
        assert reopened(result, 1, models).settings["rule"] == "median"


@pytest.mark.parametrize("file", ["job.py", None])
def test_a_script_or_notebook_needs_a_named_file(file: str | None, caplog: pytest.LogCaptureFixture) -> None:
    run_as_main(f"{OTHERS}\naccord.sweep('averaging', rule=Median, max_steps=3, out='first')", file)
    Path("first").rename("runs")
    bundle("runs")
    assert ("Median was defined in the script" if file else "lacks the code of Median") in caplog.text
    with pytest.raises(InputError, match=r"copy Median .* --code FILE.py"):
        resume("runs")
    if file:
        with pytest.raises(InputError, match="starts a sweep when it is imported"):
            resume("runs", code=file)
    assert not Path("first").exists()

    Path("mine.py").write_text(OTHERS)
    run_command("accord resume runs --code mine.py")


def test_edited_code_does_not_pass_for_the_original() -> None:
    sweep("averaging", rule=import_code(OTHERS).Median, max_steps=3, out="runs")
    forget_code()
    Path("mine.py").write_text(OTHERS.replace("own * self", "own + self"))
    with pytest.raises(InputError, match=r"mine\.py has changed"):
        resume("runs")
    with pytest.raises(InputError, match=r"Median\.__call__ has changed"):
        resume("runs", code="mine.py")
    with pytest.raises(InputError, match="has changed"):
        reopened(Result.open("runs"), 0, models)


def test_a_folder_without_addresses_opens_its_built_in_runs(caplog: pytest.LogCaptureFixture) -> None:
    sweep("averaging", rule=[import_code(OTHERS).Median, "linear"], max_steps=3, out="runs")
    manifest = json.loads(Path("runs/manifest.json").read_text())
    del manifest["classes"], manifest["checksum"]
    Path("runs/manifest.json").write_text(json.dumps(manifest))

    assert reopened(Result.open("runs"), 1, models).model == "averaging"
    with pytest.raises(InputError, match="an object of your own class"):
        reopened(Result.open("runs"), 0, models)
    bundle("runs")
    assert "lacks the code of Median" in caplog.text


def test_classes_of_single_parties_are_found() -> None:
    conduct = {1: import_code(CLASSES).Discounter, 2: "silent"}
    sweep("averaging", conduct=[conduct], max_steps=3, out="runs")
    run_command("accord resume runs")
    assert "mine.py:Discounter" in reopened(Result.open("runs"), 0, models).settings["conduct"]


def test_a_run_file_names_a_given_class() -> None:
    model = models["generals"](protocol=import_code(OTHERS).Hasty, rng=1).run()
    write_run(model, "run.json")
    forget_code()
    assert read_run("run.json").verdict.violated == model.verdict.violated


def test_the_command_of_a_page_names_the_file_of_the_model() -> None:
    Path("lab").mkdir()
    Path("lab/mine.py").write_text(OTHERS)
    playback = Playback(load_model("lab/mine.py:Town"), Address("town"))
    run_command(SmallSweep(playback, {"size": "1,3"}, replicates=1).command)
    assert Result.open(*Path("results").glob("town-*")).runs["size"].tolist() == [1, 3]


def test_the_command_of_a_page_repeats_the_runs_of_a_society() -> None:
    Path("lab").mkdir()
    Path("lab/mine.py").write_text(CLASSES + SOCIETY)
    conduct = import_classes_and_rename_levels("lab/mine.py:Discounter")
    address = Address("village", {"max_steps": "1", "conduct": conduct}, seed=3)
    page = SmallSweep(Playback(load_model("lab/mine.py:Village"), address), {"traitors": "0,3"}, replicates=2)
    list(page.compute())
    shown = [float(text) for cell in ((0,), (1,)) for text in page.texts(cell, "honest_gain")]

    run_command(page.command)
    assert len(set(shown)) == 4
    assert Result.open(*Path("results").glob("village-*")).runs["honest_gain"].tolist() == pytest.approx(
        shown, rel=0.005
    )


@pytest.mark.heavy
@pytest.mark.parametrize("is_text", [False, True])
def test_readers_replay_a_run_with_the_code_of_the_authors(
    is_text: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    mine = import_code(OTHERS)
    rules = ["linear", "mine.py:Median" if is_text else mine.Median]
    sweep("averaging", rule=rules, max_steps=[2, 3], replicates=3, out="runs")
    send_to_reader(monkeypatch)
    assert set(re.findall(r"accord replay \. (\d+)", Path("README.md").read_text())) == {"6"}
