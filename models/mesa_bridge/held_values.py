"""Held values: the number that each party holds, and its recording for the picture of a run.

A picture of a run with only built-in parts repeats the run. Code of the user must not run again, because it can keep a
log, or depend on variables that have changed. Such a run therefore records what its picture needs: these values, or its
latest events (`messages/latest_events.py`). Runs that nobody can draw, such as those of sweeps, record nothing.
"""

from contextlib import AbstractContextManager
from contextvars import ContextVar
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.array_types import Indices, Values
from ..declarations import Feature, features
lazy from ..agreement import AgreementModel

__all__ = [
    "Reading",
    "ValueRecording",
    "are_pictures_wanted",
    "read_held_values",
    "show_quotes",
    "skip_pictures",
]

type Quotes = tuple[Indices, Indices, Values]
"""The traitors, and the speaker and the value of each of their quotes."""
type Reading = tuple[Values | list[float], Quotes | None]
"""The values of all parties, and the quotes whose means replace those of the traitors; None if they have done so.

A recording copies the arrays, but keeps a list itself. It leaves the means to the picture, because they take as long as
a step of a small run.
"""

_MAX_STEPS = (
    320  # twice as many as a picture shows, so that a final wait does not thin out the steps before it
)
_MAX_PARTIES = 5_000  # of more parties, a recording keeps a sample
# A step of a user's own model can be one array operation. Keeping a sampled value takes as long as 25 of its entries.
_SMALL_SAMPLE_SIZE = 500
_MAX_QUOTES = 10_000  # of more quotes, it keeps the means

_are_wanted: ContextVar[bool] = ContextVar("are_pictures_wanted", default=True)


def skip_pictures() -> AbstractContextManager[object]:
    """Let the models that are created in a block record nothing for pictures, because only their results are read."""
    return _are_wanted.set(False)


def are_pictures_wanted() -> bool:
    """Return whether somebody may draw a model that is created now."""
    return _are_wanted.get()


def read_held_values(model: AgreementModel) -> Values | None:
    """Return the number that each party holds now, (n,); None if the parties of this model hold no numbers.

    The values are the attribute `opinions`, or else the first numeric column that the model records for its parties.
    NaN means that a party holds no value at present. Vectors are not numbers.
    """
    opinions = getattr(model, "opinions", None)
    if opinions is not None:
        numbers_held = np.asarray(opinions, dtype=float)
        return numbers_held if numbers_held.ndim == 1 else None
    if Feature.MESSAGES in features(model):  # the parties hold the states of a protocol, not numbers
        return None
    # A wrapped Mesa model declares that it has no features. Its agents are not parties that agree.
    declares_no_features = model.has is not None and len(model.has) == 0  # None means no declaration
    if declares_no_features:
        return None

    # The recorded columns have a row for each step and party.
    recorded = dict(model.party_columns())
    steps = recorded.pop("step", np.empty(0))
    recorded.pop("party", None)
    is_present_step = steps == model.counted_steps
    for recorded_column in recorded.values():
        column = np.asarray(recorded_column)
        if column.dtype.kind in "biuf":  # booleans, signed or unsigned integers, or floats
            present_values: Values = column[is_present_step].astype(float)
            return present_values
    return None


def show_quotes(model: AgreementModel, values: Values, traitors: NDArray[np.intp]) -> Values:
    """Return a copy of the values in which each traitor has the mean of its quotes, if the model tells them."""
    shown = np.array(values, dtype=np.float64)
    if not len(traitors):
        return shown

    mean_quotes = getattr(model, "mean_quotes", None)  # much faster if there are many traitors
    if mean_quotes is not None:
        shown[traitors] = mean_quotes[traitors]
    elif get_quotes := getattr(model, "quotes", None):
        for node in traitors.tolist():
            quotes = [quote for quote in get_quotes(node).values() if not np.isnan(quote)]
            shown[node] = np.mean(quotes) if quotes else np.nan
    return shown


class ValueRecording:
    """The values that the parties have shown at evenly spaced steps, in at most about 80 MB.

    Attributes
    ----------
    every : int
        The distance between the recorded steps. It doubles when there would be too many of them.
    first_vectors : (n, 2) array, or None
        The first two coordinates of the initial opinions, if these are vectors.
    failure : str
        Why the values of a step are missing; empty if none are.
    """

    _has_small_sample = False
    _shape: tuple[int] | None = None  # of the values from which a small sample was last taken
    _parties: Indices  # this sample

    def __init__(self) -> None:
        self.every = 1
        self.first_vectors: Values | None = None
        self.failure = ""
        self._readings: dict[int, Reading] = {}

    def record_model(self, model: AgreementModel) -> None:
        """Add the parties' present values, or else their initial vectors."""
        try:
            # Reading a plain array in the general way would take a sixth of a step with one array operation.
            array: Any = model.__dict__.get("opinions")
            is_plain = type(array) is np.ndarray and array.shape == self._shape
            if is_plain and not len(getattr(model, "traitors", ())):
                self._keep_reading(model.clock, (array[self._parties], None))
                return

            if model.clock == 0:
                self._has_small_sample = not model._has_engine()
            reading = model._read_values()
            if reading is not None:
                self.note(model.clock, reading)
            elif model.clock == 0:
                opinions: Any = getattr(model, "opinions", None)
                if np.ndim(opinions) == 2:
                    self.first_vectors = np.array(opinions, dtype=float)[:, :2].copy()
        except Exception as error:  # only a picture needs the values, so the run goes on
            self.failure = self.failure or f"at step {model.clock}, reading them raised {error!r}"

    def note(self, step: int, reading: Reading) -> None:
        """Keep the values of a step, which must be a multiple of `every`."""
        values, quotes = reading
        if len(values) > _MAX_PARTIES:
            if self._has_small_sample:
                self._shape = (len(values),)
                self._parties, _ = _choose_parties(len(values), _SMALL_SAMPLE_SIZE)
            values, quotes = self._sample_reading(reading)
        elif not isinstance(values, list):
            values = values.copy()

        if quotes is not None:
            traitors, speakers, quoted = quotes
            if len(quoted) > _MAX_QUOTES:
                values, quotes = _average_reading((values, quotes)), None
            else:
                quotes = traitors, speakers, quoted.copy()
        self._keep_reading(step, (values, quotes))

    def _keep_reading(self, step: int, reading: Reading) -> None:
        if len(self._readings) >= _MAX_STEPS:
            self.every *= 2
            self._readings = {at: kept for at, kept in self._readings.items() if at % self.every == 0}
        self._readings[step] = reading

    def list_values(self) -> list[tuple[int, Values]]:
        """Return each recorded step with its values."""
        return [(step, _average_reading(reading)) for step, reading in self._readings.items()]

    def sample(self, values: Values) -> Values:
        """Return the values of the parties that a recording keeps. They are the same parties in each step."""
        if len(values) <= _MAX_PARTIES:
            return values
        return _average_reading(self._sample_reading((values, None)))

    def _sample_reading(self, reading: Reading) -> Reading:
        """Return the reading of the parties in the sample, with their places in it as their ids."""
        values, quotes = reading
        size = _SMALL_SAMPLE_SIZE if self._has_small_sample else _MAX_PARTIES
        sample, places = _choose_parties(len(values), size)
        chosen = np.asarray(values)[sample]
        if quotes is None:
            return chosen, None

        traitors, speakers, quoted = quotes
        traitor_places, speaker_places = places[traitors], places[speakers]
        is_chosen = speaker_places >= 0
        return chosen, (traitor_places[traitor_places >= 0], speaker_places[is_chosen], quoted[is_chosen])


def _average_reading(reading: Reading) -> Values:
    values, quotes = reading
    numbers = np.asarray(values, dtype=np.float64)
    if quotes is None:
        return numbers
    traitors, speakers, quoted = quotes
    if not len(traitors):
        return numbers
    is_spoken = ~np.isnan(quoted)
    counts = np.bincount(speakers[is_spoken], minlength=len(numbers))
    totals = np.bincount(speakers[is_spoken], quoted[is_spoken], minlength=len(numbers))
    shown = numbers.copy()
    shown[traitors] = np.nan  # for those that said nothing
    return np.divide(totals, counts, out=shown, where=counts > 0)


@lru_cache(maxsize=1)
def _choose_parties(n: int, size: int) -> tuple[Indices, Indices]:
    """Return a sample of the parties, and the place of each party in it, or -1.

    The sample is random, because evenly spaced parties could all be on one side of a pattern.
    """
    sample = np.sort(np.random.default_rng(0).choice(n, size, replace=False))
    places = np.full(n, -1)
    places[sample] = np.arange(size)
    return sample, places
