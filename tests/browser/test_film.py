"""A film: a run as one HTML file, which plays without a server."""

from pathlib import Path
from typing import Any

import pytest

from ..waiting import PATIENCE
from .visitor import Visitor


@pytest.mark.heavy
def test_a_film_plays_without_a_server(visitor: Visitor, browser: Any, tmp_path: Path) -> None:
    visitor.switch_to("/?model=averaging&network=petersen&max_steps=8&seed=1")
    with visitor.page.expect_download() as saved:
        visitor.button("Film").click()
    saved.value.save_as(tmp_path / "film.html")
    page = browser.new_context(offline=True).new_page()
    page.set_default_timeout(1000 * PATIENCE)
    troubles: list[str] = []
    page.on("pageerror", lambda error: troubles.append(str(error)))
    page.goto((tmp_path / "film.html").as_uri())
    page.get_by_text("step 0", exact=True).wait_for()
    page.keyboard.press("ArrowRight")
    page.get_by_text("step 1", exact=True).wait_for()
    page.get_by_role("button", name="Play").click()
    page.get_by_text("step 8", exact=True).wait_for()
    assert page.locator("figure canvas").count() >= 3
    assert not troubles
    page.context.close()
