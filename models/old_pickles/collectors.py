"""Upgrade the `mesa.DataCollector`s of a model that was pickled with a version of Mesa below 3.5.5."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

import mesa

from ...core.closures import read_closure_variables
from ..mesa_bridge.versions import agent_records

__all__ = ["list_collectors", "upgrade_collector"]


def list_collectors(model: mesa.Model) -> list[mesa.DataCollector]:
    """Return the collectors among the attributes of a model, without one whose state is yet to be restored."""
    collectors = [value for value in vars(model).values() if isinstance(value, mesa.DataCollector)]
    return [collector for collector in collectors if "model_vars" in vars(collector)]


def upgrade_collector(collector: mesa.DataCollector) -> None:
    """Add the attributes that a collector lacks, and replace the functions that Mesa has made for its reporters."""
    attributes = vars(collector)
    if "_agent_attr_names" in attributes:
        return
    attributes.update(_agent_attr_names={}, _agenttype_attr_names={})

    # At first, only the records of the agents said when a collector had collected data.
    records_by_step, _ = agent_records(collector)
    attributes.setdefault("_collection_steps", [*records_by_step])

    for reporters in (collector.agent_reporters, *collector.agenttype_reporters.values()):
        reporters.update({name: _renew_reporter(reporter) for name, reporter in reporters.items()})


def _renew_reporter(reporter: Any) -> Any:
    """Return a reporter without Mesa's closures. cloudpickle stores them as bytecode, which crashes another Python."""
    if getattr(reporter, "__module__", None) != mesa.DataCollector.__module__:
        return reporter
    variables = read_closure_variables(reporter)
    if "attribute_name" in variables:
        return partial(_read_attribute, variables["attribute_name"])
    if "params" in variables:
        return partial(_call_with_arguments, variables["func"], variables["params"])
    return reporter


def _read_attribute(name: str, agent: mesa.Agent) -> object:
    return getattr(agent, name, None)


def _call_with_arguments(
    function: Callable[..., object], arguments: Sequence[object], agent: mesa.Agent
) -> object:
    return function(agent, *arguments)
