"""The warnings about lies that `price-ledger` and `spread` share."""

from collections.abc import Iterable

from ...agents.conducts import Conduct
from ...agents.conducts.silent import Silent
from .task import tells_lies

__all__ = ["DROPPED_LIES", "can_send_lies"]

DROPPED_LIES = (
    "no lie was sent, because {}.announce says the same for a traitor's false price as for the true one; build its "
    "messages from the argument price"
)


def can_send_lies(conducts: Iterable[Conduct]) -> bool:
    """Return whether one of these conducts lies, and is not silent."""
    lying = filter(tells_lies, conducts)
    return any(Silent not in map(type, conduct.singles) for conduct in lying)
