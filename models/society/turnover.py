"""Turnover: an agent joins a `Society` with a new node, or leaves it with its links."""

from collections.abc import Iterable, Mapping
from typing import Any

import mesa

from ...agents.party.own_traitors import choose_class_and_keywords
from ...agents.party.parts import check_agent_constructor
from ...core.errors import InputError, quote_value
from ..mesa_bridge.versions import count_steps_begun
from .conduct_attribute import choose_watched_class, unstore_conduct
from .corruption import (
    choose_conduct_of_newcomer,
    credit_acts_to_conduct,
    find_or_create_moves,
    keep_conduct_text,
    watch_class_of_traitors,
)
from .kinds import check_traitor_fits_node, is_agent_class
from .members import describe_changed_identity, give_member_attributes
from .roster import name_newcomer
from .state import Member, SocietyState

__all__ = ["add_newcomer", "remove_member"]


def add_newcomer(
    society: SocietyState, kind: object, neighbours: object, choice: object, data: object
) -> Member:
    """Create an agent on a new node, as `Society.add_agent` describes. Invalid arguments change nothing."""
    _require_all_founders(society, "add")
    honest_class = _choose_honest_class(society, kind)
    linked = _read_neighbours(society, neighbours)
    node_data = _read_data(data)
    conduct = choose_conduct_of_newcomer(society, choice, node_data)

    roster = society._roster_of_accord
    node = society._last_id + 1
    agent_class, keywords = choose_class_and_keywords(honest_class, conduct, node, labels=())
    check_traitor_fits_node(agent_class, honest_class, roster.distinct_kinds if conduct else ())

    blank_class: Any = agent_class
    agent: Member = blank_class.__new__(choose_watched_class(agent_class))
    stored_conduct = keep_conduct_text(choice, conduct)
    has_names = society.initial_network.labels is not None
    give_member_attributes(
        agent,
        society,
        node=node,
        label=name_newcomer(node) if has_names else str(node),
        data=node_data,
        neighbours=linked,
        is_traitor=conduct is not None,
        conduct=stored_conduct,
    )
    society._last_id = node
    roster.add_newcomer(agent, honest_class)
    for other in linked:
        other.neighbours.append(agent)
    society._note_turnover()
    if society._grid_of_accord is not None:
        society._grid_of_accord.add_node(node, [other.node for other in linked], agent)

    if conduct is not None:
        find_or_create_moves(society, agent).note_assignment(node, conduct, count_steps_begun(society))
    blank_class.__init__(agent, society, **keywords)
    identity = agent.node, getattr(agent, "unique_id", None), agent.is_traitor
    has_lost_conduct = conduct is not None and agent.conduct is not stored_conduct
    if identity != (node, node, bool(agent.conduct)) or has_lost_conduct:
        raise describe_changed_identity(agent)
    watch_class_of_traitors(society, agent, conduct)
    return agent


def remove_member(society: SocietyState, agent: Member) -> None:
    """Take an agent and its links out of the network. It keeps its attributes, and its gain still counts."""
    _require_all_founders(society, "remove")
    for other in agent.neighbours:
        if other is not agent:
            other.neighbours.remove(agent)
    agent.neighbours.clear()

    society._roster_of_accord.note_departure(agent, society.time)
    society._note_turnover()
    if society._grid_of_accord is not None:
        society._grid_of_accord.remove_node(agent.node)
    if society._moves_of_accord is not None:
        society._moves_of_accord.present.discard(agent.node)
    credit_acts_to_conduct(society, agent)
    # `hear` then takes its slower path for this speaker
    unstore_conduct(agent)


def _require_all_founders(society: SocietyState, verb: str) -> None:
    if society._is_creating_agents:
        raise InputError(
            f"the constructor of an agent cannot {verb} an agent while the network is still being filled",
            "do it in your model's __init__, after super().__init__(...)",
        )


def _choose_honest_class(society: SocietyState, kind: object) -> type[mesa.Agent]:
    if kind is None:
        if society._kind_of_newcomers is None:
            example = next(iter(society._roster_of_accord.distinct_kinds)).__name__
            raise InputError(
                "add_agent needs a class, because a function has chosen the classes of this society",
                f"name one, as in add_agent({example}, neighbours=...)",
            )
        return society._kind_of_newcomers

    if not is_agent_class(kind):
        raise InputError(
            f"{quote_value(kind)} is not a class of agents",
            "give add_agent a subclass of mesa.Agent first, and the links as neighbours=[...]",
        )
    if kind not in society._roster_of_accord.distinct_kinds:
        check_agent_constructor(kind)
    return kind


def _read_neighbours(society: SocietyState, neighbours: object) -> list[Member]:
    if not isinstance(neighbours, Iterable):
        raise InputError(
            f"neighbours={quote_value(neighbours)} is not a list of agents",
            "give one, such as model.random.sample(list(model.at), 2)",
        )
    agents = [*neighbours]
    for agent in agents:
        if not society._is_agent_on_a_node(agent):
            raise InputError(
                f"neighbours: {quote_value(agent)} is not an agent with a node in this society",
                "take them from model.at",
            )
    return agents


def _read_data(data: object) -> dict[str, object]:
    if data is None:
        return {}
    if not isinstance(data, Mapping):
        raise InputError(f"data={quote_value(data)} is not a dict", 'give one, such as {"region": "north"}')
    return {**data}
