"""The conducts whose lies in a market or a negotiation can be repeated without asking them again."""

from ...core.parameters import has_own_code
from . import Conduct, QuotePattern
from .colluding import Colluding
from .crash import Crash
from .drift import Drift
from .equivocating import Equivocating
from .extreme import Extreme
from .plausible import Plausible
from .silent import Silent
from .stubborn import Stubborn

__all__ = ["has_fixed_quotes", "ignores_own_quote"]

_IGNORING_OWN_QUOTE = frozenset([Colluding, Crash, Drift, Equivocating, Extreme, Plausible, Silent, Stubborn])


def ignores_own_quote(conduct: Conduct) -> bool:
    """Return whether a conduct, once it lies, uses no memory and no chance, and ignores the values of `View.own`.

    The answer is False for a user's classes, which may quote differently.
    """
    if has_own_code(conduct):
        return False
    return all(type(single) in _IGNORING_OWN_QUOTE for single in conduct.singles if single.quotes)


def has_fixed_quotes(conduct: Conduct) -> bool:
    """Return whether all parts of a conduct that change quotes promise `QuotePattern.FIXED`."""
    if has_own_code(conduct):  # only models of opinions rely on the promises of a user's conduct
        return False
    quoting = [single for single in conduct.singles if single.quotes]
    return all(single._find_quote_pattern() is QuotePattern.FIXED for single in quoting)
