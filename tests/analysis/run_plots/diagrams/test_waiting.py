"""What the processes of a deadlock did."""

from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.run_plots.diagrams.waiting import rounds_of, waiting
from accord.analysis.styles.style import BLUE, GREY, PURPLE, VERMILION
from accord.models.catalogue import models


def test_one_process_gives_back_so_that_both_finish() -> None:
    rounds = rounds_of(models["deadlock"](rng=1).run())
    assert rounds == {"Start": ["waits"] * 2, "1": ["gives back", "finished"], "2": ["finished"] * 2}


def test_the_states_of_all_rounds_are_in_columns() -> None:
    playback = Playback(models["deadlock"], Address("deadlock", {"processes": "5"}, seed=2, step=99))
    sketch = waiting(playback.model)
    assert [text.text for text in sketch.texts[5:7]] == ["Start", "1"]
    states = [box.colour for box in sketch.boxes]
    assert states[:5] == [GREY] * 5
    assert states[-5:] == [BLUE] * 5
    assert states.count(VERMILION) == playback.model.outcome()["restarts"]


def test_a_process_that_acts_alone_is_marked() -> None:
    playback = Playback(models["deadlock"], named("handover-alone").side.address.at(10))
    assert "acts alone" not in waiting(playback.model).key
    playback.go(11)
    marked = [divmod(at, 2) for at, box in enumerate(waiting(playback.model).boxes) if box.colour == PURPLE]
    assert marked == [(9, *playback.model.verdict["agreement"].witnesses)]
