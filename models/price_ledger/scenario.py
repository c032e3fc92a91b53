"""The parameters of the model `price-ledger`, and their checks."""

from collections.abc import Sequence
from typing import Annotated, Any, ClassVar, Self

import numpy as np
from pydantic import Field, model_validator

from ...agents.bargaining.tactics import Tactic, tactics
from ...agents.conducts import Conduct, Joined, conducts
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.replaying import Replaying
from ...agents.mechanisms import Mechanism, mechanisms
from ...core.errors import InputError, UnknownNameError
from ...core.parameters import changed, has_own_code, name_of
from ..limits import LEDGER_MESSAGES, Sizes
from ..mesa_model.calls import check_tactic
from ..networks.built import build, check_traitors, size_of
from ..networks.network import Network
from ..networks.topologies import Topology, topologies
from ..parties.hooks import Calls, calls
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, parties_field
from ..placements import Placement, placements
from ..placements.given import Given
from ..scenario import Scenario
from .evidence import EVIDENCE
from .lies import USUAL_LIE, can_lie

__all__ = ["PriceLedgerScenario"]


class PriceLedgerScenario(PartyScenario):
    """Parameters of `PriceLedger`."""

    mechanism: Annotated[Mechanism, *mechanisms.choice] = mechanisms.option(
        "quorum", "rule by which servers learn prices from their neighbours"
    )
    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "torus(rows=6, columns=6)", "network of the servers; the weights of its links play no role"
    )
    witnesses: int | tuple[int | str, ...] | None = Field(
        None,
        description="servers that receive the deals from the negotiators: a number of random servers, or a list of "
        "node ids or names; by default, just over a third of the servers",
    )
    traitors: int = Field(0, ge=0, description="number of servers that lie; witnesses can be among them")
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        str(USUAL_LIE), "behaviour of the traitors; by default, they all add 50 % to the price"
    )
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "choice of the traitors' nodes"
    )
    head_start: bool = Field(True, description="whether the traitors speak one round before the witnesses")
    pairs: int = Field(
        3,
        ge=1,
        le=200,
        description="number of pairs of a buyer and a seller, each of which bargains over one deal",
    )
    tactic: Annotated[Tactic, *tactics.choice] = tactics.option("time-dependent", "tactic of all negotiators")
    buyer_bluff: float = Field(
        0.0, ge=0, le=1, description="share of the way from their true values to 0 by which the buyers bluff"
    )
    seller_bluff: float = Field(
        0.0,
        ge=0,
        le=1,
        description="share of the way from their true costs to 100 by which the sellers bluff",
    )
    guess_error: float = Field(
        0.5,
        ge=0,
        le=1,
        description="greatest error of a server's private guess, as a share of the true price",
    )
    relative_tolerance: float = Field(
        0.01, gt=0, description="greatest error of an entry that counts as true, as a share of the true price"
    )
    parties: Parties = parties_field()
    max_steps: int = Field(2000, ge=1, le=10_000_000, description="maximal number of rounds")

    conduct_hooks: ClassVar[tuple[str, ...]] = ("quote",)
    sometimes_idle: ClassVar[tuple[str, ...]] = ("guess_error",)

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. A conduct must lie about prices."""
        if parameter == "conduct":
            return can_lie(conducts[entry])
        return parameter != "tactic" or _is_playable(entry)

    def limited_sizes(self) -> Sizes:
        nodes, links = size_of(self.network)
        votes = self._witness_count(int(nodes)) if name_of(type(self.mechanism)) == "signed-quorum" else 1
        return {**super().limited_sizes(), LEDGER_MESSAGES: (nodes + 2 * links) * self.pairs * votes}

    @model_validator(mode="after")
    def _is_valid(self) -> Self:
        check_tactic(self.tactic)
        if self.traitors:
            self._check_conduct()
        network = build(self.topology, np.random.default_rng(0))
        self.check_fit(network)
        self.draw_witnesses(network, np.random.default_rng(0))
        return self

    def _check_conduct(self) -> None:
        for single in self.conduct.singles:
            if single.needs_briefing:
                single.check(opinions=True)  # it explains why it cannot quote here
            if not can_lie(type(single)):
                raise InputError(
                    f"conduct={single} does not say which price a server claims; use one of "
                    f"{', '.join(self.choices('conduct'))}"
                )
            if isinstance(single, EVIDENCE) and changed(single):
                name = name_of(type(single))
                raise InputError(
                    f"conduct={single}: its parameters apply only to message protocols; use {name}"
                )
            if isinstance(single, Replaying) and self.pairs == 1:
                raise InputError("conduct=replaying needs the proof of another deal; use pairs=2 or more")
        kinds = {type(single) for single in self.conduct.singles}
        if isinstance(self.conduct, Joined) and kinds.issuperset(EVIDENCE):
            raise InputError(
                f"conduct={self.conduct}: a traitor cannot forge what it replays; use one of the two"
            )

    def check_fit(self, network: Network) -> None:
        """Raise InputError unless the traitors can be placed on a network, and leave an honest server."""
        check_traitors(self.traitors, network.name, network.n, honest=1)
        if self.traitors:
            self.placement.check_fit(network, self.traitors)

    def _witness_count(self, servers: int) -> int:
        if self.witnesses is None:
            return servers // 3 + 1
        return self.witnesses if isinstance(self.witnesses, int) else len(self.witnesses)

    def draw_witnesses(self, network: Network, rng: np.random.Generator) -> list[int]:
        """Return the nodes of the witnesses, ascending. A further random witness does not move the others.

        Raises
        ------
        InputError
            If there is no witness or no other server, or if the list has an unknown or a repeated server.
        """
        count = self._witness_count(network.n)
        if not 0 < count < network.n:
            raise InputError(
                f"witnesses: at least one of the {network.n} servers must know the prices, and at least one must learn "
                f"them; use {f'1 to {network.n - 1} witnesses, not {count}' if network.n > 1 else 'a larger network'}"
            )
        if not isinstance(self.witnesses, tuple):
            return sorted(rng.permutation(network.n)[:count].tolist())
        try:
            return sorted(Given(nodes=self.witnesses).candidates(network, count, rng)[0].tolist())
        except UnknownNameError as error:
            raise InputError(f"witnesses: {error}") from None
        except InputError:
            raise InputError(
                f"witnesses={list(self.witnesses)} contains a server twice; give each once"
            ) from None

    def called_hooks(self) -> Calls:
        """Return the methods of the conduct and of the tactic that a run can call."""
        hooks = ["begin_session", "end_session", "bid", "respond", "answer", "least"]
        if self.tactic.keeps_to_plan and not self.tactic.follows_session:
            hooks.append("plan")
        return super().called_hooks() + calls(self.tactic, *hooks)

    def reading_notes(self, others: Sequence[Scenario] = ()) -> list[str]:
        """Return the notes on the user's files, and say so if their network has weights, which servers ignore."""
        notes = super().reading_notes(others)
        if notes and (self._nodes().edge_list[2] != 1).any():
            notes.append(
                "price-ledger ignores the weights of the links, because every neighbour has one voice"
            )
        return notes

    def idle_settings(self) -> list[str]:
        """Return a sentence for a lie that changes no price, and for guesses that nobody uses."""
        sentences = super().idle_settings()
        if self.traitors and self.conduct == Misreport(factor=1):
            sentences.append(
                f"conduct={self.conduct} has no effect, because it tells the true price; use {USUAL_LIE}"
            )
        uses_guesses = (
            self.mechanism.converges or has_own_code(self) or (self.traitors and self.conduct.quotes)
        )
        if "guess_error" in changed(self) and not uses_guesses:
            sentences.append(
                f"guess_error has no effect, because servers do not guess with mechanism={self.mechanism}; remove it, "
                "or use mechanism=averaging"
            )
        return sentences


def _is_playable(tactic: Any) -> bool:
    try:
        check_tactic(tactics.choose(tactic))
    except InputError:
        return False
    return True
