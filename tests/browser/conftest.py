"""Fixtures: one server, one browser and a few tabs for all tests in a process."""

from collections.abc import Iterator
from typing import Any

import accord
import pytest

from .visitor import PHONE, STILL, WATCH, Visitor, browsing, missing, serving


@pytest.fixture(scope="session")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Start a server as a user does, with all models, one model of Mesa and a sweep. Return its address."""
    if reason := missing():
        pytest.skip(reason)
    folder = tmp_path_factory.mktemp("served") / "runs"
    accord.sweep("averaging", {"traitors": [0, 1], "rule": ["linear", "w-msr"]}, out=folder)
    with serving((*WATCH, "mesa.examples:Schelling", "--results", str(folder))) as (where, _):
        yield where


@pytest.fixture(scope="session")
def browser() -> Iterator[Any]:
    """Start the browser. Playwright allows only one session in a process, so all tests must share this one."""
    if reason := missing():
        pytest.skip(reason)
    with browsing() as running:
        yield running


@pytest.fixture(scope="session")
def tabs(address: str, browser: Any) -> list[Visitor]:
    """Return the tabs of two users."""
    visitors = [Visitor(browser, address) for _ in range(2)]
    for visitor in visitors:
        visitor.context.add_init_script(STILL)
    return visitors


@pytest.fixture(scope="session")
def phone_tab(address: str, browser: Any) -> Visitor:
    """Return the tab of a phone, which has a touch screen."""
    visitor = Visitor(browser, address, PHONE)
    visitor.context.add_init_script(STILL)
    return visitor


def _lent(tab: Visitor) -> Iterator[Visitor]:
    tab.troubles.clear()
    yield tab
    tab.leave()  # a run that still plays would keep a core busy during later tests
    assert not tab.troubles


@pytest.fixture
def visitor(tabs: list[Visitor]) -> Iterator[Visitor]:
    """Return the tab that all tests share. Check that the test caused no console errors."""
    yield from _lent(tabs[0])


@pytest.fixture
def another(tabs: list[Visitor]) -> Iterator[Visitor]:
    """Return the tab of a second user."""
    yield from _lent(tabs[1])


@pytest.fixture
def phone_visitor(phone_tab: Visitor) -> Iterator[Visitor]:
    """Return the tab of a user with a phone, whichever size the other tabs have."""
    yield from _lent(phone_tab)
