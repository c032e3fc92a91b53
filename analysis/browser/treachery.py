"""One sentence that says who the traitors of a run are, and what they do."""

from ...agents.conducts import Conduct, conducts
from ...agents.conducts._several import Several
from ...agents.conducts.breach import Breach
from ...agents.conducts.crash import Crash
from ...agents.conducts.stubborn import Stubborn
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ..labels import share
from ..run_plots.diagrams import is_model
from ..subjects.mesa_model import is_society

__all__ = ["describe_traitors"]

_MAX_NAMES = 9

# What a traitor does, by the name of its conduct. The fields in braces are parameters of the conduct.
_ANYWHERE = {"honest": "follows the rules like everybody else", "silent": "says nothing to anybody"}
_IN_QUOTES = _ANYWHERE | {
    "colluding": "quotes high values to one camp and low values to the other",
    "drift": "quotes a value that drifts by {rate:g} per step on average",
    "equivocating": "quotes a different value to each listener",
    "extreme": "always quotes an extremely {side} value",
    "plausible": "quotes the {side}est value that an honest party holds",
    "random": "quotes random values",
    "stubborn": "always quotes the same value, whatever the others say",
}
_IN_LEDGERS = _IN_QUOTES | {
    "forging": "overstates the prices, and forges any signatures or proofs",
    "misreport": "reports {factor:g} times the true price",
    "replaying": "passes off the price of another deal as this one, or is silent if there is only one deal",
}
_IN_DEALS = _ANYWHERE | {
    "bluff": "bluffs about the worst deal that it would accept",
    "shill": "makes attractive offers, and breaks every deal that it signs",
}
# Here, a quote is the utility that the traitor demands, between its own reservation value and its best outcome.
_IN_NEGOTIATIONS = _IN_DEALS | {
    "colluding": "demands the most after a generous offer, and otherwise the least",
    "drift": "demands the utility of its best deal, plus a drift of {rate:g} per round",
    "equivocating": "demands the least from its first partner, and more from any others",
    "extreme": "always makes the {side}est possible demand",
    "inventing": "invents a better offer from a rival",
    "misreport": "misstates its reservation value by a factor of {factor:g}",
    "plausible": "always makes the {side}est possible demand",
    "random": "makes random demands",
    "ring": "belongs to a cartel that demands the most in all but {active} of its negotiations",
    "stubborn": "repeats the same demand, whatever the others offer",
}
# An auctioneer is the only listener of a sealed order.
_IN_MARKETS = _IN_DEALS | {
    "colluding": "quotes either the highest or the lowest reservation price of the honest traders",
    "drift": "quotes a price that drifts by {rate:g} per period, within the permitted range",
    "equivocating": "quotes a low price to its first listener, and higher ones to any others",
    "extreme": "always quotes an extremely {side} price",
    "misreport": "misstates its value or cost by a factor of {factor:g}",
    "plausible": "quotes the {side}est reservation price of the honest traders",
    "random": "quotes random prices",
    "ring": "belongs to a cartel whose members avoid competing with each other",
    "slander": "belongs to a group that tries to accuse honest traders of breaking deals",
    "stubborn": "repeats the same price, whatever the others offer",
}
_IN_MESSAGES = _ANYWHERE | {
    "adaptive": "is corrupted just before it addresses many parties, and then has the conduct {conduct}",
    "colluding": "runs two copies of itself, one for each of two camps that all traitors share",
    "corrupting": "changes the value in a message with probability {p:g}",
    "delaying": "delays each message by {by:g} times the length of a round",
    "equivocating": "runs two copies of itself, each of which talks to half of the others",
    "forging": "sends invented messages",
    "hunting": "crashes after it has become the leader",
    "random": "sends random messages",
    "replaying": "repeats the messages of others as its own",
    "selective": "withholds its messages from selected parties",
    "stale": "answers from an outdated state after round {at:g}",
    "stubborn": "puts the same value into all its messages that carry one",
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

    assert has_network(model)
    labels = model.network.node_labels
    # faulty clients come after the nodes, and have another conduct
    names = [labels[node] for node in model.traitors if node < len(labels)]
    if not names:
        return ""

    subject = _name_traitors(names)
    conduct: Conduct = vars(model.scenario)["conduct"]
    if isinstance(conduct, Several):
        return f"{subject} has its own conduct ({', '.join(map(str, conduct.kinds)) or conduct})."
    if is_society(model):  # the user's code decides where a conduct acts, and can replace it
        return f"{subject} starts with the conduct {conduct}."
    return f"{subject} {_describe_act(conduct, acts)}."


def _name_traitors(names: list[str]) -> str:
    if len(names) == 1:
        return f"Traitor {names[0]}"
    if len(names) > _MAX_NAMES:
        return f"Each of the {len(names):,} traitors"
    return f"Each of the traitors {', '.join(names[:-1])} and {names[-1]}"


def _describe_act(conduct: Conduct, acts: dict[str, str]) -> str:
    """Return what a traitor does. Joined conducts and the user's classes, even subclasses, are only named."""
    if type(conduct) is Breach:
        if conduct != Breach(p=conduct.p):
            return f"signs deals, and chooses which to break according to {conduct}"
        if conduct.p < 1:
            return f"signs deals, and breaks each with a probability of {share(conduct.p, short=True)}"
        return "breaks every deal that it signs"
    if type(conduct) is Crash:
        crash = "follows the rules until it crashes"
        return crash if conduct.recover is None else f"{crash}, and later restarts"
    if type(conduct) is Stubborn and acts is _IN_QUOTES and isinstance(conduct.value, float):
        return f"always quotes {conduct.value:g}, whatever the others say"

    for name, act in acts.items():
        if type(conduct) is conducts[name]:
            return act.format_map(vars(conduct))
    return f"has the conduct {conduct}"
