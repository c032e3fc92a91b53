"""The warnings about lies that `price-ledger` and `spread` share."""

from collections.abc import Iterable

from ...agents.conducts import Conduct
from ...agents.conducts.silent import Silent
from ...core.cautions import Caution
from .task import tells_lies

__all__ = ["can_send_lies", "describe_failed_double"]


def can_send_lies(conducts: Iterable[Conduct]) -> bool:
    """Return whether one of these conducts lies, and is not silent."""
    lying = filter(tells_lies, conducts)
    return any(Silent not in map(type, conduct.singles) for conduct in lying)


def describe_failed_double(mechanism: object, error: str) -> Caution:
    """Return the caution about a user's mechanism that raised an error while it composed the lies of a traitor."""
    return Caution(
        "the liars may be too weak",
        subject="mechanism",
        value=mechanism,
        reason=f"mechanism={mechanism} failed when it ran on a traitor's node with a false price ({error})",
        fix="let it run there, both as a witness and as another server",
        plain="the mechanism's code failed while it composed the traitors' lies, so these may be too weak",
    )
