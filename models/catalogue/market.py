"""Market: buyers and sellers trade one good for money, in several trading periods.

Each trader knows the values or the costs of its own units, and names prices according to its strategy. A market
institution, such as an auction, turns these prices into deals. One step of the model is one trading period. At the
start of each period, all traders have all their units again, but they keep what they have learned. By default, every
buyer can deal with every seller. A network restricts deals to neighbours. Values and costs can change between
periods (shocks). A price ceiling, a price floor and a tax apply in every institution. Without escrow, a trader
that breaks a deal keeps what it received. A reputation system lets traders refuse such partners in later periods.

**Emergence.** Prices and gains result from the quotes of all traders and from the institution.
**Learning.** The strategy of a trader defines whether it learns from earlier quotes and deals.
**Sensing.** A trader knows the values or costs of its own units. The institution defines which quotes it hears.

**Names.** Auction, double auction.
"""

from collections.abc import Collection, Mapping, Sequence
from functools import partial
from itertools import pairwise
from math import nan
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray

from ...agents.party.deal_stage import DealStage
from ...agents.trader import Buyer, Seller
from ...core.calls import count_as_one_call
from ...core.columns import Column
from ...core.parameters import is_of_accord
from ..deals.base import DealingModel
from ..deals.deal import Deal
from ..deals.frame import build_deal_columns
from ..declarations import Theory
from ..market import batch
from ..market.acting import ActingSession
from ..market.assumptions import MarketAssumptions
from ..market.checks import check_schedules
from ..market.community import Community
from ..market.frame import DEAL_OUTCOMES, OFFER_OUTCOMES, build_offer_columns, build_transaction_columns
from ..market.headlines import choose_headlines, choose_lead
from ..market.institutions.continuous_double_auction import ContinuousDoubleAuction
from ..market.judge import PROPERTIES, Account, check_deals, judge, select_honoured_deals
from ..market.periods import Periods
from ..market.result_rules import RESULT_RULES
from ..market.results import OUTCOMES, STEP_OUTCOMES, STRETCH
from ..market.robustness import ALTERNATIVES
from ..market.scenario import MarketScenario
from ..market.sealed import prices_to_sealed_orders, require_sealed_bids
from ..market.session import Session
from ..market.setup import seat_traders_and_name_nodes
from ..market.shout_limit import SHOUT_OUTCOMES
from ..market.strategies import assign_strategies
from ..market.supply_demand import Schedules, Units
from ..market.theft import ACCUSATION_OUTCOMES, THEFT_OUTCOMES
from ..mesa_bridge.batches import guard_batch_simulation
from ..networks.built import build, build_undirected_network
from ..networks.network import Network
from ..records import Detail, Record, RunColumns
from ..seeds import Purpose, Seed, defer_restoring_generators
from ..verdict import DealCounts, Judgement
lazy from ..mesa_model.values import add_reporter_columns

__all__ = ["Market"]

Values = NDArray[np.float64]


class Market(DealingModel[MarketScenario]):
    """A market of one good.

    Attributes
    ----------
    network : Network
    schedules : Schedules
        Supply and demand: the values and the costs of all units. `schedules.at(period)` has those of one period.
    equilibrium : Equilibrium
        The equilibrium of the latest period, under the interventions.
    predictions : list of Regulated
        The equilibrium, the traders' gains in it and the deadweight loss of each finished period.
    seats : (n,) array
        The node of each trader. Traders are in the order of `schedules`.
    session : Session
        The session in which the traders trade. Its `deals` are the model's `deals`.
    community : Community or None
        The reputations, accusations and bans; None without a reputation system and without plans of traitors.
    closes : list of int
        For each period, the number of deals in this period and all earlier ones.

    References
    ----------
    .. [1] V. L. Smith, "An experimental study of competitive market behavior", Journal of Political Economy 70 (1962)
           111-137, doi:10.1086/258609.
    .. [2] D. K. Gode, S. Sunder, "Allocative efficiency of markets with zero-intelligence traders: market as a partial
           substitute for individual rationality", Journal of Political Economy 101 (1993) 119-137, doi:10.1086/261868.

    Examples
    --------
    >>> model = Market(valuation="smith", institution="call-auction", trader="truthful", periods=1, rng=1).run()
    >>> outcome = model.outcome()
    >>> outcome["trades"], outcome["price"], outcome["efficiency"]
    (6, 2.0, 1.0)
    """

    Scenario = MarketScenario  # the parameters
    step_noun = "trading period"
    party_nouns = ("trader", "traders")
    headlines = ("efficiency", "honest_gain", "price")
    result_rules = RESULT_RULES
    reported_assumptions = MarketAssumptions(
        choices=("institution", "trader", "periods", "shouts", "escrow", "reputation"),
        alternatives=ALTERNATIVES,
    )
    theory = (Theory.MARKET,)
    quantity = ("prices", "money")
    properties = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_outcomes,
        **OUTCOMES,
        **THEFT_OUTCOMES,
        **SHOUT_OUTCOMES,
    }
    step_outcomes = STEP_OUTCOMES
    party_outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_party_outcomes,
        "buys": Column.of_flag("true for a buyer, false for a seller"),
        "units": Column(
            "int64", "units", "units bought or sold so far", title="Cumulative number of units traded"
        ),
        "money": Column.of_money(
            "money received minus money paid", title="Net money received (monetary units)"
        ),
        "type": Column.of_text("strategy of the trader"),
        "banned": Column.of_flag("whether the trader is banned now, under its current name", is_outcome=True),
    }
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "deals": DEAL_OUTCOMES,
        "accusations": ACCUSATION_OUTCOMES,
        "offers": OFFER_OUTCOMES,
    }

    stage: DealStage[Market] | None
    _compares_gains = True

    def setup(self) -> None:
        """Build supply, demand and the network, and place the traders."""
        scenario = self.scenario
        initial = self.seed.stream(Purpose.INITIAL)
        self.schedules = scenario.valuation.add_later_draws_to_schedules(
            build(scenario.valuation, initial), self.seed
        )
        check_schedules(scenario, self.schedules)

        if scenario.topology is None:
            self.seats = np.arange(self.schedules.n)
            network = scenario.build_all_to_all_network(self.schedules)
        else:
            network = build_undirected_network(scenario.topology, self.seed.stream(Purpose.NETWORK))
            network, self.seats = seat_traders_and_name_nodes(network, self.schedules, scenario, initial)
        self._traders = np.argsort(self.seats)  # the trader at each node
        self.place(network, self.schedules.sides(self._traders))
        buys = self._traders < self.schedules.buyers

        self._assign_strategies(network, buys, initial)
        self.session: Session = self._create_session(network, buys)
        self.session.offers = [] if Detail.OFFERS in self.record else None
        self.community: Community | None = self._create_reputation_keeper()

        self.deals = self.session.deals
        changes = self.schedules.changes
        self._periods = Periods(scenario, self.session, self.community, self.traitors, self._traders, changes)
        self.equilibrium = self._periods.apply_schedules(self.schedules)
        self.closes = self._periods.closes
        self.predictions = self._periods.predictions

    def _assign_strategies(self, network: Network, buys: NDArray[np.bool_], rng: np.random.Generator) -> None:
        """Choose the strategy at each node, and adapt the strategies to this market."""
        scenario = self.scenario
        names = network.node_labels if scenario.disturbed else ()
        own = scenario.find_individual_strategies(names)
        mixed = scenario.does_mix_apply_to_each_side(self.schedules)
        self._chosen, self._types = assign_strategies(
            scenario.sides, scenario.mix, mixed, own, buys, names, rng
        )
        self._playing = [
            trader.facing(scenario.institution, scenario.valuation, self.schedules) for trader in self._chosen
        ]

    def _create_session(self, network: Network, buys: NDArray[np.bool_]) -> Session:
        """Return the session in which the traders trade. This also creates the user's agents."""
        scenario = self.scenario
        worths, signals = self._list_units_by_node(self.schedules)
        if scenario.agent_classes:
            honest = {node: self._chosen[kind] for node, kind in enumerate(self._types.tolist())}
            self.stage = DealStage(self, honest, "name_price")

        create_session = Session if self.stage is None else partial(ActingSession, self.stage)
        return create_session(
            network,
            public=scenario.network is None,
            worths=worths,
            buys=buys,
            prices=(self.schedules.low, self.schedules.high, scenario.tick),
            traders=self._playing,
            traitors=self.liars,
            conduct=self.conduct,
            shouts=scenario.shout_limit,
            seed=self.seed,
            catch=self.catch,
            signals=signals,
            types=self._types,
            interventions=scenario.interventions,
            wording=scenario.institution.wording,
            periods=scenario.periods,
            escrow=scenario.escrow,
            accidents=scenario.accidents,
            reputation=scenario.reputation.wording,
            details=scenario.institution.details,
            pricing=scenario.institution.pricing(on_network=scenario.network is not None),
        )

    def _create_reputation_keeper(self) -> Community | None:
        """Return the keeper of reputations and bans; None if nobody refuses partners and no traitor has a plan."""
        scenario = self.scenario
        has_choosers = isinstance(self.session, ActingSession) and self.session.choosers
        has_plans = len(self.liars) > 0 and scenario.conduct.schemes
        if not (scenario.remembers or has_choosers or has_plans):
            return None

        rng = self.seed.stream(Purpose.RULE)
        return Community(
            self.session,
            rule=scenario.reputation,
            conduct=self.conduct,
            liars=self.liars.tolist(),
            periods=scenario.held_periods,
            rng=rng,
            secret=rng.bytes(16),
            gang=scenario.gang,
        )

    def advance(self) -> None:
        """Hold a trading period."""
        self._run_trading_period()
        self.running = self.clock < self.scenario.periods

    def _run_trading_period(self) -> None:
        """Open a period, let the institution trade, and close it. `market/session.py` explains these stages."""
        periods = self._periods
        finished = periods.forgotten.periods + len(self.closes)
        # A long run is summed in stretches of periods, so that a sweep can forget their deals.
        if finished - periods.summed.periods == STRETCH:
            checked = check_deals(self._build_account()) if periods.forgets else None
            periods.add_finished_periods_to_totals(
                self.gains(), checked, keeps_steps=Detail.STEPS in self.record
            )

        if self.session.period == finished:  # otherwise, `upcoming_units` has opened it
            self._open_period()
        self.scenario.institution.trade(self.session)
        if self.community is not None:
            self.community.close_period()
        self.session.close()
        periods.record_period()

    def _open_period(self) -> None:
        """Apply new values and costs, if there are any, and start the next period."""
        if self._periods.changes:
            schedules = self.schedules.at(self.session.period + 1)
            if schedules is not self._periods.schedules:
                self.equilibrium = self._periods.apply_schedules(schedules)
                self.session.widen(schedules.low, schedules.high)
                self.session.endow(*self._list_units_by_node(schedules))

        self.session.open()
        if self.community is not None:
            self.community.open_period()

    def _list_units_by_node(self, schedules: Schedules) -> tuple[Units, Units]:
        """Return the values or costs at each node, and their signals."""
        worths = (*schedules.values, *schedules.costs)
        known = (*schedules.signals, *schedules.costs)
        traders = self._traders.tolist()
        worths_by_node = tuple(worths[trader] for trader in traders)
        if not schedules.signals:
            return worths_by_node, ()
        return worths_by_node, tuple(known[trader] for trader in traders)

    @count_as_one_call
    def run(self) -> Self:
        """Hold all periods that are left, and return the model."""
        if not (self.running and self.can_skip_steps):
            return super().run()

        attributes = self.__dict__  # Mesa's steps would take a fifth of the time of a small auction
        with self._numbers:
            for period in range(self.clock + 1, self.scenario.held_periods + 1):
                attributes["clock"] = period
                self._run_trading_period()
        self._end_run_at_step(self.clock)
        return self

    # Bids from outside --------------------------------------------------------------------------

    def upcoming_units(self) -> list[list[float]]:
        """Begin the next period, without trade. Return the value or cost that each trader claims for each of its units.

        An honest trader claims what it knows. Costs include the tax. `step` then completes this period.
        """
        self._check_running()
        if self.session.period == self.clock:
            with self._numbers:
                self._open_period()
        return [[*map(self.session.accounts.amount, units)] for units in self.session.claims]

    @property
    def widest_range(self) -> tuple[float, float]:
        """The lowest and the highest price that some period permits, in ticks."""
        last = self.schedules.stages[-1]
        low, _, high = self.scenario.interventions.prices(last.low, last.high, self.scenario.tick)
        return low + 0.0, high  # 0, and not -0

    def submit_sealed(self, prices: Mapping[int, Any]) -> None:
        """Give the sealed bids or asks of some traders for the next period, in place of their strategies.

        `prices` has for each of these nodes one price, or one for each of its units. None means no order.

        >>> market = Market(institution="first-price", trader="truthful", rng=1)
        >>> market.submit_sealed({5: 3.5})
        >>> market.step()
        >>> market.deals[0].parties[0], market.deals[0].outcome
        (5, 3.5)
        """
        require_sealed_bids(self.scenario.institution)
        self.upcoming_units()
        self.session.submit(prices_to_sealed_orders(self.session, prices, self.widest_range))

    # Results ------------------------------------------------------------------------------------

    def period(self, number: int) -> list[Deal]:
        """Return the deals of a period; the first period is 1."""
        first = self.closes[number - 2] if number > 1 else 0
        return self.deals[first : self.closes[number - 1]]

    def label(self, node: int) -> str:
        """Return a trader's name. A number from n upwards is a traitor's new identity, which stays anonymous."""
        if node >= self.network.n and self.network.labels is not None:
            return f"newcomer {node}"
        return super().label(node)

    @property
    def has_names(self) -> bool:
        """Whether the traders have names. By default, they are only numbered, such as "buyer 1"."""
        given = self.scenario.network, self.scenario.parties
        return super().has_names and (given != (None, None) or bool(self.schedules.names))

    def gains(self) -> Values:
        """Return the gain of each trader so far, (n,)."""
        return self.session.gains.copy()

    def dues(self) -> Values:
        """Return the gain that each trader would have so far in the equilibria of the periods, (n,)."""
        return self._periods.dues(self.clock)

    @property
    def types(self) -> list[str]:
        """The strategy of each trader in its text form."""
        texts = [str(trader) for trader in self._chosen]
        return [texts[kind] for kind in self._types.tolist()]

    @property
    def opinions(self) -> Values:
        """The price of each trader's latest honoured deal, (n,); NaN before its first honoured deal."""
        latest = np.full(self.network.n, nan)
        for deal in select_honoured_deals(self.deals):
            latest[list(deal.parties)] = deal.outcome
        return latest

    def parties(self) -> None:
        """Create a `Buyer` or a `Seller` for each node that has no acting agent."""
        if self.stage is not None:
            self.stage.register(lambda node: Buyer if self.session.buys[node] else Seller)
            return
        for node, buys in enumerate(self.session.buys.tolist()):
            trader_class = Buyer if buys else Seller
            trader_class(self, node)

    def judge(self) -> list[Judgement]:
        return judge(self._build_account())

    def _build_account(self) -> Account:
        scenario = self.scenario
        risky = scenario.institution.risks_losses or any(
            schedules.signals for schedules in self.schedules.stages
        )
        constrained = np.array([trader.is_constrained and not risky for trader in self._playing])

        return Account(
            session=self.session,
            periods=[self.deals[first:end] for first, end in pairwise([0, *self.closes])],
            planned=scenario.periods,
            running=self.running,
            tolerance=scenario.tolerance,
            constrained=constrained[self._types].tolist(),
            traitors=frozenset(self.traitors.tolist()),
            risky=risky,
            community=self.community,
            earlier=self._periods.forgotten,
        )

    def count_deals(self) -> DealCounts:
        return DealCounts(len(self.deals) - len(self.session.broken_by), len(self.session.broken_by))

    def outcome(self) -> dict[str, Any]:
        has_shout_limit = isinstance(self.scenario.institution, ContinuousDoubleAuction)
        outcome = {
            **self.shared(),
            **self._periods.outcomes(),
            "late_surplus": self.session.late_surplus if has_shout_limit else nan,
            "market_units": self.schedules.most_units,
        }
        return self.add_reporter_means(outcome, self.stage.average_reporters() if self.stage else {})

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the step, the results of each period, and its equilibrium."""
        return self._periods.step_columns() | {"step": np.arange(self.clock + 1)}

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`, `offers` or `accusations`."""
        if frame == Detail.OFFERS:
            return build_offer_columns(self.session)
        if frame == Detail.ACCUSATIONS:
            return self._periods.thefts().build_accusation_columns()
        own = build_transaction_columns(self._build_account(), self.types)
        return {**build_deal_columns(self, self.deals, own["period"]), **own}

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the current columns of all parties."""
        banned = self.community.banned if self.community else ()
        columns = {
            **self.build_shared_party_columns(),
            "buys": self.session.buys.copy(),
            "units": np.abs(self.session.goods),
            "money": np.round(np.array(self.session.money) * self.scenario.tick, 12),
            "type": np.array(self.types, dtype=object),
            "banned": np.isin(np.arange(self.network.n), [*banned]),
        }
        if self.stage is None:
            return columns
        return add_reporter_columns(columns, [self.stage.read_reporters()])

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headlines, which differ for markets with theft and for one-sided auctions."""
        return choose_headlines(cls.headlines, runs)

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the revenue in one-sided auctions."""
        return choose_lead(runs)

    # Many runs ----------------------------------------------------------------------------------

    @classmethod
    def run_many(
        cls, scenario: MarketScenario, seeds: Sequence[Seed], record: Collection[str] = (Detail.STEPS,)
    ) -> list[Record]:
        """Run a scenario once for each seed. Long runs keep old deals only if `record` needs them."""
        is_original = cls is Market and cls.has_original_steps()
        needs_deals = set(record) - {Detail.STEPS, Detail.PARTIES}
        if not is_original or scenario.held_periods <= STRETCH or needs_deals:
            return cls._run_seeds_in_batch(scenario, seeds, record)
        with defer_restoring_generators():
            return [cls._run_forgetting_unneeded_deals(scenario, seed, record) for seed in seeds]

    @classmethod
    @guard_batch_simulation
    def _run_seeds_in_batch(
        cls, scenario: MarketScenario, seeds: Sequence[Seed], record: Collection[str] = (Detail.STEPS,)
    ) -> list[Record]:
        """Run a scenario once for each seed. Continuous double auctions without traitors are simulated together."""
        columns = cls.run_columns(scenario, seeds, record)
        return super().run_many(scenario, seeds, record) if columns is None else columns.records()

    @classmethod
    def _run_forgetting_unneeded_deals(
        cls, scenario: MarketScenario, seed: Seed, record: Collection[str]
    ) -> Record:
        """Return the record of a run that forgets each finished stretch, unless some part may read old deals."""
        model = cls(scenario, rng=seed, record=record)
        is_briefed = any(trader.needs_briefing for trader in model._playing)
        is_read = model.community or scenario.conduct.needs_briefing or is_briefed
        model._periods.forgets = not is_read and is_of_accord(type(scenario.institution))
        return model.run().recorded()

    @classmethod
    def run_columns(
        cls, scenario: MarketScenario, seeds: Sequence[Seed], record: Collection[str]
    ) -> RunColumns | None:
        """Run small markets together. Return None if this is not possible."""
        if cls is not Market or not cls.has_original_steps():
            return None
        return batch.run_columns(scenario, seeds, record)
