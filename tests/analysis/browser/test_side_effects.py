"""The runs that a page makes in the background change no file of the user."""

from io import BytesIO
from pathlib import Path
from threading import Event
from zipfile import ZipFile

import pytest
from accord.analysis.browser import Address, Playback
from accord.analysis.browser.download import frames_of
from accord.analysis.browser.length import find_length
from accord.analysis.browser.views import views
from accord.models import Averaging


class Logged(Averaging):
    def setup(self):
        super().setup()
        with Path("starts").open("a") as file:
            file.write("start")


@pytest.fixture
def playback(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return Playback(Logged, Address("logged", {"network": "ring(n=5)", "max_steps": "7"}, step=2))


def test_the_download_names_the_missing_values(playback):
    with ZipFile(BytesIO(frames_of(playback))) as archive:
        assert "steps.csv" in archive.namelist()
        assert "opinions.csv" not in archive.namelist()
        assert b"write the file starts" in archive.read("missing.txt")
    assert Path("starts").read_text() == "start"


def test_the_slider_ends_at_the_limit(playback):
    assert find_length(playback, Event()).last_step == 7
    assert Path("starts").read_text() == "start"


def test_the_disagreement_is_drawn_without_a_second_start(playback):
    assert views["disagreement"](playback)
    assert Path("starts").read_text() == "start"
