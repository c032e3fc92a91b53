"""Let a negotiator of NegMAS, the platform of the ANAC league, choose each move.

**Tactic.** The negotiator is a NegMAS agent. It plays in a private NegMAS session, in which a stand-in repeats the
rival's offers. One step of NegMAS is two rounds. The tactic needs two parties, alternating offers and a deadline.
**Effect.** No rule corrects a move. The agent can therefore sign a deal below its reservation value.
**Names.** Guest, league agent, SAO negotiator.
"""

import pickle
import re
import sys
from functools import partial
from importlib import import_module
from pkgutil import resolve_name
from typing import Any, ClassVar, Self

from pydantic import Field, field_validator, model_validator

from ....core.errors import InputError, UnknownNameError, optional, shorten_text
from ....core.parameters import list_changed_parameters
from ....core.user_classes import GUESTS, OWN
from ..view import Act, SessionResult, View
from . import Tactic
lazy from ....core.pickling import Pickler
lazy from ..guest_session import GuestSession

__all__ = ["Negmas"]

_NAME = re.compile(r"(.+\.py:|[\w.]+:)?[\w.<>]+")


class Negmas(Tactic):
    """A negotiator of NegMAS. Validation imports neither NegMAS nor the negotiator."""

    # the negotiators in these modules need no permission
    homes: ClassVar[tuple[str, ...]] = ("negmas.sao", "negmas.genius.gboa_negotiators")

    agent: str = Field(
        "BoulwareTBNegotiator",
        title="NegMAS negotiator",
        description="class of the negotiator: a name in NegMAS, such as MiCRONegotiator or GHardHeaded, or code that "
        "you trust, as package.module:Class or mine.py:Class",
    )
    _session: Any = None

    @field_validator("agent", mode="before")
    @classmethod
    def _name_of_class(cls, given: Any) -> Any:
        if not isinstance(given, type):
            return given
        name = f"{given.__module__}:{given.__qualname__}"
        if any(vars(sys.modules.get(home, sys)).get(given.__name__) is given for home in cls.homes):
            return given.__name__
        OWN[name], GUESTS[name] = given, partial(pickle.loads, Pickler().dumps(given))
        return name

    @model_validator(mode="after")
    def _is_valid(self) -> Self:
        if not _NAME.fullmatch(self.agent):
            raise InputError(
                f"agent={shorten_text(self.agent)} names no class",
                "write MiCRONegotiator, package.module:Class or mine.py:Class",
            )
        if "accept" in list_changed_parameters(self):
            raise InputError("a negotiator of NegMAS decides itself which offers it accepts", "omit accept")
        self._is_allowed()  # workers need to know it
        return self

    def _is_allowed(self) -> bool:
        """Return whether the user has named the class, or this process has already imported it."""
        place, _, name = self.agent.rpartition(":")
        if isinstance(getattr(sys.modules.get(place), "__dict__", {}).get(name), type):
            GUESTS.setdefault(self.agent, partial(resolve_name, self.agent))
        return self.agent in GUESTS

    def negotiator(self) -> Any:
        """Return the class of the negotiator. Raise InputError if it is unknown, unfit or not allowed."""
        place, _, name = self.agent.rpartition(":")
        if place not in ("", *self.homes) and not self._is_allowed():
            raise InputError(
                f"{shorten_text(self.agent)} is code that accord has not imported",
                "if you trust it, import it "
                "yourself, or name it in a factor of the sweep or on the command line",
            )
        with optional("negmas", "the tactic negmas needs NegMAS", "league"):
            base = resolve_name("negmas.gb:GBNegotiator")
            java = resolve_name("negmas.genius:GeniusNegotiator")
            homes = [vars(import_module(home)) for home in self.homes]

        def fits(kind: Any) -> bool:
            return isinstance(kind, type) and issubclass(kind, base) and not issubclass(kind, java)

        if place in ("", *self.homes):
            known = {key: kind for home in homes for key, kind in home.items() if fits(kind)}
            if name not in known:
                raise UnknownNameError("negotiator of NegMAS", name, known, most=300)
            return known[name]
        if not fits(kind := OWN.get(self.agent) or GUESTS[self.agent]()):
            raise InputError(
                f"{self.agent} is not a negotiator for alternating offers in Python",
                "derive it from negmas.sao.SAONegotiator",
            )
        return kind

    @property
    def speaks(self) -> bool:
        """True, so that the session corrects no move."""
        return True

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the guest's move. Raise a RuntimeError if the guest fails."""
        if self._session is None:
            kind = self.negotiator()
            self._session = GuestSession(kind, view)
        act: Act = self._session.respond(view, offer)
        return act

    def end_session(self, result: SessionResult) -> None:
        """Tell the guest how the session ended, unless it never moved."""
        if self._session is not None:
            self._session.end(result)
            self._session = None
