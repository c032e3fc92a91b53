"""Whether a lie has reached an honest agent. Without one, a run says nothing about the tolerance of traitors."""

from collections import Counter
from collections.abc import Sequence
from functools import lru_cache
from inspect import isfunction

from ...core.cautions import Caution, CautionKind
from ...core.code_owners import is_own_definition
from ..messages.base import Faults
from ..messages.machine import Effect, Message, Seat, Send, Value
from .base import Party
from .model_types import ConductScenario

__all__ = ["NO_LIE", "Lies"]

NO_LIE = Caution(
    "no lie reached an honest agent",
    CautionKind.NO_LIES,
    subject="conduct",
    consequence="these runs say nothing about liars",
    fix="let the agents read self.heard or self.inbox, give a Traitor a method quote or step, use another conduct, "
    "such as extreme (in generals, corrupting), or wait for a late liar with a greater max_steps (in price-ledger, "
    "also patience)",
    plain="no lie reached an honest agent, so these runs say nothing about liars",
)


class Lies:
    """The search for the first lie that reaches an honest party in a run.

    Attributes
    ----------
    are_missing : bool
        True while the traitors should lie, but no lie has arrived. Silence and failures count as lies.
    were_read : bool
        Whether an honest agent has read a `heard` with the quote of a traitor, or an `inbox` with a lie.
    are_opinions : bool
        Whether a `Traitor` sets its own opinion, which is then a lie although it quotes it correctly.
    """

    def __init__(self, scenario: ConductScenario) -> None:
        conducts = scenario.conduct.singles if scenario.traitors else ()
        self.are_missing = {conduct.faults for conduct in conducts} == {Faults.BYZANTINE}
        self.were_read = self.are_opinions = False
        self._truths: dict[int, dict[Value, Counter[tuple[int, Message]]]] = {}  # by sender and input

    def watch(self, agent: Party, name: str) -> None:
        """Hide `heard` or `inbox`, so that a property notes the first reading."""
        kind: type = agent.__class__
        if agent.defines(name) or _reads_vars(kind):
            self.were_read = True  # such a class would miss the attribute
        else:
            vars(agent)[f"_{name}_of_accord"] = vars(agent).pop(name)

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


@lru_cache(maxsize=64)
def _reads_vars(kind: type) -> bool:
    own = [value for base in kind.__mro__ if is_own_definition(base) for value in vars(base).values()]
    return any({"vars", "__dict__"} & {*method.__code__.co_names} for method in filter(isfunction, own))
