"""Lines of sequence charts: the events of a run, in chronological order.

A timer has a line only if it makes the party send a message, decide, add an entry to its ledger or, as a client, accept
an answer. Crashes, restarts, new leaders and partitions are *incidents*: they explain what follows.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from heapq import merge
from itertools import chain, islice, product
from operator import attrgetter
from typing import Any, NamedTuple

from ....agents.messages.machine import Commit, Decide, Effect, Lead, Restart, Return, Send, Stop
from ....agents.messages.protocols import Timing
from ....core.parameters import get_public_name
from ....models.messages.borders import Border
from ....models.messages.channels import Row
from ....models.messages.channels.partition import Partition
from ....models.messages.fixed_splits import FixedSplit
from ....models.messages.simulation import START, TIMER, Choice
from ....models.messages.trace import Promise
from ...labels import number
lazy from ....models.messages.base import MessageModel
lazy from ..diagrams.traced_run import Trace

__all__ = ["CAME", "FALLS", "INCIDENTS", "Line", "latest_lines", "lines_of"]

CAME = "decision", "entry", "answer"
"""Kinds of lines that show a result of a party's protocol."""

FALLS = "crash", "lost disk"
"""Kinds of lines after which a party is down."""

INCIDENTS = *FALLS, "restart", "leader", "partition"
"""Kinds of lines that show a fault, the end of a fault, or a new leader."""

_LATEST_EVENTS = 1_000  # number of events at the end of the trace from which the latest lines are taken
_MAX_LISTED_PARTIES = 4  # if the largest side of a partition has more parties, it is called "all others"
_MAX_PARTIES_FOR_SIDES = 50  # the greatest number of parties for which a line names the sides of a partition


class Line(NamedTuple):
    """One line of a chart.

    Parameters
    ----------
    time
        Time in rounds.
    kind
        "start", "timer", "message", "lost" (a message that never arrives), "decision", "entry" (in a ledger),
        "answer" (accepted by a client), "crash", "lost disk" (a crash in which the party loses all data), "restart",
        "leader" (the party leads from now on), "partition" (its beginning or its end) or "gap" (lines that are left
        out).
    parties
        The parties at which the event happens. For a message, these are the recipients.
    text
        The message, the name of the timer, the decision, the entry or the answer, or a description of the incident.
    sender
        Sender of the message. None if the line is not a message.
    down
        The parties that are down after this event.
    detail
        The part of the text that the line's marker does not show, such as the decided value; None if this is all.
    is_end
        Whether a partition ends here.
    """

    time: float
    kind: str
    parties: tuple[int, ...]
    text: str = ""
    sender: int | None = None
    down: tuple[int, ...] = ()
    detail: str | None = None
    is_end: bool = False

    @property
    def brief(self) -> str:
        """The text without the words that repeat the meaning of the line's marker, such as "decides"."""
        if self.kind in (*FALLS, "restart"):
            return ""
        return self.text if self.detail is None else self.detail


def lines_of(run: MessageModel, trace: Trace, lost: bool) -> tuple[Line, ...]:
    """Return the lines of a run with a trace. `lost` includes messages that never arrived."""
    # A `Choice` in the trace is an event, and `deeds` has the list of effects of each event.
    events = [entry for entry in trace.choices if isinstance(entry, Choice)]
    lost_lines = _find_lost_messages(run, events, trace.deeds) if lost else {}
    lines: list[Line] = []
    for events_so_far, (event, effects) in enumerate(zip(events, trace.deeds, strict=True), 1):
        lines += _build_event_lines(event, effects)
        lines += lost_lines.get(events_so_far, ())
    merged_lines = _merge_lines(_add_partitions(lines, run))
    return tuple(_add_outages(merged_lines))


def latest_lines(run: MessageModel, most: int) -> tuple[Line, ...]:
    """Return at most `most` latest lines. The function reads only the end of the trace, so it is fast for long runs."""
    assert run.simulation.trace is not None
    events = (entry for entry in reversed(run.simulation.trace) if isinstance(entry, Choice))
    # Events and lines are read from the latest to the earliest, and only as far as they are needed.
    events_with_effects = islice(zip(events, reversed(run.simulation.deeds), strict=False), _LATEST_EVENTS)
    all_lines_backwards = (
        line
        for event, effects in events_with_effects
        for line in reversed(_build_event_lines(event, effects))
    )
    lines_backwards = tuple(islice(_merge_lines(all_lines_backwards), most))
    lines = lines_backwards[::-1]
    return tuple(_add_partitions(lines, run))[-most:]


# Events of parties ------------------------------------------------------------------------------------------


def _build_event_lines(event: Choice, effects: Sequence[Effect]) -> list[Line]:
    """Return the lines of an event and of its results."""
    lines_or_none = (_build_result_line(event, effect) for effect in effects)
    results = [line for line in lines_or_none if line is not None]
    if event.sender == event.node:  # a message to oneself has no line
        return results

    if event.sender == TIMER:
        # the timers of crashes and restarts belong to the fault, not to the party
        is_of_fault = any(isinstance(effect, Stop | Restart) for effect in effects)
        is_visible = bool(results) or any(isinstance(effect, Send) for effect in effects)
        if is_of_fault or not is_visible:
            return results
    return [_build_cause_line(event), *results]


def _build_cause_line(event: Choice) -> Line:
    """Return the line for the event itself. `event.what` is the name of the timer, or the message."""
    if event.sender == START:
        return Line(event.time, "start", (event.node,), "start")
    if event.sender == TIMER:
        return Line(event.time, "timer", (event.node,), f"timer {event.what}", detail=str(event.what))
    return Line(event.time, "message", (event.node,), str(event.what), event.sender)


def _build_result_line(event: Choice, effect: Effect) -> Line | None:
    """Return the line for a result of an event; None for other effects."""
    detail = None
    if isinstance(effect, Decide):
        detail = number(effect.value)
        kind, text = "decision", f"decides {detail}"
    elif isinstance(effect, Commit) and effect.command is not None:
        detail = str(effect.command)
        kind, text = "entry", f"enters {detail}"
    elif isinstance(effect, Return):
        kind, text = "answer", f"{effect.command} is {number(effect.result)}"
    elif isinstance(effect, Lead):
        detail = f"term {effect.reign}"
        kind, text = "leader", f"leads {detail}"
    elif isinstance(effect, Stop):
        kind, text = ("lost disk", "loses its disk") if effect.loses == "disk" else ("crash", "crashes")
    elif isinstance(effect, Restart):
        kind, text = "restart", "restarts"
    else:
        return None
    return Line(event.time, kind, (event.node,), text, detail=detail)


def _find_lost_messages(
    run: MessageModel, events: Sequence[Choice], deeds: Sequence[Sequence[Effect]]
) -> dict[int, list[Line]]:
    """Return the messages that never arrived. Each key is the number, from 1, of the event that sent these messages."""
    links = run.party_setup.links
    promise = Promise.of(run.scenario.channel.with_network(run.network), Timing.SYNCHRONOUS)
    sent: list[tuple[int, Choice]] = []  # the number of the event, and the arrival that it would cause
    # the indices in `sent` of the messages that have not arrived, by recipient, sender and content
    missing: defaultdict[tuple[int, int, Any], deque[int]] = defaultdict(deque)
    for event_number, (event, effects) in enumerate(zip(events, deeds, strict=True), 1):
        if equal_messages := missing.get((event.node, event.sender, event.what)):
            # A party can send a message again, and only one that is not overdue can arrive.
            possible = (index for index in equal_messages if event.time <= promise.due(sent[index][1].time))
            equal_messages.remove(next(possible, equal_messages[-1]))
        sends = (effect for effect in effects if isinstance(effect, Send))
        for send in sends:
            for recipient in send.to:
                if recipient != event.node and (links is None or recipient in links[event.node]):
                    missing[recipient, event.node, send.message].append(len(sent))
                    sent.append((event_number, Choice(recipient, event.node, send.message, event.time)))

    lost: dict[int, list[Line]] = {}
    for index in sorted(chain.from_iterable(missing.values())):
        event_number, arrival = sent[index]
        line = Line(arrival.time, "lost", (arrival.node,), str(arrival.what), arrival.sender)
        lost.setdefault(event_number, []).append(line)
    return lost


def _merge_lines(lines: Iterable[Line]) -> Iterator[Line]:
    """Yield the lines, and merge consecutive lines that differ only in their parties."""
    # the first line of the group that is being merged, and the parties of all its lines
    pending: Line | None = None
    parties: set[int] = set()
    for line in lines:
        is_otherwise_equal = pending is not None and line._replace(parties=pending.parties) == pending
        if is_otherwise_equal and parties.isdisjoint(line.parties):
            parties.update(line.parties)
            continue
        if pending is not None:
            yield pending._replace(parties=tuple(sorted(parties)))
        pending = line
        parties = set(line.parties)
    if pending is not None:
        yield pending._replace(parties=tuple(sorted(parties)))


def _add_outages(lines: Iterable[Line]) -> Iterator[Line]:
    """Yield the lines with the parties that are down."""
    down: set[int] = set()
    for line in lines:
        if line.kind in FALLS:
            down.update(line.parties)
        elif line.kind == "restart":
            down.difference_update(line.parties)
        yield line._replace(down=tuple(sorted(down)))


# Partitions -------------------------------------------------------------------------------------------------


def _add_partitions(lines: Sequence[Line], run: MessageModel) -> Iterable[Line]:
    """Return the lines, and the partitions that began or ended since the first line.

    A partition comes before all other lines with the same time, because it stops the messages that are sent then.
    """
    since = lines[0].time if lines else 0.0
    now = run.simulation.now
    involved = {party for line in lines for party in (*line.parties, line.sender)}
    parties = sorted(party for party in involved if party is not None)

    channel = run.scenario.channel
    changes: list[Line] = []
    # A channel is a sequence (`Row`) of stages, such as delays and losses. A `Border` is a stage that blocks some links
    # during its spans of time. `among` adapts the stages to the parties.
    for stage in Row.of(channel.among(run.network.n, run.party_setup.parties)).stages:
        if isinstance(stage, Border):
            name = get_public_name(type(stage))
            has_fixed_sides = isinstance(stage, Partition | FixedSplit)  # others can move during the run
            shows_sides = has_fixed_sides and len(parties) <= _MAX_PARTIES_FOR_SIDES
            sides = _describe_sides(stage, parties, run.label) if shows_sides else ""
            for begin, end in stage.spans(now):
                changes += [
                    Line(begin, "partition", (), f"{name}: {sides}" if sides else f"{name} begins"),
                    Line(end, "partition", (), f"{name} ends", is_end=True),
                ]

    shown = sorted((line for line in changes if since <= line.time <= now), key=attrgetter("time"))
    return merge(shown, lines, key=attrgetter("time"))


def _describe_sides(border: Border, parties: Sequence[int], label: Callable[[int], str]) -> str:
    """Return the sides of a border, such as "0, 1 | 2, 3" or "0 cannot send to 1, 2".

    The result is empty if neither form describes the links that the border blocks.
    """
    blocked_pairs = {pair for pair in product(parties, repeat=2) if border.crosses(*pair)}
    # Parties form a side if they are cut off from the same other parties, in at least one direction.
    side_by_cut_off: dict[frozenset[int], list[int]] = {}
    for party in parties:
        cut_off = frozenset(
            other for other in parties if (party, other) in blocked_pairs or (other, party) in blocked_pairs
        )
        if cut_off:
            side_by_cut_off.setdefault(cut_off, []).append(party)

    # Each side must be cut off from all other sides.
    sides = list(side_by_cut_off.values())
    affected = set(chain(*sides))
    if not sides or any(cut_off != affected - set(side) for cut_off, side in side_by_cut_off.items()):
        return ""

    names = [", ".join(map(label, side)) for side in sides]
    largest = max(sides, key=len)
    if len(affected) == len(parties) and len(largest) > _MAX_LISTED_PARTIES:
        names[sides.index(largest)] = "all others"

    pairs_across = sum(len(cut_off) * len(side) for cut_off, side in side_by_cut_off.items())
    if len(blocked_pairs) == pairs_across:  # the border blocks both directions
        return " | ".join(names)

    # Otherwise, there must be two sides, and only the messages of one of them may be blocked.
    senders = {sender for sender, _ in blocked_pairs}
    recipients = {recipient for _, recipient in blocked_pairs}
    if len(sides) > 2 or not senders.isdisjoint(recipients):
        return ""
    first_side = sides[0]
    is_first_side_blocked = first_side[0] in senders
    sending_side, receiving_side = names if is_first_side_blocked else reversed(names)
    return f"{sending_side} cannot send to {receiving_side}"
