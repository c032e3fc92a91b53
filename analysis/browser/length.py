"""The length of a run, which the slider of a page needs before the run has got there."""

from collections.abc import Sequence
from sys import maxsize
from threading import Event
from time import thread_time
from typing import NamedTuple

from ...agents.language.speaker import find_language_model_parts
from ...models.catalogue.averaging import Averaging
from ...models.scenario import Scenario
from .own_runs import runs_user_code
from .playback import Playback

__all__ = ["Length", "find_length", "join_lengths"]

_EFFORT = 1.5  # longest computing time, in seconds
_PART = 0.01  # seconds of computing, and then of rest, in which the page draws its frames
_PARTIES = 500  # a second copy of a larger run would slow the page down


class Length(NamedTuple):
    """The step at which the slider ends, and whether this is only a guess. Without any value, the step is 0."""

    last_step: int = 0
    is_guess: bool = False


def find_length(playback: Playback, cancelled: Event) -> Length:
    """Return the length of a run, by computing a copy. If that is slow or runs the user's code, guess `max_steps`.

    If `max_steps` is not set, its usual value applies. A run with a person or a language model is not
    computed in advance. Its last step is then 0.
    """
    if find_language_model_parts(playback.scenario):
        return Length()
    if playback.last is not None:
        return Length(playback.last)
    network = getattr(playback.model, "network", None)
    if getattr(network, "n", 0) <= _PARTIES and not runs_user_code(playback.kind, playback.scenario):
        last = _run_copy(playback, cancelled)
        if last is not None:
            return Length(last)
    limit = playback.scenario.max_steps or Scenario.model_fields["max_steps"].default
    return Length(int(limit), is_guess=True)


def join_lengths(lengths: Sequence[Length]) -> Length:
    """Return the length of a slider that several runs share."""
    last_step = max((length.last_step for length in lengths), default=0)
    return Length(last_step, is_guess=any(length.is_guess for length in lengths))


def _run_copy(playback: Playback, cancelled: Event) -> int | None:
    """Return the last step of a copy of the run; None if it does not end in time."""
    end = thread_time() + _EFFORT
    if isinstance(playback.model, Averaging) and (batch := playback.model.leaping_copy()):
        while thread_time() < end and not cancelled.wait(_PART):
            batch.advance(batch.choose_stride())
            if not batch.running:
                return batch.steps(0)
    else:
        copy = Playback(playback.kind, playback.address.at(None))
        while thread_time() < end and not cancelled.wait(_PART):
            if copy.go(maxsize, _PART):
                return copy.step
    return None
