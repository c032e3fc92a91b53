"""Buttons keep their places, the speed and the pinned run."""

import pytest

from .visitor import LAPTOP, Visitor


@pytest.mark.heavy
def test_buttons_keep_their_places_the_speed_and_the_pinned_run(visitor: Visitor) -> None:
    with visitor.window(*LAPTOP):  # on a phone, the tools are below the charts of both runs
        visitor.switch_to("/?model=price-ledger")
        visitor.page.get_by_label("speed").select_option("20 steps/s")
        buttons = ".accord-switches [role=group] button, .accord-tools button"
        places = visitor.boxes(buttons)
        visitor.button("Pin").click()
        visitor.button("Unpin").wait_for()
        visitor.page.get_by_role("group", name="Traitors").get_by_role("button", name="3", exact=True).click()
        visitor.page.get_by_text("The pinned run has number of traitors = 6 (now 3).").wait_for()
        assert visitor.page.get_by_label("speed").input_value() == "20 steps/s"
        assert visitor.boxes(buttons) == places

        assert "traitors=3" in visitor.copy("Link")
        assert visitor.copy("Python").endswith("traitors=3, rng=138).run()")
        assert visitor.button("Unpin").is_visible()
