"""An assignment to `conduct`, which corrupts or cures an agent of a `Society`."""

from collections.abc import Mapping
from typing import Any

import mesa

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.attribute import Attribute
from ...agents.conducts.named import Named
from ...agents.party.class_changes import change_class, initialise_traitor
from ...agents.party.own_traitors import choose_class_and_keywords
from ...agents.party.parts import Agents
from ...core.by_party import ByParty
from ...core.errors import InputError, UnknownNameError
from ..deals.base import adapt_conduct_to_deals
from ..mesa_bridge.versions import count_steps_begun
from .agents_by_type import list_under_class
from .conduct_attribute import choose_watched_class, find_unwatched_class
from .kinds import check_traitor_fits_node
from .moves import Moves, shorten_conducts
from .says import find_says_declaration
from .scenario import check_conduct_fits_society, read_node_roles, read_role
from .state import Member, SocietyState

__all__ = [
    "apply_conducts_of_constructors",
    "assign_conduct",
    "assign_copied_trait",
    "choose_conduct_of_newcomer",
    "credit_acts_to_conduct",
    "find_or_create_moves",
    "keep_conduct_text",
    "watch_class_of_traitors",
]


def assign_conduct(society: SocietyState, agent: Member, choice: Any) -> None:
    """Give an agent the conduct that a choice stands for, and let `is_traitor` follow.

    Raises
    ------
    InputError
        If the choice is no conduct of a society. The agent then stays as it is.
    """
    old = conducts.choose(agent.conduct) if agent.conduct else None
    new = _choose_conduct_of_agent(society, agent, choice)
    is_traitor = new is not None
    if _are_equal(old, new) and agent.is_traitor == is_traitor:
        agent._conduct_of_accord = keep_conduct_text(choice, new)
        return

    old_part, new_part = _find_class_part(old), _find_class_part(new)
    changes_class = not _are_equal(old_part, new_part)
    if changes_class:
        keywords = _give_class_of_conduct(society, agent, new)

    _replace_conduct(society, agent, keep_conduct_text(choice, new))
    find_or_create_moves(society, agent).note_assignment(agent.unique_id, new, count_steps_begun(society))
    vars(agent)["is_traitor"] = is_traitor

    if changes_class and new_part is not None:
        _register_classes(society, new_part)
        initialise_traitor(agent, _get_honest_class(society, agent), keywords)
        watch_class_of_traitors(society, agent, new)


def find_or_create_moves(society: SocietyState, agent: Member) -> Moves:
    """Return the moves of the agents on nodes, or of those without one, to whichever an agent belongs."""
    if not society._is_agent_on_a_node(agent):
        society._observer_moves_of_accord = society._observer_moves_of_accord or Moves(())
        return society._observer_moves_of_accord
    if society._moves_of_accord is None:
        society._moves_of_accord = Moves(other.node for other in society.at if other.is_traitor)
    return society._moves_of_accord


def apply_conducts_of_constructors(society: SocietyState, initial: Mapping[int, Conduct]) -> None:
    """Carry out the assignments that the agents' constructors have made. These had to wait until all agents exist."""
    for agent in society.at:
        choice, own = agent._conduct_of_accord, initial.get(agent.node)
        if choice is not own:
            agent._conduct_of_accord = own
            assign_conduct(society, agent, choice)


def assign_copied_trait(society: SocietyState, agent: Member, name: str, value: Any) -> None:
    """Set an attribute for `imitate`. A copied conduct does not change `is_traitor`."""
    if name == "conduct" and society._is_agent_on_a_node(agent):
        _replace_conduct(society, agent, value)
    else:
        setattr(agent, name, value)


def _replace_conduct(society: SocietyState, agent: Member, conduct: Conduct | str | None) -> None:
    """Change only the attribute."""
    if conduct is not agent.conduct:
        credit_acts_to_conduct(society, agent)
    agent._conduct_of_accord = conduct


def credit_acts_to_conduct(society: SocietyState, agent: Member) -> None:
    """Remember that an agent's conduct has acted, before the agent loses it or leaves."""
    acts = society._acts_of_accord
    if agent.unique_id in acts.actors:
        acts.actors.remove(agent.unique_id)
        if agent.conduct:
            acts.former_conducts = shorten_conducts(
                [*acts.former_conducts, str(conducts.choose(agent.conduct))]
            )


def choose_conduct_of_newcomer(
    society: SocietyState, choice: Any, data: Mapping[str, object]
) -> Conduct | None:
    """Return the conduct that a choice gives to a new agent with these attributes; None if it is honest."""
    conduct = _choose_conduct_for_node(society, choice, label="", data=data)
    part = _find_class_part(conduct)
    if part is not None:
        _require_one_class(part)
        _register_classes(society, part)
    return conduct


def _choose_conduct_of_agent(society: SocietyState, agent: Member, choice: Any) -> Conduct | None:
    """Return the conduct that a choice gives to one agent; None if it is honest."""
    if society._is_agent_on_a_node(agent):
        return _choose_conduct_for_node(society, choice, agent.label, agent.data)
    if choice is not None and isinstance(conduct := conducts.choose(choice), Named | Attribute):
        raise InputError(
            f"conduct={conduct} depends on the node, but this agent has none", "give one conduct"
        )
    return _choose_conduct_for_node(society, choice, label="", data={})


def _choose_conduct_for_node(
    society: SocietyState, choice: Any, label: str, data: Mapping[str, object]
) -> Conduct | None:
    if choice is None:
        return None
    conduct: Conduct | None = adapt_conduct_to_deals(conducts.choose(choice))
    if isinstance(conduct, Named):
        conduct = _look_up_named_conduct(society, conduct, label, read_role(data))
    elif isinstance(conduct, Attribute):
        if conduct.attribute not in data:
            raise UnknownNameError("attribute of the nodes", conduct.attribute, data)
        conduct = conduct.value(data[conduct.attribute])

    if conduct is None or not conduct.lies:
        return None
    check_conduct_fits_society(conduct, find_says_declaration(society))
    return conduct


def _look_up_named_conduct(society: SocietyState, named: Named, label: str, role: str) -> Conduct | None:
    network = society.initial_network
    known = [*network.node_labels, *read_node_roles(network), *filter(None, (label, role))]
    ByParty.check(named, [*dict.fromkeys(known)])
    conduct: Conduct | None = named.by_name.get(label, named.by_name.get(role))
    return conduct


def _require_one_class(part: Agents) -> None:
    if not part._has_one_class_for_all():
        raise InputError(
            f"conduct={part} depends on the node, but this agent has none in the given network",
            "give one class",
        )


def keep_conduct_text(choice: object, conduct: Conduct | None) -> Conduct | str | None:
    """Return the value of the attribute. The text of a built-in conduct stays, so that the user can compare it."""
    if conduct is None or not isinstance(choice, str):
        return conduct
    if _find_class_part(conduct) is not None:
        return conduct
    return choice if conducts.choose(choice) == conduct else conduct


def _are_equal(one: object, other: object) -> bool:
    try:
        return one == other
    except ValueError:  # a parameter is an array
        return False


def _find_class_part(conduct: Conduct | None) -> Agents | None:
    """Return the part of a conduct that stands for a class of traitors."""
    singles = () if conduct is None else conduct.singles
    parts: list[Any] = [single for single in singles if isinstance(single, Agents)]
    if len(parts) > 1:
        raise InputError(f"conduct={conduct} has several classes of agents", "join them in one class")
    return parts[0] if parts else None


def _get_honest_class(society: SocietyState, agent: Member) -> type[mesa.Agent]:
    is_member = society._is_agent_on_a_node(agent)
    return society._roster_of_accord.kinds[agent.node] if is_member else agent._kind_of_accord


def _give_class_of_conduct(society: SocietyState, agent: Member, conduct: Conduct | None) -> dict[str, Any]:
    """Give an agent the class that it would have had from the start, and return the keywords of its ``__init__``."""
    kind = _get_honest_class(society, agent)
    labels = society.initial_network.node_labels
    part = _find_class_part(conduct)
    if part is not None and agent.unique_id >= len(labels):
        _require_one_class(part)
        vars(agent).setdefault("node", agent.unique_id)  # as for all of accord's classes

    agent_class, keywords = choose_class_and_keywords(kind, conduct, agent.unique_id, labels)
    if agent_class is not kind:
        check_traitor_fits_node(agent_class, kind, society._roster_of_accord.distinct_kinds)

    old_class = find_unwatched_class(type(agent))
    change_class(agent, choose_watched_class(agent_class))
    society._acts_of_accord.stop_watching_methods(agent)
    list_under_class(society, agent, old_class, kind)
    return keywords


def _register_classes(society: SocietyState, part: Agents) -> None:
    classes: list[Any] = part.classes
    for traitor_class in classes:
        if traitor_class not in society._classes:
            society._classes.append(traitor_class)


def watch_class_of_traitors(society: SocietyState, agent: Member, conduct: Conduct | None) -> None:
    """Notice when the user's code first calls a method that an agent has from its conduct."""
    part = _find_class_part(conduct)
    classes: list[Any] = [] if part is None else part.classes
    for traitor_class in classes:
        if isinstance(agent, traitor_class):
            kind = _get_honest_class(society, agent)
            society._acts_of_accord.watch_traitor_only_methods(agent, traitor_class, kind)
