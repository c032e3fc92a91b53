"""Lines of sequence charts: crashes, restarts, lost disks, partitions and new leaders appear at their times."""

from typing import Any

import pytest
from accord.analysis.run_plots.sequences.chart import SequenceChart
from accord.analysis.run_plots.sequences.lines import INCIDENTS, Line
from accord.models import Servers


def lines_of(**settings: Any) -> tuple[Line, ...]:
    model = Servers(**{"network": "complete(n=3)", "clients": 1, "commands": 2, "rng": 1, **settings})
    return SequenceChart.of(model.run()).lines


def test_a_chart_shows_incidents_at_their_times() -> None:
    lines = lines_of(
        protocol="raft(initial_election=true)",
        traitors=1,
        placement="first",
        conduct="crash(at=5, recover=20, loses=disk)",
        channel="partition(groups=[[1]], at=25, until=27)",
    )
    assert [line[:4] for line in lines if line.kind in INCIDENTS] == [
        (5, "lost disk", (0,), "loses its disk"),
        (15, "leader", (1,), "leads term 1"),
        (25, "partition", (), "partition: 0, 2, client 0 | 1"),
        (25, "restart", (0,), "restarts"),
        (27, "partition", (), "partition ends"),
    ]
    down = [line.time for line in lines if line.down == (0,)]
    assert (down[0], down[-1]) == (5, 25)
    # the timers of a conduct are not timers of the party
    assert {line.text for line in lines if line.kind == "timer"} == {"timer tick", "timer (0, 0)"}


@pytest.mark.parametrize(
    ("channel", "text"),
    [
        ("partition(groups=[[0]])", "partition: 0 | all others"),
        ("partition(groups=[[0, 1], [2]])", "partition: 0, 1 | 2 | 3, 4, client 0"),
        ("partition(groups=[[0]], blocks=out)", "partition: 0 cannot send to all others"),
        ("partition(groups=[[0]], blocks=in)", "partition: all others cannot send to 0"),
        ("bridge", "bridge: 0, 1 | 3, 4"),
        ("majority-ring", "majority-ring begins"),
    ],
)
def test_a_partition_names_its_sides(channel: str, text: str) -> None:
    assert lines_of(network="complete(n=5)", channel=channel, max_steps=2)[0] == Line(
        0, "partition", (), text
    )
