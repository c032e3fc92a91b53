"""Single calls: apply a rule without `takes_arrays` as a plain loop over the parties would.

Each update is exactly one call, because a rule may count or draw random numbers. The arguments are parts of arrays that
are made for one step and never read again, so the rule may change or keep them.
"""

import warnings
from collections.abc import Iterable, Mapping
from contextlib import suppress
from itertools import repeat
from numbers import Real
from typing import Any

import numpy as np

from ...agents.opinions.rules import Coordinates, Rule
from ...core.array_types import Indices, Values
from ...core.errors import InputError, quote_value

__all__ = ["SingleCalls", "explain_failure", "hold_meetings"]

_NOTHING: Mapping[str, Any] = {}
_NUMBERS = float, int, np.bool_, Real  # the test for `Real` is the slowest
_EQUAL_IN_ALL_COORDINATES = ("luck", "node")


class SingleCalls:
    """The calls of a rule for parties that update at the same time. Opinions have a column for each coordinate.

    Parameters
    ----------
    indptr : (n + 1,)
        The first link of each party. The links are numbered listener by listener.
    nodes : (k,)
        The parties that update, in ascending order.
    """

    def __init__(self, rule: Rule, indptr: Indices, nodes: Indices, columns: int) -> None:
        self._rule = rule
        self._nodes = nodes
        self._has_vectors = rule.coordinates is Coordinates.TOGETHER

        # unless the rule takes vectors, the links of each column follow those of the column before
        offsets = np.arange(1 if self._has_vectors else columns) * indptr[-1]
        starts = np.add.outer(indptr[nodes], offsets).ravel().tolist()
        stops = np.add.outer(indptr[nodes + 1], offsets).ravel().tolist()
        self._spans = list(map(slice, starts, stops, strict=True))  # the links of each call

    def apply_rule(
        self, before: Values, heard: Values, weights: Values, extras: Mapping[str, Values] = _NOTHING
    ) -> Values:
        """Return the next opinions, (n, columns).

        `heard`, (links, columns), must be a new array. `weights` has the shape (links,), and the `extras` have that of
        `before`.
        """
        rule, nodes = self._rule, self._nodes
        columns = before.shape[1]
        own = before[nodes]
        more = {name: values[nodes] for name, values in extras.items()}
        if self._has_vectors:
            weights = weights[:, None].copy()
        else:
            own, heard, weights = own.ravel(), heard.T.ravel(), np.tile(weights, columns)
            more = {name: values.ravel() for name, values in more.items()}

        call = rule.__call__
        shape = own.shape[1:]
        results = []
        for opinion, span, arguments in zip(own, self._spans, _split_extras(more, len(own)), strict=True):
            if span.start == span.stop and not rule.handles_isolation:
                results.append(_call_without_neighbours(rule, opinion, heard[span], weights[span], arguments))
                continue
            try:
                result = call(opinion, heard[span], weights[span], **arguments)
            except (IndexError, ValueError) as error:
                explain_failure(error, span.stop - span.start)
                raise
            is_plain = isinstance(result, float) and not shape
            results.append(result if is_plain else _read_opinion(rule, result, shape))

        after = before.copy()
        after[nodes] = np.array(results).reshape(len(nodes), columns)
        return after


def hold_meetings(
    rule: Rule, known: Values, listeners: Indices, sources: Indices, extras: Mapping[str, Values]
) -> tuple[Values, Values]:
    """Let parties meet one after another. All listeners of a meeting hear the opinions from before it.

    Parameters
    ----------
    known
        The opinions of all parties, and then the lies and the delayed opinions.
    listeners : (m, a)
        The parties that update in each meeting.
    sources : (m, a, k)
        The places in `known` of what they hear.
    extras : (m, a)
        The further arguments of the rule.

    For a rule that takes vectors, all these shapes and those of the results have a last axis for the coordinates.

    Returns
    -------
    inputs : (m * a, 1 + k)
        For each update, the party's own opinion and those that it heard.
    results : (m * a,)
        The new opinions.
    """
    meetings, size, partners, *coordinates = sources.shape
    count, shape = meetings * size, tuple(coordinates)
    weights = np.full((count, partners, 1) if shape else (count, partners), 1 / (1 + partners))
    more = {name: values.reshape(count, *shape) for name, values in extras.items()}

    # each result gets a new place after the known opinions, so no update overwrites the input of another
    history = np.concatenate([known, np.empty(listeners.size)])
    results = history[len(known) :].reshape(count, *shape)
    places = _trace_inputs(len(known), listeners, sources)
    own_places = places[:, 0] if shape else places[:, 0].tolist()

    call = rule.__call__
    updates = zip(range(count), own_places, places[:, 1:], weights, _split_extras(more, count), strict=True)
    for update, own, heard, shares, arguments in updates:
        result = call(history[own], history[heard], shares, **arguments)
        is_plain = isinstance(result, float) and not shape
        results[update] = result if is_plain else _read_opinion(rule, result, shape)
    return history[places], results


def _trace_inputs(known: int, listeners: Indices, sources: Indices) -> Indices:
    """Return the places of the inputs of each update: those of the latest earlier result, or of a known opinion.

    Party 0 hears party 1. Its result has the place 3, where party 2 then finds it.

    >>> _trace_inputs(3, np.array([[0], [2]]), np.array([[[1]], [[0]]])).tolist()
    [[0, 1], [2, 3]]
    """
    meetings = len(listeners)
    wanted = np.concatenate([listeners[:, :, None], sources], axis=2)
    times = np.arange(meetings).reshape(-1, *[1] * (wanted.ndim - 1))

    # one number for each result, ascending by party and then by meeting
    keys = (listeners * meetings + times[..., 0]).ravel()
    order = np.argsort(keys)
    keys = keys[order]
    latest = np.searchsorted(keys, wanted * meetings + times) - 1
    has_moved = (latest >= 0) & (keys[latest] >= wanted * meetings)
    places: Indices = np.where(has_moved, known + order[latest], wanted)
    return places.reshape(-1, *wanted.shape[2:])


def _split_extras(extras: Mapping[str, Values], calls: int) -> Iterable[Mapping[str, Any]]:
    """Return the further arguments of each call, given arrays with a row for each."""
    if not extras:
        return repeat(_NOTHING, calls)
    columns = []
    for name, values in extras.items():
        is_repeated = values.ndim > 1 and name in _EQUAL_IN_ALL_COORDINATES
        columns.append(values[:, 0] if is_repeated else values)
    return [dict(zip(extras, row, strict=False)) for row in zip(*columns, strict=True)]


def _call_without_neighbours(
    rule: Rule, own: Any, heard: Values, weights: Values, arguments: Mapping[str, Any]
) -> Any:
    """Return the next opinion of a party that hears nobody. It keeps its opinion if the rule has no answer."""
    try:
        with warnings.catch_warnings(action="ignore"):
            result = _read_opinion(rule, rule(own.copy(), heard, weights, **arguments), own.shape)
    except Exception:  # the user's code can reject an empty neighbourhood in any way
        return own
    return result if np.isfinite(result).all() else own


def _read_opinion(rule: Rule, result: Any, shape: tuple[int, ...]) -> Any:
    """Return a copy of the result of a call, or raise an InputError unless it is one opinion of this shape."""
    if not shape and type(result) is np.ndarray and not result.ndim:  # as from `numpy.where`
        result = result.item()
    if not shape and isinstance(result, _NUMBERS):
        return float(result)

    with suppress(ValueError):  # a list of unequal parts
        vector = np.asarray(result)
        if shape and vector.shape == shape and vector.dtype.kind in "biuf":
            return vector.astype(np.float64)

    is_array = isinstance(result, np.ndarray) and result.ndim
    shown = f"an array of the shape {result.shape}" if is_array else quote_value(result)
    wanted = f"a vector of {shape[0]} numbers" if shape else "one number"
    raise InputError(
        f"rule={rule}: the rule returned {shown}", f"return the party's next opinion as {wanted}"
    )


def explain_failure(error: Exception, degree: int) -> None:
    """Add the number of neighbours to an error that is usual if an array is shorter than a rule expects."""
    error.args = (
        f"{error}; the rule failed with len(heard)={degree}, and must work with any number of neighbours",
    )
