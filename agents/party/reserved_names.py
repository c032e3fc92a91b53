"""The names that accord uses on acting agents. A class that uses them for something else gets a warning."""

from collections.abc import Sequence
from contextlib import suppress

from ...core.cautions import Caution
from ...core.user_line import warn_at_user_line
from .base import Party
from .dealing import HOOKS, unnamed_methods

__all__ = ["ReservedNames"]

_INSTEAD = {"decision": "call self.decide(value), or ", "opinion": "set self.opinion in __init__, or "}


class ReservedNames:
    """The names that a model sets on agents (`given`) or reads from their classes, and its warnings (`clashes`)."""

    def __init__(self, given: Sequence[str], read: Sequence[str], *, warns: bool) -> None:
        self.given = given
        self.read = ("reporters", "fixed_steps", *read)
        self.clashes: list[Caution] = []
        self._warns = warns

    def check_class(self, kind: type[Party], honest: object) -> None:
        """Warn of class attributes that the model hides or ignores. An empty value only declares a type."""
        for name in ("model", "unique_id", "pos", "node", "f", "opinion", "is_traitor", *self.given):
            if kind.defines(name) and repr(getattr(kind, name)) not in ("None", "{}", "[]", "()"):
                self.clash(kind, name)
        for name in sorted(unnamed_methods(kind).intersection(HOOKS).difference(self.read)):
            self.clash(
                kind, name, "only market and negotiation call this method, so rename it for this model"
            )
        for name in {"problem", "tolerance"}.intersection(self.read):
            if kind.defines(name) and getattr(kind, name) != (used := getattr(honest, name)):
                self.clash(kind, name, f"the run is judged with {name}={used}, so remove it")

    def check(self, agent: object, **expected: object) -> None:
        """Warn if attributes of an agent differ from the values that accord expects."""
        own = vars(agent)
        for name, given in expected.items():
            if own.get(name, given) is given:
                continue
            with suppress(Exception):  # arrays have no single truth value
                if own[name] == given:
                    continue
            self.clash(type(agent), name)

    def clash(self, kind: type, name: str, fix: str = "") -> None:
        """Warn once that a class uses a name of accord."""
        other = "set it in the class, and not on self, or " if name in self.read else _INSTEAD.get(name, "")
        fix = fix or f"{other}rename your attribute"
        self.tell(
            Caution(
                f"{kind.__name__} sets {name}, but accord uses this name itself",
                fix=fix,
                plain="an attribute of the agents has a name that the model also uses, so it may not have had its "
                "intended effect",
            )
        )

    def tell(self, caution: Caution) -> None:
        """Warn once. A sweep collects the cautions, and warns itself."""
        if caution not in self.clashes:
            self.clashes.append(caution)
            if self._warns:
                warn_at_user_line(caution.to_warning())
