"""The conducts of a `Society` in talk and in trade.

`misreport` lies in both. A silent or crashed agent neither speaks nor trades, whatever the other parts of its conduct
are. Quotes are lies only in talk, and never become offers.
"""

from numbers import Real
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct, Joined, View
from ...agents.conducts._crashes import is_plain_silence_or_crash
from ...agents.conducts.crash import Crash
from ...agents.conducts.forging import Forging
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.stubborn import Stubborn
from ...agents.party.parts import Agents
from ...core.errors import InputError, quote_value

__all__ = [
    "Overstating",
    "can_fall_silent",
    "drop_talk",
    "is_misreport",
    "is_silent_in_step",
    "names_word",
    "quotes_lies",
    "validate_switch",
]


def validate_switch(name: str, value: object) -> bool:
    """Return a setting as a bool, or raise InputError if it is not a truth value."""
    if not isinstance(value, (bool, np.bool_, Real)) or value not in (True, False):
        raise InputError(f"{name}={quote_value(value)} is not a truth value", "give True or False")
    return bool(value)


def can_fall_silent(single: Conduct) -> bool:
    """Return whether a single conduct is `silent` or `crash`. A subclass with its own `quote` is asked instead."""
    return is_plain_silence_or_crash(single)


def is_silent_in_step(conduct: Conduct, step: int) -> bool:
    """Return whether a part of a conduct is silent, or has crashed before a step of the model."""
    for single in filter(can_fall_silent, conduct.singles):
        single.check_dealing()  # it refuses restarts
        if not isinstance(single, Crash) or single.is_down(step):
            return True
    return False


def quotes_lies(single: Conduct) -> bool:
    """Return whether a single conduct quotes false numbers. A class of traitors speaks for itself instead."""
    return single.lies and single.quotes and not (can_fall_silent(single) or isinstance(single, Agents))


def names_word(single: Conduct) -> bool:
    """Return whether a single conduct states a word, so that it cannot lie about a price."""
    return isinstance(single, Stubborn) and isinstance(single.value, str)


def is_misreport(single: Conduct) -> bool:
    """Return whether a single conduct is `misreport`, or derives from it without adding quotes."""
    return not single.quotes and isinstance(single, Misreport)


class Overstating(Conduct):
    """`misreport` in talk. As in `spread`, it multiplies a positive number, and divides a negative one."""

    takes_arrays: ClassVar[bool] = True

    misreport: Conduct

    def quote(self, view: View) -> NDArray[np.float64]:
        unlimited = np.full_like(view.own, np.inf)
        return self.misreport.claim(Claims(truth=view.own, buys=view.own < 0, low=-unlimited, high=unlimited))


class _WithoutQuotes(Joined):
    """Conducts that make claims or break deals, and whose quotes do not become offers."""

    @property
    def quotes(self) -> bool:
        return False


def drop_talk(conduct: Conduct) -> Conduct | None:
    """Return the conduct with which an agent trades as long as it is not silent; None if it trades honestly."""
    kept = tuple(single for single in conduct.singles if not _only_talks(single))
    if len(kept) == len(conduct.singles) and not conduct.quotes:
        return conduct
    return _WithoutQuotes(parts=kept) if kept else None


def _only_talks(single: Conduct) -> bool:
    acts_in_deals = single.defines("claim") or single.defines("honours") or isinstance(single, Agents)
    return isinstance(single, Forging) or (single.quotes and not acts_in_deals)
