"""The site that `make docs` has built: it needs no network, its search finds the manual, and it fits a phone."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import accord
import pytest

from ..waiting import PATIENCE

SITE = Path(accord.__file__).resolve().parent / "build" / "site"
SEARCHES = {
    "bluff": {"adversaries", "studies/bluffs", "catalogue/conducts"},
    "quorum": {"servers", "generals", "terms"},
    "Excel": {"tables"},
    "minimum wage": {"markets"},
    "Sybil": {"sybils"},
    "ZOPA": {"negotiators"},
    "incentive compatible": {"auctions", "incentives"},
}
WIDE = [
    "README",
    "docs/README",
    "docs/api",
    "docs/commands",
    "docs/catalogue/models",
    "docs/results",
    "docs/tutorial",
]


@pytest.fixture(scope="module")
def phone(browser: Any) -> Iterator[Any]:
    """Return a narrow tab. Check that it requested only files that exist, and had no errors."""
    if not (SITE / "index.html").exists():
        pytest.skip("needs the site: make docs")
    troubles: list[str] = []
    with browser.new_page(viewport={"width": 390, "height": 844}, offline=True) as page:
        page.set_default_timeout(1000 * PATIENCE)
        page.on(
            "request",
            lambda request: request.url.startswith(("file:", "data:")) or troubles.append(request.url),
        )
        page.on("console", lambda message: message.type != "error" or troubles.append(message.text))
        page.on("pageerror", lambda error: troubles.append(str(error)))
        yield page
    assert troubles == []


def test_the_index_opens_the_front_page(phone: Any) -> None:
    phone.goto((SITE / "index.html").as_uri(), wait_until="commit")
    phone.wait_for_url("**/docs/README.html")
    assert phone.locator("nav[aria-label=Manual] a[href='tutorial.html']").count() == 1


def test_the_navigation_has_every_page(phone: Any) -> None:
    phone.goto((SITE / "docs/README.html").as_uri())
    links = phone.locator("nav[aria-label=Manual] a").evaluate_all(
        "all => all.map(a => a.getAttribute('href'))"
    )
    assert {page.name for page in SITE.glob("docs/*.html")} - set(links) == {"README.html"}


@pytest.mark.heavy
@pytest.mark.parametrize("word", SEARCHES)
def test_a_search_finds_the_right_page_among_the_first_three(phone: Any, word: str) -> None:
    phone.goto(f"{(SITE / 'search.html').as_uri()}?q={word}")
    phone.get_by_text("Search finished").wait_for()
    links = [link.get_attribute("href") for link in phone.locator("ul.search li > a").all()[:3]]
    assert {link.removeprefix("docs/").partition(".html")[0] for link in links} & SEARCHES[word], links


@pytest.mark.heavy
@pytest.mark.parametrize("page", WIDE)
def test_a_page_is_no_wider_than_a_phone(phone: Any, page: str) -> None:
    phone.goto((SITE / f"{page}.html").as_uri())
    assert phone.evaluate("document.documentElement.scrollWidth") <= 390


@pytest.mark.heavy
def test_a_card_of_the_gallery_has_a_study_with_its_answer(phone: Any) -> None:
    phone.goto((SITE / "docs/results.html").as_uri())
    card = phone.locator("td:has(a[href='studies/bluffs.html'])")
    assert card.locator("a[href='studies/bluffs.html'] img").count() == 1
    assert not card.locator("details p").is_visible()
    card.get_by_text("Answer", exact=True).click()
    assert card.locator("details p").is_visible()
