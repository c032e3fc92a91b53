"""Stored inputs: the tables that an archive of a sweep would contain, and which of their columns the runs read.

The answer comes from the settings in the manifest, so it is also known for old and for unfinished folders. None of the
user's code is imported. If the settings cannot be rebuilt, the tables in them count as unread.
"""

import warnings
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np

from ...core.by_party import walk_named_parts
from ...core.errors import InputError
from ...core.parameters import Parameters, has_own_code
from ...models.catalogue import models
from ...models.networks.roster import Roster
from ...models.networks.stored import read_network_file
from ...models.parties.keys import name_columns
from ...models.parties.scenario import PartyScenario
from ...models.parties.tables import Table
from ...models.scenario import Scenario
from ...models.society.scenario import SocietyScenario
from ...models.spreadsheets import SUFFIXES, Spreadsheet
from ...models.spreadsheets.column_use import ColumnUse
from ...models.spreadsheets.workbook import is_workbook, list_sheets_with_content
from ..designs.factors import build_part
from ..designs.level_forms import level_to_json
from ..folders.restored_levels import read_former_settings, restore_factors
from ..storage.manifest import NETWORKS, get_stored_files, read_manifest_and_layout
from ..stored_code.given_classes import list_unlisted_code
from ..user_code.file_checksums import collect_file_checksums
from .table_uses import NODES, PartyReading, TableUse, describe_node_attributes, list_table_uses

__all__ = ["StoredInputs"]

_CHOICES_BY_NUMBER = ("sheet", "source", "target", "weight")
"""The parameters whose numbers choose a sheet or a column. Other numbers do not change which columns are read."""

_WHOLE_FILE = "the whole file"


class StoredInputs:
    """The input files, graphs and data frames in the folder of a sweep.

    Attributes
    ----------
    has_own_code : bool
        Whether the runs have code of the user.
    titles : dict
        The name of each input in messages, by its checksum or its digest.
    """

    def __init__(self, folder: Path) -> None:
        manifest, layout = read_manifest_and_layout(folder)
        self._manifest = manifest
        self._design = layout.design
        self._files = get_stored_files(folder, manifest)
        stored_networks = map(read_network_file, sorted((folder / NETWORKS).glob("*.npz")))
        self._networks = {network.digest: network for network in stored_networks if network is not None}

        model = models.get(layout.model)
        has_own_parts = manifest.get("parts") or manifest.get("classes") or list_unlisted_code(manifest)
        self.has_own_code = model is None or bool(has_own_parts)
        # A user's model takes `network` and `parties` as a `Society` does. Its other parameters are unknown.
        self._scenario_class: type[Scenario] = SocietyScenario if model is None else model.Scenario

        self.titles = {checksum: self._files.shown(path) for path, checksum in self._files.checksums.items()}
        for digest, network in self._networks.items():
            kind = "data frame" if isinstance(network, Roster) else "graph"
            self.titles[digest] = f"the {kind} #{digest[:8]}"

    def list_uses(self) -> list[TableUse]:
        """Return the uses of all tables at all points. Their `source` is a key of `titles`."""
        if not self.titles:
            return []
        readings: dict[tuple[str, PartyReading], Parameters] = {}
        with warnings.catch_warnings(action="ignore"):  # the sweep has given its advice
            for settings in self._list_distinct_settings():
                reading = self._find_party_reading(settings)
                readings |= {
                    (str(level_to_json(part)), reading): part for part in self._build_parts(settings)
                }
            uses = [
                use for (_, reading), part in readings.items() for use in self._list_part_uses(part, reading)
            ]

        used_sources = {use.source for use in uses}
        unknown = [self._describe_whole_input(source) for source in self.titles if source not in used_sources]
        return [*uses, *unknown]

    def format_levels(self) -> str:
        """Return all levels as one text. It has the names of the columns in settings such as `attribute(name=age)`."""
        return "\n".join(
            str(level) for levels in restore_factors(self._manifest).values() for level in levels
        )

    def _list_distinct_settings(self) -> Iterator[dict[str, Any]]:
        """Yield the settings of one point for each combination of the levels that can choose a table or a column."""
        fields = self._scenario_class.model_fields
        factors = {
            factor: self._files.replace_changed_files_by_copies(levels, exact=False)
            for factor, levels in restore_factors(self._manifest).items()
            if factor.partition(".")[0] in fields
        }
        places = self._design.find_level_indices(np.arange(len(self._design)))
        deciding = [
            places[factor] for factor, levels in factors.items() if _can_choose_columns(factor, levels)
        ]
        if not deciding:
            return
        _, points = np.unique(deciding, axis=1, return_index=True)
        for point in points.tolist():
            settings = {factor: levels[places[factor][point]] for factor, levels in factors.items()}
            yield settings | read_former_settings(self._manifest, point)

    def _find_party_reading(self, settings: Mapping[str, Any]) -> PartyReading:
        """Return what the parameters read. With the user's code, the settings cannot be rebuilt."""
        if self.has_own_code or not issubclass(self._scenario_class, PartyScenario):
            return PartyReading()
        try:
            return PartyReading.of(self._scenario_class(**settings))
        except InputError:
            return PartyReading()

    def _build_parts(self, settings: Mapping[str, Any]) -> Iterator[Parameters]:
        """Yield the parts of a point that need no code of the user, and the parts in their parameters."""
        for name, field in self._scenario_class.model_fields.items():
            own_settings = {key: level for key, level in settings.items() if key.partition(".")[0] == name}
            try:
                level = self._scenario_class.merge_dotted_parameters(own_settings).get(name)
            except InputError:
                continue
            part = build_part(field, level)
            if isinstance(part, Parameters) and not has_own_code(part):
                yield part
                yield from (inner for _, inner in walk_named_parts(part))

    def _list_part_uses(self, part: Parameters, reading: PartyReading) -> list[TableUse]:
        """Return the uses of the stored inputs by a part; none if it cannot read them."""
        try:
            if self.has_own_code:
                reading = _guess_party_reading(part)
            uses = list(list_table_uses(part, reading))
        except InputError:
            return []
        if not uses:  # domains, power cases and prompts are no tables, so nothing in them counts as unread
            uses = [TableUse(path, "", ColumnUse()) for path in _list_own_paths(part)]
        uses = [replace(use, source=self._find_checksum(use.source)) for use in uses]
        return [use for use in uses if use.source in self.titles]

    def _find_checksum(self, source: str) -> str:
        """Return the recorded checksum of a file or of its copy. A digest stays as it is."""
        path = self._files.find_recorded_path(self._files.original_text(source))
        return self._files.checksums.get(path, source)

    def _describe_whole_input(self, source: str) -> TableUse:
        """Return all columns of an input that no built-in part reads. If there is code of the user, it gets them."""
        if source in self._networks:
            network = self._networks[source]
            section = "" if isinstance(network, Roster) else NODES
            return TableUse(source, section, describe_node_attributes(network), is_party_data=True)

        path = next(path for path, checksum in self._files.checksums.items() if checksum == source)
        file = self._files.intact(path)
        columns = [_WHOLE_FILE]
        if file is not None and file.suffix.lower() in SUFFIXES:
            with suppress(InputError):  # the table can lack a header
                columns = Spreadsheet.of(file).columns
                if is_workbook(file):
                    columns += [f"sheet {name}" for name in list_sheets_with_content(file)]
        return TableUse(source, "", ColumnUse(unread=tuple(columns)), is_party_data=True)


def _guess_party_reading(part: Parameters) -> PartyReading:
    """Return the column that usually has the names of the parties, if the part is their table."""
    if not isinstance(part, Table):
        return PartyReading()
    return PartyReading(columns=tuple(name_columns(part.roster, part)[:1]))


def _list_own_paths(part: Parameters) -> set[str]:
    """Return the paths of the files that a part reads itself, and not through the parts in its parameters."""
    inner_parts = [level_to_json(inner) for _, inner in walk_named_parts(part)]
    return collect_file_checksums(level_to_json(part)).keys() - collect_file_checksums(inner_parts).keys()


def _can_choose_columns(factor: str, levels: list[Any]) -> bool:
    are_numbers = all(isinstance(level, int | float) for level in levels)
    return not are_numbers or factor.rpartition(".")[2] in _CHOICES_BY_NUMBER
