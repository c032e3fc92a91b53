"""Mesa's own page shows a model of accord, with the code in the documentation."""

import re
from pathlib import Path
from typing import Any

import accord
import pytest

from .visitor import Visitor, serving, showing

DOCS = Path(accord.__file__).resolve().parent / "docs"


def wait_for_step(visitor, step):
    visitor.page.get_by_text(re.compile(rf"Time: {step}\b")).wait_for()


@pytest.mark.heavy
def test_solara_viz_shows_steps_and_resets_a_model(browser: Any, tmp_path: Path) -> None:
    section = (DOCS / "solara.md").read_text()
    page = tmp_path / "page.py"
    page.write_text(section.partition("```python\n")[2].partition("```")[0])
    with serving(showing(str(page))) as (address, _):
        visitor = Visitor(browser, address)
        visitor.goto("/")
        visitor.wait("() => document.querySelectorAll('.solara-content-main img').length > 1")
        wait_for_step(visitor, 0)
        for step in (1, 2):
            visitor.page.get_by_role("button", name="Step").click()
            wait_for_step(visitor, step)
        visitor.page.get_by_role("button", name="Reset").click()
        wait_for_step(visitor, 0)
        assert not visitor.page.get_by_text("Traceback").count()
        visitor.close()
