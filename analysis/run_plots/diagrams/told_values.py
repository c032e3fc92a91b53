"""Generals: who told whom which value in each step, and what everybody decided."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from itertools import combinations, groupby
from math import ceil, isfinite
from numbers import Real
from typing import Any, NamedTuple

from matplotlib import colormaps
from matplotlib.colors import to_hex

from ....models.messages.simulation import Choice
from ...labels import number, party_name, shortened
from ...styles.style import BLUE, GREY, ORANGE, VALUES, VERMILION
from ...subjects.held_values import name_orders
from . import diagram
from .sketch import Sketch, Stroke, Text
from .traced_run import Trace, first_of, read_trace
lazy from ....models.catalogue.generals import Generals

__all__ = ["told_values"]

_MAX_ROWS, _MAX_STEPS = 10, 5  # largest numbers of generals and of steps that are drawn
_MAX_LABELLED_ROWS = 4  # with more generals, only the arrows of traitors have labels
_MAX_SEARCHED_EVENTS = 5_000  # number of events after which the search for an earlier lie ends
# Positions are shares of the sketch's width and height, measured from its top left corner.
_LEFT, _RIGHT, _TOP = 0.22, 0.8, 0.06  # edges of the area with the arrows
_HEADER_Y = 0.02
_DECISION_X = 0.905


class _Told(NamedTuple):
    """A message that has arrived.

    The `topic` is the class of the message with its round, ballot and similar fields. Honest parties tell everybody the
    same value about a topic.
    """

    sender: int
    to: int
    value: float | None
    topic: tuple[Any, ...]


@diagram(
    "Who said what", model="generals", place=0, main=True, on_traitors="The arrows of traitors are thick."
)
def told_values(run: Generals) -> Sketch:
    """Each arrow is a message that has arrived, in the colour of its value.

    The latest step in which a traitor had two faces stays in the sketch, even if many steps follow.
    """
    trace = read_trace(run)
    n = run.network.n
    traitors = set(run.traitors.tolist())
    decided = {
        node: decisions[0].value
        for node, decisions in enumerate(run.simulation.decisions)
        if decisions and node not in traitors
    }

    # If not all generals fit, prefer three traitors, and three honest generals with different decisions.
    node_by_decision = {value: node for node, value in decided.items()}
    one_per_decision = list(node_by_decision.values())
    shown = first_of(_MAX_ROWS, sorted(traitors)[:3], one_per_decision[:3], run.honest, range(n))
    row_height = (1 - _TOP) / len(shown)
    y_by_node = {node: _TOP + row_height * (row + 0.5) for row, node in enumerate(shown)}
    names = {node: shortened(party_name(run.label(node), "general"), 12) for node in shown}
    messages_by_step, has_read_all = _read_latest_steps(trace, y_by_node, traitors)

    sketch = Sketch([_describe_decisions(decided.values(), n - len(traitors))], scale=(1.2, 1.25))
    if len(shown) < n:
        sketch.texts.append(Text((1, _HEADER_Y), f"{len(shown)} of {n:,}", "right"))
    sent_values = [message.value for messages in messages_by_step.values() for message in messages]
    colours = _choose_colours([*run.inputs, *decided.values(), *sent_values], sketch, name_orders(run))

    width = (_RIGHT - _LEFT) / max(len(messages_by_step), 1)
    for column, (step, messages) in enumerate(messages_by_step.items()):
        left = _LEFT + column * width
        sketch.texts.append(Text((left + width / 2, _HEADER_Y), f"step {step}", size=10))
        _draw_arrows(sketch, messages, traitors, colours, y_by_node, left=left, size=(width, row_height))

        lie = _find_contradiction(messages, traitors)
        if lie:
            one, other = lie
            # this replaces the second line of the title, so that it describes the latest lie
            sketch.title[1:] = [
                f"Step {step}: {names[one.sender]} tells one {number(one.value)}, and another {number(other.value)}."
            ]

    for node, y in y_by_node.items():
        is_traitor = node in traitors
        text_colour = VERMILION if is_traitor else ""
        sketch.texts.append(Text((_LEFT - 0.06, y), names[node], "right", text_colour))
        row_line = Stroke((_LEFT, y), (_RIGHT, y), VERMILION if is_traitor else GREY, 0.5)
        sketch.strokes.insert(0, row_line)  # it is drawn first, behind the arrows

        initial = run.inputs[node]
        dot_text = number(initial) if len(number(initial)) <= 2 else ""
        sketch.dot((_LEFT - 0.025, y), colours[initial], 17, dot_text, is_traitor=is_traitor)

        if node in decided:
            box_size = (0.19, min(0.8 * row_height, 0.1))
            sketch.box((_DECISION_X, y), box_size, colours[decided[node]], f"decides {decided[node]:.3g}")
        else:
            status = "traitor" if is_traitor else "undecided"
            sketch.texts.append(Text((_DECISION_X, y), status, colour=text_colour))
    sketch.texts.append(Text((_LEFT - 0.01, _HEADER_Y), "input", "right", size=10))
    if has_read_all:
        sketch.title += trace.describe_omission()
    return sketch


def _draw_arrows(
    sketch: Sketch,
    messages: Iterable[_Told],
    traitors: set[int],
    colours: dict[Any, str],
    y_by_node: dict[int, float],
    *,
    left: float,
    size: tuple[float, float],
) -> None:
    """Draw the messages of one step in the column that begins at `left`.

    `size` is the width of the column and the height of one row.
    """
    width, row_height = size
    are_all_labelled = len(y_by_node) <= _MAX_LABELLED_ROWS
    honest_thickness = 1 if are_all_labelled else 0.4
    # messages with the same sender, recipient and value share an arrow
    arrows = dict.fromkeys((message.sender, message.to, message.value) for message in messages)
    honest_arrows = [(sender, to, value) for sender, to, value in arrows if sender not in traitors]
    traitor_arrows = [(sender, to, value) for sender, to, value in arrows if sender in traitors]
    earlier_arrows: Counter[tuple[int, int]] = Counter()

    # the arrows of traitors are drawn last, so that nothing hides them
    for sender, to, value in [*honest_arrows, *traitor_arrows]:
        # the second and the third arrow between the same generals are a little lower
        shift = 0.22 * row_height * min(earlier_arrows[sender, to], 2)
        earlier_arrows[sender, to] += 1
        start_x, start_y = left + 0.06 * width, y_by_node[sender] + shift
        end_x, end_y = left + 0.96 * width, y_by_node[to] + shift
        thickness = 2.6 if sender in traitors else honest_thickness
        stroke = Stroke((start_x, start_y), (end_x, end_y), colours[value], thickness, is_arrow=True)
        sketch.strokes.append(stroke)

        if value is not None and (sender in traitors or are_all_labelled):
            share = 0.8  # the position of the label, as a share of the arrow's length
            if not are_all_labelled:
                # The traitors take turns among three positions, so that their labels do not cover each other.
                traitor_rank = sorted(traitors).index(sender)
                share = 0.88 - 0.22 * (traitor_rank % 3)
            label_at = (start_x + share * (end_x - start_x), start_y + share * (end_y - start_y))
            if len(number(value)) <= 2:
                sketch.dot(label_at, colours[value], 12, number(value))
            elif sender in traitors:
                sketch.box(label_at, (0.06, 0.04), colours[value], f"{value:.2g}")


def _read_latest_steps(
    trace: Trace, shown: Collection[int], traitors: set[int]
) -> tuple[dict[int, list[_Told]], bool]:
    """Return the messages between the shown generals in the latest steps, by step and in the order of time.

    If no traitor contradicts itself in these steps, the latest step in which one does replaces the earliest of them.
    Also return whether the search has reached the first step of the trace, which can lack events.
    """
    # The trace is read backwards. A `Choice` in it is an event: the arrival of a message, a timer or a start.
    events = (entry for entry in reversed(trace.choices) if isinstance(entry, Choice))
    steps: dict[int, list[_Told]] = {}
    searched_events = 0
    has_found_lie = False
    first_time = next(
        (entry.time for entry in trace.choices if isinstance(entry, Choice) and entry.sender >= 0), 0.0
    )
    step = 0
    # Step k has the events after the time k - 1 and up to the time k. Step 1 also has those at the time 0.
    for step, group in groupby(events, lambda event: max(ceil(event.time), 1)):
        step_events = list(group)
        searched_events += len(step_events)
        messages = [_read_told_value(event) for event in step_events if _is_between(event, shown)]
        has_lie = _find_contradiction(messages, traitors) is not None
        if has_lie and len(steps) == _MAX_STEPS:
            steps.popitem()  # the earliest step makes room for the lie
        if messages and len(steps) < _MAX_STEPS:
            steps[step] = messages[::-1]

        has_found_lie |= has_lie
        is_search_over = has_found_lie or not traitors or searched_events > _MAX_SEARCHED_EVENTS
        if len(steps) == _MAX_STEPS and is_search_over:
            break
    return dict(reversed(steps.items())), step <= max(ceil(first_time), 1)


def _is_between(event: Choice, generals: Collection[int]) -> bool:
    """Return whether an event is a message from one of these generals to another."""
    return event.node in generals and event.sender in generals and event.sender != event.node


def _read_told_value(event: Choice) -> _Told:
    """Return the value and the topic of a message. The value is None unless it is a finite number."""
    # `event.what` is the message, and its attribute `about` is the value that it carries.
    value = getattr(event.what, "about", None)
    finite_value = float(value) if isinstance(value, Real) and isfinite(value) else None

    message = getattr(event.what, "message", event.what)  # a message can be wrapped in another one
    topic_fields = [repr(getattr(message, name, None)) for name in ("round", "ballot", "path", "topic")]
    return _Told(event.sender, event.node, finite_value, topic=(type(message), *topic_fields))


def _find_contradiction(messages: Iterable[_Told], traitors: set[int]) -> tuple[_Told, _Told] | None:
    """Return two messages in which a traitor tells honest generals different values about the same topic."""
    # the messages by their sender and topic, and then by their recipient
    heard: defaultdict[Any, dict[int, set[_Told]]] = defaultdict(lambda: defaultdict(set))
    for message in messages:
        if message.sender in traitors and message.to not in traitors and message.value is not None:
            heard[message.sender, message.topic][message.to].add(message)
    for by_recipient in heard.values():
        # A general can get several values about a topic. It is a contradiction only if two generals share none.
        for to_one, to_other in combinations(by_recipient.values(), 2):
            values_of_one = {message.value for message in to_one}
            values_of_other = {message.value for message in to_other}
            if values_of_one.isdisjoint(values_of_other):
                return min(to_one), min(to_other)  # the message with the smallest value in each set
    return None


def _choose_colours(values: Collection[Any], sketch: Sketch, orders: dict[float, str]) -> dict[Any, str]:
    """Return the colour of each value, and add the values to the key; of more than five, only the two extremes."""
    numbers = sorted({value for value in values if value is not None})
    low, high = numbers[0], numbers[-1]
    colours: dict[Any, str] = {0: BLUE, 1: ORANGE}
    is_binary = set(numbers) <= {0, 1}
    if not is_binary:
        span = (high - low) or 1.0
        colours = {value: to_hex(colormaps[VALUES]((value - low) / span)) for value in numbers}

    in_key = numbers if len(numbers) <= 5 else [low, high]
    sketch.key |= {orders.get(value, f"value {number(value)}"): colours[value] for value in in_key}
    if None in values:
        sketch.key["no value"] = GREY
    return {**colours, None: GREY}


def _describe_decisions(decisions: Collection[float], honest_count: int) -> str:
    """Return a sentence about the decisions of the honest generals."""
    if not decisions:
        return "No honest general has decided."
    low, high = number(min(decisions)), number(max(decisions))
    if low != high:
        return f"Honest generals decided both {low} and {high}."
    return f"{len(decisions):,} of {honest_count:,} honest generals decided {low}."
