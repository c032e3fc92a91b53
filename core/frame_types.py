"""Names for the types of pandas, for hints.

Only type checkers understand ``pd.Series[bool]``; Python raises an error when `inspect.signature` evaluates this hint.
An alias is never evaluated. This also lets a dataclass or a named tuple declare a `Frame` without importing pandas.
"""

from typing import Any

lazy import pandas as pd

__all__ = ["AnyIndex", "AnySeries", "BoolSeries", "FloatSeries", "Frame", "IntSeries", "TextSeries"]

type Frame = pd.DataFrame
type AnyIndex = pd.Index[Any]
type AnySeries = pd.Series[Any]
type BoolSeries = pd.Series[bool]
type FloatSeries = pd.Series[float]
type IntSeries = pd.Series[int]
type TextSeries = pd.Series[str]
