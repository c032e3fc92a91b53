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
from .scenario import check_conduct_fits_society, read_node_roles
from .state import Member, SocietyState

__all__ = ["apply_conducts_of_constructors", "assign_conduct", "assign_copied_trait", "find_or_create_moves"]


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
        agent._conduct_of_accord = _keep_text(choice, new)
        return

    old_part, new_part = _find_class_part(old), _find_class_part(new)
    changes_class = not _are_equal(old_part, new_part)
    if changes_class:
        keywords = _give_class_of_conduct(society, agent, new)

    _replace_conduct(society, agent, _keep_text(choice, new))
    find_or_create_moves(society, agent).note_assignment(agent.unique_id, new, count_steps_begun(society))
    vars(agent)["is_traitor"] = is_traitor

    if changes_class and new_part is not None:
        _start_traitor(society, agent, new_part, keywords)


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
    """Change only the attribute. The old conduct keeps the credit for its acts."""
    acts = society._acts_of_accord
    if agent.unique_id in acts.actors and conduct is not agent.conduct:
        acts.actors.remove(agent.unique_id)
        if agent.conduct:
            acts.former_conducts = shorten_conducts(
                [*acts.former_conducts, str(conducts.choose(agent.conduct))]
            )
    agent._conduct_of_accord = conduct


def _choose_conduct_of_agent(society: SocietyState, agent: Member, choice: Any) -> Conduct | None:
    """Return the conduct that a choice gives to one agent; None if it is honest."""
    if choice is None:
        return None
    conduct: Conduct | None = adapt_conduct_to_deals(conducts.choose(choice))
    if isinstance(conduct, Named | Attribute) and not society._is_agent_on_a_node(agent):
        raise InputError(
            f"conduct={conduct} depends on the node, but this agent has none", "give one conduct"
        )
    if isinstance(conduct, Named):
        conduct = _look_up_named_conduct(society, agent, conduct)
    elif isinstance(conduct, Attribute):
        if conduct.attribute not in agent.data:
            raise UnknownNameError("attribute of the nodes", conduct.attribute, agent.data)
        conduct = conduct.value(agent.data[conduct.attribute])

    if conduct is None or not conduct.lies:
        return None
    check_conduct_fits_society(conduct, find_says_declaration(society))
    return conduct


def _look_up_named_conduct(society: SocietyState, agent: Member, named: Named) -> Conduct | None:
    network = society.initial_network
    roles = read_node_roles(network)
    ByParty.check(named, [*network.node_labels, *dict.fromkeys(roles)])
    role = roles[agent.node] if roles else ""
    conduct: Conduct | None = named.by_name.get(network.node_labels[agent.node], named.by_name.get(role))
    return conduct


def _keep_text(choice: object, conduct: Conduct | None) -> Conduct | str | None:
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
    return society._kinds_of_accord[agent.node] if is_member else agent._kind_of_accord


def _give_class_of_conduct(society: SocietyState, agent: Member, conduct: Conduct | None) -> dict[str, Any]:
    """Give an agent the class that it would have had from the start, and return the keywords of its ``__init__``."""
    kind = _get_honest_class(society, agent)
    labels = society.initial_network.node_labels
    part = _find_class_part(conduct)
    if part is not None and not society._is_agent_on_a_node(agent):
        if not part._has_one_class_for_all():
            raise InputError(f"conduct={part} depends on the node, but this agent has none", "give one class")
        vars(agent).setdefault("node", agent.unique_id)  # as for all of accord's classes

    agent_class, keywords = choose_class_and_keywords(kind, conduct, agent.unique_id, labels)
    if agent_class is not kind:
        check_traitor_fits_node(agent_class, kind, dict.fromkeys(society._kinds_of_accord))

    old_class = find_unwatched_class(type(agent))
    change_class(agent, choose_watched_class(agent_class))
    society._acts_of_accord.stop_watching_methods(agent)
    list_under_class(society, agent, old_class, kind)
    return keywords


def _start_traitor(society: SocietyState, agent: Member, part: Agents, keywords: dict[str, Any]) -> None:
    kind = _get_honest_class(society, agent)
    classes: list[Any] = part.classes
    for traitor_class in classes:
        if traitor_class not in society._classes:
            society._classes.append(traitor_class)

    initialise_traitor(agent, kind, keywords)
    for traitor_class in classes:
        if isinstance(agent, traitor_class):
            society._acts_of_accord.watch_traitor_only_methods(agent, traitor_class, kind)
