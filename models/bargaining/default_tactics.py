"""The tactics of the two procedures in which the usual default, which concedes late, never reaches a deal."""

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.chatterjee_samuelson import ChatterjeeSamuelson
from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...core.by_party import PerParty
from ...core.errors import InputError
from .checks import list_playing_tactics
from .procedures.monotonic_concession import MonotonicConcession
from .procedures.sealed_offers import SealedOffers
from .seating import Seating
lazy from .scenario import NegotiationScenario

__all__ = ["USUAL_TACTIC", "check_tactic_is_chosen", "derive_default_tactics"]

USUAL_TACTIC = "time-dependent"


def derive_default_tactics(scenario: NegotiationScenario) -> dict[str, Tactic | None]:
    """Return the defaults of `tactic` and `rivals` that the procedure replaces. None means that there is no default."""
    if type(scenario.procedure) not in (SealedOffers, MonotonicConcession):
        return {}
    if isinstance(scenario.tactic, PerParty):
        return {}

    # a subclass can declare another default
    fields = [
        name for name in ("tactic", "rivals") if type(scenario).model_fields[name].default == USUAL_TACTIC
    ]
    if type(scenario.procedure) is SealedOffers and Seating(scenario).whole.is_about_price:
        return dict.fromkeys(fields, ChatterjeeSamuelson())
    defaults: dict[str, Tactic | None] = dict.fromkeys(fields)
    if "rivals" in defaults and "tactic" in scenario.model_fields_set:
        defaults["rivals"] = scenario.tactic
    return defaults


def check_tactic_is_chosen(scenario: NegotiationScenario, seating: Seating) -> None:
    """Raise InputError if a party needs a tactic, because the procedure has no default."""
    if not _lacks_tactic(scenario):
        return

    procedure, domain = scenario.procedure, scenario.domain
    if isinstance(procedure, MonotonicConcession):
        raise InputError(
            f"procedure={procedure} needs a tactic, because it ends after a round without a concession, and "
            f"{USUAL_TACTIC} concedes late",
            "use tactic=zeuthen and information=complete",
            changes=[("tactic", "zeuthen"), ("information", "complete")],
        )
    if len(seating.whole.space.shape) > 1:
        raise InputError(
            f"procedure={procedure} is for one issue, so no tactic reaches a deal in domain={domain}",
            "use domain=trade, which brings the tactic chatterjee-samuelson, or procedure=alternating-offers",
            changes=[("domain", "trade"), ("procedure", "alternating-offers")],
        )
    raise InputError(
        f"procedure={procedure} needs a tactic, because the issue of domain={domain} is not a price",
        f"give tactic a first offer that concedes, such as '{USUAL_TACTIC}(k=0.5)'",
    )


def _lacks_tactic(scenario: NegotiationScenario) -> bool:
    """Return whether a party would play the usual tactic, although the user has chosen it for neither side."""
    seats = {"tactic": scenario.tactic, "rivals": scenario.rivals}
    typed = seats.keys() & scenario.model_fields_set
    unchosen = [seats[name] for name in seats.keys() - typed if scenario.default_of(name) is None]
    if not unchosen or any(isinstance(seats[name], TimeDependent) for name in typed):
        return False
    return any(tactic in unchosen for tactic in list_playing_tactics(scenario))
