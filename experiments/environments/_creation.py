"""Create the environment of a model, if PettingZoo is installed."""

from collections.abc import Sequence
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules
from typing import Any

from ...core.errors import InputError, optional, quote_value
from ..designs.own_levels import import_classes_and_rename_levels
lazy from ._single_seat import SingleSeat

__all__ = ["environment"]


def environment(
    model: str, seats: Sequence[int] = (0,), *, gymnasium: bool = False, **parameters: Any
) -> Any:
    """Return a PettingZoo or Gymnasium environment in which learners make the moves of some parties.

    Parameters
    ----------
    model
        The name of the model, such as "negotiation".
    seats
        The nodes of the learners. All other parties keep their behaviour.
    gymnasium
        Whether to return a Gymnasium environment, which has one seat.
    **parameters
        The parameters of the model. If `rivals`, `tactic` or `domain` is a list, each episode draws from this pool.

    Raises
    ------
    InputError
        If PettingZoo is not installed, or the model or its parameters do not allow an environment.
    """
    modules = iter_modules([str(Path(__file__).parent)])
    known = sorted(module.name for module in modules if not module.name.startswith("_"))
    if model not in known:
        raise InputError(f"model={quote_value(model)} has no environment", f"use {' or '.join(known)}")
    if seeds := sorted(parameters.keys() & {"rng", "seed", "replicate"}):
        raise InputError(f"an environment has no parameter {seeds[0]}", "use env.reset(seed=1)")
    with optional("pettingzoo", "environments need PettingZoo", "learning"):
        import_module("pettingzoo")
    # the file `negotiation.py` defines `NegotiationEnvironment`
    kind = getattr(import_module(f"{__package__}.{model}"), f"{model.title()}Environment")
    env = kind(seats, **import_classes_and_rename_levels(parameters))
    if not gymnasium:
        return env
    if len(env.possible_agents) > 1:
        raise InputError(f"seats={quote_value(seats)} has several seats", "use one, or omit gymnasium=True")
    return SingleSeat(env, {"model": model, "seats": seats, "gymnasium": True, **parameters})
