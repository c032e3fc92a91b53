"""Sequence charts in letters: pictures that a person can check."""

from typing import Any

from accord.analysis.run_plots.sequences.chart import Line, SequenceChart
from accord.models import Generals


def chart(
    *lines: Line, parties: tuple[int, ...] = (0, 1, 2), traitors: tuple[int, ...] = ()
) -> SequenceChart:
    return SequenceChart(lines, parties, traitors)


def drawn(*lines: Line, width: int = 60, **settings: Any) -> list[str]:
    return chart(*lines, **settings).text(width=width).splitlines()


def test_arrows_go_from_sender_to_receivers() -> None:
    assert drawn(
        Line(0, "start", (0, 1, 2), "start"),
        Line(1, "message", (1,), "vote(1)", 0),
        Line(1, "message", (2,), "vote(1)", 0),
        Line(1, "message", (1, 2), "vote(1)", 0),
        Line(2, "message", (0, 2), "no()", 1),
        Line(2, "message", (0,), "no()", 2),
    ) == [
        "  time      party 0      party 1      party 2",
        "     0         ○            ○            ○  start",
        "     1         ├─ vote(1) ─▶│            │",
        "               ├─ vote(1) ──┼───────────▶│",
        "               ├─ vote(1) ─▶┼───────────▶│",
        "     2         │◀───────────●── no() ───▶│",
        "               │◀───────────┼─── no() ───┤",
        "",
        "  ○ start   ● sends to both sides",
    ]


def test_traitors_decisions_timers_and_losses_are_marked() -> None:
    assert drawn(
        Line(0.5, "timer", (0, 1), "timer 1", detail="1"),
        Line(1, "lost", (0,), "ok()", 1),
        Line(1.25, "decision", (0,), "decides 1", detail="1"),
        Line(1.25, "gap", (), "7 lines left out"),
        parties=(0, 1),
        traitors=(1,),
    ) == [
        "  time       party 0       traitor 1",
        "  0.50          ◷              ◷  timer 1",
        "  1.00          │✕─── ok() ────┤",
        "  1.25          ◆ decides 1    ┊",
        "                ⋮              ⋮  7 lines left out",
        "",
        "  ◷ timer   ◆ decides   ✕ never arrives, drawn when sent   ┊",
        "  traitor",
    ]


def test_crashes_leaders_and_partitions_are_marked() -> None:
    assert drawn(
        Line(1, "leader", (1,), "leads term 2", detail="term 2"),
        Line(2, "partition", (), "partition: 0 | 1"),
        Line(3, "crash", (1,), "crashes", down=(1,)),
        Line(4, "message", (1,), "ok()", 0, down=(1,)),
        Line(5, "restart", (1,), "restarts"),
        Line(6, "lost disk", (0,), "loses its disk", down=(0,)),
        parties=(0, 1),
        width=70,
    ) == [
        "  time          party 0             party 1",
        "     1             │                   ★ leads term 2",
        "     2           ══╪═══════════════════╪═════════  partition: 0 | 1",
        "     3             │                   ⊗ crashes",
        "     4             ├────── ok() ──────▶",
        "     5             │                   ⊕ restarts",
        "     6             ⊖ loses its disk    │",
        "",
        "  ★ leads   ⊗ crashes   ⊖ crashes and loses its disk   ⊕ restarts",
    ]


def test_where_there_is_no_room_texts_stand_aside() -> None:
    rows = drawn(
        Line(0, "message", (1,), "a-very-long-message(1)", 0),
        Line(0, "decision", (1,), "decides 1", detail="1"),
        parties=tuple(range(12)),
        traitors=(1,),
        width=70,
    )
    assert rows[0].split() == ["time", "0", "1*", *map(str, range(2, 12))]
    assert rows[1].endswith("│  0: a-very-long-message(1)")
    assert "◆ 1" in rows[2]
    assert rows[-1] == "  ◆ decides   ┊* traitor"


def test_names_without_room_have_two_lines() -> None:
    labels = {0: "0", 1: "client 0", 2: "client 1"}
    told = SequenceChart((Line(1, "start", (0,)),), (0, 1, 2), (), labels=labels)
    assert told.text(60).splitlines()[0].split() == ["time", "party", "0", "client", "0", "client", "1"]
    first, second = told.text(30).splitlines()[:2]
    assert first.split() == ["time", "0", "clie…", "clie…"]
    assert second.split() == ["0", "1"]


def test_a_terminal_without_lines_gets_letters() -> None:
    text = chart(Line(1, "message", (0, 2), "no()", 1), traitors=(2,)).text(60, encoding="ascii")
    assert text.splitlines()[1] == "     1         |<----------+-- no() -->:"
    assert text.isascii()


def test_no_row_is_wider_than_the_terminal() -> None:
    long = Line(2.0, "message", (1,), "chain(1, s0, s1, s2, s3, s4, s5, s6, s7, s8, s9)", 0)
    for told in (
        SequenceChart.of(Generals(network="complete(n=4)", rng=1).run()),
        chart(long, parties=tuple(range(7))),
    ):
        for width in (60, 80, 120):
            assert max(map(len, told.text(width).splitlines())) <= width
