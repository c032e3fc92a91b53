"""Crashes in models without messages, in which a crashed party is a silent one."""

from . import Conduct, Joined
from .crash import Crash
from .honest import Honest
from .silent import Silent

__all__ = ["is_always_silent", "resolve_crash"]


def is_always_silent(conduct: Conduct) -> bool:
    """Return whether a part of a conduct quotes nothing from the first step on."""
    return any(isinstance(single, Silent) for single in resolve_crash(conduct, 1).singles)


def resolve_crash(conduct: Conduct, step: int) -> Conduct:
    """Return the conduct for one step that has rounds of its own: a crash becomes `silent` or `honest`."""
    if isinstance(conduct, Joined):
        return Joined(parts=tuple(resolve_crash(part, step) for part in conduct.parts))
    if isinstance(conduct, Crash):
        return Silent() if conduct.is_down(step) else Honest()
    return conduct
