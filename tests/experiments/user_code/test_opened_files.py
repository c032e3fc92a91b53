"""A folder refuses a change of any file that its runs have read, whatever the code calls it, and no other change."""

import os
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from types import ModuleType
from zipfile import ZipFile

import pandas as pd
import pytest
from accord import InputError, Result, resume, sweep
from accord.experiments import bundle, merge, verify
from accord.experiments.folders.opened_files import OpenedFiles

# The code never states the name of a file, so only the runs can show it.
SOURCE = """
import contextlib, functools, glob, importlib.metadata, os, pathlib, shutil, sqlite3, subprocess, sys, tempfile
import accord, mesa, numpy as np, pandas as pd, pyarrow.csv
from concurrent.futures import ThreadPoolExecutor

def read(path):
    return float(pathlib.Path(path).read_text())

@functools.cache
def recall(path):
    return read(path)

@functools.cache
def get_settings():
    return {}

class Shop(mesa.Model):
    def __init__(self, year=0, file='', rng=None):
        super().__init__(rng=rng)
        path = f"data/year-{year}"
        BODY
        self.rate = float(rate)
        self.datacollector = mesa.DataCollector({"rate": "rate"})
        self.datacollector.collect(self)
        self.running = False
"""
FILE = Path("data/year-2")


def write_text(path, rate):
    path.write_text(f"{rate}\n")


def write_parquet(path, rate):
    pd.DataFrame({"rate": [rate]}).to_parquet(path)


def write_data_set(path, rate):
    path.with_suffix(".set").mkdir(exist_ok=True)
    write_parquet(path.with_suffix(".set") / "part", rate)


def write_database(path, rate):
    path.unlink(missing_ok=True)
    with closing(sqlite3.connect(path)) as base:
        base.execute(f"create table t as select {rate}")


def write_path_graph(path, links):
    rows = [f"n{number},n{number + 1}" for number in range(links)]
    path.with_suffix(".csv").write_text("\n".join(["source,target", *rows]))


QUERY = "with contextlib.closing(sqlite3.connect({})) as base: [[rate]] = base.execute('select * from t')"
READERS = {
    "pathlib": ("rate = read(path)", write_text),
    "absolute": ("rate = read(os.path.abspath(path))", write_text),
    "bytes": ("rate = read(path); open(path.encode(), 'r+').close()", write_text),
    "numpy": ("rate = np.loadtxt(path)", write_text),
    "pandas": ("rate = pd.read_csv(path, header=None).iloc[0, 0]", write_text),
    "parquet": ("rate = pd.read_parquet(path).iloc[0, 0]", write_parquet),
    "pyarrow": ("rate = pyarrow.csv.read_csv(path).column_names[0]", write_text),
    "sqlite": (QUERY.format("path"), write_database),
    "sqlite-uri": (QUERY.format("f'file:{path}?mode=ro', uri=True"), write_database),
    "thread": ("with ThreadPoolExecutor() as pool: [rate] = pool.map(np.loadtxt, [path])", write_text),
    "chdir": ("with contextlib.chdir('data'): rate = read(path[5:])", write_text),
    "data set": ("rate = pd.read_parquet(path + '.set').iloc[0, 0]", write_data_set),
    "accord": ("rate = accord.models.networks.network(path + '.csv').m", write_path_graph),
}  # fmt: skip


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    (tmp_path / "project/data").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "project")
    monkeypatch.setitem(sys.modules, "__main__", ModuleType("__main__"))
    write_years(write_text)


def write_years(write):
    for year in (1, 2, 3):
        write(Path(f"data/year-{year}"), year + 2)


def sweep_shop(body="rate = read(path)", **options):
    notebook = sys.modules["__main__"]
    exec(SOURCE.replace("BODY", body), vars(notebook))
    return sweep(notebook.Shop, **{"year": [1, 2], "seed": 1, "out": "out", **options})


@pytest.mark.parametrize("reader", READERS)
def test_a_changed_file_with_a_computed_name_is_named(reader):
    body, write = READERS[reader]
    write_years(write)
    assert sweep_shop(body).runs["rate"].tolist() == [3, 4]
    write(Path("data/year-3"), 8)  # no run has read it
    assert sweep_shop(body, replicates=2).counts == {"ok": 4}

    write(FILE, 9)
    with pytest.raises(
        InputError, match=r"^the file data/year-2(\.csv|\.set/part)? has changed since the first runs in out"
    ):
        sweep_shop(body, replicates=2)
    assert sweep_shop(body, overwrite=True).runs["rate"].tolist() == [3, 9]


@pytest.mark.usefixtures("copied_workers")
@pytest.mark.parametrize("options", [{"workers": 2}, {"time_limit": 600}])
def test_workers_report_their_files(options):
    sweep_shop(**options)
    assert sorted(OpenedFiles(Path("out")).list_inputs()) == ["data/year-1", "data/year-2"]


def test_the_files_of_added_levels_count_and_a_restored_file_continues():
    sweep_shop(year=[1])
    sweep_shop()
    write_text(FILE, 9)
    with pytest.raises(InputError, match="year-2 has changed"):
        resume("out", model=sys.modules["__main__"].Shop)
    FILE.write_bytes(b"4\r\n")  # as git restores it on Windows
    assert sweep_shop(year=[1, 2, 3]).runs["rate"].tolist() == [3, 4, 5]
    assert not verify("out")


def test_a_file_that_disappears_or_appears_is_a_change():
    body = "rate = 0\n        with contextlib.suppress(FileNotFoundError): rate = read(path)"
    sweep_shop(body, year=[2, 7])
    write_text(Path("data/year-7"), 1)
    with pytest.raises(InputError, match="data/year-7 has appeared"):
        sweep_shop(body, year=[2, 7])
    FILE.unlink()
    with pytest.raises(InputError, match="data/year-2 has disappeared"):
        sweep_shop(body, year=[2, 7])


LISTINGS = {
    "glob": ("glob.glob('data/year-?')", "data/year-*"),
    "root_dir": ("glob.iglob('year-[0-9]', root_dir='data')", "data/year-*"),
    "pathlib": ("pathlib.Path('data').glob('year-*')", "data/year-*"),
    "absolute": ("pathlib.Path('data').absolute().glob('year-*')", "data/year-*"),
    "rglob": ("pathlib.Path().rglob('year-*')", "year-*"),
    "listdir": ("os.listdir('data')", "data/*"),
    "iterdir": ("pathlib.Path('data').iterdir()", "data/*"),
    "walk": ("next(os.walk('data'))[2]", "data/*"),
}


@pytest.mark.parametrize("listing", LISTINGS)
def test_a_new_file_in_a_listing_is_a_change(listing):
    call, pattern = LISTINGS[listing]
    body = f"rate = len(list({call}))"
    assert sweep_shop(body).runs["rate"].tolist() == [3, 3]
    Path("figure.png").touch()
    Path("data/.DS_Store" if "year" in pattern else "notes").touch()
    assert not sweep_shop(body, replicates=2).cautions

    write_text(Path("data/year-4"), 6)
    with pytest.raises(InputError, match=r"^the list of the files ") as refusal:
        sweep_shop(body, replicates=2)
    assert f"{pattern} has changed" in str(refusal.value)
    assert sweep_shop(body, overwrite=True).runs["rate"].tolist() == [4, 4]


def test_a_listing_ignores_other_names_and_survives_a_move(tmp_path):
    body = "rate = len(list(pathlib.Path('data').absolute().glob('year-*')))"
    sweep_shop(body)
    Path("data/summary.csv").touch()
    os.chdir(tmp_path)
    os.chdir(shutil.move("project", "survey [2024]"))
    assert sweep_shop(body, replicates=2).counts == {"ok": 4}


def test_the_listings_of_libraries_do_not_count(monkeypatch):
    monkeypatch.syspath_prepend(Path.cwd())
    sweep_shop("rate = len(importlib.metadata.version('mesa'))")
    assert not Path("out/opened-files.jsonl").exists()


def test_the_joined_file_of_an_added_level_counts():
    body = "rate = os.path.getsize(pathlib.Path('data') / file) if os.path.exists('data') else 0"
    sweep_shop(body, file=["year-1"])
    assert sweep_shop(body, file=["year-1", "year-2"]).counts == {"ok": 4}
    write_text(FILE, 99)
    with pytest.raises(InputError, match=r"^the file year-2 has changed"):
        sweep_shop(body, file=["year-1", "year-2"])


def test_failed_runs_can_be_repeated_with_a_corrected_file():
    FILE.write_text("no number")
    assert sweep_shop().counts == {"ok": 1, "failed": 1}
    write_text(FILE, 7)
    with pytest.raises(InputError, match=r"year-2 has changed.*accord resume out --retry failed"):
        sweep_shop()
    assert resume("out", model=sys.modules["__main__"].Shop, retry="failed").runs["rate"].tolist() == [3, 7]
    assert not sweep_shop().cautions


@pytest.mark.parametrize("options", [{"overwrite": True}, {"out": "other"}, {"out": None}])
def test_a_cache_keeps_no_old_file_but_other_caches_stay(options):
    sweep_shop("rate = recall(path) + get_settings().get('extra', 0)")
    notebook = sys.modules["__main__"]
    notebook.get_settings()["extra"] = 100
    write_text(FILE, 9)
    result = sweep(notebook.Shop, year=[1, 2], **{"out": "out", **options})
    assert result.runs["rate"].tolist() == [103, 109]
    assert OpenedFiles(result.folder).list_inputs() == ["data/year-1", "data/year-2"]


def test_a_cached_file_of_a_failed_run_counts_for_the_others():
    sweep_shop("rate = recall('data/year-%d' % (year > 0)) / (year - 1)")
    write_text(Path("data/year-1"), 9)
    with pytest.raises(InputError, match="year-1 has changed"):
        resume("out", model=sys.modules["__main__"].Shop, retry="failed")


@pytest.mark.parametrize("is_level", [False, True])
def test_a_named_file_can_be_corrected_for_failed_runs(is_level):
    FILE.write_text("no number")
    body = "rate = read(file)" if is_level else "rate = read('data/year-2') if year == 2 else 3"
    levels = {"year": 0, "file": ["data/year-1", "data/year-2"]} if is_level else {}
    assert sweep_shop(body, **levels).counts == {"ok": 1, "failed": 1}
    write_text(FILE, 7)
    assert resume("out", model=sys.modules["__main__"].Shop, retry="failed").runs["rate"].tolist() == [3, 7]
    assert sweep_shop(body, **levels, replicates=2).counts == {"ok": 4}


def test_an_output_of_the_script_that_the_model_can_reach_refuses_nothing():
    for replicates in (1, 2, 3):
        result = sweep_shop("rate = len({'table': 'summary.csv'})", replicates=replicates)
        result.runs.to_csv("summary.csv")
    assert result.counts == {"ok": 6}


def test_a_cache_file_of_an_earlier_call_can_be_deleted():
    body = (
        "cache = pathlib.Path(path + '.cache'); cache.exists() or cache.write_text('5'); rate = read(cache)"
    )
    sweep_shop(body, year=[2], max_steps=1)
    sweep_shop(body, year=[2], max_steps=1, replicates=2)
    FILE.with_suffix(".cache").unlink()
    assert sweep_shop(body, year=[2], max_steps=1, replicates=3).counts == {"ok": 3}


COPY = "[sys.executable, '-I', '-S', '-c', 'import sys; print(sys.argv[1], file=open(sys.argv[2], \"w\"))']"
WRITERS = {
    "log": "with open('log', 'a') as log: log.write('1')\n        rate = read('log')",
    "computed": "pathlib.Path(path + '.out').write_text('1'); rate = read(path + '.out')",
    "numbered": "rate = len(os.listdir('data')); pathlib.Path(f'data/log-{rate}').write_text('1')",
    "update": "rate = read(path); pathlib.Path(path).write_text(str(rate + 1))",
    "replace": "rate = read(path); pathlib.Path('new').write_text(str(rate + 1)); os.replace('new', path)",
    "temporary": "with tempfile.TemporaryDirectory() as place: rate = read(shutil.copy('data/year-3', place))",
    "parquet": "rate = self.random.random(); pd.DataFrame({'a': [rate]}).to_parquet('table'); pd.read_parquet('table')",
    "sqlite": "rate = 1\n        with contextlib.closing(sqlite3.connect(path + '.db')) as base: "
    "base.execute(f'create table t{self.random.getrandbits(40)} (x)')",
    "program": f"subprocess.run([*{COPY}, str(self.random.random()), 'answer']); rate = read('answer')",
    "unseen": f"subprocess.run([*{COPY}, str(self.random.random()), 'answer']); rate = 1",
}


@pytest.mark.parametrize("writer", WRITERS)
def test_files_that_the_runs_write_refuse_nothing(writer):
    for replicates in (2, 3, 4):
        result = sweep_shop(WRITERS[writer], replicates=replicates)
        assert result.counts == {"ok": 2 * replicates}
        assert "differing-repeat" not in [caution.kind for caution in result.cautions]
    assert OpenedFiles(Path("out")).list_inputs() == (["data/year-3"] if writer == "temporary" else [])


def test_an_output_does_not_hide_a_named_input_with_the_same_name():
    Path("rate").write_text("0")
    Path("data/rate").write_text("1")
    body = "pathlib.Path('rate').write_text(str(self.random.random())); rate = os.path.getsize('data/rate')"
    sweep_shop(body)
    sweep_shop(body, replicates=2)
    Path("data/rate").write_text("22")
    with pytest.raises(InputError, match=r"^the file rate has changed"):
        sweep_shop(body, replicates=2)


def test_the_files_of_libraries_and_of_the_system_do_not_count(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("USERPROFILE", str(tmp_path))
    (tmp_path / ".token").write_text("1")
    Path("late_import.py").write_text("")
    monkeypatch.syspath_prepend(".")
    paths = "os.devnull, os.__file__, np.__file__, os.path.expanduser('~/.token')"
    sweep_shop(f"rate = [open(file).close() for file in ({paths})] and bool(__import__('late_import'))")
    del sys.modules["late_import"]
    assert Result.open("out").counts == {"ok": 2}
    assert not Path("out/opened-files.jsonl").exists()


@pytest.mark.parametrize("reader", ["pathlib", "parquet", "sqlite-uri"])
def test_an_edit_during_a_sweep_gives_a_caution_and_refuses_the_folder(reader, monkeypatch):
    reading, write = READERS[reader]
    write_years(write)

    def edit_file():  # an editor is no code of the model
        subprocess.run([sys.executable, "-I", "-S", "-c", f"open({str(FILE)!r}, 'a').write(' ')"], check=True)

    monkeypatch.setattr("numpy.edit_file", edit_file, raising=False)
    body = f"{reading}\n        np.edit_file()"
    sweep_shop(body, year=[2])
    [caution] = Result.open("out").cautions
    assert caution.startswith("the file year-2 changed during the sweep")
    with pytest.raises(InputError, match="year-2 has changed"):
        sweep_shop(body, year=[2])


@pytest.mark.parametrize("move", ["project", "results", "working folder"])
def test_absolute_paths_are_not_stored_and_survive_a_move(move, tmp_path, monkeypatch):
    body = "rate = read(os.path.join(np.project_folder, path))"
    monkeypatch.setattr("numpy.project_folder", str(Path.cwd()), raising=False)
    out = str(tmp_path / "scratch") if move == "working folder" else "out"
    sweep_shop(body, out=out)
    assert tmp_path.name not in Path(out, "opened-files.jsonl").read_text()

    if move == "project":
        os.chdir(tmp_path)
        os.chdir(shutil.move("project", "elsewhere"))
        monkeypatch.setattr("numpy.project_folder", str(Path.cwd()))
    elif move == "results":
        out = shutil.move("out", "data/out")
    else:
        os.chdir("data")
    assert sweep_shop(body, out=out, replicates=2).counts == {"ok": 4}
    write_text(next(tmp_path.glob("*/data/year-2")), 9)
    with pytest.raises(InputError, match="year-2 has changed"):
        sweep_shop(body, out=out, replicates=2)


def test_a_copy_of_the_project_must_have_the_same_files(tmp_path):
    Path("copied_shop.py").write_text(
        SOURCE.replace("BODY", "rate = read(pathlib.Path(__file__).parent / path)")
    )
    shutil.copytree(".", "../copy")
    os.chdir(tmp_path)
    sweep("project/copied_shop.py:Shop", year=[1, 2], out="out")
    sweep("project/copied_shop.py:Shop", year=[2], replicates=2, out="parts", part="1/2")
    assert sweep("copy/copied_shop.py:Shop", year=[1, 2], out="out").counts == {"ok": 2}

    write_text("copy" / FILE, 9)
    with pytest.raises(InputError, match=r"copy.data.year-2 has changed"):
        sweep("copy/copied_shop.py:Shop", year=[1, 2], replicates=2, out="out")
    sweep("copy/copied_shop.py:Shop", year=[2], replicates=2, out="parts", part="2/2")
    with pytest.raises(InputError, match="different versions of the file data/year-2"):
        merge("parts")


@pytest.mark.parametrize("use", [lambda result: result.replay(0), lambda result: bundle(result.folder)])
def test_a_replay_and_a_bundle_name_a_changed_file(use, caplog):
    result = sweep_shop()
    write_text(FILE, 9)
    use(result)
    assert "the file data/year-2 has changed since the runs in" in caplog.text


def test_parts_merge_their_files_unless_these_differ():
    for part in ("1/2", "2/2"):
        sweep_shop(replicates=2, part=part)
        write_text(FILE, 9)
    with pytest.raises(InputError, match="the parts have read different versions of the file data/year-2"):
        merge("out")

    sweep_shop(replicates=2, part="1/2", overwrite=True)
    assert merge("out").runs["rate"].tolist() == [3, 3, 9, 9]
    write_text(FILE, 4)
    with pytest.raises(InputError, match="year-2 has changed"):
        sweep_shop(replicates=2)


@pytest.mark.parametrize("is_beside_code", [False, True])
def test_the_readers_of_a_bundle_need_the_same_files(is_beside_code, tmp_path):
    body = "rate = read(pathlib.Path(__file__).parent / path)" if is_beside_code else "rate = read(path)"
    name = f"shop_{is_beside_code}.py"
    Path(name).write_text(SOURCE.replace("BODY", body))
    sweep(f"{name}:Shop", year=[1, 2], out="out")
    shutil.unpack_archive(bundle("out"), tmp_path / "reader")
    os.chdir(tmp_path / "reader")
    assert "project" not in Path("out/opened-files.jsonl").read_text()
    assert not verify("out")

    [code] = Path("out/files").glob(f"*/{name}")
    with pytest.raises(InputError, match="data/year-1 has disappeared"):
        resume("out", model=f"{code}:Shop")
    shutil.copytree(tmp_path / "project/data", code.with_name("data") if is_beside_code else "data")
    assert resume("out", model=f"{code}:Shop").counts == {"ok": 2}


def test_a_bundle_tells_distant_files_with_one_name_apart(tmp_path, monkeypatch, caplog):
    for year in (1, 2):
        (tmp_path / f"private/{year}").mkdir(parents=True)
        write_text(tmp_path / f"private/{year}/rate", year)
    monkeypatch.setattr("numpy.data_folder", str(tmp_path / "private"), raising=False)
    sweep_shop("rate = read(f'{np.data_folder}/{year}/rate')")
    with ZipFile(bundle("out")) as archive:
        assert not [name for name in archive.namelist() if b"private" in archive.read(name)]
    assert "data files of your code: 1/rate, 2/rate;" in caplog.text


@pytest.mark.heavy
def test_a_killed_sweep_knows_its_files():
    body = "rate = read(path); year == 3 and os.path.exists('kill') and os._exit(9)"
    call = "accord.sweep(Shop, year=[1, 2, 3], seed=1, out='out')"
    Path("kill").mkdir()
    assert (
        subprocess.run([sys.executable, "-c", SOURCE.replace("BODY", body) + call], check=False).returncode
        == 9
    )
    Path("kill").rmdir()
    with Path("out/opened-files.jsonl").open("a") as record:
        record.write('\n{"paths": ["data/ye')

    write_text(FILE, 9)
    with pytest.raises(InputError, match="year-2 has changed"):
        sweep_shop(body, year=[1, 2, 3])
    write_text(FILE, 4)
    assert sweep_shop(body, year=[1, 2, 3]).runs["rate"].tolist() == [3, 4, 5]
    assert OpenedFiles(Path("out")).list_inputs() == ["data/year-1", "data/year-2", "data/year-3"]


@pytest.mark.heavy
def test_a_killed_sweep_knows_the_named_file_that_its_runs_write():
    body = "rate = 1; year == 3 and os.path.exists('kill') and os._exit(9)\n"
    body += "        with open('log', 'a') as log: log.write(str(year))"
    call = "accord.sweep(Shop, year=[1, 2, 3], seed=1, out='out')"
    Path("log").write_text("0")
    Path("kill").mkdir()
    killed = subprocess.run([sys.executable, "-c", SOURCE.replace("BODY", body) + call], check=False)
    Path("kill").rmdir()
    assert killed.returncode == 9
    assert sweep_shop(body, year=[1, 2, 3]).counts == {"ok": 3}
    assert Path("log").read_text() == "0123"
