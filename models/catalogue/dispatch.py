"""Dispatch: generating units agree on a price, which determines the power that each of them produces.

There is no central operator. In every round, each unit quotes its price to its neighbours and averages its own price
with the prices that it hears. It corrects the average for the mismatch between demand and supply. Then it schedules the
power that is most profitable at the new price. Either all units estimate and correct the mismatch together, or only one
unit, the leader, measures and corrects it. When prices stop changing, or at the step limit, all units sign the
resulting schedule. Traitors can quote false prices, claim false costs, or deliver nothing. They do not lie about the
mismatch: no rule for averaging prices would limit the harm of this lie.

Units with linear or piecewise linear costs change their power gradually. During a run, the demand can change, and
units and links can fail. The run then goes on until prices rest after the last event, and is judged by the final
situation.

**Emergence.** The common price and the total cost result from the prices that neighbours quote to each other.
**Objectives.** Each unit produces the power with which it earns most at its price.
**Sensing.** A unit knows its own costs and limits, and hears the prices of its neighbours.
"""

from collections.abc import Collection, Mapping
from functools import cached_property
from itertools import groupby
from math import ceil, inf
from typing import Any, ClassVar, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from ...agents.conducts import Claims
from ...agents.conducts._several import claims_of, honoured_by
from ...agents.opinions.rules import Rule
from ...core.cautions import Caution
from ...core.columns import Column
from ..deals.assumptions import DealingAssumptions, declare_wider_rings
from ..deals.base import DealingModel
from ..deals.deal import Catch, Deal, Ending
from ..deals.frame import build_deal_columns, deal_outcomes
from ..deals.quotes import Quotes
from ..declarations import Feature, ResultRules, Theory
from ..dispatch.convergence import LARGEST, expected_rounds
from ..dispatch.economic_dispatch import Optimum, misallocation, optimum, payments
from ..dispatch.events import Situation, events_of, situations
from ..dispatch.few_units import FewUnits
from ..dispatch.judge import PROPERTIES, Account, judge
from ..dispatch.scenario import DispatchScenario
from ..dispatch.supply import Supply
from ..dispatch.units import Units
from ..networks.built import build, build_undirected_network
from ..opinions.final_wait import LEEWAY
from ..opinions.neighbour_table import NeighbourTable
from ..opinions.waiting_models import SingleWaitModel
from ..records import has_traitors
from ..seeds import Purpose
from ..verdict import Judgement, Property

__all__ = ["Dispatch"]

_USUAL_LIMIT = 50_000  # default step limit, unless an estimate of the run's length asks for more
_MAX_DEFAULT_LIMIT = 500_000  # greatest default step limit that an estimate can ask for
# `FewUnits` computes the rounds of small cases faster, but takes time to prepare. A run therefore switches to it only
# if it still goes on so many rounds after the last event.
_ROUNDS_BEFORE_SHORTCUT = 50

_UNBALANCED_VCG = Caution.decisive(
    "payment",
    "with payment=vcg, the schedule missed the demand",
    value="vcg",
    consequence="even idle units are paid for a shortage or charged for a surplus",
    fix="use payment=uniform",
    results=("paid", "honest_gain", "traitor_gain"),
    plain="the schedule missed the demand, so the VCG payments also pay or charge idle units",
)

Values = NDArray[np.float64]


_MAX_SHORTAGE = (
    0.05  # largest unmet demand for power, in MW, at which the story of a run shows the excess cost
)


class _DispatchRules(ResultRules):
    def list_misleading_results(self, outcomes: Mapping[str, Any]) -> list[str]:
        """Leave out the excess cost if too little power would look like a saving."""
        return ["excess_cost"] if outcomes["mismatch"] < -_MAX_SHORTAGE else []


class _Suspects(NamedTuple):
    """The traitors that have contradicted themselves, and those that have always been silent."""

    exposed: set[int]
    silent: set[int]


class Dispatch(SingleWaitModel[DispatchScenario, _Suspects], DealingModel[DispatchScenario]):
    """Economic dispatch by consensus on prices.

    Attributes
    ----------
    network : Network
        The links that still work.
    units, claimed : Units
        The units with their true costs, and the units with the costs that they claim. Schedules and payments use the
        claimed costs. Both have the present limits and the present demand.
    best : Optimum
        The dispatch with the least true cost in the present situation.
    course : list of Situation
        The situation at the start, and after each round with events.
    optima : list of Optimum
        The value of `best` at the start and after every round.
    prices, powers : list of (n,) arrays
        The price and the scheduled power of each unit, at the start and after every round.
    mismatches : list of (n,) arrays
        The missing power that each unit estimates or measures, at the start and after every round. A positive number
        means that power is missing. In the column `mismatch`, it means that there is too much power.

    References
    ----------
    .. [1] S. Yang, S. Tan, J.-X. Xu, "Consensus based approach for economic dispatch problem in a smart grid", IEEE
           Transactions on Power Systems 28 (2013) 4416-4426.
    .. [2] Z. Zhang, M.-Y. Chow, "Convergence analysis of the incremental cost consensus algorithm under different
           communication network topologies in a smart grid", IEEE Transactions on Power Systems 27 (2012) 1761-1768.

    Examples
    --------
    >>> model = Dispatch(rng=1).run()
    >>> round(model.price, 4), model.delivered.round(1), model.verdict.optimality
    (9.1483, array([393.2, 334.6, 122.2]), <Status.HELD: 'held'>)
    """

    Scenario = DispatchScenario
    party_nouns = ("unit", "units")
    headlines = ("excess_cost", "mismatch", "price")
    result_rules = _DispatchRules(
        plain_names={"events": "grid_events"}, story_shares=("excess_cost",), deals_only_at_end=True
    )
    reported_assumptions = DealingAssumptions(
        choices=("rule", "payment"),
        alternatives=declare_wider_rings(),
        default_sources={"feedback": ("network", "weights", "case")},
    )
    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.OPINIONS, Feature.DEALS)
    theory: ClassVar[Collection[str]] = (Theory.ROBUSTNESS,)
    quantity = ("prices", "money/MWh")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_outcomes,
        "price": Column(
            "float64",
            "money/MWh",
            "uniform price, which is the median of all units' final prices",
            worse="neither",
        ),
        "optimal_price": Column(
            "float64", "money/MWh", "price (lambda) in the least-cost dispatch", worse="neither"
        ),
        "price_range": Column(
            "float64", "money/MWh", "highest minus lowest final price of all units", worse="higher"
        ),
        "demand": Column(
            "float64", "MW", "power that the units must deliver, after all events", worse="neither"
        ),
        "mismatch": Column("float64", "MW", "delivered power minus demand", worse="neither"),
        "cost": Column("float64", "money/h", "true cost of the delivered power", worse="neither"),
        "optimal_cost": Column("float64", "money/h", "least cost of meeting the demand", worse="neither"),
        "excess_cost": Column.of_number(
            "cost above the least cost, divided by the least cost; can be negative if demand is not met; missing "
            "if the least cost is 0",
            worse="neither",
        ),
        "misallocation": Column.of_number(
            "cost above the least cost of the same delivered power, divided by this least cost; it does not contain "
            "the cost of power that exceeds the demand; missing if the units cannot deliver this power within their "
            "limits, or if its least cost is 0",
            worse="higher",
        ),
        "paid": Column("float64", "money/h", "total payments to all units", worse="neither"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "money/MWh", "highest minus lowest price of the honest units"),
        "price": Column("float64", "money/MWh", "median price of all units"),
        "mismatch": Column("float64", "MW", "scheduled power minus demand"),
        "cost": Column("float64", "money/h", "true cost of the schedule"),
        "demand": Column("float64", "MW", "demand in this round"),
        "optimal_price": Column(
            "float64", "money/MWh", "price (lambda) in the least-cost dispatch of this round"
        ),
        "optimal_cost": Column("float64", "money/h", "least cost of meeting the demand of this round"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_party_outcomes,
        "price": Column("float64", "money/MWh", "price by which the unit schedules its power"),
        "power": Column("float64", "MW", "scheduled power"),
        "optimal_power": Column("float64", "MW", "power of the unit in the least-cost dispatch"),
    }
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "deals": deal_outcomes(Column("str", "MW", "list with the scheduled power of each unit")),
    }

    # A run --------------------------------------------------------------------------------------

    def setup(self) -> None:
        """Place the units, let the traitors claim their costs, and start from equal shares of the demand."""
        scenario = self.scenario
        units: Units = build(scenario.case, self.seed.stream(Purpose.DATA))
        unordered = build_undirected_network(scenario.topology, self.seed.stream(Purpose.NETWORK))
        network = scenario.seat(unordered, units)  # node k is now unit k
        self.course = situations(events_of(scenario.events), units, network)
        if scenario.is_checked_in_runs:
            scenario.check_course(self.course, self._matrices)
        self.place(network)

        self.deals = []
        self._luck = self.seed.stream(Purpose.CONDUCT)
        self._delivery_draws = self._luck.random(len(self.liars))  # decide which liars deliver
        self._rule: Rule = scenario.rule.facing(scenario.traitors)  # set up for this number of traitors
        self._feedback = scenario.gentle(self.course, self._matrices)  # change of a price per missing MW
        self._leader = scenario.find_leader(network)  # None if all units estimate the mismatch together
        self._supply = Supply(units)  # turns prices into powers

        # `_quotes` starts anew whenever the network changes. These sets keep what the earlier networks showed: the
        # traitors that contradicted themselves, and those that quoted any price.
        self._exposed_earlier: set[int] = set()
        self._spoke_earlier: set[int] = set()
        self._cost_claims = self._collect_cost_claims(units)
        self._use_units(units)
        self._use_network(self.course[0])

        self._plan_rounds()
        self._record_start()

    def _plan_rounds(self) -> None:
        """Find the rounds in which the situation changes, in which the shortcut begins, and in which the run stops."""
        self._situations_by_start = {situation.start: situation for situation in self.course[1:]}
        last_event_round = self.course[-1].start
        self._step_limit = self.scenario.max_steps or (last_event_round + self._choose_default_limit())
        self._shortcut_round = last_event_round + _ROUNDS_BEFORE_SHORTCUT
        self._few: FewUnits | None = None  # the shortcut, once the run uses it

    def _record_start(self) -> None:
        """Record step 0, in which each unit asks for its claimed marginal cost at an equal share of the demand."""
        units = self.units
        self._at_rest = False
        self._delivers = np.ones(self.network.n, dtype=np.bool_)
        self._first_prices = self.claimed.marginal(self._supply.reference)
        self.prices: list[Values] = []
        self.powers: list[Values] = []
        self.mismatches: list[Values] = []
        self.optima: list[Optimum] = []
        self._units_by_round: list[Units] = []
        equal_shares = np.full(units.n, units.demand / units.n)
        self._quote_and_schedule(self._first_prices, equal_shares)

    def _use_units(self, units: Units) -> None:
        """Use the units and the demand of a situation."""
        self.units = units
        self.claimed = self._apply_cost_claims(units)
        self.best: Optimum = optimum(units)

    @cached_property
    def _matrices(self) -> dict[int, csr_array]:
        """The weights for averaging, by the start of each situation."""
        return self.scenario.weigh_networks(self.course)

    def _use_network(self, situation: Situation) -> None:
        """Use the network of a situation."""
        self.network = network = situation.network
        credible_prices = self.course[0].units.believed  # the lowest and the highest one
        self._quotes = Quotes(network, self.liars, self.conduct, credible_prices, self._luck)
        self._matrix: csr_array = self._matrices[situation.start]  # the weights for averaging, (n, n)

        # `_quotes.neighbours` is a table with a column of neighbours for each unit. `_quotes.silent` marks its entries
        # without a quote. Arrange the weights in the same way, and give these entries no weight.
        weights = csr_array(self._matrix[np.arange(network.n), self._quotes.neighbours]).toarray()
        self._quote_weights = np.where(self._quotes.silent, 0.0, weights)
        self._averaging = NeighbourTable(self._rule, self._quotes.silent)

    def _choose_default_limit(self) -> int:
        """Return the step limit for the final situation. Large cases on a ring need many rounds."""
        scenario = self.scenario
        start, units, _ = self.course[-1]
        expected = inf  # the expected number of rounds; infinite if it is unknown
        # There is an estimate only for linear averaging without a leader. It is too slow for more than `LARGEST` units.
        if scenario.rule.is_linear and scenario.leader is None and units.n <= LARGEST:
            weights = self._matrices[start].toarray()
            expected = expected_rounds(self._apply_cost_claims(units), weights, self._feedback, scenario.rest)

        # Allow twice the expected number of rounds, unless this is unknown or too long.
        if expected <= _MAX_DEFAULT_LIMIT / 2:
            return max(_USUAL_LIMIT, ceil(2 * expected))
        return _USUAL_LIMIT

    def _quote_and_schedule(self, honest_prices: Values, target: Values) -> None:
        """Quote the new prices, schedule the most profitable powers, and estimate the mismatches.

        The units would quote `honest_prices` if none of them lied. `target` has the power at which each unit would
        see no mismatch. The mismatch of a unit is this power minus its scheduled power. If there is a leader, `target`
        is not used: the leader's mismatch is the demand minus all scheduled powers, and every other unit's is 0.
        """
        prices = self._quotes.say(self.clock + 1, honest_prices, self._first_prices)
        powers = self._supply.schedule(self.claimed, prices)
        self._record_round(prices, powers, target - powers)

    def _record_round(self, prices: Values, powers: Values, missing: Values) -> None:
        """Record a round. If there is a leader, its measurement replaces the estimated mismatches."""
        leader = self._leader
        if leader is not None:
            missing = np.where(np.arange(self.units.n) == leader, self.units.demand - powers.sum(), 0.0)
        self.prices.append(prices)
        self.powers.append(powers)
        self.mismatches.append(missing)
        self.optima.append(self.best)
        self._units_by_round.append(self.units)

    def advance(self) -> None:
        """Play one round: each unit averages prices, corrects the average for the mismatch and schedules its power."""
        prices, powers, missing = self.prices[-1], self.powers[-1], self.mismatches[-1]
        if self.clock == self._shortcut_round:
            self._few = self._build_shortcut()
        if self._few is not None:
            self._record_round(*self._few.after(prices, powers, missing))
        else:
            averaged = self._averaging.apply_rule(prices, self._quotes.heard(prices), self._quote_weights)
            # Each unit averages its estimate of the missing power with those of its neighbours. If it added this
            # average to its power, it would see no mismatch.
            target = (self._matrix @ missing) + powers
            if self.clock in self._situations_by_start:
                demand_change = self._enter_situation(self._situations_by_start[self.clock])
                target += demand_change / self.units.n
            self._quote_and_schedule(averaged + self._feedback * missing, target)

        wait = self._wait
        if wait.start and not self._have_prices_settled(prices, LEEWAY * self.scenario.rest):
            wait.interrupt()
        if not wait.start and self._have_prices_settled(prices, self.scenario.rest):
            wait.begin(self.clock, self._find_suspects())

        is_at_limit = self.clock >= self._step_limit
        if wait.start and wait.try_to_end(self.clock, is_at_limit=is_at_limit):
            self._at_rest = True
        if self._at_rest or is_at_limit:
            self._sign_schedule()

    def _end_at_rest(self) -> None:
        self._at_rest = True
        self.deals = self.deals.copy()
        self.caught = self.caught.copy()
        self._delivers = self._delivers.copy()
        self._sign_schedule()

    @property
    def _has_ended_itself(self) -> bool:
        return bool(self.deals)

    def _build_shortcut(self) -> FewUnits | None:
        """Return a faster form of the remaining rounds; None if there is none."""
        if not self.course[0].units.is_quadratic:
            return None
        if not FewUnits.fits(self.claimed, self._rule, self.scenario.conduct, self._quotes, self._matrix):
            return None
        return FewUnits(
            self.claimed,
            self._quotes,
            self._matrix,
            feedback=self._feedback,
            opening=self._first_prices,
            step=self.clock + 1,
        )

    def _have_prices_settled(self, before: Values, threshold: float) -> bool:
        """Return whether the prices have come to rest in this round."""
        now = self.prices[-1]
        # In most rounds, the first unit alone shows that prices still move, which saves time.
        if abs(now.item(0) - before.item(0)) >= threshold:
            return False

        # Prices can stand still while one unit with linear costs gradually takes over the power of another one. `pull`
        # is the gap between price and marginal cost that still moves such a unit, so it must be small too.
        change = max(np.abs(now - before).max(), self._supply.pull)
        # Prices react to an event only in the next round.
        is_after_last_event = self.clock > self.course[-1].start
        return bool(change < threshold) and is_after_last_event

    def _enter_situation(self, situation: Situation) -> float:
        """Begin a new situation, and return the change of the demand."""
        change = situation.units.demand - self.units.demand
        self._use_units(situation.units)
        if situation.network is not self.network:
            lies = self._quotes.lies
            self._exposed_earlier |= lies.exposed
            self._spoke_earlier |= set(lies.speakers.tolist()) - set(lies.silent)
            self._use_network(situation)
        return change

    def _sign_schedule(self) -> None:
        """Sign the schedule, and catch the traitors that do not deliver, contradict themselves or stay silent."""
        schedule = self.powers[self.counted_steps]
        honours_deal = honoured_by(self.conduct, self.liars, self._delivery_draws)
        owes_power = schedule[self.liars] != 0  # a failed or idle unit has nothing to withhold
        defaulters = self.liars[owes_power & ~honours_deal]
        self._delivers[defaulters] = False
        ending = Ending.BREACHED if len(defaulters) else Ending.AGREED
        parties = tuple(range(self.units.n))
        self.deals.append(Deal(parties, tuple(schedule.tolist()), self.counted_steps, ending))

        exposed, always_silent = self._wait.counted or self._find_suspects()
        for node in defaulters.tolist():
            self.catch(node, Catch.SETTLEMENT)
        for node in sorted(exposed):
            self.catch(node, Catch.COMPARISON)
        for node in sorted(always_silent):
            self.catch(node, Catch.SILENCE)
        self.running = False

    def _find_suspects(self) -> _Suspects:
        lies = self._quotes.lies
        return _Suspects(self._exposed_earlier | lies.exposed, set(lies.silent) - self._spoke_earlier)

    def _collect_cost_claims(self, units: Units) -> dict[int, list[float]]:
        """Return the marginal costs that each liar claims at its two power limits."""
        power_limits = np.array([units.low, units.high])  # (2, n)
        true_costs = units.marginal(power_limits).T[self.liars]  # (liars, 2)

        # A conduct takes flat arrays with one entry for each claim. All units are sellers, and `units.believed` has
        # the lowest and the highest credible claim.
        low, high = (np.full(true_costs.size, end) for end in units.believed)
        claims = Claims(
            true_costs.ravel(), buys=np.zeros(true_costs.size, dtype=np.bool_), low=low, high=high
        )
        claimants = self.liars.repeat(2)
        claimed_costs: Any = claims_of(self.conduct, claimants, claims).reshape(true_costs.shape)
        return dict(zip(self.liars.tolist(), claimed_costs.tolist(), strict=True))

    def _apply_cost_claims(self, units: Units) -> Units:
        """Return the units with their claimed costs."""
        for node, costs in self._cost_claims.items():
            units = units.claiming(node, costs)
        return units

    # State and results --------------------------------------------------------------------------

    @property
    def opinions(self) -> Values:
        """The price of each unit, (n,)."""
        return self.prices[-1].copy()

    def _select_counted[Entry](self, by_round: list[Entry]) -> list[Entry]:
        """Return the entries without those of the final wait."""
        return by_round if self._wait.counted is None else by_round[: self.counted_steps + 1]

    def _account(self) -> Account:
        """Return the facts of the run that the judge needs."""
        return Account(
            units=self.units,
            best=self.best,
            prices=self._select_counted(self.prices),
            powers=self._select_counted(self.powers),
            kept=self._delivers,
            honest=self.honest,
            tolerance=self.scenario.tolerance,
            at_rest=self._at_rest,
            earlier=self._select_counted(self._units_by_round),
        )

    @property
    def delivered(self) -> Values:
        """The delivered power of each unit, (n,), in MW: the scheduled power, or 0 if the unit broke the deal."""
        return self._account().delivered

    @property
    def mismatch(self) -> float:
        """Delivered power minus demand, in MW."""
        return float(self.delivered.sum()) - self.units.demand

    @property
    def price(self) -> float:
        """The uniform price: the median, which a minority of liars cannot move outside the range of honest prices."""
        return float(np.median(self.prices[self.counted_steps]))

    def quotes(self, node: int) -> dict[int, float]:
        """Return the prices that a unit quotes to its neighbours in the next round, by neighbour; NaN means silence."""
        own_price = float(self.prices[-1][node])
        false_quotes = self._quotes.of(node)  # empty unless the unit lies about prices
        return false_quotes or dict.fromkeys(map(int, self.neighbours(node)), own_price)

    def cautions_of_run(self) -> tuple[str, ...]:
        cautions = super().cautions_of_run()
        needs_more_rounds = not self._at_rest and not len(self.liars)  # the step limit has its own caution
        if self.scenario.payment != "vcg" or needs_more_rounds:
            return cautions
        mismatch = abs(self.powers[self.counted_steps].sum() - self.units.demand)
        return (*cautions, _UNBALANCED_VCG) if mismatch > self._account().allowed_mismatch else cautions

    def gains(self) -> Values:
        """Return each unit's payment minus its true variable cost, (n,)."""
        return self._compute_payments() - self.units.running_costs(self.delivered)

    def dues(self) -> Values:
        """Return the gain that each unit has in the least-cost dispatch if no party lies, (n,)."""
        price, powers, _ = self.best
        paid = payments(self.units, powers, price, self.scenario.payment)
        return paid - self.units.running_costs(powers)

    def _compute_payments(self) -> Values:
        paid = payments(self.claimed, self.powers[self.counted_steps], self.price, self.scenario.payment)
        return np.where(self._delivers, paid, 0.0)

    def judge(self) -> list[Judgement]:
        return judge(self._account())

    # Columns ------------------------------------------------------------------------------------

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with a shortage that traitors cause, because it lowers the cost and would look like a saving."""
        # `runs` is the frame of a sweep, and the result names the outcome that its summary shows first
        is_short = runs["balance"].ne("held") & runs["mismatch"].lt(0)
        return "mismatch" if has_traitors(runs[is_short]) else None

    def outcome(self) -> dict[str, Any]:
        cost = self.units.cost(self.delivered)
        return {
            **self.shared(),
            "price": self.price,
            "optimal_price": self.best.price,
            "price_range": float(np.ptp(self.prices[self.counted_steps])),
            "demand": self.units.demand,
            "mismatch": self.mismatch,
            "cost": cost,
            "optimal_cost": self.best.cost,
            "excess_cost": (cost - self.best.cost) / abs(self.best.cost) if self.best.cost else float("nan"),
            "misallocation": misallocation(self.units, self.delivered),
            "paid": float(self._compute_payments().sum()),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the prices, the power and the cost in each round, and the optimum of that round."""
        counted = slice(self.counted_steps + 1)
        prices, powers = np.array(self.prices[counted]), np.array(self.powers[counted])
        demand = np.array([units.demand for units in self._units_by_round[counted]])

        # The costs are computed at once for all consecutive rounds with the same units. `c` has the fixed costs.
        costs = []
        start = 0
        for units, rounds in groupby(self._units_by_round[counted]):
            stop = start + len([*rounds])
            costs.append((units.running_costs(powers[start:stop]) + units.c).sum(axis=1))
            start = stop

        return {
            "step": np.arange(self.counted_steps + 1),
            "disagreement": np.ptp(prices[:, self.compared], axis=1),
            "price": np.median(prices, axis=1),
            "mismatch": powers.sum(axis=1) - demand,
            "cost": np.concatenate(costs),
            "demand": demand,
            "optimal_price": np.array([best.price for best in self.optima[counted]]),
            "optimal_cost": np.array([best.cost for best in self.optima[counted]]),
        }

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`. The only deal is the final schedule."""
        schedules = [str(list(deal.outcome)) for deal in self.deals]
        return build_deal_columns(self, self.deals, [deal.round for deal in self.deals], schedules)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the shared columns, and each unit's price, power and optimal power at the end."""
        return {
            **self.build_shared_party_columns(),
            "price": self.prices[self.counted_steps],
            "power": self.powers[self.counted_steps],
            "optimal_power": self.best.powers,
        }
