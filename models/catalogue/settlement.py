"""Settlement: traders agree on a price, and servers settle their deals on a ledger that everybody can check.

Buyers and sellers sit on a network, and servers keep their accounts. Each period has five steps. First, traders claim
what they own, and prove it. Second, they find a price: they exchange signed bids, compute the price that clears all
bids, and average it with the prices of the others. Third, neighbours make deals at this price. Fourth, servers commit a
block with all payments and deliveries. Each deal is settled completely or not at all. Fifth, both parties of each deal
ask a server whether it was settled, and check the answer. Then traders get their endowments again, and the next period
begins.

Some traders and some servers can be traitors, which lie in each of these steps. Proofs with hashes and signatures limit
the effect of lying traders. A quorum of servers, which must agree on each block, limits that of lying servers. A rule
that ignores extreme prices protects the averaging. Each of these defences can be switched off, as can the averaging.

**Emergence.** The price, the deals and the losses result from the bids, the votes and the lies of all parties.
**Objectives.** Traders want to buy below their values, and to sell above their costs.
**Sensing.** A trader knows its own values or costs, hears all bids and prices, and can ask servers about the ledger.
"""

from collections.abc import Collection
from itertools import compress
from math import nan
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims
from ...agents.conducts._crashes import has_begun
from ...agents.conducts._several import claims_of, honoured_by, map_nodes_to_conducts
from ...agents.opinions.rules import Rule
from ...agents.settlement.evidence import Evidence
from ...agents.trader import Buyer, Seller
from ...core.columns import Column
from ..deals.assumptions import DealingAssumptions, declare_wider_rings
from ..deals.base import DealingModel
from ..deals.deal import Catch, Deal, Ending
from ..deals.frame import build_deal_columns, deal_outcomes
from ..declarations import AGREEMENT, Event, Feature, ResultRules, Theory
from ..market.supply_demand import Schedules, dues, equilibrium
from ..networks.built import build
from ..records import by_column
from ..seeds import Purpose
from ..settlement.book import Book, Broken
from ..settlement.clearing import Clearing
from ..settlement.committee import Committee
from ..settlement.endowments import Endowments
from ..settlement.forwarding import Forwarding
from ..settlement.judge import PROPERTIES, Account, judge
from ..settlement.lies import Check, Lies
from ..settlement.price_search import PriceSearch, ignored, tolerated
from ..settlement.scenario import SettlementScenario
from ..settlement.trading import Agreed, strike
from ..verdict import Judgement, Property
from .servers import Servers

__all__ = ["Settlement"]

Values = NDArray[np.float64]


class Settlement(DealingModel[SettlementScenario]):
    """A market whose deals are settled on a ledger.

    Attributes
    ----------
    network : Network
        The network of the traders.
    schedules : Schedules
        Supply and demand.
    endowments : Endowments
        What each trader owns, and what it is worth to the trader.
    search : PriceSearch
        The traders' search for a price.
    book : Book
        The accounts and the chain of blocks.
    committee : Committee
        The servers that commit blocks. `committee.servers` is the model in which they vote.
    lies : Lies
        The lies of the run, and the checks that caught them.

    Examples
    --------
    >>> model = Settlement(rng=1).run()
    >>> outcome = model.outcome()
    >>> round(outcome["price"], 2), outcome["efficiency"], outcome["stolen"], model.verdict.validity
    (2.0, 1.0, 0, <Status.HELD: 'held'>)
    """

    Scenario = SettlementScenario
    headlines = ("efficiency", "honest_gain", "price", "stolen")
    result_rules = ResultRules(
        events=(Event.counted_by("trades", "a deal"), AGREEMENT),
        kept_deals="trades",
        story_shares=("efficiency",),
        story_losses=("stolen",),
    )
    reported_assumptions = DealingAssumptions(
        choices=("rule", "quorum", "proofs", "protocol", "placement", "server_placement"),
        alternatives=declare_wider_rings(),
        default_sources={"faulty_servers": ("traitors", "servers", "n"), "rule.f": ("n",)},
    )
    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.OPINIONS, Feature.DEALS)
    theory: ClassVar[Collection[str]] = (Theory.FALSE_BIDS,)
    quantity = ("prices", "money")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_outcomes,
        "traitor_nodes": Column(
            "string",
            "1",
            "names of the lying traders, such as 'buyer 1', or their node ids on a network without names; empty "
            "without traitors",
        ),
        "price": Column.of_money("median of the traders' final prices", worse="neither"),
        "equilibrium_price": Column.of_money("price at which supply meets demand", worse="neither"),
        "price_bias": Column.of_money(
            "distance of the final price from the nearest price at which supply meets demand; negative if the price is "
            "too low",
            worse="neither",
        ),
        "price_range": Column.of_money(
            "highest minus lowest final price of the honest traders", worse="higher"
        ),
        "imbalance": Column(
            "int64",
            "units",
            "greatest difference between the demand and the supply of the honest traders, at the price of an honest "
            "trader in some period",
            worse="higher",
        ),
        "imbalance_bound": Column(
            "Int64",
            "units",
            "greatest possible `imbalance`, which is the number of units of the lying traders; missing if no theorem "
            "covers the run",
            worse="neither",
        ),
        "trades": Column("int64", "units", "settled deals, each about one unit", worse="neither"),
        "surplus": Column.of_value("gains of all traders together", worse="lower"),
        "efficiency": Column.of_number(
            "surplus as a share of the greatest possible surplus; missing if none is possible", worse="lower"
        ),
        "stolen": Column(
            "int64",
            "units",
            "units of goods that honest traders delivered without payment, or paid without delivery",
            worse="higher",
        ),
        "lies": Column(
            "int64",
            "lies",
            "number of lies that traders and servers told; a trader's false bids and prices count once in each period",
            worse="neither",
        ),
        "lies_caught": Column("int64", "lies", "number of lies that were caught", worse="neither"),
        **{
            f"caught_{check}": Column(
                "int64", "lies", f"number of lies that were caught by {how}", worse="neither"
            )
            for check, how in {
                Check.OWNERSHIP: "a proof of ownership",
                Check.COMPARISON: "neighbours that compared the prices that they heard",
                Check.PARTNER: "the other party of a deal",
                Check.QUORUM: "the votes of other servers",
                Check.LEDGER: "the ledger, which rejected a transfer",
                Check.RECEIPT: "a check of a server's receipt",
            }.items()
        },
        "convicted": Column.of_parties(
            "number of traders and servers that signed two statements that contradict each other",
            worse="neither",
        ),
        "missed_blocks": Column(
            "int64", "blocks", "blocks that the servers did not commit in time", worse="higher"
        ),
        "faulty": Column("int64", "servers", "number of servers that lie or fail", worse="neither"),
        "covered": Column.of_flag(
            "whether a proof guarantees that the servers' ledger is correct", worse="neither"
        ),
        "quotes": Column.of_messages(
            "bids, prices and hashes that traders sent to each other", worse="neither"
        ),
        "messages": Column.of_messages(
            "messages of servers, and questions of traders to servers with their answers", worse="neither"
        ),
        "hashes": Column("int64", "hashes", "hashes computed for blocks and proofs", worse="neither"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_money("highest minus lowest price of the honest traders"),
        "price": Column.of_money("median price of all traders"),
        "efficiency": Column.of_number(
            "surplus of the period as a share of the greatest possible surplus; missing at step 0, or if no surplus is "
            "possible"
        ),
        "stolen": Column("int64", "units", "units stolen from honest traders in the period"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_party_outcomes,
        "buys": Column.of_flag("true for a buyer, false for a seller"),
        "price": Column.of_money("price that the trader holds"),
        "goods": Column("int64", "units", "goods on the trader's account at the end of the period"),
        "money": Column.of_money("money on the trader's account at the end of the period"),
    }

    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "deals": deal_outcomes(Column.of_money("price of the unit")),
        "evidence": {
            "party": Column.of_integer(
                "position of the convicted trader or server, from 0; the servers follow the traders"
            ),
            "label": Column.of_text("name of the trader, or number of the server"),
            "kind": Column.of_text(
                "what the party signed twice: a bid, a block, or a transfer in some period"
            ),
            "number": Column.of_integer(
                "number that both statements have: unit of the bid, place of the block, or number of the transfer"
            ),
            "first": Column.of_text(
                "content of one statement: the price, the hash of the block, or all transfers of the deal"
            ),
            "second": Column.of_text("content of the other statement"),
            "first_signature": Column.of_text("signature of the one statement, in hexadecimal"),
            "second_signature": Column.of_text("signature of the other statement, in hexadecimal"),
        },
    }

    # A run --------------------------------------------------------------------------------------

    def setup(self) -> None:
        """Place the traders and the servers."""
        self._place_traders()
        self.deals = []
        self._luck = self.seed.stream(Purpose.CONDUCT)
        self._prepare_price_search()
        self._prepare_ledger()

        # These lists grow by one entry in each period.
        self._prices = [self.search.prices]
        self._gains_by_period = [np.zeros(self.network.n)]
        self._imbalances: list[int] = []

    def _place_traders(self) -> None:
        """Put the buyers and the sellers on the network, and give them their endowments."""
        scenario = self.scenario
        initial_rng = self.seed.stream(Purpose.INITIAL)
        self.schedules: Schedules = build(scenario.valuation, initial_rng)
        self.equilibrium = equilibrium(self.schedules)
        # The schedules number the traders, first the buyers and then the sellers. `traders[node]` is such a number.
        network, traders = scenario.seat(self.schedules, self.seed.stream(Purpose.NETWORK), initial_rng)
        self.place(network, roles=self.schedules.sides(traders))

        # The worths of a trader are the values of its units if it buys, and their costs if it sells.
        worths = (*self.schedules.values, *self.schedules.costs)
        buys = traders < self.schedules.buyers
        self.endowments = Endowments([worths[trader] for trader in traders.tolist()], buys, scenario.tick)
        self._dues_per_period = dues(self.schedules)[traders]  # each node's gain in the equilibrium
        self._sellers_by_buyer: dict[int, list[int]] = {}
        for buyer in np.flatnonzero(buys).tolist():
            neighbours = network.neighbours(buyer).tolist()
            self._sellers_by_buyer[buyer] = [node for node in neighbours if not buys[node]]

    def _prepare_price_search(self) -> None:
        """Prepare the forwarding of bids and the averaging of prices. Each trader starts at the mean of its worths."""
        scenario, network = self.scenario, self.network
        price_range = self.schedules.low, self.schedules.high
        all_liars = super().liars  # unlike `self.liars`, it includes those whose fault begins later
        forwarding = Forwarding(network, all_liars, self.conduct, price_range, self._luck, scenario.proofs)

        max_liars = tolerated(network.n)  # the greatest number below a third of the traders
        self._rule: Rule = scenario.rule.facing(max_liars)
        first_prices = np.array([float(np.mean(worths)) for worths in self.endowments.worths])
        self.search: PriceSearch = PriceSearch(
            self.endowments.buys, price_range, self._rule, forwarding, first_prices
        )

    def _prepare_ledger(self) -> None:
        """Create the accounts, the servers, and the clearing, which settles deals through these servers."""
        scenario = self.scenario
        # The keys in the book derive from this secret. The servers vote with other keys, so that a vote cannot pass
        # as the signature of a trader.
        secret = f"settlement {self.seed.number}/{self.seed.replicate}".encode()
        self.book = Book(self.endowments, secret, scenario.servers)
        servers = Servers(scenario.voting, rng=self.seed)
        self.committee = Committee(
            servers, scenario.quorum, scenario.patience, self.seed.stream(Purpose.CHANNEL)
        )
        self.lies = Lies()
        self.clearing = Clearing(
            self.book, self.committee, self.lies, scenario.proofs, self.liars.tolist(), self.catch
        )

    def advance(self) -> None:
        """Play a period."""
        self.book.open()
        balances_before = self.book.accounts.balances
        offered = self._claim_units()
        if self.clock == 1:  # traders bid only in the first period
            self.search.collect(self._make_bids(offered))
        # the higher ids in `evidence` belong to servers
        convicted_traders = [node for node in self.evidence if node < self.network.n]
        self.search.run(excluded=convicted_traders)

        self.clearing.traitors = frozenset(self.liars.tolist())  # more faults can have begun in the search
        self._prices.append(self.search.prices)
        truthful = np.setdiff1d(np.arange(self.network.n), self.liars)
        imbalance = self.endowments.imbalance(truthful, self.search.prices[truthful], self._tolerance)
        self._imbalances.append(imbalance)

        self._make_and_settle_deals(offered)
        goods_change, money_change = self.book.accounts.balances - balances_before
        self._gains_by_period.append(self.endowments.gains(goods_change, money_change))

        # Later periods have no bids to compare. Their false prices count as lies that no comparison has caught.
        if self.clock == 1:
            self._compare_bids()
        else:
            self.lies.note(Check.COMPARISON, caught=0, missed=len(self.search.misquoting))
        self.running = self.clock < self.scenario.periods

    def _compare_bids(self) -> None:
        """Catch the traitors that signed no bid, or two different bids for the same unit."""
        search = self.search
        silent = search.silent
        exposed = search.contradictions
        # A contradiction is a unit and its two prices. The two signed bids are the evidence against their author.
        signed_bids = (
            self.book.bid(node, unit, price) for node, (unit, *prices) in exposed.items() for price in prices
        )
        self.clearing.convict(signed_bids)
        for node in exposed:
            self.catch(node, Catch.COMPARISON)
        for node in silent:
            self.catch(node, Catch.SILENCE)
        unnoticed = search.liars - len(silent) - len(exposed)  # `search.liars` is a count
        self.lies.note(Check.COMPARISON, caught=len(exposed), missed=unnoticed)

    def _claim_units(self) -> list[tuple[float, ...]]:
        """Let traders claim what they own, and return the values or costs of the units that each may trade.

        A traitor that claims more units than it owns values each additional unit like its best one.
        """
        liars = self.liars
        owned = self.endowments.units
        claimed = owned.copy()
        if len(liars):
            truth = owned[liars].astype(float)
            # Like a seller, a liar gains from a high claim, for which the conduct gets a range up to twice the truth.
            # It never claims less than it owns, because it can simply leave units out of its bids.
            claims = Claims(truth, buys=np.zeros(len(liars), dtype=np.bool_), low=truth, high=2 * truth)
            claimed[liars] = np.ceil(np.maximum(claims_of(self.conduct, liars, claims), truth))

        overclaimers = np.flatnonzero(claimed > owned).tolist()
        if self.scenario.proofs:
            # a trader whose claim the proof does not confirm can trade only what it owns
            proven = self.book.proven(claimed, self.network.degrees)
            claimed = np.where(proven, claimed, owned)
            for node in overclaimers:
                self.catch(node, Catch.PROOF)
            self.lies.note(Check.OWNERSHIP, caught=len(overclaimers))
        else:
            for node in overclaimers:
                self.lies.believe(self.clock, (node,), "traders believed that it owns more than it has")
            self.lies.note(Check.OWNERSHIP, caught=0, missed=len(overclaimers))

        convicted = self.evidence
        offered: list[tuple[float, ...]] = []
        for node, (worths, count) in enumerate(zip(self.endowments.worths, claimed.tolist(), strict=True)):
            if node in convicted:  # it may no longer trade
                offered.append(())
                continue
            invented_units = count - len(worths)
            invented_worths = worths[:1] * invented_units  # the best unit comes first
            offered.append((*invented_worths, *worths[:count]))
        return offered

    def _make_bids(self, offered: list[tuple[float, ...]]) -> list[tuple[float, ...]]:
        """Return the bids of each trader: its true values or costs, or those that a liar claims.

        The false bids that a liar sends to single neighbours are added later, when the bids are forwarded.
        """
        bids = list(offered)
        liars = self.liars.tolist()
        truth = np.array([worth for node in liars for worth in offered[node]])
        if len(truth):
            # `truth` has an entry for each unit of each liar, and `owners` has the liar of each entry
            owners = np.repeat(liars, [len(offered[node]) for node in liars])
            low, high = (np.full(len(truth), end) for end in (self.schedules.low, self.schedules.high))
            claims = Claims(truth, self.endowments.buys[owners], low, high)
            claimed = np.clip(claims_of(self.conduct, owners, claims), low, high)
            for node in liars:
                bids[node] = tuple(claimed[owners == node].tolist())
        return bids

    def _make_and_settle_deals(self, offered: list[tuple[float, ...]]) -> None:
        """Let neighbours make deals, which traitors can break, and let the servers settle them."""
        # `strike` makes the deals. It counts money in ticks, which are the smallest amounts of money.
        tick = self.scenario.tick
        worths = [[worth / tick for worth in own_worths] for own_worths in offered]
        prices = (self.search.prices / tick).tolist()
        estranged_pairs = self.clearing.apart  # buyers and sellers that no longer deal with each other
        agreed = strike(self._sellers_by_buyer, worths, prices, estranged_pairs, error=self._tolerance / tick)

        # For the buyer and the seller of each deal, `honours` says whether it would honour the deal if it is a liar.
        deal_parties = np.array([(deal.buyer, deal.seller) for deal in agreed], dtype=np.intp).reshape(-1, 2)
        is_liar = (deal_parties[..., None] == self.liars).any(axis=-1)
        honours = honoured_by(
            self.conduct, deal_parties, self._luck.random(deal_parties.shape), is_liar
        ).tolist()
        unbroken: dict[int, Agreed] = {}  # the deals that nobody breaks, by their index in `self.deals`
        broken: list[Broken] = []  # the other deals, each with the parties that break it
        liars = set(self.liars.tolist())
        for deal, honoured in zip(agreed, honours, strict=True):
            parties = deal.buyer, deal.seller
            unwilling = [node for node, keeps in zip(parties, honoured, strict=True) if not keeps]
            breaking = [node for node in unwilling if node in liars]
            ending = Ending.BREACHED if breaking else Ending.UNSETTLED
            self.deals.append(Deal(parties, deal.price * tick, self.clock, ending))
            if not breaking:
                unbroken[len(self.deals) - 1] = deal
            else:
                broken.append((deal, breaking))
            for node in breaking:
                self.catch(node, Catch.SETTLEMENT)

        # An unbroken deal stays UNSETTLED unless the servers settle it.
        is_settled = self.clearing.settle(self.clock, [*unbroken.values()], broken)
        for index in compress(unbroken, is_settled):
            self.deals[index] = self.deals[index]._replace(ending=Ending.AGREED)

    # State and results --------------------------------------------------------------------------

    @property
    def liars(self) -> NDArray[np.intp]:
        """The nodes of the traitors whose fault has begun, ascending."""
        conducts = map_nodes_to_conducts(self.conduct, self.traitors)
        is_active = [has_begun(conduct, self.search.rounds) for conduct in conducts.values()]
        return self.traitors[is_active]

    @property
    def _tolerance(self) -> float:
        """Greatest error of a price with which a property still holds, in money."""
        return float(self.scenario.tolerance * (self.schedules.high - self.schedules.low))

    @property
    def _lying_units(self) -> int:
        """The number of units that the lying traders own."""
        return int(self.endowments.units[self.liars].sum())

    @property
    def _why_unbounded(self) -> str:
        """The reason why no theorem limits the imbalance; empty if one does."""
        liars = len(self.liars)
        ignored_prices = ignored(self._rule)
        if liars and not self.scenario.proofs:
            return "traders check no signatures and proofs"
        if liars > ignored_prices:
            rule = self.scenario.rule
            return f"{liars} traders lie, and rule={rule} ignores {ignored_prices} prices on each side"
        if not self.search.connected:
            return "the lying traders separate the honest ones"
        return ""

    @property
    def opinions(self) -> Values:
        """The price that each trader holds, (n,)."""
        return self._prices[-1].copy()

    @property
    def mean_quotes(self) -> Values:
        """The mean of the prices that each traitor last quoted, (n,); NaN means silence."""
        return self.search.stated

    @property
    def uncovered(self) -> str:  # type: ignore[override]
        """The reason why no proof guarantees that the servers' ledger is correct; empty if a proof does."""
        return self.committee.uncovered

    @property
    def evidence(self) -> dict[int, Evidence]:
        """The evidence against each convicted trader and server, by id. The ids of servers follow those of the traders.

        `accord.agents.settlement.evidence.convicted` checks it with `book.keys`, which can sign nothing.
        """
        return self.clearing.evidence

    def parties(self) -> None:
        """Create a `Buyer` or a `Seller` for each node."""
        for node, buys in enumerate(self.endowments.buys.tolist()):
            agent_class = Buyer if buys else Seller
            agent_class(self, node)

    def gains(self) -> Values:
        """Return the gain of each trader so far, (n,)."""
        gains: Values = np.sum(self._gains_by_period, axis=0)
        return gains

    def dues(self) -> Values:
        """Return the gain that each trader would have so far in competitive equilibrium, (n,)."""
        return self._dues_per_period * self.clock

    @property
    def price(self) -> float:
        """The median of the traders' prices."""
        return float(np.median(self._prices[-1]))

    def judge(self) -> list[Judgement]:
        clearing = self.clearing
        account = Account(
            prices=self._prices,
            honest=self.honest,
            equilibrium=self.equilibrium,
            tolerance=self._tolerance,
            running=self.running,
            settled=clearing.settled,
            repeated=clearing.repeated,
            lies=self.lies.told,
            imbalances=self._imbalances,
            lying_units=self._lying_units,
            unbounded=self._why_unbounded,
            # the next lists have the violations of conservation, uniqueness and atomicity
            created=clearing.created,
            doubled=clearing.doubled,
            halved=clearing.halved,
            undone=clearing.undone,
            believed=self.lies.believed,
            missing=clearing.missing,
            unguaranteed=self.committee.servers.unguaranteed,
        )
        return judge(account)

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        surplus = float(self.gains().sum())
        max_surplus = self.equilibrium.surplus * self.clock
        efficiency = surplus / max_surplus if max_surplus else nan
        price, lies, clearing = self.price, self.lies, self.clearing
        return {
            **self.shared(),
            "price": price,
            "equilibrium_price": self.equilibrium.price,
            "price_bias": price - float(np.clip(price, self.equilibrium.low, self.equilibrium.high)),
            "price_range": float(np.ptp(self._prices[-1][self.compared])),
            "imbalance": max(self._imbalances, default=0),
            "imbalance_bound": None if self._why_unbounded else self._lying_units,
            "trades": clearing.trades,
            "surplus": surplus,
            "efficiency": efficiency,
            "stolen": sum(clearing.stolen),
            "lies": lies.told,
            "lies_caught": lies.caught.total(),
            **{f"caught_{check}": lies.caught[check] for check in Check},
            "convicted": len(self.evidence),
            "missed_blocks": len(clearing.missing),
            "faulty": len(self.committee.servers.traitors),
            "covered": not self.uncovered,
            "quotes": self.search.sent,
            "messages": self.committee.messages + 2 * clearing.questions,  # each has an answer
            "hashes": self.book.hashes,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, price, efficiency and stolen units."""
        prices = np.array(self._prices)
        max_surplus = self.equilibrium.surplus
        surplus = np.sum(self._gains_by_period, axis=1)[1:]  # step 0 is not a period
        efficiency = surplus / max_surplus if max_surplus else np.full(len(surplus), nan)
        return {
            "step": np.arange(self.clock + 1),
            "disagreement": np.ptp(prices[:, self.compared], axis=1),
            "price": np.median(prices, axis=1),
            "efficiency": np.array([nan, *efficiency]),
            "stolen": np.array([0, *self.clearing.stolen]),
        }

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the shared columns, and each trader's side, price and balances."""
        goods, money = self.book.accounts.balances
        return {
            **self.build_shared_party_columns(),
            "buys": self.endowments.buys.copy(),
            "price": self.opinions,
            "goods": goods.copy(),
            # Accounts count money in ticks. Rounding removes the error of the product, as in 3 * 0.1.
            "money": np.round(money * self.scenario.tick, 12),
        }

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals` or `evidence`."""
        if frame == "deals":
            return build_deal_columns(self, self.deals, [deal.round for deal in self.deals])

        first_server = self.network.n
        declared = self.frame_outcomes[frame]
        rows = []
        for party, evidence in sorted(self.evidence.items()):
            label = self.label(party) if party < first_server else f"server {party - first_server}"
            row = {**evidence.row(), "label": label}
            rows.append([row[name] for name in declared])
        return by_column(rows, declared)
