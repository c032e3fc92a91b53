import json
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import mesa
import numpy as np
import pandas as pd
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.download import frames_of
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import views
from accord.analysis.browser.views.opinions import opinions
from accord.analysis.subjects.held_values import quantity
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models
from accord.models.mesa_model import adapted


def unpacked(playback: Playback) -> tuple[dict[str, pd.DataFrame], str]:
    with ZipFile(BytesIO(frames_of(playback))) as archive:
        names = [each for each in archive.namelist() if each.endswith(".csv")]
        frames = {each.removesuffix(".csv"): pd.read_csv(archive.open(each)) for each in names}
        return frames, archive.read("address.txt").decode().strip()


@pytest.mark.parametrize("name", models)
def test_the_frames_are_those_of_the_run_so_far(name: str) -> None:
    playback = Playback(models[name], Address(name, seed=1, step=2))
    frames, address = unpacked(playback)
    record = playback.model.recorded()
    assert len(frames["run"]) == 1
    assert frames["run"]["steps"].item() == playback.step
    assert list(frames["steps"]["step"]) == list(record.steps["step"])
    assert list(frames["parties"]) == list(record.parties)
    assert Address.read(address) == playback.here


def test_the_opinions_of_all_steps_are_in_a_table() -> None:
    settings = {"network": "florentine-families", "traitors": "1"}
    playback = Playback(models["averaging"], Address("averaging", settings, seed=1, step=5))
    opinions = unpacked(playback)[0]["opinions"]
    assert list(opinions["step"]) == [0, 1, 2, 3, 4, 5]
    assert opinions.columns[9] == playback.model.label(8)
    assert opinions.iloc[-1, 1:].to_numpy(float) == pytest.approx(playback.trail.values[-1])


@pytest.mark.parametrize(("name", "table"), [("vectors", "opinions"), ("swarm", "positions")])
def test_vectors_have_a_row_for_each_coordinate(name: str, table: str) -> None:
    playback = Playback(models[name], Address(name, seed=1, step=2))
    values = unpacked(playback)[0][table].set_index(["step", "coordinate"])
    assert values.index.unique("step").tolist() == [0, 1, 2]
    assert np.allclose(values.loc[2].to_numpy().T, getattr(playback.model, table))


def test_the_deals_are_in_a_table() -> None:
    playback = Playback(models["market"], Address("market", {"periods": "2"}, seed=1, step=2))
    frames, _ = unpacked(playback)
    made = playback.model.deals
    assert len(frames["deals"]) == len(made) > 0
    assert frames["deals"]["outcome"].tolist() == pytest.approx([each.outcome for each in made])
    assert np.isnan(frames["prices"].iloc[0, 1:].to_numpy(float)).all()  # nobody has traded yet


@pytest.mark.parametrize(
    "name", ["averaging", "dispatch", "exchange", "optimisation", "settlement", "vectors"]
)
def test_charts_and_tables_have_what_a_traitor_says(name: str) -> None:
    settings = {"traitors": "1", "conduct": "stubborn(value=1.25)"}
    playback = Playback(models[name], Address(name, settings, seed=1, step=6))
    model = playback.model
    (traitor,) = model.traitors
    table = unpacked(playback)[0][quantity(model)[0].replace(" ", "-")]
    assert table[model.label(traitor)].iloc[-1] == pytest.approx(1.25)
    if name == "vectors":
        (dots,) = [
            each["data"] for each in views["plane"](playback)["series"] if each.get("name") == "Traitor"
        ]
        assert dots[0]["value"] == [1.25, 1.25]
    else:
        lines = np.array(opinions(playback)["dataset"]["source"], dtype=float)
        assert np.allclose(lines.T, table.to_numpy(float), rtol=1e-4, equal_nan=True)


@pytest.mark.parametrize(("lie", "said"), [("silent", np.nan), ("opposite", 0.5)])
def test_lying_voters_have_their_mean_answer(lie: str, said: float) -> None:
    playback = Playback(
        models["sampling"], Address("sampling", {"voters": "42", "traitors": "2", "lie": lie}, step=1)
    )
    assert playback.trail.values[-1][0] == pytest.approx(said, nan_ok=True)


def test_stubborn_parties_keep_their_demands_at_the_deadline() -> None:
    playback = Playback(models["negotiation"], named("stubborn-pair").side.address.at(40))
    assert not playback.running
    assert playback.trail.values[-1].tolist() == playback.trail.values[0].tolist()


@pytest.mark.parametrize("conduct", ["stubborn(value=7.25)", "silent"])
def test_the_network_of_vectors_shows_what_a_traitor_says(conduct: str) -> None:
    playback = Playback(models["vectors"], Address("vectors", {"traitors": "1", "conduct": conduct}, step=2))
    for name in ("network", "plane"):
        assert ("7.25" in json.dumps(views[name](playback), allow_nan=False)) == (conduct != "silent")


@pytest.mark.parametrize("scene", ["thief-banned", "two-jobs", "honest-coins", "thieves", "hunted-leader"])
def test_the_download_has_every_frame_of_the_model(scene: str) -> None:
    address = named(scene).side.address
    kind = models[address.model]
    frames, _ = unpacked(Playback(kind, address.at(14)))
    model = kind(address.scenario(kind), rng=address.seed, record=kind.frame_outcomes)
    while model.running and model.clock < 14:
        model.step()
    for name, columns in model.recorded().frames.items():
        assert set(frames[name]) >= set(columns)
        assert len(frames[name]) == len(pd.DataFrame(columns))


def test_the_download_has_the_tables_of_a_mesa_model() -> None:
    class Diary(mesa.Model):
        def __init__(self, rng: Any = None) -> None:
            super().__init__(rng=rng)
            self.datacollector = mesa.DataCollector(tables={"steps": ["word"]})

        def step(self) -> None:
            self.datacollector.add_table_row("steps", {"word": "hello"})

    frames, _ = unpacked(Playback(adapted(Diary), Address("diary", step=2)))
    assert [list(frame["word"]) for frame in frames.values() if "word" in frame] == [["hello", "hello"]]


def test_a_society_has_its_deals_and_gains() -> None:
    kind = load_model(f"{Path(__file__).parents[1] / 'own_models/firms.py'}:Firms")
    with ZipFile(BytesIO(frames_of(Playback(kind, Address("firms", step=2))))) as archive:
        deals, gains = (pd.read_csv(archive.open(name)) for name in ("deals.csv", "gains.csv"))
    assert deals["seller"].tolist() == [2, 3]
    assert gains["2"].tolist() == pytest.approx([0, deals["price"][0] - 10, deals["price"][0] - 10])


def test_undecided_generals_have_no_decision() -> None:
    frames, _ = unpacked(Playback(models["generals"], Address("generals", seed=1, step=200)))
    counts = frames["decisions"].drop(columns="step").count(axis=1).tolist()
    assert (counts[0], counts[-1]) == (0, 4)
