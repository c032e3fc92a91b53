"""Recoveries: what processes do when they wait for each other. Each file has one recovery.

The processes form a circle. Each process has one resource, and waits for the resource of the next process. The last
process waits for the resource of the first. To end the deadlock, a process must *back off*: it gives up its resource
and starts again. The process that waits for this resource can then finish. If all processes back off at the same time,
each takes its own resource again, and the deadlock is back.
"""

from ...core.catalogue import Catalogue
from ._base import Recovery, Response

__all__ = ["Recovery", "Response", "recoveries"]


recoveries: Catalogue[type[Recovery]] = Catalogue(__name__, "recovery")
