"""A model whose posterior is known, and waves of it that need no sweep."""

from collections.abc import Callable
from typing import Any

import mesa
import numpy as np
import pytest
from accord.analysis.questions.fitting.likelihood import Likelihood
from accord.analysis.questions.fitting.posterior import Posterior
from accord.analysis.questions.fitting.settings import settings_of
from accord.analysis.questions.fitting.waves import Condition, Explored, Wave
from accord.experiments.user_code.loading import load_model


class Line(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    """y is a + b x, with a normal error. Runs with a above 5 fail."""

    def __init__(
        self, a: float = 0.0, b: float = 0.0, x: float = 1.0, sd: float = 0.1, rng: Any = None
    ) -> None:
        super().__init__(rng=rng)
        if a > 5:
            raise ValueError("a is too large")
        y = a + b * x + sd * self.rng.normal()
        self.datacollector = mesa.DataCollector({"y": lambda _: y})
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="session")
def line() -> Any:
    return load_model(Line)


@pytest.fixture(scope="session")
def explored(line: Any) -> Callable[..., tuple[Explored, list[Condition]]]:
    """Return a function that fits the line at x=1 to observed values of y."""

    def explore(parameters: dict[str, Any], observed: list[float]) -> tuple[Explored, list[Condition]]:
        rng = np.random.default_rng(0)
        (setting,) = settings_of(line, parameters, (), {})
        places = rng.random((60, len(setting.free)))
        means = np.sum([np.zeros(60), *setting.values(places).values()], axis=0)
        values = rng.normal(means[:, None, None], 0.1, (60, 5, 1))
        groups = np.array(observed, dtype=float)[:, None]
        likelihood = Likelihood(setting.nearest(places), values, groups)
        posterior = Posterior.of(lambda at: likelihood.log(setting.nearest(at)), len(setting.free), 300, rng)
        found = Explored(setting, [Wave(places, values[None], [], None)], [likelihood], posterior)
        return found, [Condition({}, groups)]

    return explore
