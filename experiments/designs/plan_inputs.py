"""The inputs of a plan: the files, networks and tables that the user has given."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePath
from typing import Any, TypedDict

import numpy as np

from ...core.by_party import walk_named_parts
from ...core.parameters import Parameters, get_public_name, is_of_accord
from ...models.agreement import AgreementModel
from ...models.networks import weights_over_time
from ...models.networks.built import build
from ...models.networks.network import Network, describe_size_and_notes
from ...models.networks.topologies.file import File
from ...models.networks.topologies.given import Given
from ...models.networks.wrappers import list_given_networks
from ...models.parties.table_parts import FromFrame, FromTable, find_table_parts
from ...models.scenario import Scenario
from ..user_code.file_checksums import collect_file_checksums
from .design import Design
from .level_forms import PLAIN, level_to_json, level_to_label, level_to_manifest, levels_to_labels

__all__ = ["NetworkSize", "PlanInputs", "measure_network"]

_TYPES_WITHOUT_CODE = PLAIN | {str}


class NetworkSize(TypedDict):
    """What a manifest stores about the reading of a network file. `line` is the index of its summary in `networks`."""

    line: int
    file: str
    nodes: int
    links: int
    directed: bool
    has_weights_over_time: bool


def measure_network(network: Network, line: int) -> NetworkSize:
    """Return the entry of a manifest for a network that was read from a file."""
    return {
        "line": line,
        "file": PurePath(network.name).name,
        "nodes": int(network.n),
        "links": int(network.m),
        "directed": bool(network.directed),
        "has_weights_over_time": weights_over_time.NOTE in network.notes,
    }


@dataclass(frozen=True)
class PlanInputs:
    """Finds the user's inputs among the levels of a design. `scenarios` has those that are already built, by point."""

    model: type[AgreementModel]
    design: Design
    scenarios: Mapping[int, Scenario]
    wording: Mapping[str, Any]

    def hash_files(self) -> dict[str, str]:
        """Return the SHA-256 checksum of each user's file that the runs read, by path."""
        return collect_file_checksums([level_to_json(part) for part in self._list_parts()])

    @property
    def factors(self) -> list[str]:
        """The factors that choose a file or an object of the user, or say how it is read."""
        parts = set()
        for factor, levels in self.design.levels.items():
            has_objects = not set(map(type, levels)) <= _TYPES_WITHOUT_CODE
            if factor.endswith(".path") or (has_objects and any(map(_has_input, levels))):
                parts.add(factor.partition(".")[0])
        return [factor for factor in self.design.levels if factor.partition(".")[0] in parts]

    def describe_networks_files_and_tables(self) -> list[str]:
        """Return one line for each network and each file of the user: its size, and how it was read."""
        names = self._name_graphs()
        lines = []
        for part in self._list_parts():
            if not isinstance(part, FromTable) and _is_input(part):
                network = build(part, np.random.default_rng(0))
                name = names.get(id(part))
                lines.append(network.summary if name is None else _summarise_named_network(network, name))
            lines += [table.summary for table in find_table_parts(part)]
        return [*dict.fromkeys(lines), *self.design.sources]

    def measure_network_files(self, lines: Sequence[str]) -> list[NetworkSize]:
        """Return the size of each network file. `lines` are those of `describe_networks_files_and_tables`."""
        files = [part for part in self._list_parts() if isinstance(part, File)]
        networks = [build(file, np.random.default_rng(0)) for file in files]
        return [measure_network(network, lines.index(network.summary)) for network in networks]

    def _name_graphs(self) -> dict[int, str]:
        """Return the names from `accord.named` for the networks that were made in Python, by the ids of the levels."""
        names = {}
        for factor, words in self.wording.items():
            by_cell = dict(words["names"])
            if by_cell:
                levels = self.design.levels[factor]
                for level, written in zip(levels, levels_to_labels(levels, level_to_manifest), strict=True):
                    if isinstance(level, Given) and (name := by_cell.get(str(level_to_label(written)))):
                        names[id(level)] = name
        return names

    def list_in_memory_networks_and_tables(self) -> list[Network]:
        """Return the networks and the tables that were made in Python. They exist only in this process."""
        # the levels of a folder name the networks before a factor such as `network.reverse` changes them
        all_levels = [level for levels in self.design.levels.values() for level in levels]
        parts = _select_distinct_parts([*all_levels, *self._list_parts()])

        tables = [table for part in parts for table in find_table_parts(part)]
        frames = [table.frame for table in tables if isinstance(table, FromFrame)]
        networks = [network for part in parts for network in list_given_networks(part)]
        return [*networks, *frames]

    def _list_parts(self) -> list[Parameters]:
        """Return the objects, such as networks, that the runs use."""
        refined = self._find_refined_fields()
        values: list[object] = []
        for factor, levels in self.design.levels.items():
            if factor not in refined:
                values.extend(levels)

        for name in self.model.Scenario.model_fields:
            if name in refined:
                values.extend(self._build_variants(name))
        return _select_distinct_parts(values)

    def _find_refined_fields(self) -> set[str]:
        """Return the fields whose input depends on a factor with a dot.

        A factor such as `network.connected` changes how an input is read, and `network.path` names further files.
        """
        refined = set()
        for factor in self.design.levels:
            name, dot, parameter = factor.partition(".")
            names_file = parameter == "path" or parameter.rpartition(".")[2] == "prompts"
            if dot and (names_file or any(map(_is_input, self.design.levels.get(name, ())))):
                refined.add(name)
        return refined

    def _build_variants(self, name: str) -> Iterator[object]:
        """Yield the value of a field for each combination of the factors that set it."""
        places = self.design.find_level_indices(np.arange(len(self.design)))
        columns = [column for factor, column in places.items() if factor.partition(".")[0] == name]
        _, first_points = np.unique(columns, axis=1, return_index=True)
        for point in sorted(first_points.tolist()):
            scenario = self.scenarios.get(point) or self.model.Scenario(**self.design.point(point))
            yield getattr(scenario, name)


def _select_distinct_parts(values: Iterable[object]) -> list[Parameters]:
    """Return the values that are parts of a scenario, each object once."""
    by_id = {id(value): value for value in values if isinstance(value, Parameters)}
    return list(by_id.values())


def _has_input(level: Any) -> bool:
    """Return whether a level or one of its parts reads a file or an object of the user."""
    if not isinstance(level, Parameters):
        return False
    inner = (part for _, part in walk_named_parts(level))
    return any(map(_is_input, (level, *inner))) or (
        is_of_accord(type(level)) and bool(collect_file_checksums([level_to_json(level)]))
    )


def _summarise_named_network(network: Network, name: str) -> str:
    """Return the summary of a network that the user has named. A graph without a name of its own is called "given"."""
    return f"{name}: {describe_size_and_notes(network) if network.name == 'given' else network.summary}"


def _is_input(level: Any) -> bool:
    """Return whether a level reads a file or an object of the user."""
    return isinstance(level, Given | FromTable) or (
        isinstance(level, Parameters) and get_public_name(type(level)) == "file"
    )
