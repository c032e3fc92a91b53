"""Gains in exchange networks, compared with the balanced outcome."""

from functools import lru_cache
from math import nan
from typing import Any

import numpy as np
from pandas import DataFrame

from ...core.errors import InputError
from ...models.bargaining.domains.pie import Pie
from ...models.catalogue.matching import Matching
from ...models.networks.network import Network
from ...models.networks.topologies.given import Given
from ..runs.frames import select_last_steps
from ..runs.scenarios import described
from ..runs.stored_fields import read_field_values
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from . import measure

__all__ = ["balanced_outcomes"]


@measure(
    features=("deals",),
    theory=("bargaining",),
    needs=("run", "domain", "capacity", "roles", "rival_offers"),
    needs_parties=("run", "party", "table", "gain"),
    digest=lambda table: build_digest(table, "gain", "balanced"),
)
def balanced_outcomes(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Mean gain of the party with most links, and its gain in the balanced outcome, if each party can sign one deal.

    If several parties have most links, the first one is measured. A run in which it has no deal counts with the gain 0.
    `balanced` is missing if an odd cycle of the network prevents a stable outcome.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network`, `rival_offers` and the other settings that vary. `gain`
        and `balanced` are means with intervals.

    Notes
    -----
    The measure uses negotiations in which each link has a pie. The parties have no roles, no reservation values and
    linear utilities. In the balanced outcome, both parties of each deal gain the same amount compared with their best
    alternatives. This outcome is the theory of the model `matching`, and not an equilibrium of the negotiation.
    """
    runs = described(runs)
    domains = read_field_values(runs, "domain")
    capacities = read_field_values(runs, "capacity")
    roles = read_field_values(runs, "roles")
    pie_sizes = [_find_pie_size(*settings) for settings in zip(domains, capacities, roles, strict=True)]
    runs = runs.assign(pie=pie_sizes).dropna(subset="pie")
    if runs.empty:
        raise InputError(
            "measure balanced-outcomes needs runs in which each party can divide one pie",
            "use domain=pie and capacity=1, without roles, powers and reservation values",
        )

    final_rows = select_last_steps(parties[parties["run"].isin(runs["run"])])
    gains = {}
    shares = {}
    for run, rows in final_rows.groupby("run"):
        # Each link is one session (`table`) with a row for each of its two parties. After sorting, each pair of
        # successive nodes is therefore a link.
        nodes = rows.sort_values("table", kind="stable")["party"].to_numpy(dtype=np.intp)
        central = int(np.bincount(nodes).argmax())  # the party with most links
        gains[run] = rows["gain"][rows["party"] == central].sum()
        links = np.sort(nodes.reshape(-1, 2))
        shares[run] = _compute_balanced_share(links.tobytes(), central)

    runs = runs.assign(gain=runs["run"].map(gains), balanced=runs["run"].map(shares) * runs["pie"])
    return summarise(runs, factors(runs, "network", "rival_offers"), means=("gain", "balanced"))


def _find_pie_size(domain: Any, capacity: Any, roles: Any) -> float:
    """Return the size of the pie; NaN if the balanced outcome does not apply to the settings."""
    if not isinstance(domain, Pie) or capacity != 1 or roles is not None:
        return nan
    has_linear_utilities = domain.powers == (1, 1)
    return domain.size if has_linear_utilities and not np.any(domain.reservation) else nan


@lru_cache(maxsize=64)
def _compute_balanced_share(links: bytes, node: int) -> float:
    """Return a node's share of a pie in the balanced outcome of a network.

    `links` has the pairs of linked nodes, each with the smaller node first. They are bytes, because the cache
    cannot hash an array.
    """
    smaller_nodes, larger_nodes = np.frombuffer(links, np.intp).reshape(-1, 2).T
    node_count = int(larger_nodes.max()) + 1
    topology = Given(network=Network.from_edges(node_count, smaller_nodes, larger_nodes), connected="any")
    # `dues` returns the theoretical gain of each party
    return float(Matching(network=topology, matching="leaving", rng=0).dues()[node])
