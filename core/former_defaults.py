"""The former defaults of parameters. Folders, run files and pickles get them as if their authors had typed them.

When you change a default, or add a parameter whose default changes the runs, raise `REVISION` and add a row here.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from . import former_conditions as conditions
from .parameters import Parameters, list_class_addresses

__all__ = ["FORMER_DEFAULTS", "REVISION", "FormerDefault", "find_former_settings", "list_former_defaults"]

REVISION = 8
"""Rises when a release changes any run. Data without a revision, which versions up to 0.14.0 wrote, have revision 0."""


class FormerDefault(NamedTuple):
    """The value that restores the former behaviour of a parameter that nobody typed.

    Parameters
    ----------
    owner
        The class of a scenario or a part, as "module:Class" without the leading ``accord``. Scenarios that inherit
        from the class share the row.
    parameter, value
        What the author would type today.
    last_revision
        The last revision with this behaviour.
    applies
        Gets the stored parameters of the owner, with parts as their texts, and says whether the row concerns them.
    concerns_class
        Gets the class that inherits from the owner, and says whether it shares the row.
    """

    owner: str
    parameter: str
    value: Any
    last_revision: int
    applies: Callable[[Mapping[str, Any]], bool] = lambda _: True
    concerns_class: Callable[[Any], bool] = lambda _: True


_CALL_AUCTION = "models.market.institutions.call_auction:CallAuction"
_GENERALS = "models.messages.generals_scenario:GeneralsScenario"
_MARKET = "models.market.scenario:MarketScenario"
_NEGOTIATION = "models.bargaining.scenario:NegotiationScenario"
_SERVERS = "models.stores.ledgers.scenario:ServersScenario"
_SETTLEMENT = "models.settlement.scenario:SettlementScenario"
_TRADING = "models.deals.trading:TradingScenario"

# owner, parameter, value, applies
_UP_TO_REVISION_1: list[tuple[str, str, Any, Callable[[Mapping[str, Any]], bool]]] = [
    (_TRADING, "conduct", "misreport", lambda stored: stored.get("conduct") == "misreport"),
    (_TRADING, "placement", "random", conditions.had_random_traitors),
    # a market asks for the price range only if a table has neither `low` nor `high`
    ("models.market.valuations.file:File", "low", 0.0, lambda _: True),
    ("models.market.valuations.frame:Frame", "low", 0.0, lambda _: True),
    (_MARKET, "periods", 5, conditions.has_auction_values),
    # None is no longer a pricing rule
    (_CALL_AUCTION, "price_rule", "competitive", lambda stored: stored.get("price_rule", "") is None),
    (_MARKET, "institution.price_rule", "pairs", conditions.had_prices_in_pairs),
    (_MARKET, "institution.price_rule", "competitive", lambda stored: "institution.price_rule" in stored),
    # two procedures have another default tactic, or none
    (_NEGOTIATION, "tactic", "time-dependent", lambda stored: conditions.has_unfit_tactic(stored, "tactic")),
    (_NEGOTIATION, "rivals", "time-dependent", lambda stored: conditions.has_unfit_tactic(stored, "rivals")),
    # impatient parties that play the equilibrium get no deadline, and a fine grid
    (_NEGOTIATION, "deadline", 100, conditions.may_lose_deadline),
    (_NEGOTIATION, "domain.steps", 100, conditions.may_get_finer_grid),
    # the step limit covers the plan
    ("models.catalogue.matching:MatchingScenario", "max_steps", 10_000, conditions.has_long_matching),
    ("models.parties.scenario:PartyScenario", "max_steps", 1000, conditions.has_many_periods),
    ("models.catalogue.sampling:SamplingScenario", "max_steps", 1000, conditions.has_long_sampling),
    (_GENERALS, "max_steps", 1000, conditions.may_have_long_protocol),
    ("models.stores.scenario:StoreScenario", "max_steps", 1000, conditions.has_many_commands),
    # a column `role` had no effect
    *((owner, "roles", None, conditions.has_own_nodes) for owner in (_MARKET, _SETTLEMENT, _NEGOTIATION)),
    # the numbers from 0 were ids only in a file of edges
    *((owner, "node_ids", False, conditions.has_own_network) for owner in (_MARKET, _SETTLEMENT)),
    ("models.dispatch.scenario:DispatchScenario", "node_ids", False, conditions.has_own_network),
    ("models.catalogue.treaty:TreatyScenario", "node_ids", False, conditions.has_own_network),
]

FORMER_DEFAULTS = [
    # the default of `f` changed when `warmup` was added
    FormerDefault(
        _SERVERS,
        "f",
        "traitors",
        last_revision=0,
        applies=lambda stored: "warmup" not in stored,
    ),
    # before the parameter existed, an arc in either direction became an edge
    FormerDefault(
        "models.networks.topologies.file:File",
        "undirected",
        "either",
        last_revision=0,
        applies=lambda stored: "connected" in stored and "undirected" not in stored,
    ),
    *(FormerDefault(owner, name, value, 1, applies) for owner, name, value, applies in _UP_TO_REVISION_1),
    # `f` followed the traitors, and the sender of a broadcast had a random input
    FormerDefault(_GENERALS, "f", "traitors", last_revision=2),
    FormerDefault(
        _GENERALS,
        "initial",
        "bits",
        last_revision=2,
        applies=conditions.may_be_broadcast,
    ),
    # only for data from before the parameter existed, because later data contain its value
    FormerDefault(
        "models.price_ledger.scenario:PriceLedgerScenario",
        "lies_use_channel",
        False,
        last_revision=2,
        applies=lambda stored: "lies_use_channel" not in stored,
    ),
    FormerDefault("models.placements.highest_degree:HighestDegree", "ties", "first", last_revision=2),
    # linear runs with constant lies go on until they rest
    FormerDefault(
        "models.opinions.scenario:AveragingScenario",
        "max_steps",
        1000,
        last_revision=2,
        applies=conditions.may_average_with_traitors,
    ),
    # before the parameter existed, Raft always began with an election
    FormerDefault(
        "agents.stores.protocols.raft:Raft",
        "initial_election",
        True,
        last_revision=2,
        applies=lambda stored: "initial_election" not in stored,
    ),
    # the first quiet step ended a run with the user's code
    *(
        FormerDefault(owner, "patience", 1, last_revision=6, applies=conditions.had_no_wait_for_own_code)
        for owner in (
            "models.opinions.scenario:AveragingScenario",
            "models.catalogue.biased_averaging:BiasedAveragingScenario",
            "models.catalogue.optimisation:OptimisationScenario",
            "models.catalogue.swarm:SwarmScenario",
            "models.dispatch.scenario:DispatchScenario",
        )
    ),
    # the protocol follows the conduct, and the trader follows the institution
    FormerDefault(_SERVERS, "protocol", "raft", last_revision=7),
    FormerDefault(_MARKET, "trader", "zero-intelligence", last_revision=7),
    # a placement in a group did not keep other placements, or adaptive conducts, in this group
    FormerDefault(
        "models.parties.scenario:PartyScenario",
        "corruptible",
        "all",
        last_revision=7,
        applies=conditions.had_traitors_outside_group,
        concerns_class=conditions.has_group_as_default,
    ),
    FormerDefault(
        "models.messages.scenario:MessageScenario",
        "corruptible",
        "all",
        last_revision=7,
        applies=conditions.had_adaptive_traitors_anywhere,
    ),
    # W-MSR did not go on after the usual limit
    FormerDefault(
        "models.opinions.scenario:AveragingScenario",
        "max_steps",
        1000,
        last_revision=7,
        applies=lambda stored: str(stored.get("rule")).startswith("w-msr"),
    ),
    # the default limit cut plain averaging, which is now solved for its state of rest
    FormerDefault(
        "models.price_ledger.scenario:PriceLedgerScenario",
        "max_steps",
        2000,
        last_revision=7,
        applies=lambda stored: str(stored.get("mechanism")) == "averaging",
    ),
]
"""The table of former defaults, with the oldest rows first."""


def list_former_defaults(owner: type, revision: int = 0) -> list[FormerDefault]:
    """Return the rows for a class in data of a revision. Of two rows that apply to a parameter, the first counts."""
    addresses = list_class_addresses(owner)
    rows = [row for row in FORMER_DEFAULTS if row.owner in addresses and revision <= row.last_revision]
    return [row for row in rows if row.concerns_class(owner)]


def find_former_settings(
    owner: type[Parameters],
    revision: int,
    typed: Mapping[str, Any],
    defaults: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """Return the table's values for the parameters that stored data leave unset. `defaults` are those of their day."""
    former: dict[str, Any] = {}
    for row in list_former_defaults(owner, revision):
        field = owner.model_fields.get(row.parameter)
        is_derived = field is None or field.default is None  # a typed None then asks for the default
        is_unset = row.parameter not in typed or (is_derived and typed[row.parameter] is None)
        if is_unset and row.applies({**(defaults or {}), **typed}):
            former.setdefault(row.parameter, row.value)
    return former
