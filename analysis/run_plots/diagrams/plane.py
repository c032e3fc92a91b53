"""Plane: the first two coordinates of opinions that are vectors, such as places to meet."""

from typing import Any
from weakref import WeakKeyDictionary

import numpy as np

from ....models.declarations import Feature, features
from ...labels import plural
from ...runs.comparing import repeat_model
from ...styles.style import BLUE, GREY, VERMILION
from ...subjects.opinions import shown_opinions, traitors_of
from . import diagram
from .plots import Axis, Mark, Plot, ways
lazy from ....models.catalogue.averaging import Averaging
lazy from ....models.catalogue.vectors import Vectors

__all__ = ["plane"]

_NAMED = 20  # with more parties, only tooltips have the names
_FAR = 10  # a traitor is outside if its distance is so many times the range of the honest opinions
_STARTS: WeakKeyDictionary[Any, Any] = WeakKeyDictionary()  # the browser draws the same run at every step


def first_opinions(model: Averaging | Vectors) -> Any:
    """Return the first two coordinates of the initial opinions, (n, 2)."""
    recording = model._value_recording
    if model.clock == 0:
        return model.opinions[:, :2]
    if recording is not None:
        return recording.first_vectors

    if model not in _STARTS:
        if model.has_own_code:  # an old pickle, whose start counts only if its whole repetition is equal
            starts: list[Any] = []
            repeat_model(model, lambda run: starts.extend([] if run.clock else [run.opinions]), record=())
            [start] = starts
        else:
            start = type(model)(model.scenario, rng=model.seed, record=()).opinions
        _STARTS[model] = start[:, :2]
    return _STARTS[model]


def _has_vectors(model: Vectors) -> bool:
    shape = np.shape(getattr(model, "opinions", 0))
    return len(shape) == 2 and shape[1] > 1 and Feature.MOTION not in features(model)


@diagram(
    "Opinions in the plane", model="vectors", fits=_has_vectors, place=0, main=_has_vectors, with_history=True
)
def plane(model: Vectors) -> Plot:
    """Dots are opinions, and rings show where they started. The dot of a traitor is the mean of what it sends."""
    now = shown_opinions(model, model.opinions)[:, :2]
    lies = np.isin(np.arange(len(now)), traitors_of(model))
    start = first_opinions(model)[~lies]
    marks = [
        Mark("line", "", "#c8c8c8", ways(start, now[~lies]), size=0.4),
        Mark("ring", "Start", GREY, start, size=0.5),
    ]
    for name, colour, own in (("Honest party", BLUE, ~lies), ("Traitor", VERMILION, lies)):
        nodes = np.flatnonzero(own & np.isfinite(now).all(axis=1)).tolist()
        marks.append(Mark("dot", name, colour, now[nodes], [*map(model.label, nodes)], side="tooltip"))
    if len(now) <= _NAMED:  # the names are at the starts, because the dots meet
        names = [*map(model.label, np.flatnonzero(~lies).tolist())]
        marks.append(Mark("text", "", "", start, names, 0.7, "around"))
    honest = np.concatenate([start, now[~lies]])
    is_far = (np.abs(now[lies] - honest.mean(axis=0)) > _FAR * (np.ptp(honest) or 1)).any(axis=1)
    seen = np.concatenate([honest, now[lies][~is_far]])
    title = f"Opinions at step {model.counted_steps}"
    if is_far.any():
        title += f"; {plural(int(is_far.sum()), 'traitor')} far outside"
    x, y = Axis.around("Coordinate 0", seen[:, 0]), Axis.around("Coordinate 1", seen[:, 1])
    return Plot(title, x, y, marks, (1, 1.1))
