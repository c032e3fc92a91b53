"""The analysis of the model `ledgers`: whether liars can replace final transactions, or stop a ledger.

The analysis first assumes that the liars forward all messages. It then adds what they gain by dividing the network.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Protocol

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from ..verdict import Judgement, Status
from .cuts import Cut, groups_without
from .double_spend import rosenfeld
lazy from ..catalogue.sampling import Sampling

__all__ = ["CONFIRMATIONS", "LedgerAttacks"]

CONFIRMATIONS = 6
"""The number of blocks after which a transaction is final with proof of work."""


class _RunSnowball(Protocol):
    def __call__(self, liars: int, split: float, lie: str = ...) -> Sampling: ...


@dataclass(kw_only=True, eq=False)
class LedgerAttacks:
    """The harm that liars can do to one ledger.

    Parameters
    ----------
    ledger, network, cut
        The kind of ledger, its network, and the places of the liars.
    shards, quorums
        The shard of each node, (n,), and the quorum of each shard.
    run_snowball, try_double_spend
        The simulations of attacks whose result does not follow from a proven bound.

    Attributes
    ----------
    safe, live, untied_live : bool
        The values of the model's columns with these names.
    """

    ledger: str
    network: Network
    cut: Cut
    shards: NDArray[np.intp]
    quorums: Sequence[int]
    run_snowball: _RunSnowball
    try_double_spend: Callable[[], bool]

    def __post_init__(self) -> None:
        self._liars = np.array(self.cut.liars, dtype=np.intp)
        self._is_divided = self.cut.largest < self.network.n - len(self._liars)

        self._is_safe_undivided, self._is_live_undivided = self._attack_whole_network()
        self.safe = self._is_safe_undivided
        self.live = self.untied_live = self._is_live_undivided
        if self.ledger == "snowball":
            untied = self.run_snowball(len(self._liars), split=1)
            self.untied_live = untied.verdict.termination == Status.HELD

        if self._is_divided:
            self._attack_divided_network()

    @property
    def success_probability(self) -> float:
        """The probability that liars replace a final transaction."""
        if self.ledger != "proof-of-work" or self._is_divided:
            return float(not self.safe)
        return rosenfeld(len(self._liars) / self.network.n, CONFIRMATIONS) if len(self._liars) else 0.0

    def _attack_whole_network(self) -> tuple[bool, bool]:
        """Return whether the ledger stays safe, and whether it stays live, if the liars forward all messages."""
        liars = len(self._liars)
        if not liars:
            return True, True
        if self.ledger == "proof-of-work":
            return not self.try_double_spend(), True
        if self.ledger == "snowball":
            verdict = self.run_snowball(liars, split=0.5).verdict
            return verdict.agreement == Status.HELD, verdict.termination == Status.HELD

        if self.ledger == "shards":
            sizes = np.bincount(self.shards)
            liars_by_shard = np.bincount(self.shards[self._liars], minlength=len(sizes))
            is_within_bound = bool((liars_by_shard <= (sizes - 1) // 3).all())
        else:
            tolerated = 0 if self.ledger == "raft" else (self.network.n - 1) // 3
            is_within_bound = liars <= tolerated
        return is_within_bound, is_within_bound

    def _attack_divided_network(self) -> None:
        """Add what the liars can do because they divide the honest nodes into groups."""
        honest = np.delete(np.arange(self.network.n), self._liars)
        groups = groups_without(self.network, self.cut.liars)[honest]

        if self.ledger == "proof-of-work":
            self.safe = False
        elif self.ledger == "snowball":
            self._attack_divided_snowball(np.bincount(groups).tolist())
        else:
            self.live = self.untied_live = self.live and all(
                np.bincount(groups[self.shards[honest] == shard]).max() >= quorum
                for shard, quorum in enumerate(self.quorums)
            )

    def _attack_divided_snowball(self, group_sizes: list[int]) -> None:
        """Let the liars join the groups into two camps, and confirm another block to each."""
        smaller = larger = 0
        for size in sorted(group_sizes, reverse=True):
            smaller, larger = sorted([smaller + size, larger])
        if smaller > 1:  # the smaller camp hears only itself and the liars; one decision in it is enough
            decided = self.run_snowball(larger, split=1, lie="silent").decided
            self.safe = self.safe and not decided[-smaller:].any()

        self.live = self.live and self._can_decide_alone(self.cut.largest, split=0.5)
        self.untied_live = self.untied_live and self._can_decide_alone(self.cut.largest, split=1)

    def _can_decide_alone(self, nodes: int, split: float) -> bool:
        """Return whether a group of nodes decides by Snowball, although no other node answers."""
        silent = self.network.n - nodes
        return nodes > 1 and self.run_snowball(silent, split, "silent").verdict.termination == Status.HELD

    @cached_property
    def _is_proven_live(self) -> bool:
        """Whether the ledger also stays live if the liars have better places than the search has found."""
        cut = self.cut
        if cut.proven == cut.largest or self.ledger == "proof-of-work":
            return True
        if self.ledger == "snowball":
            return self._can_decide_alone(cut.proven, split=0.5)

        members = np.bincount(np.delete(self.shards, self._liars))
        apart = members.sum() - cut.proven
        return all(size - apart >= quorum for size, quorum in zip(members, self.quorums, strict=True))

    def judge_properties(self, clock: int) -> list[Judgement]:
        """Return the judgements on agreement, validity and termination after `clock` blocks."""
        has_liars = len(self._liars) > 0
        held = Judgement(Status.HELD, clock, vacuous=not has_liars)
        violated = Judgement(Status.VIOLATED, min(clock, 1))  # the liars can attack the first block
        reason = f"the liars leave at most {self.cut.largest} honest nodes connected"
        violated_by_cut = replace(violated, reason=reason)

        agreement = held
        if not self.safe:
            agreement = violated_by_cut if self._is_safe_undivided else violated
        elif has_liars and self.ledger == "proof-of-work":
            reason = (
                f"one attack failed, but an attack succeeds with probability {self.success_probability:.2g}"
            )
            agreement = Judgement(Status.INCONCLUSIVE, reason=reason)

        termination = held
        if not self.live:
            termination = violated_by_cut if self._is_live_undivided else violated
        elif not self._is_proven_live:
            reason = "the search found no placement of liars that stops the ledger, but it was not exhaustive"
            termination = Judgement(Status.INCONCLUSIVE, reason=reason)
        return [agreement, Judgement(Status.HELD, vacuous=has_liars), termination]
