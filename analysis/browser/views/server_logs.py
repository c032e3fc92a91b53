"""Servers, registers and disks: the log of each server, the answers to clients, and who led, failed or was cut off."""

from ...diagrams.server_logs import server_logs as sketch_of
from ..playback import Playback
from ..sketches import sketched
from . import Chart, view

__all__ = ["server_logs"]


@view("Logs", features=("store",), place=0)
def server_logs(playback: Playback) -> Chart:
    """Each server has a row of log entries, and each client a row of commands. W3 writes 3, and R3 reads 3."""
    return sketched(sketch_of(playback.model))
