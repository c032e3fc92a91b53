"""The released names of the layer `models`."""

from ..entries import Entry

NAMES: dict[str, dict[str, Entry]] = {}
