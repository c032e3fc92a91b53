"""The sizes with which a sweep has read the user's network files. A later version may read other networks."""

from collections.abc import Iterable, Sequence
from pathlib import PureWindowsPath

from ...models.networks.network import Network
from ..designs.plan_inputs import NetworkSize, measure_network

__all__ = ["fits_sizes", "select_sizes"]


def select_sizes(sizes: Iterable[NetworkSize], path: str) -> list[NetworkSize]:
    """Return the sizes of the network files with the name of this one. The path can come from any system."""
    return [size for size in sizes if size["file"] == PureWindowsPath(path).name]


def fits_sizes(network: Network, sizes: Sequence[NetworkSize]) -> bool:
    """Return whether a network has one of the stored sizes; true if there is none."""
    if not sizes:
        return True
    # the user can have renamed the file, and a folder's copy can have another name
    return any(size == {**measure_network(network, size["line"]), "file": size["file"]} for size in sizes)
