"""The layout of a page: it fits the window, does not move during a run, has two themes, and exports files."""

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pandas as pd
import pytest

from .visitor import LAPTOP, PHONE, Visitor

RUN = "/?model=averaging&traitors=3&seed=1"
TRANSPORT = ("Reset", "Back", "Play", "Step", "To the end")


@pytest.mark.heavy
def test_everything_fits_in_the_window_and_has_light_and_dark_colours(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    for width, height in ((1280, 800), (820, 1180)):  # a laptop and a tablet
        with visitor.window(width, height):
            visitor.wait_until_inside(".accord-chart", width)
            visitor.wait_until_inside(".accord-transport button", width, height)
            visitor.wait("width => document.documentElement.scrollWidth <= width", width)
            if width > 1000:  # only the settings and the run scroll, and not the page around them
                visitor.wait("height => document.documentElement.scrollHeight <= height", height)
            for name in TRANSPORT:
                box = visitor.button(name).bounding_box()
                assert box["x"] >= 0
                assert box["x"] + box["width"] <= width
                assert box["y"] + box["height"] <= height
            visitor.control("traitors").scroll_into_view_if_needed()
            visitor.page.evaluate("scrollTo({ top: 0, behavior: 'instant' })")
    looks = set()
    for _ in range(3):  # light, dark, and the system's setting
        visitor.page.locator("header button").click()
        looks.add(visitor.page.evaluate("() => !!document.querySelector('.v-application.v-theme--dark')"))
    assert looks == {True, False}
    visitor.press("Step")


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("size", "charts"),
    # on a phone, the further charts are below the sentence about the run, which can grow
    [(LAPTOP, ".accord-chart"), (PHONE, ".is-main .accord-chart")],
    ids=["laptop", "phone"],
)
def test_the_page_does_not_move_during_a_run(visitor: Visitor, size: tuple[int, int], charts: str) -> None:
    with visitor.window(*size):
        visitor.switch_to(RUN)
        still = f"{charts}, .accord-transport, .accord-transport button, .accord-step"
        before = visitor.boxes(still)
        for _ in range(10):
            visitor.press("Step")
            assert visitor.boxes(still) == before


@pytest.mark.heavy
def test_a_run_and_its_pictures_can_be_downloaded(visitor: Visitor) -> None:
    visitor.switch_to(f"{RUN}&step=5")
    with visitor.page.expect_download() as frames:
        visitor.button("Data").click()
    assert frames.value.suggested_filename == "averaging.zip"
    archive = ZipFile(BytesIO(Path(frames.value.path()).read_bytes()))
    read = {name: pd.read_csv(archive.open(name)) for name in archive.namelist() if name.endswith(".csv")}
    assert set(read) == {"run.csv", "steps.csv", "parties.csv", "opinions.csv"}
    assert len(read["run.csv"]) == 1
    assert read["steps.csv"]["step"].max() == 5
    assert len(read["parties.csv"]) == 2 * 34  # all parties at the first and at the present step
    for kind, begins in (("PNG", b"\x89PNG"), ("SVG", b"<svg")):
        button = visitor.page.get_by_role("button", name=re.compile(f"save .* as {kind}")).first
        with visitor.page.expect_download() as picture:
            button.click()
        assert picture.value.suggested_filename.endswith(f".{kind.lower()}")
        content = Path(picture.value.path()).read_bytes()
        assert content.startswith(begins), kind
        assert len(content) > 5_000, kind
