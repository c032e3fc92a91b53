"""Stand-ins: models and agents as a double sees them. It can read everything, but changes only copies.

A stand-in copies an attribute when it is first read, because a deep copy of a whole society would take much longer than
the call of `spread`. Inside a copy, models and agents become stand-ins, too.
"""

import pickle
from enum import Enum
from inspect import getattr_static
from io import BytesIO, IOBase
from types import CellType, FunctionType, MemberDescriptorType, ModuleType
from typing import Any

import mesa

from ....agents.party.stage import Stage
from ....core.parameters import Parameters
from ...networks.network import Network

__all__ = ["StandIns"]

_ATOMS = (bool, int, float, str, bytes, type(None))
_SHARED = (type, FunctionType, ModuleType, Enum, IOBase, Network, Parameters, Stage)


class StandIns:
    """The stand-ins of one double, whose real model is `model`."""

    def __init__(self, model: object) -> None:
        self._model = model
        self._stand_ins: dict[object, _StandIn] = {}

    def find_stand_in(self, original: object) -> Any:
        """Return the stand-in of a model or an agent."""
        key = _Identity(original)
        if key not in self._stand_ins:
            stand_in = self._stand_ins[key] = _StandIn(original)
            vars(stand_in)["_stand_ins_of_accord"] = self
        return self._stand_ins[key]

    def needs_stand_in(self, value: object) -> bool:
        """Return whether a value is a model or an agent."""
        return value is self._model or isinstance(value, mesa.Agent | mesa.Model)

    def copy_value(self, value: Any) -> Any:
        """Return a deep copy with stand-ins; the value itself if it cannot be copied, such as a lock."""
        if type(value) in _ATOMS:
            return value
        if isinstance(value, FunctionType) and value.__closure__:
            return self._copy_closure(value)
        content = BytesIO()
        writer = _Writer(content, self)
        try:
            writer.dump(value)
            return _Reader(BytesIO(content.getvalue()), writer.kept).load()
        except Exception:  # objects can raise any error if they are pickled
            return value

    def _copy_closure(self, function: FunctionType) -> FunctionType:
        """Return a function that encloses stand-ins in place of models and agents."""
        cells = []
        for cell in function.__closure__ or ():
            is_real = self.needs_stand_in(cell.cell_contents)
            cells.append(CellType(self.find_stand_in(cell.cell_contents)) if is_real else cell)
        twin = FunctionType(
            function.__code__, function.__globals__, None, function.__defaults__, tuple(cells)
        )
        twin.__kwdefaults__ = function.__kwdefaults__
        return twin


class _Identity:
    """A key that compares by identity. Unlike an id, it survives if the run is pickled."""

    def __init__(self, value: object) -> None:
        self._value = value

    def __reduce__(self) -> tuple[Any, ...]:
        return _Identity, (self._value,)

    def __hash__(self) -> int:
        return id(self._value)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Identity) and other._value is self._value


class _StandIn:
    """An object that passes for its original, and runs the original's methods on copies of its attributes."""

    _stand_ins_of_accord: StandIns

    def __init__(self, original: object) -> None:
        self._original_of_accord = original

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        return type(self._original_of_accord)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # such as `__deepcopy__`, which must not reach the original
            raise AttributeError(name)
        original = self._original_of_accord
        if name not in vars(original):
            declared = getattr_static(type(original), name, None)
            if hasattr(declared, "__get__") and not isinstance(declared, MemberDescriptorType):
                return declared.__get__(self, type(original))

        value = vars(original)[name] if name in vars(original) else getattr(original, name)
        if type(value) not in _ATOMS:
            value = vars(self)[name] = self._stand_ins_of_accord.copy_value(value)
        return value

    def __reduce__(self) -> tuple[Any, ...]:
        return _StandIn, (self._original_of_accord,), vars(self)

    def __eq__(self, other: object) -> bool:
        return self._original_of_accord == getattr(other, "_original_of_accord", other)

    def __hash__(self) -> int:
        return hash(self._original_of_accord)

    def __repr__(self) -> str:
        return repr(self._original_of_accord)


class _Writer(pickle.Pickler):
    """Pickles a value, but keeps the stand-ins and the objects that need no copy in the list `kept`."""

    def __init__(self, file: BytesIO, stand_ins: StandIns) -> None:
        super().__init__(file)
        self.kept: list[object] = []
        self._stand_ins = stand_ins

    def persistent_id(self, value: object) -> int | None:
        if type(value) in _ATOMS:
            return None
        if self._stand_ins.needs_stand_in(value):
            self.kept.append(self._stand_ins.find_stand_in(value))
        elif isinstance(value, _SHARED):
            self.kept.append(value)
        else:
            return None
        return len(self.kept) - 1


class _Reader(pickle.Unpickler):
    """Reads what a `_Writer` has written."""

    def __init__(self, file: BytesIO, kept: list[object]) -> None:
        super().__init__(file)
        self._kept = kept

    def persistent_load(self, place: int) -> object:
        return self._kept[place]
