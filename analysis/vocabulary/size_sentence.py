"""The size of a model in words, such as "There are 36 servers on a 6 × 6 torus, including 3 traitors."."""

from collections.abc import Mapping, Sequence
from numbers import Real

import pandas as pd

from ...experiments.frames.populations import has_turnover
from ...experiments.result import Result
from ...models.shares import SHARE
from ...models.society.class_gains import CLASSES_COLUMN
from ...models.society.run import SocietyRun
from ..labels import join_names, plural, share
from .factor_labels import factor_labels
from .factors import find_declaring_model
from .fixed_values import FixedSetting, read_typed_level
from .level_phrases import write_level_phrase
from .levels import name_levels_in_words
from .plain_values import read_calls, write_plain_value
from .setting_clauses import find_parts, write_part_clauses

__all__ = ["name_network", "state_size"]

_MAX_LISTED_SIZES = 4
_MAX_WORDS_BEFORE_TRAITORS = 6  # after a longer name of the network, "including" would be unclear


def state_size(
    result: Result, runs: pd.DataFrame, settings: Mapping[str, FixedSetting], traitors: str
) -> str:
    """Return the number of parties, unless the levels in a table show it, with any fixed network and traitors.

    `traitors` is the plural noun for them.
    """
    sentences = [_state_initial_size(result, runs, settings, traitors), _state_class_sizes(result, runs)]
    size = " ".join(filter(None, sentences))
    if not has_turnover(result):
        return size
    return f"{size} After this start, agents join or leave." if size else "Agents join or leave."


def _state_initial_size(
    result: Result, runs: pd.DataFrame, settings: Mapping[str, FixedSetting], traitors: str
) -> str:
    model = find_declaring_model(runs)
    noun = "agents" if model is None or issubclass(model, SocietyRun) else model.party_nouns[1]
    count = "" if model is None or "nodes" in result.factors else _count_nodes(runs)
    amount = _count_traitors(settings, traitors)
    sizes = ""
    if runs.filter(["network.n", "valuation.buyers", "valuation.sellers"]).nunique().max() > 1:
        count = ""
    elif count and runs.filter(["network"]).nunique().max() > 1:
        unsized = _count_nodes_of_unsized_networks(result, runs)
        if " to " in count and len(unsized) <= _MAX_LISTED_SIZES:
            clauses = [f"{size} {noun} {place}" for place, size in unsized.items()]
            sizes = f"There are {join_names(clauses)}. " if clauses else ""
            count = ""
        elif not unsized:
            count = ""

    place = f" on {name_network(runs, settings['network'], count)}" if "network" in settings else ""
    if count and amount and len(place.split()) > _MAX_WORDS_BEFORE_TRAITORS:
        return f"There are {count} {noun}, including {amount},{place}."
    if count:
        included = f", including {amount}" if amount else ""
        has_none = "traitors" in settings and settings["traitors"].values[0] == 0 and not amount
        return f"There are {count} {noun}{place}{f', and no {traitors}' if has_none else included}."
    if amount:
        location = f" are{place}, and" if place else ""
        return f"{sizes}The {noun}{location} include {amount}."
    return f"{sizes}The {noun} are{place}." if place else sizes.strip()


def _state_class_sizes(result: Result, runs: pd.DataFrame) -> str:
    """Return how many agents of each class a society begins with; empty if it has only one class."""
    populations = result._find_populations() if CLASSES_COLUMN in runs else None
    compositions = [] if populations is None else populations.list_group_sizes(runs)
    clauses = []
    for name in sorted({name for sizes in compositions for name in sizes}):
        counts = [sizes.get(name, 0) for sizes in compositions]
        clauses.append(
            f"the class {name} has {_write_counts(counts)} {'agent' if max(counts) == 1 else 'agents'}"
        )
    if not clauses:
        return ""
    *others, last = clauses
    sentence = f"{', '.join(others)}, and {last}" if others else last
    return f"T{sentence[1:]}."


def _write_counts(counts: Sequence[int]) -> str:
    """Return words such as "7", "7 or 5" or "2 to 9". A few counts keep their order, so that those of classes match."""
    if len(set(counts)) == 1:
        return f"{counts[0]:,}"
    if len(set(counts)) == len(counts) <= _MAX_LISTED_SIZES:
        return join_names([f"{count:,}" for count in counts], "or")
    return f"{min(counts):,} to {max(counts):,}"


def name_network(runs: pd.DataFrame, setting: FixedSetting, stated_size: str = "") -> str:
    """Return the noun for a network. It has the number of nodes unless this is the `stated_size`."""
    parts = find_parts(runs, setting)
    if not parts:
        return f"the network {write_plain_value(setting.values[0])}"
    network = parts[0]
    if str(network.values.get("n")) == stated_size.replace(",", ""):
        network = network._replace(stated=[parameter for parameter in network.stated if parameter != "n"])
    words = write_part_clauses(runs, "network", [network])[0].text
    is_data = network.name in ("file", "given") or not network.is_built_in
    if not is_data or runs.filter(["edges"]).nunique().max() != 1:
        return words
    nodes = "" if stated_size or not _count_nodes(runs) else f"{_count_nodes(runs)} nodes and "
    return f"{words} with {nodes}{plural(int(runs['edges'].max()), 'link')}"


def _count_traitors(settings: Mapping[str, FixedSetting], noun: str) -> str:
    """Return words such as "2 traitors"; empty if there are none, or if their number varies."""
    counts = set(settings["traitors"].values) if "traitors" in settings else set()
    fraction = settings[SHARE].values[0] if SHARE in settings else None
    portion = share(float(fraction)) if isinstance(fraction, Real) else ""
    if len(counts) == 1 and isinstance(count := counts.pop(), int) and count:
        counted = f"{count:,} {noun if count > 1 else noun.removesuffix('s')}"
        return f"{counted} ({portion}, rounded)" if portion else counted
    return f"{portion} {noun}" if portion else ""


def _count_nodes(runs: pd.DataFrame) -> str:
    """Return words such as "12" or "4 to 7"; empty if the runs do not record the number."""
    if "nodes" not in runs or not pd.api.types.is_numeric_dtype(runs["nodes"]) or runs["nodes"].isna().all():
        return ""
    ends = dict.fromkeys(f"{int(end):,}" for end in (runs["nodes"].min(), runs["nodes"].max()))
    return " to ".join(ends)


def _count_nodes_of_unsized_networks(result: Result, runs: pd.DataFrame) -> dict[str, str]:
    """Return the sizes of the compared networks whose labels or definitions lack them, by their phrases."""
    words = name_levels_in_words(result, "network")
    labels = factor_labels(result, "network", keeps_typed=True)
    names = result._levels.get_names("network")
    sizes = {}
    for level, group in runs.groupby("network", sort=False):
        is_named = level in names
        text = str(read_typed_level(result, "network", level) if is_named else labels.get(level, level))
        calls = read_calls(text)
        is_defined = is_named and (not calls or calls[0][0] in ("file", "grid", "torus"))
        has_size = is_defined or any("n" in named for _, named in calls)
        if level in words and not has_size:
            sizes[write_level_phrase(result, "network", level)] = _count_nodes(group)
    return sizes
