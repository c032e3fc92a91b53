"""Kills: sessions whose process was ended before they had computed their runs."""

from collections.abc import Sequence

from .manifest_keys import Session

__all__ = ["Terminated", "count_recent_kills"]


class Terminated(KeyboardInterrupt):
    """The process has got SIGTERM. The sweep stops as after Ctrl-C, but its session counts as killed."""


def count_recent_kills(sessions: Sequence[Session]) -> int:
    """Return how many sessions were killed since the last one that added runs and ended normally.

    A session that adds no runs, such as an early round of a sweep with `until`, has not passed the cause of a kill.
    """
    kills = 0
    for session in reversed(sessions):
        if session.get("finished") is None:
            kills += 1
        elif session.get("runs"):
            break
    return kills
