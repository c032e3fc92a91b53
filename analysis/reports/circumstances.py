"""Circumstances: what readers of a table must know about its runs, although no column shows it.

Networks of different sizes are easily mistaken for different topologies, and the default conduct of traitors is a lie
in some models and silence in others. Summaries and reports therefore state both, and the main assumptions.

A *traitor* is a faulty party, and its *conduct* is how it misbehaves. A model can have several *kinds* of traitors,
such as lying traders and faulty servers. A *factor* is a parameter that the user has set, and its *levels* are the
values. A *scenario* holds all parameters of a run. `describe_circumstances` has an example of the output.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import chain, islice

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
from ..statistics.by_factor import MOST as MOST_LEVELS
from ..statistics.by_factor import list_drawn_factors
from ..statistics.of_result import list_varied_factors
from ..sweep_plots.factor_labels import run_labels, setting_name
from .assumptions import describe_assumptions
from .plain_text import code

__all__ = ["describe_choices", "describe_circumstances", "describe_conducts", "describe_networks"]

_MAX_DETAILED_CONDUCTS = 4  # more conducts than these are named without their parameters
_MAX_REBUILT_NETWORKS = 20  # largest number of networks that are built again to find one range of sizes


def describe_circumstances(result: Result) -> list[str]:
    """Return lines on the sizes of compared networks, on runs outside proven bounds, and on the modelling choices.

    >>> from accord import sweep
    >>> for line in describe_circumstances(sweep("averaging", {"network": ["ring(n=6)", "petersen"], "traitors": 1})):
    ...     print(line)
    Networks: `ring(n=6)` has 6 nodes and 6 links; `petersen` has 10 nodes and 15 links.
    Conduct of the traitors: `stubborn` (the default). Assumptions: `rule=linear`, `placement=random`.
    """
    return [
        *describe_networks(result),
        *_describe_runs_outside_bounds(result.runs),
        *describe_choices(result.runs),
    ]


def _describe_runs_outside_bounds(runs: pd.DataFrame) -> list[str]:
    """Return a line that counts the runs outside the proven bounds of their protocol; empty if there are none.

    The column `covered` says whether a run meets the conditions of the proof, such as fewer than a third of traitors.
    """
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

    factors = list_settings(model, runs.columns)
    given_parameters = {_get_parameter(factor) for factor in factors}
    # keep the factors that affect the traitors; if these are a share of all parties, any factor may do so
    if SHARE not in factors:
        traitor_parameters = (*model.Scenario.of_traitors, SHARE)
        factors = [factor for factor in factors if _get_parameter(factor) in traitor_parameters]

    # runs that agree in these factors have the same traitors, so one of them is enough
    distinct_runs = runs[~group_numbers(runs, factors).duplicated().to_numpy()]
    scenarios = sample_scenarios(model, distinct_runs)
    traitors_by_scenario = [kinds for scenario in scenarios if (kinds := scenario.traitors_by_kind())]
    if not traitors_by_scenario:
        return []
    traitors_by_scenario += [
        [Traitors(noun="traitor", conduct=conduct, parameter="conduct")]
        for conduct in _list_conducts_with_own_code(distinct_runs)
    ]

    clauses = _describe_kinds_of_traitors(traitors_by_scenario, given_parameters)
    return [f"Conduct {'; '.join(clauses)}."]


def _get_parameter(factor: str) -> str:
    """Return the model's parameter to which a factor belongs, such as "network" for "network.n"."""
    return str(factor).partition(".")[0]


def _describe_kinds_of_traitors(
    traitors_by_scenario: list[list[Traitors]], given_parameters: set[str]
) -> Iterator[str]:
    """Yield a clause such as "of the traitors: `silent`" for each kind of traitors."""
    by_noun: dict[str, list[Traitors]] = {}
    for traitors in chain.from_iterable(traitors_by_scenario):
        by_noun.setdefault(traitors.noun, []).append(traitors)

    for noun in sorted(by_noun, key=lambda noun: noun != "traitor"):  # plain traitors come first
        occurrences = by_noun[noun]
        who = _name_traitors(occurrences, scenario_count=len(traitors_by_scenario))
        clause = f"of {who}: {_name_conducts(occurrences)}"
        parameter = occurrences[0].parameter
        if parameter and parameter not in given_parameters:
            clause += " (the default)"
        yield clause


def _name_traitors(occurrences: Sequence[Traitors], scenario_count: int) -> str:
    """Return the words for one kind of traitors, such as "the liars". It occurs once in each scenario that has it.

    A model can add faulty parties by itself: if the user sets `traitors` but not `faulty_servers`, some servers become
    faulty too. The user has never seen their number, so the words include it.
    """
    noun = occurrences[0].noun
    added_counts = [traitors.implied for traitors in occurrences]  # 0 if the user chose the number
    if not any(added_counts):
        return f"the {noun}s"

    is_same_everywhere = len(occurrences) == scenario_count and len(set(added_counts)) == 1
    prefix = "" if is_same_everywhere else "up to "
    return f"{prefix}{plural(max(added_counts), noun)} that became faulty with them"


def _list_conducts_with_own_code(runs: pd.DataFrame) -> list[str]:
    """Return the conducts of the runs whose scenarios cannot be built again, because they need a user's class."""
    if not {"conduct", "traitors"} <= set(runs.columns):
        return []
    runs = select_finished_runs(runs[runs["traitors"] > 0])
    fields = [factor for factor in list_settings(recorded_model(runs), runs.columns) if "." not in factor]
    rows = zip(runs["conduct"], *(read_field_values(runs, field) for field in fields), strict=True)
    return [str(conduct) for conduct, *values in rows if any(value is UNKNOWN for value in values)]


def _name_conducts(occurrences: Sequence[Traitors]) -> str:
    """Return the distinct conducts of one kind of traitors, such as "`silent`, `stubborn`". Shorten a long list."""
    conducts = list(dict.fromkeys(without_folders(traitors.conduct) for traitors in occurrences))
    is_long = len(conducts) > _MAX_DETAILED_CONDUCTS
    # an assignment gives each party its own conduct, as in "{0: silent, 3: stubborn}"
    has_assignments = any(conduct.startswith("{") for conduct in conducts)
    if is_long and has_assignments:
        return f"{len(conducts)} assignments to single parties"

    is_prose = not occurrences[0].parameter  # a conduct that no parameter chooses is described in plain words
    if is_prose:
        return ", ".join(conducts)

    bare_names = list(dict.fromkeys(map(_strip_parameters, conducts)))
    if is_long and len(bare_names) < len(conducts):
        return f"{', '.join(map(code, bare_names))}, with various parameters"
    return ", ".join(map(code, conducts))


def _strip_parameters(conduct: str) -> str:
    """Return "name" for "name(x=1)". A combination of conducts, such as "first(x=1) + second", stays whole."""
    return conduct if " + " in conduct else conduct.partition("(")[0]


def describe_networks(result: Result) -> list[str]:
    """Return the line with the numbers of nodes and links. Very many networks are combined, with ranges of sizes."""
    runs = select_finished_runs(result.runs.reset_index(drop=True))
    factors = [factor for factor in list_varied_factors(result) if _get_parameter(factor) == "network"]
    if not factors or runs.empty:
        return []
    # if there are too many to list, combine the networks that differ only in factors such as "network.n"
    if group_numbers(runs, factors).nunique() > MOST_LEVELS:
        factors = [
            factor for factor in factors if factor == "network" and factor not in list_drawn_factors(result)
        ]

    when = " at the end" if _counts_final_links(result) else ""
    sizes = {}
    for _, network_runs in runs.groupby(group_numbers(runs, factors)):
        levels = run_labels(result, factors, network_runs.index[:1].tolist()).iloc[0].to_dict()
        names = [levels.pop("network", ""), setting_name(levels)]
        label = " with ".join(code(name) for name in names if name)
        sizes[label] = _describe_size(network_runs) + when

    if not any(sizes.values()):
        return []
    have_same_size = len(sizes) > 1 and len(set(sizes.values())) == 1
    if not factors or have_same_size:
        return [f"Networks: each has {next(iter(sizes.values()))}."]
    clauses = [f"{label} has {size}" for label, size in sizes.items() if size]
    return [f"Networks: {'; '.join(clauses)}."]


def _counts_final_links(result: Result) -> bool:
    """Return whether the model declares that the column `edges` counts the links at the end of a run."""
    plan = result.manifest["plan"]
    if "counts_final_links" in plan:
        return bool(plan["counts_final_links"])
    # Older results lack the declaration. Among them, only Mesa models to which accord added a network and traitors
    # count the final links, and only these have all three columns.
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
            is_sample = len(built) > _MAX_REBUILT_NETWORKS and recorded[column].hasnans
            about = "about " if is_sample else ""
            parts.append(plural(most, noun) if least == most else f"{about}{least:,} to {most:,} {noun}s")
    return " and ".join(parts)


def _rebuild_sizes(runs: pd.DataFrame) -> Iterator[dict[str, int]]:
    """Build the networks of runs again, and yield their numbers of nodes and links.

    The networks are built undirected, because the models that do not record these numbers ignore directions.
    """
    model = recorded_model(runs)
    if model is None:
        return
    factors = [
        factor for factor in list_settings(model, runs.columns) if factor.startswith(("network", "parties"))
    ]
    groups = group_numbers(runs, factors)
    # the caller may stop early, so begin with the first and last network, which are often the smallest and largest
    for group in dict.fromkeys([*groups[:1], *groups[-1:], *groups.unique()]):
        network_runs = runs[groups == group]
        with suppress(InputError):  # such as a file that no longer exists
            scenario = read_scenario(model, network_runs.iloc[0].to_dict())
            topology = getattr(scenario, "topology", None) or getattr(scenario, "network", None)
            if not isinstance(topology, Topology):
                return
            seeds = (
                network_runs.filter(["seed", "replicate", "origin_of_seed"])
                .drop_duplicates()
                .to_dict("records")
            )
            for row in seeds if topology.is_random else seeds[:1]:
                network = build_undirected_network(topology, read_seed_of_row(row).stream(Purpose.NETWORK))
                yield {"nodes": network.n, "edges": network.m}
