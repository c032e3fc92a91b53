"""Events during a dispatch: the demand changes, a unit fails, or a link fails.

An event happens at the end of a round, after the units have exchanged their prices. Events divide a run into
situations, each of which has its own least-cost dispatch.
"""

from abc import ABC, abstractmethod
from dataclasses import replace
from itertools import groupby
from typing import Annotated, Any, ClassVar, NamedTuple

import numpy as np
from pydantic import BeforeValidator, Field

from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.nodes import find_node, index_labels
from ...core.parameters import Parameters
from ...core.text_form import parse_text_form, split_outside_brackets, written
from ..networks.network import Network
from .units import Units

__all__ = ["Demand", "Event", "Events", "LinkFails", "Situation", "UnitFails", "events_of", "situations"]

_EXAMPLE = "demand(at=100, to=700) + unit-fails(at=200, unit=2) + link-fails(at=300, between=[0, 1])"
_ROUNDING = 1e-9  # in MW; rounding errors may put the demand so far outside the range of the units


class Situation(NamedTuple):
    """The units, the demand and the network from the round `start` until the next event."""

    start: int
    units: Units
    network: Network


class Event(Parameters, ABC):
    """Base of all events."""

    at: int = Field(ge=1, le=1_000_000, description="round at whose end the event happens")
    is_needless: ClassVar[str]
    """The reason why the event can have no effect."""

    @abstractmethod
    def after(self, before: Situation) -> Situation | None:
        """Return the situation after the event; None if the event changes nothing."""

    def __str__(self) -> str:
        name = next(name for name, kind in _KINDS.items() if kind is type(self))
        # Iterating over a pydantic model yields the name and the value of each field.
        arguments = ", ".join(f"{key}={written(value)}" for key, value in self)
        return f"{name}({arguments})"


class Demand(Event):
    """The demand changes. Each unit notices an equal share of the change, or the leader measures all of it."""

    to: float = Field(description="new demand, in MW")
    is_needless: ClassVar[str] = "the demand already has this value"

    def after(self, before: Situation) -> Situation | None:
        """Return the situation with the new demand."""
        if self.to == before.units.demand:
            return None
        return before._replace(units=replace(before.units, demand=self.to))


class UnitFails(Event):
    """The generator of a unit stops for ever. Its controller still exchanges prices with its neighbours."""

    unit: int | str = Field(description="name or number of the unit")
    is_needless: ClassVar[str] = "this unit already has no power"

    def after(self, before: Situation) -> Situation | None:
        """Return the situation in which the unit has no power."""
        unit = _find_unit_node(self.unit, before.network)
        has_no_power = before.units.low[unit] == before.units.high[unit] == 0  # the limits of its output
        if has_no_power:
            return None
        return before._replace(units=before.units.stopping(unit))


class LinkFails(Event):
    """Two neighbours no longer hear each other. The weights are computed again for the remaining network."""

    between: tuple[int | str, int | str] = Field(description="names or numbers of the two units")
    is_needless: ClassVar[str] = "these units have no link at that time"

    def after(self, before: Situation) -> Situation | None:
        """Return the situation without the link."""
        network = before.network
        one, other = (_find_unit_node(end, network) for end in self.between)
        # The arrays `rows`, `indices` and `link_numbers` list each link twice, once for each direction. They have its
        # first node, its second node, and its number among the `m` links.
        joins_the_units = (network.rows == one) & (network.indices == other)
        failing_links = network.link_numbers[joins_the_units]
        if not len(failing_links):
            return None
        is_remaining = np.arange(network.m) != failing_links[0]
        remaining_network = network.with_links(is_remaining)
        if not remaining_network.is_connected:
            raise InputError(
                f"{self} splits the network, and its parts cannot agree on a price",
                f"let another link fail, or use more links, such as network='complete(n={network.n})'",
                owners=["events"],
            )
        return before._replace(network=remaining_network)


_KINDS: dict[str, type[Event]] = {"demand": Demand, "unit-fails": UnitFails, "link-fails": LinkFails}


def _find_unit_node(unit: int | str, network: Network) -> int:
    """Return the node of a unit. `unit` is first read as a name, and as a number if no unit has this name."""
    return find_node(unit, index_labels(network.node_labels), "unit in events", among=network.n)


def events_of(text: str | None) -> list[Event]:
    """Return the events in a text, in order of time.

    >>> [str(event) for event in events_of("unit-fails(200, old) + demand(100, 700)")]
    ['demand(at=100, to=700.0)', 'unit-fails(at=200, unit=old)']
    """
    if not text:
        return []

    events = []
    for event_text in split_outside_brackets(text, "+"):
        name, arguments, keywords = parse_text_form(event_text.strip())
        if name not in _KINDS:
            raise UnknownNameError("event", name, _KINDS)
        events.append(_KINDS[name](*arguments, **keywords))
    return sorted(events, key=lambda event: event.at)


def _normalise_events(text: Any) -> str | None:
    """Return the usual text form of events, so that equal events are equal settings."""
    if text is not None and not isinstance(text, str):
        raise InputError(f"{quote_value(text)} must be one text, such as '{_EXAMPLE}'")
    if text is None or text.strip().lower() in ("", "none"):
        return None
    return " + ".join(map(str, events_of(text)))


Events = Annotated[str | None, BeforeValidator(_normalise_events)]
"""Type of a field with events."""


def situations(events: list[Event], units: Units, network: Network) -> list[Situation]:
    """Return the situation at the start, and one for each round with events.

    Raises
    ------
    InputError
        If an event has no effect, names an unknown unit or splits the network, or if the demand cannot be met.
    """
    timeline = [Situation(0, units, network)]
    for at, group in groupby(events, key=lambda event: event.at):
        situation = timeline[-1]._replace(start=at)
        events_of_round = list(group)
        if sum(isinstance(event, Demand) for event in events_of_round) > 1:
            raise InputError(
                f"the demand changes twice in round {at}", "remove one of the changes", owners=["events"]
            )

        for event in events_of_round:
            after = event.after(situation)
            if after is None:
                raise InputError(
                    f"{event} has no effect, because {event.is_needless}",
                    "change or remove it",
                    owners=["events"],
                )
            situation = after

        min_supply, max_supply = situation.units.low.sum(), situation.units.high.sum()
        demand = situation.units.demand
        if not min_supply - _ROUNDING <= demand <= max_supply + _ROUNDING:
            raise InputError(
                f"from round {at}, the working units produce {min_supply:g} to {max_supply:g} MW, and cannot meet "
                f"the demand of {demand:g} MW",
                f"use a demand in this range, such as demand(at={at}, "
                f"to={np.clip(demand, min_supply, max_supply):g})",
                owners=["events"],
            )
        timeline.append(situation)
    return timeline
