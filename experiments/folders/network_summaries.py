"""The lines in a manifest that say how the user's networks were read, such as "trade.csv: 3 nodes, 2 edges"."""

import re
from collections.abc import Sequence
from pathlib import PureWindowsPath
from typing import Final

from ...models.networks import weights_over_time
from ...models.networks.network import Network

__all__ = ["fits_summaries", "select_summaries"]

_SIZE: Final = re.compile(r": (\d+) nodes?, (?:directed, )?(\d+) (edge|arc)")


def select_summaries(summaries: Sequence[str], path: str) -> list[str]:
    """Return the summaries of the network files with the name of this one. The path can come from any system.

    >>> select_summaries(["a.csv: 3 nodes, 2 edges", "b.csv: 4 nodes, 3 edges"], "data/b.csv")
    ['b.csv: 4 nodes, 3 edges']
    """
    beginning = f"{PureWindowsPath(path).name}: "
    return [summary for summary in summaries if summary.startswith(beginning) and _SIZE.search(summary)]


def fits_summaries(network: Network, summaries: Sequence[str]) -> bool:
    """Return whether some summary can describe a network; true if there is none.

    Most notes differ between versions, so only the size, the direction and the reading of weights over time count.
    """
    size = str(network.n), str(network.m), "arc" if network.directed else "edge"
    has_weights_over_time = weights_over_time.NOTE in network.notes
    for summary in summaries:
        if size in _SIZE.findall(summary) and has_weights_over_time == (weights_over_time.NOTE in summary):
            return True
    return not summaries
