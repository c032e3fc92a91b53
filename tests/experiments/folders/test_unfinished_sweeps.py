"""A killed or running sweep has its runs in a journal. It shows the same columns as a finished one."""

import shutil
import zipfile

import accord
import mesa
import pytest
from accord.experiments import Result, bundle, merge
from accord.experiments.recording.store import Store


class Resident(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        self.savings = model.random.random()


class Town(mesa.Model):
    def __init__(self, tax=1, rng=None):
        super().__init__(rng=rng)
        self.wealth = tax + self.random.random()
        self.is_rich = self.wealth > 2.5
        self.name = "Ulm"
        Resident(self)
        reporters = {name: name for name in ("wealth", "is_rich", "name")}
        self.datacollector = mesa.DataCollector(reporters, {"savings": "savings"}, tables={"fees": ["fee"]})
        self.datacollector.add_table_row("fees", {"fee": tax})
        self.datacollector.collect(self)

    def step(self):
        self.datacollector.collect(self)


@pytest.fixture
def whole(tmp_path, monkeypatch):
    """A finished sweep. The folder `killed` beside it is a copy from the moment after its last run."""
    close = Store.close

    def copy_and_close(store):
        shutil.copytree(store.folder, tmp_path / "killed")
        close(store)

    record = ("steps", "parties", "tables")
    with monkeypatch.context() as patch:
        patch.setattr(Store, "close", copy_and_close)
        return accord.sweep(
            Town, tax=[1, 2], max_steps=2, replicates=3, record=record, out=tmp_path / "whole"
        )


def test_a_journal_shows_the_reporters_of_all_frames(whole, tmp_path):
    assert not list((tmp_path / "killed").glob("*.parquet"))
    killed = Result.open(tmp_path / "killed")
    dtypes = [killed.columns["runs"][name].dtype for name in ("wealth", "is_rich", "name")]
    assert dtypes == ["float64", "bool", "str"]
    assert "wealth" in killed.columns["steps"]
    assert "savings" in killed.columns["parties"]
    assert killed.columns == whole.columns
    assert str(killed.summary()) == str(whole.summary())


def test_a_merge_and_a_bundle_of_a_killed_sweep_show_its_reporters(whole, tmp_path):
    merge(tmp_path / "merged", [tmp_path / "killed"])
    assert Result.open(tmp_path / "merged").columns == whole.columns

    with zipfile.ZipFile(bundle(tmp_path / "killed", tmp_path / "killed.zip")) as archive:
        archive.extractall(tmp_path / "unpacked")
    (manifest,) = (tmp_path / "unpacked").rglob("manifest.json")
    assert Result.open(manifest.parent).columns == whole.columns


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_report_of_a_killed_sweep_has_the_same_means(whole, tmp_path):
    reports = [Result.open(tmp_path / name).report() for name in ("whole", "killed")]
    expected, means = [(report.parent / "tables" / "means.csv").read_text("utf-8") for report in reports]
    assert "wealth" in means
    assert means == expected
    assert "same outcomes" not in reports[1].read_text("utf-8")
