"""Channels: delays and faults of the network. Each file defines one channel, and ``+`` combines several.

A channel decides whether and when a message arrives. A message can also arrive several times. Combined channels form a
row. They are applied from left to right, and each channel changes the arrival times that the previous channel returned.
An example is ``exponential(mean=2) + loss(p=0.1) + stabilisation(at=50, bound=2)``. If no channel in a row sets delays,
a message takes one round. Messages that a party sends to itself never use a channel.

Three values describe the guarantees of a row: `worst`, `stable_from` and `reliable`. They are also computed from left
to right. A message sent at time t arrives by ``max(t, stable_from) + worst``, if it arrives at all. If the row is
reliable, every message arrives. The real delays and losses can be smaller than promised, but never greater.
"""

from ....core.catalogue import Catalogue
from ._base import Arrivals, Channel, Row

__all__ = ["Arrivals", "Channel", "Row", "channels"]


channels: Catalogue[type[Channel]] = Catalogue(__name__, "channel")
