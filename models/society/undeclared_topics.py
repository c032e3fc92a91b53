"""Attributes without a range of lies. Only a class of traitors whose `quote` takes `about` can lie about them."""

from typing import Any, NoReturn

from ...agents.conducts import Conduct
from ...agents.merkle.ledger import Ledger
from ...agents.party.own_traitors import ask_traitor_for_quote, takes_about
from ...core.errors import InputError, quote_value
from ..mesa_model.acts import keeps_silent
from ..mesa_model.talk import quotes_lies
from .state import Member, SocietyState
from .topic import Topic

__all__ = ["OpaqueTopic", "has_opaque_values", "state_omitted_attribute"]


def state_omitted_attribute(society: SocietyState, listener: Member, speaker: Member, name: str) -> Any:
    """Return what a speaker tells a listener about an attribute that `says` omits; None for silence."""
    truth = getattr(speaker, name)
    if keeps_silent(speaker):
        return None
    if speaker.conduct and society._has_own_quote(speaker) and takes_about(speaker):
        return ask_traitor_for_quote(speaker, listener, truth, name)
    return truth


def has_opaque_values(society: SocietyState, name: str) -> bool:
    """Return whether an attribute of some agent is a string, bytes, a tuple or a ledger."""
    return any(isinstance(getattr(agent, name, None), str | bytes | tuple | Ledger) for agent in society.at)


class OpaqueTopic(Topic):
    """An attribute with which conducts cannot compute, such as a Merkle root, in a society without `says`."""

    def __init__(self, name: str, society: SocietyState) -> None:
        super().__init__(name, society)
        # the shortcut for honest speakers would hand over a ledger without copying it
        self.checks_honest = any(isinstance(getattr(agent, name, None), Ledger) for agent in society.at)

    def make_statement(self, listener: Member, speaker: Member) -> Any:
        return None if keeps_silent(speaker) else super().make_statement(listener, speaker)

    def _ask_traitor(self, listener: Member, speaker: Member, truth: Any) -> Any:
        if not takes_about(speaker):
            self._refuse_lie(speaker, truth)
        return super()._ask_traitor(listener, speaker, truth)

    def _lie(self, conduct: Conduct, listener: Member, speaker: Member, truth: Any) -> Any:
        if any(map(quotes_lies, conduct.singles)):
            self._refuse_lie(speaker, truth)
        return truth  # the speaker has not crashed yet

    def _refuse_lie(self, speaker: Member, truth: Any) -> NoReturn:
        raise InputError(
            f"agent {speaker.label} has {self._name}={quote_value(truth)}, but hear needs numbers for a lie",
            f"declare "
            f"says = accord.Says({self._name}=[...]) with a list of choices or an interval (low, high), or use a "
            "Traitor with a method quote(self, listener, about=None)",
        )
