"""The panel of settings: errors stay in sight, "More" stays open, and a page recovers from a restart of the server."""

from contextlib import ExitStack, closing
from typing import Any
from urllib.parse import urlsplit

import pytest

from .visitor import STILL, WATCH, Visitor, serving

SCENE = "/?scene=true-and-false-price&step=0"
IS_ERROR_IN_SIGHT = """text => {
  const message = document.querySelector(".accord-controls .v-input--error .v-messages");
  if (!message?.innerText.includes(text)) return false;
  const { left, top, bottom } = message.getBoundingClientRect();
  return [top + 3, bottom - 3].every((y) => message.contains(document.elementFromPoint(left + 20, y)));
}"""


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("path", "typed", "told"),
    [
        ("network", "rign", "did you mean 'ring'?"),
        ("network", "ring(n=3O)", "n='3O' is not a whole number; did you mean 30?"),
        ("placement", "given(0)", "nodes=0 is not a list"),
    ],
    ids=["name", "number", "list"],
)
def test_nothing_covers_the_message_about_a_typo(visitor: Visitor, path: str, typed: str, told: str) -> None:
    visitor.switch_to(SCENE)
    visitor.control(path).click()
    visitor.type(path, typed)
    visitor.wait(IS_ERROR_IN_SIGHT, told)
    visitor.control(path).press("Enter")
    visitor.wait(IS_ERROR_IN_SIGHT, told)
    visitor.control(path).press("ArrowDown")  # the keyboard still reaches the menu
    visitor.page.locator(".v-overlay--active .accord-menu").wait_for()


@pytest.mark.heavy
def test_an_error_at_a_distant_setting_comes_into_sight(visitor: Visitor) -> None:
    visitor.switch_to("/?model=averaging&traitors=2&placement=given(nodes=[1,2])&rule=w-msr")
    visitor.type("max_steps", "0")
    visitor.wait(IS_ERROR_IN_SIGHT, "max_steps=0")
    visitor.page.locator(".accord-more > summary").click()
    visitor.page.locator('[data-control="seed"] input').fill("x")
    visitor.page.keyboard.press("Enter")
    visitor.wait(IS_ERROR_IN_SIGHT, "must be a whole number")
    visitor.page.locator('[data-control="seed"] input').fill("4")
    visitor.page.keyboard.press("Enter")
    visitor.wait(IS_ERROR_IN_SIGHT, "max_steps=0")  # it is in the closed fold


@pytest.mark.heavy
def test_only_the_user_closes_more(visitor: Visitor) -> None:
    def change(path: str, text: str) -> None:
        visitor.page.locator(f'[data-control="{path}"] input').fill(text)
        visitor.page.keyboard.press("Enter")
        visitor.wait_for(lambda: f"{path}={text}" in visitor.page.url)
        visitor.press("Step")  # the settings of the new run have been drawn

    visitor.switch_to(SCENE)
    visitor.button("Settings").click()
    fold = visitor.page.locator(".accord-more")
    fold.get_by_text("More", exact=True).click()
    for path, text in (("max_steps", "77"), ("traitors", "2"), ("seed", "5")):
        change(path, text)
        assert fold.evaluate("fold => fold.open"), path
    fold.get_by_text("More", exact=True).click()
    change("traitors", "3")
    assert not fold.evaluate("fold => fold.open")


@pytest.mark.heavy
def test_a_part_without_a_value_says_that_it_is_not_set(visitor: Visitor) -> None:
    visitor.switch_to("/?model=market&step=0")
    field = visitor.control("network")
    field.wait_for()
    assert (field.input_value(), field.get_attribute("placeholder")) == ("", "not set")


@pytest.mark.heavy
def test_parameters_stand_under_their_part(visitor: Visitor) -> None:
    visitor.switch_to(SCENE)
    visitor.button("Settings").click()
    visitor.page.wait_for_selector('[data-control="network"]')
    shown = visitor.page.locator(".accord-controls [data-control]:visible")
    assert shown.evaluate_all("fields => fields.map((field) => field.dataset.control)")[:8] == [
        *("mechanism", "mechanism.size"),
        *("network", "network.rows", "network.columns"),
        *("traitors", "conduct", "conduct.factor"),
    ]


@pytest.mark.heavy
def test_refresh_now_reopens_the_run_after_a_restart_of_the_server(browser: Any) -> None:
    with ExitStack() as tabs:
        with serving() as (address, _):
            visitor = tabs.enter_context(closing(Visitor(browser, address)))
            visitor.context.add_init_script(STILL)
            visitor.open("/?model=averaging&seed=1&step=3")
        with serving((*WATCH, "--port", str(urlsplit(address).port))):
            with visitor.page.expect_navigation():
                visitor.button("Refresh now").click()
            visitor.wait_until_drawn()
            visitor.press("Step")
            assert visitor.step == 4
