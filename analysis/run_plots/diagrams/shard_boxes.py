"""Shards: a box for each shard of a ledger, with its honest nodes and its liars."""

from math import ceil, sqrt
from typing import Any

import numpy as np

from ...styles.style import BLUE, GREY, VERMILION
from . import diagram
from .plots import Axis, Mark, Plot
lazy from ....models.catalogue.shards import Shards

__all__ = ["shard_boxes"]

_NODES, _SHARDS, _TITLED = 2_000, 60, 24  # largest numbers of nodes, of shards, and of shards with a text
_FRAME = np.array([(0, 0), (1, 0), (1, 1), (0, 1), (0, 0), (np.nan, np.nan)])
_SIZE = np.array([0.88, 0.75])  # of a box, as shares of the distances between the boxes


def story(model: Shards, liars: Any) -> str:
    """Return how many shards have too many liars now, and how often this has happened."""
    fallen = (liars > model.tolerated).sum()
    text = f"Shards with too many liars at step {model.clock}: {fallen} of {len(liars)}"
    unsafe = np.count_nonzero(model.step_columns()["disagreement"])
    return f"{text}\nSteps with such a shard: {unsafe} of {model.clock}" if model.clock else text


def _fits(model: Shards) -> bool:
    return len(model.places) <= _NODES and len(model.sizes) <= _SHARDS


@diagram("Shards", model="shards", fits=_fits, place=0)
def shard_boxes(model: Shards) -> Plot:
    """Boxes are shards, and red diamonds are liars. A shard with a red border has more liars than it tolerates."""
    count, traitors = len(model.sizes), model.scenario.traitors  # liars have the lowest numbers
    columns = ceil(sqrt(1.6 * count))  # boxes in a row
    side = ceil(sqrt(model.sizes.max()))  # nodes in a row of a box
    rows, liars = ceil(count / columns), np.bincount(model.places[:traitors], minlength=count)
    corners = np.column_stack(np.divmod(np.arange(count), columns)[::-1]) + np.array([0.06, 0.2])
    ranks = np.zeros(len(model.places), dtype=int)  # of the nodes within their shards
    for shard, size in enumerate(model.sizes):
        ranks[model.places == shard] = np.arange(size)
    cells = np.column_stack(np.divmod(ranks, side)[::-1])
    where = (corners[model.places] + _SIZE * (cells + 0.5) / side).round(3)
    names = [f"node {node}" for node in range(len(where))]
    dot = float(np.clip(23 / max(columns, rows) / side, 0.2, 1.4))
    marks = [
        Mark("dot", "Honest node", BLUE, where[traitors:], names[traitors:], dot, "tooltip"),
        Mark("diamond", "Liar", VERMILION, where[:traitors], names[:traitors], dot, "tooltip"),
    ]
    has_fallen = liars > model.tolerated
    for colour, width, own in ((GREY, 0.5, ~has_fallen), (VERMILION, 1.5, has_fallen)):
        marks.append(Mark("line", "", colour, corners[own, None] + _SIZE * _FRAME, size=width))
        texts = [f"{lying} of {size} lie" for lying, size in zip(liars[own], model.sizes[own], strict=True)]
        if count <= _TITLED:
            marks.append(Mark("label", "", colour, corners[own] + (0.44, -0.1), texts, side="inside"))
    title = story(model, liars)
    if model.clock:
        text = f"Transactions per step: {model.outcome()['throughput']:,.0f}"
        marks.append(Mark("label", "", "", (0.06, 1.04 * rows), [text], side="right"))
    return Plot(title, Axis("", 0, columns), Axis("", 1.07 * rows, 0), marks)
