"""Stored networks: runs are added or repeated only with the networks that the stored runs had.

The identity of a sweep has its levels, but not the sizes that a model derives from them. The columns `nodes` and
`edges` show these. A folder without the typed levels can have runs on networks that its labels do not give.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple, TypeGuard

import numpy as np
lazy import pandas as pd

from ...core.errors import InputError, SettingWarning
from ...core.parameters import has_own_code, is_of_accord
from ...core.user_line import warn_at_user_line
from ...models.networks.built import build
from ...models.networks.topologies import Topology, find_innermost_topology
from ...models.networks.topologies.file import File
from ...models.parties.fitted import FittedScenario
from ...models.parties.scenario import PartyScenario
from ...models.scenario import Scenario
from ...models.seeds import Purpose
from ...models.society.scenario import SocietyScenario
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.network_sizes import fits_sizes, select_sizes
from ..folders.restored_levels import is_network_known
from ..folders.sessions import list_sessions_with_their_runs
from ..migration.network_summaries import read_network_sizes
from ..storage.revisions import advise_first_version, has_other_revision
from ..storage.shards import read_run_numbers_and_statuses, read_table
from ..user_code.provenance import read_package_versions

__all__ = ["StoredNetworks"]

_MAX_CHECKED_RUNS = 200
_DRAWING_PACKAGES = ("networkx", "numpy", "scipy")


class Difference(NamedTuple):
    """A stored run whose network differs from the one that its settings give now."""

    description: str
    has_other_cause: bool
    """Whether a new version of a package, or the user's code, can explain it."""
    is_typed_form_known: bool

    def advise(self) -> str:
        """Return what the user can do."""
        if self.has_other_cause:
            return "a new version of a package or of your code can cause this; to be safe, use another folder"
        remedy = "to compute all runs again, repeat the sweep with another folder"
        return (
            remedy
            if self.is_typed_form_known
            else f"the folder does not say how this network was typed; {remedy}"
        )


@dataclass(frozen=True)
class StoredNetworks:
    """The sizes of the networks in a folder. `build_scenario` returns the present scenario of one of its points."""

    folder: Path
    manifest: Manifest
    layout: Layout
    build_scenario: Callable[[int], Scenario]

    def require_same(self, run: int | None = None) -> None:
        """Raise InputError if a run, or any run, would be repeated on another network. Warn if this is uncertain."""
        if run is not None and has_other_revision(self.manifest):
            self._require_same_reading(run)
        difference = self.find_difference(run)
        if difference is None:
            return
        message = f"{difference.description}; {difference.advise()}"
        if not difference.has_other_cause:
            raise InputError(message)
        warn_at_user_line(message, SettingWarning)

    def find_difference(self, run: int | None = None) -> Difference | None:
        """Compare a run, or some runs of each session, with the present settings. A certain difference comes first."""
        if "network" not in self.layout.design.levels or "nodes" not in self.layout.columns["runs"]:
            return None
        if run is not None and not self._is_size_derived(self.build_scenario(run // self.layout.replicates)):
            return None

        differences = {}
        for number, nodes, edges, session in self._sample_sizes(run):
            scenario = self.build_scenario(number // self.layout.replicates)
            if not self._is_size_derived(scenario):
                continue
            if description := self._describe_other_size(scenario, number, nodes, edges):
                differences[number] = description, _has_other_cause(scenario, session)
        if not differences:
            return None

        first = min(differences, key=lambda number: differences[number][1])
        (place,) = self.layout.design.find_level_indices([first // self.layout.replicates])["network"]
        return Difference(*differences[first], is_network_known(self.manifest, place))

    def _require_same_reading(self, run: int) -> None:
        """Raise InputError if today's version reads another network from the file of a run."""
        network = vars(self.build_scenario(run // self.layout.replicates)).get("network")
        file = find_innermost_topology(network) if isinstance(network, Topology) else None
        if not isinstance(file, File):
            return
        today = build(file, np.random.default_rng(0))
        sizes = select_sizes(read_network_sizes(self.manifest["plan"]), file.path)
        if not fits_sizes(today, sizes):
            summary = self.manifest["plan"]["networks"][sizes[0]["line"]]
            raise InputError(
                f"run {run} cannot be repeated: it had the network {summary!r}, but today's version reads "
                f"{today.summary!r}",
                f"{advise_first_version(self.manifest)}",
            )

    def _sample_sizes(self, run: int | None) -> list[tuple[int, int, int | None, Mapping[str, Any]]]:
        """Return the number, the nodes, the edges and the session of some runs. Failed runs have no sizes."""
        kept = None if run is None else np.array([run])
        try:
            table = read_table(self.folder, "runs", self.layout, kept, ("run", "nodes", "edges"))
            finished, _ = read_run_numbers_and_statuses(self.folder, self.layout)
        except InputError:  # the next session reports damaged shards, and repeats their runs
            return []
        sizes: pd.DataFrame = (
            table.to_pandas().reindex(columns=["run", "nodes", "edges"]).dropna(subset="nodes")
        )

        sessions = list_sessions_with_their_runs(self.manifest, finished)
        session_of_run = np.zeros(self.layout.total, dtype=np.intp)
        for index, session in enumerate(sessions):
            for first, last in session["runs"]:
                session_of_run[first : last + 1] = index

        # a session gives all runs of a point the same scenario, so two different sizes are enough
        numbers = sizes["run"].to_numpy(dtype=np.int64)
        sizes = sizes.assign(session=session_of_run[numbers], point=numbers // self.layout.replicates)
        distinct = sizes.drop_duplicates(["session", "point", "nodes", "edges"])
        sizes = distinct.groupby(["session", "point"]).head(2)
        sample = sizes.iloc[:: len(sizes) // _MAX_CHECKED_RUNS + 1].astype(float)
        return [
            (int(number), int(nodes), None if np.isnan(edges) else int(edges), sessions[int(session)])
            for number, nodes, edges, session, _ in sample.itertuples(index=False)
        ]

    def _is_size_derived(self, scenario: Scenario) -> TypeGuard[PartyScenario]:
        """Return whether accord has chosen parameters of the network, or can fit other parameters to it."""
        network = vars(scenario).get("network")
        if not isinstance(scenario, PartyScenario) or not isinstance(network, Topology):
            return False
        source = find_innermost_topology(network)
        if not source.size_parameters:  # as for a file
            return False
        is_converted = "network.n" in self.layout.design.levels and source.size_parameters != ("n",)
        return is_converted or scenario.is_resized or isinstance(scenario, FittedScenario)

    def _describe_other_size(self, scenario: PartyScenario, run: int, nodes: int, edges: int | None) -> str:
        """Return how the network of a scenario differs from the stored sizes; empty if it does not."""
        # a society and the events of a dispatch change links, which their runs count at the end
        if isinstance(scenario, SocietyScenario) or vars(scenario).get("events"):
            edges = None
        if not scenario.network.is_random and scenario.network.size == (nodes, edges):
            return ""

        point, replicate = divmod(run, self.layout.replicates)
        seed = self.layout.build_seed(point, replicate)
        try:
            network = build(scenario.topology, seed.stream(Purpose.NETWORK), changing=True)
        except InputError:  # the run itself reports this
            return ""
        # some models ignore the directions of links
        if nodes == network.n and (edges in (None, network.m) or edges == network.undirected().m):
            return ""

        stored_size = f"{nodes} nodes" if edges is None else f"{nodes} nodes and {edges} links"
        return (
            f"run {run} in {self.folder} had {stored_size}, but its settings now give "
            f"network={scenario.network} with {network.n} nodes and {network.m} links"
        )


def _has_other_cause(scenario: PartyScenario, session: Mapping[str, Any]) -> bool:
    """Return whether something else than the settings can have changed the network of a session's run."""
    if not is_of_accord(type(scenario)) or has_own_code(scenario.network):
        return True
    is_drawn = hasattr(find_innermost_topology(scenario.network), "draw")
    before = session.get("versions", {})
    now = read_package_versions()
    return is_drawn and any(before.get(package) != now.get(package) for package in _DRAWING_PACKAGES)
