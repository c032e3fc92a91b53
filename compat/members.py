"""Give today's classes the methods and attributes of released versions."""

from collections.abc import Mapping
from typing import Any

from ..core.user_line import warn_at_user_line
from .entries import Alias, Removed, Served, Wrapper
from .successors import warn, wrapper

__all__ = ["add_members"]


def add_members(owner: type, class_name: str, entries: Mapping[str, Served]) -> None:
    """Add old members to a class."""
    members = {name: _Member(class_name, name, entry) for name, entry in entries.items()}
    for name, member in members.items():
        setattr(owner, name, member)
    _watch_subclasses(owner, members)


class _Member:
    """An old method, property or attribute. Instances can still use its name for something else."""

    def __init__(self, class_name: str, name: str, entry: Served) -> None:
        self.name = name
        self.path = f"{class_name}.{name}".removesuffix(".__call__")
        self.entry = entry
        self.successor = f"{class_name}.{entry.target}" if isinstance(entry, Alias) else entry.successor
        self.__doc__ = f"Deprecated; use {self.successor}."

    def __get__(self, instance: Any, owner: type) -> Any:
        if instance is not None:
            own = getattr(instance, "__dict__", {})
            return own[self.name] if self.name in own else self._bound(instance, owner)

        # `help` and other tools read all attributes of a class, so only a call may warn
        def call(*args: Any, **kwargs: Any) -> Any:
            return self._bound(None, owner)(*args, **kwargs)

        call.__doc__ = self.__doc__
        return call

    def __set__(self, instance: Any, value: Any) -> None:
        # Old programs assign to today's attribute. New ones can use the name for something of another type.
        if isinstance(self.entry, Alias):
            target = self.entry.target
            is_set = hasattr(instance, target)
            is_field = target in getattr(instance, "__dataclass_fields__", ())
            if is_field or not is_set or isinstance(value, type(getattr(instance, target))):
                warn(self.path, self.successor)
                setattr(instance, target, value)
                if is_set:
                    getattr(instance, "__dict__", {}).pop(self.name, None)
                    return
        vars(instance)[self.name] = value

    def _bound(self, instance: Any, owner: type) -> Any:
        if isinstance(self.entry, Removed):
            raise AttributeError(f"{self.path} was removed; use {self.successor} instead", name=self.name)
        warn(self.path, self.successor)
        if isinstance(self.entry, Wrapper):
            return wrapper(self.entry.code).__get__(instance, owner)
        # If a subclass overrides the old name, this override also has today's name. It calls us through `super`, so
        # we must skip it.
        overriding = [base for base in owner.__mro__ if self.is_overridden_in(base)]
        subject = owner if instance is None else instance
        return getattr(super(overriding[-1], subject) if overriding else subject, self.entry.target)

    def is_overridden_in(self, subclass: type) -> bool:
        """Return whether a class defines the old name itself."""
        return not isinstance(vars(subclass).get(self.name, self), _Member)


def _watch_subclasses(owner: type, members: Mapping[str, _Member]) -> None:
    """Let accord call a user's override of a renamed method, or warn that it does not."""
    original = vars(owner).get("__init_subclass__")

    def init_subclass(subclass: Any, /, **options: Any) -> None:
        for name, member in members.items():
            source = next(base for base in subclass.__mro__ if name in vars(base))
            if not member.is_overridden_in(source) or source.__module__.startswith("accord."):
                continue
            if any({source, owner} <= {*base.__mro__} for base in subclass.__bases__):
                continue  # a base class already had this override; otherwise it is new, or comes from a mixin
            target = member.entry.target if isinstance(member.entry, Alias) else ""
            if hasattr(owner, target) and target not in vars(subclass) | vars(source):
                warn(member.path, member.successor)
                setattr(subclass, target, vars(source)[name])
            else:  # the results can differ from those that the user expects, so the warning is always shown
                warn_at_user_line(
                    f"accord no longer calls {subclass.__name__}.{name}, so this override changes no result; today's "
                    f"code has {member.successor}",
                    FutureWarning,
                )
        inherited: Any = super(owner, subclass)
        (original.__get__(None, subclass) if original else inherited.__init_subclass__)(**options)

    owner.__init_subclass__ = classmethod(init_subclass)  # type: ignore[assignment, method-assign]
