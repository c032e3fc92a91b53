"""Circumstances: what readers of a table must know about its runs, although no column shows it.

Networks of different sizes are easily mistaken for different topologies, and the default conduct of traitors is a lie
in some models and silence in others. Summaries and reports therefore state both, and the main assumptions.

A *traitor* is a faulty party, and its *conduct* is how it misbehaves. A *point* is one combination of the sweep's
levels, and its *scenario* holds all parameters of the model there. `describe_circumstances` has an example.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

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
from ..runs.frames import group_numbers, select_finished_runs
from ..runs.setting_columns import list_settings, recorded_model
from ..runs.stored_scenarios import UNKNOWN, read_field_values, read_scenario, sample_scenarios
from ..statistics.by_factor import MOST, list_drawn_factors
from ..statistics.of_result import list_varied_factors
from ..sweep_plots.factor_labels import run_labels, setting_name
from .assumptions import describe_assumptions
from .plain_text import code

__all__ = ["describe_choices", "describe_circumstances", "describe_conducts", "describe_networks"]

_MAX_DETAILED_CONDUCTS = 4  # more conducts than these are named without their parameters
_MAX_REBUILT_NETWORKS = 20  # largest number of networks that are built again for one entry of the line


class _Kind(NamedTuple):
    """A kind of traitors. It is implied if its number follows from the number of other traitors."""

    noun: str
    is_implied: bool


def describe_circumstances(result: Result) -> list[str]:
    """Return lines on the sizes of compared networks, on runs outside proven bounds, and on the modelling choices.

    >>> from accord import sweep
    >>> for line in describe_circumstances(sweep("averaging", {"network": ["ring(n=6)", "petersen"], "traitors": 1})):
    ...     print(line)
    Networks: `ring(n=6)` has 6 nodes and 6 links; `petersen` has 10 nodes and 15 links.
    Conduct of the traitors: `stubborn` (the default). Assumptions: `rule=linear`, `placement=random`.
    """
    return [*describe_networks(result), *_describe_coverage(result.runs), *describe_choices(result.runs)]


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
    sentences = [*describe_conducts(runs), *describe_assumptions(runs)]
    return [" ".join(sentences)] if sentences else []


def describe_conducts(runs: pd.DataFrame) -> list[str]:
    """Return the line that names the conduct of each kind of traitors; empty if no run has any."""
    model = recorded_model(runs)
    if model is None:
        return []

    # read one scenario for each combination of the factors that can change the traitors
    factors = {factor: str(factor).partition(".")[0] for factor in list_settings(model, runs.columns)}
    deciding = [factor for factor, field in factors.items() if field in (*model.Scenario.of_traitors, SHARE)]
    if SHARE in deciding:  # any factor can change the size, and thus the number of traitors
        deciding = [*factors]
    distinct_runs = runs[~group_numbers(runs, deciding).duplicated().to_numpy()]
    points = [
        found for scenario in sample_scenarios(model, distinct_runs) if (found := scenario.traitors_by_kind())
    ]
    if not points:
        return []
    points += [
        [Traitors("traitor", conduct, "conduct")] for conduct in _list_conducts_with_own_code(distinct_runs)
    ]

    return [f"Conduct {'; '.join(_describe_kinds_of_traitors(points, set(factors.values())))}."]


def _describe_kinds_of_traitors(points: list[list[Traitors]], given_fields: set[str]) -> Iterator[str]:
    """Yield a clause such as "of the traitors: `silent`" for each kind. `points` has the traitors of each setting."""
    kinds: dict[_Kind, list[Traitors]] = {}
    for point in points:
        for traitors in point:
            kinds.setdefault(_Kind(traitors.noun, is_implied=traitors.implied > 0), []).append(traitors)

    for kind in sorted(kinds, key=lambda kind: kind.noun != "traitor"):  # plain traitors come first
        who = f"the {kind.noun}s"
        if kind.is_implied:
            counts = [traitors.implied for traitors in kinds[kind]]
            is_constant = len(counts) == len(points) and len(set(counts)) == 1
            limit = "" if is_constant else "up to "
            who = f"{limit}{plural(max(counts), kind.noun)} that became faulty with them"

        clause = f"of {who}: {_name_conducts(kinds[kind])}"
        parameter = kinds[kind][0].parameter
        if parameter and parameter not in given_fields:
            clause += " (the default)"
        yield clause


def _list_conducts_with_own_code(runs: pd.DataFrame) -> list[str]:
    """Return the conducts of the runs whose scenarios cannot be built again, because they need a user's class."""
    if not {"conduct", "traitors"} <= set(runs.columns):
        return []
    runs = select_finished_runs(runs[runs["traitors"] > 0])
    fields = [factor for factor in list_settings(recorded_model(runs), runs.columns) if "." not in factor]
    rows = zip(runs["conduct"], *(read_field_values(runs, field) for field in fields), strict=True)
    return [str(conduct) for conduct, *parts in rows if any(part is UNKNOWN for part in parts)]


def _name_conducts(found: Sequence[Traitors]) -> str:
    """Return the distinct conducts. A long list loses their parameters, or becomes a count."""
    texts = dict.fromkeys(without_folders(traitors.conduct) for traitors in found)
    is_by_party = any(text.startswith("{") for text in texts)
    if len(texts) > _MAX_DETAILED_CONDUCTS and is_by_party:
        return f"{len(texts)} assignments to single parties"
    if not found[0].parameter:
        return ", ".join(texts)
    names = dict.fromkeys(text.partition("(")[0] if " + " not in text else text for text in texts)
    if len(texts) <= _MAX_DETAILED_CONDUCTS or len(names) == len(texts):
        return ", ".join(map(code, texts))
    return f"{', '.join(map(code, names))}, with various parameters"


def describe_networks(result: Result) -> list[str]:
    """Return the line with the numbers of nodes and links. Very many networks are combined, with ranges of sizes."""
    runs = select_finished_runs(result.runs.reset_index(drop=True))
    factors = [factor for factor in list_varied_factors(result) if factor.partition(".")[0] == "network"]
    if not factors or runs.empty:
        return []
    if group_numbers(runs, factors).nunique() > MOST:
        factors = [
            factor for factor in factors if factor == "network" and factor not in list_drawn_factors(result)
        ]

    when = " at the end" if _counts_final_links(result) else ""
    sizes = {}
    for _, part in runs.groupby(group_numbers(runs, factors)):
        levels = run_labels(result, factors, part.index[:1].tolist()).iloc[0].to_dict()
        names = [levels.pop("network", ""), setting_name(levels)]
        label = " with ".join(code(name) for name in names if name)
        sizes[label] = _describe_size(part) + when

    if not any(sizes.values()):
        return []
    if not factors or (len(sizes) > 1 and len({*sizes.values()}) == 1):
        return [f"Networks: each has {next(iter(sizes.values()))}."]
    clauses = [f"{label} has {size}" for label, size in sizes.items() if size]
    return [f"Networks: {'; '.join(clauses)}."]


def _counts_final_links(result: Result) -> bool:
    """Return whether the model declares that the column `edges` counts the links at the end of a run."""
    plan = result.manifest["plan"]
    if "counts_final_links" in plan:
        return bool(plan["counts_final_links"])
    # older manifests lack the declaration, and only their societies have all three columns
    return {"model_seed", "traitor_nodes", "edges"} <= set(result.runs.columns)


def _describe_size(runs: pd.DataFrame) -> str:
    """Return the numbers of nodes and links of some runs in words; empty if they are unknown."""
    recorded = runs.reindex(columns=["nodes", "edges"]).apply(pd.to_numeric, errors="coerce")
    unrecorded = runs[recorded.isna().any(axis=1)]
    built = [*islice(_rebuild_sizes(unrecorded), _MAX_REBUILT_NETWORKS + 1)]

    parts = []
    for column, noun in (("nodes", "node"), ("edges", "link")):
        counts = [*recorded[column].dropna().unique(), *(size[column] for size in built)]
        if counts:
            least, most = int(min(counts)), int(max(counts))
            about = "about " if len(built) > _MAX_REBUILT_NETWORKS and recorded[column].hasnans else ""
            parts.append(plural(most, noun) if least == most else f"{about}{least:,} to {most:,} {noun}s")
    return " and ".join(parts)


def _rebuild_sizes(runs: pd.DataFrame) -> Iterator[dict[str, int]]:
    """Yield the nodes and links of the networks of runs that have not recorded them. Their models ignore directions."""
    model = recorded_model(runs)
    if model is None:
        return
    factors = [
        factor for factor in list_settings(model, runs.columns) if factor.startswith(("network", "parties"))
    ]
    groups = group_numbers(runs, factors)
    # the networks with the fewest and the most links are often at the ends, and a caller may stop early
    for group in dict.fromkeys([*groups[:1], *groups[-1:], *groups.unique()]):
        part = runs[groups == group]
        with suppress(InputError):  # such as a file that no longer exists
            scenario = read_scenario(model, part.iloc[0].to_dict())
            topology = getattr(scenario, "topology", None) or getattr(scenario, "network", None)
            if not isinstance(topology, Topology):
                return
            seeds = part.filter(["seed", "replicate", "origin_of_seed"]).drop_duplicates().to_dict("records")
            for row in seeds if topology.is_random else seeds[:1]:
                network = build_undirected_network(topology, read_seed_of_row(row).stream(Purpose.NETWORK))
                yield {"nodes": network.n, "edges": network.m}
