"""The initial states of recorded runs with opinions, from which theory predicts the runs.

A prediction needs only the network, the weights, the first opinions and the traitors. For plain runs of `Averaging`,
these are drawn again from the seed. For all other runs, the whole model is rebuilt.
"""

from collections.abc import Iterator
from functools import cached_property

import numpy as np
import pandas as pd
from scipy.sparse import csr_array

from ...agents.language.speaker import find_language_model_parts
from ...models.agreement import AgreementModel
from ...models.catalogue.averaging import Averaging
from ...models.opinions.equal_weights import EqualWeights
from ...models.opinions.layout import Layout
from ...models.opinions.scenario import AveragingScenario
from ...models.opinions.setup import Setting, draw_initial_settings
from ...models.opinions.statistics import Statistics
from ...models.scenario import Scenario
from ...models.seeds import Seed
from .rebuilding import rebuild_models

__all__ = ["Start", "generate_starts"]


def generate_starts(runs: pd.DataFrame) -> Iterator[Start]:
    """Yield the initial state of each run: its model before the first step, or a `_Start` with the same numbers.

    A `_Start` is several times faster to build, because a model also prepares its simulation and its Mesa base class.
    """
    return rebuild_models(runs, build_substitute=_draw_start)


class _Start:
    """The attributes of `Averaging` before its first step that predictions read."""

    theory = Averaging.theory

    def __init__(self, scenario: AveragingScenario, setting: Setting) -> None:
        self.scenario = scenario
        self.network = setting.network
        self._weights = setting.matrix
        self.opinions = setting.opinions
        self.traitors = np.sort(setting.traitors)

    @cached_property
    def matrix(self) -> csr_array:
        """The weights, built on demand if a large complete network has only the placeholder `EqualWeights`."""
        if isinstance(self._weights, EqualWeights):
            return self.scenario.weights.matrix(self.network)
        return self._weights

    @property
    def disagreement(self) -> float:
        """The Euclidean norm of the honest opinions' deviations from their mean."""
        # Use the simulation's own code to get exactly its number. It expects axes for many steps and runs.
        layout = Layout([self.network])
        is_honest = np.ones((self.network.n, 1), dtype=np.bool_)  # (parties, 1 run)
        is_honest[self.traitors] = False
        state = layout.state(self.opinions[:, np.newaxis])
        states = state[np.newaxis]  # (1 step, parties, 1 run)
        _minimum, _maximum, _mean, disagreement = Statistics(layout, is_honest).of(states, is_compiled=False)
        return float(disagreement.item())


Start = Averaging | _Start
"""The initial state of a run."""


def _draw_start(model_class: type[AgreementModel], scenario: Scenario, seed: Seed) -> _Start | None:
    """Return the initial state of a run; None if only its model can compute it."""
    if model_class is not Averaging or not isinstance(scenario, AveragingScenario):
        return None
    if model_class.involves_user_code(scenario) or find_language_model_parts(scenario):
        return None
    # an initial state for each placement of traitors
    candidates = list(draw_initial_settings(scenario, seed))
    if len(candidates) > 1:  # only the model can try them and keep the worst
        return None
    return _Start(scenario, candidates[0])
