"""Hooks in `random` and NumPy, which tell a run when its code creates or seeds a generator.

The hooks stay until the process ends, because Python stops optimising a class after about a thousand changes. They act
only in a thread that has a listener. NumPy's compiled code looks up three of its globals at each call, so replacing
them works however the user has imported `default_rng` or `RandomState`.
"""

import os
import random
import sys
import threading
from collections.abc import Callable
from functools import cache, update_wrapper, wraps
from types import FrameType, MethodType
from typing import Any, Protocol

import numpy as np

__all__ = ["GeneratorListener", "find_package", "start_listening", "stop_listening"]


class GeneratorListener(Protocol):
    """What the hooks call. A `generator` is a `random.Random`, or a bit generator of NumPy."""

    def supply_seed(self, caller: FrameType, generator: Any) -> int | None:
        """Return a seed in place of the operating system, or None. `generator` is None if it does not exist yet."""

    def note_end_of_seed(self, generator: Any) -> None:
        """Note that a `random.Random` is about to get a seed or a state."""

    def note_seeding(self, caller: FrameType, generator: Any) -> None:
        """Note that a generator has got a seed or a state from the caller."""

    def note_legacy_generator(self, caller: FrameType, generator: Any) -> None:
        """Note the generator of a new `RandomState`. It has asked for a seed, but may yet get one from the caller."""


class _Thread(threading.local):
    def __init__(self) -> None:
        self.listeners: list[GeneratorListener | None] = [None]


_thread = _Thread()


def start_listening(listener: GeneratorListener | None) -> None:
    """Let the hooks call this listener, and no other, in the present thread."""
    _install_hooks()
    _thread.listeners.append(listener)


def stop_listening() -> None:
    """Return to the listener before the latest one."""
    _thread.listeners.pop()


def find_package(frame: FrameType) -> str:
    """Return the name of the package whose code a frame runs."""
    return str(frame.f_globals.get("__name__")).partition(".")[0]


def _find_caller() -> FrameType:
    """Return the frame of the function that has asked `random` or NumPy for a generator."""
    frame = sys._getframe(2)
    while frame.f_back is not None and frame.f_globals.get("__name__") in (__name__, "random"):
        frame = frame.f_back
    return frame


def _forget_listeners() -> None:
    """Keep the processes that a run forks from getting equal seeds."""
    _thread.listeners = [None] * len(_thread.listeners)


@cache
def _install_hooks() -> None:
    _hook_into_random()
    _hook_into_numpy()
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=_forget_listeners)


def _hook_into_random() -> None:
    set_seed = random.Random.seed
    set_state = random.Random.setstate
    global_generator = vars(random)["_inst"]

    @wraps(set_seed)
    def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
        listener = _thread.listeners[-1]
        if listener is None:
            set_seed(self, a, version)
            return

        listener.note_end_of_seed(self)
        if a is None:
            set_seed(self, listener.supply_seed(_find_caller(), self), version)
        else:
            set_seed(self, a, version)
            if self is not global_generator:
                listener.note_seeding(_find_caller(), self)

    @wraps(set_state)
    def setstate(self: random.Random, state: Any) -> None:
        listener = _thread.listeners[-1]
        if listener is not None:
            listener.note_end_of_seed(self)
        set_state(self, state)
        if listener is not None:
            listener.note_seeding(_find_caller(), self)

    for hook in (seed, setstate):
        setattr(random.Random, hook.__name__, hook)
    # the module has bound the original method
    random.seed = MethodType(_EqualFunction(seed, set_seed), global_generator)


class _EqualFunction:
    """Calls a hook, and equals the function that it replaces. numba finds its own `random.seed` by this equality."""

    def __init__(self, hook: Callable[..., None], original: Callable[..., None]) -> None:
        self._hook = hook
        self._original = original
        update_wrapper(self, original)

    def __call__(self, *values: Any, **named: Any) -> None:
        self._hook(*values, **named)

    def __eq__(self, other: object) -> bool:
        return other is self or other is self._original

    def __hash__(self) -> int:
        return hash(self._original)


def _hook_into_numpy() -> None:
    modules = {name: vars(getattr(np.random, name)) for name in ("bit_generator", "_generator", "mtrand")}
    ask_system = modules["bit_generator"]["randbits"]

    def draw_entropy(bits: int) -> int:
        listener = _thread.listeners[-1]
        seed = None if listener is None else listener.supply_seed(_find_caller(), None)
        entropy: int = ask_system(bits) if seed is None else seed
        return entropy

    def create_default_generator(seed: Any = None) -> np.random.PCG64:
        generator = np.random.PCG64(seed)
        listener = _thread.listeners[-1]
        if listener is not None and seed is not None:
            listener.note_seeding(_find_caller(), generator)
        return generator

    modules["bit_generator"]["randbits"] = draw_entropy
    modules["_generator"]["PCG64"] = create_default_generator
    modules["mtrand"]["_MT19937"] = _LegacyGeneratorClass()


class _LegacyGeneratorClass:
    """Stands for the class `MT19937` in the code of `RandomState`, which calls it and passes it to `isinstance`."""

    def __call__(self) -> np.random.MT19937:
        generator = np.random.MT19937()
        if listener := _thread.listeners[-1]:
            listener.note_legacy_generator(_find_caller(), generator)
        return generator

    def __instancecheck__(self, value: object) -> bool:
        return isinstance(value, np.random.MT19937)
