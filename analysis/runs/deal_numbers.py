"""The main numbers of one run with deals, such as a market or a negotiation, while it runs or after its end.

A model goes in, and a dictionary such as ``{"kept": 7, "broken": 2, "efficiency": 0.8}`` comes out. It has the counts
of the deals, the outcomes that are worth showing, and the mean gains of groups of parties.

The model's `result_rules` name these outcomes. A party's *due* is the gain that theory predicts for it.
"""

from math import isfinite
from typing import Any, NamedTuple, TypeGuard

from ...models.agreement import AgreementModel
from ...models.records import find_price_column
from ..labels import heading, party_name
lazy from ...models.deals.base import DealingModel

__all__ = ["Side", "collect_deal_numbers", "find_sides", "has_gains", "list_shares", "list_titles"]

_MAX_SIDES = 4  # largest number of parties or roles whose gains are shown separately


def list_titles(model: AgreementModel) -> dict[str, str]:
    """Return the results in the order of display, with the titles that they get if their model declares none."""
    rules = model.result_rules
    return {
        "kept": "Number of deals kept",
        "broken": "Number of broken deals",
        "unsettled": "Number of unsettled deals",
        **{name: heading(name) for name in rules.story_shares},
        "due": "Share of predicted gains",
        **{name: heading(name) for name in rules.story_losses},
        "honest": "Gain per honest party",
        "traitors": "Gain per traitor",
    }


def list_shares(model: AgreementModel) -> list[str]:
    """Return the results that are shown in percent."""
    return [*model.result_rules.story_shares, "due"]


def collect_deal_numbers(model: AgreementModel) -> dict[str, float]:
    """Return the finite results so far, under the keys of `list_titles` and the sides' titles, and the price."""
    counts = model.count_deals()
    assert counts is not None
    has_sessions = bool(counts.sessions)  # the separate talks of a negotiation
    is_still_negotiating = has_sessions and model.running
    results = (
        {} if is_still_negotiating else _select_shown_outcomes(model)
    )  # open sessions have no efficiency yet

    if not (model.result_rules.deals_only_at_end and model.running):
        results |= counts._asdict()
    if has_gains(model):
        results |= _summarise_gains(model)

    known = {name: value for name, value in results.items() if value is not None}
    return {name: round(value, 6) for name, value in known.items() if isfinite(value)}


def _select_shown_outcomes(model: AgreementModel) -> dict[str, Any]:
    """Return the price and the outcomes that the model tells, except those that would mislead in this run."""
    rules = model.result_rules
    outcomes = model.outcome()
    misleading = rules.list_misleading_results(outcomes)
    names = [*rules.story_shares, *rules.story_losses, *find_price_column(outcomes)]
    return {name: outcomes[name] for name in names if name in outcomes and name not in misleading}


def _summarise_gains(model: DealingModel) -> dict[str, float]:
    """Return the mean gain of each group. Without a recorded efficiency, add the share of the predicted gains."""
    gains = model.gains()
    nodes_by_group = {"honest": [*model.honest], "traitors": [*model.traitors]}
    nodes_by_group |= {side.title: side.nodes for side in find_sides(model)}
    results: dict[str, float] = {
        group: gains[nodes].mean() for group, nodes in nodes_by_group.items() if len(nodes)
    }

    if not model.result_rules.story_shares:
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
    if not _has_sides(model):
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


def has_gains(model: AgreementModel) -> TypeGuard[DealingModel]:
    """Return whether a model computes the actual and the predicted gain of each party."""
    return "traitor_due" in model.outcomes


def _has_sides(model: AgreementModel) -> TypeGuard[DealingModel]:
    return bool(model.result_rules.side_gains)
