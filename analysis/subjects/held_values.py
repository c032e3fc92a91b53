"""Trail: the values that the parties of a run have held so far, in bounded memory.

A model keeps only its present state, so a playback records the steps in a trail. The content of a trail depends only on
the run and the present step. It does not depend on the steps that the user has visited before.
"""

from itertools import compress
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.messages.base import Problem
from ...models.agreement import AgreementModel
from ...models.catalogue.generals import Generals
from ...models.catalogue.negotiation import Negotiation
from ...models.mesa_bridge.held_values import read_held_values
from .mesa_model import is_society
from .model_types import has_mesa_model, has_simulation
from .opinions import hull, shown_opinions, traitors_of
from .palette import Palette

__all__ = ["Trail", "held", "kind_of", "name_orders", "quantity"]

Values = NDArray[np.float64]


def held(model: AgreementModel) -> Values | None:
    """Return the number that each party holds now, (n,). Return None if the parties of this model hold no numbers.

    `read_held_values` says which numbers these are. The agents of a society hold their gains as long as nobody
    joins or leaves, and negotiators hold their demands.
    """
    if is_society(model):
        return None if model.has_turnover else np.asarray(model.gains(), dtype=float)
    return model.demands if isinstance(model, Negotiation) else read_held_values(model)


def quantity(model: AgreementModel) -> tuple[str, str]:
    """Return what `held` returns for a model, as a plural noun, and its unit.

    >>> from accord.models import Market
    >>> quantity(Market(rng=1))
    ('prices', 'money')
    """
    if hasattr(model, "opinions"):
        return model.quantity
    if is_society(model):
        return "gains", "1"  # "1" is the unit of plain numbers
    for name, column in model.party_outcomes.items():
        is_numeric = column.dtype.startswith(("bool", "int", "float"))
        if is_numeric and name not in ("step", "party", "label"):
            return name.replace("_", " "), column.unit
    return "values", "1"


def name_orders(model: AgreementModel) -> dict[float, str]:
    """Return the words for the values 0 and 1 if generals choose between these two, and otherwise nothing."""
    if not isinstance(model, Generals) or not set(model.inputs) <= {0, 1}:
        return {}
    problem = model.scenario.protocol.problem
    if problem is Problem.COMMIT:
        return {0: "abort (0)", 1: "commit (1)"}
    return {} if problem is Problem.APPROXIMATE else {0: "retreat (0)", 1: "attack (1)"}


def kind_of(message: Any) -> str:
    """Return the kind of a message. If the message relays another message, return the kind of that message."""
    carried = getattr(message, "message", None)
    return type(message).__name__.lstrip("_").lower() if carried is None else kind_of(carried)


class Trail:
    """The values of the parties at the present step and at evenly spaced earlier steps.

    Attributes
    ----------
    every : int
        The distance between recorded steps. It doubles when the trail would contain more than `MOST` steps.
    steps : list of int
        The recorded steps and the present one.
    values : list of (n,) arrays
        The value of each party at these steps. If the model has the method `quotes`, the value of a traitor is the mean
        of the values that it sends to its neighbours. The list is empty if there are more than `FEW` parties.
    counts : list of (`BINS`,) arrays
        For more than `FEW` parties, histograms of the values at these steps. The bins start at `low` and have the width
        `width`.
    first_values : (n,) array, or None
        The initial value of each party. Traitors have their own values here.
    opening : tuple of float, or None
        The smallest and largest initial value of the honest parties. None if both are equal or there are no values.
    opening_mean : float
        The mean initial value of the honest parties; NaN if one of them has none.
    hull : tuple of float, or None
        The smallest and largest value of any party so far. A traitor has the value that `values` shows.
    kinds : list of str
        The kinds of messages that were in flight so far, in the order of their first appearance.
    palette : Palette
        The values that the agents of a Mesa model have had so far.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> model, trail = Averaging(network="path(n=3)", initial="ramp", rng=1), Trail()
    >>> trail.note(model)
    >>> model.step()
    >>> trail.note(model)
    >>> trail.steps, trail.opening, [values.round(2).tolist() for values in trail.values]
    ([0, 1], (0.0, 1.0), [[0.0, 0.5, 1.0], [0.17, 0.5, 0.83]])
    """

    MOST = 160  # largest number of recorded steps
    FEW = 50  # largest number of parties whose values are recorded one by one
    BINS = 48  # number of bins in the histograms that replace the values of more parties

    def __init__(self) -> None:
        self.every = 1
        self.steps: list[int] = []
        self.values: list[Values] = []
        self.counts: list[NDArray[np.int64]] = []
        self.low = 0.0
        self.width = 0.0
        self.first_values: Values | None = None
        self.opening: tuple[float, float] | None = None
        self.opening_mean = np.nan
        self.hull: tuple[float, float] | None = None
        self.kinds: list[str] = []
        self.palette = Palette()

    def note(self, model: AgreementModel) -> None:
        """Record the values and the kinds of messages at the present step of a model."""
        self.note_kinds(model)
        if has_mesa_model(model):
            self.palette = self.palette.add_model(model.mesa_model)
        values = held(model)
        if values is None:
            return

        if not self.steps:
            self.first_values = values.copy()
            self._note_opening(np.delete(values, traitors_of(model)))
        self.note_values(model.clock, shown_opinions(model, values))

    def note_values(self, step: int, shown: Values) -> None:
        """Record the values of a step, in which traitors have the values that they tell their neighbours."""
        present_range = hull(shown)  # the smallest and the largest value, or None
        if present_range:
            low, high = present_range
            earlier_low, earlier_high = self.hull or present_range
            self.hull = (min(earlier_low, low), max(earlier_high, high))

        self._thin_out_steps()
        self.steps.append(step)
        if len(shown) <= self.FEW:
            self.values.append(shown)
        else:
            counts = self._count_in_bins(shown)  # this may also change the bins of the earlier histograms
            self.counts.append(counts)

    def _note_opening(self, honest_values: Values) -> None:
        """Record the mean and the range of the initial values of the honest parties."""
        if len(honest_values) and np.isfinite(honest_values).all():
            self.opening_mean = float(honest_values.mean())
        low, high = hull(honest_values) or (0.0, 0.0)
        self.opening = (low, high) if low < high else None

    def note_kinds(self, model: AgreementModel) -> None:
        """Record the kinds of the messages that are in flight now."""
        if not has_simulation(model) or not model.simulation:
            return

        # `order` numbers the events in the order in which they were scheduled
        first_order_by_kind: dict[str, int] = {}
        for _, order, _, sender, message in model.simulation.pending():
            if sender < 0:  # a timer or a start
                continue
            kind = kind_of(message)
            if kind not in self.kinds:
                first_order_by_kind[kind] = min(order, first_order_by_kind.get(kind, order))
        self.kinds += sorted(first_order_by_kind, key=lambda kind: first_order_by_kind[kind])

    def _count_in_bins(self, values: Values) -> NDArray[np.int64]:
        """Return the number of values in each bin. Widen the bins first if some values are outside."""
        finite = values[np.isfinite(values)]
        if not len(finite):
            return np.zeros(self.BINS, dtype=np.int64)
        low, high = float(finite.min()), float(finite.max())
        if not self.width:  # the first bins cover the values with a margin of 2 % on each side
            # Equal values have no range, so their size serves instead, or 1 if they are 0.
            span = (high - low) or abs(low) or 1.0
            self.low = low - 0.02 * span
            self.width = 1.04 * span / self.BINS
        while low < self.low:
            self.low -= self.BINS * self.width
            self._double_bin_width(extend_down=True)
        while high >= self.low + self.BINS * self.width:
            self._double_bin_width(extend_down=False)
        bin_indices = ((finite - self.low) / self.width).astype(int)
        return np.bincount(bin_indices, minlength=self.BINS)

    def _double_bin_width(self, *, extend_down: bool) -> None:
        """Double the width of the bins. With `extend_down`, the old range becomes the upper half, else the lower."""
        self.width *= 2
        zeros = np.zeros(self.BINS // 2, dtype=np.int64)
        # Each two neighbouring bins merge into one, and empty bins fill the new half of the range.
        merged = [counts.reshape(-1, 2).sum(axis=1) for counts in self.counts]
        self.counts = [
            np.concatenate([zeros, counts] if extend_down else [counts, zeros]) for counts in merged
        ]

    def _thin_out_steps(self) -> None:
        """Keep only steps that are multiples of `every`. Double `every` first if there are too many steps."""
        if len(self.steps) >= self.MOST:
            self.every *= 2
        is_kept = [step % self.every == 0 for step in self.steps]
        if not all(is_kept):
            self.steps = list(compress(self.steps, is_kept))
            self.values = list(compress(self.values, is_kept))
            self.counts = list(compress(self.counts, is_kept))
