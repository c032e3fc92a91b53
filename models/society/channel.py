"""The channel of a `Society`: its checks, and the statements that it loses in `hear`."""

from functools import cached_property

import numpy as np

from ...agents.party.acting import Said
from ...core.errors import InputError
from ..messages.borders import Border
from ..messages.channels import Channel, Row, channels
from ..messages.channels.leader_partition import LeaderPartition
from ..messages.channels.loss import Loss
from .state import Member

__all__ = ["PERFECT", "Losses", "check_channel"]

PERFECT: Channel = channels.choose("constant")
_STATEMENT = Said(0, "")  # losses do not depend on the content


def check_channel(channel: Channel, n: int | None) -> None:
    """Raise InputError unless a society of `n` agents can have a channel. With None, its size is not yet known."""
    if any(isinstance(stage, LeaderPartition) for stage in channel.joined):
        raise InputError(f"channel={channel}: a society has no leader", "use partition")
    if n is not None:
        channel.check(n)


class Losses:
    """Decides which statements a channel loses among `n` agents.

    Raises
    ------
    InputError
        If the channel can delay or repeat a statement.
    """

    def __init__(self, channel: Channel, n: int, luck: np.random.Generator) -> None:
        for stage in Row.of(channel).stages:
            only_loses = isinstance(stage, Loss) or (isinstance(stage, Border) and not stage.holds)
            if not only_loses and stage != PERFECT:
                raise _describe_delay(channel)
        self._row = Row.of(channel).among(n, n)
        self._luck = luck

    def drops_statement(self, listener: Member, speaker: Member, step: int) -> bool:
        """Return whether a statement is lost. The first step has the time 0, and observers belong to no group."""
        if listener is speaker:
            return False
        now = max(step - 1, 0)
        sender = getattr(speaker, "node", -1)
        recipient = getattr(listener, "node", -1)
        arrivals = self._row.route(self._luck, now, sender, recipient, _STATEMENT, (now,))
        if arrivals and tuple(arrivals) != (now + self._usual_delay,):  # a subclass can replace `route`
            raise _describe_delay(self._row)
        return not arrivals

    @cached_property
    def _usual_delay(self) -> int:
        """The rounds that a statement takes if no stage holds it back."""
        return max(self._row.stages.count(PERFECT), 1)


def _describe_delay(channel: Channel) -> InputError:
    return InputError(
        f"channel={channel}: hear answers at once, so it cannot delay or repeat a statement",
        "use only loss, and partitions without holds",
    )
