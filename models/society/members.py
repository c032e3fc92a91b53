"""The creation of the members of a `Society`, which are the agents on its nodes."""

from collections.abc import Mapping, Sequence

import numpy as np

from ...agents.party.own_traitors import choose_class_and_keywords
from ...core.errors import InputError
from .conduct_attribute import choose_watched_class
from .corruption import apply_conducts_of_constructors
from .kinds import check_traitor_fits_node, choose_kinds
from .run import SocietyRun
from .state import Member, Neighbours, SocietyState

__all__ = ["create_member_agents"]


def create_member_agents(society: SocietyState, kind: object, run: SocietyRun) -> None:
    """Create the agents. All of them get their attributes first, because each constructor may read any of them."""
    network = society.initial_network
    node_data: list[dict[str, object]] = [{} for _ in range(network.n)]
    for name, column in (network.attributes or {}).items():
        for node, data in enumerate(node_data):
            data[name] = column[node]

    kinds = choose_kinds(kind, node_data)
    society._kinds_of_accord = kinds
    society._class_names_of_accord = [kind.__name__ for kind in kinds]
    society._has_several_classes = len(set(society._class_names_of_accord)) > 1
    run.place_remaining_traitors(kinds)

    traitors = {*run.traitors.tolist()}
    labels = network.node_labels
    conducts = {node: run.conduct.of(node, labels[node]) for node in run.liars.tolist()}
    constructors: Sequence[tuple[type[Member], Mapping[str, object]]] = [
        choose_class_and_keywords(kinds[node], conducts.get(node), node, labels) for node in range(network.n)
    ]
    watched = {own: choose_watched_class(own) for own in {own for own, _ in constructors}}
    society.at = [own.__new__(watched[own]) for own, _ in constructors]
    society._copier_of_accord.agents = society.at

    society._classes = []
    if conducts:
        for part in run.conduct.singles:
            society._classes += getattr(part, "classes", ())
        distinct_kinds = dict.fromkeys(kinds)
        for node in conducts:
            check_traitor_fits_node(type(society.at[node]), kinds[node], distinct_kinds)

    linked = np.fromiter(society.at, dtype=object, count=network.n)[network.indices]
    starts = network.indptr.tolist()
    for node, agent in enumerate(society.at):
        agent.model = society
        agent.node = node
        agent.label = labels[node]
        agent.data = node_data[node]
        agent.neighbours = Neighbours(linked[starts[node] : starts[node + 1]].tolist())
        agent.is_traitor = node in traitors
        agent._conduct_of_accord = conducts.get(node)
        agent.gain = 0.0

    society._is_creating_agents = True
    for node, agent in enumerate(society.at):
        agent_class, keywords = constructors[node]
        agent_class.__init__(agent, society, **keywords)
        identity = agent.node, getattr(agent, "unique_id", None), agent.is_traitor
        has_lost_conduct = node in conducts and agent.conduct is not conducts[node]
        if identity != (node, node, node in traitors) or has_lost_conduct:
            raise InputError(
                f"{type(agent).__name__}.__init__ must call super().__init__(model), and must not change node, "
                "unique_id, is_traitor or a traitor's conduct, because Society sets them"
            )
    society._is_creating_agents = False

    for traitor_class in society._classes:
        for node in conducts:
            if isinstance(society.at[node], traitor_class):
                society._acts_of_accord.watch_traitor_only_methods(
                    society.at[node], traitor_class, kinds[node]
                )
    apply_conducts_of_constructors(society, conducts)
