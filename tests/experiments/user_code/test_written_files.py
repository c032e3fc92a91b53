"""The runs that accord makes on its own initiative leave the files of the real runs as they are."""

import socket
import sys
from contextlib import nullcontext
from pathlib import Path
from types import ModuleType

import accord
import mesa
import pytest
from accord.analysis.subjects.opinions import trajectory
from accord.core.side_effects import SideEffectError, forbid_side_effects
from accord.models.mesa_bridge.held_values import skip_pictures
from matplotlib import pyplot as plt

FARM = """
import contextlib, sqlite3, mesa, numpy as np, pandas as pd, pyarrow as pa, pyarrow.parquet as pq
from matplotlib.figure import Figure

class Farm(mesa.Model):
    def __init__(self, fields=1, rng=None):
        super().__init__(rng=rng)
        self.fields = fields
        self.datacollector = mesa.DataCollector({"crop": "crop"})

    def step(self):
        self.crop, path = 10 * self.fields, f"crop-{self.fields}"
        WRITE
        self.datacollector.collect(self)
"""
WRITERS = {
    "open": "with open(path, 'a') as file: file.write(str(self.crop))",
    "caught": "with contextlib.suppress(BaseException), open(path, 'a') as file: file.write('1')",
    "numpy": "np.save(path, [self.crop])",
    "csv": "pd.DataFrame({'crop': [self.crop]}).to_csv(path)",
    "parquet": "pd.DataFrame({'crop': [self.crop]}).to_parquet(path)",
    "pyarrow": "pq.write_table(pa.table({'crop': [self.crop]}), path)",
    "matplotlib": "Figure(dpi=self.crop).savefig(path)",
    "sqlite": "base = sqlite3.connect(path); base.execute(f'create table t{self.crop} (x)'); base.close()",
}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def list_files():
    return {path.name: (path.stat().st_mtime_ns, path.read_bytes()) for path in Path().glob("crop*")}


@pytest.mark.heavy_except("csv-1")
@pytest.mark.usefixtures("copied_workers")
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("writer", WRITERS)
def test_the_check_of_a_folder_changes_no_file(writer, workers, monkeypatch):
    def sweep_farm(source):
        module = ModuleType("__main__")
        monkeypatch.setitem(sys.modules, "__main__", module)
        exec(source.replace("WRITE", WRITERS[writer]), vars(module))
        return accord.sweep(module.Farm, fields=[1, 3], max_steps=1, workers=workers, out="out")

    sweep_farm(FARM)
    before = list_files()
    assert len(before) == 2

    assert sweep_farm(FARM).runs["crop"].tolist() == [10, 30]
    with pytest.raises(accord.InputError, match=r"^Farm\.step has changed"):
        sweep_farm(FARM.replace("10 *", "70 *"))
    assert list_files() == before


def write_line(number):
    with Path(f"crop-{number}").open("a") as file:
        file.write("line\n")


class Diarist(accord.Negotiator):
    def step(self):
        write_line(self.node)


class Clerk(accord.General):
    def step(self):
        write_line(self.node)
        self.decide(1)


@pytest.mark.parametrize(
    ("name", "part"), [("averaging", {"rule": Diarist}), ("generals", {"protocol": Clerk})]
)
@pytest.mark.parametrize("is_recorded", [True, False])
def test_the_picture_of_a_run_changes_no_file(name, part, is_recorded, caplog):
    with nullcontext() if is_recorded else skip_pictures():  # an old pickle has no recording
        model = accord.models.models[name](**part, max_steps=3, rng=1).run()
    before = list_files()
    assert before
    accord.plot(model)
    assert list_files() == before
    assert ("shows only the recorded steps" in caplog.text) != is_recorded


def test_a_figure_of_a_sweep_changes_no_file_but_a_replay_does():
    result = accord.sweep("averaging", rule=f"{__file__}:Diarist", max_steps=1)
    with pytest.raises(accord.InputError, match="would then write the file crop-"):
        trajectory(result.runs.iloc[0].to_dict())
    assert Path("crop-0").read_text() == "line\n"
    result.replay(0)
    assert Path("crop-0").read_text() == "line\n" * 2


def test_the_validation_of_a_society_changes_no_file():
    class Village(accord.Society):
        def __init__(self, **settings):
            write_line(0)
            super().__init__(accord.Negotiator, **settings)

        def step(self):
            self.running = False

    assert accord.sweep(Village, replicates=3).counts == {"ok": 3}
    assert Path("crop-0").read_text() == "line\n" * 3


def test_a_sequence_chart_gives_way_to_the_recorded_steps(caplog, monkeypatch):
    monkeypatch.setattr("accord.analysis.run_plots.picture.main_diagrams", lambda model: [])
    with skip_pictures():
        model = accord.models.Generals(protocol=Clerk, max_steps=3, rng=1).run()
    before = list_files()
    assert accord.plot(model).axes
    assert list_files() == before
    assert "shows only the recorded steps" in caplog.text


class Painter(mesa.Model):
    def __init__(self, closes=True, rng=None):
        super().__init__(rng=rng)
        self.closes = closes

    def step(self):
        plt.plot([1, 3])
        write_line(len(plt.gca().lines))
        if self.closes:
            plt.close()
        else:
            plt.clf()


@pytest.mark.parametrize("closes", [True, False])
def test_a_stopped_run_leaves_no_curve_in_the_figure_of_the_next_run(closes):
    plt.close("all")
    Painter(closes).step()
    with pytest.raises(SideEffectError), forbid_side_effects():
        Painter(closes).step()
    Painter(closes).step()
    plt.close("all")
    assert Path("crop-1").read_text() == "line\n" * 2


def test_a_picture_posts_nothing_and_says_what_it_lacks(caplog):
    class Reporter(accord.Negotiator):
        def step(self):
            socket.create_connection(address).close()

    with socket.create_server(("127.0.0.1", 0), backlog=64) as server:
        address = server.getsockname()
        with skip_pictures():
            model = accord.models.Averaging(rule=Reporter, network="path(n=3)", max_steps=1, rng=1).run()
        accord.plot(model)
        server.settimeout(0)
        for _ in range(3):
            server.accept()[0].close()
        with pytest.raises(BlockingIOError):
            server.accept()
    assert "shows only the recorded steps" in caplog.text
    assert "would then connect to a server" in caplog.text
