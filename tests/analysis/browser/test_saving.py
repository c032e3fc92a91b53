"""Films and data of a user's model that fails, or that has random numbers of its own."""

import os
import random
from io import BytesIO
from itertools import count
from zipfile import ZipFile

import ipyvuetify as vw
import mesa
import numpy as np
import pandas as pd
import pytest
import solara
from accord.analysis.browser import Address, Playback, reel
from accord.analysis.browser.download import frames_of
from accord.analysis.browser.model_page import ModelPage
from accord.analysis.browser.reel import record_reel
from accord.analysis.browser.save_button import SaveButton
from accord.analysis.browser.saving import Saving
from accord.models import Averaging
from accord.models.mesa_model import adapted

from ...waiting import wait_until

SMALL = {"network": "ring(n=4)", "initial": "ramp", "max_steps": "4"}


@pytest.fixture(autouse=True)
def _own_file(monkeypatch):
    """Let this file count as one of the user, although it lies in the package."""
    monkeypatch.setattr("accord.core.error_places._is_of_user", lambda path, _: path.name == "test_saving.py")


def play_walk(make_noise, steps=5, last=5):
    """Return a playback of a Mesa model that reports what a function returns. `make_noise` creates this function."""

    class Walk(mesa.Model):
        def __init__(self, rng=None):
            super().__init__(rng=rng)
            noise = make_noise()
            self.datacollector = mesa.DataCollector({"place": lambda _: noise()})

        def step(self):
            self.datacollector.collect(self)

    return Playback(adapted(Walk), Address("walk", {"max_steps": str(last)}, step=steps))


def fail_in_step(step):
    steps = count(1)
    return lambda: 1 / (next(steps) - step)


def read_places(playback):
    return playback.model.step_columns()["place"][1:].tolist()


def list_steps(filmed):
    return [frame["step"] for frame in filmed.content["frames"]]


@pytest.mark.parametrize("create", [random.Random, np.random.default_rng, np.random.RandomState])
def test_an_unseeded_generator_gets_the_seed_that_it_has_in_a_single_run(create):
    playback, other = (play_walk(lambda: create().random) for _ in range(2))
    repetition = playback.repeat()
    repetition.go(5)
    assert read_places(repetition) == read_places(playback) == read_places(other)
    assert not repetition.has_diverged

    seed = playback.address.seed
    same, different = (playback.kind(max_steps=5, rng=rng).run() for rng in (seed, seed + 1))
    assert same.step_columns()["place"][1:].tolist() == read_places(playback)
    assert different.step_columns()["place"][1:].tolist() != read_places(playback)


def seed_later():
    generator = random.Random()  # noqa: S311
    generator.seed(3)
    return generator.random


@pytest.mark.parametrize(
    "make_noise",
    [seed_later, lambda: np.random.RandomState(3).random, lambda: np.random.default_rng(3).random],
)
def test_a_seeded_generator_keeps_its_numbers(make_noise):
    playback, noise = play_walk(make_noise), make_noise()
    assert read_places(playback) == [noise() for _ in range(5)]


def test_a_generator_that_all_runs_share_is_noticed():
    shared = random.Random(1)  # noqa: S311
    playback = play_walk(lambda: shared.random)
    assert not playback.has_diverged
    playback.go(3)
    assert playback.has_diverged


@pytest.mark.parametrize("seconds", [0, 60], ids=["slow", "fast"])
def test_a_long_film_ends_at_the_step_before_a_reporter_fails(monkeypatch, seconds):
    monkeypatch.setattr(reel, "_MAX_FRAMES", 4)
    monkeypatch.setattr(reel, "_SCOUTING_SECONDS", seconds)
    saving = Saving()
    filmed = record_reel(play_walk(lambda: fail_in_step(11), steps=0, last=20), None, saving)
    assert list_steps(filmed) == [0, 4, 8, 10]
    assert filmed.remarks == ["The run is long, so the film advances by 4 steps at a time."]
    (note,) = saving.notes
    assert note.startswith("The film ends at step 10. Step 11 failed: ZeroDivisionError")
    assert "test_saving.py, line" in note


def test_a_constructor_that_fails_the_second_time_leaves_the_data():
    start = fail_in_step(2)
    playback = play_walk(lambda: start() and random.random)
    with pytest.raises(ZeroDivisionError) as caught:
        playback.go(1)
    assert playback.describe_error(caught.value).startswith("The run could not start again")
    with ZipFile(BytesIO(frames_of(playback))) as archive:
        assert pd.read_csv(archive.open("steps.csv"))["step"].max() == 5


class Erratic(Averaging):
    def advance(self):
        super().advance()
        self.opinions[0] = int.from_bytes(os.urandom(3))


def test_the_data_never_contain_another_run():
    saving = Saving()
    with ZipFile(BytesIO(frames_of(Playback(Erratic, Address("erratic", SMALL, step=3)), saving))) as archive:
        assert {"steps.csv", "opinions.csv"} & {*archive.namelist()} == {"steps.csv"}
    assert "other numbers each time" in saving.notes[0]


class Misjudged(Averaging):
    def judge(self):
        if self.clock == 4:
            raise KeyError("node")
        return super().judge()


def test_an_error_in_the_results_leaves_the_page_and_the_steps(rendered):
    address = Address("misjudged", SMALL, step=4)
    alerts = [
        each.children[0] for each in rendered(ModelPage(Misjudged, address))() if isinstance(each, vw.Alert)
    ]
    assert any(alert.startswith("The verdict cannot be shown: KeyError: 'node' (") for alert in alerts)
    with ZipFile(BytesIO(frames_of(Playback(Misjudged, address)))) as archive:
        assert len(pd.read_csv(archive.open("steps.csv"))) == 5
        assert b"test_saving.py, line" in archive.read("missing.txt")


def test_a_slow_run_goes_on_to_the_step_of_its_address(rendered, monkeypatch):
    monkeypatch.setattr("accord.analysis.browser.playback._OPENING", 0)
    every = rendered(ModelPage(Averaging, Address("averaging", SMALL, step=3)))
    wait_until(lambda: [each.v_model for each in every() if isinstance(each, vw.Slider)] == [3])


def test_the_data_of_a_failed_run_do_not_call_a_repeatable_model_erratic():
    playback, saving = play_walk(lambda: fail_in_step(4), steps=0), Saving()
    with pytest.raises(ZeroDivisionError):
        playback.go(5)
    with ZipFile(BytesIO(frames_of(playback, saving))) as archive:
        assert pd.read_csv(archive.open("steps.csv"))["step"].max() == 3
    (note,) = saving.notes
    assert note.startswith("The data end at step 3. Step 4 failed")


def test_the_note_on_a_saved_file_disappears_with_its_run(rendered):
    run = solara.reactive("first")

    def make_file(saving):
        saving.notes.append("A step is missing.")
        return b"data"

    @solara.component
    def Page():
        SaveButton("Data", "mdi-table", "", "run.zip", make_file, run.value)

    (button,) = [each for each in rendered(Page())() if hasattr(each, "notes")]
    button.vue_start(None)
    wait_until(lambda: button.notes and not button.progress)
    run.set("second")
    assert button.notes == []
