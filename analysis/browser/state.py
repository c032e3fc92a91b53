"""State that belongs to one run or one sweep, in a component that outlives it."""

from collections.abc import Callable
from dataclasses import dataclass

import solara

__all__ = ["use_state_of"]


# States are compared by identity, because Solara keeps an old callback whose closure equals that of the new one.
@dataclass(eq=False)
class _State[Value]:
    value: Value


def use_state_of[Value](owner: object, initial: Value) -> tuple[Value, Callable[[Value], None]]:
    """Return a value and its setter, like `solara.use_state`, but start again from `initial` for each new owner.

    A thread that still works for an earlier owner cannot change the value of the present one.
    """
    state = solara.use_memo(lambda: _State(initial), [owner])
    _, set_changes = solara.use_state(0)

    def set_value(value: Value) -> None:
        if value != state.value:
            state.value = value
            set_changes(lambda changes: changes + 1)

    return state.value, set_value
