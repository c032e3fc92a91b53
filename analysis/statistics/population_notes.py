"""Notes on whom a mean covers, and on the weight that it gives to each party."""

from collections.abc import Iterable

import pandas as pd

from ...experiments.frames.populations import Populations, list_gains
from ...experiments.result import Result

__all__ = ["describe_population", "describe_populations"]

_EQUAL_WEIGHTS = (
    "A mean by role or class gives each run equal weight, although the group's size can vary; the mean per party "
    "can differ, even in sign."
)


def describe_populations(result: Result, names: Iterable[str]) -> list[str]:
    """Return the sentences on whom the means of some results cover; usually none. No sentence is repeated."""
    populations = result._find_populations()
    if populations is None:
        return []
    sentences = [
        sentence for name in names for sentence in describe_population(result.runs, populations, name)
    ]
    return list(dict.fromkeys(sentences))


def describe_population(runs: pd.DataFrame, populations: Populations, name: str) -> list[str]:
    """Return the sentences on whom the means of one result cover."""
    sentences = populations.describe_coverage(runs, [name])
    if name not in list_gains(runs):
        return sentences

    side, _, ending = name.partition("_")  # as in `traitor_change_buyer`
    _, _, group = ending.partition("_")
    has_group_means = bool(group) and runs[name].notna().any()
    if has_group_means and populations.can_size_vary(runs, group, of_traitors=side == "traitor"):
        sentences.append(_EQUAL_WEIGHTS)
    return sentences
