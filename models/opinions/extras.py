"""Extras: the further arguments that a rule can name, arranged like the state."""

from collections.abc import Collection, Sequence
from typing import Any

import numpy as np

from ...core.array_types import Values
from .layout import Layout

__all__ = ["collect_extras", "draw_luck"]


def collect_extras(
    needs: Collection[str], layout: Layout, openings: Values, earlier: Values
) -> dict[str, Values]:
    """Return those of `first`, `previous` and `node` that a rule needs.

    `openings` has the initial opinions, (n, R), and `earlier` is the state one step before the present one.
    """
    extras: dict[str, Any] = {}
    if "first" in needs:
        extras["first"] = layout.state(openings)
    if "previous" in needs:
        extras["previous"] = earlier
    if "node" in needs:
        nodes = np.tile(np.arange(layout.n)[:, None], layout.runs)
        extras["node"] = layout.state(nodes)
    return extras


def draw_luck(layout: Layout, generators: Sequence[np.random.Generator]) -> Values:
    """Return a random number for each party. Each run has its own generator."""
    luck = np.stack([generator.random(layout.n) for generator in generators], axis=1)
    return layout.state(luck)
