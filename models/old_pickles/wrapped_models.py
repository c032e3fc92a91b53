"""Upgrade a `MesaModel`, which runs a plain Mesa model."""

from typing import Any

from ..mesa_bridge.versions import count_steps_begun
from ..mesa_model import MesaModel, add_open_parameters
from ..mesa_model.collection_log import CollectionLog
from ..mesa_model.runner import Runner
from .snapshots import move_snapshots

__all__ = ["add_runner", "align_noted_times", "replace_generated_classes"]


def replace_generated_classes(model: Any) -> None:
    """Give a model and its scenario the classes that `MesaModel.of` generates in this process.

    These classes cannot be imported, so cloudpickle stores their methods as bytecode, which crashes another Python.
    """
    # A generated class takes the name of the Mesa model.
    is_generated = (
        "mesa_class" in vars(type(model)) and type(model).__qualname__ == model.mesa_class.__qualname__
    )
    if not is_generated:  # the user has derived this class
        return
    kind = add_open_parameters(MesaModel.of(model.mesa_class), model.others)
    if kind is not type(model):
        object.__setattr__(model, "__class__", kind)
        object.__setattr__(model.scenario, "__class__", kind.Scenario)


def add_runner(model: Any) -> None:
    """Give a model a runner in place of its simulator, and a log of its collections, unless it has them."""
    attributes = vars(model)
    if "_runner" not in attributes:
        attributes.update(_runner=Runner(model.mesa_model), _simulator=None)
    if "_collection_log" not in attributes:
        attributes["_collection_log"] = _build_collection_log(vars(model._collected))
        vars(model._collected).update(
            _log=model._collection_log, _outside=None, _reports_end=model._reports_end
        )


def _build_collection_log(collected: dict[str, Any]) -> CollectionLog:
    """Return a log with the notes on the only collector. They have other names in a pickle of 0.10.0."""
    log = CollectionLog()
    collector = collected.pop("_latest_collector", collected.pop("_seen", None))
    times = collected.pop("_noted_times", collected.pop("_noted", []))
    if collector is not None:
        notes = log.get_notes(collector)
        notes.times = times
        move_snapshots(notes, collected.pop("_collections_in_constructor", 0))
    return log


def align_noted_times(model: Any) -> None:
    """Let the times that accord has noted include the steps of a warm-up in the constructor, as Mesa's clock does."""
    attributes = vars(model._collected)
    if "_step_end_times" not in attributes:  # it has another name in a pickle of 0.10.0
        return
    warm_up = count_steps_begun(model.mesa_model) - attributes["_step_end_times"][-1]
    for times in (
        attributes["_step_end_times"],
        *(notes.times for notes in model._collection_log.list_notes()),
    ):
        times[:] = [float(time + warm_up) for time in times]
