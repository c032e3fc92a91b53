"""Film and Data keep the page if the user's model fails, is slow, or has no seed."""

import json
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pandas as pd
import pytest

from .visitor import Visitor
from .walk import read_film, watching_walk

pytestmark = pytest.mark.heavy


@pytest.fixture(scope="module")
def user(browser: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Visitor]:
    with watching_walk(browser, tmp_path_factory.mktemp("own") / "mine.py") as visitor:
        yield visitor


def save_with(user: Visitor, button: str) -> bytes:
    with user.page.expect_download() as saved:
        user.button(button).click()
    return Path(saved.value.path()).read_bytes()


def read_line(chart: dict[str, Any]) -> list[float]:
    return [point["value"][1] for point in chart["series"][0]["data"]]


def read_line_of_page(user: Visitor) -> list[float]:
    return read_line(json.loads(user.charts["Step by step"]))


def test_a_film_and_the_data_end_before_a_step_that_fails(user: Visitor) -> None:
    user.open("/?model=walk&fault=step&step=1")
    film = save_with(user, "Film")
    assert [frame["step"] for frame in read_film(film)["frames"]] == [0, 1, 2, 3]
    assert b"mine.py, line 15, in step" in film
    note = user.page.locator(".accord-save [role=alert]")
    assert "The film ends at step 3. Step 4 failed: ValueError: no way" in note.inner_text()
    user.button("Close").click()
    note.wait_for(state="detached")

    user.button("To the end").click()
    user.page.get_by_text("Step 4 failed").wait_for()
    with ZipFile(BytesIO(save_with(user, "Data"))) as archive:
        assert pd.read_csv(archive.open("steps.csv"))["step"].tolist() == [0, 1, 2, 3]
    assert "mine.py, line 15, in step" in note.inner_text()
    assert user.copy("Link").endswith("step=3")


def test_a_slow_film_shows_its_progress_until_it_is_stopped(user: Visitor) -> None:
    user.open("/?model=walk&fault=slow&max_steps=100000")
    user.button("Film").click()
    user.wait("() => /Making walk.html: step [1-9]/.test(document.body.innerText)")
    user.press("Step")  # the page still answers
    last = read_film(save_with(user, "Stop and save the steps so far"))["frames"][-1]["step"]
    user.page.get_by_text(f"The film ends at step {last}. You stopped it").wait_for()


def test_an_unseeded_run_stays_the_same_in_its_film_and_after_a_step_back(user: Visitor) -> None:
    user.open("/?model=walk&fault=unseeded&max_steps=6&step=6")
    shown = read_line_of_page(user)
    assert read_line(read_film(save_with(user, "Film"))["views"][0]["options"][-1]) == shown
    user.press("Back")
    assert read_line_of_page(user) == shown[:-1]


def test_a_run_that_cannot_be_repeated_says_so(user: Visitor) -> None:
    user.open("/?model=walk&fault=outside&max_steps=6&step=6")
    assert b"another run than the page" in save_with(user, "Film")
    user.page.get_by_text("The film shows another run than the page").wait_for()
    user.button("Close").click()
    user.press("Back")
    user.page.get_by_text("Each step back starts another run").wait_for()
