"""Sales: the deals of a Mesa model's agents."""

from pathlib import Path
from typing import Any

import accord
from accord.analysis.run_plots.diagrams.sales import sales
from accord.experiments.user_code.loading import load_model

FIRMS = f"{Path(__file__).parents[2] / 'own_models/firms.py'}:Firms"


def test_deals_are_drawn_at_their_steps_and_counted() -> None:
    model: Any = load_model(FIRMS)(traitors=1, placement="given(nodes=[3])", conduct="bluff", rng=1).run()
    first, second, _ = accord.deals(model)["price"]
    prices, counts = sales(model)
    assert {mark.name: mark.xy.tolist() for mark in prices.marks} == {
        "Kept, neither side lied": [[1, first]],
        "Kept, buyer or seller lied": [[2, second]],
    }
    assert prices.marks[1].texts[0].startswith("Agent 0 buys from agent 3")
    assert counts.title == "2 deals in 3 attempts"  # the third cost exceeds the value
    assert [mark.xy[:, 1].tolist() for mark in counts.marks] == [[0, 1, 1, 1], [0, 0, 1, 1]]


def test_the_view_fits_after_the_first_attempt_and_can_draw_earlier_steps() -> None:
    model = load_model(FIRMS)(rng=1)
    assert not sales.fits(model)
    assert [plot.marks for plot in sales(model)] == [[], []]
    model.step()
    assert sales.fits(model)
