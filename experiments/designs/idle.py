"""Idle settings: what a sweep sets or varies, although it cannot change the runs."""

import re
from collections.abc import Collection

from ...models.scenario import Scenario

__all__ = ["IdleSettings"]

_NUMBER = re.compile(r"-?\d+(\.\d+)?(e[-+]?\d+)?")
_COUNTS = {"conduct": "traitors", "placement": "traitors", "client_conduct": "liars"}
"""The parameters of traitors, each with the parameter that counts these traitors."""


class IdleSettings:
    """The sentences about settings without effect, which are collected from the scenarios of a sweep."""

    def __init__(self) -> None:
        self._sentences: dict[
            str, str
        ] = {}  # by their text without numbers, because a sweep can vary many numbers
        self._most: dict[str, int] = {}  # the greatest number of traitors so far, by parameter

    def add(self, scenario: Scenario) -> None:
        """Add the scenario of a point."""
        for sentence in scenario.idle_settings():
            self._sentences.setdefault(_NUMBER.sub("", sentence), sentence)
        for count in ("traitors", "liars"):
            if isinstance(number := scenario.__dict__.get(count), int):
                self._most[count] = max(self._most.get(count, 0), number)

    def sentences(self, factors: Collection[str]) -> list[str]:
        """Return the sentences of all points, and those for factors that need traitors if no point has any."""
        named = {factor.partition(".")[0] for factor in factors}
        return [
            *self._sentences.values(),
            *(
                f"{name} has no effect, because all runs have {count}=0; add {count}=1"
                for name, count in _COUNTS.items()
                if name in named and self._most.get(count) == 0
            ),
        ]
