"""GeneralsScenario: the parameters of `generals`, with the defaults that depend on the protocol and the network."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Annotated, Any, ClassVar, Literal

import numpy as np
from pydantic import Field

from ...agents.conducts import Conduct, conducts
from ...agents.messages.keys import Keys
from ...agents.messages.machine import Seat
from ...agents.messages.protocols import Problem
from ...agents.party.base import Party
from ...agents.party.parts import Agents
from ...core.cautions import Caution
from ...core.errors import InputError, shorten_text
from ...core.parameters import has_own_code, is_of_accord
from ..agreement import AnyScenario
from ..declarations import ToleranceCriterion
from ..networks.built import count_nodes_and_edges
from ..networks.network import Network
from ..networks.routes import connectivity
from ..openings import Opening, openings
from ..openings.bits import Bits
from ..seeds import Seed, seed_global_numbers
from .costly_defaults import check_cost_of_default_f
from .guarantees import (
    count_traitors_for_routes,
    effective_traitors,
    most_tolerated,
)
from .scenario import MessageScenario, declare_relay_field

__all__ = ["GeneralsScenario"]


class GeneralsScenario(MessageScenario):
    """Parameters of `Generals`."""

    problems: ClassVar[frozenset[Problem]] = frozenset(
        {Problem.BROADCAST, Problem.CONSENSUS, Problem.APPROXIMATE, Problem.COMMIT}
    )
    has_sender: ClassVar[bool] = True
    standard_inputs: ClassVar[tuple[str, ...]] = ("bits", "bits(p=0)", "bits(p=1)")
    tolerance_criterion: ClassVar[ToleranceCriterion] = ToleranceCriterion(
        success="succeeded",
        pooled=("placement", "initial"),
        meaning="it satisfies agreement, validity, integrity and termination, which allow that nobody follows a "
        "faulty sender",
    )
    liars: ClassVar[int] = 0
    acting: ClassVar[tuple[str, ...]] = ("protocol", "conduct")

    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "forging", "behaviour of the traitors", "Conduct of traitors"
    )
    f: Annotated[int, Field(ge=0)] | Literal["traitors"] | None = Field(  # type: ignore[assignment]
        None,
        title="Configured fault threshold f",
        description="number of traitors that the protocol is configured to tolerate; None: the greatest number that "
        "the protocol and the network allow, but the network never lowers it below 1; traitors (the default for a "
        "class of agents): the number of traitors, or, if they recover completely, the largest number that is faulty "
        "at the same time",
    )
    initial: Annotated[Opening, *openings.choice] = openings.option(
        "bits",
        "inputs of the parties; in a broadcast, the default is bits(p=1), or bits(p=0) if the fallback is 1",
        "Inputs",
    )
    relay: bool | None = declare_relay_field()

    def _assign_party_values(self) -> None:
        """Also give the sender of a broadcast an input that the others cannot decide without a message."""
        super()._assign_party_values()
        self._set_default("f", None)  # the run computes it; only old pickles lack this record
        if self.protocol.problem is Problem.BROADCAST:
            self._set_default("initial", Bits(p=0 if self.protocol.fallback == 1 else 1))

    def __setstate__(self, state: dict[Any, Any]) -> None:
        """Restore a pickled scenario. One from before revision 3 keeps its defaults, as if the user had given them."""
        super().__setstate__(state)
        if "f" not in (self.__pydantic_private__ or {}).get("_defaults", ()):
            self.__dict__["f"] = "traitors" if self.f is None else self.f
            self.model_fields_set.update(("f", "conduct", "initial"))

    def check_setup(self) -> None:
        """Also ask for `f` if its default is too costly."""
        if self.has_greatest_f and (network := self._draw_typical_network()) is not None:
            check_cost_of_default_f(self, network)
        super().check_setup()

    @property
    def does_f_follow_traitors(self) -> bool:
        """Whether the protocol is configured for the traitors of the run. A class of agents declares no bound."""
        return self.f == "traitors" or (self.f is None and isinstance(self.protocol, Agents))

    @property
    def has_greatest_f(self) -> bool:
        """Whether the protocol is configured for as many traitors as it and the network allow."""
        return self.f is None and not self.does_f_follow_traitors

    def choose_f(self, nodes: int, routes: int | None) -> int:
        if isinstance(self.f, int):
            return self.f
        if self.does_f_follow_traitors:
            return effective_traitors(self)

        most = most_tolerated(self, nodes, traitors=1)  # a weakened threshold must not switch off the others
        if routes is None or routes >= nodes - 1:
            return most
        return min(most, max(count_traitors_for_routes(self, routes), 1))

    def choose_f_for_network(self, network: Network) -> int:
        is_bounded_by_routes = self.has_greatest_f and self.relay
        return self.choose_f(network.n, connectivity(network) if is_bounded_by_routes else None)

    def tolerated(self, nodes: int) -> int:
        """Return `f` among `nodes` parties. If it depends on a random network, one draw stands for all."""
        network = self._draw_typical_network() if self.has_greatest_f and self.relay else None
        return self.choose_f(nodes, None) if network is None else self.choose_f_for_network(network)

    def _draw_typical_network(self) -> Network | None:
        """Return the network of one run; None if this draw fails, or if it needs the user's random code."""
        if not (self.network.is_random and has_own_code(self.network)):
            with suppress(InputError):  # the setup or the runs report it
                return self.setup_class.draw_network(self, Seed(0))
        return None

    def _list_levels_to_try(self, factor: str) -> tuple[str, ...]:
        """Leave out mixed inputs in a broadcast, in which only the sender has one."""
        levels = super()._list_levels_to_try(factor)
        if self.protocol.problem is not Problem.BROADCAST:
            return levels
        return tuple(level for level in levels if level != "bits")

    def list_notes_on_inputs(self, others: Sequence[AnyScenario] = ()) -> list[str]:
        """Add a note for a protocol of agents that does not say whether it has a deadline."""
        notes = super().list_notes_on_inputs(others)
        classes: list[type[Party]] = self.protocol.classes if isinstance(self.protocol, Agents) else []
        if classes and not any(kind.defines("fixed_steps") for kind in classes):
            notes.append(
                f"{classes[0].__name__}: runs in which a party never decides are inconclusive; if max_steps is the "
                "deadline, give the class the attribute fixed_steps = True, and otherwise fixed_steps = False"
            )
        return notes

    def idle_settings(self) -> list[str]:
        """Return a sentence for each conduct that cannot act, and for inputs that a broadcast ignores."""
        sentences = super().idle_settings()
        if self.protocol.problem is Problem.BROADCAST and self._has_differing_fixed_inputs():
            sentences.append(
                Caution.idle(
                    "initial",
                    f"initial={shorten_text(self.initial)}: only the input of party 0 has an effect",
                    value=shorten_text(self.initial),
                    reason=f"protocol={self.protocol} broadcasts it",
                    fix="give all parties the same input, or use a protocol for consensus, such as phase-king",
                    plain="in a broadcast, only the sender's input has an effect",
                )
            )
        return sentences

    def count_planned_steps(self) -> dict[str, float]:
        """Return the time that the protocol needs, if it has a fixed number of rounds."""
        protocol = self.protocol
        nodes = int(count_nodes_and_edges(self.network)[0])
        if not (nodes and is_of_accord(type(protocol)) and {"rounds", "phases"} & vars(protocol).keys()):
            return {}
        machine: Any = protocol.machine(Seat(0, nodes, self.tolerated(nodes), 0, Keys((0,))))
        return {"protocol": machine.rounds * self.pace}

    def _has_differing_fixed_inputs(self) -> bool:
        """Return whether the parties have different inputs that are not drawn at random."""
        if "initial" not in self.model_fields_set:
            return False

        rng = np.random.default_rng(0)
        unused = rng.bit_generator.state
        try:
            with seed_global_numbers(self.initial) as numbers:
                inputs = self.initial.opinions(self.setup_class.draw_network(self, Seed(0)), rng)
        except InputError:  # a random network can be unsuitable in some runs
            return False
        return rng.bit_generator.state == unused and not numbers.used and len(set(inputs.tolist())) > 1
