"""Shards: the nodes of a ledger form small groups, each of which processes a part of the transactions.

In each epoch, which is one step, the nodes are assigned to shards at random. Each shard replicates its part of the
ledger with a protocol that tolerates f = (m - 1) // 3 liars among m nodes, such as PBFT. More shards process more
transactions at the same time, but each shard is smaller, and by chance it can have more liars than it tolerates. These
liars can then spend money twice.

A transaction moves money between two random accounts. If they belong to different shards, both shards must process it.
Each of them counts it as half a transaction, even if the other shard is unsafe. All shards always have enough
transactions to work on.

**Emergence.** The number of shards determines the throughput and the risk together.
**Objectives.** Nodes pursue no goal. Liars break the rules of a shard as soon as it has too many of them.
**Sensing.** Nodes know the assignment to shards, but not who lies.
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ...agents.negotiator import Negotiator
from ...agents.traitor import Traitor
from ...core.columns import Column
from ...core.errors import InputError
from ..agreement import AgreementModel
from ..declarations import Assumptions, Feature, ResultRules, Theory
from ..limits import PARTIES, Sizes
from ..networks.built import check_enough_honest_parties
from ..records import rows_to_step_columns
from ..scenario import Scenario, Traitors
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["Shards"]


class ShardsScenario(Scenario):
    """Parameters of `Shards`."""

    nodes: int = Field(1000, ge=2, le=10_000_000, description="number of nodes")
    shards: int = Field(10, ge=1, description="number of shards, whose sizes differ by at most 1")
    traitors: int = Field(0, ge=0, description="number of nodes that lie")
    capacity: int = Field(
        100, ge=1, le=1_000_000, description="number of transactions that a shard can process in an epoch"
    )
    max_steps: int = Field(100, ge=1, le=10_000_000, description="number of epochs")

    def traitors_by_kind(self) -> list[Traitors]:
        conduct = "a double spend in each shard that has too many of them"
        return [Traitors("traitor", conduct)] if self.traitors else []

    def limited_sizes(self) -> Sizes:
        return {PARTIES: self.nodes}

    @model_validator(mode="after")
    def _fits(self) -> ShardsScenario:
        """Check that no shard is empty."""
        check_enough_honest_parties(self.traitors, f"nodes={self.nodes}", self.nodes, honest=1)
        if self.shards > self.nodes:
            raise InputError(
                f"shards={self.shards}: some shards would be empty, because there are only {self.nodes} nodes",
                f"use shards <= {self.nodes}, or more nodes",
                setting="shards",
            )
        return self


class Shards(AgreementModel[ShardsScenario]):
    """A ledger whose nodes are divided into shards.

    Attributes
    ----------
    sizes : (s,) array
        The number of nodes in each shard.
    tolerated : (s,) array
        The number of liars that each shard tolerates.
    traitors : (t,) array
        The nodes that lie.
    places : (n,) array
        The current shard of each node.

    References
    ----------
    .. [1] L. Luu, V. Narayanan, C. Zheng, K. Baweja, S. Gilbert, P. Saxena, "A secure sharding protocol for open
           blockchains", ACM Conference on Computer and Communications Security (2016) 17-30.

    Examples
    --------
    >>> safe, risky = (Shards(shards=shards, traitors=200, rng=1).run() for shards in (5, 50))
    >>> safe.outcome()["any_unsafe"], risky.outcome()["any_unsafe"]
    (0.0, 0.99)
    """

    Scenario = ShardsScenario
    party_nouns = ("node", "nodes")
    headlines = ("any_unsafe", "throughput")
    result_rules = ResultRules(has_planned_length=True)
    reported_assumptions = Assumptions(choices=("nodes", "shards"))
    has: ClassVar[tuple[str, ...]] = (Feature.OPINIONS,)
    theory: ClassVar[tuple[str, ...]] = (Theory.SHARDS,)
    quantity = ("", "1")  # the numbers are only names
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "no shard has more liars than it tolerates",
            "some nodes lie",
            "a shard had too many liars",
            violation="one of the shards had too many liars",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "liars never have a quorum of 2f + 1 nodes in a shard, with which they could forge transactions",
            "some nodes lie",
            "liars had a quorum",
            violation="the liars had a quorum in one of the shards",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "safe shards process transactions",
            "there were transactions",
            violation="no shard processed transactions",
            success="the shards had processed transactions",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "shard_size": Column("int64", "nodes", "number of nodes in the smallest shard"),
        "throughput": Column(
            "float64", "transactions / epoch", "transactions that shards without too many liars processed"
        ),
        "unsafe": Column.of_number("share of the shards with too many liars, over all epochs"),
        "any_unsafe": Column.of_number("share of the epochs in which a shard had too many liars"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "shards", "number of shards with too many liars"),
        "throughput": Column(
            "float64", "transactions", "transactions that shards without too many liars processed"
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the node"),
        "label": Column.of_text("name of the node"),
        "role": Column.of_text("negotiator or traitor"),
        "shard": Column.of_integer("number of the shard to which the node belongs"),
    }

    def setup(self) -> None:
        """Determine the sizes of the shards, and assign the nodes for the first time."""
        scenario = self.scenario
        nodes, shards = scenario.nodes, scenario.shards
        self.traitors: NDArray[np.intp] = np.arange(scenario.traitors)
        self._ordered = np.arange(nodes) % shards
        self.sizes = np.bincount(self._ordered, minlength=shards)
        self.tolerated = (self.sizes - 1) // 3
        self._luck, self._work = self.seed.stream(Purpose.PLACEMENT), self.seed.stream(Purpose.SCHEDULE)
        self.places = self._luck.permutation(self._ordered)
        self._steps = [(0, 0.0)]
        self._broken: tuple[int, tuple[int, ...]] | None = None
        self._forged: tuple[int, tuple[int, ...]] | None = None

    def advance(self) -> None:
        """Assign the nodes to shards, and let the shards process transactions."""
        scenario = self.scenario
        self.places = self._luck.permutation(self._ordered)
        places = self.places[: scenario.traitors]
        liars = np.bincount(places, minlength=scenario.shards)
        unsafe = liars > self.tolerated
        if self._broken is None and unsafe.any():
            self._broken = self.clock, self._witnesses(places, unsafe)
        forged = (liars > 2 * self.tolerated) & unsafe
        if self._forged is None and forged.any():
            self._forged = self.clock, self._witnesses(places, forged)
        # a transaction between two shards takes the time of one transaction in both of them
        slots = scenario.capacity * int((~unsafe).sum())
        alone = int(self._work.binomial(slots, 1 / (2 * scenario.shards - 1)))
        self._steps.append((int(unsafe.sum()), alone + (slots - alone) / 2))
        self.running = self.clock < scenario.max_steps

    @staticmethod
    def _witnesses(places: NDArray[np.int64], shards: NDArray[np.bool_]) -> tuple[int, ...]:
        """Return the liars in the first of some shards."""
        return tuple(np.flatnonzero(places == shards.argmax()).tolist())

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The current shard of each node, (n,)."""
        return self.places.astype(float)

    def parties(self) -> None:
        for node in range(self.scenario.nodes):
            (Traitor if node < self.scenario.traitors else Negotiator)(self, node)

    def judge(self) -> list[Judgement]:
        safe = Judgement(Status.HELD, vacuous=not self.scenario.traitors)
        agreement = safe if self._broken is None else Judgement(Status.VIOLATED, *self._broken)
        validity = safe if self._forged is None else Judgement(Status.VIOLATED, *self._forged)
        first = next((step for step, (_, throughput) in enumerate(self._steps) if throughput > 0), None)
        termination = Judgement(Status.HELD, first)
        if first is None:
            termination = Judgement(Status.INCONCLUSIVE, reason="no safe shard has processed a transaction")
        return [agreement, validity, termination]

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        unsafe, throughput = np.array(self._steps[1:] or [(0, 0.0)]).T
        return {
            "shard_size": int(self.sizes.min()),
            "throughput": float(throughput.mean()),
            "unsafe": float(unsafe.mean() / self.scenario.shards),
            "any_unsafe": float((unsafe > 0).mean()),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and throughput."""
        return rows_to_step_columns(self._steps, Shards.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the shard of each node, at the current step."""
        return {
            **self.build_identity_columns(self.scenario.nodes, self.traitors),
            "shard": self.places.copy(),
        }
