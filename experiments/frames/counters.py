"""The columns of a reported `Counter`. A key that it lacks counts 0, even if only other runs have this key."""

import json

lazy import pandas as pd

from ...models.records import COUNTERS_COLUMN

__all__ = ["fill_in_zero_counts"]


def fill_in_zero_counts(frame: pd.DataFrame, hidden: pd.DataFrame) -> None:
    """Replace the missing values of each counter's columns by 0, in the rows that have this counter.

    >>> import pandas as pd
    >>> frame = pd.DataFrame({"pets_cat": [2, None, None]})
    >>> texts = ['{"pets": ["pets_cat"]}', '{"pets": []}', None]
    >>> fill_in_zero_counts(frame, pd.DataFrame({COUNTERS_COLUMN: texts}))
    >>> frame["pets_cat"].tolist()
    [2.0, 0.0, nan]
    """
    if COUNTERS_COLUMN not in hidden:
        return
    texts = hidden[COUNTERS_COLUMN]
    columns_of_counter: dict[str, set[str]] = {}
    texts_of_counter: dict[str, list[str]] = {}
    for text in texts.dropna().unique():
        for counter, columns in json.loads(text).items():
            columns_of_counter.setdefault(counter, set()).update(columns)
            texts_of_counter.setdefault(counter, []).append(text)

    for counter, columns in columns_of_counter.items():
        has_counter = texts.isin(texts_of_counter[counter])
        for column in columns & {*frame.columns}:
            frame[column] = frame[column].mask(has_counter & frame[column].isna(), 0)
