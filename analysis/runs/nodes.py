"""The table "nodes": the position of each node in the initial network of each run.

A sweep does not store its networks, so they are built again from the settings and seeds, as for a replay. The traitors
come from the record instead, because some conducts corrupt parties during a run.
"""

from collections.abc import Iterator, Sequence

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy.sparse.csgraph import dijkstra

from ...agents.language.records import recorded_in
from ...core.columns import choose_unused_column_names
from ...core.errors import InputError
from ...core.frame_types import FloatSeries
from ...core.side_effects import guard_repeat
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.populations import has_turnover
from ...experiments.plans.plan import Plan
from ...experiments.replays.replaying import warn_of_changed_builders
from ...experiments.result import Result
from ...experiments.user_code.built_parts import find_builders
from ...experiments.user_code.model_types import has_network
from ...models.catalogue.negotiation import Negotiation
from ...models.deals.party_gains import drop_rounding_errors
from ...models.networks.built import build
from ...models.networks.everybody import Everybody
from ...models.networks.network import Network
from ...models.scenario import Scenario
from ...models.seeds import Purpose
from ...models.society.scenario import SocietyScenario
from .comparing import require_same_start
from .frames import select_last_steps
from .recorded_traitors import RecordedTraitors, has_recorded_parties
from .setting_columns import Row

__all__ = ["build_nodes_frame", "has_nodes_table"]

_KEYS = ["run", "party"]
_TYPES = {
    "run": "int64",
    "party": "int64",
    "label": "str",
    "is_traitor": "bool",
    "degree": "int64",
    "traitor_distance": "float64",
}


def has_nodes_table(result: Result) -> bool:
    """Return whether the model of a sweep places traitors on a network."""
    return "traitor_nodes" in result.columns["runs"]


def build_nodes_frame(result: Result) -> pd.DataFrame:
    """Return a row for each run and node, with the last values of its party if they were recorded.

    With these values, `change` is each node's gain minus its gain in the run without traitors.
    A negotiation with `roles` ends with the `role`. Failed runs have no rows, because their traitors were not
    recorded.
    """
    frames = list(_describe_nodes_of_runs(result))
    if not frames:
        return pd.DataFrame(columns=[*_TYPES]).astype(_TYPES)

    nodes = pd.concat(frames, ignore_index=True)
    roles = nodes.pop("role")
    if has_recorded_parties(result):
        nodes = _join_last_values(nodes, result)

    # a reporter keeps its name
    if "change" not in nodes and "gain" in nodes and list_changes(result.runs):
        nodes["change"] = _compute_changes(nodes, result)
    if "role" not in nodes and roles.notna().any():
        nodes["role"] = roles.infer_objects()
    return nodes


def _describe_nodes_of_runs(result: Result) -> Iterator[pd.DataFrame]:
    """Yield the rows of each run. The replicates of a setting share their plan, which takes long to rebuild."""
    folder = result._require_folder()
    runs = result.runs.reindex(columns=result.runs.columns.union(["traitor_nodes"]))
    runs = runs.dropna(subset="traitor_nodes")
    recorded_traitors = RecordedTraitors(result)

    compared: set[str] = set()
    has_warned = False
    for _, replicates in runs.groupby(runs["run"] // result.replicates):
        plan = _rebuild_plan(result, int(replicates["run"].iloc[0]))
        scenario = plan.scenario(0)
        builders = {builder.key: builder for builder in find_builders(scenario)}
        if not has_warned and not builders.keys() <= compared:
            has_warned = warn_of_changed_builders(result.manifest, builders.values())
            compared.update(builders)

        for row in replicates.to_dict("records"):
            run = row["run"]
            with recorded_in(folder):
                network, labels, roles = _rebuild_network(plan, scenario, row)

            is_traitor = recorded_traitors.mark_nodes(run, row["traitor_nodes"], labels)
            role_cells: list[str | None] = [*roles] if roles else [None] * network.n
            yield pd.DataFrame(
                {
                    "run": run,
                    "party": np.arange(network.n),
                    "label": labels,
                    "is_traitor": is_traitor,
                    "degree": network.degrees,
                    "traitor_distance": _measure_distances(network, is_traitor),
                    "role": pd.Series(role_cells, dtype=object),
                }
            )


def _rebuild_plan(result: Result, run: int) -> Plan:
    """Return the plan of a run's setting."""
    try:
        return result._open_run(run).prepare_plan(result._plan, None)[0]
    except InputError as error:
        raise InputError(
            f"the table 'nodes' rebuilds the runs, with the model and code given to Result.open: {error}"
        ) from None


def _rebuild_network(plan: Plan, scenario: Scenario, row: Row) -> tuple[Network, list[str], Sequence[str]]:
    """Return the initial network of a run, the names of its nodes, and their roles in a negotiation with `roles`."""
    seed = plan.build_seed(plan.seed, int(row["replicate"]))
    if isinstance(scenario, SocietyScenario):  # the user's constructor can be slow, or write files
        network = build(scenario.topology, seed.stream(Purpose.NETWORK)).undirected()
        return network, list(network.node_labels), ()

    with guard_repeat(plan.model, scenario):
        model = plan.model(scenario, rng=seed, record=())
    require_same_start(model, row)
    if not has_network(model):
        raise InputError(
            "the table 'nodes' needs a network", f"set self.network in {plan.model.__name__}.setup"
        )
    labels = [model.label(node) for node in range(model.network.n)]
    if isinstance(model, Negotiation) and model.seating.roles is not None:
        return model.network, labels, model.node_roles
    return model.network, labels, ()


def _measure_distances(network: Network, is_traitor: NDArray[np.bool_]) -> NDArray[np.float64]:
    """Return the number of arcs from the nearest traitor to each node; NaN if there is no path."""
    if not is_traitor.any():
        return np.full(network.n, np.nan)
    if isinstance(network, Everybody):  # its links may not fit in memory
        return np.where(is_traitor, 0.0, 1.0)

    links = abs(network.adjacency)  # SciPy warns of negative weights even if it ignores them
    distances = dijkstra(links, indices=np.flatnonzero(is_traitor), unweighted=True, min_only=True)
    return np.where(np.isinf(distances), np.nan, distances)


def _join_last_values(nodes: pd.DataFrame, result: Result) -> pd.DataFrame:
    """Return the nodes with the values that their parties had at the last step."""
    declared = result.columns["parties"]
    if has_turnover(result):  # the last row of an agent that has left belongs to an earlier step
        last = result.parties.sort_values("step", kind="stable").drop(columns="step")
    else:
        last = select_last_steps(result.parties).drop(columns="step")
    last = last.drop(columns=[name for name in ("label", "traitor") if name in declared], errors="ignore")

    rules = find_result_rules(result.runs)
    last = rules.merge_party_rows(last)
    last = last.drop_duplicates(_KEYS, keep="last").set_index(_KEYS)
    last = last.rename(columns=choose_unused_column_names([*last.columns], [*nodes.columns], "_recorded"))
    # a node without a row would turn plain booleans into objects
    last = last.astype(dict.fromkeys(last.select_dtypes("bool").columns, "boolean"))
    return nodes.join(last, on=_KEYS).fillna(dict(rules.idle_values))


def _compute_changes(nodes: pd.DataFrame, result: Result) -> FloatSeries:
    """Return the change of each node's gain; NaN if its run has no baseline. A selection can lack the baselines."""
    baseline_of_run = result._find_baseline_runs()
    if not baseline_of_run:
        return pd.Series(np.nan, index=nodes.index)

    baselines = result._find_whole().only(set(baseline_of_run.values()))
    keys = pd.DataFrame({"run": nodes["run"].map(baseline_of_run), "party": nodes["party"]}).dropna()
    before = _join_last_values(keys.astype("int64"), baselines)["gain"]
    after = nodes["gain"].astype(float)
    changes = after - before.astype(float).reindex(nodes.index)
    exact = drop_rounding_errors(np.asarray(changes, np.float64), np.asarray(after.abs(), np.float64))
    return pd.Series(exact, index=nodes.index)
