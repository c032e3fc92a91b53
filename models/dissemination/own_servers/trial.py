"""The guard of a trial run, which shows whether a user's servers accept lies without data from round 1 on."""

import random
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stdout
from random import Random, SystemRandom
from warnings import catch_warnings

import numpy as np

from ....core.debugging import DebuggerOutput
from ....core.named_objects import list_reachable_objects
from ....core.side_effects import SideEffectError, forbid_side_effects

__all__ = ["run_guarded_trial"]


def run_guarded_trial(play_trial: Callable[[], bool], model_class: type, shared: list[object]) -> bool:
    """Return the answer of a trial; False if it fails. Raise SideEffectError if the guard stops it.

    `shared` lists the settings and classes that the trial has in common with the real run.
    """
    try:
        with (
            _preserve_generators(list_reachable_objects(shared, model_class)),
            catch_warnings(action="ignore"),
            redirect_stdout(DebuggerOutput()),
            forbid_side_effects(),
        ):
            return play_trial()
    except SideEffectError:
        raise
    except Exception:  # if the lies were not the cause, the real run will report the error
        return False


@contextmanager
def _preserve_generators(shared: list[object]) -> Iterator[None]:
    """Rewind the global random generators after the block, and those among some objects."""
    with ExitStack() as stack:
        stack.callback(random.setstate, random.getstate())
        stack.callback(np.random.set_state, np.random.get_state())  # noqa: NPY002
        for value in shared:
            if isinstance(value, Random) and not isinstance(value, SystemRandom):
                stack.callback(value.setstate, value.getstate())
            elif isinstance(value, np.random.RandomState):
                stack.callback(value.set_state, value.get_state(legacy=False))
            elif isinstance(value, np.random.Generator):
                stack.callback(setattr, value.bit_generator, "state", value.bit_generator.state)
        yield
