from collections.abc import Callable
from typing import Any

import ipyvuetify as vw
import solara
from accord.analysis.browser.inputs import use_input
from solara.alias import rv


def test_a_frame_keeps_unfinished_input_and_a_new_value_replaces_it(rendered: Callable[..., Any]) -> None:
    frame, value, finished = solara.reactive(0), solara.reactive("1"), []

    @solara.component
    def Page() -> None:
        with solara.Div(classes=[f"frame-{frame.value}"]):
            use_input(rv.TextField(label="seed"), value.value, finished.append)

    (field,) = (each for each in rendered(Page())() if isinstance(each, vw.TextField))
    assert field.v_model == "1"
    field.v_model = "4"
    frame.value = 1
    assert (field.v_model, finished) == ("4", [])
    field.fire_event("finished", {"detail": "42"})
    value.value = "7"
    assert (field.v_model, finished) == ("7", ["42"])
