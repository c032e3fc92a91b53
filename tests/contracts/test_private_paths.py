"""No table, caption, figure, report, film, run file or archive shows the folder with the user's files."""

import gzip
import re
import sys
from base64 import b64decode
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pyarrow.parquet as pq
import pytest
from accord.__main__ import app
from accord.analysis.runs.rebuilding import rebuild_model
from accord.experiments import Result, bundle, read_run, sweep, write_run
from accord.experiments.user_code.file_paths import shorten_absolute_paths, without_folders
from accord.models import Generals
from accord.models.catalogue import models
from typer.testing import CliRunner

from ..experiments.user_code.test_own_parts import RULE, forget

SECRET = "Secret"
TOWN = """
from pathlib import Path
import mesa

class Town(mesa.Model):
    def __init__(self, tax=1, data="", fallback={default!r}, rng=None):
        super().__init__(rng=rng)
        self.lines = len(Path(data if tax < 3 else data + ".lost").read_text().splitlines())
        self.datacollector = mesa.DataCollector({{"wealth": lambda model: tax + model.random.random()}})
        self.datacollector.collect(self)
"""
INPUTS = {
    "links.csv": "source,target\nA,B\nB,C\nC,D\nA,C\nA,D\nB,D\n",
    "ring.csv": "source,target\nA,B\nB,C\nC,D\nA,D\n",
    "people.csv": "name,opinion\nA,0.1\nB,0.3\nC,0.55\nD,0.8\n",
    "values.csv": "trader,side,value\nA,buyer,5\nB,buyer,4\nC,seller,1\nD,seller,2\n",
    "observed.csv": "group,wealth\n1,1.4\n2,1.6\n3,1.2\n",
    "mine.py": RULE,
}
OPINIONS = "network=~/links.csv parties=~/people.csv initial=attribute(name=opinion) rule=~/mine.py:Midrange"
TOWN_RUNS = "~/town.py:Town data=~/links.csv max_steps=1"
SEARCH = "--budget 4 --replicates 2 --checks 2"
COMMANDS = {
    "sweep": [
        f"sweep averaging {OPINIONS} traitors=0,1 max_steps=5 --replicates 2 --out ~/out/a",
        "plot ~/out/a",
        "odd ~/out/a",
    ],
    "own model": [
        f"sweep {TOWN_RUNS} tax=1,2,3 --replicates 2 --out ~/out/a",
        "plot ~/out/a",
        "odd ~/out/a",
        "odd ~/town.py:Town --out ~/out/odd",
    ],
    "shrink": [
        "sweep generals network=~/links.csv protocol=bracha(echo=2,amplify=2,deliver=2) traitors=1 placement=first "
        "conduct=equivocating channel=uniform(low=0,high=10) --replicates 4 --seed 1 --out ~/out/a",
        "shrink ~/out/a 3",
        "replay ~/out/a/shrunk/3.json --out ~/out/chart.svg",
    ],
    "attack": [
        f"attack averaging {OPINIONS} traitors=1 max_steps=5 --response final_mean {SEARCH} --out ~/out/a"
    ],
    "incentives": [f"incentives market valuation=~/values.csv periods=1 {SEARCH} --out ~/out/a"],
    "threshold": [
        f"threshold {TOWN_RUNS} tax=0,1,2 --factor tax --response wealth>1.5 --target 0.5 --out ~/out/a"
    ],
    "sensitivity": [f"sensitivity {TOWN_RUNS} tax=1.0..2.0 --response wealth --method morris --out ~/out/a"],
    "fit": [f"fit {TOWN_RUNS} tax=0.0..2.0 --data ~/observed.csv --runs 100 --out ~/out/a"],
}
"""Commands that write the results ~/out/a. The sign ~ stands for the user's folder."""


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Return the user's folder. Its name has a blank and brackets, at which a search for paths could stop."""
    home = tmp_path / f"my {SECRET} (2024)" / f"{SECRET} study"
    home.mkdir(parents=True)
    for name, content in INPUTS.items():
        (home / name).write_text(content)
    (home / "town.py").write_text(TOWN.format(default=str(home / "people.csv")))
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    yield home
    forget()


def list_leaks(name: str, content: bytes) -> list[str]:
    """Return the name of a file, or those of the files in an archive, if they show the user's folder."""
    if name.endswith(".zip"):
        archive = ZipFile(BytesIO(content))
        members = [
            member for member in archive.namelist() if not member.endswith(".py")
        ]  # the user's own words
        return [leak for member in members for leak in list_leaks(f"{name}/{member}", archive.read(member))]
    if name.endswith(".parquet"):
        content = str(pq.read_table(BytesIO(content)).to_pylist()).encode()
    return [name] if SECRET.encode() in content else []


def is_published(file: Path) -> bool:
    """Return False for the files with which a folder continues on this machine. Archives have cleaned copies."""
    is_own_state = file.name.endswith(("manifest.json", "search.json", ".parquet", ".py"))
    return file.is_file() and not is_own_state


@pytest.mark.heavy_except("own model")
@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
@pytest.mark.parametrize("name", COMMANDS)
def test_the_files_of_commands(name: str, home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for command in [*COMMANDS[name], "bundle ~/out/a"]:
        words = [word.replace("~", str(home)) for word in command.split()]
        monkeypatch.setattr(sys, "argv", ["accord", *words])  # reports show the command
        outcome = CliRunner().invoke(app, words)
        has_failed_runs = name == "own model" and words[0] == "sweep"
        assert outcome.exit_code == int(has_failed_runs), (outcome.output, outcome.exception)

    files = list(filter(is_published, (home / "out").rglob("*")))
    assert len(files) > 3
    assert [leak for file in files for leak in list_leaks(file.name, file.read_bytes())] == []


@pytest.mark.heavy_except("own model")
@pytest.mark.parametrize("name", ["own model", "averaging"])
@pytest.mark.filterwarnings("ignore:Town stopped collecting data")
def test_the_tables_and_figures_of_a_result(name: str, home: Path) -> None:
    paths = [str(home / "links.csv"), home / "ring.csv"]
    model, factor, column = (name, "network", "steps")
    if name == "own model":
        model, factor, column = f"{home}/town.py:Town", "data", "wealth"
    result = sweep(model, {factor: paths, "max_steps": 20}, replicates=3, seed=1, out=home / "out")
    baseline = {factor: result.runs[factor][0]}
    figure = result.plot()
    picture = BytesIO()
    figure.savefig(picture, format="svg")

    tables = [result.latex(column), result.latex(column, against=baseline), result._repr_html_()]
    tables += [str(result.summary(column)), str(result.summary(column, against=baseline))]
    for text in [*tables, picture.getvalue().decode()]:
        assert "ring" in text
        assert SECRET not in text


@pytest.mark.heavy
def test_the_tables_of_tolerance_and_robustness(home: Path) -> None:
    factors = {"network": [str(home / "links.csv"), str(home / "ring.csv")], "traitors": [0, 1]}
    tolerance = sweep("generals", factors, relay=True, conduct="byzantine", replicates=2).tolerance()
    market = sweep("market", factors, valuation=str(home / "values.csv"), periods=1, replicates=3)
    texts = [str(tolerance), tolerance.latex(), str(market.robustness("efficiency"))]
    for text in [*texts, market.replay(0)._repr_html_()]:
        assert "links" in text
        assert SECRET not in text


def test_a_model_still_gets_the_whole_path_when_a_report_rebuilds_its_run(home: Path) -> None:
    factors = {"data": [str(home / "links.csv"), str(home / "ring.csv")], "max_steps": 1}
    sweep(f"{home}/town.py:Town", factors, out=home / "out")
    rows = Result.open(home / "out").without_absolute_paths().runs.to_dict("records")
    assert [row["data"] for row in rows] == ["links.csv", "ring.csv"]
    assert [rebuild_model(row).mesa_model.lines for row in rows] == [7, 5]


def test_readers_of_an_archive_supply_the_file_of_a_model(
    home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (home / "town.py").write_text(TOWN.format(default=""))
    sweep(f"{home}/town.py:Town", {"data": str(home / "ring.csv"), "max_steps": 1}, out=home / "out")
    ZipFile(bundle(home / "out")).extractall("reader")
    monkeypatch.chdir("reader/out")
    (home / "ring.csv").rename("ring.csv")
    (model,) = Path().glob("files/*/town.py")
    assert Result.open(".").replay(0, f"{model}:Town").mesa_model.lines == 5


def test_a_run_file_far_from_its_inputs(home: Path) -> None:
    file = write_run(Generals(network=str(home / "links.csv"), rng=1).run(), "run.json")
    assert SECRET not in file.read_text()
    assert read_run(file).network.m == 6


@pytest.mark.heavy
def test_a_film(home: Path) -> None:
    pytest.importorskip("solara")
    from accord.analysis.browser.address import Address
    from accord.analysis.browser.film import film
    from accord.analysis.browser.playback import Playback

    address = Address("averaging", {"network": str(home / "ring.csv"), "max_steps": "2"})
    page = film(Playback(models["averaging"], address))
    (charts,) = re.findall(rb'const packed = "([^"]*)"', page)
    assert b"ring.csv" in page
    assert SECRET.encode() not in page + gzip.decompress(b64decode(charts))


def test_a_sentence_loses_folders_with_any_names(home: Path) -> None:
    sentence = "data={}a.csv, and ({}b.csv) in 1/2 of https://doi.org/10.1/2"
    assert without_folders(sentence.format(f"{home}/", f"{home}/lost/")) == sentence.format("", "")


def test_short_names_differ_from_each_other_and_from_other_levels(tmp_path: Path) -> None:
    paths = [f"{tmp_path.anchor}{path}" for path in ("a/x.csv", "b/a/x.csv", "c/d/y.csv", "c/d/z.csv")]
    names = shorten_absolute_paths(paths, taken={"y.csv"})
    assert list(names.values()) == ["a/x.csv", "b/a/x.csv", "d/y.csv", "z.csv"]
