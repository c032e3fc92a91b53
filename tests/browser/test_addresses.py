"""Addresses: a link reopens its run, and an invalid address shows an error message."""

import re

import pytest

from .visitor import Visitor


@pytest.mark.heavy
def test_a_permanent_link_reopens_the_step(visitor: Visitor, another: Visitor) -> None:
    visitor.switch_to("/?model=averaging&network=ring(n=12)&traitors=2&seed=3")
    for _ in range(3):
        visitor.press("Step")
    lasting = visitor.copy("Link").removeprefix(visitor.address)
    assert lasting == "/?model=averaging&network=ring(n=12)&traitors=2&seed=3&step=3"
    visitor.page.wait_for_url(f"**{lasting}")  # the address bar always names the step
    visitor.page.reload()
    visitor.wait_until_drawn()
    assert visitor.step == 3
    another.open(lasting)
    assert (another.step, another.charts, another.verdicts) == (3, visitor.charts, visitor.verdicts)
    another.press("Back")
    visitor.press("Back")
    assert (another.step, another.charts, another.verdicts) == (2, visitor.charts, visitor.verdicts)


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("path", "told"),
    [
        ("/?model=averagin", "did you mean 'averaging'"),
        ("/?model=<img src=x>", "unknown model '<img src=x>'"),
        ("/?model=averaging&network=<img src=x>", "<img src=x>"),
    ],
    ids=lambda text: re.sub(r"\W+", "-", text[:30]),
)
def test_an_invalid_address_shows_the_reason(visitor: Visitor, path: str, told: str) -> None:
    visitor.goto(path)
    visitor.page.get_by_text(told).first.wait_for()
    assert "Traceback" not in visitor.text
    assert '.py"' not in visitor.text
    assert not visitor.page.locator("img").count()
    assert not visitor.page.locator(".accord-model").count()


@pytest.mark.heavy
@pytest.mark.parametrize(
    "path", ["/nosuch", "/%2e%2e/%2e%2e/etc/passwd", "/static/public/%2e%2e/%2e%2e/pyproject.toml"]
)
def test_there_are_no_other_pages(visitor: Visitor, path: str) -> None:
    answer = visitor.context.request.get(visitor.address + path)
    assert answer.status == 404
    assert "no such page" in answer.text()
    assert len(answer.text()) < 100
