"""Bargaining power of the positions in a network, for each institution, compared with centrality and theory."""

from collections.abc import Iterator, Sequence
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

_RANKS = ("degree", "betweenness", "eigenvector", "theory")
_PARTS = ("by_place", "by_institution", "by_both")
_RANGE = ("greatest", "strongest", "smallest", "weakest")
_EQUAL = 0.01


def _digest(table: DataFrame) -> DataFrame:
    shown = drop_intervals(table).round(dict.fromkeys(("smallest", "greatest", "degree", "by_place"), 3))
    shown = shown.rename(columns={"degree": "correlation_with_degree", "by_place": "variance_by_place"})
    return build_digest(shown, "smallest", "greatest", "correlation_with_degree", "variance_by_place")


@measure(
    features=("network", "deals"),
    needs=("run", "seed", "replicate", "odd_cycle"),
    needs_parties=("run", "gain", "due"),
    digest=_digest,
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
    runs = described(runs)
    by = factors(runs, "network", "matching")
    last = {
        run: (rows["gain"].to_numpy(dtype=float), rows["due"].to_numpy(dtype=float))
        for run, rows in select_last_steps(parties).groupby("run")
    }

    ended = select_finished_runs(runs)
    known = ended[ended["run"].isin(last)]
    models: Iterator[AgreementModel] = rebuild_models(known)
    networks = {}
    for run, model in zip(known["run"], models, strict=True):
        assert has_network(model)
        networks[run] = model.network

    statistics = [_statistics(networks[run], *last[run]) if run in last else {} for run in ended["run"]]
    runs = runs.join(
        DataFrame(statistics, index=ended.index, columns=[*_RANKS, "gini", "apart"], dtype=float)
    )
    table = summarise(
        runs,
        by,
        shares={"stable": ended["odd_cycle"].fillna("") == ""},
        means=(*_RANKS, "gini", "apart"),
        ranges={**dict.fromkeys(_RANKS, (-1, 1)), "gini": (0, 1), "apart": (0, np.inf)},
    )

    places = [name for name in by if name != "matching"]
    ended = ended[ended["run"].isin(last)]
    parts = ended.groupby([*places, "replicate"], sort=False, dropna=False)
    split = {key: _parts([last[run][0] for run in group["run"]]) for key, group in parts}
    shared = DataFrame(
        [(*key, *part) for key, part in split.items()], columns=[*places, "replicate", *_PARTS]
    )
    means = shared.groupby(places, sort=False, dropna=False)[list(_PARTS)].mean().reset_index()

    ranges = []
    for key, group in ended.groupby(by, sort=False, dropna=False):
        of_group = [networks[run] for run in group["run"]]
        gains = [last[run][0] for run in group["run"]]
        ranges.append((*key, *_range(of_group, gains)))
    table = table.merge(DataFrame(ranges, columns=[*by, *_RANGE]), on=by, how="left")
    return table.merge(means, on=places, how="left")


def _range(networks: list[Network], gains: list[Values]) -> tuple[float, str | None, float, str | None]:
    """Return the greatest mean gain, the parties that have it, the smallest mean gain, and the parties that have it."""
    if len({network.digest for network in networks}) > 1:
        ends = [(of_run.max(), of_run.min()) for of_run in gains]
        greatest, smallest = np.mean(ends, axis=0).tolist()
        return greatest, None, smallest, None

    mean = np.mean(gains, axis=0)
    near = _EQUAL * max(mean.max(), 0.0)
    names = np.array([party_name(label) for label in networks[0].node_labels])
    strongest = names[mean >= mean.max() - near]
    weakest = names[mean <= mean.min() + near]
    return (
        float(mean.max()),
        _join_names(strongest.tolist()),
        float(mean.min()),
        _join_names(weakest.tolist()),
    )


def _join_names(names: Sequence[str]) -> str:
    """Return up to three names, or two names and the number of the others."""
    shown = names if len(names) <= 3 else [*names[:2], f"{len(names) - 2} others"]
    return ", ".join(shown)


def _statistics(network: Network, gains: Values, dues: Values) -> dict[str, float]:
    """Return the rank correlations and the Gini coefficient of a run's gains, and their mean distance from theory."""
    smallest = _EQUAL * max(gains.max(initial=0.0), 0.0)
    gained = rankdata(np.round(gains / smallest) if smallest else gains)
    centralities = _centralities(network)
    ranks = {
        name: _correlation(gained, rankdata(np.round(values, 9))) for name, values in centralities.items()
    }
    return {
        **ranks,
        "theory": _correlation(gained, rankdata(np.round(dues / smallest) if smallest else dues)),
        "gini": gini(gains) if gains.sum() > 0 else 0.0,
        "apart": float(np.abs(gains - dues).mean()),
    }


def _correlation(one: Values, other: Values) -> float:
    if np.isnan(other).any() or np.ptp(one) == 0 or np.ptp(other) == 0:
        return np.nan
    return float(np.corrcoef(one, other)[0, 1])


def _parts(gains: list[Values]) -> tuple[float, float, float]:
    """Return the shares of the variance due to positions (columns), institutions (rows) and their interaction."""
    table = np.array(gains)
    total = float(((table - table.mean()) ** 2).sum())
    if len(table) < 2 or total == 0:
        return np.nan, np.nan, np.nan
    place = len(table) * float(((table.mean(axis=0) - table.mean()) ** 2).sum()) / total
    institution = table.shape[1] * float(((table.mean(axis=1) - table.mean()) ** 2).sum()) / total
    return place, institution, max(1 - place - institution, 0.0)


def _centralities(network: Network) -> dict[str, Values]:
    weights = b"" if network.edge_weights is None else network.edge_weights.tobytes()
    return _compute_centralities(network.indptr.tobytes(), network.indices.tobytes(), weights)


@lru_cache(maxsize=64)
def _compute_centralities(indptr: bytes, indices: bytes, weights: bytes) -> dict[str, Values]:
    """Return the centralities of a network's nodes by name, each (n,). They depend on the values of the links."""
    values = np.frombuffer(weights) if weights else None
    network = Network(np.frombuffer(indptr, np.int32), np.frombuffer(indices, np.int32), values)
    graph = network.to_networkx()
    for _, _, link in graph.edges(data=True):
        link["length"] = 1 / link.get("weight", 1.0)
    _, vectors = np.linalg.eigh(network.adjacency.toarray())
    return {
        "degree": np.asarray(network.adjacency.sum(axis=1), dtype=float),
        "betweenness": np.array(list(nx.betweenness_centrality(graph, weight="length").values())),
        "eigenvector": np.abs(vectors[:, -1]),
    }
