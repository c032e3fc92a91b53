"""Generals: who told whom which value in each step, and what everybody decided."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from itertools import combinations, groupby
from math import ceil, isfinite
from numbers import Real
from typing import TYPE_CHECKING, Any, NamedTuple

from matplotlib import colormaps
from matplotlib.colors import to_hex

from ....models.messages.simulation import Choice
from ...labels import number, party_name, shortened
from ...styles.style import BLUE, GREY, ORANGE, VALUES, VERMILION
from . import diagram
from .sketch import Sketch, Stroke, Text
from .traced_run import ensure_trace, first_of

if TYPE_CHECKING:
    from ....models.catalogue.generals import Generals

__all__ = ["told_values"]

_ROWS, _STEPS = 10, 5  # largest numbers of generals and of steps that are drawn
_LABELLED = 4  # with more generals, only the arrows of traitors have labels
_SEARCHED = 5_000  # number of events after which the search for an earlier lie ends
_LEFT, _RIGHT, _TOP = 0.22, 0.8, 0.06


class _Told(NamedTuple):
    """A message that has arrived. Honest parties tell everybody the same value about a topic."""

    sender: int
    to: int
    value: float | None
    topic: tuple[Any, ...]


@diagram("Who said what", model="generals", place=0, main=True)
def told_values(model: "Generals") -> Sketch:
    """Each arrow is a message that has arrived, in the colour of its value. The arrows of traitors are thick.

    The latest step in which a traitor had two faces stays in the sketch, even if many steps follow.
    """
    run = ensure_trace(model)
    n = run.network.n
    traitors = set(run.traitors.tolist())
    decided = {node: values[0].value for node, values in enumerate(run.simulation.decisions) if values}
    decided = {node: value for node, value in decided.items() if node not in traitors}

    examples = [*{value: node for node, value in decided.items()}.values()]
    shown = first_of(_ROWS, sorted(traitors)[:3], examples[:3], run.honest, range(n))
    height = (1 - _TOP) / len(shown)
    rows = {node: _TOP + height * (place + 0.5) for place, node in enumerate(shown)}
    names = {node: shortened(party_name(run.label(node), "general"), 12) for node in shown}
    steps = _latest_steps(run, rows, traitors)

    sketch = Sketch([_result(decided.values(), n - len(traitors))], scale=(1.2, 1.25))
    if len(shown) < n:
        sketch.texts.append(Text((1, 0.02), f"{len(shown)} of {n:,}", "right"))
    said = [message.value for messages in steps.values() for message in messages]
    colours = _colours([*run.inputs, *decided.values(), *said], sketch)

    width = (_RIGHT - _LEFT) / max(len(steps), 1)
    for column, (step, messages) in enumerate(steps.items()):
        left = _LEFT + column * width
        sketch.texts.append(Text((left + width / 2, 0.02), f"step {step}", size=10))
        pairs: Counter[tuple[int, int]] = Counter()
        arrows = dict.fromkeys((message.sender, message.to, message.value) for message in messages)
        # the arrows of traitors are drawn last, so that nothing hides them
        for sender, to, value in sorted(arrows, key=lambda arrow: arrow[0] in traitors):
            aside = 0.22 * height * min(pairs[sender, to], 2)
            pairs[sender, to] += 1
            start = (left + 0.06 * width, rows[sender] + aside)
            end = (left + 0.96 * width, rows[to] + aside)
            if sender in traitors:
                thickness = 2.6
            elif len(shown) <= _LABELLED:
                thickness = 1
            else:
                thickness = 0.4
            sketch.strokes.append(Stroke(start, end, colours[value], thickness, is_arrow=True))

            if value is not None and (sender in traitors or len(shown) <= _LABELLED):
                # each traitor has its labels at another distance, so that they do not cover each other
                far = 0.8 if len(shown) <= _LABELLED else 0.88 - 0.22 * (sorted(traitors).index(sender) % 3)
                at = (start[0] + far * (end[0] - start[0]), start[1] + far * (end[1] - start[1]))
                if len(number(value)) <= 2:
                    sketch.dot(at, colours[value], 12, number(value))
                elif sender in traitors:
                    sketch.box(at, (0.06, 0.04), colours[value], f"{value:.2g}")

        lie = _two_faces(messages, traitors)
        if lie:
            one, other = (number(message.value) for message in lie)
            sketch.title[1:] = [f"Step {step}: {names[lie[0].sender]} tells one {one}, and another {other}."]

    for node, y in rows.items():
        lies = node in traitors
        initial = run.inputs[node]
        sketch.texts.append(Text((_LEFT - 0.06, y), names[node], "right", VERMILION if lies else ""))
        sketch.strokes.insert(0, Stroke((_LEFT, y), (_RIGHT, y), VERMILION if lies else GREY, 0.5))
        short = number(initial) if len(number(initial)) <= 2 else ""
        sketch.dot((_LEFT - 0.025, y), colours[initial], 17, short, is_traitor=lies)
        if node in decided:
            sketch.box(
                (0.905, y),
                (0.19, min(0.8 * height, 0.1)),
                colours[decided[node]],
                f"decides {decided[node]:.3g}",
            )
        else:
            sketch.texts.append(
                Text((0.905, y), "traitor" if lies else "undecided", colour=VERMILION if lies else "")
            )
    sketch.texts.append(Text((_LEFT - 0.01, 0.02), "input", "right", size=10))
    return sketch


def _latest_steps(run: "Generals", shown: Collection[int], traitors: set[int]) -> dict[int, list[_Told]]:
    """Return the messages between the shown generals for the steps in the sketch, in the order of time."""
    assert run.simulation.trace is not None
    events = (entry for entry in reversed(run.simulation.trace) if isinstance(entry, Choice))
    steps: dict[int, list[_Told]] = {}
    searched = 0
    has_lie = False
    for step, group in groupby(events, lambda event: max(ceil(event.time), 1)):
        arrived = list(group)
        searched += len(arrived)
        messages = [_read_told_value(event) for event in arrived if _is_between(event, shown)]
        lies = _two_faces(messages, traitors) is not None
        if lies and len(steps) == _STEPS:
            steps.popitem()
        if messages and len(steps) < _STEPS:
            steps[step] = messages[::-1]
        has_lie |= lies
        if len(steps) == _STEPS and (has_lie or not traitors or searched > _SEARCHED):
            break
    return dict(reversed(steps.items()))


def _is_between(event: Choice, generals: Collection[int]) -> bool:
    """Return whether an event is a message from one of these generals to another."""
    return event.node in generals and event.sender in generals and event.sender != event.node


def _read_told_value(event: Choice) -> _Told:
    value = getattr(event.what, "about", None)
    message = getattr(event.what, "message", event.what)
    topic = (
        type(message),
        *(repr(getattr(message, name, None)) for name in ("round", "ballot", "path", "topic")),
    )
    return _Told(
        event.sender, event.node, float(value) if isinstance(value, Real) and isfinite(value) else None, topic
    )


def _two_faces(messages: Iterable[_Told], traitors: set[int]) -> tuple[_Told, _Told] | None:
    """Return two messages in which a traitor tells honest generals different values about the same topic."""
    heard: defaultdict[Any, dict[int, set[_Told]]] = defaultdict(lambda: defaultdict(set))
    for message in messages:
        if message.sender in traitors and message.to not in traitors and message.value is not None:
            heard[message.sender, message.topic][message.to].add(message)
    for by_recipient in heard.values():
        for one, other in combinations(by_recipient.values(), 2):
            if {message.value for message in one}.isdisjoint(message.value for message in other):
                return min(one), min(other)
    return None


def _colours(values: Collection[Any], sketch: Sketch) -> dict[Any, str]:
    """Return the colour of each value, and add the lowest and the highest one to the key."""
    numbers = sorted({value for value in values if value is not None})
    low, high = numbers[0], numbers[-1]
    colours: dict[Any, str] = {0: BLUE, 1: ORANGE}
    if not {*numbers} <= {0, 1}:
        span = high - low or 1.0
        colours = {value: to_hex(colormaps[VALUES]((value - low) / span)) for value in numbers}

    in_key = numbers if len(numbers) <= 5 else [low, high]
    sketch.key |= {f"value {number(value)}": colours[value] for value in in_key}
    if None in values:
        sketch.key["no value"] = GREY
    return {**colours, None: GREY}


def _result(decisions: Collection[float], honest: int) -> str:
    """Return a sentence about the decisions of the honest generals."""
    if not decisions:
        return "No honest general has decided."
    low, high = number(min(decisions)), number(max(decisions))
    if low != high:
        return f"Honest generals decided both {low} and {high}."
    return f"{len(decisions):,} of {honest:,} honest generals decided {low}."
