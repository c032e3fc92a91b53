"""One sentence that says who the traitors of a run are, and what they do."""

import re

from ...agents.conducts import Conduct, conducts
from ...agents.conducts._several import Several
from ...agents.conducts.breach import Breach
from ...agents.conducts.crash import Crash
from ...agents.conducts.stubborn import Stubborn
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.society.moves import shorten_conducts
from ...models.society.run import SocietyRun
from ..labels import join_names, plural, share
from ..run_plots.diagrams import is_model
from ..runs.moves import write_move_sentence
from ..subjects.mesa_model import is_society

__all__ = ["describe_traitors"]

_MAX_NAMES = 9
_NUMBER_FORMS = re.compile(r"\[([a-z ]+)\|([a-z ]*)\]")

# What a traitor does, by the name of its conduct. The fields in braces are parameters of the conduct.
# Brackets contain the words for one traitor and for several.
_ANYWHERE = {"honest": "follow[s|] the rules like everybody else", "silent": "stay[s|] silent"}
_IN_QUOTES = _ANYWHERE | {
    "colluding": "quote[s|] high values to one camp and low values to the other",
    "drift": "quote[s|] a value that drifts by {rate:g} per step on average",
    "equivocating": "quote[s|] a different value to each listener",
    "extreme": "always quote[s|] an extremely {side} value",
    "plausible": "quote[s|] the {side}est value that an honest party holds",
    "random": "quote[s|] random values",
    "stubborn": "always quote[s|] the same value, whatever the others say",
}
_IN_LEDGERS = _IN_QUOTES | {
    "forging": "overstate[s|] the prices, and forge[s|] any signatures or proofs",
    "misreport": "report[s|] {factor:g} times the true price",
    "replaying": "pass[es|] off the price of another deal as this one, or stay[s|] silent if there is only one deal",
}
_IN_DEALS = _ANYWHERE | {
    "bluff": "bluff[s|] about the worst deal that [it|they] would accept",
    "shill": "make[s|] attractive offers, and break[s|] every deal that [it signs|they sign]",
}
# Here, a quote is the utility that the traitor demands, between its own reservation value and its best outcome.
_IN_NEGOTIATIONS = _IN_DEALS | {
    "colluding": "demand[s|] the most after a generous offer, and otherwise the least",
    "drift": "demand[s|] the utility of [its|their] best deal, plus a drift of {rate:g} per round",
    "equivocating": "demand[s|] the least from [its|their] first partner, and more from any others",
    "extreme": "always make[s|] the {side}est possible demand",
    "inventing": "invent[s|] a better offer from a rival",
    "misreport": "misstate[s|] [its|their] reservation value by a factor of {factor:g}",
    "plausible": "always make[s|] the {side}est possible demand",
    "random": "make[s|] random demands",
    "ring": "belong[s|] to a cartel that demands the most in all but {active} of its negotiations",
    "stubborn": "repeat[s|] the same demand, whatever the others offer",
}
# An auctioneer is the only listener of a sealed order.
_IN_MARKETS = _IN_DEALS | {
    "colluding": "quote[s|] either the highest or the lowest reservation price of the honest traders",
    "drift": "quote[s|] a price that drifts by {rate:g} per period, within the permitted range",
    "equivocating": "quote[s|] a low price to [its|their] first listener, and higher ones to any others",
    "extreme": "always quote[s|] an extremely {side} price",
    "misreport": "misstate[s|] [its|their] value or cost by a factor of {factor:g}",
    "plausible": "quote[s|] the {side}est reservation price of the honest traders",
    "random": "quote[s|] random prices",
    "ring": "belong[s|] to a cartel whose members avoid competing with each other",
    "slander": "belong[s|] to a group that tries to accuse honest traders of breaking deals",
    "stubborn": "repeat[s|] the same price, whatever the others offer",
}
_IN_MESSAGES = _ANYWHERE | {
    "adaptive": "[is|are] corrupted just before addressing many parties, and then [has|have] the conduct {conduct}",
    "colluding": "split[s|] the others into two camps, and show[s|] each camp a different face",
    "corrupting": "change[s|] the value in a message with probability {p:g}",
    "delaying": "delay[s|] each message by {by:g} times the length of a round",
    "equivocating": "show[s|] one face to half of the others, and another face to the rest",
    "forging": "send[s|] invented messages",
    "hunting": "crash[es|] after becoming the leader",
    "random": "send[s|] random messages",
    "replaying": "repeat[s|] the messages of others as [its|their] own",
    "selective": "withhold[s|] [its|their] messages from selected parties",
    "stale": "answer[s|] from an outdated state after round {at:g}",
    "stubborn": "put[s|] the same value into all [its|their] messages that carry one",
}
_ACTS_BY_MODEL = {
    "price-ledger": _IN_LEDGERS,
    "negotiation": _IN_NEGOTIATIONS,
    "market": _IN_MARKETS,
    "averaging": _IN_QUOTES,
    "generals": _IN_MESSAGES,
    "servers": _IN_MESSAGES,
}


def describe_traitors(model: AgreementModel) -> str:
    """Return the sentence for a core model or a society; empty for other models, and without traitors."""
    acts = next((acts for name, acts in _ACTS_BY_MODEL.items() if is_model(model, name)), {})
    if not (acts or is_society(model)):
        return ""

    if is_society(model) and model.has_moves:
        return _describe_moves(model)

    assert has_network(model)
    labels = model.network.node_labels
    traitors = model.present_traitors if is_society(model) else model.traitors
    # faulty clients come after the nodes, and have another conduct
    names = [labels[node] for node in traitors if node < len(labels)]
    if not names:
        return ""

    conduct: Conduct = vars(model.scenario)["conduct"]
    if isinstance(conduct, Several):
        kinds = ", ".join(map(str, conduct.kinds)) or conduct
        act = f"[has its own conduct|have their own conducts] ({kinds})"
    elif is_society(model):  # the user's code decides where a conduct acts, and can replace it
        act = f"start[s|] with the conduct {conduct}"
    else:
        act = _describe_act(conduct, acts)
    act = _NUMBER_FORMS.sub(r"\1" if len(names) == 1 else r"\2", act)
    return f"{_name_traitors(names)} {act}."


def _describe_moves(model: SocietyRun) -> str:
    """Return the sentences for a society that has changed a conduct."""
    labels = model.network.node_labels
    names = [labels[node] for node in model.present_traitors]
    gains = model.tally_gains()
    honest = f"{len(gains.honest):,} of {plural(len(gains.values), 'agent')}"
    moves = write_move_sentence(f"{honest} stayed honest", is_running=True)
    if not names:
        return f"{moves} There is no traitor now."

    agents = list(model.mesa_model.at)
    choices = [agents[place].conduct for place in model.present_traitors]
    kinds = shorten_conducts(str(choice or "honest") for choice in choices)
    verb = "has" if len(names) == 1 else "have"
    noun = "conduct" if len(kinds) == 1 else "conducts"
    return f"{moves} {_name_traitors(names)} now {verb} the {noun} {join_names(kinds)}."


def _name_traitors(names: list[str]) -> str:
    if len(names) == 1:
        return f"Traitor {names[0]}"
    if len(names) > _MAX_NAMES:
        return f"The {len(names):,} traitors"
    return f"Traitors {join_names(names)}"


def _describe_act(conduct: Conduct, acts: dict[str, str]) -> str:
    """Return what a traitor does. Joined conducts and the user's classes, even subclasses, are only named."""
    if type(conduct) is Breach:
        if conduct != Breach(p=conduct.p):
            return f"sign[s|] deals, and choose[s|] which to break according to {conduct}"
        if conduct.p < 1:
            return f"sign[s|] deals, and break[s|] each with a probability of {share(conduct.p, short=True)}"
        return "break[s|] every deal that [it signs|they sign]"
    if type(conduct) is Crash:
        crash = "follow[s|] the rules until [it crashes|they crash]"
        if conduct.recover is None:
            return crash
        loss = " with an empty disk" if conduct.loses == "disk" else ""
        return f"{crash}, and later restart[s|]{loss}"
    if type(conduct) is Stubborn and acts is _IN_QUOTES and isinstance(conduct.value, float):
        return f"always quote[s|] {conduct.value:g}, whatever the others say"

    for name, act in acts.items():
        if type(conduct) is conducts[name]:
            return act.format_map(vars(conduct))
    return f"[has|have] the conduct {conduct}"
