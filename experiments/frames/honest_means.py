"""The columns `honest_NAME` of a society: the mean of the agent reporter `NAME` without the traitors.

A run stores these means under hidden names. They get their visible names when a frame is read, because only then is it
known whether another run has a reporter with the same name, and which columns they must follow.
"""

from collections.abc import Collection

lazy import pandas as pd

from ...models.records import HONEST_MEAN_PREFIX

__all__ = [
    "append_honest_means",
    "find_honest_mean",
    "is_honest_mean",
    "list_honest_means",
    "list_stored_names",
    "name_honest_means",
]

_NOTED = "honest_means"  # the key in the `attrs` of a frame that lists accord's means; a user can have the same names


class _Names(list[str]):
    """A constant list for `attrs`. pandas would copy a plain one, name by name, in each operation on a column."""

    def __deepcopy__(self, _memo: object) -> _Names:
        return self

    def __reduce__(self) -> tuple[type, tuple[list[str]]]:
        return list, ([*self],)  # a pickled frame must open without accord


def is_honest_mean(frame: pd.DataFrame, name: str) -> bool:
    """Return whether a column is one of `list_honest_means`."""
    return name in frame.columns and name in frame.attrs.get(_NOTED, ())


def list_honest_means(frame: pd.DataFrame) -> list[str]:
    """Return the columns `honest_NAME` that accord has added to a frame of runs or of steps."""
    return [name for name in frame.attrs.get(_NOTED, ()) if name in frame.columns]


def find_honest_mean(frame: pd.DataFrame, name: str) -> str | None:
    """Return the column with the honest agents' mean of a result; None if the frame has none."""
    honest_name = f"honest_{name}"
    return honest_name if is_honest_mean(frame, honest_name) else None


def name_honest_means(stored: Collection[str]) -> dict[str, str]:
    """Return the visible name of each honest mean among some stored columns, unless another column has this name.

    >>> name_honest_means(["_honest_of_accord_age", "_honest_of_accord_loot", "honest_loot"])
    {'_honest_of_accord_age': 'honest_age'}
    """
    hidden = [name for name in stored if name.startswith(HONEST_MEAN_PREFIX)]
    visible = {name: "honest_" + name.removeprefix(HONEST_MEAN_PREFIX) for name in hidden}
    return {name: shown for name, shown in visible.items() if shown not in stored}


def list_stored_names(columns: Collection[str]) -> list[str]:
    """Return the stored columns that must be read to show the given ones."""
    reporters = [name.removeprefix("honest_") for name in columns if name.startswith("honest_")]
    return [*columns, *(HONEST_MEAN_PREFIX + name for name in reporters)]


def append_honest_means(frame: pd.DataFrame, hidden: pd.DataFrame) -> pd.DataFrame:
    """Return a frame with the honest means among its hidden columns, as its last columns."""
    names = name_honest_means([*frame.columns, *hidden.columns])
    if not names:
        return frame
    extended = pd.concat([frame, hidden[[*names]].rename(columns=names)], axis=1)
    extended.attrs = {**frame.attrs, _NOTED: _Names(names.values())}
    return extended
