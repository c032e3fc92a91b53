"""The parameters of a legislature, and the continuation values that follow from them."""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from math import fsum
from typing import Annotated, Any, ClassVar, Literal

import numpy as np
from pydantic import Field, NonNegativeFloat, model_validator

from ....core.errors import InputError, quote_value
from ....core.fields import Proportion
from ....core.notes import Note
from ...limits import CONTINUATIONS, Sizes
from ...networks.built import Same, build_undirected_network, count_nodes_and_edges
from ...networks.network import Network
from ...networks.topologies import Topology, topologies
from ...parties.scenario import PartyScenario
from ...parties.tables import Parties, declare_parties_field
from ...scenario import Scenario
from .continuation import Continuation, Recognition
from .equilibrium import Game
from .per_member import PerMember, per_member
from .votes import QuotaOrShare, needed_votes, scale_of
from .weighted import WeightedContinuation

__all__ = ["LegislatureScenario"]

_PER_MEMBER = ("weights", "probabilities", "discounts")


def _for_members(description: str) -> Any:
    return Field("{}", description=description)


class LegislatureScenario(PartyScenario):
    """Parameters of `Legislature`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=3)",
        "network of members; a proposer can only give shares to its neighbours; directions are ignored",
    )
    weights: Annotated[PerMember, *per_member] = _for_members(
        "number of votes of each member, such as [2, 1, 1] or {ann: 2, bob: 1, carl: 1}; other members have one vote; "
        "without a network, the weights define the members"
    )
    quota: QuotaOrShare = Field(
        "majority",
        description="number of votes that pass a proposal, including the proposer's own vote; as a number, as "
        "the least share of all votes (0.65 or 65%), or as majority (more than half of all votes), "
        "two-thirds or unanimity",
    )
    recognition: Literal["random", "rotating", "fixed", "proportional"] = Field(
        "random",
        description="choice of the proposer: at random (random), in the order of the nodes (rotating), "
        "always the first node (fixed), or at random in proportion to the weights (proportional)",
    )
    probabilities: Annotated[PerMember, *per_member] = _for_members(
        "probability that each member is the random proposer, as a list or by name; the numbers are divided by their "
        "sum; by default, they are equal"
    )
    discount: float = Field(1.0, gt=0, le=1, description="discount factor of all members for each round")
    discounts: Annotated[PerMember, *per_member] = _for_members(
        "discount factors of single members, as a list or by name; they replace `discount` for these members"
    )
    deadline: int | None = Field(
        None, ge=1, le=10_000, description="maximum number of rounds; none: max_steps is the only limit"
    )
    break_off: float = Field(
        0.0, ge=0, lt=1, description="probability that the negotiation breaks off after a failed proposal"
    )
    generosity: NonNegativeFloat = Field(
        1.0,
        description="share that the proposer pays for a vote, as a multiple of the voting member's continuation "
        "value (the share that this member expects if the proposal fails)",
    )
    demand: NonNegativeFloat = Field(
        1.0, description="share that a member demands for its vote, as a multiple of its continuation value"
    )
    tremble: Proportion = Field(
        0.0,
        description="probability that a vote is reversed by mistake; the proposer's own vote is never reversed",
    )
    parties: Parties = declare_parties_field()

    ignores_weights: ClassVar[bool] = True
    keeps_directions: ClassVar[bool] = False
    per_party: ClassVar[tuple[str, ...]] = _PER_MEMBER

    def _needed_nodes(self) -> int:
        named = (getattr(self, field).size for field in _PER_MEMBER)
        return super()._needed_nodes() or next(filter(None, named), 0)

    def limited_sizes(self) -> Sizes:
        return {CONTINUATIONS: count_nodes_and_edges(self.network)[0] * (self.deadline or 1)}

    @model_validator(mode="before")
    @classmethod
    def _with_network(cls, given: dict[str, Any]) -> dict[str, Any]:
        """Add a complete network of the members that have numbers, unless there is a network."""
        if "network" in given or given.get("parties") is not None:
            return given
        try:
            sizes = [PerMember.given(given[field]).size for field in _PER_MEMBER if field in given]
        except InputError:  # the field reports this error, with its name
            return given
        n = next(filter(None, sizes), 0)
        if n == 1:
            raise InputError(
                f"{', '.join(name for name in _PER_MEMBER if name in given)}: a vote needs at least two members",
                "give a number for each member, or a network",
            )
        return {**given, "network": f"complete(n={n})"} if n else given

    @model_validator(mode="after")
    def _fits(self) -> LegislatureScenario:
        """Check everything that can be checked before a run."""
        scale_of([*self.weights.by_name.values()])
        if not all(0 < discount <= 1 for discount in self.discounts.by_name.values()):
            raise InputError(
                f"discounts={quote_value(str(self.discounts))} must be in (0, 1]; use 1 for a patient member"
            )
        if self.probabilities.by_name and self.recognition != "random":
            raise InputError(
                f"recognition={self.recognition} does not use probabilities",
                "remove them, or use recognition=random",
                changes=[("recognition", "random")],
            )
        if not self.network.is_random:
            self.continuation(np.random.default_rng(0))
        return self

    def count_planned_steps(self) -> dict[str, int]:
        """Return one step for each round before the deadline."""
        return {"deadline": self.deadline} if self.deadline else {}

    def list_notes_on_inputs(self, others: Sequence[Scenario] = ()) -> list[str]:
        """Return the notes of all scenarios with parties, and the unit of votes if weights have decimals."""
        scale = scale_of([*self.weights.by_name.values()])
        note = Note(
            f"weights have decimals: the results count {scale:,} votes for the weight 1",
            subject="unit of weights",
        )
        return [*super().list_notes_on_inputs(others), *([note] if scale > 1 else [])]

    @property
    def patience(self) -> float:
        """Present value of a dollar in the next round, reduced by the risk that the negotiation breaks off."""
        return self.discount * (1 - self.break_off)

    def continuation(self, rng: np.random.Generator) -> Continuation | WeightedContinuation:
        """Return the continuation values of the members, with their network. A random network is drawn with `rng`.

        Raises
        ------
        InputError
            If the parameters do not fit the network, or if the equilibrium is not known.
        """
        network = self._named(build_undirected_network(self.topology, rng))
        if network.n < 2:
            raise InputError(
                f"network={network.name} has {network.n} node, but a vote needs at least two members",
                "use n >= 2",
            )
        given = self.weights.of("weights", network.node_labels, 1)
        scale = scale_of(given)
        weights = tuple(round(weight * scale) for weight in given)
        total, quota = sum(weights), needed_votes(self.quota, sum(weights), scale)
        if not total:
            raise InputError("all weights are 0", "give a vote to at least one member")
        if quota > total:
            limit = (
                f"the sum of the weights, {total / scale:.15g}"
                if self.weights.by_name
                else f"the number of members, n={total}"
            )
            counts = f"quota=1..{total // scale}, or " if total > scale else ""
            raise InputError(f"quota={self.quota} exceeds {limit}", f"use {counts}a share such as quota=65%")
        if set(weights) != {1} or self.probabilities.by_name or self.discounts.by_name:
            return WeightedContinuation(network, self._game(network, weights, quota))
        recognition: Recognition = "random" if self.recognition == "proportional" else self.recognition
        if self.network.is_random or self.weights.names:
            return Continuation(network, quota, self.patience, recognition, self.deadline)
        return _of_equals(Same(self.topology), quota, self.patience, recognition, self.deadline)

    def _named(self, network: Network) -> Network:
        """Return the network. If it has no names, it gets those of the first parameter with names."""
        field = next((name for name in _PER_MEMBER if getattr(self, name).names), None)
        if field is None or network.labels is not None:
            return network
        names = getattr(self, field).names
        if len(names) != network.n:
            raise InputError(
                f"{field} names {len(names)} of {network.n} members",
                "name all members in weights, or use node ids",
            )
        return replace(network, labels=names)

    def _game(self, network: Network, weights: tuple[int, ...], quota: int) -> Game:
        """Return the game of members that differ."""
        if self.deadline is not None or self.recognition == "rotating":
            setting = "recognition=rotating" if self.deadline is None else f"deadline={self.deadline}"
            raise InputError(
                f"{setting}: if members differ, accord solves only games in which all rounds are alike",
                "remove this setting, or remove weights, probabilities and discounts",
            )
        labels = network.node_labels
        if len(self.discounts.by_name) == network.n and self.discount != 1:
            raise InputError(
                f"discount={self.discount} has no effect, because discounts has all members", "remove it"
            )
        chances: tuple[float, ...] = weights
        if self.recognition == "fixed":
            chances = (1, *[0] * (network.n - 1))
        elif self.recognition == "random":
            chances = self.probabilities.of(
                "probabilities", labels, None if self.probabilities.by_name else 1
            )
        if not (total := fsum(chances)):
            raise InputError("all probabilities are 0", "let at least one member propose")
        discounts = self.discounts.of("discounts", labels, self.discount)
        return Game(
            quota,
            weights,
            tuple(chance / total for chance in chances),
            tuple(discount * (1 - self.break_off) for discount in discounts),
        )


@lru_cache(maxsize=16)  # few entries, because long deadlines need much memory
def _of_equals(
    topology: Same, quota: int, patience: float, recognition: Recognition, deadline: int | None
) -> Continuation:
    """Return the continuation values of equal members, for a network that is the same in every run."""
    network = build_undirected_network(topology.part, np.random.default_rng(0))
    return Continuation(network, quota, patience, recognition, deadline)
