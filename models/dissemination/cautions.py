"""The warnings about lies that `price-ledger` and `spread` share."""

from collections.abc import Iterable

from ...agents.conducts import Conduct
from ...agents.conducts.silent import Silent
from .task import tells_lies

__all__ = ["FAILED_DOUBLE", "can_send_lies"]

FAILED_DOUBLE = (
    "the liars may be too weak, because mechanism={} failed when it ran on a traitor's node with a false price ({}); "
    "let it run there, both as a witness and as another server"
)


def can_send_lies(conducts: Iterable[Conduct]) -> bool:
    """Return whether one of these conducts lies, and is not silent."""
    lying = filter(tells_lies, conducts)
    return any(Silent not in map(type, conduct.singles) for conduct in lying)
