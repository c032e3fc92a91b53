"""Fingerprints: the numbers that a run shows at a few steps, by which a playback notices that a repetition differs.

The user's code can depend on more than its seeds, for example on the clock, or on a generator that all its runs share.
"""

from contextlib import suppress
from typing import Any

import numpy as np

from ...models.agreement import AgreementModel
from ..subjects.held_values import held
from ..subjects.mesa_model import agents_in
from ..subjects.model_types import has_mesa_model

__all__ = ["Fingerprints"]


class Fingerprints:
    """The fingerprints of a run and its repetitions.

    A run gets one at the steps 0, 1, 2, 4, 8 and so on, so that they take almost no time.
    """

    def __init__(self) -> None:
        self._by_step: dict[int, int] = {}

    def keep_step(self, model: AgreementModel) -> None:
        """Keep the fingerprint of the present step, unless this step has one."""
        self._by_step.setdefault(model.clock, _take_fingerprint(model))

    def match_step(self, model: AgreementModel) -> bool:
        """Return False if the first run that reached the present step had other numbers there."""
        is_due = model.clock.bit_count() <= 1
        if not is_due and model.clock not in self._by_step:
            return True
        fingerprint = _take_fingerprint(model)
        return self._by_step.setdefault(model.clock, fingerprint) == fingerprint


def _take_fingerprint(model: AgreementModel) -> int:
    shown: list[Any] = [model.running]
    with suppress(Exception):  # the views report errors in the user's columns
        shown += [column[-1:] for column in model.step_columns().values()]
        shown.append(held(model))
        if has_mesa_model(model):
            shown += model.outcome().values()
            shown.append([place for _, place in agents_in(model.mesa_model)])
    return hash(tuple(map(_pack_numbers, shown)))


def _pack_numbers(values: Any) -> bytes:
    """Return numbers as bytes. Other values count as nothing, because their texts can contain memory addresses."""
    try:
        # Single precision hides the rounding errors of sums whose order differs, as it does over a set of agents.
        with np.errstate(over="ignore"):
            return np.asarray(values, dtype=np.float32).tobytes()
    except TypeError, ValueError, OverflowError:
        return b""
