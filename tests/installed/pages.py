"""Open the home page and the core pages of another environment in Chromium: python -m tests.installed.pages PYTHON.

Only the server runs in that environment, which therefore needs nothing but the extra `browser`. Neither the
browser nor the server may send a request to the internet.

With `--nearest-scripts`, the scripts of the environment's Solara may be missing, as after an upgrade of Solara alone.
For each of them, the nearest version from the package solara-assets is then served under the expected name.
"""

import sys
from argparse import ArgumentParser
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from ..browser.visitor import Visitor, browsing, chromium, serving
from .cdn import running_cdn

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


def open_core_pages(python: Path, environment: dict[str, str]) -> None:
    with serving(python=str(python), environment=environment) as (address, _), browsing() as browser:
        visitor = Visitor(browser, address)
        open_home_page(visitor)
        for model in CORE_MODELS:
            open_model_page(visitor, model)
        assert not visitor.troubles, visitor.troubles


def check_without_internet(python: Path) -> None:
    with running_cdn(scripts=None) as cdn:
        try:
            open_core_pages(python, cdn.environment)
        finally:  # a missing script also stops the page, but this message names it
            assert not cdn.requests, f"the server has asked the internet for {cdn.requests}"


def check_with_nearest_scripts(python: Path) -> None:
    with running_cdn(scripts=python.parents[1] / "share/solara/cdn") as cdn, TemporaryDirectory() as cache:
        # Solara keeps what it fetches. In its own cache, the wrong versions would stay after the test.
        open_core_pages(python, cdn.environment | {"SOLARA_ASSETS_PROXY_CACHE_DIR": cache})
    for expected, version in cdn.replaced.items():
        print(f"{expected} is not installed, so version {version} was served under its name")


if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("python", type=lambda path: Path(path).absolute())
    parser.add_argument("--nearest-scripts", action="store_true")
    arguments = parser.parse_args()
    if not chromium():
        sys.exit("needs Chromium: apt-get install chromium")
    with TemporaryDirectory() as folder, chdir(folder):
        if arguments.nearest_scripts:
            check_with_nearest_scripts(arguments.python)
        else:
            check_without_internet(arguments.python)
    print("opened the home page and the core pages")
