"""The main numbers of one run with deals, such as a market or a negotiation, while it runs or after its end.

A model goes in, and a dictionary such as ``{"kept": 7, "broken": 2, "efficiency": 0.8}`` comes out. It has the counts
of the deals, the outcomes that are worth showing, and the mean gains of groups of parties.

The method `model.outcome()` returns the values of the outcomes, whereas `model.outcomes` only declares their names. The
kind of a model is recognised by these names. A party's *due* is the gain that theory predicts for it.
"""

from collections.abc import Mapping
from math import isfinite
from typing import TYPE_CHECKING, Any, NamedTuple, TypeGuard

from ...models.agreement import AgreementModel
from ...models.records import find_price_column
from ..labels import party_name

if TYPE_CHECKING:
    from ...models.deals.base import DealingModel


__all__ = ["SHARE_TITLES", "TITLES", "Side", "collect_deal_numbers", "find_sides", "has_gains"]

_MAX_SIDES = 4  # largest number of parties or roles whose gains are shown separately
_MAX_SHORTAGE = 0.05  # largest unmet demand for power, in MW, at which the excess cost is shown

# The results in the order of display, with the titles that they get if their model declares none.
SHARE_TITLES = {
    "efficiency": "Efficiency",
    "realised_efficiency": "Share of possible gains realised",
    "welfare": "Welfare",
    "excess_cost": "Excess cost",
    "due": "Share of predicted gains",
}
TITLES = {
    "kept": "Number of deals kept",
    "broken": "Number of broken deals",
    **SHARE_TITLES,
    "stolen": "Stolen",
    "honest": "Gain per honest party",
    "traitors": "Gain per traitor",
}


def collect_deal_numbers(model: AgreementModel) -> dict[str, float]:
    """Return the results so far, under the keys of `TITLES` and the sides' titles, and the price. All are finite."""
    counts = model.count_deals()
    assert counts is not None
    has_sessions = bool(counts.sessions)  # the separate talks of a negotiation
    is_still_negotiating = has_sessions and model.running
    outcomes = {} if is_still_negotiating else model.outcome()  # open sessions have no efficiency yet
    results = _select_meaningful_outcomes(outcomes, has_sessions=has_sessions)

    # in the dispatch of power plants, the only deal is the final schedule, so there is nothing to count before the end
    if not (_is_power_dispatch(outcomes) and model.running):
        results |= counts._asdict()
    if has_gains(model):
        results |= _summarise_gains(model)

    known = {name: value for name, value in results.items() if value is not None}
    return {name: round(value, 6) for name, value in known.items() if isfinite(value)}


def _select_meaningful_outcomes(outcomes: Mapping[str, Any], *, has_sessions: bool) -> dict[str, Any]:
    """Return the price and the outcomes that have a title, except those that would mislead in this run."""
    names = [*TITLES, *find_price_column(outcomes)]
    if has_sessions:
        names.remove("efficiency")  # it would leave out sessions without a deal

    is_legislature = "proposer_share" in outcomes
    if not is_legislature:
        names.remove("welfare")  # it is a share only where a legislature divides one dollar

    if _is_power_dispatch(outcomes):
        supply_minus_demand = outcomes.get("mismatch", 0)
        if supply_minus_demand < -_MAX_SHORTAGE:
            names.remove("excess_cost")  # producing too little power would look like a saving
    return {name: outcomes[name] for name in names if name in outcomes}


def _summarise_gains(model: "DealingModel") -> dict[str, float]:
    """Return the mean gain of each group. Without a recorded efficiency, add the share of the predicted gains."""
    gains = model.gains()
    nodes_by_group = {"honest": [*model.honest], "traitors": [*model.traitors]}
    nodes_by_group |= {side.title: side.nodes for side in find_sides(model)}
    results = {group: gains[nodes].mean() for group, nodes in nodes_by_group.items() if len(nodes)}

    records_efficiency = any(name in model.outcomes for name in SHARE_TITLES)
    if not records_efficiency:
        predicted_total = model.dues().sum()
        if predicted_total > 1e-9:
            results["due"] = round(gains.sum() / predicted_total, 3)
    return results


class Side(NamedTuple):
    """A side of a negotiation."""

    name: str
    nodes: list[int]

    @property
    def title(self) -> str:
        """The title of its gain, such as "Gain per buyer" or "Gain of Ann"."""
        return f"Gain {'of' if len(self.nodes) == 1 else 'per'} {self.name}"


def find_sides(model: AgreementModel) -> list[Side]:
    """Return the sides of a negotiation.

    The sides are the roles, or the single parties if there are no roles. The result is empty if there are too many.
    """
    if not _is_negotiation(model):
        return []
    if model.network.n == 2 and len(model.traitors) == 1:
        return []  # the sides would repeat the groups "honest" and "traitors"

    side_of_node = model.node_roles or map(party_name, model.network.node_labels)
    sides: dict[str, list[int]] = {}
    for node, side in enumerate(side_of_node):
        sides.setdefault(side, []).append(node)
    if len(sides) > _MAX_SIDES:
        return []
    return [Side(name, nodes) for name, nodes in sides.items()]


def has_gains(model: AgreementModel) -> TypeGuard["DealingModel"]:
    """Return whether a model computes the actual and the predicted gain of each party."""
    return "traitor_due" in model.outcomes


def _is_power_dispatch(outcomes: Mapping[str, Any]) -> bool:
    return "excess_cost" in outcomes


def _is_negotiation(model: AgreementModel) -> TypeGuard["DealingModel"]:
    return "first_party_gain" in model.outcomes
