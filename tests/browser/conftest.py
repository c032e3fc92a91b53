"""Fixtures: one server and one browser for all tests in a process."""

from collections.abc import Iterator
from typing import Any

import pytest

from .visitor import WATCH, Visitor, browsing, missing, serving


@pytest.fixture(scope="session")
def address() -> Iterator[str]:
    """Start a server as a user does, with all models and one model of Mesa. Return its address."""
    if reason := missing():
        pytest.skip(reason)
    with serving((*WATCH, "mesa.examples:Schelling")) as (where, _):
        yield where


@pytest.fixture(scope="session")
def browser(address: str) -> Iterator[Any]:
    with browsing() as running:
        yield running


@pytest.fixture(scope="session")
def tab(browser: Any, address: str) -> Iterator[Visitor]:
    visitor = Visitor(browser, address)
    yield visitor
    visitor.close()


@pytest.fixture(scope="module")
def tab_of_file(tab: Visitor) -> Iterator[Visitor]:
    """Leave the last page of a file. A run that still plays would keep a core busy during all later tests."""
    yield tab
    tab.page.goto("about:blank")


@pytest.fixture
def visitor(tab_of_file: Visitor) -> Iterator[Visitor]:
    """Return the tab that all tests share. Check that the test caused no console errors."""
    tab_of_file.troubles.clear()
    yield tab_of_file
    assert not tab_of_file.troubles


@pytest.fixture
def another(browser: Any, address: str) -> Iterator[Visitor]:
    """Return a tab of a second user."""
    visitor = Visitor(browser, address)
    yield visitor
    visitor.close()
    assert not visitor.troubles
