"""The line of Python gives the result of the page."""

from pathlib import Path
from sys import maxsize
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.python_line import write_python
from accord.analysis.browser.scenes import scenes
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models

from .scene_runs import play_scene

OWN = """
import accord, mesa

class Averaging(accord.models.Averaging):
    def outcome(self):
        return dict.fromkeys(super().outcome(), 7)

class Dice(mesa.Model):
    def __init__(self, rng=None, **options):
        super().__init__(rng=rng)
        self.value = options.get("scale", 1) * self.random.random()
        self.datacollector = mesa.DataCollector({"value": "value"})

    def step(self):
        self.datacollector.collect(self)
"""


def check_line(playback: Playback) -> None:
    names: dict[str, Any] = {}
    exec(write_python(playback), names)
    playback.go(maxsize)
    assert names["model"].recorded().run == pytest.approx(playback.model.recorded().run, nan_ok=True)


@pytest.mark.heavy_except(
    "agree-and-drift", "last-proposer-takes-all", "polite-robots", "thieving-neighbours"
)
@pytest.mark.parametrize("name", scenes())
def test_the_line_repeats_a_scene(name: str) -> None:
    check_line(play_scene(name))


@pytest.mark.parametrize(
    ("model", "settings"),
    [
        ("own.py:Averaging", {"network": "ring(n=7)"}),
        ("own.py:Dice", {"scale": "3"}),
        ("mesa.examples:BoltzmannWealth", {"n": "30", "width": "3"}),
    ],
)
def test_the_line_repeats_a_users_model(
    model: str, settings: dict[str, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("own.py").write_text(OWN)
    address = Address("own", settings | {"max_steps": "4"}, seed=5, replicate=2)
    check_line(Playback(load_model(model), address))


def test_the_line_repeats_the_moves_of_a_game() -> None:
    address = Address("negotiation", {"tactic": "person", "rivals": "time-dependent"}, moves=("leave",))
    check_line(Playback(models["negotiation"], address))
