"""Society: a plain Mesa model with the networks, traitors and conducts of accord's own models."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, partial
from itertools import repeat
from math import floor
from numbers import Integral
from typing import Any, cast

import mesa
from mesa.agent import AgentSet

from ...agents.party.base import Party
from ...core.calls import count_as_one_call
from ...core.display import Displayed
from ...core.errors import InputError, quote_value
from ...core.nodes import resolve_node_names
from ..mesa_bridge.clock import guard_clock
from ..mesa_bridge.default_grid import DefaultGrid
from ..mesa_bridge.restoring import restore_state
from ..mesa_model.acts import Acts
from ..mesa_model.call_settings import HEAD_START, LIES_USE_CHANNEL
from ..messages.channels import Channel, channels
from ..networks.network import Network
from ..seeds import Purpose
from .agents_by_type import AgentsByType, list_under_class, pose_as_class
from .channel import PERFECT, check_channel
from .copying import AgentsFirst
from .corruption import assign_conduct, assign_copied_trait
from .hearing import transmit_statement
from .honest_values import Assignments
from .imitation import ImitationRule, imitate_neighbours
from .kinds import is_agent_class
from .members import create_founders
from .observers import admit_observer, dismiss_observer, is_observer
from .reporters import warn_of_missed_reports
from .run import SocietyRun
from .run_lookup import find_or_create_run
from .spread_result import SpreadResult
from .spreading import spread_price
from .state import Member, Neighbours, SocietyState
from .turnover import add_newcomer, remove_member
lazy from ..mesa_bridge.network_space import NetworkSpace

__all__ = ["Society"]

# The user's agents have further attributes, so type checkers accept any attribute in the user's code.


class Society[MemberT: Member = Any](Displayed, SocietyState[MemberT]):
    """A base for your own Mesa model, which puts an agent on each node of a network and makes some of them traitors.

    Write a subclass with these methods:

    - ``__init__(self, **settings)`` calls ``super().__init__(**settings)``, and prepares the agents in `at`.
    - ``step()`` lets the agents interact. `meetings` yields random pairs of neighbours, `hear` returns what one agent
      tells another, `spread` passes a price through the network, and `rewire` changes a link. `add_agent` lets an
      agent join with a new node, and ``agent.remove()`` takes one out with its links.

    As in the built-in models, you can then sweep over the settings below and over dotted names such as ``network.n``.
    To change the default of a setting, name it in your own signature and pass it on unchanged. Each run reports the
    columns `nodes`, `edges`, `traitor_nodes`, `honest_gain` and `traitor_gain`. With several classes, it also lists
    them in `agent_classes`, and reports the honest mean of each, such as `honest_gain_Trader`. The recorded parties
    then have the column `agent_class`. A reporter with one of these names takes precedence.

    Each agent already has these attributes when its ``__init__`` is called:

    - `node`, from 0, which is also its `unique_id`, its `party` in the results, and the `partner` in deals;
    - `label` and `data`, the name of the node and a dict with its attributes;
    - `neighbours`, a list of agents (a loop over it sees the entries at its start, even if it calls `rewire`);
    - `is_traitor`, which says whether it is a traitor now;
    - `conduct`, which is None while it is honest, and through which passes whatever others learn from it;
    - `gain`, which starts at 0 and is changed only by your code.

    To corrupt or cure an agent, assign `conduct`. It takes the same values as the parameter, and None or "honest" for a
    cure. `is_traitor` follows at once. `traitor_nodes`, the gains and their changes count an agent as a traitor if it
    ever was one, and the column `acting_conducts` lists the conducts that acted in such a run.

    If agents join or leave, the gains and `traitor_nodes` cover all that took part, and reporters cover those present.
    Changes compare only the agents of the initial network, whose size is in `nodes`.

    Any agents that you create without `add_agent` are observers without a node. They have `conduct` and `is_traitor`,
    and lie like all others, but you must set attributes such as `gain` yourself. If an observer has one of accord's
    classes, its `node` merely repeats its `unique_id`.

    Parameters
    ----------
    kind
        The class of the agents. Its constructor receives only the model. For several classes, give a function of a
        node and its attributes, such as ``lambda node, data: Notary if node < 7 else Trader``.
        ``agents.select(agent_type=Notary)`` then returns the agents of one class, including its traitors.
    network
        A topology, a file or a graph; by default ``complete(n=10)``. Links are undirected.
    traitors
        Number of traitors; by default 0.
    conduct
        Behaviour of the traitors; by default `misreport`, which lies in both talk and trade. If you give a
        subclass of `Traitor`, each traitor has both its methods and those of its node's class.
    placement
        Choice of the traitors' nodes; by default `random`. ``among(Notary)`` draws them from one class, and `worst`
        and `witnesses` need a sweep.
    corruptible
        The agents among which every placement chooses: a class, a role, the value of an attribute, or a list of nodes;
        by default all. It does not limit your own assignments to `conduct`.
    parties
        A table with a row for each agent. If the table or the graph has an attribute `role`, conducts can be given by
        role, as in ``conduct={"supplier": "breach"}``.
    channel
        Faults of the links, such as ``loss(p=0.2)``; by default none. `spread` takes the same channels as the model
        `price-ledger`, and `hear` takes only loss and partitions.
    rng
        The seed. In a sweep, the network and the traitors are drawn from the run's seed instead, so use
        `accord.Result.replay` rather than `model_seed` to repeat a run.
    **kwargs
        Parts of the settings, as in ``**{"network.n": 20}``. Mesa's `seed` and `scenario` are accepted, too.
        `traitor_share` gives the traitors as a share of the nodes.

    Attributes
    ----------
    at : list
        The present agents with a node, in the order of their nodes. A loop over it skips those that join or leave
        meanwhile. Once the nodes have gaps, as after the first departure, it refuses an index, so use `party`.
    initial_network : Network
        The network at the start. Its `adjacency` has the weights of the links, which the methods ignore. The weights
        of opposite arcs are added up.
    given_network : Network
        The network as it was given, with the direction and the weight of each arc.
    grid : mesa.discrete_space.Network
        The present links and the agents, for Mesa's drawings, unless you set `grid` or `space` yourself. To change a
        link, use `rewire`.
    says : Says
        Set this attribute to declare what traitors can say in `hear`.

    Raises
    ------
    InputError
        If a setting is invalid, or if your constructor has dropped or changed it.

    Examples
    --------
    Agents adopt any higher price that they hear, so one traitor's claim reaches them all:

    >>> import accord
    >>> class Rumour(accord.Society):
    ...     def __init__(self, **settings):
    ...         super().__init__(**settings)
    ...         for agent in self.at:
    ...             agent.price = 2
    ...
    ...     def step(self):
    ...         for listener, speaker in self.meetings(50):
    ...             listener.price = max(listener.price, self.hear(listener, speaker, "price"))
    >>> town = Rumour(network="path(n=4)", traitors=1, conduct="stubborn(value=9)", rng=1)
    >>> town.step()
    >>> [agent.price for agent in town.at if not agent.is_traitor]
    [9, 9, 9]
    """

    at: list[MemberT]
    running = True  # Mesa 4 lacks it
    _run_class = SocietyRun
    _is_creating_agents = False
    grid: Any = DefaultGrid()

    @count_as_one_call
    def __init__(
        self,
        kind: type[mesa.Agent] | Callable[[int, dict[str, Any]], type[mesa.Agent]] = mesa.Agent,
        *,
        network: Any = None,
        traitors: int | None = None,
        conduct: Any = None,
        placement: Any = None,
        corruptible: Any = None,
        parties: Any = None,
        channel: Channel | str | None = None,
        rng: Any = None,
        **kwargs: Any,
    ) -> None:
        of_mesa = {name: kwargs.pop(name) for name in ("seed", "scenario") if name in kwargs}
        self._copier_of_accord = AgentsFirst()
        self._acts_of_accord = Acts()
        self._assignments_of_accord = Assignments()
        self._unwatched_step: Any = self.step
        self.step: Any = self._make_watched_step  # Mesa's constructor wraps this attribute
        guard_clock(self)
        super().__init__(rng=rng, **of_mesa)

        named = {"network": network, "traitors": traitors, "conduct": conduct, "placement": placement}
        given = {**named, "corruptible": corruptible, "parties": parties, "channel": channel, **kwargs}
        settings = {name: value for name, value in given.items() if value is not None}
        seed = of_mesa.get("seed") if rng is None else rng
        run = find_or_create_run(
            type(self),
            settings,
            lambda: int(seed if isinstance(seed, Integral) else self.rng.integers(2**63)),
        )
        self.initial_network: Network = run.network
        self._luck = run.seed.stream(Purpose.CONDUCT)
        self._given_network_of_accord = run._given_network

        # a constructor can also fix or compute the channel, which is then not a setting of the run
        chosen = channels.choose(run.scenario._find_channel() or channel or PERFECT)
        chosen = resolve_node_names(chosen, run.network.node_labels)
        self._channel_of_accord: Channel = PERFECT if chosen == PERFECT else chosen
        check_channel(self._channel_of_accord, run.network.n)
        self._channel_luck = run.seed.stream(Purpose.CHANNEL)
        self._server_luck = run.seed.stream(Purpose.RULE)
        self._has_used_channel = False
        # no cached property, because it would slow down the access to all attributes
        self._losses_of_accord = None

        self._topics = {}
        self._direct_topics = {}
        self._topics_of_observers = set()
        self._has_checked_reporters = False
        self._last_id = run.network.n - 1
        self._kind_of_newcomers = kind if is_agent_class(kind) else None
        create_founders(self, kind, run)

    def __init_subclass__(cls, **keywords: Any) -> None:
        """Keep some names from hiding those of a mixin that follows `Society` among the bases."""
        super().__init_subclass__(**keywords)
        for name in ("add_agent", "party", "spread", "given_network", "plot", "_repr_html_"):
            owners = [owner for owner in cls.__mro__ if name in vars(owner)]
            if owners[0] in (Society, Displayed) and len(owners) > 1:
                setattr(cls, name, vars(owners[1])[name])

    def __setstate__(self, state: Any) -> None:
        """Restore a pickled or copied society."""
        restore_state(self, state, super())
        self._copier_of_accord.departed = self._roster_of_accord.departed

    @cached_property
    def given_network(self) -> Network:
        """The network as it was given, with the direction and the weight of each arc."""
        return self._given_network_of_accord

    def _update_default_grid(self) -> NetworkSpace | None:
        """Return the space with the present links; None before the society has agents."""
        if not hasattr(self, "at"):
            return None
        if self._grid_of_accord is None:
            self._grid_of_accord = NetworkSpace(self.initial_network.to_networkx(ids=True), self.random)

        present = self._roster_of_accord.present_by_node
        self._grid_of_accord.set_nodes(present)
        self._grid_of_accord.set_links((one.node, other.node) for one, other in Society.links(self))
        self._grid_of_accord.seat_agents(present)
        return self._grid_of_accord

    def _make_watched_step(self, *args: Any, **kwargs: Any) -> None:
        with self._assignments_of_accord.allow_watching_assignments():
            self._unwatched_step(*args, **kwargs)
        for topic in self._topics.values():
            topic.check_range(self.at)
        # the user creates the collector after the constructor of `Society`
        if not self._has_checked_reporters:
            self._has_checked_reporters = True
            warn_of_missed_reports(self)

    def _assign_conduct(self, agent: MemberT, choice: Any) -> None:
        """Corrupt or cure an agent. The descriptor `conduct` calls this method."""
        is_complete_member = self._is_agent_on_a_node(agent) and not self._is_creating_agents
        if is_complete_member or is_observer(self, agent):
            assign_conduct(self, agent, choice)
        else:  # such as a copy of an agent
            agent._conduct_of_accord = choice

    @property
    def agents_by_type(self) -> dict[type[mesa.Agent], AgentSet]:
        """The agents, grouped by class. A traitor is in the group of the honest class of its node.

        A class of traitors is no key, so a loop meets each agent once. If you look it up, you get its present agents.
        """
        return AgentsByType(self) if self._classes else super().agents_by_type

    def register_agent(self, agent: mesa.Agent) -> None:
        """Add an agent, and give it its id. Mesa calls this method when an agent is created."""
        super().register_agent(agent)
        if self._is_agent_on_a_node(agent):
            agent.unique_id = agent.node
            list_under_class(self, agent, type(agent), self._roster_of_accord.kinds[agent.node])
        else:
            self._last_id += 1
            agent.unique_id = self._last_id
            if isinstance(agent, Party):  # its default `node` can be that of a member
                vars(agent).setdefault("node", self._last_id)
            admit_observer(self, agent)

    def deregister_agent(self, agent: mesa.Agent) -> None:
        """Take an agent out, with its links. Mesa calls this method for ``agent.remove()``."""
        member = cast(Member, agent)
        if self._is_agent_on_a_node(agent):
            remove_member(self, member)
            honest_class = self._roster_of_accord.kinds[member.node]
        else:
            honest_class = dismiss_observer(self, member)

        with pose_as_class(agent, honest_class):
            super().deregister_agent(agent)
        for topic in self._topics.values():
            topic.forget_speaker(member)

    def add_agent(
        self,
        kind: type[mesa.Agent] | None = None,
        *,
        neighbours: Iterable[MemberT] = (),
        conduct: Any = None,
        data: Mapping[str, Any] | None = None,
    ) -> MemberT:
        """Create an agent on a new node, link it to some present agents, and return it.

        It has the same attributes as the others when its ``__init__`` is called. Its `node` is the next `unique_id`,
        so no number is used twice. If the network has names, its `label` is "new-" and this number.

        Parameters
        ----------
        kind
            Its class; by default that of the society. If a function has chosen the classes, you must name one.
        neighbours
            The agents to which it is linked. An agent that occurs twice gets a double link.
        conduct
            Makes it a traitor. It takes the same values as the attribute, such as ``attacker.conduct``.
        data
            The attributes of its node, such as its `role`.

        Raises
        ------
        InputError
            If an argument is invalid, or a neighbour has no node in this society.

        Examples
        --------
        >>> import accord
        >>> town = accord.Society(network="path(n=3)", rng=1)
        >>> town.party(1).remove()
        >>> bridge = town.add_agent(neighbours=town.at)
        >>> [(one.node, other.node) for one, other in town.links()]
        [(0, 3), (2, 3)]
        """
        agent = add_newcomer(self, kind, neighbours, conduct, data)
        return cast(MemberT, agent)

    def party(self, node: int) -> MemberT:
        """Return the agent of a node.

        Raises
        ------
        InputError
            If this agent has left, or if there is no such node.
        """
        roster = self._roster_of_accord
        if self._are_servers_playing and roster.has_gaps:
            raise InputError(
                "the servers in spread are numbered from 0, but the nodes of this society have gaps",
                "find a server's agent with list(society.at)[server.node]",
            )
        if node in roster.present_by_node:
            return cast(MemberT, roster.present_by_node[node])
        if node in roster.kinds:
            raise InputError(f"the agent of node {node} has left", "take the present agents from model.at")
        raise InputError(
            f"node={quote_value(node)} is not in this society", "give the node of an agent in model.at"
        )

    def _note_turnover(self) -> None:
        """Let the lies that depend on all agents follow an agent that has joined or left."""
        self._assignments_of_accord.drop_watchers()
        for topic in self._topics.values():
            topic.note_turnover()

    def links(self) -> list[tuple[MemberT, MemberT]]:
        """Return the two agents of each present link, with the lower node first. Loops are left out."""
        # Many models call this method in each step, and a loop over a slice of `Neighbours` is faster. The user may
        # have assigned another collection, such as a set.
        agents: list[Any] = self._roster_of_accord.present
        return [
            (one, other)
            for one in agents
            for other in (one.neighbours[:] if type(one.neighbours) is Neighbours else one.neighbours)
            if one.node < other.node
        ]

    def meetings(self, count: int | None = None) -> Iterator[tuple[MemberT, MemberT]]:
        """Yield random agents, each with a random one of its present neighbours.

        Parameters
        ----------
        count
            Number of draws, with replacement; by default the number of present agents. An agent without neighbours
            misses its turn, and one with a loop can meet itself.
        """
        if count is not None and not (isinstance(count, Integral) and count >= 0):
            raise InputError(
                f"count={quote_value(count)} is not a number of meetings", "give a whole number, or omit it"
            )

        # many models spend most of their time in this loop, in which `repeat`, `floor` and `try` are fastest
        agents: list[Any] = self._roster_of_accord.present
        draw = self.random.random
        for _ in repeat(None, len(agents) if count is None else count):
            try:
                one = agents[floor(draw() * len(agents))]
            except IndexError:  # all agents have left
                return
            luck = draw()
            if neighbours := one.neighbours:
                yield one, neighbours[floor(luck * len(neighbours))]

    def rewire(self, agent: MemberT, old: MemberT | None, new: MemberT | None) -> None:
        """Replace the link from `agent` to `old` with one to `new`. With None for one of them, add or cut a link.

        Loops and double links are permitted, because many published models have them. A neighbour then occurs twice in
        `neighbours`. To prevent them, choose `new` among the other agents.

        Raises
        ------
        InputError
            If an agent has no node, or if `old` is not a neighbour.
        """
        if not (self._is_agent_on_a_node(agent) and (new is None or self._is_agent_on_a_node(new))):
            raise InputError(
                "rewire links only agents with a node in this society", "take them from model.at"
            )

        if old is not None:
            try:
                agent.neighbours.remove(old)
            except ValueError:
                raise InputError(
                    f"old is not a neighbour of agent {agent.label}", "give a neighbour, or None"
                ) from None
            old.neighbours.remove(agent)
        if new is not None:
            agent.neighbours.append(new)
            new.neighbours.append(agent)

        if self._grid_of_accord is not None:
            for other in (old, new):
                if other is not None:
                    self._grid_of_accord.set_link(agent.node, other.node, is_linked=other in agent.neighbours)

    def hear(self, listener: MemberT, speaker: MemberT, name: str) -> Any:
        """Return the attribute `name` of the speaker, as its conduct states it to the listener; None for silence.

        The two agents need no link. Conducts that quote opinions lie here, such as `stubborn` and `extreme`, and so
        does `misreport`. `bluff` acts only in deals. What a conduct cannot lie about is told truthfully.

        The first call for an attribute fixes the initial values. With `accord.Says`, you declare what can be said.
        Without it, traitors lie about all numbers, and measure their lies by the range of the initial honest values. If
        all these values are integers, so is a lie without a fraction, and a lie about a truth value is a truth value.

        Other values, such as a word or a Merkle root, need no declaration. Of a `Ledger`, the listener gets a copy.
        Only a `Traitor` with a method ``quote(listener, about=None)`` can lie about such undeclared values, or about
        attributes that `says` omits.

        The result is also None if the speaker has left, or if the `channel` loses the statement, be it true or false.
        For partitions, the first step has the time 0.

        Raises
        ------
        InputError
            If the channel delays or repeats messages, or if a value does not suit `says`. Without `says`, a conduct
            can lie about a number only if all agents of the classes with this attribute had one at the first call.
        """
        try:
            if speaker._conduct_of_accord is None and name in self._direct_topics:
                return getattr(speaker, name)
            topic = self._direct_topics.get(name)
            if topic is not None:
                # a call of the topic would slow down the usual case
                known = topic.constant.get(speaker.unique_id)
                if known is not None and known[0] is speaker._conduct_of_accord:
                    return known[1]
        except AttributeError:
            # some observers and the departed lack these attributes, but a test would slow down every call
            if self._is_agent_on_a_node(speaker):
                raise
        return transmit_statement(self, listener, speaker, name)

    def spread(
        self,
        price: float,
        witnesses: Iterable[MemberT],
        mechanism: Any,
        *,
        prices: tuple[float, float],
        observations: Mapping[MemberT, float] | None = None,
        head_start: bool = HEAD_START,
        lies_use_channel: bool = LIES_USE_CHANNEL,
        max_steps: int | None = None,
    ) -> SpreadResult[MemberT]:
        """Let witnesses announce a price over the present links, and return what each agent records.

        The call plays the rounds of the model `price-ledger` for one price, and keeps no state. A liar makes one
        statement to each neighbour, and forwards nothing. Agents whose conduct states no prices, such as `bluff`,
        follow the mechanism. The times of the `channel` count the rounds within the call.

        Parameters
        ----------
        price
            The true value.
        witnesses
            The agents that observe it.
        mechanism
            An entry of the catalogue of mechanisms, such as "quorum" or "merkle", or your own subclass of `Server`.
            Each call creates a new server of this class for each node.
        prices
            The public range ``(low, high)``. Lies stay within it, and every guess is its midpoint.
        observations
            The value that each witness announces and keeps, as ``{witness: value}``; by default the price. Liars base
            their lies on the price. "merkle" refuses other values, because its root commits to one.
        head_start
            Whether the liars speak one round before the witnesses.
        lies_use_channel
            Whether the `channel` also delays and loses lies. Otherwise, they arrive in the next round.
        max_steps
            A limit of rounds, after which the entries count as they are. By default, plain averaging is solved for its
            state of rest after 2,000 rounds, and other entries that have not settled by then raise an error.

        Returns
        -------
        dict
            The entry of each agent with a node, or None if it has none. Honest witnesses hold their observations, and
            liars the true price. The dict also has the attributes `messages` and `rounds`, which are measured as in
            `price-ledger`, and `statements`, which maps each agent to the statements that it received. A statement has
            a `sender`, a `value`, a `signer` or None, and `is_valid`, which says whether its signature or proof held.

        Raises
        ------
        InputError
            If the price or an observation is outside the range, if an observation belongs to no witness, or if
            witnesses are missing, repeated or without a node in this society.
        """
        self._acts_of_accord.occasions.add("spread")
        self._has_used_channel = True
        return spread_price(
            self,
            price,
            witnesses,
            mechanism,
            prices,
            observations=observations,
            head_start=head_start,
            lies_use_channel=lies_use_channel,
            max_steps=max_steps,
        )

    def imitate(
        self,
        traits: str | Sequence[str],
        *,
        by: str | Callable[[MemberT], float],
        rule: ImitationRule,
        strength: float = 1.0,
        agents: Iterable[MemberT] | None = None,
    ) -> None:
        """Let agents copy attributes from successful neighbours, all at the same time.

        A learner copies what `hear` returns for each trait, and keeps its own value if that is None. Payoffs are read
        directly, and so are all traits if "conduct" is among them. A copied conduct acts, but it changes neither
        `is_traitor` nor the agents whose gains count as honest.

        Each agent draws two numbers from `random` under every rule, and gets its own copies of containers. If payoffs
        are sums over links, they favour hubs. This method does not reset `gain`.

        Parameters
        ----------
        traits
            The name of an attribute, such as "conduct", or several names that are copied together.
        by
            The payoff: the name of an attribute, or a function of an agent.
        rule
            With "fermi", an agent copies one random neighbour with the probability 1 / (1 + exp(-s d)), where d is the
            neighbour's payoff minus its own. With "death-birth", it copies a neighbour with the weight exp(s payoff).
            With "proportional", it copies itself or a neighbour with the payoff as the weight. With "best", it copies
            the best neighbour if that is better than itself. The rule often decides the result, so it has no default.
        strength
            The strength s of selection, for "fermi" and "death-birth".
        agents
            The agents that imitate; by default all. For updates one by one, give one agent in each call.

        Raises
        ------
        InputError
            If an argument is invalid, a payoff is not a finite number, or "proportional" meets a negative one. Also
            wherever `hear` raises it.
        """
        names = [traits] if isinstance(traits, str) else [*traits]
        if self._classes and "conduct" in names:
            raise InputError(
                f"the conduct {self._classes[0].__name__} is a class of agents and cannot spread",
                "let its methods read an attribute of your own agents, and imitate that",
            )
        learners = self.at if agents is None else agents
        assign = partial(assign_copied_trait, self)
        hear = None if "conduct" in names else self.hear
        imitate_neighbours(learners, names, by, rule, strength, self.random.random, assign, hear)
