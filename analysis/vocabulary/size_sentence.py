"""The size of a model in words, such as "There are 36 servers on a 6 × 6 torus, including 3 traitors."."""

import re
from collections.abc import Sequence
from typing import Any

import pandas as pd

from ...experiments.result import Result
from ...models.shares import SHARE
from ...models.society.run import SocietyRun
from ..labels import join_names, plural, share
from .factors import find_declaring_model
from .levels import name_levels_in_words

__all__ = ["count_nodes", "count_traitors", "state_size"]

_MAX_LISTED_SIZES = 4


def count_traitors(values_by_field: dict[str, list[Any]], noun: str) -> str:
    """Return words such as ", including 2 traitors"; empty if there are none, or if their number varies."""
    counts = set(values_by_field.get("traitors", ()))
    if len(counts) == 1 and isinstance(count := counts.pop(), int) and count:
        return f", including {count:,} {noun if count > 1 else noun.removesuffix('s')}"
    (fraction, *_) = values_by_field.get(SHARE, [None])
    return f", including {share(fraction)} {noun}" if isinstance(fraction, float) and fraction > 0 else ""


def count_nodes(runs: pd.DataFrame) -> str:
    """Return words such as "12" or "4 to 7"; empty if the runs do not record the number."""
    if "nodes" not in runs or not pd.api.types.is_numeric_dtype(runs["nodes"]) or runs["nodes"].isna().all():
        return ""
    ends = dict.fromkeys(f"{int(end):,}" for end in (runs["nodes"].min(), runs["nodes"].max()))
    return " to ".join(ends)


def state_size(result: Result, runs: pd.DataFrame, networks: Sequence[str], traitors: str) -> str:
    """Return the number of parties, unless the levels in a table show it, with any fixed network and traitors."""
    model = find_declaring_model(runs)
    noun = "agents" if model is None or issubclass(model, SocietyRun) else model.party_nouns[1]
    count = "" if model is None or "nodes" in result.factors else count_nodes(runs)
    if runs.filter(["network.n", "valuation.buyers", "valuation.sellers"]).nunique().max() > 1:
        count = ""
    elif count and runs.filter(["network"]).nunique().max() > 1:
        labels = name_levels_in_words(result, "network")
        unsized = {level: label for level, label in labels.items() if not re.search(r"\bn = ", label)}
        groups = [group for level, group in runs.groupby("network", sort=False) if level in unsized]
        if not groups:
            count = ""
        elif " to " in count and len(groups) <= _MAX_LISTED_SIZES and not traitors:
            sizes = [
                f"“{unsized[group['network'].iloc[0]]}” has {count_nodes(group)} {noun}" for group in groups
            ]
            return f"{join_names(sizes)}."

    place = f" on {networks[0]}" if networks else ""
    if place == " on a given network" and runs.filter(["edges"]).nunique().max() == 1:
        place += f" with {plural(int(runs['edges'].max()), 'link')}"
    if count:
        return f"There are {count} {noun}{place}{traitors}."
    if traitors:
        location = f" are{place}, and" if place else ""
        return f"The {noun}{location}{traitors.replace(', including', ' include')}."
    return f"The {noun} are{place}." if place else ""
