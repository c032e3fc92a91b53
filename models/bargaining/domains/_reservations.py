"""Other reservation values for a bargain whose parties already have their own, such as a bargain from a file.

The number and the name of the party are two parameters, so that the number is a numeric column in a sweep.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any

from pydantic import BeforeValidator, Field

from ....core.errors import InputError, UnknownNameError
from ..bargain import Bargain
from . import one_each

__all__ = ["OtherReservation", "ReservationOf", "with_reservation"]


def _without_names(given: Any) -> Any:
    """Return the input. If it names parties, raise an error that says how to do this."""
    if isinstance(given, Mapping) or (isinstance(given, str) and given.startswith("{")):
        raise InputError("it takes no names of parties", "write reservation_of=NAME and reservation=NUMBER")
    return given


OtherReservation = Annotated[
    float | tuple[float, ...] | None,
    BeforeValidator(_without_names),
    Field(
        title="Reservation value",
        description="utility of no deal: one number for the party `reservation_of` or for all parties, or one for "
        "each party; none: the parties keep their values",
    ),
]
ReservationOf = Annotated[
    str | None,
    Field(
        coerce_numbers_to_str=True,
        title="Party with the reservation value",
        description="name of the only party to which `reservation` applies; none: all parties",
    ),
]


def with_reservation(
    bargain: Bargain, reservation: float | tuple[float, ...] | None, party: str | None
) -> Bargain:
    """Return the bargain with another reservation value for one party, or for all parties if `party` is None.

    Raises
    ------
    InputError
        If there is no such party, or the number of values is wrong.
    """
    if party is not None and party not in bargain.names:
        raise UnknownNameError("party in reservation_of", party, bargain.names)
    if reservation is None:
        return bargain
    if party is not None and isinstance(reservation, tuple):
        raise InputError(
            f"reservation is a list, but reservation_of={party} names one party",
            "give one number, or omit reservation_of",
        )
    values = one_each("reservation", reservation, len(bargain.profiles))
    profiles = [
        replace(profile, reservation=value) if party in (None, profile.name) else profile
        for profile, value in zip(bargain.profiles, values, strict=True)
    ]
    return replace(bargain, profiles=profiles)
