"""Palette: the values that the colours of a Mesa model's agents stand for.

A palette forgets nothing. A state that has died out thus keeps its colour, and agents that have come to agree get
nearly the same colour.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import Enum
from itertools import islice
from math import isfinite
from numbers import Real
from typing import Any

import numpy as np
lazy import mesa

from ...models.mesa_bridge.versions import agent_records
from ...models.mesa_model.collector import find_agent_collector
from ...models.mesa_model.values import make_storable
from ...models.society.society import Society
from .mesa_model import agents_in, space_of, trait_name, traits

__all__ = ["Palette", "text_of"]

_MAX_KINDS = 100  # nobody can tell more categories apart


@dataclass(frozen=True)
class Palette:
    """The categories and the range of the values that agents have had so far.

    Attributes
    ----------
    kinds
        The first values as texts, in the order of their appearance. An enumeration appears with all its members.
    ends
        The smallest and the largest finite number; None if there was none.
    has_numbers, has_texts
        Whether there were numbers, and whether there were other values than numbers and None.
    collections
        The number of times at which the model's DataCollector had collected from the agents.
    """

    kinds: tuple[str, ...] = ()
    ends: tuple[float, float] | None = None
    has_numbers: bool = False
    has_texts: bool = False
    collections: int = 0

    @property
    def is_numeric(self) -> bool:
        """Whether the values need a continuous scale."""
        return self.has_numbers and not self.has_texts

    def list_kinds(self, values: Sequence[Any]) -> list[str]:
        """Return the known categories, and then those that some values add."""
        texts = {text_of(value) for value in values}
        for kind in {*map(type, values)}:
            if issubclass(kind, Enum):
                texts.update(map(text_of, kind))
            elif issubclass(kind, bool | np.bool_):
                texts.update(map(text_of, (False, True)))
        return [*self.kinds, *sorted(texts.difference(self.kinds))]

    def add_values(self, values: Sequence[Any]) -> Palette:
        """Return a palette that also covers these values."""
        types = {type(value) for value in values if value is not None}
        categorical = {kind for kind in types if issubclass(kind, bool | Enum)}
        numeric = {kind for kind in types - categorical if issubclass(kind, Real)}
        numbers = [float(value) for value in values if type(value) in numeric]
        numbers = list(filter(isfinite, numbers))
        numbers += self.ends or ()
        ends = (min(numbers), max(numbers)) if numbers else None

        kinds = self.kinds
        if len(kinds) < _MAX_KINDS:
            kinds = tuple(self.list_kinds(values)[:_MAX_KINDS])
        return replace(
            self,
            kinds=kinds,
            ends=ends,
            has_numbers=self.has_numbers or bool(numeric),
            has_texts=self.has_texts or types != numeric,
        )

    def add_model(self, model: mesa.Model) -> Palette:
        """Return a palette that also covers what a Mesa model has collected since, or else its present values."""
        if isinstance(model, Society):
            agents = list(model.at)
        elif space_of(model) is not None:
            agents = [agent for agent, _ in agents_in(model)]
        else:
            return self

        records, _ = agent_records(find_agent_collector(model))
        if len(records) <= self.collections:
            return self.add_values(_read_values(model, agents))

        hidden = {agent.unique_id for agent in model.agents} - {agent.unique_id for agent in agents}
        palette = replace(self, collections=len(records))
        for rows in islice(records.values(), self.collections, None):
            values = [value for _, owner, value, *_ in rows if owner not in hidden]
            palette = palette.add_values(values)
        return palette


def _read_values(model: mesa.Model, agents: Sequence[mesa.Agent]) -> list[Any]:
    """Return the present values of some agents. If these are their classes, add the classes that have died out."""
    try:
        values = traits(model, agents)
        has_trait = bool(trait_name(model, agents))
    except Exception:  # a reporter may work only at the steps at which the model collects data
        return []
    if has_trait:
        return values
    return values + [kind.__name__ for kind, members in model.agents_by_type.items() if not members]


def text_of(value: Any) -> str:
    """Return the value of an agent as the name of a category."""
    if isinstance(value, Enum):
        return str(value.name)
    return "none" if value is None else str(make_storable(value))
