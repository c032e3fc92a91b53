"""The released names of the layer `experiments`."""

from ..entries import Entry

NAMES: dict[str, dict[str, Entry]] = {}
