"""The conducts that must know the final recipients of relayed messages.

A conduct that treats all messages alike has the same effect on a message as on its packets. It acts on the packets,
because run files record these events. All other conducts, including those of users, need `Routing`.
"""

from . import Conduct
from .adaptive import Adaptive
from .corrupting import Corrupting
from .crash import Crash
from .delaying import Delaying
from .honest import Honest
from .hunting import Hunting
from .silent import Silent
from .stale import Stale
from .stubborn import Stubborn

__all__ = ["may_distinguish_recipients"]

_UNIFORM = Adaptive, Corrupting, Crash, Delaying, Honest, Hunting, Silent, Stale, Stubborn


def may_distinguish_recipients(conduct: Conduct) -> bool:
    """Return whether some part of a conduct may treat the recipients of a message differently."""
    return not all(map(_treats_recipients_alike, conduct.singles))


def _treats_recipients_alike(single: Conduct) -> bool:
    # a subclass behaves like its base unless it builds another machine
    if not any(type(single).puppet is kind.puppet for kind in _UNIFORM):
        return False
    if isinstance(single, Corrupting):
        return single.p in (0, 1)
    if isinstance(single, Crash):
        return single.reach in (0, 1)
    return True
