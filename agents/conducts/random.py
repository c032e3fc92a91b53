"""Quote a new random value to each neighbour in every step.

**Lie.** The values are drawn uniformly from the range of the initial honest opinions. With `reach`, this range is
extended at both ends by `reach` times its width. In a message protocol, the traitor replaces each message by a random
one from the protocol's alphabet, the list of possible messages. It draws a new message for each recipient.
**In a market or a negotiation.** The range is the whole price range, or the utilities from the traitor's reservation
value to its best outcome. No quote can lie outside it, so `reach` only makes its ends more frequent.
**Limits.** If all honest values are equal, their range is taken to have the width 1, also in a `Society`, so the quotes
lie outside the true range. A traitor can answer another with many messages at once, such as PBFT's log. To prevent a
flood, it sends at most 700 such messages. But ``delaying + random`` and ``corrupting(p=0.5) + random`` send one message
at a time, and can still flood PBFT.
**Effect.** With linear averaging, the opinions never come to rest. The disagreement falls to the level of the noise and
stays there. If a protocol is run many times, the traitor sometimes sends by chance the messages that a planned attack
would use.
**Names.** Random Byzantine behaviour, noise injection.

References
----------
.. [1] L. Xiao, S. Boyd, S.-J. Kim, "Distributed average consensus with least-mean-square deviation",
       Journal of Parallel and Distributed Computing 67 (2007) 33-46, doi:10.1016/j.jpdc.2006.08.010
       (averaging under additive noise).
"""

from collections.abc import Sequence
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat

from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Effect, Flip, Message, Send, Step
from . import Conduct, QuotePattern, View

__all__ = ["Random"]

_MAX_MESSAGES_IN_LONG_ANSWERS = 700  # for each traitor


class Random(Conduct):
    """Quote uniform random values."""

    takes_arrays: ClassVar[bool] = True
    needs_luck: ClassVar[bool] = True
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.MEMORYLESS

    reach: NonNegativeFloat = Field(
        0.0,
        title="Reach beyond the honest range (range widths)",
        description="greatest distance of a quote from the range of honest values, as a multiple of the range's width",
    )

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return a uniform random value for each listener."""
        return view.low + view.width * (view.luck * (1 + 2 * self.reach) - self.reach)

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that sends random messages."""
        return _Random(role)


class _Random(Puppet):
    """Its memory counts the messages in its long answers to other traitors.

    Each message of a long answer can turn into a request for another one, so their number would grow exponentially.
    """

    def rewrite(self, memory: int | None, effects: Sequence[Effect]) -> Step:
        sends = [effect for effect in effects if isinstance(effect, Send)]
        recipients = [node for send in sends for node in send.to]
        if self._is_long_answer(recipients):
            memory = (memory or 0) + len(recipients)
            if memory > _MAX_MESSAGES_IN_LONG_ANSWERS:
                effects = [effect for effect in effects if not isinstance(effect, Send)]
        return super().rewrite(memory, effects)

    def _is_long_answer(self, recipients: list[int]) -> bool:
        """Return whether a step sends several messages, all to the same other traitor."""
        if len(recipients) < 2 or len(set(recipients)) > 1:
            return False
        return recipients[0] != self.seat.node and recipients[0] in self.role.coalition

    def speak(self, memory: Any, effect: Send) -> Step:
        if self.role.list_substitutes is None:
            alphabet = effect.message.list_substitutes(self.role.alphabet)
        else:
            alphabet = self.role.list_substitutes(effect.message)
        return memory, tuple(Flip(self.own(to), alphabet) for to in effect.to if alphabet)

    def fell(self, memory: Any, key: int, value: Message) -> Step:
        return memory, tuple(self.role.address(key, value))
