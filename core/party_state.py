"""The state of a user's part, which is in its private attributes. Each run or party gets its own copy."""

from copy import copy
from random import Random

import numpy as np

from .by_party import walk_named_parts
from .copies import copy_mutable_parameters, is_immutable, own_copies
from .named_objects import named_in
from .parameters import Parameters

__all__ = ["copy_for_party", "copy_states_of_parts", "copy_with_own_state", "restart_copied_parts"]

_GENERATORS = Random, np.random.Generator, np.random.RandomState


def copy_with_own_state[Part: Parameters](part: Part) -> Part:
    """Return a copy with the same parameters and its own state.

    The copy shares random generators, because all copies would otherwise draw the same numbers.
    """
    state = part.__pydantic_private__ or {}
    generators = {id(value): value for value in state.values() if isinstance(value, _GENERATORS)}
    copies, _ = own_copies(state, named=named_in(state.values(), type(part)) | generators)
    own = copy(part)
    object.__setattr__(own, "__pydantic_private__", copies)
    return own


def copy_states_of_parts[Owner: Parameters](owner: Owner, model: type) -> Owner:
    """Return an object whose parts have their own state, but share the values of their parameters."""
    parts = [part for _, part in walk_named_parts(owner)]
    if not any(part.__pydantic_private__ and not is_immutable(part) for part in parts):
        return owner

    own, _ = copy_mutable_parameters(owner, model)
    originals: list[Parameters] = [owner, *parts]
    copies = [own, *(part for _, part in walk_named_parts(own))]
    for original, copied in zip(originals, copies, strict=True):
        for name in type(original).model_fields:
            value = vars(original)[name]
            if not isinstance(value, Parameters | tuple):  # such as a list in which the user collects a log
                vars(copied)[name] = value
    return own


def restart_copied_parts(own: Parameters, original: Parameters) -> None:
    """Give the parts of a run's copy their state from before all runs, so that `model.scenario` repeats a run."""
    if own is original:
        return
    for (_, part), (_, source) in zip(walk_named_parts(own), walk_named_parts(original), strict=True):
        if part is not source and part.__pydantic_private__:
            vars(part).pop("_copies_by_party", None)
            initial = vars(part).setdefault("_initial_state", part.__pydantic_private__)
            state, _ = own_copies(initial, type(part))
            object.__setattr__(part, "__pydantic_private__", state)


def copy_for_party[Part: Parameters](part: Part, party: int) -> Part:
    """Return the copy of a part that has one party's state. The part keeps it for later calls.

    >>> class Counting(Parameters):
    ...     _calls: int = 0
    >>> part = Counting()
    >>> copy_for_party(part, 3)._calls += 1
    >>> copy_for_party(part, 3)._calls, copy_for_party(part, 5)._calls
    (1, 0)
    """
    copies: dict[int, Part] = vars(part).setdefault("_copies_by_party", {})
    if party not in copies:
        copies[party] = copy_with_own_state(part)
        del vars(copies[party])["_copies_by_party"]
    return copies[party]
