"""Mesa's own page shows a model of accord, with the code in the documentation."""

from pathlib import Path
from typing import Any

import accord

from .visitor import Visitor, serving, showing

DOCS = Path(accord.__file__).resolve().parent / "docs"


def test_solara_viz_shows_steps_and_resets_a_model(browser: Any, tmp_path: Path) -> None:
    section = (DOCS / "solara.md").read_text()
    page = tmp_path / "page.py"
    page.write_text(section.partition("```python\n")[2].partition("```")[0])
    with serving(showing(str(page))) as (address, _):
        visitor = Visitor(browser, address)
        visitor.goto("/")
        visitor.wait("() => document.querySelectorAll('.solara-content-main img').length > 1")
        visitor.page.get_by_text("Step: 0").wait_for()
        for step in (1, 2):
            visitor.page.get_by_role("button", name="Step").click()
            visitor.page.get_by_text(f"Step: {step}").wait_for()
        visitor.page.get_by_role("button", name="Reset").click()
        visitor.page.get_by_text("Step: 0").wait_for()
        assert not visitor.page.get_by_text("Traceback").count()
        visitor.close()
