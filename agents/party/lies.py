"""Whether a lie has reached an honest agent. Without one, a run says nothing about the tolerance of traitors."""

from collections import Counter
from collections.abc import Iterator, Sequence
from types import SimpleNamespace
from typing import Any

from ..messages.base import Faults
from ..messages.machine import Effect, Message, Seat, Send, Value

__all__ = ["NO_LIE", "Heard", "Lies"]

NO_LIE = (
    "no lie reached an honest agent, so these runs say nothing about liars; let the agents read self.heard or "
    "self.inbox, give a Traitor a method quote or step, or use another conduct, such as extreme or corrupting"
)


class Lies:
    """The search for the first lie that reaches an honest party in a run.

    Attributes
    ----------
    are_missing : bool
        True while the traitors should lie, but no lie has arrived. Silence and failures also end the search.
    were_heard : bool
        In `Averaging`: whether an honest agent has read the quotes of a step in which a traitor spoke to it.
    are_opinions : bool
        In `Averaging`: whether a `Traitor` sets its own opinion, which is then a lie although it quotes it correctly.
    """

    def __init__(self, scenario: Any) -> None:
        conducts = scenario.conduct.singles if scenario.traitors else ()
        self.are_missing = {conduct.faults for conduct in conducts} == {Faults.BYZANTINE}
        self.were_heard = self.are_opinions = False
        self._truths: dict[int, dict[Value, Counter[tuple[int, Message]]]] = {}  # by sender and input

    def note(self, seat: Seat, effects: Sequence[Effect]) -> None:
        """Note the messages of an honest class, before a conduct changes them."""
        truths = self._truths.setdefault(seat.node, {}).setdefault(seat.value, Counter())
        truths.update((to, sent.message) for sent in effects if isinstance(sent, Send) for to in sent.to)

    def is_lie(self, sender: int, own_input: Value, recipient: int, message: Message) -> bool:
        """Return whether the honest class has not sent a message, or has sent it less often.

        A conduct can run copies of the class with false inputs. A message is true if they all send it.
        """
        copies = self._truths.get(sender, {})
        if own_input not in copies and len(copies) < 2:
            return True
        truths = [copies[own_input]] if own_input in copies else copies.values()
        for truth in truths:
            truth[recipient, message] -= 1
        return any(truth[recipient, message] < 0 for truth in truths)


class Heard(dict[int, float]):
    """The quotes that an agent hears. They tell `Lies` when the agent reads more than their keys."""

    lies: Any = SimpleNamespace()  # for a dict of this type that the agent makes itself

    def __getattribute__(self, name: str) -> Any:
        if name in ("values", "items", "get", "pop", "popitem", "setdefault", "copy"):
            self.lies.were_heard = True
        return super().__getattribute__(name)

    def __getitem__(self, node: int) -> float:
        self.lies.were_heard = True
        return super().__getitem__(node)

    def __iter__(self) -> Iterator[int]:
        return super().__iter__()  # with this method, `dict(heard)` calls `__getitem__`
