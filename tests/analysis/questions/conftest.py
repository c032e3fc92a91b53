"""Small searches for the worst strategy, and a sensitivity analysis of a function with known answers, made once."""

from collections.abc import Callable
from math import pi, sin
from pathlib import Path
from typing import Any

import mesa
import pytest
from accord.analysis.questions.attack import Attack, attack
from accord.analysis.questions.sensitivity import sensitivity
from accord.analysis.questions.sensitivity_report import Sensitivity

LINEAR = {"network": "path(n=5)", "traitors": 1, "conduct": "stubborn(value=0..9)", "max_steps": 10}
CUBE: dict[str, Any] = {name: {"from": -pi, "to": pi} for name in ("x1", "x2", "x3")}


class Ishigami(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    """The function of Ishigami and Homma."""

    def __init__(self, x1: float = 0, x2: float = 0, x3: float = 0, rng: Any = None) -> None:
        super().__init__(rng=rng)
        y = sin(x1) + 7 * sin(x2) ** 2 + 0.1 * x3**4 * sin(x1)
        self.datacollector = mesa.DataCollector(
            {"y": lambda _: y, "high": lambda _: y > 3.5, "one": lambda _: 1, "text": lambda _: "a"}
        )
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="session")
def searched() -> Callable[..., Attack]:
    """Return a function that searches for the traitors' value with the greatest final opinions."""

    def search(**options: Any) -> Attack:
        return attack(
            "averaging", LINEAR, "final_mean", **{"replicates": 2, "checks": 3, "seed": 1, **options}
        )

    return search


@pytest.fixture(scope="session")
def found(searched: Callable[..., Attack], tmp_path_factory: pytest.TempPathFactory) -> Attack:
    """Return a finished search. The folder of its runs remains."""
    folder: Path = tmp_path_factory.mktemp("attack")
    return searched(budget=23, out=folder)


class End:
    """A trial that suggests the first or the last value of each parameter."""

    def __init__(self, *, last: bool) -> None:
        self.last = last
        self.asked: dict[str, Any] = {}

    def suggest_categorical(self, name: str, choices: list[Any]) -> Any:
        self.asked[name] = choices
        return choices[-1 if self.last else 0]

    def suggest_float(self, name: str, low: float, high: float) -> float:
        self.asked[name] = low, high
        return high if self.last else low

    suggest_int = suggest_float


@pytest.fixture
def first() -> End:
    return End(last=False)


@pytest.fixture
def last() -> End:
    return End(last=True)


@pytest.fixture(scope="session")
def ishigami() -> type[Ishigami]:
    return Ishigami


@pytest.fixture(scope="session")
def cube() -> dict[str, Any]:
    return CUBE


@pytest.fixture(scope="session")
def analysed(tmp_path_factory: pytest.TempPathFactory) -> Sensitivity:
    """Return the sensitivity analysis of the function, with 64 samples."""
    return sensitivity(
        Ishigami, CUBE, "y", samples=64, replicates=1, out=tmp_path_factory.mktemp("sensitivity") / "y"
    )
