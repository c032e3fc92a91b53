"""The conducts whose messages become packets only after the conduct has acted.

A conduct that treats all messages alike has the same effect on a message as on its packets. It acts on the packets,
because run files record these events. All other conducts, including those of users, need `Routing`. So does a conduct
that loses the disk, on which a relay would keep the numbers of its packets.
"""

from itertools import dropwhile

from ..messages.outage import Outage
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

__all__ = ["needs_routing"]

_UNIFORM = Adaptive, Corrupting, Crash, Delaying, Honest, Hunting, Silent, Stale, Stubborn


def needs_routing(conduct: Conduct) -> bool:
    """Return whether a conduct must act on the party's messages instead of their packets."""
    loses_disk = any(isinstance(single, Outage) and single.loses == "disk" for single in conduct.singles)
    return loses_disk or _may_distinguish_recipients(conduct)


def _may_distinguish_recipients(conduct: Conduct) -> bool:
    """Return whether some part of a conduct may treat the recipients of a message differently."""
    return _interrupts_delayed_message(conduct) or not all(map(_treats_recipients_alike, conduct.singles))


def _interrupts_delayed_message(conduct: Conduct) -> bool:
    """Return whether the party crashes while it sends a delayed message, whose packets would leave one at a time."""
    from_delay = dropwhile(lambda single: not isinstance(single, Delaying), conduct.singles)
    return any(isinstance(single, Crash) and single.reach > 0 for single in from_delay)


def _treats_recipients_alike(single: Conduct) -> bool:
    # a subclass behaves like its base unless it builds another machine
    if not any(type(single).puppet is kind.puppet for kind in _UNIFORM):
        return False
    if isinstance(single, Corrupting):
        return single.p in (0, 1)
    if isinstance(single, Crash):
        return single.reach in (0, 1)
    return True
