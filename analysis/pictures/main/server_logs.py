"""Servers, registers and disks: the log of each server, the answers to clients, and who led, failed or was cut off."""

from ....models.declarations import Feature, features
from ...diagrams.server_logs import server_logs as sketch_of
from ..sketches import painter
from . import MainPicture

__all__ = ["server_logs"]

server_logs = MainPicture(
    "",
    panels=lambda model: [painter(sketch_of)] if Feature.STORE in features(model) else [],
    scale=lambda model: (1.2, 1.45),
)
