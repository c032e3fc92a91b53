"""The state that Mesa keeps in a model, for pickles that were written with a version of Mesa below 3.5.5.

Up to Mesa 3.4, a model had no events, and kept its agents alive in the dict `_agents`. Later versions also added
attributes to the list of events and to data collectors. A pickle does not name its version, so its attributes decide.

If a pickle begins at a part of a model, such as an agent, this part is still empty while the model is upgraded.
The arguments have the type `Any`, because they do not fit today's classes until they are complete.
"""

from collections.abc import Collection, Iterator
from itertools import chain
from typing import Any

import mesa
from mesa.time import EventList, Priority, Schedule
lazy from mesa.agentset import _HardKeyAgentSet
lazy from mesa.experimental.data_collection.dataset import DataRegistry  # Mesa 4 lacks it

from ...core.parameters import list_class_addresses
from ..mesa_bridge import MesaBridge
from ..mesa_bridge.versions import MesaScenario, agent_records, count_steps_begun, has_replaced_step
from .collectors import list_collectors, upgrade_collector
lazy from ..society.roster import Roster
lazy from .wrapped_models import add_runner, align_noted_times, replace_generated_classes

__all__ = ["upgrade_mesa_state"]


def upgrade_mesa_state(model: Any) -> None:
    """Add the state of Mesa that a model lacks. If it runs a plain Mesa model, also upgrade this one."""
    attributes = vars(model)
    predates_events = "_agents" in attributes and "_event_list" not in attributes
    for collector in list_collectors(model):
        upgrade_collector(collector)
    if predates_events:
        _start_clock(model)
        _add_signals_and_scenario(model)
        _continue_agent_ids(model)
        _move_agents_into_sets(model)
    elif "_event_list" in attributes:
        _complete_event_list(model._event_list)
    if isinstance(model, MesaBridge):
        _give_up_names_of_mesa(model)
    if "_kinds_of_accord" in attributes:
        _give_society_a_roster(model)

    if hasattr(type(model), "mesa_class") and "mesa_model" in attributes:
        upgrade_mesa_state(model.mesa_model)
        replace_generated_classes(model)
        add_runner(model)
        if predates_events:
            align_noted_times(model)


def _give_up_names_of_mesa(model: Any) -> None:
    """Replace the two attributes in which accord up to 0.15.0 used names of Mesa."""
    attributes = vars(model)
    if not has_replaced_step(model):  # the pickle names a private method of Mesa, which accord overrode
        attributes["step"] = model._run_one_step

    has_old_states = "states" in attributes and "party_states" not in attributes
    if has_old_states and "models.catalogue.locks:Locks" in list_class_addresses(type(model)):
        attributes["party_states"] = attributes.pop("states")


def _give_society_a_roster(society: Any) -> None:
    """Replace the lists by node that a society had up to 0.15.0, in which nobody could join or leave."""
    attributes = vars(society)
    kinds = attributes.pop("_kinds_of_accord")
    attributes.pop("_class_names_of_accord", None)
    attributes.pop("_has_several_classes", None)
    society._start_roster(Roster(society.at, kinds))
    if len(set(kinds)) == 1:
        society._kind_of_newcomers = kinds[0]


def _complete_event_list(events: Any) -> None:
    attributes = vars(events)
    if "_events" in attributes and "_n_canceled" not in attributes:
        events._n_canceled = sum(event.CANCELED for event in events._events)


def _add_signals_and_scenario(model: Any) -> None:
    attributes = vars(model)
    attributes.update(_batch_context=None, _suppress=False, data_registry=DataRegistry())
    if "scenario" in attributes:  # Mesa's property would hide the user's attribute
        attributes["_scenario"] = attributes.pop("scenario")
    elif not hasattr(model, "scenario"):
        model.scenario = MesaScenario(rng=attributes.get("_seed"))


def _start_clock(model: Any) -> None:
    """Let each past step have taken one unit of time, and schedule the next ones."""
    attributes = vars(model)
    now = float(count_steps_begun(model))
    attributes.update(_time=now, _event_list=EventList(), _event_generators=set())
    steps = Schedule(interval=1.0, start=now + 1)
    attributes["_default_schedule"] = model.schedule_recurring(model._do_step, steps, Priority.HIGH)

    stored_time = attributes.pop("time", now)
    # Mesa added `time` and `_simulator` together. Before that, `time` was the user's, who can still read it.
    if "_simulator" not in attributes:
        attributes.update(_time=stored_time, _simulator=None)


def _continue_agent_ids(model: Any) -> None:
    """Give the next agent an id that follows all known ones. accord noted this id only at the end of a run."""
    attributes = vars(model)
    known_ids = [agent_id for agent_id in _list_agent_ids(model) if isinstance(agent_id, int)]
    next_id = attributes.pop("_next_agent_id_of_accord", 1)
    attributes.setdefault("agent_id_counter", max(next_id, max(known_ids, default=0) + 1))


def _list_agent_ids(model: Any) -> Iterator[object]:
    """Yield the ids of the present agents, and of those whose data were collected."""
    for agent in model._agents:
        yield vars(agent).get("unique_id")
    for collector in list_collectors(model):
        records, type_records = agent_records(collector)
        typed_rows = (rows for rows_by_type in type_records.values() for rows in rows_by_type.values())
        for _, agent_id, *_ in chain(*records.values(), *typed_rows):
            yield agent_id


def _move_agents_into_sets(model: Any) -> None:
    agents = vars(model).pop("_agents")
    _hold_agents(model._all_agents, agents)
    for kind, agent_set in model._agents_by_type.items():
        _hold_agents(agent_set, [agent for agent in agents if type(agent) is kind])


def _hold_agents(agent_set: Any, registered: Collection[mesa.Agent]) -> None:
    """Let a set keep its agents alive. It changes in place, because the user's attributes can refer to it."""
    members = vars(agent_set).get("_agents", registered)  # its own order counts, unless it is still empty
    agent_set._agents = dict.fromkeys(members)
    agent_set.__class__ = _HardKeyAgentSet
