"""A server that starts as for a user, and a visitor that opens its pages in the system's Chromium, without a window.

`ACCORD_CHROMIUM` names another program than the usual one, and `ACCORD_PHONE=1` opens the tabs as on a phone.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from importlib.util import find_spec
from math import inf
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ..waiting import PATIENCE, wait_until

UNUSED_FEATURES = (
    # the browser's own pages, such as the list below its address bar, need a second in each new window
    *("InitialWebUI", "PreloadTopChromeWebUI", "WebUIOmniboxAimPopup", "WebUIOmniboxPopup"),
    # Playwright disables these features, but Chromium reads only the last list
    *("AimEnabled", "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync"),
    *("DestroyProfileOnBrowserClose", "HttpsFirstBalancedModeAutoEnable", "HttpsUpgrades", "LensOverlay"),
    *("MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding", "PreconnectToSearch"),
    "ThirdPartyStoragePartitioning",
)
FLAGS = (
    f"--disable-features={','.join(UNUSED_FEATURES)}",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost",  # no other machine can be reached
)
LAPTOP = (1280, 800)
PHONE = (390, 844)
WATCH = ("-m", "accord", "watch", "--port", "0", "--no-open")
NOWHERE = "/?results&page=none"  # an invalid address, whose page is quickly drawn
SHOW = """
import solara.server.app as app, solara.server.settings as settings, socket, uvicorn
settings.main.mode = "production"
app.apps["__default__"] = app.AppScript({page!r})
from solara.server.starlette import app as site
listener = socket.create_server(("127.0.0.1", 0))
print(f"http://localhost:{{listener.getsockname()[1]}}", flush=True)
uvicorn.Server(uvicorn.Config(site, log_level="error")).run(sockets=[listener])
"""
# Transitions and ripples take half of the time of a click, because the browser has no graphics card.
STILL = """addEventListener("DOMContentLoaded", () => document.head.insertAdjacentHTML("beforeend", `<style>
  *, ::before, ::after { transition: none !important; animation: none !important; }
  .v-ripple__container { display: none !important; }
</style>`))"""


@cache
def chromium() -> str | None:
    """Return the path of the system's Chromium, or None if there is none that works."""
    if chosen := os.environ.get("ACCORD_CHROMIUM"):
        path = shutil.which(chosen)
        assert path, f"ACCORD_CHROMIUM={chosen} is not a program: use a name on the PATH, such as chromium"
        return path
    # the first one has no windows and menus, and needs less processor time
    names = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
    found = filter(None, map(shutil.which, names))
    return next(
        (each for each in found if not subprocess.run([each, "--version"], capture_output=True).returncode),
        None,
    )


def missing() -> str:
    """Return a message about missing software. It is empty if nothing is missing."""
    if any(find_spec(each) is None for each in ("solara", "playwright")):
        return "needs Solara and Playwright, which make test-all installs"
    return "" if chromium() else "needs Chromium: apt-get install chromium"


def showing(page: str) -> tuple[str, str]:
    """Return the arguments of Python that serve a page written for Solara, such as Mesa's SolaraViz."""
    return "-c", SHOW.format(page=page)


@contextmanager
def serving(
    command: Sequence[str] = WATCH, python: str = sys.executable, environment: dict[str, str] | None = None
) -> Iterator[tuple[str, int]]:
    """Run a server, and yield its address and its process id. `environment` has further variables for it.

    Raises
    ------
    AssertionError
        If the server does not start, or if its output contains a traceback.
    """
    with tempfile.TemporaryDirectory() as folder:
        output = Path(folder) / "output.txt"
        with output.open("w") as out:
            server = subprocess.Popen(
                [python, *command],
                stdout=out,
                stderr=subprocess.STDOUT,
                env=os.environ | {"PYTHONUNBUFFERED": "1"} | (environment or {}),
            )
        try:
            address = re.compile(r"http://\S+?:\d+")
            wait_until(lambda: address.search(output.read_text()) or server.poll() is not None)
            found = address.search(output.read_text())
            assert found, f"the server has stopped: {output.read_text()}"
            yield found[0], server.pid
        finally:
            server.terminate()
            server.wait()
        assert "Traceback" not in output.read_text(), output.read_text()


@contextmanager
def browsing() -> Iterator[Any]:
    """Run a browser."""
    from playwright.sync_api import sync_playwright

    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=chromium(), args=[*FLAGS], timeout=1000 * PATIENCE
        )
        yield browser
        browser.close()


class Visitor:
    """A browser tab, with methods for the actions of a user.

    Parameters
    ----------
    browser
        The browser that opens the tab.
    address
        The address of the server.
    size
        The size of the window in pixels. A tab of the size `PHONE` has a touch screen. The default is `LAPTOP`, or
        `PHONE` if `ACCORD_PHONE` is 1.

    Attributes
    ----------
    troubles : list of str
        Warnings and errors on the console, and requests to other servers.
    """

    def __init__(
        self, browser: Any, address: str, size: tuple[int, int] | None = None, **settings: Any
    ) -> None:
        if size is None:
            size = PHONE if os.environ.get("ACCORD_PHONE") == "1" else LAPTOP
        if size == PHONE:
            settings = {"has_touch": True, "is_mobile": True, **settings}
        width, height = size
        self.address = address
        self.context = browser.new_context(viewport={"width": width, "height": height}, **settings)
        self.context.set_default_timeout(1000 * PATIENCE)
        self.page = self.context.new_page()
        self.troubles: list[str] = []
        self.page.on("console", self._logged)
        self.page.on("pageerror", lambda error: self.troubles.append(str(error)))
        self.page.on("request", self._requested)

    def _logged(self, message: Any) -> None:
        if message.type in ("warning", "error"):
            self.troubles.append(f"{message.type}: {message.text}")

    def _requested(self, request: Any) -> None:
        where = urlsplit(request.url)
        if where.scheme not in ("data", "blob") and f"http://{where.netloc}" != self.address:
            self.troubles.append(f"requested {request.url}")

    def goto(self, path: str) -> None:
        """Open a path of the site without waiting for charts."""
        self.page.goto(self.address + path)

    def open(self, path: str) -> None:
        """Open the page of a model, and wait until its views are drawn."""
        self.goto(path)
        self.wait_until_drawn()

    def switch_to(self, path: str) -> None:
        """Like `open`, but after `leave` keep the loaded scripts, as a link does. This takes half of the time."""
        if self.page.url != self.address + NOWHERE:
            self.open(path)
            return
        self._route(path)
        self.wait_until_drawn()

    def leave(self) -> None:
        """Go to a page of the site that has only an error message. This discards the run and all its settings."""
        if self.page.url.startswith(self.address):
            self._route(NOWHERE)
            self.page.wait_for_selector(".accord-results .v-alert")

    def _route(self, path: str) -> None:
        self.page.evaluate(
            "path => { history.pushState(null, '', path); dispatchEvent(new PopStateEvent('popstate')); }",
            path,
        )

    def wait_until_drawn(self) -> None:
        """Wait until every view is on the screen."""
        self.page.wait_for_selector("[data-frame]", state="attached")
        self.page.wait_for_selector('[data-control="seed"]', state="attached")  # the settings come last
        self.page.wait_for_function(
            "() => [...document.querySelectorAll('.accord-chart')]"
            ".every(each => each.querySelector('[role=img] canvas'))"
        )

    def button(self, name: str) -> Any:
        """Return the button with this name."""
        return self.page.get_by_role("button", name=name, exact=True)

    def copy(self, name: str) -> str:
        """Press a button that copies a text, and return the content of the clipboard."""
        self.context.grant_permissions(["clipboard-read", "clipboard-write"])
        self.button(name).click()
        self.page.get_by_role("textbox", name=name, exact=True).wait_for()
        return str(self.page.evaluate("() => navigator.clipboard.readText()"))

    def press(self, name: str) -> None:
        """Press a button, and wait for the frame that it causes."""
        with self.next_frame():
            self.button(name).click()

    @contextmanager
    def next_frame(self) -> Iterator[None]:
        """Run the body of the `with` statement, and wait for the next frame."""
        before = self.frame
        yield
        self.wait("before => document.querySelector('[data-frame]')?.dataset.frame != before", before)

    def wait(self, script: str, argument: Any = None) -> None:
        """Wait until a script in the page returns a true value."""
        self.page.wait_for_function(script, arg=argument)

    def wait_for(self, happened: Callable[[], bool]) -> None:
        """Wait until a condition outside the page is true."""
        wait_until(
            happened, lambda: self.page.wait_for_timeout(20)
        )  # processes the browser's events meanwhile

    def wait_until_inside(self, selector: str, width: float, height: float = inf) -> None:
        """Wait until elements lie within a width and a height. The layout follows a new window size with a delay."""
        self.wait_for(
            lambda: all(
                box["x"] >= 0 and box["x"] + box["width"] <= width and box["y"] + box["height"] <= height
                for box in self.boxes(selector)
            )
        )

    @property
    def frame(self) -> str:
        """The number of the frame on the page."""
        return str(self.page.get_attribute("[data-frame]", "data-frame"))

    @property
    def step(self) -> int:
        """The present step."""
        return int(re.search(r"\d+", self.page.inner_text(".accord-step"))[0])  # type: ignore[index]

    def wait_for_step(self, step: int) -> None:
        """Wait until the page shows a step."""
        self.wait(
            "n => RegExp(`step ${n}\\\\b`).test(document.querySelector('.accord-step')?.innerText)", step
        )

    def wait_until_past(self, step: int) -> None:
        """Wait until a run that is playing has reached a step. The page may skip the step itself."""
        self.wait(
            "n => Number(document.querySelector('.accord-step')?.innerText.match(/\\d+/)?.[0]) >= n", step
        )

    @property
    def running(self) -> bool:
        """Whether the run has a next step."""
        return bool(self.button("Step").is_enabled())

    @property
    def verdicts(self) -> list[str]:
        """The text for each property in the verdict, and the results of the deals."""
        return list(self.page.locator(".accord-property, .accord-deals b").all_text_contents())

    @property
    def charts(self) -> dict[str, Any]:
        """The option of each chart, by the title of the view."""
        return dict(
            self.page.evaluate(
                "() => Object.fromEntries([...document.querySelectorAll('.accord-chart')].map("
                "each => [each.accordChart.name, JSON.stringify(each.accordChart.whole)]))"
            )
        )

    @property
    def text(self) -> str:
        """All text on the page."""
        return str(self.page.inner_text("body"))

    def control(self, path: str) -> Any:
        """Return the input element of a control. Open the part of the settings in which it can be hidden."""
        if path != "seed" and self.button("Settings").get_attribute("aria-expanded") == "false":
            self.button("Settings").click()
            self.page.wait_for_selector(f'[data-control="{path}"]', state="attached")
        self.page.evaluate(
            "() => document.querySelectorAll('.accord-more').forEach(each => (each.open = true))"
        )
        return self.page.locator(f'[data-control="{path}"] input').first

    def type(self, path: str, text: str) -> None:
        """Type a text into a control."""
        self.control(path).fill(text)
        self.control(path).press("Enter")

    def message(self, path: str) -> str:
        """Return the text of a control, including the message below it."""
        return str(
            self.control(path).locator("xpath=ancestor::*[contains(@class, 'v-input ')][1]").inner_text()
        )

    @contextmanager
    def window(self, width: int, height: int) -> Iterator[None]:
        """Change the size of the window for the body of the `with` statement."""
        before = self.page.viewport_size
        self.page.set_viewport_size({"width": width, "height": height})
        try:
            yield
        finally:  # the next test gets the same tab
            self.page.set_viewport_size(before)

    def boxes(self, selector: str) -> list[dict[str, float]]:
        """Return the positions and sizes of elements, in one request. An element that is not displayed has None."""
        return list(
            self.page.locator(selector).evaluate_all(
                """elements => elements.map(each => {
                  const { x, y, width, height } = each.getBoundingClientRect();
                  return each.getClientRects().length ? { x, y, width, height } : null;
                })"""
            )
        )

    def close(self) -> None:
        """Close the tab."""
        self.context.close()
