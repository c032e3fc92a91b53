"""Open the home page and the core pages of another environment in Chromium: python -m tests.installed.pages PYTHON.

Only the server runs in that environment, which therefore needs nothing but the extra `browser`.
"""

import sys
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from ..browser.visitor import Visitor, browsing, chromium, serving

CORE_MODELS = "price-ledger", "negotiation", "market", "averaging", "generals", "servers"


def open_home_page(visitor):
    visitor.goto("/")
    visitor.page.wait_for_selector(".accord-scenes canvas")
    assert "This scene cannot run" not in visitor.text, visitor.text
    for card in visitor.page.locator(".accord-scenes .accord-card:not(.accord-game)").all():
        card.locator("canvas").first.wait_for()


def open_model_page(visitor, model):
    visitor.leave()
    visitor.switch_to(f"/?model={model}")
    visitor.wait_until_past(1)
    assert visitor.charts, model


if __name__ == "__main__":
    if not chromium():
        sys.exit("needs Chromium: apt-get install chromium")
    python = str(Path(sys.argv[1]).absolute())
    with (
        TemporaryDirectory() as folder,
        chdir(folder),
        serving(python=python) as (address, _),
        browsing() as browser,
    ):
        visitor = Visitor(browser, address)
        open_home_page(visitor)
        for model in CORE_MODELS:
            open_model_page(visitor, model)
        assert not visitor.troubles, visitor.troubles
    print("opened the home page and the core pages")
