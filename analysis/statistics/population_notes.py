"""Notes on whom a mean covers, and on the weight that it gives to each party."""

from collections.abc import Iterable

import pandas as pd

from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.honest_means import list_honest_means
from ...experiments.frames.populations import Populations
from ...experiments.result import Result
from ...models.mesa_model.class_gains import list_class_gains

__all__ = ["describe_population", "describe_populations"]

_EQUAL_WEIGHTS = (
    "A mean by role or class gives each run equal weight, although the group's size can vary; the mean per party "
    "can differ, even in sign."
)
_GAINS_OMIT_OBSERVERS = "Gains and changes cover only the agents on nodes, and omit those without a node."
_MEANS_INCLUDE_OBSERVERS = (
    "The honest mean of a reporter includes reporting agents without a node until they leave."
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
    if name in list_honest_means(runs):
        return [_MEANS_INCLUDE_OBSERVERS] if populations.has_observers(runs) else []
    if name not in ("honest_gain", "traitor_gain", *list_changes(runs), *list_class_gains(runs)):
        return []

    sentences = []
    if populations.has_observers(runs):
        sentences.append(_GAINS_OMIT_OBSERVERS)
    side, _, ending = name.partition("_")  # as in `traitor_change_buyer`
    _, _, group = ending.partition("_")
    has_group_means = bool(group) and runs[name].notna().any()
    if has_group_means and populations.can_size_vary(runs, group, of_traitors=side == "traitor"):
        sentences.append(_EQUAL_WEIGHTS)
    return sentences
