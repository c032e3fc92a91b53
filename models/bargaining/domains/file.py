"""A bargain from the user's own files.

**Domain.** The suffix determines the format: handwritten TOML (.toml; see `models/bargaining/files.py` for an example),
or a domain of the negotiation software Genius (.xml) or GeniusWeb (.json) with one profile file for each party.
Continuous issues are reduced to evenly spaced values. The parameter `reservation` replaces the reservation values in
the files, so that a sweep can vary them: `domain.reservation_of=buyer domain.reservation=0..900..300`.
**Prices.** The file sets the range and the step of each numerical issue, and results depend on them. A continuous issue
without its own `levels` has 11 values by default.
**Limits.** At most 16 MiB for each file, 200,000 elements in an XML file, and 50 million outcomes. XML files that
declare entities are rejected, because entities can be dangerous.
**Names.** Negotiation scenario, ANAC domain, preference profiles.

Examples
--------
>>> File("my flat.toml")
Traceback (most recent call last):
...
accord.core.errors.InputError: file: my flat.toml: there is no such file; check the path, ...
"""

from typing import Any, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.fields import declare_optional_count
from ..bargain import Bargain
from ..files import checked_path, digest, read
from . import Domain
from ._reservations import OtherReservation, ReservationOf, with_reservation

__all__ = ["File"]


class File(Domain):
    """A bargain from the user's own files."""

    path: str = Field(
        title="Domain file",
        description="path of the file; .toml, .xml for a domain of Genius, or .json for GeniusWeb",
    )
    profiles: tuple[str, ...] = Field(
        (), title="Profile files", description="paths of the parties' profile files; only for a Genius domain"
    )
    levels: int = Field(
        11,
        ge=2,
        title="Number of levels per issue",
        description="number of evenly spaced values of each continuous issue for which the file gives no `levels`",
    )
    rounds: int | None = declare_optional_count(
        "number of rounds in the negotiation; required if a Genius profile has a discount factor below 1, "
        "which applies to all rounds together",
        title="Number of rounds",
    )
    reservation: OtherReservation = None
    reservation_of: ReservationOf = None

    @model_validator(mode="after")
    def _can_be_read(self) -> Self:
        if self.profiles and checked_path(self.path).suffix.lower() == ".toml":
            raise InputError(
                f"{self.path}: profiles are only for a Genius domain (.xml, .json)", "remove them"
            )
        self.build()
        return self

    @property
    def party_names(self) -> tuple[str, ...]:
        """Names of the parties in the files; empty if a party has no name."""
        return self._read().names

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        return with_reservation(self._read(), self.reservation, self.reservation_of)

    def _read(self) -> Bargain:
        return read(self.path, self.profiles, levels=self.levels, rounds=self.rounds)

    def canonical(self) -> dict[str, Any]:
        """Return the parameters, and the checksums of the files' current content.

        Unused reservation values are left out, as in the identities of stored sweeps.
        """
        unused = {name for name in ("reservation", "reservation_of") if getattr(self, name) is None}
        used = {name: value for name, value in super().canonical().items() if name not in unused}
        return {**used, "sha256": [digest(path) for path in (self.path, *self.profiles)]}
