"""Opinions: the predicted speed of agreement, the opinions of a run as charts show them, and their final clusters."""

from math import inf
from typing import NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pandas import DataFrame
from scipy.sparse import csr_array

from ...agents.conducts.stubborn import Stubborn
from ...agents.opinions.rules import keeps_call_of
from ...agents.opinions.rules.hegselmann_krause import HegselmannKrause
from ...agents.opinions.rules.voter import Voter
from ...core.errors import InputError
from ...core.parameters import get_public_name
from ...models.catalogue.averaging import Averaging
from ...models.declarations import Feature, features
from ...models.mesa_bridge.held_values import show_quotes
from ...models.verdict import Status
from ..runs.frames import select_last_steps
from ..runs.rebuilding import repeat_run
from ..runs.setting_columns import Row, list_origin_columns
from ..runs.stored_fields import read_field_values
from ..theory.bounded_confidence import expected_clusters
from ..theory.capture import captured_rate
from ..theory.matrix_cache import cached_by_matrix
from ..theory.spectral import predicted_disagreement, spectral_rate, steps_to
from ..theory.voter import consensus_time
from .model_types import has_spectrum
lazy from ...models.agreement import AgreementModel
lazy from ..runs.starts import Start

__all__ = [
    "Decay",
    "agreement_time",
    "decay",
    "hull",
    "rate",
    "rounding",
    "shown_opinions",
    "stubborn_value",
    "traitors_of",
    "trajectory",
    "with_clusters",
]

Values = NDArray[np.float64]

_SYMMETRY_TOLERANCE = 1e-12
_CLUSTER_GAP = 0.01  # a wider gap separates two clusters; as a share of the initial range
_LARGE_CLUSTER_SHARE = 0.05  # a large cluster has at least this share of the honest parties


class Decay(NamedTuple):
    """The disagreement after k steps according to spectral theory: initial * rate^k.

    Parameters
    ----------
    initial
        Initial disagreement. If there are traitors, initial distance of the honest opinions from the traitors' value.
    rate
        Factor by which the disagreement shrinks in each step in the long run.
    is_bound
        Whether the disagreement never exceeds the predicted value. This is true if the weight matrix is symmetric. With
        other matrices, only the long-run rate is correct.
    """

    initial: float
    rate: float
    is_bound: bool

    def at(self, steps: ArrayLike) -> NDArray[np.float64]:
        """Return the predicted disagreement after the given numbers of steps."""
        return predicted_disagreement(self.initial, self.rate, steps)


def decay(model: AgreementModel | Start, first_opinions: Values | None = None) -> Decay | None:
    """Return the predicted decay of the disagreement in a run. After its first step, it needs `first_opinions`.

    Without traitors, the rate is the largest absolute eigenvalue of the weight matrix W, not counting the eigenvalue of
    the constant vector. If all traitors always state the same value, all opinions tend to this value. The rate is then
    the spectral radius of W without the rows and columns of the traitors.

    Returns
    -------
    Decay or None
        None if the model does not declare the theory `spectrum`, if its rule is not linear, if links change or have
        delays, or if there are traitors that do not always state the same value.
    """
    if not has_spectrum(model) or not model.scenario.rule.is_linear:
        return None
    if model.network.changes is not None or model.network.delays is not None:
        return None

    is_bound = _is_symmetric(model.matrix)
    opinions = model.opinions if first_opinions is None else first_opinions
    if not len(model.traitors):
        initial = model.disagreement if first_opinions is None else np.linalg.norm(opinions - opinions.mean())
        return Decay(float(initial), rate(model.matrix), is_bound)

    traitor_value = stubborn_value(model, opinions)
    if traitor_value is None:
        return None
    honest_opinions = np.delete(opinions, model.traitors)
    distance = float(np.linalg.norm(honest_opinions - traitor_value))
    return Decay(distance, rate(model.matrix, model.traitors), is_bound)


def agreement_time(model: Averaging) -> float:
    """Return the predicted number of steps until all parties agree, or NaN. The model must not have made a step yet.

    With linear averaging, this is the number of steps in which the spectral rate reduces the initial disagreement to
    the tolerance. With symmetric weights, no run takes longer, except for one step in which the parties notice that
    they agree. With the voter model, it is the expected value, for two opinions on a complete network. A step counts as
    one meeting for each party.
    """
    if len(model.traitors):
        return np.nan
    predicted = decay(model)
    if predicted is not None:
        # The tolerance applies to the range of the opinions, which is at most sqrt(2) times their disagreement.
        greatest_range = np.sqrt(2) * predicted.initial
        reduction = model.scenario.tolerance / greatest_range if greatest_range else 1.0
        return float(steps_to(reduction, predicted.rate))

    n = model.network.n
    values = set(model.opinions.tolist())
    is_complete = len(model.network.indices) == n * (n - 1)  # `indices` lists the neighbours of all nodes
    is_constant = model.network.changes is None and model.network.delays is None
    if keeps_call_of(model.scenario.rule, Voter) and is_complete and is_constant and len(values) <= 2:
        holders_of_lower_value = int(np.count_nonzero(model.opinions == min(values)))
        return consensus_time(n, holders_of_lower_value)
    return np.nan


def rate(matrix: csr_array, captors: NDArray[np.intp] | None = None) -> float:
    """Return the factor by which the disagreement shrinks in each step in the long run. Results are cached.

    The opinions of the nodes `captors` never change.
    """
    return _compute_decay_rate(matrix, () if captors is None else tuple(captors.tolist()))


def stubborn_value(model: Start, first_opinions: Values | None = None) -> float | None:
    """Return the value that all traitors of a model always state; None if there is no such value."""
    conduct = model.scenario.conduct
    if not isinstance(conduct, Stubborn) or not len(model.traitors):
        return None
    # without a `value`, each traitor keeps its initial opinion
    opinions = model.opinions if first_opinions is None else first_opinions
    stated_values = set(opinions[model.traitors].tolist()) if conduct.value is None else {conduct.value}
    return float(stated_values.pop()) if len(stated_values) == 1 else None


@cached_by_matrix
def _is_symmetric(matrix: csr_array) -> bool:
    return bool(abs(matrix - matrix.T).max() <= _SYMMETRY_TOLERANCE)


@cached_by_matrix
def _compute_decay_rate(matrix: csr_array, captors: tuple[int, ...]) -> float:
    """Return the result of `rate`. The nodes are a tuple, because they are part of the key of the cache."""
    if captors:
        return captured_rate(matrix, np.array(captors))
    return spectral_rate(matrix)


def traitors_of(model: AgreementModel) -> NDArray[np.intp]:
    """Return the nodes of a model's present traitors. The result is empty if the model has no traitors."""
    name = "present_traitors" if hasattr(type(model), "present_traitors") else "traitors"
    return np.asarray(getattr(model, name, ()), dtype=np.intp)


def shown_opinions(model: AgreementModel, opinions: Values) -> Values:
    """Return the opinion of each party as its neighbours know it, (n,).

    If the model has `mean_quotes` or `quotes`, a traitor has the mean of the opinions that it sends, or NaN if
    it sends no opinion. The traitor's entry in `opinions` is not used, because it can be the traitor's own opinion,
    which its neighbours do not know. For other models, the result is equal to `opinions`.
    """
    return show_quotes(model, opinions, traitors_of(model))


def trajectory(row: Row, most: int | None = None) -> DataFrame:
    """Repeat a run, and return the opinions at every step as `shown_opinions` returns them.

    Parameters
    ----------
    row
        A row of the frame of runs. If it has the column `steps`, the repeated run has at most this number of steps,
        because the stored run can have had a lower limit than today's default.
    most
        Maximum number of steps. If None, the run continues to its end.

    Returns
    -------
    DataFrame
        One row for each step and party, with the columns `step`, `party`, `label`, `role` and `opinion`, and the
        settings of the run.

    Raises
    ------
    InputError
        If the model has no network or no opinions, or if its parties decide by exchanging messages.
    """
    with repeat_run(row) as model:
        model_features = features(model)
        has_opinions_on_network = Feature.NETWORK in model_features and Feature.OPINIONS in model_features
        if not has_opinions_on_network or Feature.MESSAGES in model_features:
            raise InputError(
                f"runs of {get_public_name(type(model))} have no opinions that change step by step"
            )
        last_step = min(row.get("steps", inf), inf if most is None else most)
        # `stated_opinions` is a faster form of the loop below. Code of the user must not run twice.
        if type(model) is Averaging and not model.has_own_code:
            opinions = list(model.stated_opinions(last_step))
            if (
                row.get("termination", Status.INCONCLUSIVE) != Status.INCONCLUSIVE
            ):  # today's limit can be higher
                model.run()  # so that it is compared with the row
        else:
            opinions = [shown_opinions(model, model.opinions)]
            while model.running and model.clock < last_step:
                model.step()
                opinions.append(shown_opinions(model, model.opinions))

    n = model.network.n
    step_count = len(opinions)
    roles = np.where(np.isin(np.arange(n), traitors_of(model)), "traitor", "negotiator")
    first_step_rows = DataFrame(
        {
            "step": 0,
            "party": np.arange(n),
            "label": np.array(model.network.node_labels, dtype=object),
            "role": roles.astype(object),
            "opinion": opinions[0],
            **{column: row[column] for column in list_origin_columns(row, type(model))},
        }
    )
    # Repeat these rows for each step, and then replace the two columns that change. pandas repeats rows with texts much
    # faster than it converts the same number of texts.
    frame = first_step_rows.take(np.tile(np.arange(n), step_count)).reset_index(drop=True)
    return frame.assign(step=np.repeat(np.arange(step_count), n), opinion=np.concatenate(opinions))


def hull(opinions: Values) -> tuple[float, float] | None:
    """Return the smallest and the largest opinion, or None if all opinions are missing.

    >>> hull(np.array([0.5, np.nan, 0.25]))
    (0.25, 0.5)
    """
    finite = opinions[np.isfinite(opinions)]
    return (float(finite.min()), float(finite.max())) if len(finite) else None


def rounding(low: float, high: float) -> float:
    """Return how far rounding errors alone can move an opinion out of a range."""
    return 1e-9 * (high - low) + 1e-9


def with_clusters(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Return a frame of runs with the columns `clusters`, `large` and `theory`.

    A gap of more than 1 % of the initial range separates two clusters of final honest opinions. `large` is the number
    of clusters with at least 5 % of the honest parties. `theory` is the approximate number of clusters in the
    Hegselmann-Krause model, or NaN for other rules.
    """
    honest = parties[(parties["role"] != "traitor") & parties["run"].isin(runs["run"])]
    initial_opinions = honest[honest["step"] == 0].groupby("run")["opinion"]
    initial_ranges = (initial_opinions.max() - initial_opinions.min()).to_dict()
    final_opinions = select_last_steps(honest).groupby("run")["opinion"]
    sizes_by_run = {
        run: _compute_cluster_sizes(opinions.to_numpy(), initial_ranges[run])
        for run, opinions in final_opinions
    }
    cluster_counts = {run: len(sizes) for run, sizes in sizes_by_run.items()}
    large_counts = {
        run: np.count_nonzero(sizes >= _LARGE_CLUSTER_SHARE * sizes.sum())
        for run, sizes in sizes_by_run.items()
    }

    theory = []
    for run, rule in zip(runs["run"], read_field_values(runs, "rule"), strict=True):
        # The theory needs one confidence bound, `epsilon`, for all parties. `bounds` would give each its own.
        if keeps_call_of(rule, HegselmannKrause) and rule.bounds is None and run in initial_ranges:
            theory.append(expected_clusters(rule.epsilon, initial_ranges[run]))
        else:
            theory.append(np.nan)

    return runs.assign(
        clusters=runs["run"].map(cluster_counts).astype(float),
        large=runs["run"].map(large_counts).astype(float),
        theory=np.array(theory, dtype=float),
    )


def _compute_cluster_sizes(opinions: NDArray[np.float64], initial_range: float) -> NDArray[np.int64]:
    """Return the number of parties in each cluster."""
    gaps = np.diff(np.sort(opinions))
    # After each wide gap, a new cluster starts. These are indices in the sorted opinions.
    starts = np.flatnonzero(gaps > _CLUSTER_GAP * initial_range) + 1
    sizes: NDArray[np.int64] = np.diff([0, *starts.tolist(), len(opinions)])
    return sizes
