"""The note on a run outside the proven bounds of its protocol, in words and with the `f` for which a bound holds.

The column `uncovered` has the same reason in the terms of the code.
"""

import re

from ...core.parameters import get_public_name
from ...models.agreement import AgreementModel
from ...models.messages.base import MessageModel
from ..labels import plural
from ..vocabulary.text_forms import write_text_form

__all__ = ["explain_bounds", "reword_bound"]

_REWORDINGS = {
    r"needs n >= (\d+) (to tolerate \d+ traitors?), and n=(\d+)": r"needs at least \1 {parties} \2, but has only \3",
    r"(relays need connectivity .* traitors?), and .* has (\d+)": r"\1, but this network has connectivity \2",
    r"(is configured to tolerate \d+ traitors?), and": r"\1, but",
    r"to tolerate (\d+ traitor)": r"to tolerate f = \1",
}


def explain_bounds(model: AgreementModel) -> str:
    """Return why a run is outside the proven bounds; empty if it is within them.

    >>> from accord.models import Generals
    >>> explain_bounds(Generals(network="complete(n=6)", traitors=2, allow_below_bound=True))
    'Outside the proven bounds: Bracha needs at least 7 parties to tolerate f = 2 traitors, but has only 6.'
    """
    if not model.verdict.safety_note:
        return ""
    note = f"{reword_bound(model, model.verdict.safety_note)}."
    if not isinstance(model, MessageModel) or "is configured" in note:
        return note

    f, traitors = model.party_setup.f, model.scenario.traitors
    has_other_f = "f = " in note and f"f = {traitors} " not in note
    if has_other_f or "is proven for" in note:
        note += f" The protocol is configured for f = {f}, and this run has {plural(traitors, 'traitor')}."
    return note


def reword_bound(model: AgreementModel, text: str) -> str:
    """Return a text of a verdict in which the bounds and the name of the protocol are in words."""
    if not isinstance(model, MessageModel):
        return text
    _, parties = model.party_nouns
    for pattern, words in _REWORDINGS.items():
        text = re.sub(pattern, words.format(parties=parties), text)
    name = get_public_name(type(model.scenario.protocol))
    protocol = write_text_form(name, model.scenario.choices("protocol"))
    return text.replace(f": {name} ", f": {protocol} ")
