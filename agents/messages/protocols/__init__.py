"""Protocols: how honest parties agree by messages. Each file has one protocol.

Protocols for ledgers, registers and disks are in `accord.agents.stores.protocols`. The catalogue lists both folders.
"""

from ....core.catalogue import Catalogue
from ..base import Faults, Problem, Protocol, Timing, at_least, exactly

__all__ = ["Faults", "Problem", "Protocol", "Timing", "at_least", "exactly", "protocols"]

protocols: Catalogue[type[Protocol]] = Catalogue(__name__, "protocol", "accord.agents.stores.protocols")
