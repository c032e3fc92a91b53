"""Servers, registers and disks: the log of each server, the answers to clients, and who led, failed or was cut off."""

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from itertools import islice
from math import inf
from typing import TYPE_CHECKING, Any

from ....agents.stores.command import Command
from ....agents.stores.registers.base import Consistency
from ....models.messages.borders import Border
from ....models.messages.channels import Row
from ....models.stores.histories import Access
from ....models.stores.registers.consistency import wrong_reads
from ...labels import number, party_name, plural, shortened
from ...styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import diagram
from .incidents import Incidents, read_incidents
from .sketch import Box, Sketch, Stroke, Text
from .traced_run import ensure_trace, first_of

if TYPE_CHECKING:
    from ....models.stores.base import StoreModel

__all__ = ["server_logs"]

_SERVERS, _CLIENTS, _COLUMNS = 7, 3, 10  # largest numbers that are drawn
_RECENT = 60  # number of a server's latest entries that are read
_LEFT = 0.2
_WRITE, _READ, _WRONG, _EMPTY = "W: write", "R: read", "wrong or in conflict", "empty or waiting"
_SAID, _LEADS, _CUT, _DOWN = "traitor's answer", "leader", "cut off", "down"
_COLOURS = {
    **{_WRITE: GREEN, _READ: BLUE, _WRONG: VERMILION, _EMPTY: "#c8c8c8", _SAID: "#f2c6a6"},
    **{_LEADS: PURPLE, _CUT: ORANGE, _DOWN: "#555555"},
}

Cell = tuple[str, str]
"""The meaning and the text of a box."""


@diagram("Logs", features=("store",), place=0, main=True)
def server_logs(model: "StoreModel") -> Sketch:
    """Each server has a row of log entries, and each client a row of commands. W3 writes 3, and R3 reads 3.

    The row of a lying server shows the latest values that it told clients, if it told any.
    """
    run = ensure_trace(model)
    incidents = read_incidents(run)
    n = run.network.n
    traitors = set(run.traitors.tolist())
    leader = [server for _, server, _ in run.simulation.led[-1:]]
    faulty_servers = sorted(node for node in traitors if node < n)
    servers = first_of(_SERVERS, leader, faulty_servers[:3], run.honest_servers, range(n))
    clients = [*run.party_setup.clients][:_CLIENTS]

    answers, summary = _answers(run, clients)
    logs = _logs(run, servers, incidents)
    for server in set(servers).difference(run.truthful_servers):
        logs[server] = [(_SAID, _short(value)) for value in incidents.said[server]] or logs[server]
    spans = list(_spans(run, servers, incidents))

    sketch = Sketch(summary, scale=(1.2, 1.45))
    bottom = 0.89 - 0.034 * len(servers) if spans else 1.0
    height = min((bottom - 0.1) / (len(servers) + len(clients)), 0.12)
    width = (1 - _LEFT) / _COLUMNS
    y = 0.0
    selection = f" of {len(servers)} of the {n:,} servers" if len(servers) < n else ""
    for heading, rows in (
        (f"Latest log entries{selection}", logs),
        ("Latest commands, with the answers to reads", answers),
    ):
        sketch.texts.append(Text((_LEFT, y + 0.025), heading, "left"))
        y += 0.05
        for node, cells in rows.items():
            middle = y + height / 2
            y += height
            row_name = _name(run, node)
            if node in leader:
                row_name = f"★ {row_name}"
            sketch.name((_LEFT - 0.02, middle), row_name, is_traitor=node in traitors)
            if not any(cells):
                is_behind = node < n and len(run.simulation.ledgers[node])
                sketch.texts.append(
                    Text((_LEFT, middle), "none of these" if is_behind else "none", "left", GREY)
                )
            for column, cell in enumerate(cells):
                if cell:
                    at = (_LEFT + (column + 0.5) * width, middle)
                    sketch.box(at, (0.94 * width, 0.86 * height), _COLOURS[cell[0]], cell[1], cell[0])
    if spans:
        _time_line(sketch, run, servers, spans, bottom)
    return sketch


def _name(run: "StoreModel", node: int) -> str:
    return shortened(party_name(run.label(node), "server"), 12)


def _short(value: Any) -> str:
    """Return a value as a text that fits a box."""
    return shortened(number(value), 4)


def _logs(
    run: "StoreModel", servers: Sequence[int], incidents: Incidents
) -> dict[int, Sequence[Cell | None]]:
    """Return the cells of each server. Entries for the same place of the log are in the same column."""
    is_disk = hasattr(run, "audits")
    truthful = set(run.truthful_servers)
    held: dict[int, dict[Any, Any]] = {server: {} for server in servers}
    column: object
    ever: defaultdict[Any, set[Any]] = defaultdict(set)
    for server in servers:
        lost = max((begin for begin, _, disk in incidents.outages[server] if disk), default=-inf)
        for time, place, entry in islice(reversed(run.simulation.ledgers[server]), _RECENT):
            # registers order their values by stamps, and each client has its own disk
            if is_disk:
                column = (entry.number, entry.client)
            elif hasattr(entry, "stamp"):
                column = (entry.stamp, entry.key)
            else:
                column = place
            if server in truthful:
                ever[column].add(entry)
            if time > lost:
                held[server].setdefault(column, entry)

    def cell(column: Any, entry: Any) -> Cell:
        is_invented = isinstance(entry, Command) and entry not in run.simulation.invoked
        if entry is None:
            kind, text = _EMPTY, "–"
        elif entry.value is None:
            kind, text = _READ, "R"
        else:
            kind, text = _WRITE, f"W{_short(entry.value)}"
        return _WRONG if is_invented or len(ever[column]) > 1 else kind, text

    columns = sorted({column for entries in held.values() for column in entries})[-_COLUMNS:]
    rows: dict[int, Sequence[Cell | None]] = {}
    for server, entries in held.items():
        rows[server] = [cell(column, entries[column]) if column in entries else None for column in columns]
    return rows


def _answers(run: "StoreModel", clients: Sequence[int]) -> tuple[dict[int, Sequence[Cell | None]], list[str]]:
    """Return the cells of each client, and sentences about all answers."""
    history = run.history
    summary = [
        f"Step {run.clock}: {len(run.returned):,} of {plural(run.scenario.asked, 'command')} answered."
    ]

    commands = {}
    for client in clients:
        commands[client] = [command for command in history if command.client == client]

    is_safe = getattr(run.scenario.protocol, "promise", None) is Consistency.SAFE
    # each client has its own disk, but all clients share the keys of the other stores
    is_disk = hasattr(run, "audits")
    stores = list(commands.values()) if is_disk else [history]
    wrong = {read for store in stores for read in wrong_reads(store, initial=0, overlapping=not is_safe)}

    lies = []
    if is_disk and hasattr(run, "told"):
        lies = [answer.claim.believed for answer in run.told() if answer.is_lie]
    if lies:
        summary.append(f"Servers told {plural(len(lies), 'lie')}, and clients believed {sum(lies):,}.")
    elif wrong:
        summary.append(f"{plural(len(wrong), 'read')} got a wrong answer.")

    rows: dict[int, Sequence[Cell | None]] = {}
    for client in clients:
        cells = []
        for command in commands[client][-_COLUMNS:]:
            if command.access is Access.READ:
                kind, text = _READ, f"R{_short(command.result) or '?'}"
            else:
                kind, text = _WRITE, f"W{_short(command.value)}"
            if command.returned is None:
                kind = _EMPTY
            elif command in wrong:
                kind = _WRONG
            cells.append((kind, text))
        rows[client] = cells
    return rows, summary


def _spans(
    run: "StoreModel", servers: Sequence[int], incidents: Incidents
) -> Iterator[tuple[str, int, float, float]]:
    """Yield the latest times in which servers were the newest leader, were down, or were cut off from a majority."""
    n = run.network.n
    led = run.simulation.led[-_RECENT:]
    successions = [begin for begin, _, _ in led[1:]]
    for (begin, server, _), end in zip(led, [*successions, inf], strict=False):
        falls = [start for start, _, _ in incidents.outages[server] if start >= begin]
        if server in servers:
            yield _LEADS, server, begin, min([end, *falls])

    for stage in Row.of(run.scenario.channel.among(n, run.party_setup.parties)).stages:
        if isinstance(stage, Border):
            for server in servers:
                beyond = sum(
                    stage.crosses(server, other) or stage.crosses(other, server) for other in range(n)
                )
                if 2 * beyond >= n:
                    yield from ((_CUT, server, *span) for span in deque(stage.spans(run.clock), _RECENT))

    for server in servers:
        yield from ((_DOWN, server, begin, end) for begin, end, _ in incidents.outages[server][-_RECENT:])


def _time_line(
    sketch: Sketch, run: "StoreModel", servers: Sequence[int], spans: Sequence[Any], top: float
) -> None:
    """Add a thin row for each server, with time from left to right."""
    now = max(run.clock, 1)
    rows = {server: top + 0.075 + 0.034 * place for place, server in enumerate(servers)}
    sketch.texts += [
        Text((_LEFT, top + 0.03), "Leaders and faults over time", "left"),
        Text((_LEFT, 0.97), "step 0", "left", size=10),
        Text((1, 0.97), f"step {now}", "right", size=10),
    ]
    for server, y in rows.items():
        sketch.texts.append(Text((_LEFT - 0.04, y), _name(run, server), "right", size=10))
        sketch.strokes.append(Stroke((_LEFT, y + 0.015), (1, y + 0.015), GREY, 0.5))

    for kind, server, *times in spans:
        left, right = (_LEFT + (1 - _LEFT) * min(time / now, 1) for time in times)
        # a leader can be cut off, so both must be visible
        upper = rows[server] - (0 if kind == _CUT else 0.013)
        sketch.boxes.append(
            Box((min(left, right - 0.004), upper), (right, rows[server] + 0.013), _COLOURS[kind])
        )
        sketch.key["★ leader" if kind == _LEADS else kind] = _COLOURS[kind]
