"""Restore a pickled or copied Mesa model."""

import sys
from importlib import import_module
from typing import Any

import mesa

__all__ = ["restore_state"]


def restore_state(model: mesa.Model, state: Any, inherited: Any) -> None:
    """Give a model its state, in the form of the installed Mesa. `inherited` is `super()` in its `__setstate__`."""
    if hasattr(inherited, "__setstate__"):  # of Mesa 3, or of a user's mixin
        inherited.__setstate__(state)
    else:
        attributes, slots = state if isinstance(state, tuple) else (state, {})
        # interned names keep the attributes fast
        vars(model).update({sys.intern(name): value for name, value in attributes.items()})
        for name, value in slots.items():
            setattr(model, name, value)

    # The migration builds on this package, so it is found by its name.
    import_module("..old_pickles.mesa_state", __package__).upgrade_mesa_state(model)
