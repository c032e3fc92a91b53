"""Attributes without a range of lies. Only a class of traitors whose `quote` takes `about` can lie about them."""

from numbers import Real
from typing import Any

from ...agents.conducts import Conduct
from ...agents.merkle.ledger import Ledger
from ...agents.party.own_traitors import ask_traitor_for_quote, takes_about
from ...core.errors import InputError
from ..mesa_model.acts import keeps_silent
from ..mesa_model.talk import quotes_lies
from ..mesa_model.values import is_finite
from .conduct_attribute import read_conduct
from .state import Member, SocietyState, is_born_traitor
from .topic import Topic

__all__ = ["OpaqueTopic", "state_omitted_attribute"]


def state_omitted_attribute(society: SocietyState, listener: Member, speaker: Member, name: str) -> Any:
    """Return what a speaker tells a listener about an attribute that `says` omits; None for silence."""
    truth = getattr(speaker, name)
    if keeps_silent(speaker):
        return None
    is_traitor = read_conduct(speaker) or is_born_traitor(speaker)
    if is_traitor and society._has_own_quote(speaker) and takes_about(speaker):
        return ask_traitor_for_quote(speaker, listener, truth, name)
    return truth


class OpaqueTopic(Topic):
    """An attribute with which conducts cannot compute, such as a Merkle root, in a society without `says`.

    Conducts tell the truth about it. But if only some of its values are numbers, they could lie about these, and lack
    only a range. The user must then declare one.
    """

    _has_numbers = False

    def __init__(self, name: str, society: SocietyState) -> None:
        super().__init__(name, society)
        self._has_numbers = any(is_finite(getattr(agent, name, None)) for agent in society.at)
        # the shortcut for honest speakers would hand over a ledger without copying it
        self.checks_honest = any(isinstance(getattr(agent, name, None), Ledger) for agent in society.at)

    def make_statement(self, listener: Member, speaker: Member) -> Any:
        return None if keeps_silent(speaker) else super().make_statement(listener, speaker)

    def _has_multiples(self, truth: Any) -> bool:
        return self._stands_for_number(truth)

    def _stands_for_number(self, truth: Any) -> bool:
        return isinstance(truth, Real) or is_finite(truth) or (truth is None and self._has_numbers)

    def _ask_traitor(self, listener: Member, speaker: Member, truth: Any) -> Any:
        if takes_about(speaker) or is_finite(truth):
            return super()._ask_traitor(listener, speaker, truth)
        return truth

    def _lie(self, conduct: Conduct, listener: Member, speaker: Member, truth: Any) -> Any:
        if self._stands_for_number(truth) and any(map(quotes_lies, conduct.singles)):
            raise InputError(
                f"hear needs numbers for a lie about {self._name}, but some agents had none at its first call",
                f"give each agent one, or declare says = accord.Says({self._name}=[...]) with a list of choices or an "
                "interval (low, high)",
            )
        return truth
