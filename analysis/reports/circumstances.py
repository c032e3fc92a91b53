"""Circumstances: what readers of a table must know about its runs, although no column shows it.

Networks of different sizes are easily mistaken for different topologies, and the default conduct of traitors is a lie
in some models and silence in others. Summaries and reports therefore state both, and the main assumptions.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice

import pandas as pd

from ...core.errors import InputError
from ...experiments.result import Result
from ...experiments.user_code.stored_files import without_folders
from ...models.declarations import Feature
from ...models.networks.built import build_undirected_network
from ...models.networks.topologies import Topology
from ...models.scenario import Traitors
from ...models.seeds import Purpose, read_seed_of_row
from ...models.shares import SHARE
from ..labels import plural
from ..runs.frames import finished, group_numbers
from ..runs.setting_columns import recorded_model, settings
from ..runs.stored_scenarios import UNKNOWN, scenario_of, some_scenarios, values
from ..statistics.by_factor import MOST, drawn_factors
from ..statistics.of_result import list_varied_factors
from ..sweep_plots.factor_labels import run_labels, setting_name
from .assumptions import describe_assumptions
from .plain_text import code

__all__ = ["circumstances", "conduct_lines", "describe_choices", "network_lines"]

_CONDUCTS = 4  # more conducts than these are named without their parameters
_DRAWS = 20  # largest number of networks that are built again for one entry of the line


def circumstances(result: Result) -> list[str]:
    """Return lines on the sizes of compared networks, on runs outside proven bounds, and on the modelling choices.

    >>> from accord import sweep
    >>> for line in circumstances(sweep("averaging", {"network": ["ring(n=6)", "petersen"], "traitors": 1})):
    ...     print(line)
    Networks: `ring(n=6)` has 6 nodes and 6 links; `petersen` has 10 nodes and 15 links.
    Conduct of the traitors: `stubborn` (the default). Assumptions: `rule=linear`, `placement=random`.
    """
    return [*network_lines(result), *_describe_coverage(result.runs), *describe_choices(result.runs)]


def _describe_coverage(runs: pd.DataFrame) -> list[str]:
    """Return a line that counts the runs outside the proven bounds of their protocol; empty if there are none."""
    model = recorded_model(runs)
    if (
        model is None
        or Feature.MESSAGES not in (model.has or ())
        or not {"covered", "uncovered"} <= set(runs.columns)
    ):
        return []
    outside = int(runs["covered"].eq(False).sum())
    if not outside:
        return []
    return [
        f"Outside the proven bounds: {outside:,} of {plural(len(runs), 'run')}; the column `uncovered` says why."
    ]


def describe_choices(runs: pd.DataFrame) -> list[str]:
    """Return the line with the conduct of any traitors and the assumptions; empty if there is nothing to state."""
    sentences = [*conduct_lines(runs), *describe_assumptions(runs)]
    return [" ".join(sentences)] if sentences else []


def conduct_lines(runs: pd.DataFrame) -> list[str]:
    """Return the line that names the conduct of each kind of traitors; empty if no run has any."""
    kind = recorded_model(runs)
    if kind is None:
        return []
    factors = {factor: str(factor).partition(".")[0] for factor in settings(kind, runs.columns)}
    deciding = [factor for factor, field in factors.items() if field in (*kind.Scenario.of_traitors, SHARE)]
    if SHARE in deciding:  # any factor can change the size, and thus the number of traitors
        deciding = [*factors]
    some = runs[~group_numbers(runs, deciding).duplicated().to_numpy()]
    points = [found for scenario in some_scenarios(kind, some) if (found := scenario.traitors_by_kind())]
    if not points:
        return []
    points += [[Traitors("traitor", conduct, "conduct")] for conduct in _list_conducts_with_own_code(some)]

    kinds: dict[tuple[str, bool], list[Traitors]] = {}
    for traitors in (traitors for point in points for traitors in point):
        kinds.setdefault((traitors.noun, traitors.implied > 0), []).append(traitors)
    clauses = []
    for (noun, is_implied), found in sorted(kinds.items(), key=lambda item: item[0][0] != "traitor"):
        who = f"the {noun}s"
        if is_implied:
            counts = [traitors.implied for traitors in found]
            limit = "" if counts == [max(counts)] * len(points) else "up to "
            who = f"{limit}{plural(max(counts), noun)} that became faulty with them"
        is_default = found[0].parameter and found[0].parameter not in factors.values()
        clauses.append(f"of {who}: {_conducts(found)}{' (the default)' if is_default else ''}")
    return [f"Conduct {'; '.join(clauses)}."]


def _list_conducts_with_own_code(runs: pd.DataFrame) -> list[str]:
    """Return the conducts of the runs whose scenarios cannot be built again, because they need a user's class."""
    if not {"conduct", "traitors"} <= set(runs.columns):
        return []
    runs = finished(runs[runs["traitors"] > 0])
    fields = [factor for factor in settings(recorded_model(runs), runs.columns) if "." not in factor]
    rows = zip(runs["conduct"], *(values(runs, field) for field in fields), strict=True)
    return [str(conduct) for conduct, *parts in rows if any(part is UNKNOWN for part in parts)]


def _conducts(found: Sequence[Traitors]) -> str:
    texts = dict.fromkeys(without_folders(traitors.conduct) for traitors in found)
    if len(texts) > _CONDUCTS and any(text.startswith("{") for text in texts):
        return f"{len(texts)} assignments to single parties"
    if not found[0].parameter:
        return ", ".join(texts)
    names = dict.fromkeys(text.partition("(")[0] if " + " not in text else text for text in texts)
    if len(texts) <= _CONDUCTS or len(names) == len(texts):
        return ", ".join(map(code, texts))
    return f"{', '.join(map(code, names))}, with various parameters"


def network_lines(result: Result) -> list[str]:
    """Return the line with the numbers of nodes and links. Very many networks are combined, with ranges of sizes."""
    runs = finished(result.runs.reset_index(drop=True))
    factors = [factor for factor in list_varied_factors(result) if factor.partition(".")[0] == "network"]
    if not factors or runs.empty:
        return []
    if group_numbers(runs, factors).nunique() > MOST:
        factors = [
            factor for factor in factors if factor == "network" and factor not in drawn_factors(result)
        ]
    sizes = {}
    for _, part in runs.groupby(group_numbers(runs, factors)):
        levels = run_labels(result, factors, part.index[:1].tolist()).iloc[0].to_dict()
        names = [levels.pop("network", ""), setting_name(levels)]
        sizes[" with ".join(code(name) for name in names if name)] = _size(part)
    if not any(sizes.values()):
        return []
    if not factors or (len(sizes) > 1 and len({*sizes.values()}) == 1):
        return [f"Networks: each has {next(iter(sizes.values()))}."]
    return [f"Networks: {'; '.join(f'{name} has {size}' for name, size in sizes.items() if size)}."]


def _size(runs: pd.DataFrame) -> str:
    """Return the numbers of nodes and links of some runs in words; empty if they are unknown."""
    recorded = runs.reindex(columns=["nodes", "edges"]).apply(pd.to_numeric, errors="coerce")
    built = [*islice(_sizes_again(runs[recorded.isna().any(axis=1)]), _DRAWS + 1)]
    parts = []
    for place, (column, noun) in enumerate((("nodes", "node"), ("edges", "link"))):
        counts = [*recorded[column].dropna().unique(), *(size[place] for size in built)]
        if counts:
            least, most = int(min(counts)), int(max(counts))
            about = "about " if len(built) > _DRAWS and recorded[column].hasnans else ""
            parts.append(plural(most, noun) if least == most else f"{about}{least:,} to {most:,} {noun}s")
    can_rewire = {"model_seed", "traitor_nodes", "edges"} <= {*runs.columns}  # only a `Society` has all three
    return " and ".join(parts) + (" at the end" if can_rewire else "")


def _sizes_again(runs: pd.DataFrame) -> Iterator[tuple[int, int]]:
    """Yield the nodes and links of the networks of runs that have not recorded them. Their models ignore directions."""
    kind = recorded_model(runs)
    if kind is None:
        return
    factors = [factor for factor in settings(kind, runs.columns) if factor.startswith(("network", "parties"))]
    groups = group_numbers(runs, factors)
    # the networks with the fewest and the most links are often at the ends, and a caller may stop early
    for group in dict.fromkeys([*groups[:1], *groups[-1:], *groups.unique()]):
        part = runs[groups == group]
        with suppress(InputError):  # such as a file that no longer exists
            scenario = scenario_of(kind, part.iloc[0].to_dict())
            topology = getattr(scenario, "topology", None) or getattr(scenario, "network", None)
            if not isinstance(topology, Topology):
                return
            seeds = part.filter(["seed", "replicate", "origin_of_seed"]).drop_duplicates().to_dict("records")
            for row in seeds if topology.is_random else seeds[:1]:
                network = build_undirected_network(topology, read_seed_of_row(row).stream(Purpose.NETWORK))
                yield network.n, network.m
