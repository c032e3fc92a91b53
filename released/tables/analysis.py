"""The released names of the layer `analysis`."""

from ..entries import Entry

NAMES: dict[str, dict[str, Entry]] = {}
