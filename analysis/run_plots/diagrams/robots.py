"""Robots in the plane: their positions, their velocities and the square in which they started."""

import numpy as np

from ....models.declarations import Feature, features
from ...styles.style import BLUE, GREY, VERMILION
from ...subjects.opinions import traitors_of
from . import diagram
from .plots import Axis, Mark, Plot
lazy from ....models.catalogue.swarm import Swarm

__all__ = ["robots"]

_MOST = 5_000  # largest number of robots in the browser; more would overlap, and need megabytes in each step


@diagram(
    "Robots",
    features=("motion",),
    fits=lambda model: len(getattr(model, "positions", ())) <= _MOST,
    place=1,
    height=480,
    main=lambda model: Feature.MOTION in features(model),
    with_history=True,
)
def robots(model: Swarm) -> Plot:
    """Positions of the robots, with arrows in the direction of their motion. They started in the dashed square."""
    side, where = getattr(model.scenario, "side", 0), model.positions
    square = side * np.array([(0, 0), (1, 0), (1, 1), (0, 1), (0, 0)])
    # both axes have the same length, and change only when a robot leaves the square
    low, high = np.minimum(where.min(axis=0), 0), np.maximum(where.max(axis=0), side)
    middle, half = (low + high) / 2, 0.53 * float((high - low).max()) or 1
    where = where.round(4 - int(np.floor(np.log10(half))))
    velocities = model.velocities / max(float(np.hypot(*model.velocities.T).max()), 1e-9)
    lies = np.isin(np.arange(len(where)), traitors_of(model))
    size = float(np.clip(16 / np.sqrt(len(where)), 0.5, 1.6))
    marks = [Mark("dashed", "", GREY, square, size=0.5)]
    for name, colour, own in (("Honest robot", BLUE, ~lies), ("Traitor", VERMILION, lies)):
        names = [model.label(robot) for robot in np.flatnonzero(own).tolist()]
        marks.append(
            Mark("dot", name, colour, where[own], names, size, "tooltip", velocities=velocities[own])
        )
    x, y = (Axis(f"{name} (distance)", at - half, at + half) for name, at in zip("xy", middle, strict=True))
    return Plot(
        f"Robots and their velocities at step {model.counted_steps}", x, y, marks, (1, 1.1), is_map=True
    )
