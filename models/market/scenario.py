"""The parameters of a market. `checks.py` checks that they fit together."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import compress
from math import inf
from typing import Annotated, Any, ClassVar, Literal, Self

import numpy as np
from pydantic import Field, NonNegativeFloat, PositiveFloat, PrivateAttr, model_validator

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.crash import Crash
from ...agents.market.traders import Trader
from ...agents.market.traders import traders as strategies
from ...agents.reputation.rules import Reputation, reputations
from ...agents.reputation.rules.none import NoMemory
from ...core.by_party import PerParty
from ...core.cautions import Caution, Hindrance
from ...core.errors import InputError
from ...core.fields import Proportion
from ...core.loop_cache import Loops
from ...core.parameters import has_own_code, is_of_accord
from ..deals.trading import TradingScenario
from ..limits import MARKET_LINKS, PARTIES, UNITS, Sizes
from ..networks.built import build, build_undirected_network
from ..networks.network import Network
from ..networks.topologies import Topology, topologies
from ..parties.hooks import Calls, conduct_calls, list_agent_calls, list_hook_calls
from ..parties.ids_from_zero import declare_node_ids_field
from ..parties.joining import Join, WithParties
from ..parties.tables import Parties, declare_parties_field
from ..scenario import Grain
from .checks import check_scenario
from .defaults import (
    count_default_shouts,
    derive_default_trader,
    needs_trader,
    repeats_first_period,
)
from .idle_conducts import count_listeners, hinders, idle_defences, largest_ring
from .idle_settings import idle_settings
from .institutions import Institution, institutions
from .institutions.call_auction import CallAuction
from .institutions.continuous_double_auction import ContinuousDoubleAuction
from .interventions import Interventions
from .minds import list_local_loops, list_needed_loops
from .network_cautions import network_cautions
from .price_range import price_ranges, range_cautions
from .session import does_conduct_fit_public_loop
from .setup import everybody, seat_traders_and_name_nodes
from .sides import SideAttribute, ValuationScenario, declare_roles_field
from .strategies import BY_NAME, BY_SHARE, Mix, OwnStrategies
from .supply_demand import Schedules
from .table_values import USE_VALUATION, generate_value_cautions
from .trader_cautions import generate_trader_cautions
from .valuations import Valuation, valuations
from .valuations._table import Tabulated

__all__ = ["MarketScenario"]


class MarketScenario(TradingScenario, ValuationScenario):
    """Parameters of `Market`."""

    valuation: Annotated[Valuation, *valuations.choice] = valuations.option(
        "smith",
        "values of the buyers' units and costs of the sellers' units; `shocks` changes them between periods",
        "Values and costs",
    )
    institution: Annotated[Institution, *institutions.choice] = institutions.option(
        "continuous-double-auction", "market institution, which turns prices into deals", "Institution"
    )
    trader: Annotated[Trader, *strategies.choice] = strategies.option(
        "zero-intelligence",
        "strategy of the buyers, and of the sellers unless `sellers` is given; attribute(name=...) "
        "gives each trader its own; the default is equilibrium for private-values and common-values if one is known, "
        "and otherwise truthful in call-auction, uniform-price and second-price, except with common-values; the other "
        "institutions with one quote then have no default",
        "Strategy",
    )
    sellers: Annotated[Trader | None, *strategies.choice_or_none] = Field(
        None,
        title="Sellers' own strategy",
        description="strategy of the sellers; none: the same strategy as the buyers",
    )
    network: Annotated[Topology | None, *topologies.choice_or_none] = Field(
        None,
        title="Trading network",
        description="network in which only neighbours can deal with each other; none: every buyer can deal with every "
        "seller; directions are ignored",
    )
    periods: int = Field(
        5,
        ge=1,
        title="Number of trading periods",
        description="number of trading periods; at the start of each period, traders have all their units again; "
        "with trader=equilibrium, the default is 1 unless values are redrawn",
    )
    shouts: int | None = Field(
        None,
        ge=1,
        title="Limit on quotes per period",
        description="maximum number of bids and asks in a period of a continuous double auction, including the turns "
        "of banned traders; a low limit reduces efficiency; none: 50 for each unit of the buyers and sellers, but 200 "
        "in all if language models or persons name prices",
    )
    tick: PositiveFloat = Field(
        0.01,
        title="Tick size (monetary units)",
        description="smallest difference between two prices; all prices are multiples of the tick",
    )
    tolerance: NonNegativeFloat = Field(
        0.05,
        title="Relative price tolerance",
        description="greatest price difference that counts as agreement, as a share of the mean price",
    )
    roles: SideAttribute = declare_roles_field()
    traders: Annotated[OwnStrategies, *BY_NAME] = strategies.option(
        "{}",
        "strategies of single traders, by name, such as {ann: zip}; they replace all other strategies for these "
        "traders",
        "Individual strategies",
    )
    mix: Annotated[Mix, *BY_SHARE] = strategies.option(
        "{}",
        "shares of strategies on each side of `mix_side`, such as {zip: 0.5, truthful: 0.5}; if the shares leave a "
        "rest, it uses `trader` and `sellers`",
        "Mix of strategies",
    )
    ceiling: float | None = Field(
        None,
        title="Price ceiling (monetary units)",
        description="highest price that a buyer may pay; none: no ceiling",
    )
    floor: float | None = Field(
        None,
        title="Price floor (monetary units)",
        description="lowest price that a buyer may pay; none: no floor",
    )
    tax: NonNegativeFloat = Field(
        0.0,
        title="Tax per unit (monetary units)",
        description="tax for each unit traded; the seller pays it out of the price",
    )
    parties: Parties = declare_parties_field()
    mix_side: Literal["both", "buyers", "sellers"] = Field(
        "both",
        title="Side with mixed strategies",
        description="side of the market to which `mix` applies; with both, an only seller keeps the strategy `sellers`",
    )
    escrow: bool = Field(
        True,
        title="Escrow",
        description="whether a broken deal moves nothing; false: the trader that breaks it keeps what it received",
    )
    accidents: Proportion = Field(
        0.0,
        title="Probability of an accidental breach",
        description="probability that a trader fails in a deal by accident, which looks like a breach",
    )
    reputation: Annotated[Reputation, *reputations.choice] = reputations.option(
        "none",
        "rule by which traders refuse partners after broken deals; it needs a network",
        "Reputation system",
    )
    gang: bool = Field(
        True,
        title="Collusion among traitors",
        description="whether traitors neither seek nor accuse each other, although they can still break their deals "
        "with each other; false: they treat each other like honest traders",
    )
    node_ids: bool | None = declare_node_ids_field()

    _has_implied_network: bool = PrivateAttr(False)

    ignores_weights: ClassVar[bool] = True
    keeps_directions: ClassVar[bool] = False
    fitted: ClassVar[str] = "valuation"
    sorts_nodes: ClassVar[bool] = True
    has_random_seats: ClassVar[bool] = True
    per_party: ClassVar[tuple[str, ...]] = ("conduct", "trader")
    acting: ClassVar[tuple[str, ...]] = ("trader", "sellers", "traders", "mix", "conduct")
    sometimes_idle: ClassVar[tuple[str, ...]] = ("shouts", "tolerance", "trader", "sellers", "mix_side")
    idle_in_baselines: ClassVar[tuple[str, ...]] = (
        *("escrow", "reputation", "forfeit", "gang", "conduct=slander"),
        *("prey", "rename", "careful", "defenceless", "drain"),
    )
    _leader_of_default: ClassVar[Mapping[str, str]] = {"trader": "institution"}

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. Markets accept more conducts than other models."""
        return super().accepts(parameter, entry) or conducts[entry].needs_briefing or entry == "slander"

    @classmethod
    def sample_steps(cls, point: Mapping[str, Any]) -> dict[str, Grain]:
        """Return the amounts of money, which are multiples of the tick."""
        tick = point.get("tick", cls.model_fields["tick"].default)
        if not (isinstance(tick, int | float) and 0 < tick < inf):
            return {}  # the scenario refuses it
        nearest = Grain(tick, "multiples of tick")
        up, down = nearest._replace(direction="up"), nearest._replace(direction="down")
        return {"tax": nearest, "ceiling": down, "floor": up, "institution.reserve": up}

    @property
    def held_periods(self) -> int:
        """The number of periods that a run holds."""
        return min(self.periods, self.max_steps)

    @property
    def shout_limit(self) -> int:
        """The parameter `shouts`, which the validation has made a number."""
        assert self.shouts is not None
        return self.shouts

    def estimate_loop_savings(self) -> dict[Loops, float]:
        if type(self.institution) is not ContinuousDoubleAuction:
            return {}

        traders, _ = self.valuation.traders_and_units
        learns = any(strategy.learns for strategy in self.used_strategies)
        needed_loops = self._choose_loops(traders, learns=learns)
        per_period = self.institution.estimate_period_microseconds(
            self.shout_limit, traders, learns=learns, is_local=Loops.LOCAL_MARKETS in needed_loops
        )
        return dict.fromkeys(needed_loops, self._placements * self.held_periods * per_period)

    def _choose_loops(self, traders: float, *, learns: bool) -> list[Loops]:
        """Predict the answer of `Session.choose_loops`. A wrong answer costs time, but changes no result."""
        strategies = self.used_strategies
        public_loops = list_needed_loops(strategies)
        has_liars = bool(self.traitors) and self.conduct.lies
        is_whispered = self.network is not None or (has_liars and self.conduct.quotes)
        needs_single_shouts = has_liars and not does_conduct_fit_public_loop(self.conduct)
        is_mixed = len(strategies) > len(self.sides)
        if not (is_whispered or needs_single_shouts or is_mixed or self.interventions.controls_prices):
            return public_loops

        if any(map(has_own_code, strategies)):
            return []
        minds = len({*map(str, strategies)})
        return list_local_loops(
            public_loops, traders=traders, minds=minds, is_whispered=is_whispered, learns=learns
        )

    def limited_sizes(self) -> Sizes:
        traders, units = self.valuation.traders_and_units
        if self.valuation.redraws:  # a run keeps the values of its periods, unless it forgets them
            units *= self.held_periods
        sizes = {**super().limited_sizes(), PARTIES: traders, UNITS: units}

        # A complete network stores no links, so it can exceed the limits of networks. The traders list them all.
        if self.network is not None and self.network.size is not None:
            _, sizes[MARKET_LINKS] = self.network.size
        return sizes

    @model_validator(mode="after")
    def _lies_about_deals(self) -> Self:
        if self.traitors and not self.conduct.needs_briefing:
            self.conduct.check_trading()
        elif self.traitors and not self.institution.wording:
            raise InputError(
                f"conduct={self.conduct}: institution={self.institution} has no rules in words for a language model",
                "use an institution in which traders name prices, such as call-auction",
            )
        return self

    @property
    def remembers(self) -> bool:
        """Whether there is a reputation system."""
        return type(self.reputation) is not NoMemory

    def build_all_to_all_network(self, schedules: Schedules) -> Network:
        """Return the network of a market in which all traders can deal with each other."""
        return everybody(schedules) if self.parties is None else self._join(everybody(schedules)).network

    def _derive_default_network(self) -> Topology | None:
        """Return a complete network if the table has roles and traders can refuse partners; otherwise None."""
        own = any(
            single.defines("plan") and not is_of_accord(type(single)) for single in self.conduct.singles
        )
        usual = (
            super()._derive_default_network() if self.roles is not None and (self.remembers or own) else None
        )
        self._has_implied_network = usual is not None and self.network is None
        return usual

    def collect_given_parameters(self) -> dict[str, Any]:
        """Return the parameters that were given. They do not include a network that only the table implies."""
        return super().collect_given_parameters() | ({"network": None} if self._has_implied_network else {})

    @property
    def topology(self) -> Any:
        """The nodes of the traders; None if the valuation names them. A table with roles has all links."""
        if self.network is None and self.roles is not None and self.parties is not None:
            read, needed = self._columns()
            return WithParties(
                of=super()._derive_default_network(), table=self.parties, read=read, needed=needed
            )
        return super().topology

    def _needed_nodes(self) -> int:
        return self.valuation.count_traders()

    def _joined(self) -> Join:
        if self.topology is not None or self.parties is None:
            return super()._joined()
        return self._join(everybody(self.valuation.build_example()))

    def _get_party_network(self) -> Network:
        if self.topology is not None:
            network: Network = build(self.topology, np.random.default_rng(0), changing=True)
            return network
        return self.build_all_to_all_network(self.valuation.build_example())

    def _list_seated_names(self) -> Sequence[str]:
        return self.valuation.build_example().names

    def _cast(self) -> tuple[Network, Sequence[str]]:
        rng = np.random.default_rng(0)
        schedules = build(self.valuation, rng)
        if self.topology is None:
            return self.build_all_to_all_network(schedules), schedules.sides(np.arange(schedules.n))
        network = build_undirected_network(self.topology, rng)
        network, seats = seat_traders_and_name_nodes(network, schedules, self, rng)
        return network, schedules.sides(np.argsort(seats))

    def _count_roles(self) -> Counter[str]:
        schedules = self.valuation.build_example()
        return Counter(buyer=schedules.buyers, seller=schedules.sellers)

    def find_individual_strategies(self, names: Sequence[str]) -> OwnStrategies:
        """Return the strategies of single traders, from `traders` and from an attribute. The nodes have these names."""
        if not isinstance(self.trader, PerParty):
            return self.traders
        by_name, by_node = self.trader.by_name, self.trader.by_node
        own = {name: by_name.get(name, by_node[node]) for node, name in enumerate(names)}
        return OwnStrategies(**own | self.traders.by_name)

    @property
    def is_brief(self) -> bool:
        """Whether this is a double auction with few units and few shouts."""
        if type(self.institution) is not ContinuousDoubleAuction or self.shout_limit * self.periods > 6000:
            return False
        return self.valuation.count_units() * self.periods <= 500

    @property
    def sides(self) -> tuple[Trader, Trader]:
        """The strategies of buyers and of sellers."""
        if isinstance(self.trader, PerParty):  # each trader has its own strategy, so these are not used
            return self.trader.by_node[0], self.trader.by_node[0]
        return self.trader, self.sellers or self.trader

    def does_mix_apply_to_each_side(self, schedules: Schedules) -> tuple[bool, bool]:
        """Return whether `mix` applies to the buyers, and whether it applies to the sellers."""
        if self.mix_side != "both":
            return self.mix_side == "buyers", self.mix_side == "sellers"
        return True, self.sellers is None or schedules.sellers > 1

    def list_called_hooks(self) -> Calls:
        """Return the methods of the conduct, the reputation system and the strategies that the market can call."""
        conduct, strategies = self.conduct, self.used_strategies
        is_briefed = conduct.needs_briefing or any(trader.needs_briefing for trader in strategies)
        claim, honours = ("claim_by", "honours_by") if is_briefed else ("claim", "honours")
        lying = ["check_trading", "check_dealing", "quote", claim]
        if self.remembers or conduct.schemes:
            lying += ["plan", honours if conduct.needs_briefing else "keeps"]
        else:
            lying.append(honours)
        if self.reputation.takes_accusations:
            lying.append("accuses")
        called = conduct_calls(conduct, *lying) if self.traitors else []
        called += list_hook_calls(self.reputation, "accepts")
        hearing = ["hear"] if any(trader.learns for trader in strategies) else []
        for trader in strategies:
            called += list_hook_calls(trader, "check", "facing", "mind", "prices", *hearing)
        return called + list_agent_calls(self.agent_classes, "name_price", "deals_with", "step")

    @property
    def agent_classes(self) -> list[Any]:
        """The classes of the user's acting agents."""
        return self._classes_among(self.used_strategies)

    def idle_settings(self) -> list[str]:
        """Return one sentence for each setting that cannot change the runs of this market."""
        return [*super().idle_settings(), *idle_settings(self), *idle_defences(self)]

    def cautions(self) -> list[str]:
        """Return one sentence for each setting that decides the results of this market unnoticed."""
        return [
            *super().cautions(),
            *network_cautions(self),
            *range_cautions(self),
            *generate_trader_cautions(self),
            *self._generate_table_cautions(),
        ]

    def _list_decisive_defaults(self) -> list[str]:
        names = ["trader", "periods"] if needs_trader(self) else ["periods"]
        return [name for name in names if name not in self.model_fields_set]

    def _check_comparable_with(self, other: Self, name: str) -> None:
        """Ask for `trader` if the two markets get different ones, and for `periods` if only one is shortened."""
        if name == "trader" and self.trader != other.trader:
            raise InputError(
                f"the default trader is {other.trader} in some settings, and {self.trader} in others, so they could "
                "not be compared",
                "set trader, as in trader=truthful",
                setting="trader",
                changes=[("trader", "truthful")],
            )
        if name == "periods" and self.periods != other.periods:
            fewer, more = sorted([self.periods, other.periods])
            raise InputError(
                f"the default of periods is {fewer} where equilibrium bids would repeat, and {more} in the other "
                "settings, so totals such as revenue could not be compared",
                f"set periods, as in periods={fewer}",
                setting="periods",
                changes=[("periods", fewer)],
            )

    def _generate_table_cautions(self) -> Iterator[Caution]:
        if self.table is not None and "valuation" not in self.model_fields_set:
            yield from generate_value_cautions(self._unread([*self._joined().columns], ()))

    def _advise_on_unread_columns(self) -> str:
        advice = super()._advise_on_unread_columns()
        return advice if isinstance(self.valuation, Tabulated) else f"{advice}, but {USE_VALUATION}"

    def count_planned_steps(self) -> dict[str, int]:
        """Return one step for each period."""
        return {"periods": self.periods}

    def price_ranges(self) -> list[str]:
        """Return the price range and the tick size, before and after each shock."""
        return price_ranges(self)

    @property
    def used_strategies(self) -> tuple[Trader, ...]:
        """All strategies that traders can have."""
        own = self.trader.by_node if isinstance(self.trader, PerParty) else ()
        return (*self.sides, *own, *self.mix.strategies, *self.traders.by_name.values())

    @property
    def assigned_strategies(self) -> list[Trader]:
        """The strategies of `used_strategies`, without those to which `mix` leaves no share."""
        mix = self.mix
        if not mix.shares:
            return list(self.used_strategies)

        is_mixed = self.does_mix_apply_to_each_side(self.valuation.build_example())
        of_sides = [usual for usual, mixed in zip(self.sides, is_mixed, strict=True) if mix.rest or not mixed]
        return [*of_sides, *compress(mix.strategies, mix.shares), *self.traders.by_name.values()]

    @property
    def interventions(self) -> Interventions:
        """The ceiling, the floor, the tax and the reserve price."""
        return Interventions(self.ceiling, self.floor, self.tax, self.institution.reserve_price)

    @property
    def disturbed(self) -> str:
        """The first parameter under which the textbook equilibrium does not apply; empty if there is none."""
        given = {
            "network": self.network is not None,
            "ceiling": self.ceiling is not None,
            "floor": self.floor is not None,
            "tax": self.tax,
            "accidents": self.accidents,
            "mix": self.mix.shares,
            "traders": self.traders.by_name,
            "trader": isinstance(self.trader, PerParty),
        }
        return next((name for name, is_given in given.items() if is_given), "")

    def check_parties_fit_network(self, network: Network) -> None:
        """Raise InputError unless the traitors and the traders with their own strategies are in the network."""
        super().check_parties_fit_network(network)
        if self.traders.by_name:
            self.traders.check(network.node_labels)

    def hinders(self, conduct: Conduct) -> Hindrance | None:
        """Return why a single conduct cannot act, with a fix; None if it can act."""
        if type(conduct) is Crash and not conduct.is_down(self.held_periods):
            return Hindrance(
                f"the market closes after period {self.held_periods}, before the crash",
                "use conduct='crash(at=0)'",
            )
        return hinders(self, conduct) or super().hinders(conduct)

    def describe_quote_range(self) -> str:
        """Return the range of a false quote."""
        return "within the price range"

    def count_listeners(self) -> float:
        """Return the greatest number of parties that can hear a quote; infinite if it is unknown."""
        return count_listeners(self)

    def largest_ring(self) -> float:
        """Return the greatest number of units that the traitors on one side can have."""
        return largest_ring(self)

    def _derive_defaults(self) -> None:
        """Set the strategy, the periods and the shouts, unless the user has chosen them."""
        if not self._has_own_default("trader"):
            trader = derive_default_trader(self)
            if trader is None:
                self._defaults["trader"] = None  # `check_scenario` asks for one
            else:
                self._set_default("trader", trader)
        if not self._has_own_default("periods") and repeats_first_period(self):
            self._set_default("periods", 1)

        if self.shouts is None:  # this asks for the default, which a changed copy derives again
            self.model_fields_set.discard("shouts")
        if type(self).model_fields["shouts"].default is None or self.shouts is None:
            self._set_default("shouts", count_default_shouts(self))

    @model_validator(mode="after")
    def _fits(self) -> MarketScenario:
        """Derive the dependent defaults, and check everything that can be checked before a run."""
        self.institution.check(self.valuation, disturbed=self.disturbed)
        self._derive_defaults()
        check_scenario(self)
        return self

    def __setstate__(self, state: dict[Any, Any]) -> None:
        """Restore a pickle. One from before revision 8 keeps random traders who quote once, as if they were given.

        Up to version 0.14.0, a call auction on a given network set its prices in pairs.
        """
        super().__setstate__(state)
        is_recorded = "trader" in (self.__pydantic_private__ or {}).get("_defaults", ())
        if not (is_recorded or self.institution.counts_shouts or self._has_own_default("trader")):
            self.model_fields_set.add("trader")

        auction = self.institution
        if isinstance(auction, CallAuction) and vars(auction).get("price_rule", "") is None:
            is_in_pairs = self.network is not None and not self._has_implied_network
            rule = "pairs" if is_in_pairs else "competitive"
            self.__dict__["institution"] = auction.model_copy(update={"price_rule": rule})
