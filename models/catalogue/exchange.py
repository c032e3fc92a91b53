"""Exchange: parties meet in random pairs, and barter goods or transfer money.

Only neighbours in the network can meet. An exchange rule determines the result of an encounter. With some rules, the
parties barter two goods at a price between their own valuations. With other rules, one party gives money to the other
party. One step has n/2 encounters for n parties, so each party has one encounter on average. Encounters take place one
after another. For speed, encounters that have no party in common are computed together, with exactly the same result.

Parties that exchange money may have debts up to a limit. A wealth tax can follow the encounters of each step. All
parties get the same part of its revenue.

**Emergence.** Final prices and the distribution of wealth result from many encounters between two parties.
**Objectives.** Parties that barter want to increase their utility. Parties that transfer money pursue no goal.
**Sensing.** A party knows nothing about the parties that it does not meet.
"""

from collections.abc import Collection, Sequence
from math import nan
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ...agents.exchange.edgeworth import walras_price
from ...agents.exchange.exchanges._base import Values
from ...agents.exchange.exchanges._each_pair import apply_rule, measure_wealth
from ...agents.negotiator import Holder
from ...core.columns import Column
from ..deals.assumptions import DealingAssumptions, declare_wider_rings
from ..deals.base import DealingModel
from ..deals.deal import Catch, Deal, Ending
from ..deals.frame import deal_outcomes
from ..deals.inequality import gini, top_share
from ..declarations import ResultRules, Theory
from ..exchange import batch
from ..exchange.audit import Audit
from ..exchange.encounters import Encounters, Terms
from ..exchange.history import History
from ..exchange.holdings import counted
from ..exchange.judge import PROPERTIES, judge
from ..exchange.pairs import Nodes, Pairs
from ..exchange.population import Population
from ..exchange.scenario import ExchangeScenario
from ..exchange.tax import redistribute
from ..mesa_bridge.batches import guard_batch_simulation
from ..networks.built import build_undirected_network
from ..records import Detail, Record
from ..seeds import Purpose, Seed
from ..verdict import DealCounts, Judgement, Property

__all__ = ["Exchange"]


class _ExchangeRules(ResultRules):
    def mark_planned_lengths(self, runs: Any) -> Any:
        """Mark the exchanges of money, which have no price and never end."""
        return "price" in runs and runs["price"].isna()


class Exchange(DealingModel[ExchangeScenario]):
    """Pairwise exchange, of goods or of money.

    Attributes
    ----------
    units : (goods, n) int array
        Holdings of each party, in units. A unit is a coin, or one of many equal parts of a good. With debt, the
        numbers include `credit`, so 0 stands for the debt limit. Rules therefore treat credit like a party's own money.
    credit : int
        The debt limit, in units.
    unit : float
        Size of a unit: 1 for coins, and a power of two for divisible goods.
    exponents : (n,) array
        True weight of the first good in each party's utility.
    population : Population
        Holdings and flags of the parties, which encounters change.
    terms : Terms
        Determines the result of each encounter, including the effects of lies.
    audit : Audit
        Checks the properties of the run in each step.
    deals : list of Deal
        The deals of the latest step only, because a run can have millions of deals. The outcome of a deal is its price.
        If parties exchange money, the outcome is the amount that the first party gave to the second. The round of a
        deal is the number of its encounter, counted from 0 since the start of the run. With
        ``record=["deals"]``, the frame `deals` has the deals of all steps.

    References
    ----------
    .. [1] A. M. Feldman, "Bilateral trading processes, pairwise optimality, and Pareto optimality", Review of Economic
           Studies 40 (1973) 463-473, doi:10.2307/2296581.
    .. [2] A. Dragulescu, V. M. Yakovenko, "Statistical mechanics of money", European Physical Journal B 17 (2000)
           723-729, doi:10.1007/s100510070114.

    Examples
    --------
    >>> model = Exchange(network="complete(n=2)", endowment="given(amounts=[[4, 1], [1, 4]])", rng=1).run()
    >>> model.holdings.tolist(), model.clock
    ([[2.5, 2.5], [2.5, 2.5]], 1)
    """

    Scenario = ExchangeScenario
    headlines = ("gini", "honest_gain", "traitor_gain")
    result_rules = _ExchangeRules(kept_deals="exchanges")
    reported_assumptions = DealingAssumptions(choices=("exchange",), alternatives=declare_wider_rings())
    theory: ClassVar[Collection[str]] = (Theory.MONEY,)
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_outcomes,
        "encounters": Column("int64", "encounters", "number of encounters", worse="neither"),
        "exchanges": Column.of_deals("signed deals that both parties honoured", worse="lower"),
        "mean_wealth": Column.of_value(
            "mean wealth; wealth is the amount of money, or the utility of the holdings", worse="neither"
        ),
        "gini": Column.of_number("Gini coefficient of wealth; with debt, it can exceed 1", worse="neither"),
        "top_share": Column.of_number(
            "share of total wealth that the richest tenth of the parties holds", worse="neither"
        ),
        "broke": Column.of_number(
            "share of the parties that have no wealth, including those with debts", worse="neither"
        ),
        "traitor_wealth": Column.of_value(
            "mean wealth of the traitors; missing without traitors", worse="higher"
        ),
        "price": Column.of_number(
            "geometric mean of the honest parties' marginal rates of substitution; missing if parties exchange money",
            worse="neither",
        ),
        "spread": Column.of_number(
            "logarithm of the ratio between the honest parties' highest and lowest marginal rates of substitution; "
            "missing if parties exchange money",
            worse="neither",
        ),
        "walras_price": Column.of_number(
            "competitive equilibrium price for the initial holdings; missing if parties exchange money",
            worse="neither",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_number(
            "logarithm of the ratio between the highest and the lowest marginal rate of substitution; only "
            "connected honest parties are compared; missing if parties exchange money"
        ),
        "exchanges": Column.of_deals("signed deals that both parties honoured in the step"),
        "gini": Column.of_number("Gini coefficient of wealth; with debt, it can exceed 1"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_party_outcomes,
        "wealth": Column.of_value(
            "amount of money, which is negative for a debt, or utility of the holdings"
        ),
        "rate": Column.of_number("marginal rate of substitution; missing if parties exchange money"),
    }
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "deals": deal_outcomes(
            Column.of_value(
                "price of the first good; if parties exchange money, the amount that the first party agreed to give "
                "to the second, which is negative if the second party pays"
            )
        ),
    }

    def setup(self) -> None:
        """Build the network and give the parties their endowments."""
        scenario = self.scenario
        self.place(build_undirected_network(scenario.topology, self.seed.stream(Purpose.NETWORK)))
        self.rule = scenario.exchange  # `rule.priced` is True for barter, and False if parties exchange money
        n = self.network.n
        self.quantity = ("marginal rates of substitution" if self.rule.priced else "wealth", "1")
        self.pairs = Pairs(self.network)  # draws the neighbours that meet

        initial_rng = self.seed.stream(Purpose.INITIAL)
        endowment = scenario.endowment.on(self.network)
        # Holdings are stored as whole numbers (`units`) of a smallest amount (`unit`).
        self.units, self.unit = counted(self.rule, endowment, n, initial_rng, scenario.debt)
        self.credit = int(scenario.debt / self.unit)
        self.units += self.credit
        self.exponents = self.rule.exponents(n, initial_rng)
        self._first_holdings = self.holdings

        self.terms = Terms(self.rule, self.conduct, self.liars, self.pairs, self.units, self.exponents)
        self.population = Population(self.units, self.terms)
        self.audit = Audit(self.terms, scenario.tolerance, self.units)
        self._meeting_rng = self.seed.stream(Purpose.SCHEDULE)
        self._luck = self.seed.stream(Purpose.COIN)  # for rules with chance
        self._traitor_rng = self.seed.stream(Purpose.CONDUCT)

        self._latest: Encounters | None = None  # the encounters of the latest step
        self._latest_quotes = np.full(n, nan)  # the price that each liar last named to an honest party
        self._history = History(n)  # the deals of all steps, if they are recorded
        self._ginis = [gini(self.wealth)] if Detail.STEPS in self.record else []
        records_parties = bool(self.record & {Detail.PARTIES, Detail.TRAJECTORIES})
        self._snapshots = [self._take_snapshot()] if records_parties else []

    # Holdings -----------------------------------------------------------------------------------

    @property
    def holdings(self) -> Values:
        """The amount of each good that each party has, (n, goods)."""
        units = self.units - self.credit if self.credit else self.units
        amounts: Values = units.T.astype(np.float64) * self.unit
        return amounts

    @property
    def wealth(self) -> Values:
        """The wealth of each party, (n,): its money, or the utility of its holdings."""
        return measure_wealth(self.rule, self.holdings, self.exponents)

    @property
    def opinions(self) -> Values:
        """The marginal rate of substitution of each party, (n,), or its wealth if parties exchange money."""
        return self.terms.rates(self.units) if self.rule.priced else self.wealth

    @property
    def mean_quotes(self) -> Values:
        """The price that each traitor last named to an honest party, or else the rate that it claims, (n,).

        If parties exchange money, they say nothing, and the values are their wealth.
        """
        if not self.rule.priced:
            return self.wealth
        if self.scenario.conduct.quotes:  # whether the traitors name false prices
            return self._latest_quotes.copy()
        # `odds` describes the preferences that the parties claim
        return apply_rule(self.rule, "rates", self.units, self.terms.odds)

    def gains(self) -> Values:
        """Return the change of each party's wealth since the start, (n,)."""
        return self.wealth - measure_wealth(self.rule, self._first_holdings, self.exponents)

    def dues(self) -> Values:
        """Return each party's gain at the competitive equilibrium price, (n,).

        If parties exchange money, there is no price, and the function returns the expected gain.
        """
        initial = self._first_holdings
        components = self.network.components
        if self.scenario.tax:  # the tax levels the expected wealth of all parties, even of unconnected ones
            initial_money = initial[:, 0]  # money is the only good
            return np.asarray(initial.mean() - initial_money)

        # Parties can only exchange within their component of the network.
        due_wealth = np.empty(self.network.n)
        for component in range(components.max() + 1):
            members = components == component
            due_wealth[members] = self.rule.due(initial[members], self.exponents[members])
        return due_wealth - measure_wealth(self.rule, initial, self.exponents)

    def parties(self) -> None:
        """Create a `Holder` for each node."""
        for node in range(self.network.n):
            Holder(self, node)

    # Exchange -----------------------------------------------------------------------------------

    def advance(self) -> None:
        """Play the encounters of one step: half as many as there are parties."""
        # `draw` returns arrays with one row for each step, and here there is only one step
        first, second, luck, draws = (by_step[0] for by_step in self.draw())
        encounters = Encounters(first, second)
        encounters.luck = luck
        encounters.draws = draws
        has_false_quotes = self.terms.any_lie and self.scenario.conduct.quotes
        if has_false_quotes:  # the lies can depend on the rates of the honest parties before the step
            encounters.honest_rates = self.terms.honest_rates(self.units)

        # a wave is a set of encounters that have no party in common
        for wave in self.terms.group_encounters(encounters):
            self.population.play(encounters, wave, self.clock)
        if self.scenario.tax:
            redistribute(self.units, self.scenario.tax)

        if has_false_quotes:
            self._record_false_quotes(encounters)
        self._latest = encounters
        self._record_step(encounters)

    def _record_false_quotes(self, encounters: Encounters) -> None:
        """Record the price of each encounter between a liar and an honest party as this liar's latest quote."""
        is_liar = self.terms.lies
        first, second = encounters.first, encounters.second
        for speakers, listeners in ((first, second), (second, first)):
            lies_to_honest = is_liar[speakers] & ~is_liar[listeners]
            self._latest_quotes[speakers[lies_to_honest]] = encounters.price[lies_to_honest]

    def draw(self, steps: int = 1) -> tuple[Nodes, Nodes, Values, Values]:
        """Draw the first parties, the second parties, the luck and the traitors' draws in the encounters of some steps.

        `Encounters` describes these arrays. Here, they have one more axis, which is the first: (steps, ...).
        """
        pairs = max(self.network.n // 2, 1)
        first, second = self.pairs.draw(self._meeting_rng, pairs, steps)
        luck = self._luck.random((steps, pairs)) if self.rule.needs_luck else np.zeros((steps, pairs))
        # Both parties of an encounter have one draw for honouring the deal, and one for their quote.
        draws = self._traitor_rng.random((steps, 4, pairs if self.terms.any_lie else 0))
        return first, second, luck, draws

    # Records ------------------------------------------------------------------------------------

    def _record_step(self, encounters: Encounters) -> None:
        """Check whether the run is over, catch traitors, and record the step."""
        self.audit.note(self.units, encounters, self.clock)
        if Detail.STEPS in self.record:
            self._ginis.append(gini(self.wealth))
        if Detail.DEALS in self.record:
            self._history.note(encounters, self._read_deal_outcomes(encounters))
        self.running = not self.audit.settled  # `settled` is the reason why the run is over, or empty
        self._catch_traitors()
        if Detail.TRAJECTORIES in self.record:
            self._snapshots.append(self._take_snapshot())

    def _catch_traitors(self) -> None:
        """Record the traitors that broke a deal, and after the last step those that never quoted a price."""
        # these masks mark the traitors that met an honest party, quoted a price to one, and broke a deal with one
        met, spoke, defaulted = self.population.flags
        for node in np.flatnonzero(defaulted).tolist():
            self.catch(node, Catch.SETTLEMENT)
        if not self.running or self.clock >= self.scenario.max_steps:
            for node in np.flatnonzero(met & ~spoke).tolist():
                self.catch(node, Catch.SILENCE)

    def ended(self, exchanges: Sequence[int], breached: int, ginis: Sequence[float]) -> None:
        """Record all steps of a run that was simulated together with others.

        Parameters
        ----------
        exchanges, ginis
            The number of exchanges and the Gini coefficient of each step. There are no coefficients if the model does
            not record steps.
        breached
            Number of deals that were signed but not honoured, in all steps.
        """
        self.clock = len(exchanges)
        self.running = False
        self.audit.kept += exchanges  # the number of honoured deals in each step
        # Only runs with money are simulated together, and their disagreement (`apart`) is missing in each step.
        self.audit.apart += [nan] * len(exchanges)
        self.audit.breached += breached
        self._ginis += ginis
        self._catch_traitors()

    @classmethod
    @guard_batch_simulation
    def run_many(
        cls, scenario: ExchangeScenario, seeds: Sequence[Seed], record: Collection[str] = (Detail.STEPS,)
    ) -> list[Record]:
        """Run a scenario once for each seed. Runs in which few parties exchange money are simulated together."""
        if cls is not Exchange or len(seeds) == 1 or not batch.fits(scenario, record):
            return super().run_many(scenario, seeds, record)

        records = []
        remaining = list(seeds)
        while remaining:
            # The first model of a group shows how many runs of its size fit into one batch.
            first_model = cls(scenario, rng=remaining[0], record=record)
            group_seeds = remaining[: batch.group_size(first_model.units)]
            models = [first_model, *(cls(scenario, rng=seed, record=record) for seed in group_seeds[1:])]
            # `batch.play` finishes all models, and `run` then has nothing left to do. It returns False if it notices a
            # violated property, and the runs are then repeated one by one.
            if len(models) == 1 or batch.play(models, scenario.max_steps, record, first_model.scenario.tax):
                records += [model.run().recorded() for model in models]
            else:
                records += super().run_many(scenario, group_seeds, record)
            remaining = remaining[len(group_seeds) :]
        return records

    @property  # computed on demand, because a run can have millions of deals
    def deals(self) -> list[Deal]:  # type: ignore[override]
        """The signed deals of the latest step, including breached ones, in the order of the encounters."""
        encounters = self._latest
        if encounters is None:
            return []
        earlier_encounters = (self.clock - 1) * len(encounters.first)
        outcomes = self._read_deal_outcomes(encounters)
        return [
            Deal(
                (int(encounters.first[index]), int(encounters.second[index])),
                float(outcomes[index]),
                earlier_encounters + index,
                Ending.BREACHED if encounters.broken[index] else Ending.AGREED,
            )
            for index in np.flatnonzero(encounters.signed).tolist()
        ]

    def _read_deal_outcomes(self, encounters: Encounters) -> Values:
        """Return the price of each encounter, or the amount of money that the first party gives."""
        if self.rule.priced:
            return encounters.price
        amounts: Values = np.multiply(encounters.moved, self.unit, dtype=np.float64)
        return amounts

    @property
    def breached(self) -> int:
        """Number of deals that were signed but not honoured, in all steps."""
        return self.audit.breached

    def judge(self) -> list[Judgement]:
        return judge(self.audit.build_account_for_judge())

    # Columns ------------------------------------------------------------------------------------

    def count_deals(self) -> DealCounts:
        return DealCounts(sum(self.audit.kept), self.breached)

    def outcome(self) -> dict[str, Any]:
        wealth = self.wealth
        price = spread = competitive_price = nan
        log_rates = np.log(self.terms.rates(self.units)[self.terms.honest])
        if self.rule.priced:
            price = float(np.exp(log_rates.mean()))
            spread = float(log_rates.max() - log_rates.min())
            competitive_price = walras_price(self._first_holdings, self.exponents)

        return {
            **self.shared(),
            "encounters": self.clock * max(self.network.n // 2, 1),
            "exchanges": sum(self.audit.kept),
            "mean_wealth": float(wealth.mean()),
            "gini": gini(wealth),
            "top_share": top_share(wealth),
            "broke": float((wealth <= 0).mean()),
            "traitor_wealth": float(wealth[self.traitors].mean()) if len(self.traitors) else nan,
            "price": price,
            "spread": spread,
            "walras_price": competitive_price,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, exchanges and Gini coefficient, which is NaN unless steps are recorded."""
        return {
            "step": np.arange(self.clock + 1),
            "disagreement": np.array(self.audit.apart),
            "exchanges": np.array([0, *self.audit.kept]),
            "gini": np.array(self._ginis or [nan] * (self.clock + 1)),
        }

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`, which is empty unless the model records deals."""
        return self._history.columns(self.format_party_names)

    def _take_snapshot(self) -> dict[str, NDArray[Any]]:
        """Return the current columns of the frame `parties`."""
        rates = self.terms.rates(self.units) if self.rule.priced else np.full(self.network.n, nan)
        return {**self.build_shared_party_columns(), "wealth": self.wealth, "rate": rates}

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `parties`, for the first and the last step, or for every recorded step.

        If the model does not record parties, return only the current step.
        """
        snapshots = self._snapshots
        has_current_step = bool(snapshots) and snapshots[-1]["step"][0] == self.clock
        if not has_current_step:
            snapshots = [*snapshots, self._take_snapshot()]
        return {name: np.concatenate([snapshot[name] for snapshot in snapshots]) for name in snapshots[0]}
