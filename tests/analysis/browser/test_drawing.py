import json
from collections.abc import Callable
from typing import Any

import numpy as np
from accord.analysis.browser.drawing import Drawing


def test_a_click_reports_the_step_or_the_target(rendered: Callable[..., Any]) -> None:
    told: list[Any] = []
    option = {"series": [{"data": [{"step": 3}, {"go": [0, 1]}]}]}
    every = rendered(
        Drawing(option=option, name="Map", height=200, event_step=told.append, event_go=told.append)
    )()
    (drawn,) = (each for each in every if hasattr(each, "option"))
    assert json.loads(drawn.option) == option
    drawn.vue_event_step(3)
    drawn.vue_event_go([0, 1])
    assert told == [3, [0, 1]]


def test_numbers_that_json_does_not_have_are_missing(rendered: Callable[..., Any]) -> None:
    option = {"series": [{"name": "NaN", "data": [np.nan, -np.inf, np.int64(3)]}]}
    (drawn,) = (each for each in rendered(Drawing(option, "Map", 200))() if hasattr(each, "option"))
    assert json.loads(drawn.option) == {"series": [{"name": "NaN", "data": [None, None, 3]}]}


def test_the_links_of_a_crowd_are_sent_separately(rendered: Callable[..., Any]) -> None:
    links, crowd = {"data": [2, 0, 0, 5, 5]}, {"crowd": True, "data": [[0, 0], [5, 5]]}
    every = rendered(Drawing({"series": [links, crowd]}, "Network", 200))()
    (drawn,) = (each for each in every if hasattr(each, "option"))
    assert (json.loads(drawn.links), json.loads(drawn.option)) == (links, {"series": [crowd]})
