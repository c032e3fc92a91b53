"""Crashes in models without messages, in which a crashed party is a silent one."""

from ...core.parameters import has_own_code
from . import Conduct, Joined
from .crash import Crash
from .honest import Honest
from .silent import Silent

__all__ = [
    "can_be_silent",
    "changes_quotes",
    "crashes_after",
    "has_begun",
    "is_always_silent",
    "is_plain_silence_or_crash",
    "only_crashes",
    "resolve_crash",
]


def is_plain_silence_or_crash(single: Conduct) -> bool:
    """Return whether a single conduct is `silent` or `crash`, or a subclass without its own `quote`."""
    return type(single).quote in (Silent.quote, Crash.quote)


def only_crashes(single: Conduct) -> bool:
    """Return whether a single conduct is `crash`, or a subclass without its own `quote`."""
    return type(single).quote is Crash.quote


def has_begun(conduct: Conduct, step: int) -> bool:
    """Return whether a traitor is faulty in a step. Until its crash, it is an honest party."""
    return any(single.lies and not _is_pending_crash(single, step) for single in conduct.singles)


def changes_quotes(conduct: Conduct, step: int) -> bool:
    """Return whether a traitor may quote anything but the truth in a step, or may be silent."""
    return any(single.quotes and has_begun(single, step) for single in conduct.singles)


def _is_pending_crash(single: Conduct, step: int) -> bool:
    """Return whether a conduct is a crash that has not happened yet. A derived class may lie before its crash."""
    if not isinstance(single, Crash) or single.is_down(step):
        return False
    lies_otherwise = single.defines("claim") or single.defines("honours") or single.schemes
    return type(single).quote is Crash.quote and not lies_otherwise


def crashes_after(conduct: Conduct, step: int) -> bool:
    """Return whether a step is the last one before a crash."""
    return any(_is_pending_crash(single, step) and has_begun(single, step + 1) for single in conduct.singles)


def can_be_silent(conduct: Conduct, step: int) -> bool:
    """Return whether a traitor may quote nothing in a step. Any conduct of the user that changes quotes may do so."""
    quoting = [single for single in conduct.singles if changes_quotes(single, step)]
    return any(isinstance(single, Silent | Crash) or has_own_code(single) for single in quoting)


def is_always_silent(conduct: Conduct) -> bool:
    """Return whether a part of a conduct quotes nothing from the first step on."""
    return any(map(is_plain_silence_or_crash, resolve_crash(conduct, 1).singles))


def resolve_crash(conduct: Conduct, step: int) -> Conduct:
    """Return the conduct for one step that has rounds of its own: a crash becomes `silent` or `honest`."""
    if isinstance(conduct, Joined):
        return Joined(parts=tuple(resolve_crash(part, step) for part in conduct.parts))
    if isinstance(conduct, Crash) and only_crashes(conduct):
        return Silent() if conduct.is_down(step) else Honest()
    return conduct
