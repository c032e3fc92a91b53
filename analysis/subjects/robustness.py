"""Predictions for W-MSR: the number of traitors that it provably tolerates on a network."""

import numpy as np
from scipy.sparse import csr_array

from ...agents.conducts.drift import Drift
from ...agents.conducts.extreme import Extreme
from ...agents.conducts.stubborn import Stubborn
from ...agents.opinions.rules import keeps_call_of
from ...agents.opinions.rules.w_msr import WMSR
from ...models.networks.network import Network
from ..theory.matrix_cache import cached_by_matrix
from ..theory.robustness import tolerated_traitors
from .model_types import has_robustness_theory
lazy from ...models.agreement import AgreementModel
lazy from ...models.catalogue.averaging import Averaging

__all__ = ["SAME_TO_ALL", "is_covered", "provably_tolerated", "tolerated_with"]

SAME_TO_ALL = (Stubborn, Extreme, Drift)
"""Conducts that send the same value to all neighbours. W-MSR tolerates more traitors with such a conduct."""

_SECONDS = 2.0


def tolerated_with(f: int | None, most: float) -> float:
    """Return the number of traitors that W-MSR with the parameter `f` provably tolerates.

    `most` is the greatest number of traitors that W-MSR provably tolerates with the best value of `f`.

    >>> tolerated_with(None, 2), tolerated_with(1, 2), tolerated_with(3, 2)
    (2, 1.0, 0.0)
    """
    if f is None or np.isnan(most):  # without f, the rule uses the true number of traitors
        return most
    return float(f) if f <= most else 0.0


def is_covered(model: Averaging) -> bool:
    """Return whether the network is undirected, is the same in all runs and steps, and has no delays."""
    network = model.network
    is_constant = not model.scenario.network.is_random and network.changes is None
    return is_constant and not network.directed and network.delays is None


def provably_tolerated(model: AgreementModel) -> float:
    """Return the number of traitors that the rule of a model provably tolerates on its network.

    The result is NaN if the rule is not W-MSR, if the network is random, directed or changes, or if the computation
    takes more than two seconds.

    >>> from accord.models import Averaging
    >>> provably_tolerated(Averaging(network="complete(n=7)", rule="w-msr", traitors=0, conduct="stubborn"))
    3.0
    """
    if (
        not has_robustness_theory(model)
        or not keeps_call_of(model.scenario.rule, WMSR)
        or not is_covered(model)
    ):
        return np.nan
    equivocating = not isinstance(model.scenario.conduct, SAME_TO_ALL)
    return float(tolerated_with(model.scenario.rule.f, _most(model.network.adjacency, equivocating)))


@cached_by_matrix
def _most(adjacency: csr_array, equivocating: bool) -> float:
    try:
        return tolerated_traitors(
            Network.from_adjacency(adjacency), equivocating=equivocating, time_limit=_SECONDS
        )
    except TimeoutError:
        return np.nan
