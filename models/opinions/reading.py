"""The opinions of a single run, as the recording for its picture reads them."""

from ..mesa_bridge.held_values import Reading
from .batch import Batch
from .stepped import SteppedRun

__all__ = ["read_opinions_and_quotes"]


def read_opinions_and_quotes(run: Batch) -> Reading:
    """Return the present opinions and the latest quotes. Unlike `opinions`, this lets agents stay ahead."""
    engine = run.opinions
    quotes = run._settings[0].traitors, engine.speakers, engine.quotes
    if isinstance(run, SteppedRun) and run.opinions.ahead:
        return run.opinions.ahead[-1], quotes  # nothing changes this list later
    return run.now(0), quotes
