"""The slider says when the length of a run is not known."""

import pytest

from .visitor import Visitor


@pytest.mark.heavy
def test_the_end_is_unknown_until_the_run_has_reached_it(visitor: Visitor) -> None:
    visitor.switch_to("/?model=averaging&network=star(n=600)&max_steps=3&step=1")
    visitor.page.get_by_text("step 1, end unknown").wait_for()
    visitor.button("To the end").click()
    visitor.page.wait_for_selector(".accord-step .ended")
    visitor.button("Reset").click()
    visitor.page.get_by_text("step 0", exact=True).wait_for()
