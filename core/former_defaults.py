"""The former defaults of parameters. Folders, run files and pickles get them as if their authors had typed them.

When you change a default, or add a parameter whose default changes the runs, raise `REVISION` and add a row here.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from . import former_conditions as conditions
from .parameters import Parameters, list_class_addresses

__all__ = ["FORMER_DEFAULTS", "REVISION", "FormerDefault", "find_former_settings", "list_former_defaults"]

REVISION = 2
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
    """

    owner: str
    parameter: str
    value: Any
    last_revision: int
    applies: Callable[[Mapping[str, Any]], bool] = lambda _: True


_MARKET = "models.market.scenario:MarketScenario"
_NEGOTIATION = "models.bargaining.scenario:NegotiationScenario"
_TRADING = "models.deals.trading:TradingScenario"

FORMER_DEFAULTS = [
    # the default of `f` changed when `warmup` was added
    FormerDefault(
        "models.stores.ledgers.scenario:ServersScenario",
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
    FormerDefault(
        _TRADING,
        "conduct",
        "misreport",
        last_revision=1,
        applies=lambda stored: stored.get("conduct") == "misreport",
    ),
    FormerDefault(_TRADING, "placement", "random", last_revision=1, applies=conditions.had_random_traitors),
    FormerDefault(
        "models.market.institutions.call_auction:CallAuction",
        "price_rule",
        "competitive",
        last_revision=1,
        applies=lambda stored: stored.get("price_rule", "") is None,
    ),
    # a market asks for the price range only if a table has neither `low` nor `high`
    FormerDefault("models.market.valuations.file:File", "low", 0.0, last_revision=1),
    FormerDefault("models.market.valuations.frame:Frame", "low", 0.0, last_revision=1),
    FormerDefault(
        _MARKET, "trader", "zero-intelligence", last_revision=1, applies=conditions.has_auction_values
    ),
    FormerDefault(_MARKET, "periods", 5, last_revision=1, applies=conditions.has_auction_values),
    FormerDefault(
        _MARKET, "institution.price_rule", "pairs", last_revision=1, applies=conditions.had_prices_in_pairs
    ),
    FormerDefault(
        _MARKET,
        "institution.price_rule",
        "competitive",
        last_revision=1,
        applies=lambda stored: "institution.price_rule" in stored,  # as None, which is no longer a value
    ),
    # two procedures have another default tactic, or none
    FormerDefault(
        _NEGOTIATION,
        "tactic",
        "time-dependent",
        last_revision=1,
        applies=lambda stored: conditions.has_unfit_tactic(stored, "tactic"),
    ),
    FormerDefault(
        _NEGOTIATION,
        "rivals",
        "time-dependent",
        last_revision=1,
        applies=lambda stored: conditions.has_unfit_tactic(stored, "rivals"),
    ),
    # impatient parties that play the equilibrium get no deadline, and a fine grid
    FormerDefault(
        _NEGOTIATION,
        "deadline",
        100,
        last_revision=1,
        applies=lambda stored: stored.get("deadline") == 100 and conditions.may_play_rubinstein(stored),
    ),
    FormerDefault(
        _NEGOTIATION,
        "domain.steps",
        100,
        last_revision=1,
        applies=lambda stored: conditions.has_default_grid(stored) and conditions.may_play_rubinstein(stored),
    ),
    # the step limit covers the plan
    FormerDefault(
        "models.catalogue.matching:MatchingScenario",
        "max_steps",
        10_000,
        last_revision=1,
        applies=lambda stored: conditions.read_number(stored, "matching.rounds") > 10_000,
    ),
    FormerDefault(
        "models.parties.scenario:PartyScenario",
        "max_steps",
        1000,
        last_revision=1,
        applies=conditions.has_many_periods,
    ),
    FormerDefault(
        "models.catalogue.sampling:SamplingScenario",
        "max_steps",
        1000,
        last_revision=1,
        applies=lambda stored: conditions.read_number(stored, "beta") > 900,
    ),
    FormerDefault(
        "models.catalogue.generals:GeneralsScenario",
        "max_steps",
        1000,
        last_revision=1,
        applies=conditions.may_have_long_protocol,
    ),
    FormerDefault(
        "models.stores.scenario:StoreScenario",
        "max_steps",
        1000,
        last_revision=1,
        applies=conditions.has_many_commands,
    ),
    # a column `role` had no effect
    *(
        FormerDefault(owner, "roles", None, last_revision=1, applies=conditions.has_own_nodes)
        for owner in (
            _MARKET,
            "models.settlement.scenario:SettlementScenario",
            _NEGOTIATION,
        )
    ),
    # the numbers from 0 were ids only in a file of edges
    *(
        FormerDefault(owner, "node_ids", False, last_revision=1, applies=conditions.has_own_network)
        for owner in (
            _MARKET,
            "models.settlement.scenario:SettlementScenario",
            "models.dispatch.scenario:DispatchScenario",
            "models.catalogue.treaty:TreatyScenario",
        )
    ),
]
"""The table of former defaults, with the oldest rows first."""


def list_former_defaults(owner: type, revision: int = 0) -> list[FormerDefault]:
    """Return the rows for a class in data of a revision. Of two rows that apply to a parameter, the first counts."""
    addresses = list_class_addresses(owner)
    return [row for row in FORMER_DEFAULTS if row.owner in addresses and revision <= row.last_revision]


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
