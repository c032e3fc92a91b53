"""Shards: the number of liars in each shard, next to the number that the shard tolerates."""

import numpy as np

from ...styles.style import BLACK, VERMILION
from . import diagram, is_model
from .plots import Axis, Mark, Plot, ways
from .shard_boxes import shard_boxes, story
lazy from ....models.catalogue.shards import Shards

__all__ = ["liars_by_shard"]

_SHARDS = 500  # largest number of bars in the browser


@diagram(
    "Liars by shard",
    model="shards",
    fits=lambda model: len(model.sizes) <= _SHARDS and not shard_boxes.fits(model),
    place=0,
    main=lambda model: is_model(model, "shards"),
)
def liars_by_shard(model: Shards) -> Plot:
    """Bars are shards. A shard falls if its liars rise above the black line."""
    shards = np.arange(len(model.sizes))
    liars = np.bincount(model.places[: model.scenario.traitors], minlength=len(shards))
    limits = (np.column_stack([shards + aside, model.tolerated]) for aside in (-0.5, 0.5))
    left, right = shards - 0.4, shards + 0.4
    marks = [
        Mark("box", "Honest nodes", "#99c7e0", np.column_stack([left, liars, right, model.sizes])),
        Mark("box", "Liars", VERMILION, np.column_stack([left, 0 * liars, right, liars])),
        Mark("line", "Tolerated liars", BLACK, ways(*limits)),
    ]
    nodes = Axis("Nodes", 0, 1.05 * model.sizes.max(), counts=True)
    shard_axis = Axis("Shard", -0.7, len(shards) - 0.3, counts=True)
    return Plot(story(model, liars), shard_axis, nodes, marks, (1, 1.1))
