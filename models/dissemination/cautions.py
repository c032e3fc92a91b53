"""The warnings about lies that `price-ledger` and `spread` share."""

from collections.abc import Iterable

from ...agents.conducts import Conduct
from ...agents.conducts.silent import Silent
from ...core.cautions import Finding
from ...core.parameters import has_own_code
from ..messages.channels import Channel, Row
from .task import tells_lies

__all__ = ["DROPPED_LIES", "SKIPPED_CHANNEL", "can_delay_or_lose", "can_send_lies"]

SKIPPED_CHANNEL = Finding(
    "lies skip the channel and always arrive in the next round, while honest messages are delayed or lost; set "
    "lies_use_channel=True to send them through the channel, or False to keep this advantage of the liars",
    plain="lies always arrive in the next round, while honest messages can be delayed or lost",
)
DROPPED_LIES = (
    "no lie was sent, because {}.announce says the same for a traitor's false price as for the true one; build its "
    "messages from the argument price"
)


def can_delay_or_lose(channel: Channel) -> bool:
    """Return whether a message can fail to arrive in the next round."""
    row = Row.of(channel)
    return row.worst() > 1 or row.stable_from() > 0 or not row.reliable() or has_own_code(channel)


def can_send_lies(conducts: Iterable[Conduct]) -> bool:
    """Return whether one of these conducts lies, and is not silent."""
    lying = filter(tells_lies, conducts)
    return any(Silent not in map(type, conduct.singles) for conduct in lying)
