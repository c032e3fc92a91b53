"""Price ledger: servers learn the prices of deals from their neighbours, by averaging, quorum voting or Merkle proofs.

Negotiators bargain over a few deals, and hand the prices to some servers, the witnesses. The other servers must learn
the prices from their neighbours in a network, and write them into their ledgers. Some servers are traitors, witnesses
included. The task is reliable dissemination: there is one true price, and the question is how far it spreads, and how
far a lie does. The `mechanism` decides what an honest server believes.

In the first round, each buyer bargains with its seller by alternating offers. Values are uniform between 60 and 100,
and costs between 10 and 50. The traitors begin to speak in the same round, and the honest servers in the next. A
message takes one round. The run ends when the ledgers no longer change.

**Emergence.** The true price and the lies spread from neighbour to neighbour, so the network decides which arrives.
**Objectives.** Negotiators want a good price. Honest servers follow the mechanism, and traitors follow their conduct.
**Sensing.** A server hears only its neighbours, and knows who the witnesses are. Traitors see all prices and ledgers.
**Names.** Reliable dissemination; averaging, quorum voting or Merkle proofs for a shared ledger.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from math import inf, nan
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts._several import Several, conducts_of
from ...agents.mechanisms import Entry
from ...agents.messages.keys import Keys
from ...core.errors import InputError
from ..agreement import AgreementModel, AnyScenario
from ..declarations import Feature
from ..networks.built import build
from ..networks.network import Network
from ..placements.given import Given
from ..price_ledger.agents import LedgerServer, LyingServer, PriceNegotiator
from ..price_ledger.audit import Audit
from ..price_ledger.judge import PROPERTIES, Account, judge
from ..price_ledger.post import Post
from ..price_ledger.rest import Rest
from ..price_ledger.scenario import PriceLedgerScenario
from ..records import TRAITOR_NODES, Column, by_step
from ..seeds import Purpose
from ..verdict import Judgement, Property

__all__ = ["PriceLedger"]

_ENTRIES = "of the entries of the honest servers that are not witnesses"
_MEASURES = {
    "true_share": Column("float64", "1", f"share {_ENTRIES} that are within the tolerance of the true price"),
    "false_share": Column("float64", "1", f"share {_ENTRIES} that have a false price"),
    "missing_share": Column("float64", "1", f"share {_ENTRIES} that have no price"),
    "price_error": Column(
        "float64",
        "value",
        f"mean absolute error {_ENTRIES}, in money; missing if they have recorded no price",
    ),
}


class PriceLedger(AgreementModel[PriceLedgerScenario]):
    """Negotiators, servers and traitors that try to get the prices of deals into all ledgers.

    Attributes
    ----------
    network : Network
        The network of the servers. The negotiators are not part of it, and have the nodes after its last one.
    witness_nodes : frozenset of int
    traitors : (k,) array
        The traitors' nodes, ascending.
    negotiators, servers : list
        The agents. `servers` includes the traitors, and is in the order of the nodes.
    prices : list of float
        The true price of each deal. It is empty before the first step, and a failed negotiation adds no price.
    audit : Audit
        The ledgers of the servers that must learn the prices, at the end of the latest round.

    Examples
    --------
    >>> for mechanism in ("averaging", "quorum", "merkle"):
    ...     outcome = PriceLedger(mechanism=mechanism, traitors=6, rng=1).run().outcome()
    ...     print(mechanism, round(outcome["true_share"], 2), round(outcome["false_share"], 2))
    averaging 0.0 1.0
    quorum 0.6 0.2
    merkle 1.0 0.0
    """

    Scenario: ClassVar[type[AnyScenario]] = PriceLedgerScenario
    headlines = ("true_share", "false_share", "missing_share")
    has: ClassVar[Collection[str]] = (Feature.NETWORK,)
    quantity = ("prices", "value")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    witness_column = "affected"
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column("int64", "parties", "number of servers, including the traitors"),
        "edges": Column("int64", "edges", "number of links in the network"),
        "witnesses": Column("int64", "parties", "number of witnesses"),
        "traitor_witnesses": Column("int64", "parties", "number of witnesses that are traitors"),
        "traitor_nodes": TRAITOR_NODES,
        "deals": Column("int64", "deals", "number of negotiations that ended with a deal"),
        "price": Column("float64", "value", "mean price of the deals; missing without a deal"),
        **_MEASURES,
        "messages": Column(
            "int64", "messages", "messages of honest servers, each with one price for one neighbour"
        ),
        "rounds": Column("int64", "rounds", "last round in which a server recorded or revised a price"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        **_MEASURES,
        "disagreement": Column(
            "float64", "value", "greatest difference between two honest entries for one deal"
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column("int64", "1", "node id of the agent"),
        "label": Column("str", "1", "name of the agent"),
        "role": Column("str", "1", "server, traitor, buyer or seller"),
        "witness": Column("bool", "1", "whether the agent is a witness"),
        "true_entries": Column(
            "int64", "deals", "true prices in the ledger of an honest server; 0 for other agents"
        ),
        "false_entries": Column("int64", "deals", "false prices in the ledger of an honest server"),
    }

    # The run ------------------------------------------------------------------------------------

    def setup(self) -> None:
        """Build the network, choose the witnesses and the traitors, and create the agents."""
        scenario = self.scenario
        self.network: Network = build(scenario.topology, self.seed.stream(Purpose.NETWORK))
        scenario.check_fit(self.network)
        self.witness_nodes = frozenset(
            scenario.draw_witnesses(self.network, self.seed.stream(Purpose.PARTNERS))
        )
        self.traitors = self._placed_traitors()
        self.first_honest_round = 2 if scenario.head_start else 1
        self.secret = self.seed.stream(Purpose.COIN).bytes(16)
        self.luck = self.seed.stream(Purpose.CONDUCT)
        self.prices: list[float] = []
        self.post = Post(self.network, 0)
        self._has_turn = self._is_at_rest = False
        agents = list(self.agents)
        self.negotiators = [agent for agent in agents if isinstance(agent, PriceNegotiator)]
        self.servers = [agent for agent in agents if isinstance(agent, LedgerServer | LyingServer)]
        self._honest = [server for server in self.servers if isinstance(server, LedgerServer)]
        self._liars = [server for server in self.servers if isinstance(server, LyingServer)]
        self._rest = Rest(scenario.mechanism.converges, [liar.lies for liar in self._liars])
        # the traitors of a control run follow the mechanism, but still do not count
        excluded = self.witness_nodes.union(self.traitors.tolist())
        self._learners = [server for server in self._honest if server.node not in excluded]
        self.audit = self._audit()
        self._measures = [self.audit.measures()]

    def parties(self) -> None:
        """Create a server or a traitor on each node, and then a buyer and a seller for each deal."""
        scenario, conduct = self.scenario, self.scenario.conduct
        if isinstance(conduct, Several):
            conduct = conduct.seated(self.network.node_labels, ())
        lying = {node: own for node, own in conducts_of(conduct, self.traitors).items() if own.lies}
        signers = defaultdict(list)  # traitors with the same conduct share one object, and their keys
        for node in sorted(self.witness_nodes.intersection(lying)):
            signers[id(lying[node])].append(node)
        for node in range(self.network.n):
            if node in lying:
                LyingServer(self, node, lying[node], signers[id(lying[node])])
            else:
                LedgerServer(self, node)
        limits = self.seed.stream(Purpose.DATA).uniform((60, 10), (100, 50), (scenario.pairs, 2)).tolist()
        for pair, (value, cost) in enumerate(limits):
            node = self.network.n + 2 * pair
            seller = PriceNegotiator(self, node, cost, scenario.seller_bluff)
            PriceNegotiator(self, node + 1, value, scenario.buyer_bluff, seller)

    def advance(self) -> None:
        """Let the agents act for one round, deliver their messages, and compare the ledgers with the true prices."""
        self._has_turn = True
        if self.clock == 1:
            for negotiator in self.negotiators:
                negotiator.step()
            self._open_ledgers()
        sent = self.post.broadcasts
        self._knowledge: tuple[NDArray[np.float64], ...] | None = None
        for server in self.servers if self.clock >= self.first_honest_round else self._liars:
            server.step()
        self.post.deliver()
        self._has_turn = False
        self._take_stock(has_spoken=self.post.broadcasts > sent)

    def _open_ledgers(self) -> None:
        """Give the prices to the witnesses, and an empty entry for each deal to all other honest servers."""
        self.post = Post(self.network, len(self.prices))
        self._commitment = self.scenario.mechanism.commit(tuple(self.prices)) if self.prices else None
        errors = self.seed.stream(Purpose.INITIAL).uniform(-1, 1, (len(self.prices), self.network.n)).T
        self.guesses = np.array(self.prices) * (1 + self.scenario.guess_error * errors)
        for server in self._honest:
            server.entries = [self.new_entry(server.node, deal) for deal in range(len(self.prices))]
        self.audit = self._audit()

    def new_entry(self, node: int, deal: int) -> Entry:
        """Return what a server knows about a deal before it has heard anything."""
        is_witness = node in self.witness_nodes
        return Entry(
            node=node,
            deal=deal,
            price=self.prices[deal] if is_witness else None,
            guess=float(self.guesses[node, deal]),
            witnesses=self.witness_nodes,
            keys=Keys((node,), self.secret),
            commitment=self._commitment,
            book=tuple(self.prices) if is_witness else (),
        )

    def _take_stock(self, *, has_spoken: bool) -> None:
        """Record the state of the ledgers, and end the run if they will not change any more."""
        before, self.audit = self.audit, self._audit()
        self._measures.append(self.audit.measures())
        is_quiet = self._rest.is_reached(self.clock, before, self.audit, has_spoken=has_spoken)
        self._is_at_rest = not self.prices or (is_quiet and self.clock > self.first_honest_round)
        self.running = not self._is_at_rest

    def _audit(self) -> Audit:
        recorded = [entry.price for server in self._learners for entry in server.entries]
        return Audit(
            learners=[server.node for server in self._learners],
            recorded=np.array(recorded, dtype=float).reshape(len(self._learners), len(self.prices)),
            prices=np.array(self.prices),
            tolerance=self.scenario.relative_tolerance,
            has_honest_witness=not self.witness_nodes.issubset(self.traitors.tolist()),
        )

    def _placed_traitors(self) -> NDArray[np.intp]:
        """Return the traitors' nodes. Of several candidates, choose the one that leaves the fewest true entries."""
        scenario = self.scenario
        if not scenario.traitors:
            return np.empty(0, dtype=np.intp)

        def harmlessness(nodes: NDArray[np.intp]) -> tuple[float, float]:
            given = scenario.but(placement=Given.at(nodes.tolist(), self.network))
            true, false, *_ = type(self)(given, rng=self.seed).run().audit.measures()
            return (inf, 0) if np.isnan(true) else (true, -false)

        luck = self.seed.stream(Purpose.PLACEMENT)
        candidates = scenario.placement.candidates(self.network, scenario.traitors, luck)
        return np.sort(candidates[0] if len(candidates) == 1 else min(candidates, key=harmlessness))

    # What agents ask ----------------------------------------------------------------------------

    def check_turn(self) -> None:
        """Raise InputError if an agent is told to act outside a round, because it would then act twice."""
        if not self._has_turn:
            raise InputError(
                f"the agents of {type(self).__name__} act together, once in each round; call model.step(), and step "
                "only agents of your own"
            )

    def known_to_traitors(self) -> tuple[NDArray[np.float64], ...]:
        """Return the latest opinion of each server on each deal, and the honest minimum, maximum and mean.

        A server without an entry holds its guess.
        """
        if self._knowledge is None:
            opinions = self.guesses.copy()
            opinions[list(self.witness_nodes)] = self.prices
            learners, recorded = self.audit.learners, self.audit.recorded
            opinions[learners] = np.where(np.isnan(recorded), opinions[learners], recorded)
            honest = np.delete(opinions, self.traitors, axis=0)
            self._knowledge = opinions, honest.min(axis=0), honest.max(axis=0), honest.mean(axis=0)
        return self._knowledge

    def ledger(self, node: int) -> tuple[float | None, ...]:
        """Return the price that an agent has recorded for each deal, or None. Only honest servers keep a ledger."""
        return tuple(entry.price for entry in getattr(self.party(node), "entries", ()))

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The price of the first deal in the ledger of each agent; NaN if it has none."""
        agents = range(len(self.servers) + len(self.negotiators))
        return np.array([next(iter(self.ledger(node)), None) for node in agents], dtype=float)

    def neighbours(self, node: int) -> Sequence[int]:
        """Return the neighbours of a server. Negotiators have none."""
        return super().neighbours(node) if node < self.network.n else ()

    def label(self, node: int) -> str:
        """Return the name of a server, or a name such as "buyer 0"."""
        pair, is_buyer = divmod(node - self.network.n, 2)
        return super().label(node) if pair < 0 else f"{'buyer' if is_buyer else 'seller'} {pair}"

    def holding(self, node: int) -> str:
        """Return the ledger of a server, the conduct of a traitor, or the price of a negotiator's deal."""
        agent = self.party(node)
        if isinstance(agent, LyingServer):
            return str(agent.lies.conduct)
        if isinstance(agent, PriceNegotiator):
            return f"{agent.sale.price:.4g}" if agent.sale else "no deal"
        return (
            ", ".join("-" if price is None else f"{price:.4g}" for price in self.ledger(node)) or "no entries"
        )

    # Results ------------------------------------------------------------------------------------

    def judge(self) -> list[Judgement]:
        is_binding = self._is_at_rest or (bool(self.prices) and not self.scenario.mechanism.converges)
        return judge(
            Account(
                audit=self.audit, step=self._rest.last_change, is_over=self._is_at_rest, is_binding=is_binding
            )
        )

    def outcome(self) -> dict[str, Any]:
        return {
            "nodes": self.network.n,
            "edges": self.network.m,
            "witnesses": len(self.witness_nodes),
            "traitor_witnesses": len(self.witness_nodes.intersection(self.traitors.tolist())),
            "traitor_nodes": self.names_of(self.traitors.tolist()),
            "deals": len(self.prices),
            "price": sum(self.prices) / len(self.prices) if self.prices else nan,
            **dict(zip(_MEASURES, self._measures[-1], strict=False)),
            "messages": self.post.broadcasts,
            "rounds": self._rest.last_change,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the shares, the error and the disagreement after each round."""
        return by_step(self._measures, PriceLedger.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the role of each agent, and the numbers of true and false prices in its ledger."""
        servers, agents = self.network.n, self.network.n + 2 * self.scenario.pairs
        roles = np.array(["server"] * servers + ["seller", "buyer"] * self.scenario.pairs, dtype=object)
        roles[self.traitors] = "traitor"
        true, false = np.zeros((2, agents), dtype=np.int64)
        true[list(self.witness_nodes.difference(self.traitors.tolist()))] = len(self.prices)
        true[self.audit.learners] = self.audit.is_true.sum(axis=1)
        false[self.audit.learners] = self.audit.is_false.sum(axis=1)
        return {
            **self.identities(agents),
            "role": roles,
            "witness": np.isin(np.arange(agents), list(self.witness_nodes)),
            "true_entries": true,
            "false_entries": false,
        }
