"""The released names of the layer `agents`."""

from ..entries import Entry

NAMES: dict[str, dict[str, Entry]] = {}
