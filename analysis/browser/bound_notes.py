"""The note on a run outside the proven bounds of its protocol, in words and with the `f` for which a bound holds.

The column `uncovered` has the same reason in the terms of the code.
"""

from ...agents.messages.base import Faults
from ...core.parameters import get_public_name
from ...models.agreement import AgreementModel
from ...models.messages.base import MessageModel
from ...models.messages.guarantees import list_shortfalls
from ...models.messages.shortfalls import (
    ProtocolLimit,
    Shortfall,
    TooFewParties,
    TooFewRoutes,
    TooSevereFaults,
)
from ..labels import plural
from ..vocabulary.text_forms import write_text_form

__all__ = ["explain_bounds", "reword_bound"]

_FAULT_NAMES = {
    Faults.CRASH: "crashes",
    Faults.OMISSION: "lost or late messages",
    Faults.RECOVERY: "restarts with an intact disk",
    Faults.LOSS: "the loss of a disk",
    Faults.BYZANTINE: "lies or other breaches of its rules",
}


def explain_bounds(model: AgreementModel) -> str:
    """Return why a run is outside the proven bounds; empty if it is within them.

    >>> from accord.models import Generals
    >>> explain_bounds(Generals(network="complete(n=6)", traitors=2, allow_below_bound=True))
    'Outside the proven bounds: Bracha needs at least 7 parties to tolerate f = 2 traitors, but has only 6.'
    """
    reason = model.verdict.uncovered
    if not reason:
        return ""
    shortfall = _find_shortfalls(model).get(reason)
    if shortfall is None or not isinstance(model, MessageModel):
        return f"{model.verdict.safety_note}."

    note = f"Outside the proven bounds: {_write_shortfall(model, shortfall)}."
    f, traitors = model.party_setup.f, model.scenario.traitors
    has_other_f = isinstance(shortfall, TooFewParties | TooFewRoutes) and shortfall.f != traitors
    if has_other_f or (isinstance(shortfall, ProtocolLimit) and shortfall.depends_on_f):
        note += f" The protocol is configured for f = {f}, and this run has {plural(traitors, 'traitor')}."
    return note


def reword_bound(model: AgreementModel, text: str) -> str:
    """Return a text of a verdict in which any shortfall of the run that it quotes is in words."""
    if isinstance(model, MessageModel):
        for typed, shortfall in _find_shortfalls(model).items():
            text = text.replace(typed, _write_shortfall(model, shortfall))
    return text


def _find_shortfalls(model: AgreementModel) -> dict[str, Shortfall]:
    """Return the shortfalls of a run, by the text with which its verdict quotes them."""
    if not isinstance(model, MessageModel):
        return {}
    shortfalls = list_shortfalls(model.scenario, model.network, model.party_setup.inputs)
    return {str(shortfall): shortfall for shortfall in shortfalls}


def _write_shortfall(model: MessageModel, shortfall: Shortfall) -> str:
    if isinstance(shortfall, TooFewRoutes):
        demand = f"relays need connectivity {shortfall.needed} {_write_aim(shortfall.f)}"
        return f"{demand}, but this network has connectivity {shortfall.connectivity}"

    protocol = shortfall.protocol
    if protocol == get_public_name(type(model.scenario.protocol)):  # and not the name of a class of agents
        protocol = write_text_form(protocol, model.scenario.choices("protocol"))
    if isinstance(shortfall, ProtocolLimit):
        return f"{protocol} {shortfall.predicate}"
    if isinstance(shortfall, TooSevereFaults):
        tolerated, present = _FAULT_NAMES[shortfall.tolerated], _FAULT_NAMES[shortfall.faults]
        return f"{protocol} tolerates {tolerated}, but not {present}"
    if isinstance(shortfall, TooFewParties):
        _, parties = model.party_nouns
        demand = f"{protocol} needs at least {shortfall.needed} {parties} {_write_aim(shortfall.f)}"
        return f"{demand}, but has only {shortfall.n}"
    are = "is" if shortfall.traitors == 1 else "are"
    return f"{protocol} is configured {_write_aim(shortfall.f)}, but there {are} {shortfall.traitors}"


def _write_aim(f: int) -> str:
    return f"to tolerate f = {plural(f, 'traitor')}"
