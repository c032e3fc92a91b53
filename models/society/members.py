"""The creation of the members of a `Society`, which are the agents on its nodes."""

from collections.abc import Iterable, Mapping, Sequence

import mesa
import numpy as np

from ...agents.conducts import Conduct
from ...agents.party.own_traitors import choose_class_and_keywords
from ...core.errors import InputError
from .conduct_attribute import choose_watched_class
from .corruption import apply_conducts_of_constructors
from .kinds import check_traitor_fits_node, choose_kinds
from .placing import place_remaining_traitors
from .roster import Roster
from .run import SocietyRun
from .state import Member, Neighbours, SocietyState

__all__ = ["create_founders", "describe_changed_identity", "give_member_attributes"]


def create_founders(society: SocietyState, kind: object, run: SocietyRun) -> None:
    """Create the agents. All of them get their attributes first, because each constructor may read any of them."""
    network = society.initial_network
    node_data: list[dict[str, object]] = [{} for _ in range(network.n)]
    for name, column in (network.attributes or {}).items():
        for node, data in enumerate(node_data):
            data[name] = column[node]

    kinds = choose_kinds(kind, node_data)
    place_remaining_traitors(run, kinds)

    traitors = {*run.traitors.tolist()}
    labels = network.node_labels
    conducts = {node: run.conduct.of(node, labels[node]) for node in run.liars.tolist()}
    constructors: Sequence[tuple[type[Member], Mapping[str, object]]] = [
        choose_class_and_keywords(kinds[node], conducts.get(node), node, labels) for node in range(network.n)
    ]
    watched = {own: choose_watched_class(own) for own in {own for own, _ in constructors}}
    founders = [own.__new__(watched[own]) for own, _ in constructors]
    society._start_roster(Roster(founders, kinds))

    society._classes = []
    if conducts:
        for part in run.conduct.singles:
            society._classes += getattr(part, "classes", ())
        for node in conducts:
            check_traitor_fits_node(
                type(founders[node]), kinds[node], society._roster_of_accord.distinct_kinds
            )

    linked = np.fromiter(founders, dtype=object, count=network.n)[network.indices]
    starts = network.indptr.tolist()
    for node, agent in enumerate(founders):
        give_member_attributes(
            agent,
            society,
            node=node,
            label=labels[node],
            data=node_data[node],
            neighbours=linked[starts[node] : starts[node + 1]].tolist(),
            is_traitor=node in traitors,
            conduct=conducts.get(node),
        )

    society._is_creating_agents = True
    for node, agent in enumerate(founders):
        agent_class, keywords = constructors[node]
        agent_class.__init__(agent, society, **keywords)
        identity = agent.node, getattr(agent, "unique_id", None), agent.is_traitor
        has_lost_conduct = node in conducts and agent.conduct is not conducts[node]
        if identity != (node, node, node in traitors) or has_lost_conduct:
            raise describe_changed_identity(agent)
    society._is_creating_agents = False

    for traitor_class in society._classes:
        for node in conducts:
            if isinstance(founders[node], traitor_class):
                society._acts_of_accord.watch_traitor_only_methods(founders[node], traitor_class, kinds[node])
    apply_conducts_of_constructors(society, conducts)


def give_member_attributes(
    agent: Member,
    society: SocietyState,
    *,
    node: int,
    label: str,
    data: dict[str, object],
    neighbours: Iterable[Member],
    is_traitor: bool,
    conduct: Conduct | str | None,
) -> None:
    """Set the attributes that an agent has before its ``__init__`` is called."""
    agent.model = society
    agent.node = node
    agent.label = label
    agent.data = data
    agent.neighbours = Neighbours(neighbours)
    agent.is_traitor = is_traitor
    agent._conduct_of_accord = conduct
    agent.gain = 0.0


def describe_changed_identity(agent: mesa.Agent) -> InputError:
    """Return the error for a constructor that has undone some of these attributes."""
    return InputError(
        f"{type(agent).__name__}.__init__ must call super().__init__(model), and must not change node, "
        "unique_id, is_traitor or a traitor's conduct, because Society sets them"
    )
