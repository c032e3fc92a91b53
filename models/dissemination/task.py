"""The task of a dissemination: which prices must spread, over which network, and against which faults."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from math import ceil
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct
from ...agents.conducts._crashes import only_crashes
from ...agents.conducts.crash import Crash
from ...agents.mechanisms import Entry, Mechanism
from ...agents.messages.keys import Keys
from ...core.array_types import Flags, Indices, Values
from ...core.parameters import has_own_code
from ..messages.channels import Channel, Row
from ..networks.network import Network
from .audit import Audit

__all__ = ["NEVER", "Coalition", "Task", "is_perfect", "round_up_to_rounds", "tells_lies"]


NEVER = 2**40
"""A round that no run reaches."""


class Coalition(NamedTuple):
    """The traitors that share one conduct, ascending. They also share the keys of the `signers`, their witnesses."""

    conduct: Conduct
    nodes: list[int]
    signers: list[int]


@dataclass(frozen=True, kw_only=True, eq=False)
class Task:
    """Everything that determines a dissemination.

    Parameters
    ----------
    network, mechanism, witnesses
        The links between the servers, the rule of the honest ones, and the nodes that know the prices.
    conducts
        The conduct of each traitor, by node. Traitors with the same object form a coalition.
    prices
        The true price of each deal.
    observations
        The prices that a witness has observed, by node, if they differ from the true ones. Liars ignore them.
    guesses : (n, deals) array
        Each server's private estimates.
    hull
        The lowest and the highest credible price of each deal, by which conducts measure their lies.
    tolerance, scales
        An entry is true if its error is at most the share `tolerance` of its deal's scale.
    head_start
        Whether the traitors speak one round before the honest servers.
    channel, resends
        What happens to the messages of servers that follow the mechanism, and how often these are sent again.
    lies_use_channel
        Whether the channel also affects lies. Otherwise, they arrive in the next round.
    patience
        The number of uneventful rounds that end a run if it is not certain to be over.
    secret
        The source of all signatures.
    conduct_rng, channel_rng
        The random numbers of the lies and of the channel.
    audits_followers
        Whether traitors that follow the mechanism count as learners, so that the rounds also wait for their entries.
    statements
        The prices that each liar tells in all rounds, by node, (listeners, deals); NaN means silence. With None, the
        conducts choose their prices during the rounds.
    classes
        The name of each node's class in a society with several classes; otherwise empty.
    ids
        The lasting number of each node's agent in a society where agents have joined or left; otherwise empty.
    """

    network: Network
    mechanism: Mechanism
    witnesses: frozenset[int]
    conducts: Mapping[int, Conduct]
    prices: tuple[float, ...]
    guesses: Values
    hull: tuple[Values, Values]
    tolerance: float
    scales: Values
    head_start: bool
    channel: Channel
    resends: int
    patience: int
    secret: bytes
    conduct_rng: np.random.Generator
    channel_rng: np.random.Generator
    observations: Mapping[int, tuple[float, ...]] = field(default_factory=dict)
    lies_use_channel: bool = True
    audits_followers: bool = False
    statements: Mapping[int, Values] | None = None
    classes: Sequence[str] = ()
    ids: Sequence[int] = ()

    @property
    def first_honest_round(self) -> int:
        """The round in which the witnesses announce the prices. Crashes and channels count their time from here."""
        return 2 if self.head_start else 1

    @cached_property
    def is_witness(self) -> Flags:
        """Whether each server is a witness, (n,)."""
        is_witness = np.zeros(self.network.n, dtype=np.bool_)
        is_witness[list(self.witnesses)] = True
        return is_witness

    @cached_property
    def is_learner(self) -> Flags:
        """Whether each server must learn the prices, (n,). Traitors count only with `audits_followers`."""
        is_learner = ~self.is_witness
        is_learner[self.liars if self.audits_followers else list(self.conducts)] = False
        return is_learner

    @cached_property
    def learners(self) -> list[int]:
        """The nodes of the servers that must learn the prices, ascending."""
        nodes: list[int] = np.flatnonzero(self.is_learner).tolist()
        return nodes

    @cached_property
    def coalitions(self) -> list[Coalition]:
        """The traitors, grouped by their conducts."""
        groups: dict[int, list[int]] = {}
        for node in sorted(self.conducts):
            groups.setdefault(id(self.conducts[node]), []).append(node)
        return [
            Coalition(self.conducts[nodes[0]], nodes, sorted(self.witnesses.intersection(nodes)))
            for nodes in groups.values()
        ]

    @property
    def lying_coalitions(self) -> list[Coalition]:
        """The coalitions that do not follow the mechanism."""
        return [coalition for coalition in self.coalitions if tells_lies(coalition.conduct)]

    @cached_property
    def liars(self) -> list[int]:
        """The nodes of the traitors that do not follow the mechanism."""
        return [node for coalition in self.lying_coalitions for node in coalition.nodes]

    @cached_property
    def last_rounds(self) -> NDArray[np.int64]:
        """The last round in which each server acts, (n,); `NEVER` unless it crashes."""
        last_rounds = np.full(self.network.n, NEVER, dtype=np.int64)
        for conduct, nodes, _ in self.coalitions:
            for crash in (single for single in conduct.singles if isinstance(single, Crash)):
                for place, node in enumerate(nodes):
                    lifetime = round_up_to_rounds(crash.at + place * crash.stagger)
                    last_round = self.first_honest_round + lifetime - 1 if lifetime else 0
                    last_rounds[node] = min(last_rounds[node], last_round)
        return last_rounds

    @cached_property
    def commitment(self) -> Any:
        """What all servers have received over a trusted channel, such as a Merkle root."""
        return self.mechanism.commit(self.prices)

    def find_outgoing_links(self, nodes: list[int]) -> Indices:
        """Return the links over which some nodes speak, sorted by speaker and then by listener."""
        network = self.network
        is_chosen = np.zeros(network.n, dtype=np.bool_)
        is_chosen[nodes] = True
        links = np.flatnonzero(is_chosen.take(network.indices))
        return links[np.argsort(network.indices[links], kind="stable")]

    def get_observed_prices(self, node: int) -> tuple[float, ...]:
        """Return the price of each deal that a witness announces and keeps if it follows the mechanism."""
        return self.observations.get(node, self.prices)

    def tabulate_observations(self) -> Values:
        """Return the observed prices of all servers, (n, deals). Only the rows of witnesses have a meaning."""
        table = np.full(self.guesses.shape, self.prices)
        for node, observed in self.observations.items():
            table[node] = observed
        return table

    def create_entry(self, node: int, deal: int) -> Entry:
        """Return what a server knows about a deal before it has heard anything."""
        is_witness = node in self.witnesses
        observed = self.get_observed_prices(node)
        return Entry(
            node=node,
            deal=deal,
            price=observed[deal] if is_witness else None,
            guess=float(self.guesses[node, deal]),
            witnesses=self.witnesses,
            keys=Keys((node,), self.secret),
            commitment=self.commitment,
            book=observed if is_witness else (),
        )

    def audit_ledgers(self, ledgers: Values) -> Audit:
        """Compare the learners' entries with the true prices. `ledgers` has the entries of all servers, (n, deals)."""
        return Audit(
            learners=self.learners,
            recorded=ledgers.compress(self.is_learner, axis=0),
            prices=np.array(self.prices),
            scales=self.scales,
            tolerance=self.tolerance,
            has_honest_witness=any(node not in self.conducts for node in self.witnesses),
        )


def tells_lies(conduct: Conduct) -> bool:
    """Return whether a traitor with this conduct speaks for itself, instead of following the mechanism."""
    return any(single.lies and not only_crashes(single) for single in conduct.singles)


def is_perfect(channel: Channel) -> bool:
    """Return whether a channel is known to deliver every message once, in the next round."""
    row = Row.of(channel)
    is_prompt = row.worst() <= 1 and row.stable_from() == 0
    return is_prompt and row.reliable() and not row.repeats and not has_own_code(channel)


def round_up_to_rounds(duration: float) -> int:
    """Round a duration up to whole rounds, without regard to errors of floating-point arithmetic.

    >>> round_up_to_rounds(2.1), round_up_to_rounds((0.1 + 0.2) * 10)
    (3, 3)
    """
    return ceil(round(min(duration, NEVER), 9))
