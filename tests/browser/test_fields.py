"""Fields and sliders of the settings: only a finished change opens a new run."""

import pytest

from .visitor import Visitor

RUN = "/?model=averaging&traitors=2&seed=1&step=3"
OPEN_MENU = ".v-overlay--active .accord-menu"


def wait_for_setting(visitor: Visitor, setting: str) -> None:
    visitor.wait("setting => decodeURIComponent(location.search).split('&').includes(setting)", setting)


@pytest.mark.heavy
def test_a_typed_part_counts_after_enter_or_tab(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    field = visitor.control("network")
    field.click()
    field.press_sequentially("rin")
    visitor.page.locator(OPEN_MENU).wait_for()
    with visitor.next_frame():  # the server has answered all earlier messages
        visitor.button("Step").dispatch_event("click")
    assert not visitor.button("Discard changes").count()

    field.press_sequentially("g")
    field.press("Enter")
    wait_for_setting(visitor, "network=ring")
    visitor.wait_for(lambda: field.input_value() == "Ring")
    assert not visitor.page.locator(OPEN_MENU).count()

    field.fill("petersen")
    field.blur()
    wait_for_setting(visitor, "network=petersen")


@pytest.mark.heavy
def test_the_menu_of_a_part_takes_a_click_or_keys(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    field, menu = visitor.control("rule"), visitor.page.locator(OPEN_MENU)
    field.click()
    menu.get_by_text("Median", exact=True).click()
    wait_for_setting(visitor, "rule=median")
    menu.wait_for(state="detached")
    visitor.page.locator('[data-control="rule"] [title*="rule=median"]').wait_for()  # the settings come last

    field.fill("Trimm")
    menu.get_by_text("Median", exact=True).wait_for(state="detached")
    menu.get_by_text("ed mean").wait_for()
    field.press("ArrowDown")
    visitor.page.locator(f"{OPEN_MENU} .v-list-item:focus").press("Enter")
    visitor.wait("() => location.search.includes('rule=trimmed')")
    assert not visitor.button("Discard changes").count()


@pytest.mark.heavy
def test_a_slider_takes_keys_and_drags(visitor: Visitor) -> None:
    visitor.switch_to(RUN)
    handle = visitor.page.get_by_role("slider", name="Number of traitors, slider")
    handle.press("ArrowRight")
    wait_for_setting(visitor, "traitors=3")

    handle.hover()
    box, mouse = handle.bounding_box(), visitor.page.mouse
    mouse.down()
    mouse.move(box["x"] + 60, box["y"], steps=3)
    mouse.up()
    dragged = handle.get_attribute("aria-valuenow")
    assert int(dragged) > 3
    wait_for_setting(visitor, f"traitors={dragged}")


@pytest.mark.heavy
def test_enter_finishes_a_field_that_wraps(visitor: Visitor) -> None:
    visitor.switch_to(f"{RUN}&max_steps=5")
    page = visitor.page
    page.get_by_text("Compare many runs").click()
    page.get_by_label("Columns").first.select_option("network")
    levels = page.locator("textarea:not([aria-hidden])")
    levels.fill("ring,petersen")
    levels.press("Enter")
    assert levels.input_value() == "ring,petersen"
    page.get_by_label("runs for each cell").fill("1")
    visitor.button("Run").click()
    page.locator(".accord-many code", has_text="network=ring,petersen --replicates 1").wait_for()
