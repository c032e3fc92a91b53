"""A film contains the charts of all steps. tests/browser/test_film.py plays it."""

import gzip
import json
import re
from base64 import b64decode
from html import escape

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.film import film
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import fitting
from accord.models.catalogue import models


def content(page: bytes) -> dict:
    (packed,) = re.findall(rb'const packed = "([^"]*)"', page)
    return json.loads(gzip.decompress(b64decode(packed)))


def test_a_film_has_the_charts_of_all_steps() -> None:
    scene = named("three-generals")
    playback = Playback(models["generals"], scene.side.address.at(2))
    page = film(playback)
    assert scene.title.encode() in page
    assert escape(f"{scene.side.happens} {scene.explains}").encode() in page
    assert b"{{" not in re.sub(rb"<script>.*?</script>", b"", page, flags=re.DOTALL)
    shown = content(page)
    assert [each["step"] for each in shown["frames"]] == [0, 1, 2, 3, 4, 5, 6]
    assert shown["frames"][-1]["story"] == (
        "In the end, 1 of the 2 honest generals has decided to retreat (0) and 1 has decided to attack (1). "
        "The run violates agreement."
    )
    drawn = {each["title"]: each["options"][2] for each in shown["views"]}
    assert drawn == {view.title: json.loads(json.dumps(view(playback))) for view in fitting(playback.model)}
    assert playback.step == 2  # the page itself has not moved


@pytest.mark.heavy
def test_a_long_run_has_evenly_spaced_steps() -> None:
    address = Address("averaging", {"network": "ring(n=20)", "max_steps": "300"}, seed=1)
    frames = content(film(Playback(models["averaging"], address)))["frames"]
    assert len(frames) <= 121
    assert frames[-1]["step"] == 300


def test_the_film_of_the_second_run_has_its_own_title() -> None:
    scene = named("three-generals")
    page = film(Playback(models["generals"], scene.counterpart.address)).decode()
    assert "One change: add a fourth general" in page
    assert scene.title not in page
