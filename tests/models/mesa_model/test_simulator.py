"""Simulators: each model gets the class of simulator that it needs, and all its events happen."""

from __future__ import annotations

import warnings
from typing import TYPE_CHECKING, Any, Optional

import mesa
import pytest
from accord.experiments import sweep
from mesa.experimental import devs

if TYPE_CHECKING:
    from mesa.experimental.devs import ABMSimulator, DEVSimulator

pytestmark = pytest.mark.filterwarnings("ignore:(ABM|DEV)Simulator is deprecated")  # where the tests make one


class Clock(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    """Ticks each half unit of time, or each unit if its simulator makes only whole steps."""

    def __init__(self, simulator: Any, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.ticks, self.simulator = 0, simulator
        simulator.setup(self)
        self.interval = 0.5 if simulator.time_unit is float else 1
        self.datacollector = mesa.DataCollector({"ticks": "ticks"})
        simulator.schedule_event_relative(self.tick, self.interval)

    def tick(self) -> None:
        self.ticks += 1
        self.datacollector.collect(self)
        self.simulator.schedule_event_relative(self.tick, self.interval)


class Optionally(Clock):
    def __init__(self, simulator: Optional[devs.DEVSimulator] = None, rng: Any = None) -> None:  # noqa: UP045
        super().__init__(simulator, rng)


class ForTypeCheckers(Clock):
    def __init__(self, simulator: DEVSimulator | None = None, rng: Any = None) -> None:
        super().__init__(simulator, rng)


class Either(Clock):
    def __init__(self, simulator: DEVSimulator | ABMSimulator | None = None, rng: Any = None) -> None:
        super().__init__(simulator, rng)


with warnings.catch_warnings(action="ignore"):
    SHARED = devs.DEVSimulator()


class ByDefault(Clock):
    def __init__(self, simulator: Any = SHARED, rng: Any = None) -> None:
        super().__init__(simulator, rng)


class InItsCode(Clock):
    def __init__(self, simulator: Any = None, rng: Any = None) -> None:
        super().__init__(simulator or devs.DEVSimulator(), rng)


class OfItsOwn(Clock):
    def __init__(self, rng: Any = None) -> None:
        super().__init__(devs.DEVSimulator(), rng)


class Inherited(ForTypeCheckers):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs)


class Stepping(Clock):
    def __init__(self, simulator: ABMSimulator = None, rng: Any = None) -> None:  # type: ignore[assignment]
        super().__init__(simulator, rng)


class Unknown(Clock):
    pass


@pytest.mark.parametrize(
    ("kind", "ticks"),
    [
        *(
            (each, 6)
            for each in (Optionally, ForTypeCheckers, Either, ByDefault, InItsCode, OfItsOwn, Inherited)
        ),
        *((each, 3) for each in (Stepping, Unknown)),
    ],
)
def test_a_model_gets_the_simulator_that_it_needs(kind: Any, ticks: int) -> None:
    result = sweep(kind, {"max_steps": 3}, replicates=2)
    assert result.counts == {"ok": 2}  # a simulator cannot be used twice
    assert [*result.runs["ticks"]] == [ticks, ticks]
    assert [*result.steps["time"]] == [3 * each / ticks for each in range(1, ticks + 1)] * 2


def test_a_simulator_that_the_constructor_does_not_set_up_is_set_up() -> None:
    class Plain(mesa.Model):  # type: ignore[misc]
        def __init__(self, simulator: ABMSimulator | None = None) -> None:
            super().__init__()
            self.simulator, self.made = simulator, 0

        def step(self) -> None:
            self.made += 1

    assert sweep(Plain, {"max_steps": 3}).replay(0).mesa_model.made == 3
