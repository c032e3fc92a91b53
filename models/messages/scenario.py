"""MessageScenario: the parameters that all models with messages share, and their checks."""

from contextlib import suppress
from typing import TYPE_CHECKING, Annotated, Any, ClassVar, Self

from pydantic import Field, PositiveFloat, model_validator

from ...agents.conducts import Conduct, conducts
from ...agents.messages.protocols import Problem, Protocol, protocols
from ...agents.party.parts import Agents
from ...core.errors import InputError
from ...core.fields import declare_optional_count
from ..limits import CONNECTIONS, MESSAGES, RELAYED, Sizes
from ..networks.built import build, count_nodes_and_edges
from ..networks.network import Network
from ..networks.routes import is_complete
from ..networks.topologies import Topology, topologies
from ..parties.hooks import Calls, conduct_calls
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..placements import Placement, placements
from ..placements._base import NoRoomError
from ..seeds import UNUSED, Seed
from .channels import Channel, channels
from .delay_cautions import (
    describe_channel_use_of_weights,
    describe_doubtful_weights,
    has_link_delays,
    warn_of_timeouts,
)
from .guarantees import effective_traitors, recovers_fully, unguaranteed
from .idle_conducts import describe_broken_collusion, describe_crash_order, idle_traitors
from .schedulers import Scheduler, schedulers
from .setup import MessageSetup
lazy from ..openings import Opening

__all__ = ["USUAL_EVENTS", "USUAL_STEPS", "MessageScenario", "declare_relay_field", "find_limit_factor"]

USUAL_EVENTS = 1_000_000
"""The default limit of events in a run without a relay."""
USUAL_STEPS = 1000


def declare_relay_field() -> Any:
    """Return the field `relay`, for the scenario of a model that also runs on incomplete networks."""
    return Field(
        None,
        title="Relaying",
        description="whether parties relay messages between parties without a link, over disjoint routes; none: "
        "they do so if the network is not complete, unless the protocol is a class of agents",
    )


def find_limit_factor(setup: MessageSetup) -> int:
    """Return the factor by which a relay extends the default limits of a run.

    A run that may never end keeps the usual limits, and so do classes of agents, for which they can be a deadline.
    """
    scenario, routes = setup.scenario, setup.routes
    if routes is None or isinstance(scenario.protocol, Agents):
        return 1
    if unguaranteed(scenario, setup.network, setup.inputs):
        return 1
    return 1 if setup.stage is not None and setup.stage.has_fixed_steps else routes.longest


class MessageScenario(PartyScenario):
    """Parameters of all models whose parties send messages."""

    max_steps: int | None = Field(  # type: ignore[assignment]  # most other models have a number
        None,
        ge=1,
        le=10_000_000,
        title="Fixed time limit (rounds)",
        description="maximal number of steps in a run; none: 1,000 or the planned steps if they are more, times the "
        "length of a relay's longest route if termination is guaranteed",
    )
    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=4)",
        "network of the parties: who can send to whom; messages travel along arcs only",
        "Network",
    )
    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "bracha", "protocol that honest parties follow", "Protocol"
    )
    traitors: int = Field(
        0, ge=0, title="Number of traitors", description="number of traitors: parties that lie or fail"
    )
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "silent", "behaviour of the traitors", "Conduct of traitors"
    )
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement of the traitors in the network", "Placement of traitors"
    )
    f: int | None = Field(
        None,
        ge=0,
        title="Configured fault threshold f",
        description="number of traitors that the protocol is configured to tolerate; None: the number of traitors, or, "
        "if they recover completely, the largest number that is faulty at the same time",
    )
    channel: Annotated[Channel, *channels.choice] = channels.option(
        "constant", "delays and faults of the network", "Channel"
    )
    scheduler: Annotated[Scheduler, *schedulers.choice] = schedulers.option(
        "earliest", "order in which pending events happen", "Scheduler"
    )
    pace: PositiveFloat = Field(
        1.0,
        title="Length of a protocol round (network rounds)",
        description="length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds",
        json_schema_extra={"unit": "rounds"},
    )
    allow_below_bound: bool = Field(
        True,
        title="Runs outside the bounds allowed",
        description="whether to allow a run with too few parties or too many traitors for the protocol's guarantees",
    )
    max_events: int | None = declare_optional_count(
        "maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps",
        title="Fixed limit on events",
    )
    parties: Parties = declare_parties_field()

    problems: ClassVar[frozenset[Problem]]
    """The model accepts protocols that solve one of these problems."""
    least_honest: ClassVar[int] = 2
    """The smallest number of honest parties for which a run can be judged."""
    size_columns: ClassVar[tuple[str, str]] = ("nodes", "connectivity")
    """The columns of a run that have the arguments of `choose_f`."""
    standard_attacks: ClassVar[tuple[str, ...]] = ("silent", "colluding", "forging", "random")
    standard_placements: ClassVar[tuple[str, ...]] = ("random", "cut", "around", "first")
    setup_class: ClassVar[type[MessageSetup]] = MessageSetup

    if TYPE_CHECKING:
        # Derived scenarios define these: `initial` if the parties have inputs, and the last two if there are clients.
        @property
        def relay(self) -> bool | None: ...
        @property
        def liars(self) -> int: ...
        @property
        def initial(self) -> Opening: ...
        @property
        def clients(self) -> int: ...
        @property
        def client_conduct(self) -> Conduct: ...

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry.

        A model accepts only protocols for its own problems. It rejects conducts that lie only about opinions or deals.
        """
        if parameter == "protocol":
            return protocols[entry].problem in cls.problems
        return "conduct" not in parameter or conducts[entry].works_on("messages")

    def limited_sizes(self) -> Sizes:
        nodes, edges = count_nodes_and_edges(self.network)

        # with a relay, each party has routes to all others
        pairs = nodes * (nodes - 1) if getattr(self, "relay", False) else 2 * edges
        # an event makes only one party send
        messages = min(pairs, (self.max_events or USUAL_EVENTS) * nodes) if self.protocol.all_to_all else 0
        relayed = max(pairs - 2 * edges, 0)
        return {**super().limited_sizes(), CONNECTIONS: pairs, RELAYED: relayed, MESSAGES: messages}

    def _size_network(self) -> None:
        """Give the network its size, and then choose whether it needs a relay."""
        super()._size_network()
        if "relay" not in self.__dict__:
            return

        if self.__dict__["relay"] is None:
            self.model_fields_set.discard("relay")  # a changed copy chooses again
        self._set_default("relay", not isinstance(self.protocol, Agents) and self._may_lack_links())
        self._check_size_limits()

    def _may_lack_links(self) -> bool:
        return self.network.is_random or not is_complete(build(self.topology, UNUSED))

    @property
    def has_implied_relay(self) -> bool:
        """Whether accord, and not the user, chose to relay messages."""
        return bool(self.__dict__.get("relay")) and "relay" not in self.model_fields_set

    def _list_decisive_defaults(self) -> list[str]:
        names = super()._list_decisive_defaults()
        return [*names, "relay"] if self._has_decisive_relay() else names

    def _has_decisive_relay(self) -> bool:
        """Return whether accord has chosen `relay`, on a network where this matters."""
        if "relay" not in self.__dict__ or "relay" in self.model_fields_set:
            return False
        return self._may_lack_links() if isinstance(self.protocol, Agents) else bool(self.relay)

    def _check_comparable_with(self, other: Self, name: str) -> None:
        """Ask for `relay` if only one of the two protocols gets it by default."""
        if name == "relay" and self.relay != other.relay:
            raise InputError(
                "by default, a class of agents reaches only its neighbours, but the other protocols relay messages "
                "where links are missing, so they could not be compared",
                "set relay=True",
                setting="relay",
                changes=[("relay", True)],
            )

    @model_validator(mode="after")
    def _fits(self) -> MessageScenario:
        self.check_setup()
        return self

    def check_setup(self) -> None:
        """Check that the parameters fit the network, if the network is the same in every replicate."""
        if not self.network.is_random:
            with suppress(NoRoomError):  # it concerns only this draw
                self.setup_class.of(self, Seed(0))
        elif self.traitors:
            self.conduct.check(opinions=False)

    def list_called_hooks(self) -> Calls:
        """Return the methods of the conduct that the model can call."""
        hooks = ["check", "of", "puppet", "tempted", *(["at_once"] if recovers_fully(self) else [])]
        return conduct_calls(self.conduct, *hooks) if self.traitors else []

    def idle_settings(self) -> list[str]:
        """Return a sentence for each conduct that cannot act."""
        return [*super().idle_settings(), *idle_traitors(self)]

    def _describe_use_of_link_weights(self) -> str:
        return describe_channel_use_of_weights(self.channel)

    def cautions(self) -> list[str]:
        """Add sentences on collusion, crashes and link delays. One draw stands for all those of a random network."""
        sentences = [*super().cautions(), *describe_broken_collusion(self), *describe_crash_order(self)]
        if has_link_delays(self.channel):
            with suppress(InputError):  # the runs report a draw that does not fit
                setup = self.setup_class.of(self, Seed(0))
                sentences += describe_doubtful_weights(setup.network)
                sentences += warn_of_timeouts(setup)
        return sentences

    def senders(self, nodes: int) -> int:
        """Return the number of parties that send messages, for a network with `nodes` nodes."""
        return nodes

    @property
    def does_f_follow_traitors(self) -> bool:
        """Whether the protocol is configured for the number of traitors that the run has."""
        return self.f is None

    def tolerated(self, nodes: int) -> int:
        """Return the number of traitors that the protocol is configured to tolerate among `nodes` parties."""
        return effective_traitors(self) if self.f is None else self.f

    def choose_f(self, nodes: int, routes: int | None) -> int:
        """Return `f` for a network with `nodes` parties and the connectivity `routes`. None means a complete one."""
        return self.tolerated(nodes)

    def choose_f_for_network(self, network: Network) -> int:
        """Return the number of traitors that the protocol is configured to tolerate on the network of a run."""
        return self.tolerated(network.n)
