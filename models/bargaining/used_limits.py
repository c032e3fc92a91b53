"""The limits that a trade reads from attributes: only the values of buyers and the costs of sellers count."""

from collections.abc import Sequence
from typing import Any

__all__ = ["ROLE_OF_LIMIT", "replace_unused_limits"]

ROLE_OF_LIMIT = {"domain.value": 0, "domain.cost": 1}
"""The role that needs each parameter: 0 is the buyer, and 1 the seller."""


def replace_unused_limits(entries: Sequence[Any], roles: Sequence[int], role: int) -> Sequence[Any]:
    """Return the entry of each node, with a copy of a used entry for the nodes that have another role.

    The cells of these nodes can then be empty, and cannot widen the price range. None stands for an empty cell.

    >>> replace_unused_limits([80, None, 62, 5000], roles=[0, 1, 0, 1], role=0)
    [80, 80, 62, 80]
    """
    pairs = list(zip(entries, roles, strict=True))
    of_role = [entry for entry, own_role in pairs if own_role == role]
    used = [entry for entry in of_role if entry is not None]
    if not used:
        return entries
    return [entry if own_role == role else used[0] for entry, own_role in pairs]
