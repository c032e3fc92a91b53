"""Rounding: the differences that floating-point arithmetic alone can leave between large values."""

from math import ceil, inf, log10
from sys import float_info

__all__ = ["advise_on_rounding"]

_EXTRA_ERRORS = 100  # a sum over many neighbours is rounded many times, even in a short run


def advise_on_rounding(difference: float, *, size: float, steps: int) -> str:
    """Return the end of a verdict's reason if rounding can explain a difference; otherwise an empty text.

    Each step can change the last bit of values of this `size`. These errors add up on networks that mix slowly.

    >>> advise_on_rounding(5e-6, size=5e8, steps=900)
    ', which rounding can cause at this magnitude; use tolerance=0.001'
    >>> advise_on_rounding(5e-6, size=500, steps=900)
    ''
    """
    greatest_error = float_info.epsilon * size * (steps + _EXTRA_ERRORS)
    if not 0 < difference <= greatest_error < inf:
        return ""
    tolerance = 10.0 ** ceil(log10(greatest_error))
    return f", which rounding can cause at this magnitude; use tolerance={tolerance:g}"
