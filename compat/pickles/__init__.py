"""Pickled models of earlier versions.

Python calls `__setstate__` when it loads or copies a model, and never during a step. If the model is old,
`upgrading.py` then visits its parts, applies the table in `renamed.py`, and adds the state that `new_state.py` derives.
A pickle does not name its version, but only the models of 0.10.0 and earlier lack the attribute `_call_id`.
"""

import sys
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ...models.agreement import AgreementModel

__all__ = ["accept_old_pickles"]


def accept_old_pickles(model_class: Any) -> None:
    """Let the base class of all models upgrade the state that an earlier version has pickled."""

    def set_state(model: "AgreementModel", state: Any) -> None:
        inherited: Any = super(model_class, model)
        if hasattr(inherited, "__setstate__"):  # of a user's mixin
            inherited.__setstate__(state)
        else:
            _set_attributes(model, state)

        if "_call_id" not in vars(model):
            from .upgrading import upgrade_model

            upgrade_model(model)

    model_class.__setstate__ = set_state


def _set_attributes(model: "AgreementModel", state: Any) -> None:
    """Do what pickle does for a class without `__setstate__`. Interned names keep the attributes fast."""
    attributes, slots = state if isinstance(state, tuple) else (state, {})
    vars(model).update({sys.intern(name): value for name, value in attributes.items()})
    for name, value in slots.items():
        setattr(model, name, value)
