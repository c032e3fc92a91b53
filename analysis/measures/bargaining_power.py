"""Bargaining power of the positions in a network, for each institution, compared with centrality and theory."""

from collections.abc import Hashable, Iterator, Sequence
from functools import lru_cache

import networkx as nx
import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame
from scipy.stats import rankdata

from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.deals.inequality import gini
from ...models.networks.network import Network
from ..labels import party_name
from ..runs.frames import select_finished_runs, select_last_steps
from ..runs.rebuilding import rebuild_models
from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from . import measure

__all__ = ["bargaining_power"]

Values = NDArray[np.float64]

_CORRELATIONS = ("degree", "betweenness", "eigenvector", "theory")
_VARIANCE_SHARES = ("by_place", "by_institution", "by_both")
_EXTREMES = ("greatest", "strongest", "smallest", "weakest")
_GAIN_RESOLUTION = 0.01  # smallest difference between gains that counts, as a share of the greatest gain


def _build_main_table(table: DataFrame) -> DataFrame:
    decimals = {"smallest": 3, "greatest": 3, "degree": 3, "by_place": 3}
    shown = drop_intervals(table).round(decimals)
    shown = shown.rename(columns={"degree": "correlation_with_degree", "by_place": "variance_by_place"})
    return build_digest(shown, "smallest", "greatest", "correlation_with_degree", "variance_by_place")


@measure(
    features=("network", "deals"),
    needs=("run", "seed", "replicate", "odd_cycle"),
    needs_parties=("run", "gain", "due"),
    digest=_build_main_table,
)
def bargaining_power(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Smallest and greatest mean gain of a party, and how gains depend on positions, by network and institution.

    All correlations use ranks. The complete table has those of the gains with degree, with other centralities
    and with theory. A correlation is missing if one of its two quantities is equal for all parties. In the complete
    table, the correlation with theory is also missing if theory has no stable outcome. `apart` is the mean distance of
    the gains from theory. `stable` is the share of runs in which a stable outcome exists in theory. `by_place`,
    `by_institution` and `by_both` are the shares of the gains' variance that are due to the position in the network, to
    the institution, and to their interaction. `variance_by_place` is the share of the gains' variance that is due to
    the position. `greatest` and `smallest` are the greatest and the smallest mean gain of a party. If the network is
    the same in all runs, `strongest` and `weakest` name the parties with these gains. If networks are random, positions
    differ between runs, so `greatest` and `smallest` are means over runs. Centrality depends on the values of the
    links: the degree is the sum of these values, and a link has the length 1 divided by its value.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network`, `matching` (the institution, which is a set of
        bargaining rules) and the other settings that vary. `degree`, `betweenness`, `eigenvector` and `theory` are rank
        correlations of the gains with these three centralities and with the theoretical gains. They have intervals,
        like `stable`, `gini` (the Gini coefficient of the gains) and `apart`. `by_place`, `by_institution` and
        `by_both` are missing if there is only one institution. `greatest` and `smallest` are gains, and `strongest` and
        `weakest` are names of parties.

    Notes
    -----
    Before gains are ranked, they are rounded to multiples of 1 % of the greatest gain, because discounting and random
    numbers cause differences of this size.
    """
    runs = described(runs)  # adds a column for every setting of the scenario
    by = factors(runs, "network", "matching")  # the settings that identify a row of the table

    # the gain and the theoretical gain (`due`) of each party at the end, by the number of the run
    gains: dict[Hashable, Values] = {}
    dues: dict[Hashable, Values] = {}
    for run, rows in select_last_steps(parties).groupby("run"):
        gains[run] = rows["gain"].to_numpy(dtype=float)
        dues[run] = rows["due"].to_numpy(dtype=float)

    finished = select_finished_runs(runs)
    with_gains = finished[finished["run"].isin(list(gains))]
    models: Iterator[AgreementModel] = rebuild_models(with_gains)
    networks = {}
    for run, model in zip(with_gains["run"], models, strict=True):
        assert has_network(model)
        networks[run] = model.network

    statistics = [
        _compute_run_statistics(networks[run], gains[run], dues[run]) if run in gains else {}
        for run in finished["run"]
    ]
    statistic_names = (*_CORRELATIONS, "gini", "apart")
    runs = runs.join(DataFrame(statistics, index=finished.index, columns=list(statistic_names), dtype=float))
    # The column `odd_cycle` is empty if theory has a stable outcome.
    is_stable = finished["odd_cycle"].fillna("") == ""
    correlation_ranges = dict.fromkeys(_CORRELATIONS, (-1, 1))
    table = summarise(
        runs,
        by,
        shares={"stable": is_stable},
        means=statistic_names,
        ranges={**correlation_ranges, "gini": (0, 1), "apart": (0, np.inf)},
    )

    other_settings = [name for name in by if name != "matching"]
    variance_shares = _tabulate_variance_shares(with_gains, other_settings, gains)

    extremes = []
    for levels, group in with_gains.groupby(by, sort=False, dropna=False):
        group_networks = [networks[run] for run in group["run"]]
        group_gains = [gains[run] for run in group["run"]]
        extremes.append((*levels, *_find_extremes(group_networks, group_gains)))
    table = table.merge(DataFrame(extremes, columns=[*by, *_EXTREMES]), on=by, how="left")
    return table.merge(variance_shares, on=other_settings, how="left")


def _tabulate_variance_shares(
    runs: DataFrame, settings: list[str], gains: dict[Hashable, Values]
) -> DataFrame:
    """Return the shares of the gains' variance for each combination of the `settings`, as means over replicates.

    The runs with the same `settings` and the same replicate differ only in their institution.
    """
    keys = [*settings, "replicate"]
    rows = []
    for levels, group in runs.groupby(keys, sort=False, dropna=False):
        shares = _decompose_variance([gains[run] for run in group["run"]])
        rows.append((*levels, *shares))
    by_replicate = DataFrame(rows, columns=[*keys, *_VARIANCE_SHARES])
    groups = by_replicate.groupby(settings, sort=False, dropna=False)
    return groups[list(_VARIANCE_SHARES)].mean().reset_index()


def _find_extremes(
    networks: list[Network], gains: list[Values]
) -> tuple[float, str | None, float, str | None]:
    """Return the greatest mean gain, the parties that have it, the smallest mean gain, and the parties that have it."""
    # if the runs have different networks, a node has a different position in each, and no party is named
    if len({network.digest for network in networks}) > 1:
        extremes = [(run_gains.max(), run_gains.min()) for run_gains in gains]
        greatest, smallest = np.mean(extremes, axis=0).tolist()
        return greatest, None, smallest, None

    mean = np.mean(gains, axis=0)
    resolution = _GAIN_RESOLUTION * max(mean.max(), 0.0)
    names = np.array([party_name(label) for label in networks[0].node_labels])
    strongest = _join_names(names[mean >= mean.max() - resolution].tolist())
    weakest = _join_names(names[mean <= mean.min() + resolution].tolist())
    return float(mean.max()), strongest, float(mean.min()), weakest


def _join_names(names: Sequence[str]) -> str:
    """Return up to three names, or two names and the number of the others."""
    shown = names if len(names) <= 3 else [*names[:2], f"{len(names) - 2} others"]
    return ", ".join(shown)


def _compute_run_statistics(network: Network, gains: Values, dues: Values) -> dict[str, float]:
    """Return the rank correlations and the Gini coefficient of a run's gains, and their mean distance from theory."""
    # Gains that round to the same multiple of the resolution share a rank. It is 0 if no gain is positive.
    resolution = _GAIN_RESOLUTION * max(gains.max(initial=0.0), 0.0)
    gain_ranks = rankdata(np.round(gains / resolution) if resolution else gains)
    due_ranks = rankdata(np.round(dues / resolution) if resolution else dues)

    correlations = {}
    for name, centralities in _find_centralities(network).items():
        centrality_ranks = rankdata(np.round(centralities, 9))  # rounding errors must not break ties
        correlations[name] = _correlate(gain_ranks, centrality_ranks)
    return {
        **correlations,
        "theory": _correlate(gain_ranks, due_ranks),
        "gini": gini(gains) if gains.sum() > 0 else 0.0,
        "apart": float(np.abs(gains - dues).mean()),
    }


def _correlate(one: Values, other: Values) -> float:
    if np.isnan(other).any() or np.ptp(one) == 0 or np.ptp(other) == 0:
        return np.nan
    return float(np.corrcoef(one, other)[0, 1])


def _decompose_variance(gains: list[Values]) -> tuple[float, float, float]:
    """Return the shares of the variance due to positions, institutions and their interaction.

    `gains` has one array for each institution, with the gain at each position. The shares are the sums of squares
    of a two-way analysis of variance, divided by the total sum of squares.
    """
    table = np.array(gains)
    grand_mean = table.mean()
    total = float(((table - grand_mean) ** 2).sum())
    if len(table) < 2 or total == 0:
        return np.nan, np.nan, np.nan

    institution_count, position_count = table.shape
    position_effects = table.mean(axis=0) - grand_mean
    institution_effects = table.mean(axis=1) - grand_mean
    by_position = institution_count * float((position_effects**2).sum()) / total
    by_institution = position_count * float((institution_effects**2).sum()) / total
    return by_position, by_institution, max(1 - by_position - by_institution, 0.0)


def _find_centralities(network: Network) -> dict[str, Values]:
    """Return the centralities of a network's nodes. The arrays become bytes, which the cache can hash."""
    weights = b"" if network.edge_weights is None else network.edge_weights.tobytes()
    return _compute_centralities(network.indptr.tobytes(), network.indices.tobytes(), weights)


@lru_cache(maxsize=64)
def _compute_centralities(indptr: bytes, indices: bytes, weights: bytes) -> dict[str, Values]:
    """Return each kind of centrality by its name, as an array with a value for each node.

    The arguments are the bytes of the network's sparse adjacency matrix. `weights` is empty if links have no values.
    """
    link_values = np.frombuffer(weights) if weights else None
    network = Network(np.frombuffer(indptr, np.int32), np.frombuffer(indices, np.int32), link_values)
    graph = network.to_networkx()
    for _, _, link in graph.edges(data=True):
        link["length"] = 1 / link.get("weight", 1.0)
    _, vectors = np.linalg.eigh(network.adjacency.toarray())
    return {
        "degree": np.asarray(network.adjacency.sum(axis=1), dtype=float),
        "betweenness": np.array(list(nx.betweenness_centrality(graph, weight="length").values())),
        "eigenvector": np.abs(vectors[:, -1]),  # the last column belongs to the greatest eigenvalue
    }
