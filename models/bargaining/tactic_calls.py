"""The methods of the tactics that a negotiation can call. A user's class gets a warning about any others."""

from ...agents.bargaining.tactics import Tactic
from ..parties.hooks import Calls, list_hook_calls
from .checks import collect_tactics
from .procedures.alternating_offers import AlternatingOffers
from .procedures.single_text import SingleText
from .seating import Seating
lazy from .scenario import NegotiationScenario

__all__ = ["list_tactic_calls"]


def list_tactic_calls(scenario: NegotiationScenario) -> Calls:
    """Return the methods that one of accord's procedures can call, if it uses tactics."""
    seated = _list_seated_tactics(scenario)
    votes = isinstance(scenario.procedure, SingleText)
    are_plannable = (not is_overruled and _has_plan(tactic) for tactic, is_overruled in seated)
    can_plan = _has_plain_rounds(scenario) and all(are_plannable)

    called: Calls = []
    for tactic, is_overruled in seated:
        is_asked = not is_overruled or tactic.speaks or tactic.only_responds
        answers = is_asked and not votes
        has_words = tactic.speaks or is_overruled
        bids = is_overruled or not votes
        hooks = {
            "approves": votes,
            "bid": bids,
            "respond": answers,
            "answer": answers,
            "say": answers and has_words,
            "least": isinstance(scenario.procedure, AlternatingOffers),
            "overruled": is_overruled,
            "plan": can_plan,
        }
        called += list_hook_calls(tactic, "begin_session", "end_session", *filter(hooks.get, hooks))
    return called


def _has_plan(tactic: Tactic) -> bool:
    """Return whether a tactic fixes all its bids before a session."""
    has_plan = tactic.keeps_to_plan and type(tactic).plan is not Tactic.plan
    return has_plan and tactic.accept.judges_in_advance and not tactic.follows_session


def _list_seated_tactics(scenario: NegotiationScenario) -> list[tuple[Tactic, bool]]:
    """Return the tactics that some run can have, each with whether a conduct changes its bids."""
    used = collect_tactics(scenario).values()
    if not (scenario.traitors and scenario.conduct.quotes):
        return [(tactic, False) for tactic in used]
    seating = Seating(scenario)
    lying = (
        None
        if scenario.network.is_random
        else scenario.restricted_placement.fixed(seating.network, scenario.traitors)
    )
    if lying is None:
        return [(tactic, is_overruled) for tactic in used for is_overruled in (False, True)]

    sessions = zip(seating.seats, seating.tactics(seating.seats), strict=True)
    return [
        (tactic, node in lying)
        for nodes, chosen in sessions
        for node, tactic in zip(nodes, chosen, strict=True)
    ]


def _has_plain_rounds(scenario: NegotiationScenario) -> bool:
    """Return whether the settings let the plans of two tactics replace the rounds of a session."""
    if (
        scenario.break_off
        or scenario.discounting != "all"
        or scenario.capacity is not None
        or scenario.inventions
    ):
        return False
    is_pair = len(Seating(scenario).meetings[-1]) == 2
    return isinstance(scenario.procedure, AlternatingOffers) and bool(scenario.deadline) and is_pair
