"""The curves of a Mesa model join the steps at which it has collected data."""

from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.models.mesa_model import MesaModel

from ....models.mesa_model.test_collection_steps import Town


def read_points(view: str, step: int, **settings: str) -> list[Any]:
    address = Address("own", {**settings, "of_agents": "true", "max_steps": str(step)}, step=step)
    chart = views[view](Playback(MesaModel.of(Town), address))
    return [point["value"] for point in chart["series"][0]["data"]]


@pytest.mark.parametrize("view", ["records", "disagreement", "agent-reporters"])
def test_curves_have_no_gaps_between_the_collections(view: str) -> None:
    assert read_points(view, 11, when="both") == [[5, 50], [10, 100]]
    # A long curve shows only some points. All even steps lack data here.
    points = read_points(view, 602, every="2", first="1")
    assert len(points) > 150
    assert (points[0], points[-1]) == ([1, 10], [601, 6010])
    assert all(work == 10 * step for step, work in points)
