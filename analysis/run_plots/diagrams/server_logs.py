"""Servers, registers and disks: the log of each server, the answers to clients, and who led, failed or was cut off."""

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from itertools import islice
from math import inf
from typing import Any

from ....agents.stores.command import Command
from ....agents.stores.registers.base import Consistency
from ....models.messages.borders import Border
from ....models.messages.channels import Row
from ....models.stores.histories import Access, Operation
from ....models.stores.registers.consistency import wrong_reads
from ...labels import number, party_name, plural, shortened
from ...styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import diagram
from .incidents import Incidents, read_incidents
from .sketch import Box, Sketch, Stroke, Text
from .traced_run import first_of, read_trace
lazy from ....models.stores.base import StoreModel

__all__ = ["server_logs"]

_MAX_SERVERS, _MAX_CLIENTS, _MAX_COLUMNS = 7, 3, 10  # largest numbers that are drawn
_RECENT = 60  # number of the latest log entries, leaders and faults that are read
# The coordinates of a sketch run from 0 to 1, from left to right and from top to bottom.
_LEFT = 0.2  # the rows begin here, and their names are on the left
_TIME_ROW = 0.034  # height of a server's row in the time line
# The meanings of boxes, as the key names them.
_WRITE, _READ, _WRONG, _EMPTY = "W: write", "R: read", "wrong or in conflict", "empty or waiting"
_SAID, _LEADS, _CUT, _DOWN = "traitor's answer", "leader", "cut off", "down"
_COLOURS = {
    _WRITE: GREEN,
    _READ: BLUE,
    _WRONG: VERMILION,
    _EMPTY: "#c8c8c8",
    _SAID: "#f2c6a6",
    _LEADS: PURPLE,
    _CUT: ORANGE,
    _DOWN: "#555555",
}

Cell = tuple[str, str]
"""The meaning and the text of a box."""


@diagram("Logs", features=("store",), place=0, main=True)
def server_logs(run: StoreModel) -> Sketch:
    """Each server has a row of committed entries, and each client a row of commands. W3 writes 3, and R3 reads 3.

    An entry that a server has stored is not shown until the server commits it.
    The row of a lying server shows the latest values that it told clients, if it told any.
    """
    trace = read_trace(run)
    incidents = read_incidents(run, trace)
    n = run.network.n  # the servers are the nodes below n, and the clients follow them
    traitors = set(run.traitors.tolist())
    # `led` has the time, the server and the term of each new leader.
    latest_leader = [server for _, server, _ in run.simulation.led[-1:]]  # one server, or none
    faulty_servers = sorted(node for node in traitors if node < n)
    # If not all servers fit, those of the earlier groups are preferred.
    servers = first_of(_MAX_SERVERS, latest_leader, faulty_servers[:3], run.honest_servers, range(n))
    clients = [*run.party_setup.clients][:_MAX_CLIENTS]

    answers, summary = _build_client_rows(run, clients)
    logs = _build_log_rows(run, servers, incidents)
    liars = set(servers).difference(run.truthful_servers)
    if liars:  # the rest of the sketch needs no messages
        summary += trace.describe_omission()
    for server in liars:
        if incidents.said[server]:  # the latest values that this server told clients
            logs[server] = [(_SAID, _shorten_value(value)) for value in incidents.said[server]]
    spans = list(_list_spans(run, servers, incidents))

    sketch = Sketch(summary, scale=(1.2, 1.45))
    bottom = 0.89 - _TIME_ROW * len(servers) if spans else 1.0  # the time line is below the rows
    room_for_rows = bottom - 0.1  # each of the two headings takes 0.05
    height = min(room_for_rows / (len(servers) + len(clients)), 0.12)
    y = 0.0
    selection = f" of {len(servers)} of the {n:,} servers" if len(servers) < n else ""
    for heading, rows in (
        (f"Latest committed entries{selection}", logs),
        ("Latest commands, with the answers to reads", answers),
    ):
        sketch.texts.append(Text((_LEFT, y + 0.025), heading, "left"))
        y += 0.05
        for node, cells in rows.items():
            middle = y + height / 2
            y += height
            row_name = _name_party(run, node)
            if node in latest_leader:
                row_name = f"★ {row_name}"
            sketch.name((_LEFT - 0.02, middle), row_name, is_traitor=node in traitors)
            if not any(cells):
                # A server may have committed entries, although it has none of those that are shown.
                has_other_entries = node < n and len(run.simulation.ledgers[node]) > 0
                remark = "none of these" if has_other_entries else "none committed"
                sketch.texts.append(Text((_LEFT, middle), remark, "left", GREY))
            _draw_cells(sketch, cells, middle, height)
    if spans:
        _draw_time_line(sketch, run, servers, spans, bottom)
    return sketch


def _draw_cells(sketch: Sketch, cells: Sequence[Cell | None], y: float, height: float) -> None:
    """Add the boxes of one row. None leaves its column empty."""
    width = (1 - _LEFT) / _MAX_COLUMNS
    for column, cell in enumerate(cells):
        if cell:
            meaning, text = cell
            centre = (_LEFT + (column + 0.5) * width, y)
            sketch.box(centre, (0.94 * width, 0.86 * height), _COLOURS[meaning], text, meaning)


def _name_party(run: StoreModel, node: int) -> str:
    return shortened(party_name(run.label(node), "server"), 12)


def _shorten_value(value: Any) -> str:
    """Return a value as a text that fits a box."""
    return shortened(number(value), 4)


def _build_log_rows(
    run: StoreModel, servers: Sequence[int], incidents: Incidents
) -> dict[int, Sequence[Cell | None]]:
    """Return the cells of each server. Entries for the same place of the log are in the same column."""
    is_disk = hasattr(run, "audits")  # only disks have audits
    truthful = set(run.truthful_servers)
    # the latest entry in each column that a server has committed since it last lost its disk
    current_entries: dict[int, dict[Any, Any]] = {server: {} for server in servers}
    # all entries that truthful servers have committed in each column; two different ones are a conflict
    committed_entries: defaultdict[Any, set[Any]] = defaultdict(set)
    for server in servers:
        disk_losses = [begin for begin, _, lost_disk in incidents.outages[server] if lost_disk]
        last_disk_loss = max(disk_losses, default=-inf)
        for time, log_index, entry in islice(reversed(run.simulation.ledgers[server]), _RECENT):
            column = _identify_column(entry, log_index, is_disk=is_disk)
            if server in truthful:
                committed_entries[column].add(entry)
            if time > last_disk_loss:
                current_entries[server].setdefault(column, entry)

    def build_cell(column: Any, entry: Any) -> Cell:
        # `invoked` has the commands that clients have really sent
        is_invented = isinstance(entry, Command) and entry not in run.simulation.invoked
        if entry is None:
            meaning, text = _EMPTY, "–"
        elif entry.value is None:
            meaning, text = _READ, "R"
        else:
            meaning, text = _WRITE, f"W{_shorten_value(entry.value)}"
        is_in_conflict = len(committed_entries[column]) > 1
        if is_invented or is_in_conflict:
            meaning = _WRONG
        return meaning, text

    all_columns = {column for entries in current_entries.values() for column in entries}
    columns = sorted(all_columns)[-_MAX_COLUMNS:]
    rows: dict[int, Sequence[Cell | None]] = {}
    for server, entries in current_entries.items():
        rows[server] = [
            build_cell(column, entries[column]) if column in entries else None for column in columns
        ]
    return rows


def _identify_column(entry: Any, log_index: Any, *, is_disk: bool) -> Any:
    """Return the key of an entry's column. The columns are sorted by these keys."""
    if is_disk:  # each client has its own disk, and numbers its commands
        return entry.number, entry.client
    if hasattr(entry, "stamp"):  # a register orders its values by stamps
        return entry.stamp, entry.key
    return log_index


def _build_client_rows(
    run: StoreModel, clients: Sequence[int]
) -> tuple[dict[int, Sequence[Cell | None]], list[str]]:
    """Return the cells of each client, and sentences about all answers."""
    history = run.history
    asked = plural(run.scenario.asked, "command")
    summary = [f"Step {run.clock}: {len(run.returned):,} of {asked} answered."]

    commands = {}
    for client in clients:
        commands[client] = [command for command in history if command.client == client]

    # a safe register may return anything while a write is in progress
    is_safe = getattr(run.scenario.protocol, "promise", None) is Consistency.SAFE
    # each client has its own disk, but all clients share the keys of the other stores
    is_disk = hasattr(run, "audits")
    store_histories = list(commands.values()) if is_disk else [history]
    wrong_answers: set[Operation] = set()
    for store_history in store_histories:
        wrong_answers.update(wrong_reads(store_history, initial=0, overlapping=not is_safe))

    lies = []
    if is_disk and hasattr(run, "told"):  # `told` returns the answers of the servers
        lies = [answer for answer in run.told() if answer.is_lie]
    if lies:
        believed = sum(lie.claim.believed for lie in lies)
        summary.append(f"Servers told {plural(len(lies), 'lie')}, and clients believed {believed:,}.")
    elif wrong_answers:
        summary.append(f"{plural(len(wrong_answers), 'read')} got a wrong answer.")

    rows: dict[int, Sequence[Cell | None]] = {}
    for client in clients:
        cells = []
        for command in commands[client][-_MAX_COLUMNS:]:
            if command.access is Access.READ:
                meaning, text = _READ, f"R{_shorten_value(command.result) or '?'}"
            else:
                meaning, text = _WRITE, f"W{_shorten_value(command.value)}"
            if command.returned is None:  # the client still waits for the answer
                meaning = _EMPTY
            elif command in wrong_answers:
                meaning = _WRONG
            cells.append((meaning, text))
        rows[client] = cells
    return rows, summary


def _list_spans(
    run: StoreModel, servers: Sequence[int], incidents: Incidents
) -> Iterator[tuple[str, int, float, float]]:
    """Yield the latest times in which servers were the newest leader, were down, or were cut off from a majority.

    Each span has its meaning, the server, the beginning and the end.
    """
    n = run.network.n
    leaders = run.simulation.led[-_RECENT:]
    # A leadership ends when the next leader appears, or when the leader crashes.
    successions = [begin for begin, _, _ in leaders[1:]]
    for (begin, server, _), end in zip(leaders, [*successions, inf], strict=False):
        crashes = [start for start, _, _ in incidents.outages[server] if start >= begin]
        if server in servers:
            yield _LEADS, server, begin, min([end, *crashes])

    # A channel is a row of stages. A `Border` is a stage that blocks some links during its spans of time.
    for stage in Row.of(run.scenario.channel.among(n, run.party_setup.parties)).stages:
        if isinstance(stage, Border):
            for server in servers:
                unreachable = sum(
                    stage.crosses(server, other) or stage.crosses(other, server) for other in range(n)
                )
                lacks_majority = 2 * unreachable >= n
                if lacks_majority:
                    latest_spans = deque(stage.spans(run.clock), maxlen=_RECENT)
                    yield from ((_CUT, server, *span) for span in latest_spans)

    for server in servers:
        yield from ((_DOWN, server, begin, end) for begin, end, _ in incidents.outages[server][-_RECENT:])


def _draw_time_line(
    sketch: Sketch, run: StoreModel, servers: Sequence[int], spans: Sequence[Any], top: float
) -> None:
    """Add a thin row for each server, with time from left to right."""
    now = max(run.clock, 1)
    y_by_server = {server: top + 0.075 + _TIME_ROW * index for index, server in enumerate(servers)}
    sketch.texts += [
        Text((_LEFT, top + 0.03), "Leaders and faults over time", "left"),
        Text((_LEFT, 0.97), "step 0", "left", size=10),
        Text((1, 0.97), f"step {now}", "right", size=10),
    ]
    for server, y in y_by_server.items():
        sketch.texts.append(Text((_LEFT - 0.04, y), _name_party(run, server), "right", size=10))
        sketch.strokes.append(Stroke((_LEFT, y + 0.015), (1, y + 0.015), GREY, 0.5))

    for meaning, server, begin, end in spans:
        left, right = (_LEFT + (1 - _LEFT) * min(time / now, 1) for time in (begin, end))
        left = min(left, right - 0.004)  # a short span stays visible
        # A leader can be cut off, and both must be visible, so a cut fills only the lower half of the row.
        middle = y_by_server[server]
        upper = middle if meaning == _CUT else middle - 0.013
        sketch.boxes.append(Box((left, upper), (right, middle + 0.013), _COLOURS[meaning]))
        sketch.key["★ leader" if meaning == _LEADS else meaning] = _COLOURS[meaning]
