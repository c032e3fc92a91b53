"""Gossip: random pairs of neighbours adopt the mean of their opinions.

With `confidence`, two neighbours ignore each other if their opinions differ by more. This is the bounded confidence of
Deffuant's model, in which several clusters of opinions may remain.
"""

from typing import Annotated, Any, ClassVar

import numpy as np
from accord.agents import Negotiator
from accord.models import (
    AgreementModel,
    Column,
    Judgement,
    Kind,
    Opening,
    Property,
    Purpose,
    Status,
    Topology,
)
from accord.models import Scenario as BaseScenario
from accord.models.networks import topologies
from accord.models.networks.built import build
from accord.models.openings import openings
from numpy.typing import NDArray
from pydantic import Field

__all__ = ["Gossip"]


class GossipScenario(BaseScenario):
    """Parameters of `Gossip`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=10)", "network of the parties that can meet"
    )
    initial: Annotated[Opening, *openings.choice] = openings.option("uniform", "initial opinions")
    confidence: float = Field(
        1.0, gt=0, description="greatest difference of opinions that still allows a compromise"
    )
    tolerance: float = Field(1e-3, gt=0, description="range of opinions that counts as agreement")


class Gossip(AgreementModel):
    """A model in which random pairs of neighbours compromise."""

    Scenario: ClassVar[type[BaseScenario]] = GossipScenario
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "all opinions end within the tolerance",
            "they differed at first",
            violation="the run ended, and the opinions still differed",
            success="all parties agreed",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "no opinion leaves the range of the initial ones",
            "an opinion changed",
            violation="an opinion left the range of the initial ones",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "no pair of neighbours can still compromise",
            "an opinion changed",
            violation="some neighbours could still compromise",
            success="the last compromise was made",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "clusters": Column("int64", "1", "groups of opinions, separated by gaps greater than the tolerance"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "opinion", "range of all opinions", is_magnitude=True),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column("int64", "1", "the party's node"),
        "opinion": Column("float64", "opinion", "the party's final opinion"),
    }

    def setup(self) -> None:
        """Build the network and draw the initial opinions."""
        self.network = build(self.scenario.network, self.seed.stream(Purpose.NETWORK))
        self.opinions = self.scenario.initial.opinions(self.network, self.seed.stream(Purpose.INITIAL))
        self.pairs = np.stack(self.network.edge_list[:2], axis=1)
        self.chance = self.seed.stream(Purpose.SCHEDULE)
        self.ranges = [np.ptp(self.opinions)]
        self.bounds = self.opinions.min(), self.opinions.max()

    def advance(self) -> None:
        """Let one pair meet."""
        pair = self.pairs[self.chance.integers(len(self.pairs))]
        if np.ptp(self.opinions[pair]) <= self.scenario.confidence:
            self.opinions[pair] = self.opinions[pair].mean()
        self.ranges.append(np.ptp(self.opinions))
        self.running = self.can_compromise()

    def can_compromise(self) -> bool:
        """Return whether two neighbours have different opinions that are close enough for a compromise."""
        differences = np.ptp(self.opinions[self.pairs], axis=1)
        relevant = differences > self.scenario.tolerance / self.network.n
        return bool((relevant & (differences <= self.scenario.confidence)).any())

    def judge(self) -> list[Judgement]:
        """Judge agreement, validity and termination."""
        low, high = self.bounds
        agreed = self.ranges[-1] <= self.scenario.tolerance
        valid = low <= self.opinions.min() and self.opinions.max() <= high
        over = not self.can_compromise()
        return [
            Judgement(
                Status.HELD if agreed else Status.VIOLATED if over else Status.INCONCLUSIVE, self.clock
            ),
            Judgement(Status.HELD if valid else Status.VIOLATED),
            Judgement(Status.HELD if over else Status.INCONCLUSIVE, self.clock),
        ]

    def outcome(self) -> dict[str, Any]:
        """Return the number of clusters."""
        gaps = np.diff(np.sort(self.opinions))
        return {"clusters": 1 + int((gaps > self.scenario.tolerance).sum())}

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the range of opinions after each step."""
        return {**super().step_columns(), "disagreement": np.array(self.ranges)}

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the present opinions."""
        nodes = np.arange(self.network.n)
        return {"step": np.full(len(nodes), self.clock), "party": nodes, "opinion": self.opinions}

    def parties(self) -> None:
        """Create the parties."""
        for node in range(self.network.n):
            Negotiator(self, node)
