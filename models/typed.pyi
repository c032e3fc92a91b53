"""The parameters of the models, for type checkers and editors. Do not edit: `make generate` writes this file."""
# mypy: disable-error-code="misc, overload-cannot-match"

from collections.abc import Iterable, Mapping
from os import PathLike
from typing import Any, ClassVar, Literal, Protocol, Self, overload

from pandas import DataFrame

from ..agents.bargaining.tactics import Tactic
from ..agents.conducts import Conduct
from ..agents.deadlock import Recovery
from ..agents.exchange.exchanges import ExchangeRule
from ..agents.locks import Lock
from ..agents.market.traders import Trader
from ..agents.mechanisms import Mechanism
from ..agents.messages.base import Protocol as MessagesProtocol
from ..agents.opinions.rules import Rule
from ..agents.optimisation.algorithms import Algorithm
from ..agents.optimisation.losses import Loss
from ..agents.party.base import Party
from ..agents.regulation.controllers import Controller
from ..agents.reputation.rules import Reputation
from ..agents.swarm.behaviours import Behaviour
from ..models.bargaining.domains import Domain
from ..models.bargaining.legislature.per_member import PerMember
from ..models.bargaining.procedures import Procedure
from ..models.bargaining.roles import GivenRoles
from ..models.bargaining.roles import RoleAttribute
from ..models.bargaining.tactics import OwnTactics
from ..models.catalogue.averaging import Averaging as _Averaging
from ..models.catalogue.biased_averaging import BiasedAveraging as _BiasedAveraging
from ..models.catalogue.chain import Chain as _Chain
from ..models.catalogue.coalition import Coalition as _Coalition
from ..models.catalogue.deadlock import Deadlock as _Deadlock
from ..models.catalogue.disks import Disks as _Disks
from ..models.catalogue.dispatch import Dispatch as _Dispatch
from ..models.catalogue.exchange import Exchange as _Exchange
from ..models.catalogue.generals import Generals as _Generals
from ..models.catalogue.ledgers import Ledgers as _Ledgers
from ..models.catalogue.legislature import Legislature as _Legislature
from ..models.catalogue.locks import Locks as _Locks
from ..models.catalogue.market import Market as _Market
from ..models.catalogue.matching import Matching as _Matching
from ..models.catalogue.negotiation import Negotiation as _Negotiation
from ..models.catalogue.optimisation import Optimisation as _Optimisation
from ..models.catalogue.price_ledger import PriceLedger as _PriceLedger
from ..models.catalogue.registers import Registers as _Registers
from ..models.catalogue.sampling import Sampling as _Sampling
from ..models.catalogue.servers import Servers as _Servers
from ..models.catalogue.settlement import Settlement as _Settlement
from ..models.catalogue.shards import Shards as _Shards
from ..models.catalogue.swarm import Swarm as _Swarm
from ..models.catalogue.treaty import Treaty as _Treaty
from ..models.catalogue.two_generals import TwoGenerals as _TwoGenerals
from ..models.catalogue.vectors import Vectors as _Vectors
from ..models.dispatch.cases import Case
from ..models.exchange.endowments import Endowment
from ..models.market.institutions import Institution
from ..models.market.strategies import Mix
from ..models.market.strategies import OwnStrategies
from ..models.market.valuations import Valuation
from ..models.matching.matchings import Institution as MatchingInstitution
from ..models.messages.channels import Channel
from ..models.messages.schedulers import Scheduler
from ..models.messages.trace import Schedule
from ..models.networks.schemes import Scheme
from ..models.networks.topologies import Topology
from ..models.openings import Opening
from ..models.optimisation.data_sets import DataSet
from ..models.parties.tables import Table
from ..models.placements import Placement
from ..models.scenario import Scenario as AnyScenario

__all__ = [
    'Averaging',
    'BiasedAveraging',
    'Chain',
    'Coalition',
    'Deadlock',
    'Disks',
    'Dispatch',
    'Exchange',
    'Generals',
    'Ledgers',
    'Legislature',
    'Locks',
    'Market',
    'Matching',
    'Negotiation',
    'Optimisation',
    'PriceLedger',
    'Registers',
    'Sampling',
    'Servers',
    'Settlement',
    'Shards',
    'Swarm',
    'Treaty',
    'TwoGenerals',
    'Vectors',
]

class _Makes[Made](Protocol):
    def _checked_type(self) -> Made: ...

class _ExactlyAveraging(Protocol):
    def _checked_peer(self, other: Averaging, /) -> None: ...

class Averaging(_Averaging):
    """Distributed averaging, resilient consensus and opinion dynamics on any network, with traitors."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyAveraging) -> Averaging: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'karate',
        rule: Rule | str | Mapping[Any, Any] | type[Party] | type[Rule] = 'linear',
        weights: Scheme | str | Mapping[Any, Any] | PathLike[str] | Any | type[Scheme] = 'metropolis',
        initial: Opening | str | Mapping[Any, Any] | Any | type[Opening] = 'uniform',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'stubborn',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        tolerance: float = 1e-06,
        patience: int = 100,
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Distributed averaging, resilient consensus and opinion dynamics on any network, with traitors.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000, but slow runs of linear and w-msr go on until they rest, for up to 50,000 steps without traitors and 100,000 with constant lies
            network: network of the parties; neighbours hear each other's opinions; by default the links of the trust matrix, if `weights` has one
            rule: rule by which honest parties update their opinions
            weights: weights that parties give to their neighbours; if the network is directed, the default is uniform, and schemes for undirected networks treat each arc as an edge
            initial: initial opinions
            traitors: number of traitors: parties that lie or stay silent
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors: which opinions they quote
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            tolerance: largest range of honest opinions that counts as agreement, in units of opinion
            patience: number of quiet steps that end a run with your code, unless its class sets settles = True
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyBiasedAveraging(Protocol):
    def _checked_peer(self, other: BiasedAveraging, /) -> None: ...

class BiasedAveraging(_BiasedAveraging):
    """Distributed averaging with a bias, and controllers that remove its effect."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyBiasedAveraging) -> BiasedAveraging: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 5000,
        controller: Controller | str | Mapping[Any, Any] | type[Controller] = 'integral',
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'petersen',
        initial: Opening | str | Mapping[Any, Any] | Any | type[Opening] = 'uniform',
        biased: int = 1,
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        kind: Literal['constant', 'growing', 'sensor'] | str = 'constant',
        bias: float = 0.1,
        allow_unstable: bool = False,
        tolerance: float = 1e-06,
        patience: int = 100,
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Distributed averaging with a bias, and controllers that remove its effect.

        Args:
            max_steps: maximal number of steps in a run
            controller: rule by which parties average their opinions
            network: network of the parties; directions are ignored
            initial: initial opinions
            biased: number of parties with a bias
            placement: placement of the parties with a bias
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            kind: kind of bias: it changes the opinion by the same amount in each step (constant), by an amount that grows in each step (growing), or it is a constant error of the party's sensor (sensor)
            bias: size of the bias: change of the opinion in each step, growth of this change in each step, or error of the sensor
            allow_unstable: whether to allow gains with which the disagreement does not vanish
            tolerance: largest range of opinions that counts as agreement, in units of opinion
            patience: number of quiet steps that end a run with your code, unless its class sets settles = True
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyChain(Protocol):
    def _checked_peer(self, other: Chain, /) -> None: ...

class Chain(_Chain):
    """A chain of blocks with proof of work, in which the longest chain counts."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyChain) -> Chain: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete',
        delay: float = 1.0,
        interval: float = 100.0,
        adjustment: int = 0,
        attack: Literal['none', 'double-spend', 'selfish'] | str | Any = 'none',
        share: float | None = None,
        confirmations: int = 6,
        patience: int = 50,
        gamma: float = 0.0,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""A chain of blocks with proof of work, in which the longest chain counts.

        Args:
            max_steps: number of blocks that the miners find
            network: network of the miners: who sends blocks to whom
            delay: time that a block needs for each link
            interval: mean time between two blocks, at the initial difficulty
            adjustment: number of blocks after which the difficulty adjusts, so that the longest chain gets one block per interval; 0: it never adjusts
            attack: what miner 0 does: follow the protocol, spend money twice, or mine selfishly
            share: share of the computing power that miner 0 has, less than one half; the others have equal shares; None: all miners have equal shares
            confirmations: number of blocks, from the block with a payment on, after which the payment counts as final
            patience: number of blocks by which a double-spender falls behind before it gives up
            gamma: probability that a miner extends the selfish miner's chain if it knows another one of the same length
        """

class _ExactlyCoalition(Protocol):
    def _checked_peer(self, other: Coalition, /) -> None: ...

class Coalition(_Coalition):
    """A self-enforcing treaty with open membership, with constant marginal benefits and quadratic costs."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyCoalition) -> Coalition: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        countries: int | None = None,
        benefits: Iterable[float] | str | Any = (1.0,),
        costs: Iterable[float] | str | Any = (1.0,),
        indifferent: Literal['stay', 'leave'] | str = 'stay',
        minimum: int = 2,
        start: Literal['all', 'nobody'] | str = 'all',
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""A self-enforcing treaty with open membership, with constant marginal benefits and quadratic costs.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            countries: number of countries; none: the length of `benefits` or `costs`, or else 10
            benefits: benefit b of a country from each unit that any country abates: one positive number for all countries, or a list with one for each
            costs: factor c in a country's cost c q^2 / 2 of abating q units: one positive number for all countries, or a list with one for each
            indifferent: choice of a country that earns exactly the same inside and outside the treaty: it stays or joins (stay), or it leaves or stays outside (leave)
            minimum: number of members with which the treaty is in force; with fewer members, each country acts alone
            start: members of the treaty at the start
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyDeadlock(Protocol):
    def _checked_peer(self, other: Deadlock, /) -> None: ...

class Deadlock(_Deadlock):
    """Processes that wait for each other in a circle."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyDeadlock) -> Deadlock: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        processes: int = 2,
        recovery: Recovery | str | Mapping[Any, Any] | type[Recovery] = 'random-back-off',
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Processes that wait for each other in a circle.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            processes: number of processes that wait for each other
            recovery: rule that decides which processes give up their resource
        """

class _ExactlyDisks(Protocol):
    def _checked_peer(self, other: Disks, /) -> None: ...

class Disks(_Disks):
    """Clients that store blocks on servers, and check every answer because the servers can lie."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyDisks) -> Disks: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=5)',
        protocol: MessagesProtocol | str | Mapping[Any, Any] | type[Party] | type[MessagesProtocol] = 'merkle-disk',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'forging',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        f: int | Literal['traitors'] | str | None = None,
        channel: Channel | str | Mapping[Any, Any] | type[Channel] = 'constant',
        scheduler: Scheduler | str | Mapping[Any, Any] | type[Scheduler] = 'earliest',
        pace: float = 1.0,
        allow_below_bound: bool = True,
        max_events: int | None = None,
        parties: Table | None | str | Any = None,
        clients: int = 1,
        liars: int = 0,
        client_conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'forging',
        commands: int = 10,
        keys: int = 64,
        reads: float = 0.5,
        pause: float = 0.0,
        warmup: float = 0.0,
        rate: float | None = None,
        service: float = 0.0,
        relay: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        schedule: Schedule | None = None,
        traced: bool = False,
        seed: Any = None,
    ) -> None:
        r"""Clients that store blocks on servers, and check every answer because the servers can lie.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000 or the planned steps if they are more, times the length of a relay's longest route if termination is guaranteed
            network: network of the n servers: who can send to whom; client k is linked with server k mod n and with its neighbours
            protocol: protocol by which servers store disks and clients check the answers
            traitors: number of faulty servers, which lie or fail
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the faulty servers
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            f: number of faulty servers that the protocol is configured to tolerate; None: for ledgers and registers, the greatest number that it tolerates among the servers; for disks, the number of faulty servers; traitors: always the number of faulty servers
            channel: delays and faults of the network
            scheduler: order in which pending events happen
            pace: length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds
            allow_below_bound: whether to allow a run with too few parties or too many traitors for the protocol's guarantees
            max_events: maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            clients: number of clients; each has its own disk
            liars: number of faulty clients, which lie or fail; they have the highest node ids
            client_conduct: behaviour of the faulty clients
            commands: number of commands of each client
            keys: number of blocks on each disk
            reads: probability that a command is a read
            pause: time that a client waits between an answer and its next command, in rounds
            warmup: time before the clients' first commands, in rounds, for example for an election; latency and throughput do not include it
            rate: number of commands that all clients together send per round, at random times and without waiting for answers (open loop); None: each client sends its next command after an answer (closed loop)
            service: time that a server needs for each message from others, in rounds; it handles one at a time
            relay: whether parties relay messages between parties without a link, over disjoint routes; none: they do so if the network is not complete, unless the protocol is a class of agents
        """

class _ExactlyDispatch(Protocol):
    def _checked_peer(self, other: Dispatch, /) -> None: ...

class Dispatch(_Dispatch):
    """Economic dispatch by consensus on prices."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyDispatch) -> Dispatch: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'misreport',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        case: Case | str | Mapping[Any, Any] | PathLike[str] | type[Case] = 'wood-wollenberg',
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'ring(n=3)',
        weights: Scheme | str | Mapping[Any, Any] | PathLike[str] | Any | type[Scheme] = 'metropolis',
        rule: Rule | str | Mapping[Any, Any] | type[Party] | type[Rule] = 'linear',
        leader: int | str | None = None,
        feedback: float | None = None,
        payment: Literal['uniform', 'vcg'] | str = 'uniform',
        events: str | None | Any = None,
        rest: float = 1e-10,
        tolerance: float = 1e-06,
        patience: int = 100,
        parties: Table | None | str | Any = None,
        node_ids: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Economic dispatch by consensus on prices.

        Args:
            max_steps: maximal number of rounds in a run; none: 50,000 after the last event, or up to 500,000 if theory expects agreement
            traitors: number of parties that lie or break deals
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: choice of the traitors' nodes
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            case: generating units, their costs and the demand
            network: network in which neighbours quote prices to each other, with one node for each unit; by default a ring of all units; directions are ignored
            weights: weights of the neighbours' prices in the average
            rule: rule by which a unit averages its own and its neighbours' prices
            leader: id or name of the only unit that measures and corrects the mismatch between demand and supply; none: all units estimate the mismatch
            feedback: change of a unit's price for each MW of missing power, in money per MWh; none: half of the value beyond which prices oscillate if all units estimate the mismatch
            payment: payment of a unit: the median price for each MWh (uniform), or the costs that the other units avoid because this unit takes part (vcg)
            events: changes during the run, joined by +: demand(at=ROUND, to=MW), unit-fails(at=ROUND, unit=NAME) and link-fails(at=ROUND, between=[NAME, NAME]); the run goes on until prices rest after the last event
            rest: the run ends when every price changes by less than this number in a round, in money per MWh
            tolerance: largest relative error of prices, power balance and costs with which a property still holds; a tighter tolerance needs a smaller rest, or else the run ends too early to meet it
            patience: number of quiet steps that end a run with your code, unless its class sets settles = True
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            node_ids: whether the numbers 0 to n-1 of a matrix or a Python network are the ids of the parties, as they always are in a file of edges; none: they are in a DataFrame of edges, and otherwise you must choose if the parties have the same ids
        """

class _ExactlyExchange(Protocol):
    def _checked_peer(self, other: Exchange, /) -> None: ...

class Exchange(_Exchange):
    """Pairwise exchange, of goods or of money."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyExchange) -> Exchange: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'misreport',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=50)',
        exchange: ExchangeRule | str | Mapping[Any, Any] | type[ExchangeRule] = 'barter',
        endowment: Endowment | str | Mapping[Any, Any] | type[Endowment] = 'uniform',
        tolerance: float = 1e-06,
        debt: float = 0.0,
        tax: float = 0.0,
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Pairwise exchange, of goods or of money.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            traitors: number of parties that lie or break deals
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: choice of the traitors' nodes
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            network: network in which only neighbours can meet; directions are ignored
            exchange: rule for an exchange between two parties
            endowment: initial holdings of the parties
            tolerance: greatest difference between the logarithms of two parties' marginal rates of substitution that counts as agreement
            debt: greatest debt of a party; only for exchanges of money
            tax: share of its wealth that each party pays after each step; the revenue is distributed equally; only for divisible money
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyGenerals(Protocol):
    def _checked_peer(self, other: Generals, /) -> None: ...

class Generals(_Generals):
    """One-shot agreement by messages on any network, with network faults and traitors."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyGenerals) -> Generals: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=4)',
        protocol: MessagesProtocol | str | Mapping[Any, Any] | type[Party] | type[MessagesProtocol] = 'bracha',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'forging',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        f: int | Literal['traitors'] | str | None = None,
        channel: Channel | str | Mapping[Any, Any] | type[Channel] = 'constant',
        scheduler: Scheduler | str | Mapping[Any, Any] | type[Scheduler] = 'earliest',
        pace: float = 1.0,
        allow_below_bound: bool = True,
        max_events: int | None = None,
        parties: Table | None | str | Any = None,
        initial: Opening | str | Mapping[Any, Any] | Any | type[Opening] = 'bits',
        relay: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        schedule: Schedule | None = None,
        traced: bool = False,
        seed: Any = None,
    ) -> None:
        r"""One-shot agreement by messages on any network, with network faults and traitors.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000 or the planned steps if they are more, times the length of a relay's longest route if termination is guaranteed
            network: network of the parties: who can send to whom; messages travel along arcs only
            protocol: protocol that honest parties follow
            traitors: number of traitors: parties that lie or fail
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            f: number of traitors that the protocol is configured to tolerate; None: the greatest number that the protocol and the network allow, but the network never lowers it below 1; traitors (the default for a class of agents): the number of traitors, or, if they recover completely, the largest number that is faulty at the same time
            channel: delays and faults of the network
            scheduler: order in which pending events happen
            pace: length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds
            allow_below_bound: whether to allow a run with too few parties or too many traitors for the protocol's guarantees
            max_events: maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            initial: inputs of the parties; in a broadcast, the default is bits(p=1), or bits(p=0) if the fallback is 1
            relay: whether parties relay messages between parties without a link, over disjoint routes; none: they do so if the network is not complete, unless the protocol is a class of agents
        """

class _ExactlyLedgers(Protocol):
    def _checked_peer(self, other: Ledgers, /) -> None: ...

class Ledgers(_Ledgers):
    """A ledger of one of six kinds, on any network."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyLedgers) -> Ledgers: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 20,
        ledger: Literal['proof-of-work', 'snowball', 'shards', 'pbft', 'hotstuff', 'raft'] | str = 'pbft',
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=16)',
        service: float = 0.01,
        block: int = 100,
        interval: float = 20.0,
        shard_size: int = 50,
        liars: float = 0.1,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""A ledger of one of six kinds, on any network.

        Args:
            max_steps: number of blocks
            ledger: kind of ledger
            network: network of the nodes; a message needs one round for each link
            service: time that a node needs for each message
            block: number of transactions in a block
            interval: mean time between two blocks with proof of work
            shard_size: smallest number of nodes in a shard
            liars: share of the nodes that lie, less than one half; their number is rounded down
        """

class _ExactlyLegislature(Protocol):
    def _checked_peer(self, other: Legislature, /) -> None: ...

class Legislature(_Legislature):
    """Bargaining over the division of a dollar, decided by a quota of votes."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyLegislature) -> Legislature: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=3)',
        weights: PerMember | str | Any = '{}',
        quota: int | float | str | Any = 'majority',
        recognition: Literal['random', 'rotating', 'fixed', 'proportional'] | str = 'random',
        probabilities: PerMember | str | Any = '{}',
        discount: float = 1.0,
        discounts: PerMember | str | Any = '{}',
        deadline: int | None = None,
        break_off: float = 0.0,
        generosity: float = 1.0,
        demand: float = 1.0,
        tremble: float = 0.0,
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Bargaining over the division of a dollar, decided by a quota of votes.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            network: network of members; a proposer can only give shares to its neighbours; directions are ignored
            weights: number of votes of each member, such as [2, 1, 1] or {ann: 2, bob: 1, carl: 1}; other members have one vote; without a network, the weights define the members
            quota: number of votes that pass a proposal, including the proposer's own vote; as a number, as the least share of all votes (0.65 or 65%), or as majority (more than half of all votes), two-thirds or unanimity
            recognition: choice of the proposer: at random (random), in the order of the nodes (rotating), always the first node (fixed), or at random in proportion to the weights (proportional)
            probabilities: probability that each member is the random proposer, as a list or by name; the numbers are divided by their sum; by default, they are equal
            discount: discount factor of all members for each round
            discounts: discount factors of single members, as a list or by name; they replace `discount` for these members
            deadline: maximum number of rounds; none: max_steps is the only limit
            break_off: probability that the negotiation breaks off after a failed proposal
            generosity: share that the proposer pays for a vote, as a multiple of the voting member's continuation value (the share that this member expects if the proposal fails)
            demand: share that a member demands for its vote, as a multiple of its continuation value
            tremble: probability that a vote is reversed by mistake; the proposer's own vote is never reversed
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyLocks(Protocol):
    def _checked_peer(self, other: Locks, /) -> None: ...

class Locks(_Locks):
    """Threads that compete for a lock."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyLocks) -> Locks: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        lock: Lock | str | Mapping[Any, Any] | type[Lock] = 'test-and-set',
        threads: int = 8,
        hold: int = 1,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Threads that compete for a lock.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            lock: lock that the threads use
            threads: number of threads
            hold: rounds that a thread stays in the critical section
        """

class _ExactlyMarket(Protocol):
    def _checked_peer(self, other: Market, /) -> None: ...

class Market(_Market):
    """A market of one good."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyMarket) -> Market: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'bluff',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        valuation: Valuation | str | Mapping[Any, Any] | PathLike[str] | DataFrame | Any | type[Valuation] = 'smith',
        institution: Institution | str | Mapping[Any, Any] | type[Institution] = 'continuous-double-auction',
        trader: Trader | str | Mapping[Any, Any] | type[Party] | type[Trader] = 'zero-intelligence',
        sellers: Trader | None | str | Mapping[Any, Any] | type[Party] | type[Trader] = None,
        network: Topology | None | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = None,
        periods: int = 5,
        shouts: int | None = None,
        tick: float = 0.01,
        tolerance: float = 0.05,
        roles: str | None | Any = None,
        traders: OwnStrategies | str | Any = '{}',
        mix: Mix | str | Any = '{}',
        ceiling: float | None = None,
        floor: float | None = None,
        tax: float = 0.0,
        parties: Table | None | str | Any = None,
        mix_side: Literal['both', 'buyers', 'sellers'] | str = 'both',
        escrow: bool = True,
        accidents: float = 0.0,
        reputation: Reputation | str | Mapping[Any, Any] | Any | type[Reputation] = 'none',
        gang: bool = True,
        node_ids: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""A market of one good.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            traitors: number of parties that lie or break deals
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: choice of the traitors' nodes; if there is only one seller or one buyer, the default draws them from the other side
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            valuation: values of the buyers' units and costs of the sellers' units; `shocks` changes them between periods
            institution: market institution, which turns prices into deals
            trader: strategy of the buyers, and of the sellers unless `sellers` is given; attribute(name=...) gives each trader its own; the default is equilibrium for private-values and common-values if one is known, and otherwise truthful in call-auction, uniform-price and second-price, except with common-values; the other institutions with one quote then have no default
            sellers: strategy of the sellers; none: the same strategy as the buyers
            network: network in which only neighbours can deal with each other; none: every buyer can deal with every seller; directions are ignored
            periods: number of trading periods; at the start of each period, traders have all their units again; with trader=equilibrium, the default is 1 unless values are redrawn
            shouts: maximum number of bids and asks in a period of a continuous double auction, including the turns of banned traders; a low limit reduces efficiency; none: 50 for each unit of the buyers and sellers, but 200 in all if language models or persons name prices
            tick: smallest difference between two prices; all prices are multiples of the tick
            tolerance: greatest price difference that counts as agreement, as a share of the mean price
            roles: node attribute with the values buyer and seller, such as attribute(name=side); by default, a column or attribute `role` that has only these values; none: the buyers and the sellers are placed at random
            traders: strategies of single traders, by name, such as {ann: zip}; they replace all other strategies for these traders
            mix: shares of strategies on each side of `mix_side`, such as {zip: 0.5, truthful: 0.5}; if the shares leave a rest, it uses `trader` and `sellers`
            ceiling: highest price that a buyer may pay; none: no ceiling
            floor: lowest price that a buyer may pay; none: no floor
            tax: tax for each unit traded; the seller pays it out of the price
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            mix_side: side of the market to which `mix` applies; with both, an only seller keeps the strategy `sellers`
            escrow: whether a broken deal moves nothing; false: the trader that breaks it keeps what it received
            accidents: probability that a trader fails in a deal by accident, which looks like a breach
            reputation: rule by which traders refuse partners after broken deals; it needs a network
            gang: whether traitors neither seek nor accuse each other, although they can still break their deals with each other; false: they treat each other like honest traders
            node_ids: whether the numbers 0 to n-1 of a matrix or a Python network are the ids of the parties, as they always are in a file of edges; none: they are in a DataFrame of edges, and otherwise you must choose if the parties have the same ids
        """

class _ExactlyMatching(Protocol):
    def _checked_peer(self, other: Matching, /) -> None: ...

class Matching(_Matching):
    """Bargaining on a network."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyMatching) -> Matching: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 10000,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'misreport',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'florentine-families',
        matching: MatchingInstitution | str | Mapping[Any, Any] | type[MatchingInstitution] = 'replacement',
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Bargaining on a network.

        Args:
            max_steps: maximum number of rounds
            traitors: number of parties that lie or break deals
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: choice of the traitors' nodes
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            network: network in which only neighbours can deal with each other; the value of a deal is the weight of the link, or 1 if links have no weights; directions are ignored
            matching: bargaining institution; it also defines whether parties are replaced after a deal
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyNegotiation(Protocol):
    def _checked_peer(self, other: Negotiation, /) -> None: ...

class Negotiation(_Negotiation):
    """Bargaining over several issues."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyNegotiation) -> Negotiation: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'bluff',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=2)',
        domain: Domain | str | Mapping[Any, Any] | PathLike[str] | Any | type[Domain] = 'random',
        procedure: Procedure | str | Mapping[Any, Any] | type[Procedure] = 'alternating-offers',
        tactic: Tactic | str | Mapping[Any, Any] | type[Party] | type[Tactic] = 'time-dependent',
        rivals: Tactic | str | Mapping[Any, Any] | type[Party] | type[Tactic] = 'time-dependent',
        tactics: OwnTactics | str | Any = '{}',
        information: Literal['private', 'utilities', 'complete'] | str = 'private',
        deadline: int | None = 100,
        break_off: float = 0.0,
        discounting: Literal['all', 'deals'] | str = 'all',
        parties: Table | None | str | Any = None,
        roles: RoleAttribute | GivenRoles | None | str | Any = None,
        capacity: int | None | str | Any = None,
        rival_offers: Literal['hidden', 'told', 'signed'] | str = 'hidden',
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Bargaining over several issues.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            traitors: number of parties that lie or break deals
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: choice of the traitors' nodes; if there is only one seller or one buyer, the default draws them from the other side
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            network: network in which neighbours negotiate with each other; all parties share one session if the network is complete and has one node for each party of the domain; directions are ignored
            domain: issues of the deal and preferences of the parties
            procedure: rules for offers and agreements
            tactic: tactic of the first party of each session, or of all parties as attribute(name=...); sealed-offers over one price has the default chatterjee-samuelson, and monotonic-concession has none
            rivals: tactic of all parties of a session except the first; it has the same default as `tactic`
            tactics: tactics of single parties, by name, such as {ann: micro}; they replace `tactic` and `rivals` for these parties
            information: whether parties know only their own preferences (private), also the utilities of the others but not their reservation values (utilities), or the preferences of all parties (complete)
            deadline: maximum number of rounds; none: max_steps is the only limit; by default, impatient parties that all play equilibrium get none, or, if a deal may be impossible, one that is too late to change the split
            break_off: probability that the negotiation breaks off after a round without a deal
            discounting: utilities that the discount factor reduces: those of deals and of no deal (all), or only those of deals (deals), in which case a party can reject a profitable last offer
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            roles: party of the domain that each node plays, as attribute(name=...) or by name, such as {ann: seller, '*': buyer}; neighbours with the same role have no session; by default, a column or attribute `role` that has only the domain's roles; none: the names of the nodes if all of them are roles, or else the earlier node of each link plays the first party
            capacity: greatest number of deals of a party, or of each party as attribute(name=...); its best offers in other sessions are its outside option; haggled deals need not be stable, and depend on the deadline and the price range; none: no limit
            rival_offers: what a party learns about the outside option of the other: nothing (hidden), what the other says (told), or what the other can prove (signed); with information=complete, a tactic such as zeuthen also sees the true option as part of the other's reservation value
        """

class _ExactlyOptimisation(Protocol):
    def _checked_peer(self, other: Optimisation, /) -> None: ...

class Optimisation(_Optimisation):
    """Distributed optimisation of the sum of private losses, with traitors."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyOptimisation) -> Optimisation: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 10000,
        data: DataSet | str | Mapping[Any, Any] | PathLike[str] | DataFrame | type[DataSet] = 'random',
        loss: Loss | str | Mapping[Any, Any] | type[Loss] = 'quadratic',
        ridge: float = 0.0,
        algorithm: Algorithm | str | Mapping[Any, Any] | type[Algorithm] = 'extra',
        allow_unstable: bool = False,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'petersen',
        weights: Scheme | str | Mapping[Any, Any] | PathLike[str] | Any | type[Scheme] = 'metropolis',
        rule: Rule | str | Mapping[Any, Any] | type[Party] | type[Rule] = 'linear',
        initial: Opening | str | Mapping[Any, Any] | Any | type[Opening] = 'uniform',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'stubborn',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        tolerance: float = 1e-06,
        rest: float = 1e-10,
        patience: int = 100,
        parties: Table | None | str | Any = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Distributed optimisation of the sum of private losses, with traitors.

        Args:
            max_steps: maximal number of steps in a run
            data: samples of the parties
            loss: loss of a prediction
            ridge: penalty for large coefficients: each party's loss contains this number times half of the sum of the squared coefficients
            algorithm: algorithm of the parties
            allow_unstable: whether to allow step sizes with which the estimates can diverge
            network: network of the parties; neighbours hear each other's estimates; directions are ignored
            weights: weights that parties give to their neighbours; they must be symmetric
            rule: rule by which honest parties combine what they hear; only geometric-median treats the coefficients together
            initial: initial estimates of each coefficient
            traitors: number of traitors: parties that lie or stay silent
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors: which vectors they send
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            tolerance: largest distance between estimates that counts as zero, in units of opinion; a tighter tolerance needs a smaller rest, or else the run ends too early to meet it
            rest: the run ends when every honest estimate changes by at most this number in a step, in units of opinion
            patience: number of quiet steps that end a run with your code, unless its class sets settles = True
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
        """

class _ExactlyPriceLedger(Protocol):
    def _checked_peer(self, other: PriceLedger, /) -> None: ...

class PriceLedger(_PriceLedger):
    """Negotiators, servers and traitors that try to get the prices of deals into all ledgers."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyPriceLedger) -> PriceLedger: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 2000,
        mechanism: Mechanism | str | Mapping[Any, Any] | type[Party] | type[Mechanism] = 'quorum',
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'torus(rows=6, columns=6)',
        witnesses: int | Iterable[int | str] | None | str | Any = None,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'misreport(factor=1.5)',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        head_start: bool = True,
        pairs: int = 1,
        tactic: Tactic | str | Mapping[Any, Any] | type[Party] | type[Tactic] = 'time-dependent',
        buyer_bluff: float = 0.0,
        seller_bluff: float = 0.0,
        guess_error: float = 0.5,
        relative_tolerance: float = 0.01,
        parties: Table | None | str | Any = None,
        channel: Channel | str | Mapping[Any, Any] | type[Channel] = 'constant',
        lies_use_channel: bool = True,
        resends: int = 0,
        patience: int = 100,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Negotiators, servers and traitors that try to get the prices of deals into all ledgers.

        Args:
            max_steps: maximal number of rounds; unless you give it, plain averaging with constant lies is solved for its state of rest at this limit
            mechanism: rule by which servers learn prices from their neighbours
            network: network of the servers; the weights of its links matter only for `link-delay`
            witnesses: servers that receive the deals from the negotiators: a number of random servers, or a list of node ids or names; by default, just over a third of the servers
            traitors: number of servers that lie or crash; witnesses can be among them
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors; by default, they all add 50 % to the price
            placement: choice of the traitors' nodes
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            head_start: whether the traitors speak one round before the witnesses; a lie held by a partition keeps its lead
            pairs: number of pairs of a buyer and a seller, each of which bargains over one deal; a class of servers handles only one
            tactic: tactic of all negotiators
            buyer_bluff: share of the way from their true values to 0 by which the buyers bluff
            seller_bluff: share of the way from their true costs to 100 by which the sellers bluff
            guess_error: greatest error of a server's private guess, as a share of the true price
            relative_tolerance: greatest error of an entry that counts as true, as a share of the true price
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            channel: losses, delays and partitions of the messages, including the lies unless lies_use_channel is False
            lies_use_channel: whether the channel also delays and loses lies; otherwise, they arrive in the next round
            resends: number of further rounds in which a server sends each vote, proof or announcement again
            patience: number of uneventful rounds that end a run which may not be over, such as one with your code
        """

class _ExactlyRegisters(Protocol):
    def _checked_peer(self, other: Registers, /) -> None: ...

class Registers(_Registers):
    """Registers that several servers replicate."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyRegisters) -> Registers: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=5)',
        protocol: MessagesProtocol | str | Mapping[Any, Any] | type[Party] | type[MessagesProtocol] = 'abd',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'crash',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        f: int | Literal['traitors'] | str | None = None,
        channel: Channel | str | Mapping[Any, Any] | type[Channel] = 'constant',
        scheduler: Scheduler | str | Mapping[Any, Any] | type[Scheduler] = 'earliest',
        pace: float = 1.0,
        allow_below_bound: bool = True,
        max_events: int | None = None,
        parties: Table | None | str | Any = None,
        clients: int = 2,
        liars: int = 0,
        client_conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'crash',
        commands: int = 10,
        keys: int = 1,
        reads: float = 0.5,
        pause: float = 0.0,
        warmup: float = 0.0,
        rate: float | None = None,
        service: float = 0.0,
        relay: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        schedule: Schedule | None = None,
        traced: bool = False,
        seed: Any = None,
    ) -> None:
        r"""Registers that several servers replicate.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000 or the planned steps if they are more, times the length of a relay's longest route if termination is guaranteed
            network: network of the n servers: who can send to whom; client k is linked with server k mod n and with its neighbours
            protocol: protocol by which clients write and read
            traitors: number of faulty servers, which lie or fail
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the faulty servers
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            f: number of faulty servers that the protocol is configured to tolerate; None: for ledgers and registers, the greatest number that it tolerates among the servers; for disks, the number of faulty servers; traitors: always the number of faulty servers
            channel: delays and faults of the network
            scheduler: order in which pending events happen
            pace: length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds
            allow_below_bound: whether to allow a run with too few parties or too many traitors for the protocol's guarantees
            max_events: maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            clients: number of clients
            liars: number of faulty clients, which lie or fail; they have the highest node ids
            client_conduct: behaviour of the faulty clients
            commands: number of commands of each client
            keys: number of storage keys; each command writes or reads one of them
            reads: probability that a command is a read
            pause: time that a client waits between an answer and its next command, in rounds
            warmup: time before the clients' first commands, in rounds, for example for an election; latency and throughput do not include it
            rate: number of commands that all clients together send per round, at random times and without waiting for answers (open loop); None: each client sends its next command after an answer (closed loop)
            service: time that a server needs for each message from others, in rounds; it handles one at a time
            relay: whether parties relay messages between parties without a link, over disjoint routes; none: they do so if the network is not complete, unless the protocol is a class of agents
        """

class _ExactlySampling(Protocol):
    def _checked_peer(self, other: Sampling, /) -> None: ...

class Sampling(_Sampling):
    """Voters that ask random samples of each other: Slush, Snowflake and Snowball."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlySampling) -> Sampling: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        rule: Literal['slush', 'snowflake', 'snowball'] | str = 'snowball',
        voters: int = 1000,
        k: int = 20,
        alpha: int = 14,
        beta: int = 20,
        split: float = 0.5,
        traitors: int = 0,
        traitor_share: float | None = None,
        lie: Literal['balance', 'minority', 'opposite', 'random', 'silent'] | str = 'balance',
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Voters that ask random samples of each other: Slush, Snowflake and Snowball.

        Args:
            max_steps: maximal number of rounds
            rule: rule by which voters adopt opinions and decide
            voters: number of voters
            k: number of other voters that a voter asks in each round
            alpha: number of equal answers that make a success: more than half of k, and at most k
            beta: number of successes in a row after which a voter decides; for slush, the number of rounds
            split: share of the honest voters whose first opinion is 1
            traitors: number of voters that lie
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            lie: answer of the liars: opinions that balance all answers (balance), the opinion that fewer honest voters have (minority), the opinion that the asking voter does not have (opposite), a random one in each round (random), or none (silent)
        """

class _ExactlyServers(Protocol):
    def _checked_peer(self, other: Servers, /) -> None: ...

class Servers(_Servers):
    """A ledger that several servers replicate."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyServers) -> Servers: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=5)',
        protocol: MessagesProtocol | str | Mapping[Any, Any] | type[Party] | type[MessagesProtocol] = 'pbft',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'forging',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        f: int | Literal['traitors'] | str | None = None,
        channel: Channel | str | Mapping[Any, Any] | type[Channel] = 'constant',
        scheduler: Scheduler | str | Mapping[Any, Any] | type[Scheduler] = 'earliest',
        pace: float = 1.0,
        allow_below_bound: bool = True,
        max_events: int | None = None,
        parties: Table | None | str | Any = None,
        clients: int = 2,
        liars: int = 0,
        client_conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'forging',
        commands: int = 10,
        keys: int = 1,
        reads: float = 0.5,
        pause: float = 0.0,
        warmup: float = 0.0,
        rate: float | None = None,
        service: float = 0.0,
        relay: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        schedule: Schedule | None = None,
        traced: bool = False,
        seed: Any = None,
    ) -> None:
        r"""A ledger that several servers replicate.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000 or the planned steps if they are more, times the length of a relay's longest route if termination is guaranteed
            network: network of the n servers: who can send to whom; client k is linked with server k mod n and with its neighbours
            protocol: protocol by which the servers replicate the ledger; the default is raft if the conduct only crashes, or loses or delays messages
            traitors: number of faulty servers, which lie or fail
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the faulty servers
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            f: number of faulty servers that the protocol is configured to tolerate; None: for ledgers and registers, the greatest number that it tolerates among the servers; for disks, the number of faulty servers; traitors: always the number of faulty servers
            channel: delays and faults of the network
            scheduler: order in which pending events happen
            pace: length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds
            allow_below_bound: whether to allow a run with too few parties or too many traitors for the protocol's guarantees
            max_events: maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            clients: number of clients
            liars: number of faulty clients, which lie or fail; they have the highest node ids
            client_conduct: behaviour of the faulty clients
            commands: number of commands of each client
            keys: number of storage keys; each command writes or reads one of them
            reads: probability that a command is a read
            pause: time that a client waits between an answer and its next command, in rounds
            warmup: time before the clients' first commands, in rounds, for example for an election; latency and throughput do not include it
            rate: number of commands that all clients together send per round, at random times and without waiting for answers (open loop); None: each client sends its next command after an answer (closed loop)
            service: time that a server needs for each message from others, in rounds; it handles one at a time
            relay: whether parties relay messages between parties without a link, over disjoint routes; none: they do so if the network is not complete, unless the protocol is a class of agents
        """

class _ExactlySettlement(Protocol):
    def _checked_peer(self, other: Settlement, /) -> None: ...

class Settlement(_Settlement):
    """A market whose deals are settled on a ledger."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlySettlement) -> Settlement: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'misreport',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        valuation: Valuation | str | Mapping[Any, Any] | PathLike[str] | DataFrame | Any | type[Valuation] = 'smith',
        network: Topology | None | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = None,
        rule: Rule | str | Mapping[Any, Any] | type[Party] | type[Rule] = 'w-msr',
        quorum: bool = True,
        proofs: bool = True,
        servers: int = 4,
        faulty_servers: int | None = None,
        protocol: MessagesProtocol | str | Mapping[Any, Any] | type[Party] | type[MessagesProtocol] = 'pbft',
        server_conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'forging',
        periods: int = 5,
        patience: int = 50,
        tick: float = 0.01,
        tolerance: float = 0.001,
        server_placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        ranked: bool = False,
        parties: Table | None | str | Any = None,
        roles: str | None | Any = None,
        node_ids: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""A market whose deals are settled on a ledger.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            traitors: number of parties that lie or break deals
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: choice of the traitors' nodes
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            valuation: values of the buyers' units and costs of the sellers' units
            network: network in which neighbours make deals and forward messages, with one node for each trader; none: all traders are neighbours; directions are ignored
            rule: rule by which a trader averages the prices of all traders; by default, w-msr ignores the f lowest and the f highest prices, where f is the greatest number below a third of the traders; linear: no price is ignored; w-msr(f=n-1) with n traders: no averaging
            quorum: whether the servers vote on each block; false: one server, drawn for each block, commits it alone
            proofs: whether parties check proofs of ownership, signatures of transfers, and receipts of servers
            servers: number of servers
            faulty_servers: number of servers that lie or fail; none: the same share as among the traders, rounded down
            protocol: protocol by which the servers vote
            server_conduct: behaviour of the faulty servers
            periods: number of trading periods
            patience: maximal time for the vote on a block, in rounds
            tick: smallest unit of money; prices of deals are rounded to it
            tolerance: greatest error of a price with which a property still holds, as a share of the range of permitted prices
            server_placement: choice of the faulty servers; first: the servers that lead the first votes
            ranked: whether the names of the traders follow their ranks in each run, so that a placement can choose by rank: buyer 1 has the highest value, and seller 1 the lowest cost
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            roles: node attribute with the values buyer and seller, such as attribute(name=side); by default, a column or attribute `role` that has only these values; none: the buyers and the sellers are placed at random
            node_ids: whether the numbers 0 to n-1 of a matrix or a Python network are the ids of the parties, as they always are in a file of edges; none: they are in a DataFrame of edges, and otherwise you must choose if the parties have the same ids
        """

class _ExactlyShards(Protocol):
    def _checked_peer(self, other: Shards, /) -> None: ...

class Shards(_Shards):
    """A ledger whose nodes are divided into shards."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyShards) -> Shards: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 100,
        nodes: int = 1000,
        shards: int = 10,
        traitors: int = 0,
        traitor_share: float | None = None,
        capacity: int = 100,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""A ledger whose nodes are divided into shards.

        Args:
            max_steps: number of epochs
            nodes: number of nodes
            shards: number of shards, whose sizes differ by at most 1
            traitors: number of nodes that lie
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            capacity: number of transactions that a shard can process in an epoch
        """

class _ExactlySwarm(Protocol):
    def _checked_peer(self, other: Swarm, /) -> None: ...

class Swarm(_Swarm):
    """Robots in the plane that meet, take a formation, fly together or cover an area."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlySwarm) -> Swarm: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 500,
        behaviour: Behaviour | str | Mapping[Any, Any] | type[Behaviour] = 'vicsek',
        robots: int = 100,
        side: float = 5.0,
        sight: float = 1.0,
        speed: float = 0.1,
        noise: float = 0.0,
        clearance: float = 0.0,
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'stubborn',
        tolerance: float = 0.001,
        patience: int = 100,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Robots in the plane that meet, take a formation, fly together or cover an area.

        Args:
            max_steps: maximal number of steps in a run
            behaviour: how robots choose their motion
            robots: number of robots
            side: side length of the square in which the robots start
            sight: greatest distance at which robots see each other
            speed: greatest distance that a robot moves in a step
            noise: in each step, each robot turns by a random angle of at most half of this number
            clearance: smallest distance that robots keep, traitors too; 0: they do not avoid collisions
            traitors: number of traitors: robots that move differently
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors: it chooses both parts of their velocity
            tolerance: largest difference between robots that counts as agreement on their goal
            patience: number of quiet steps that end a run with your code, unless its class sets settles = True
        """

class _ExactlyTreaty(Protocol):
    def _checked_peer(self, other: Treaty, /) -> None: ...

class Treaty(_Treaty):
    """Ratification of a deal: n parties vote, and a quorum of votes makes the deal binding."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyTreaty) -> Treaty: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'complete(n=4)',
        protocol: MessagesProtocol | str | Mapping[Any, Any] | type[Party] | type[MessagesProtocol] = 'ratification',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'silent',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        f: int | None = None,
        channel: Channel | str | Mapping[Any, Any] | type[Channel] = 'constant',
        scheduler: Scheduler | str | Mapping[Any, Any] | type[Scheduler] = 'earliest',
        pace: float = 1.0,
        allow_below_bound: bool = True,
        max_events: int | None = None,
        parties: Table | None | str | Any = None,
        domain: Domain | str | Mapping[Any, Any] | PathLike[str] | Any | type[Domain] = 'random(parties=4, reservation=0.4)',
        draft: Literal['passable', 'selfish', 'utilitarian'] | str = 'passable',
        relay: bool | None = None,
        node_ids: bool | None = None,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        schedule: Schedule | None = None,
        traced: bool = False,
        seed: Any = None,
    ) -> None:
        r"""Ratification of a deal: n parties vote, and a quorum of votes makes the deal binding.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000 or the planned steps if they are more, times the length of a relay's longest route if termination is guaranteed
            network: network of the parties: who can send to whom; messages travel along arcs only
            protocol: protocol by which countries vote; its parameters define how many votes a deal needs
            traitors: number of traitors: parties that lie or fail
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            f: number of traitors that the protocol is configured to tolerate; None: the number of traitors, or, if they recover completely, the largest number that is faulty at the same time
            channel: delays and faults of the network
            scheduler: order in which pending events happen
            pace: length of a protocol round, in rounds of the network; the protocol's timers count protocol rounds
            allow_below_bound: whether to allow a run with too few parties or too many traitors for the protocol's guarantees
            max_events: maximal number of events in a run; none: 1,000,000, times the same factor as for max_steps
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            domain: issues of the deal and preferences of the countries; the domain needs one party for each node, and its discount is ignored
            draft: deal that country 0 drafts: its best deal among those that a quorum would accept (passable), its best deal of all (selfish), or the deal with the greatest sum of utilities (utilitarian)
            relay: whether parties relay messages between parties without a link, over disjoint routes; none: they do so if the network is not complete, unless the protocol is a class of agents
            node_ids: whether the numbers 0 to n-1 of a matrix or a Python network are the ids of the parties, as they always are in a file of edges; none: they are in a DataFrame of edges, and otherwise you must choose if the parties have the same ids
        """

class _ExactlyTwoGenerals(Protocol):
    def _checked_peer(self, other: TwoGenerals, /) -> None: ...

class TwoGenerals(_TwoGenerals):
    """Coordinated attack of two generals over a channel that loses messages."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyTwoGenerals) -> TwoGenerals: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int = 1000,
        strategy: Literal['handshake', 'random-key'] | str = 'handshake',
        rounds: int = 3,
        loss: float = 0.1,
        copies: int = 1,
        cut: int = 0,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Coordinated attack of two generals over a channel that loses messages.

        Args:
            max_steps: maximal number of steps in a run; the default grows to cover a planned length, such as periods
            strategy: messages in turn, which confirm each other (handshake), or messages of both generals in each round and a secret key (random-key)
            rounds: rounds before the attack; a handshake has one message in each round
            loss: probability that a copy of a message is lost
            copies: copies of each message; the message is lost if all copies are lost
            cut: number of final rounds in which an adversary destroys all messages; 1 is the worst case
        """

class _ExactlyVectors(Protocol):
    def _checked_peer(self, other: Vectors, /) -> None: ...

class Vectors(_Vectors):
    """Consensus on vectors, with traitors."""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _ExactlyVectors) -> Vectors: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        max_steps: int | None = None,
        network: Topology | str | Mapping[Any, Any] | PathLike[str] | Any | type[Topology] = 'karate',
        rule: Rule | str | Mapping[Any, Any] | type[Party] | type[Rule] = 'median',
        weights: Scheme | str | Mapping[Any, Any] | PathLike[str] | Any | type[Scheme] = 'metropolis',
        initial: Opening | str | Mapping[Any, Any] | Any | type[Opening] = 'uniform',
        traitors: int = 0,
        traitor_share: float | None = None,
        conduct: Conduct | str | Mapping[Any, Any] | type[Party] | Any | type[Conduct] = 'stubborn',
        placement: Placement | str | Mapping[Any, Any] | type[Placement] = 'random',
        corruptible: str | Iterable[int | str] | None | Any = None,
        tolerance: float = 1e-06,
        patience: int = 100,
        parties: Table | None | str | Any = None,
        dimensions: int = 2,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ('steps',),
        seed: Any = None,
    ) -> None:
        r"""Consensus on vectors, with traitors.

        Args:
            max_steps: maximal number of steps in a run; none: 1,000, but slow runs of linear and w-msr go on until they rest, for up to 50,000 steps without traitors and 100,000 with constant lies
            network: network of the parties; neighbours hear each other's opinions; by default the links of the trust matrix, if `weights` has one
            rule: rule by which honest parties update their opinions
            weights: weights that parties give to their neighbours; if the network is directed, the default is uniform, and schemes for undirected networks treat each arc as an edge
            initial: initial opinions
            traitors: number of traitors: parties that lie or stay silent
            traitor_share: share of traitors, in place of `traitors`; their number is rounded to the nearest integer, halves up
            conduct: behaviour of the traitors: which opinions they quote
            placement: placement of the traitors in the network
            corruptible: parties among which every placement chooses: a class, a role, the value of a node attribute, or a list of nodes; by default all
            tolerance: largest range of honest opinions that counts as agreement, in units of opinion
            patience: number of quiet steps that end a run with your code, unless its class sets settles = True
            parties: table with one row for each party, as the path of a file or a data frame; other parameters read its columns with attribute(name=...)
            dimensions: number of coordinates of an opinion; if `initial` reads several columns, their number
        """
