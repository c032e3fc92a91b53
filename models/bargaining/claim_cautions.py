"""The cautions about false claims in a trade that do less than their conduct suggests."""

from collections import defaultdict
from collections.abc import Iterator

from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...agents.conducts.bluff import Bluff
from ...agents.conducts.ring import Ring
from ...agents.conducts.shill import Shill
from ...core.cautions import Caution
from .checks import collect_tactics
from .domains.trade import Trade
from .session import Table
lazy from ..catalogue.negotiation import Negotiation

__all__ = ["generate_claim_cautions"]

_WEAK_BLUFF = Caution.decisive(
    "conduct",
    "a bluff changes only the reservation utility if it has your own class, or if a language model or a person takes "
    "part",
    consequence="under discounting it does not act like a false price",
    fix="use conduct=misreport",
    plain="a bluff changes only the reservation utility, so under discounting it does not act like a false price",
)
_MISSED_PARTNER = Caution.decisive(
    "conduct",
    "the member of a ring bargained only with its first partners and missed a better one",
    consequence="the order of the parties decides the gains",
    fix="set conduct.active to the number of a member's partners",
    plain="a member of the bidding ring missed a better partner, so the order of the parties decides the gains",
)


def generate_claim_cautions(model: Negotiation) -> Iterator[Caution]:
    """Yield a caution for a discounted bluff that is no false price, and for a ring that misses its best partner."""
    domain = model.scenario.domain
    if not (len(model.liars) and isinstance(domain, Trade)):
        return
    if _has_weak_bluff(model):
        yield _WEAK_BLUFF
    # random limits have no order that could bias a mean
    if domain.reads_limits and _has_missed_partner(model):
        yield _MISSED_PARTNER


def _generate_seats(model: Negotiation, *kinds: type) -> Iterator[tuple[Table, int]]:
    """Yield the session and the seat of each traitor whose conduct has a part of one of these kinds."""
    nodes = set()
    for node, conduct in model.conducts.items():
        if any(isinstance(single, kinds) for single in conduct.singles):
            nodes.add(node)
    for table in model.tables:
        yield from ((table, seat) for seat, node in enumerate(table.nodes) if node in nodes)


def _has_weak_bluff(model: Negotiation) -> bool:
    """Return whether a bluffer or a shill discounts a false reservation utility, and somebody weighs delay."""
    tactics = collect_tactics(model.scenario).values()
    if model.scenario.discounting == "all" and not any(isinstance(tactic, Equilibrium) for tactic in tactics):
        return False

    # A false price leaves the reservation utility at 0. A ring raises it to the best utility.
    claims = [table.profiles[seat] for table, seat in _generate_seats(model, Bluff, Shill)]
    return any(claim.discount < 1 and claim.reservation not in (0, claim.best) for claim in claims)


def _has_missed_partner(model: Negotiation) -> bool:
    """Return whether a member of a ring bargained in some sessions, but withdrew from one with a greater joint gain."""
    active = defaultdict[int, list[float]](list)
    withdrawn = defaultdict[int, list[float]](list)
    for table, seat in _generate_seats(model, Ring):
        claim = table.profiles[seat]
        joint_gains = withdrawn if claim.reservation >= claim.best else active
        # the joint gain is the same at all prices
        joint_gains[table.nodes[seat]].append(table.bargain.utilities[0].sum())

    rounding = max(profile.rounding for profile in model.tables[0].profiles)
    return any(max(withdrawn[node], default=0) > max(0, *gains) + rounding for node, gains in active.items())
