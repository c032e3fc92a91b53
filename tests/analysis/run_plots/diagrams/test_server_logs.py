"""The logs of servers show conflicts, lies and faults."""

from typing import Any

from accord.analysis.run_plots.diagrams.server_logs import server_logs
from accord.analysis.run_plots.picture import picture
from accord.analysis.styles.style import VERMILION
from accord.models.catalogue import models

BELOW = {"allow_below_bound": True, "traitors": 1}


def row(sketch: Any, name: str) -> list[str]:
    """Return the texts in the first row with a name."""
    (x, y), *_ = (each.at for each in sketch.texts if each.text == name)
    return [each.text for each in sketch.texts if each.at[1] == y and each.at[0] > x]


def test_a_lost_disk_gives_two_entries_for_one_place() -> None:
    model = models["servers"](
        network="complete(n=3)",
        protocol="raft(heartbeat=9, initial_election=true)",
        **{"clients": 1, "commands": 2, "pause": 5, "traitors": 1, "placement": "first"},
        conduct="crash(at=30, recover=1, loses=disk)",
        channel="partition(groups=[[2]], until=30) + partition(groups=[[1]], at=30, until=80)",
        rng=29,
    )
    sketch = server_logs(model.run())
    assert [row(sketch, name) for name in ("server 1", "★ server 2", "client 0")] == [
        ["–", "W1"],
        ["–", "R"],
        ["W1", "R0"],
    ]
    assert sum(box.colour == VERMILION for box in sketch.boxes) == 3  # both entries, and the answer
    assert {"★ leader", "cut off", "down"} <= {*sketch.key}


def test_a_lying_server_shows_its_answers_and_a_crashed_one_its_log() -> None:
    lying = models["registers"](
        protocol="read-one", **BELOW, conduct="forging", placement="given(nodes=[1])", rng=1
    )
    sketch = server_logs(lying.run())
    assert ({*row(sketch, "server 1")}, sketch.title[1]) == ({"1"}, "3 reads got a wrong answer.")
    hunted = models["servers"](**BELOW, commands=4, pause=5, conduct="hunting(at=20)", rng=1)
    assert "traitor's answer" not in server_logs(hunted.run()).key


def test_omitted_servers_are_counted() -> None:
    (ax,) = picture(models["servers"](network="complete(n=9)", commands=1, rng=1).run()).axes
    assert "Latest committed entries of 7 of the 9 servers" in [each.get_text() for each in ax.texts]
