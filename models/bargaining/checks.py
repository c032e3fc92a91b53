"""The checks that the parameters of the model `Negotiation` fit together. Each check raises an InputError."""

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...agents.bargaining.tactics.negmas import Negmas
from ...core.by_party import PerParty
from ...core.errors import InputError
from ...core.text_form import written
from .procedures.alternating_offers import AlternatingOffers
from .procedures.deferred_acceptance import DeferredAcceptance
from .seating import Seating
lazy from .scenario import NegotiationScenario

__all__ = ["check_scenario", "collect_tactics", "list_playing_tactics", "suggest_roles"]


def check_scenario(scenario: NegotiationScenario, seating: Seating) -> None:
    """Check everything that can be checked before a run."""
    used = collect_tactics(scenario)
    for name, tactic in used.items():
        _check_knowledge(scenario, seating, name, tactic)

    # on a random network, only some runs may have the largest kind of session
    scenario.procedure.check(len(seating.meetings[-1]))
    if isinstance(scenario.procedure, DeferredAcceptance):
        scenario.procedure.check_market(scenario, seating)
    if not scenario.network.is_random and seating.seats:
        scenario.check_parties_fit_network(seating.network)
        seating.check_parties_with_tactics_exist()

    for name, tactic in used.items():
        if isinstance(tactic, Negmas):
            _check_pairs(scenario, f"{name}={tactic}", len(seating.meetings[0]))
            if scenario.deadline is None:
                raise InputError(
                    f"{name}={tactic} needs a deadline to measure its time",
                    "use deadline=99",
                    changes=[("deadline", 99)],
                )
        if tactic.speaks:
            scenario.procedure.check_speaker(f"{name}={tactic}", seating.whole.space)
        if tactic.needs_price and not seating.whole.is_about_price:
            raise InputError(
                f"{name}={tactic} bids a price, but a price is not the only issue of domain={scenario.domain}",
                "use domain=trade, or a tactic that does not bid a price",
                changes=[("domain", "trade")],
            )

    for kind in scenario.agent_classes:
        _check_pairs(scenario, kind.__name__, len(seating.meetings[0]))
    if scenario.capacity is not None or scenario.inventions:
        _check_alternatives(scenario, seating)


def collect_tactics(scenario: NegotiationScenario) -> dict[str, Tactic]:
    """Return all tactics, by their names in messages."""
    used = {"tactic": scenario.tactic, "rivals": scenario.rivals}
    if isinstance(scenario.tactic, PerParty):
        if "rivals" in scenario.find_changed():
            raise InputError(f"tactic={scenario.tactic} gives all parties their tactics", "omit rivals")
        used = {f"the tactic of {name}": tactic for name, tactic in scenario.tactic.by_name.items()}
    return used | {f"tactics.{name}": tactic for name, tactic in scenario.tactics.by_name.items()}


def list_playing_tactics(scenario: NegotiationScenario) -> list[Tactic]:
    """Return the tactics, without those that `tactics` replaces in every session."""
    if not scenario.tactics.by_name or scenario.network.is_random:
        return list(collect_tactics(scenario).values())
    seating = Seating(scenario)
    return [tactic for session in seating.tactics(seating.seats) for tactic in session]


def _check_knowledge(scenario: NegotiationScenario, seating: Seating, name: str, tactic: Tactic) -> None:
    """Check that a tactic knows the preferences that it needs, and that the game is the one that it solves."""
    if tactic.needs_rivals and scenario.information != "complete":
        fix = "information='complete'"
        if name == "tactic" and "rivals" not in scenario.model_fields_set and scenario.rivals != tactic:
            fix += f" (and rivals={tactic} if both parties should play it)"
        raise InputError(
            f"{name}={tactic} needs the other party's preferences",
            f"use {fix}, or a tactic that does not need them",
            changes=[("information", "complete")],
        )
    if tactic.needs_utilities and scenario.information == "private":
        raise InputError(
            f"{name}={tactic} needs the other party's utilities",
            "use information='utilities'",
            changes=[("information", "utilities")],
        )

    if tactic.needs_discounting and scenario.discounting != "all":
        raise InputError(
            f"{name}={tactic} assumes that the reservation value is discounted, too",
            "use discounting='all', or another tactic",
            changes=[("discounting", "all")],
        )
    can_wait = tactic.needs_discounting and scenario.deadline is None and not scenario.break_off
    if can_wait and any(all(profile.discount == 1 for profile in met) for met in seating.meetings):
        raise InputError(
            f"{name}={tactic}: without a cost of waiting, every division is an equilibrium",
            "use a deadline, a discount factor below 1, or break_off",
        )

    if tactic.needs_rivals and len(seating.meetings[0]) > 2:
        raise InputError(
            f"{name}={tactic} is for two parties, but domain={scenario.domain} is for "
            f"{len(seating.whole.profiles)}",
            "use a tactic that does not need the other party's preferences",
        )


def _check_pairs(scenario: NegotiationScenario, who: str, parties: int) -> None:
    """Check that two parties make alternating offers in each session."""
    if not isinstance(scenario.procedure, AlternatingOffers):
        raise InputError(
            f"{who} needs alternating offers, but procedure={scenario.procedure}", "omit procedure"
        )
    if parties > 2:
        raise InputError(
            f"{who} needs sessions of two parties, not {parties}", "use a domain for two parties"
        )


def _check_alternatives(scenario: NegotiationScenario, seating: Seating) -> None:
    """Check the parameters of sessions that depend on each other."""
    if scenario.inventions and scenario.rival_offers == "hidden":
        raise InputError(
            f"conduct={scenario.conduct} tells of rival offers, but rival_offers=hidden",
            "use rival_offers=told",
            changes=[("rival_offers", "told")],
        )

    capacity = scenario.capacity
    given = f"conduct={scenario.conduct}" if capacity is None else f"capacity={capacity!s:.60}"
    if fault := _find_obstacle_to_alternatives(scenario, seating):
        raise InputError(f"{given} {fault}", setting="conduct" if capacity is None else "capacity")

    for name, value in getattr(capacity, "by_name", {}).items():
        if value < 0 or value != int(value):
            raise InputError(f"{given} gives {name} {value:g} deals", "use whole numbers of at least 0")
    if capacity is not None and seating.roles is None:
        _check_equal_seats(scenario, given)


def _find_obstacle_to_alternatives(scenario: NegotiationScenario, seating: Seating) -> str:
    """Return why the sessions cannot have outside options, with a fix; empty if they can."""
    if isinstance(scenario.procedure, DeferredAcceptance):
        return ""
    if not isinstance(scenario.procedure, AlternatingOffers):
        return f"needs alternating offers or deferred acceptance, but procedure={scenario.procedure}; omit procedure"
    if len(seating.meetings[0]) > 2:
        return "needs sessions of two parties, but all parties share one session; use a network that is not complete"
    if scenario.discounting != "all":
        return "needs discounting=all, because an outside option is a deal, too; omit discounting"
    if any(isinstance(tactic, Equilibrium) for tactic in collect_tactics(scenario).values()):
        return (
            "changes the game that the tactic equilibrium solves; use another tactic, such as time-dependent"
        )
    return ""


def suggest_roles(scenario: NegotiationScenario) -> str:
    """Return an example of the setting `roles`, for a domain that names its roles."""
    return f'roles="{_write_example_roles(scenario)}"'


def _write_example_roles(scenario: NegotiationScenario) -> str:
    first, second = map(written, scenario.domain.role_names[:2])
    return f"{{0: {second}, '*': {first}}}"


def _check_equal_seats(scenario: NegotiationScenario, given: str) -> None:
    """Check that the two seats of a session do not differ. Without roles, a coin sets the seats."""
    if scenario.domain.role_names:
        raise InputError(
            f"{given} needs to know who plays which party of domain={scenario.domain}",
            f"add {suggest_roles(scenario)}, or roles=attribute(name=COLUMN)",
            changes=[("roles", _write_example_roles(scenario))],
        )
    if "rivals" in scenario.find_changed() and scenario.rivals != scenario.tactic:
        raise InputError(
            f"with {given} and without roles, a coin sets the seats, so rivals={scenario.rivals} names no party",
            "use tactic for all parties, and tactics={NAME: TACTIC} for single ones",
        )
