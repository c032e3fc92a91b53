from threading import Event

import numpy as np
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.cells import Cell
from accord.analysis.browser.control_panel import ControlPanel
from accord.analysis.browser.diagram import links
from accord.analysis.browser.model_page import Run, _Bench
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.settings import Habits
from accord.analysis.browser.transport import Transport
from accord.analysis.browser.verdict_panel import Judged
from accord.models import Averaging

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_a_cell_counts_its_telling_runs() -> None:
    cell = Cell(0, 1, 0.5, 0.1, 0.9, telling=4, successes=2, runs=6, unfinished=1)
    assert cell.telling == cell.valued == 4


@pytest.fixture
def playback() -> Playback:
    return Playback(Averaging, Address("averaging", {"network": "ring(n=5)"}, seed=3))


def test_links_accept_a_model() -> None:
    model = Averaging(network="path(n=2)", rng=1)
    where = np.array([[3, 4], [5, 9]])
    assert links(model, where)["data"] == [2, 3, 4, 5, 9]
    assert links(model=model, where=where) == links(model.network, where)


def test_a_component_stays_a_component() -> None:
    element = Judged(None, None, told="held", to=print)
    assert (element.component, element.kwargs) == (Judged, {"text": "held", "to": print})
    assert hasattr(Judged, "widget")


def test_callbacks_get_addresses_and_names(playback: Playback) -> None:
    calls = []
    ControlPanel(playback, go_to=calls.append).args[1](playback)
    for element in (Run(playback, calls.append), Run(playback, calls.append, open_model=calls.append)):
        _, show_other, open_path = element.args
        show_other(playback)
        open_path("/?model=market")
    assert calls == [playback.address, playback.address, Address("market"), playback, "market"]


def test_plays_becomes_a_habit(playback: Playback) -> None:
    bench = _Bench(None, None, print, None, print, None, Habits())
    assert Run(playback, bench, print, print, True, Event()).args[1].habits.plays


def test_a_pause_goes_to_the_present_step(playback: Playback) -> None:
    steps = []
    playback.go(2)
    Transport(playback, 0, True, print, 5, print, steps.append).args[3]()
    assert steps == [2]
    assert (
        Transport(playback, 0, playing=False, play=print, speed=5, set_speed=print, to=print).args[3] is None
    )


def test_the_selection_still_lists_the_properties(old):
    assert old("analysis.browser.selection").properties is old("analysis.runs.outcomes").list_properties
