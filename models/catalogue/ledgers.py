"""Ledgers: six kinds of ledgers on the same network, to compare how they scale.

All nodes of the network replicate a ledger. Each block contains the same number of transactions. One step is one block,
or one block in each shard:

- **Proof of work**: miners extend the longest chain (model `chain`). A transaction is final after six blocks.
- **Snowball**: the nodes ask random samples of each other until they accept a block (model `sampling`), with k = 20,
  alpha = 14 and beta = 20. With fewer than 40 nodes, k is half of their number, and alpha is 70 % of k.
- **Shards**: the nodes form shards of equal size (model `shards`), which use PBFT. A transaction between two shards
  becomes final in one after the other.
- **PBFT, HotStuff, Raft**: all nodes vote on each block.

Each node handles one message at a time. Voting nodes start a block when the client has the answer about the last one.
Without faults, all nodes do the same in each phase of a vote, and the model computes the times of all messages of a
phase at once. The results equal those of the model `servers` only on a complete network, and only as long as its
timers do not expire.

Some nodes can lie. They do not change the performance, but the run says whether they could replace final transactions
(safety) or stop the ledger (liveness). For proof of work, they try once to spend money twice, and the run also reports
how often this would succeed without delays. For Snowball, they balance the votes. The run tests this with two equally
popular blocks, and with a single block that all honest nodes prefer. For shards, the run draws one assignment of the
nodes. For the others, the proven bounds answer the question.

On a sparse network, liars also take the nodes at which they divide the honest nodes most, and forward only the messages
that suit them. They cannot change messages, which are signed. A vote then needs a connected group with a quorum, and
Snowball needs one that gets enough answers. Miners that are cut off build their own chain, which the liars can replace.

**Emergence.** The network, the number of nodes and the protocol determine the speed of the ledger.
**Objectives.** Honest nodes follow the protocol. Liars try to break it.
**Sensing.** A node knows only the messages that it received.

**Names.** Blockchain scalability.
"""

from math import ceil, nan
from typing import Annotated, Any, ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat, model_validator

from ...core.columns import Column, Duration
from ...core.errors import InputError
from ..agreement import AgreementModel
from ..chains.cuts import worst_cut
from ..chains.lags import distances
from ..chains.ledger_attacks import CONFIRMATIONS, LedgerAttacks
from ..chains.votes import PROTOCOLS, Votes
from ..declarations import Assumptions, Feature, ResultRules, Theory
from ..networks.built import build_undirected_network, count_nodes_and_edges
from ..networks.topologies import Topology, topologies
from ..parties.numbering import declare_shuffling
from ..records import rows_to_step_columns
from ..scenario import Scenario, Traitors
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status
from .chain import Chain, ChainScenario
from .sampling import Sampling

__all__ = ["Ledgers"]

_MAX_SAMPLE_SIZE = 20  # the number of nodes that a node asks in Snowball
_QUORUM_SHARE = 0.7  # the share of their answers that must be equal
_ROUNDING = 1e-9  # 29 % of 100 nodes are 29 nodes, although 0.29 * 100 is less than 29
_MAX_SNOWBALL_ROUNDS = 300  # after so many rounds, liars have stopped Snowball


class LedgersScenario(Scenario):
    """Parameters of `Ledgers`."""

    ledger: Literal["proof-of-work", "snowball", "shards", "pbft", "hotstuff", "raft"] = Field(
        "pbft", description="kind of ledger"
    )
    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=16)", "network of the nodes; a message needs one round for each link"
    )
    service: float = Field(
        0.01,
        ge=0,
        le=1e6,
        description="time that a node needs for each message",
        json_schema_extra={"unit": "rounds"},
    )
    block: int = Field(100, ge=1, le=1_000_000_000, description="number of transactions in a block")
    interval: float = Field(
        20.0,
        gt=0,
        le=1e9,
        description="mean time between two blocks with proof of work",
        json_schema_extra={"unit": "rounds"},
    )
    shard_size: int = Field(50, ge=4, description="smallest number of nodes in a shard")
    liars: NonNegativeFloat = Field(
        0.1, description="share of the nodes that lie, less than one half; their number is rounded down"
    )
    max_steps: int = Field(20, ge=1, le=10_000_000, description="number of blocks")

    ignores_weights: ClassVar[bool] = True
    keeps_directions: ClassVar[bool] = False
    of_traitors: ClassVar[tuple[str, ...]] = ("liars", "ledger", "network")

    def traitors_by_kind(self) -> list[Traitors]:
        ways = {
            "proof-of-work": "a double spend against proof of work",
            "snowball": "balanced votes against Snowball",
        }
        conduct = ways.get(self.ledger, "the most harmful votes")
        nodes, edges = count_nodes_and_edges(self.network)  # 0 if only a draw can tell
        if not nodes or 2 * edges < nodes * (nodes - 1):
            conduct += " and withheld messages"
        has_liars = self.liars_among(int(nodes)) > 0 if nodes else self.liars > 0
        return [Traitors("liar", conduct)] if has_liars else []

    @model_validator(mode="after")
    def _fits(self) -> LedgersScenario:
        """Check the share of liars, and the number of nodes if it is known."""
        if self.liars >= 0.5:
            raise InputError(
                f"liars={self.liars:g}: no ledger is safe if half of the nodes or more lie", "use liars < 0.5"
            )
        size = self.network.size
        if size is not None and not self.network.is_random:
            self._check_node_count(int(size[0]))
        return self

    def liars_among(self, nodes: int) -> int:
        """Return the number of liars."""
        return int(self.liars * nodes + _ROUNDING)

    def _check_node_count(self, nodes: int) -> None:
        """Check that there are enough nodes for a vote with a liar."""
        if nodes < 4:
            raise InputError(
                f"network={self.network} has {nodes} nodes, but votes need at least 4 to tolerate a liar",
                "use a larger network",
                setting="network",
            )


def _describe_first_node(scenario: LedgersScenario) -> str:
    """Return the role of node 0. This model has no elections, so node 0 also leads in Raft."""
    return "the first node leads" if scenario.ledger in ("pbft", "hotstuff", "raft") else ""


class _LedgerRules(ResultRules):
    def choose_short_headlines(self, names: tuple[str, ...]) -> tuple[str, ...]:
        """Keep the two properties of a ledger, which come last."""
        return names if names[-2:] == ("safe", "live") else super().choose_short_headlines(names)


class Ledgers(AgreementModel[LedgersScenario]):
    """A ledger of one of six kinds, on any network.

    Attributes
    ----------
    network : Network
        The nodes of the ledger.
    traitors : (k,) array
        The nodes that lie: those that divide the others most, or else the first ones.

    Examples
    --------
    >>> [Ledgers(ledger=kind, service=0).run().outcome()["latency"] for kind in ("raft", "pbft", "hotstuff")]
    [4.0, 5.0, 9.0]
    """

    Scenario = LedgersScenario
    headlines = ("throughput", "latency", "attack_success")
    result_rules = _LedgerRules()
    reported_assumptions = Assumptions(
        choices=("ledger",),
        alternatives=(declare_shuffling(_describe_first_node),),
        numbered_role=_describe_first_node,
    )
    has: ClassVar[tuple[str, ...]] = (Feature.NETWORK,)
    theory: ClassVar[tuple[str, ...]] = (Theory.SCALING,)
    quantity = ("known blocks", "blocks")
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "liars cannot replace final transactions",
            "some nodes lie",
            "liars can replace final transactions",
            violation="the liars could replace a final transaction",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "without liars, every final transaction stays final; only proof of work can violate this, through delays",
            "no node lies, or delays have undone a final block",
            violation="a final transaction disappeared",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "liars cannot stop the ledger",
            "some nodes lie",
            "liars can stop the ledger",
            violation="the liars could stop the ledger",
            success="the ledger still worked, in spite of its liars",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("number of nodes"),
        "traitors": Column.of_parties("number of liars"),
        "throughput": Column("float64", "transactions / round", "transactions that became final per round"),
        "latency": Column.of_rounds(
            "mean time from the request until a transaction is final; missing if none is", duration=Duration()
        ),
        "stale": Column.of_number(
            "share of blocks that became stale; 0 for all ledgers except proof of work"
        ),
        "messages": Column(
            "float64", "messages", "mean number of messages for each transaction", is_count=True
        ),
        "tied_latency": Column.of_rounds(
            "time until a transaction is final if half of the nodes first prefer a conflicting one; `latency` if the "
            "ledger orders blocks before the nodes vote on them; missing if there is no decision"
        ),
        "safe": Column.of_flag("whether liars did not replace final transactions in this run"),
        "attack_success": Column.of_number(
            "probability that liars replace a final transaction; for proof of work, it is computed without the delays, "
            "and is 1 if the liars divide the network; for other ledgers, it is 0 or 1, as in `safe`"
        ),
        "live": Column.of_flag(
            "whether liars in the worst placement found cannot stop the ledger, even if half of the nodes first prefer "
            "another block"
        ),
        "untied_live": Column.of_flag(
            "whether liars cannot stop the ledger if all honest nodes prefer the same block"
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "blocks", "blocks that are not in the longest chain, so far"),
        "time": Column.of_rounds("time of the block"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the node"),
        "label": Column.of_text("name of the node"),
        "role": Column.of_text("negotiator or traitor"),
        "shard": Column.of_integer("number of the node's shard; 0 without shards"),
    }

    def setup(self) -> None:
        """Prepare the ledger, and find out what the liars can do."""
        scenario = self.scenario
        self.network = build_undirected_network(scenario.network, self.seed.stream(Purpose.NETWORK))
        n = self.network.n
        scenario._check_node_count(n)
        self._shards = max(n // scenario.shard_size, 1) if scenario.ledger == "shards" else 1
        self.places = self.seed.stream(Purpose.PLACEMENT).permutation(np.arange(n) % self._shards)
        self._steps = [(0.0, 0.0)]
        self._messages = 0.0

        self._lags = distances(self.network)
        if not np.isfinite(self._lags).all():
            raise InputError(f"network={scenario.network} is not connected", "use a connected network")
        cut = worst_cut(self.network, scenario.liars_among(n))
        self.traitors: NDArray[np.intp] = np.array(cut.liars, dtype=np.intp)

        self._votes = [Votes(lags, scenario.service) for lags in self._split_lags_by_shard()]
        self._clocks = np.zeros(self._shards)
        if scenario.ledger == "proof-of-work":
            self._chain = Chain(
                network=scenario.network,  # the same network, because the seed is the same
                delay=1 + scenario.service,
                interval=scenario.interval,
                max_steps=scenario.max_steps,
                rng=self.seed,
            )
            self._height = 0  # of the longest chain

        self._attacks = LedgerAttacks(
            ledger=scenario.ledger,
            network=self.network,
            cut=cut,
            shards=self.places,
            quorums=[votes.quorum for votes in self._votes],
            run_snowball=self._run_snowball,
            try_double_spend=self._try_double_spend,
        )
        self.safe = self._attacks.safe
        self.live = self._attacks.live
        self.untied_live = self._attacks.untied_live

        self._tied_rounds = nan
        if scenario.ledger == "snowball":
            tied = self._run_snowball(0, split=0.5)
            if tied.verdict.termination == Status.HELD:
                self._tied_rounds = self._measure_duration(tied)

    def _split_lags_by_shard(self) -> list[NDArray[np.float64]]:
        """Return the distances between the nodes of each shard."""
        if self._shards == 1:
            return [self._lags]
        members = [np.flatnonzero(self.places == shard) for shard in range(self._shards)]
        return [self._lags[np.ix_(nodes, nodes)] for nodes in members]

    @property
    def attack_success(self) -> float:
        """The probability that liars replace a final transaction."""
        return self._attacks.success_probability

    def _try_double_spend(self) -> bool:
        """Simulate one attack on proof of work, and return whether the liars spent their money twice."""
        scenario = self.scenario
        settings = ChainScenario(
            network=scenario.network,
            attack="double-spend",
            share=len(self.traitors) / self.network.n,
            confirmations=CONFIRMATIONS,
            delay=1 + scenario.service,
            interval=scenario.interval,
        )
        # a model that gets its scenario does not warn of cuts, which `LedgerAttacks` adds
        attack = Chain(settings, rng=self.seed).run()
        return bool(attack.outcome()["double_spent"])

    def _run_snowball(self, liars: int, split: float, lie: str = "balance") -> Sampling:
        """Return a decision by Snowball. `split` is the share of honest nodes that first prefer one of two blocks."""
        k = min(_MAX_SAMPLE_SIZE, self.network.n // 2)
        return Sampling(
            voters=self.network.n,
            k=k,
            alpha=ceil(_QUORUM_SHARE * k),
            split=split,
            traitors=liars,
            lie=lie,
            max_steps=_MAX_SNOWBALL_ROUNDS,
            rng=self.seed,
        ).run()

    def _measure_duration(self, decision: Sampling) -> float:
        """Return the time of a decision by Snowball. In each round, a node handles k questions and k answers."""
        asked = 2 * decision.scenario.k * self.scenario.service
        return float(decision.clock * (2 * self._lags.max() + asked))

    def advance(self) -> None:
        """Add a block to the ledger, or to the ledger of each shard."""
        scenario = self.scenario
        if scenario.ledger == "proof-of-work":
            self._chain.step()
            blocks, last = self._chain.blocks, self._chain.clock
            self._height = max(self._height, int(blocks.heights[last]))
            self._messages += self.network.n - 1  # each node receives each block once
            self._steps.append((float(last - self._height), float(blocks.found[last])))
        elif scenario.ledger == "snowball":
            decision = self._run_snowball(0, split=1)
            self._messages += decision.outcome()["messages"]
            self._steps.append((0.0, self._steps[-1][1] + self._measure_duration(decision)))
        else:
            enter = PROTOCOLS["pbft" if scenario.ledger == "shards" else scenario.ledger]
            self._clocks = np.array(
                [enter(votes, time) for votes, time in zip(self._votes, self._clocks.tolist(), strict=True)]
            )
            self._steps.append((0.0, float(self._clocks.mean())))
        self.running = self.clock < scenario.max_steps

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The number of blocks in the longest chain that each node knows, (n,)."""
        return np.full(self.network.n, self.clock - self._steps[-1][0])

    def judge(self) -> list[Judgement]:
        agreement, validity, termination = self._attacks.judge_properties(self.clock)
        if self.scenario.ledger == "proof-of-work":
            # this chain has no liars, but delays can undo its final blocks
            finality = self._chain.verdict["agreement"]
            if finality.status is Status.VIOLATED or not len(self.traitors):
                validity = finality
        return [agreement, validity, termination]

    # Columns ------------------------------------------------------------------------------------

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headlines, followed by `safe` and `live` if there are liars."""
        if "traitors" in runs.columns and runs["traitors"].any():
            return tuple(dict.fromkeys([*cls.headlines, "safe", "live"]))
        return cls.headlines

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the property that liars break more often, because the throughput ignores their attacks."""
        failures = runs.filter(["safe", "live"]).eq(False).sum()
        return str(failures.idxmax()) if failures.any() else None

    def outcome(self) -> dict[str, Any]:
        scenario = self.scenario
        stale, duration = self._steps[-1]
        blocks = self.clock - stale
        # a transaction between two random accounts belongs to this many shards, on average
        parts = 2 - 1 / self._shards
        depth = CONFIRMATIONS if scenario.ledger == "proof-of-work" else parts
        messages = self._messages + sum(votes.messages for votes in self._votes)
        transactions = blocks * self._shards / parts * scenario.block
        latency = depth * duration / blocks if blocks else nan

        return {
            "nodes": self.network.n,
            "traitors": len(self.traitors),
            "throughput": transactions / duration if duration else 0.0,
            "latency": latency,
            "stale": stale / self.clock if self.clock else 0.0,
            "messages": messages / transactions if blocks else 0.0,
            "tied_latency": self._tied_rounds if scenario.ledger == "snowball" else latency,
            "safe": self.safe,
            "attack_success": self.attack_success,
            "live": self.live,
            "untied_live": self.untied_live,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and time."""
        return rows_to_step_columns(self._steps, Ledgers.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the shard of each node, at the current step."""
        return {**self.build_identity_columns(self.network.n, self.traitors), "shard": self.places.copy()}
