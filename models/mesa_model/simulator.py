"""The time of a Mesa model, and the simulators that run a model by its events.

Since Mesa 3.4, each model has a time, at which it can collect data. In Mesa 3.3, only a simulator has a time.
"""

import inspect
import re
import warnings
from collections.abc import Iterator
from itertools import takewhile
from math import inf
from typing import Any, get_args

import mesa

from ..mesa_bridge.versions import MODELS_HAVE_TIME, Simulator, devs

__all__ = ["advanced", "new_simulator", "simulator_of"]


def new_simulator(parameter: inspect.Parameter, kind: type[mesa.Model]) -> Any:
    """Return a new simulator for a parameter of the constructor of a Mesa model.

    The class of the simulator is that of the parameter's default, or the first one in its annotation, or else the first
    one that a constructor names in its code. Mesa 4 has no simulators, so the result is None there.
    """
    if devs is None:  # Mesa's module with the simulators
        return None

    annotation = parameter.annotation
    # Look up each word of the annotation in Mesa's module. The annotation can be a string with a dotted name, or with
    # a class that is imported only for type checkers.
    in_annotation = [getattr(devs, word, None) for word in re.findall(r"\w+", str(annotation))]
    # Look up each name that the constructors of the model's classes use, in their own module or else in Mesa's.
    in_code: list[Any] = []
    for owner in takewhile(lambda owner: owner is not mesa.Model, kind.__mro__):
        if "__init__" in vars(owner):
            init = inspect.unwrap(vars(owner)["__init__"])
            names = init.__code__.co_names
            in_code += [init.__globals__.get(name) or getattr(devs, name, None) for name in names]

    candidates = (type(parameter.default), annotation, *get_args(annotation), *in_annotation, *in_code)
    simulator_class: Any = next(filter(_is_simulator, candidates), devs.ABMSimulator)
    with warnings.catch_warnings():
        # Mesa 3.5 discourages simulators, but this model needs one
        warnings.simplefilter("ignore", FutureWarning)
        return simulator_class()


def _is_simulator(kind: object) -> bool:
    return isinstance(kind, type) and issubclass(kind, Simulator) and kind is not Simulator


def simulator_of(model: mesa.Model, given: Any) -> Any:
    """Return the simulator that runs a model; None if the model makes its steps itself.

    `given` is the simulator that the constructor received. A constructor can also create one.
    """
    if given is not None and given.model is None:
        given.setup(model)
    if given:
        return given
    simulators = (value for value in vars(model).values() if isinstance(value, Simulator))
    return next((simulator for simulator in simulators if simulator.model is model), None)


def advanced(model: mesa.Model, simulator: Any) -> Iterator[float]:
    """Make one step of a model. Without a time of the model, yield the time of the simulator after its events."""
    # This generator makes the step while the caller iterates. It yields only in the last case, a simulator of Mesa 3.3.
    if simulator is None:
        model.step()
    elif MODELS_HAVE_TIME:
        simulator.run_for(1)
    else:
        end = simulator.time + 1
        # Stop at each event of this step, so that the caller can see its time.
        while (time := _peek_next_time(simulator.event_list)) <= end:
            simulator.run_until(time)
            yield time
        simulator.run_until(end)


def _peek_next_time(events: Any) -> Any:
    """Return the time of the next event; infinity if there is none."""
    try:
        event = events.pop_event()
    except IndexError:
        return inf
    events.add_event(event)  # put it back
    return event.time
