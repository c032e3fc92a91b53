"""The frames of a results folder. Each is read when it is first used, and then stays in memory.

A selection of runs refers to the object from which it was made. It takes its rows from the frames that this object has
in memory, and otherwise reads only its own rows from the folder.
"""

import json
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from copy import copy
from functools import cached_property
from pathlib import Path
from typing import Self

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...core.cautions import Caution
from ...core.columns import Column
from ...core.errors import InputError
from ...core.frame_copies import ReturnsFrameCopies
from ...core.frame_types import AnySeries
from ...models.agreement import AgreementModel
from ...models.deals.base import DealingScenario
from ...models.deals.party_gains import GAINS_COLUMN
from ...models.records import CALLS_COLUMN, COUNTERS_COLUMN, EVENTS_COLUMN, SOURCES_COLUMN, Detail
from ...models.shares import SHARE
from ..folders.file_names import FRAMES
from ..folders.layout import Layout
from ..frames.bounds import declare_shares
from ..frames.column_owners import note_inherited_columns
from ..frames.counters import fill_in_zero_counts
from ..frames.gain_changes import add_gain_changes, describe_changes, find_baselines, has_gain_changes
from ..frames.honest_means import append_honest_means, list_stored_names
from ..frames.mesa_tables import unpack_tables
from ..frames.populations import Populations
from ..frames.truth_values import convert_truth_columns
from ..frames.unanswered import has_llm_negotiation_columns
from ..maintenance.verifying import report_lost_runs, report_stray_shard_files
from ..recording.stored_cautions import read_run_cautions
from ..storage.packet import is_hidden_column
from ..storage.shards import find_undeclared_columns, read_frame, read_run_numbers_and_statuses
from ..user_code.loading import find_known_model
from .completing import complete_runs_frame, needs_legacy_witnesses_column
from .open_folder import OpenFolder, PickledState

__all__ = ["StoredFrames"]

# `del` copies no values, unlike `drop`, but each use takes longer the more columns a frame has
_MAX_DELETED_COLUMNS = 20


class StoredFrames(OpenFolder, ReturnsFrameCopies):
    """An open folder that reads the frames of all its runs, or of a selection."""

    _baselines: NDArray[np.int64] = np.zeros((0, 2), dtype=np.int64)
    """The number of each run that has a baseline, and the number of this baseline. Reading the runs sets it."""
    _populations: Populations | None = None
    _call_logs: AnySeries | None = None
    """The settings of `spread` and `bargain`, by the number of each run that has any. Reading the runs sets them."""
    _has_events_column = False
    """Whether a run has collected data in an event. Reading the runs sets it."""
    _end_times: AnySeries | None = None
    """The time at which each such run has ended, by its number."""
    _sources: Collection[str] = ()
    """The distinct texts in which runs have recorded their sources of data. Reading the runs sets them."""

    def __init__(self, folder: Path | str) -> None:
        super().__init__(folder)
        # The result from which the runs in `_kept` were selected. It can be a selection itself: see `_find_whole`.
        self._whole: Self | None = None
        self._kept = np.zeros(0, dtype=np.int64)

    def __setstate__(self, state: PickledState) -> None:
        super().__setstate__(state)
        # temporary files are now in a new folder
        if self.is_temporary and "results_folder" in vars(self).get("runs", ()):
            self.runs = self.runs.assign(results_folder=str(self.folder))
        self._follow_model()

    def _follow_model(self, model: type[AgreementModel] | None = None) -> None:
        if self._whole is not None:
            self._whole._follow_model(model)
        super()._follow_model(model)

    def _adopt_layout(self, layout: Layout) -> None:
        """Also change the frame of runs in memory. It cannot be read again if the folder of a pickle has gone."""
        old_levels = self._layout.design.levels
        super()._adopt_layout(layout)
        if "columns" in vars(self):
            self.columns = {**self.columns, "runs": {**layout.columns["runs"], **self.columns["runs"]}}
        if "runs" not in vars(self):
            return

        runs = self.runs
        for factor, labels in layout.design.levels.items():
            if factor not in runs:
                runs.insert([*runs].index("replicate"), factor, labels[0])
            elif labels != old_levels.get(factor, labels):
                runs[factor] = runs[factor].replace(dict(zip(old_levels[factor], labels, strict=True)))
        if "results_folder" in layout.columns["runs"]:
            runs["results_folder"] = str(self.folder.absolute())
        self.runs = runs

    def only(self, runs: Iterable[int]) -> Self:
        """Return a result that has only some of the runs. The runs keep their numbers.

        Its steps and parties are read without those of the other runs, which saves memory if a sweep is large.

        >>> from accord import sweep
        >>> result = sweep("averaging", {"network": "petersen", "traitors": [0, 1]}, replicates=3)
        >>> result.only(result.runs.query("traitors == 1")["run"])
        <Result of averaging: 3 of 6 runs (3 ok) in ...>
        """
        part = copy(self)
        for frame in (*FRAMES, "answers", "counts"):
            part.__dict__.pop(frame, None)
        part._whole = self
        part._kept = np.fromiter(runs, dtype=np.int64)
        return part

    @cached_property
    def runs(self) -> pd.DataFrame:
        """The frame of runs, sorted by run."""
        if self._whole is not None:
            runs = self._read_frame("runs")
        else:
            runs, hidden = self._read_stored_frame("runs")
            runs = complete_runs_frame(runs, self.manifest, self._layout)
            runs = append_honest_means(self._append_gain_changes(runs, hidden), hidden)
            self._note_populations(runs, hidden)
            self._note_call_logs(runs, hidden)
            self._note_collections(runs, hidden)
            report_stray_shard_files(self.folder)
            report_lost_runs(self.folder, self.manifest, len(runs))
            if not self.is_temporary:  # summaries need these too, and a later sweep can renumber the runs
                _ = self.counts, self._run_cautions
        if ":" in self._layout.model:  # a user's model, which this process may never import
            declare_shares(runs, self._layout.columns["runs"])
            if find_known_model(self._layout.model) is None:
                note_inherited_columns(runs, self._layout.columns["runs"])
        return runs

    def _append_gain_changes(self, runs: pd.DataFrame, hidden: pd.DataFrame) -> pd.DataFrame:
        """Return all runs of the folder with the changes of their gains, and note their baselines."""
        if GAINS_COLUMN in hidden:
            texts = [text if isinstance(text, str) else None for text in hidden[GAINS_COLUMN].tolist()]
        elif has_gain_changes(self._layout.model, self._layout.columns["runs"]):
            texts = [None] * len(runs)
        else:
            return runs

        baselines = find_baselines(runs, texts, self._list_independent_factors(), self._layout.model)
        numbers = runs["run"].to_numpy()
        self._baselines = np.column_stack([numbers, numbers[baselines]])[baselines >= 0]
        return add_gain_changes(runs, texts, baselines)

    def _list_independent_factors(self) -> list[str]:
        """Return the factors, but without accord's `traitor_share` if it only repeats the factor `traitors`."""
        factors = [*self._layout.design.levels]
        if {"traitors", SHARE} <= {*factors}:
            meaning = self._layout.columns["runs"][SHARE].meaning
            if meaning == DealingScenario.model_fields[SHARE].description:
                factors.remove(SHARE)
        return factors

    def _find_baseline_runs(self) -> dict[int, int]:
        """Return the number of each run's baseline, if it has one. A selection need not contain these runs."""
        numbers = self.runs["run"]
        whole = self._find_whole()
        has_run = np.isin(whole._baselines[:, 0], numbers)
        return dict(whole._baselines[has_run].tolist())

    def _note_populations(self, runs: pd.DataFrame, hidden: pd.DataFrame) -> None:
        if "honest_gain" in runs and "traitor_nodes" in runs:
            self._populations = Populations(runs["run"].to_numpy(), hidden, self._layout.replicates)

    def _find_populations(self) -> Populations | None:
        """Return the populations of all runs of the folder; None if the model has no gains."""
        _ = self.runs  # reading the runs notes them
        return self._find_whole()._populations

    def _note_call_logs(self, runs: pd.DataFrame, hidden: pd.DataFrame) -> None:
        if CALLS_COLUMN in hidden:  # many runs share one text
            self._call_logs = (
                hidden[CALLS_COLUMN].set_axis(runs["run"].to_numpy()).dropna().astype("category")
            )

    def _list_call_logs(self) -> list[str]:
        """Return the distinct texts in which these runs have recorded the settings of `spread` and `bargain`."""
        runs = self.runs  # reading the runs notes them
        logs = self._find_whole()._call_logs
        return [] if logs is None else [*logs[logs.index.isin(runs["run"])].unique()]

    def _note_collections(self, runs: pd.DataFrame, hidden: pd.DataFrame) -> None:
        self._has_events_column = EVENTS_COLUMN in hidden
        if self._has_events_column:
            self._end_times = hidden[EVENTS_COLUMN].set_axis(runs["run"].to_numpy()).astype(float)
        if SOURCES_COLUMN in hidden:
            self._sources = [*hidden[SOURCES_COLUMN].dropna().unique()]

    def _find_end_times(self) -> AnySeries | None:
        """Return the time at which each run with data from events has ended; None without such runs."""
        _ = self.runs  # reading the runs notes them
        return self._find_whole()._end_times

    def _list_sources(self) -> list[list[str]]:
        """Return the model reporters of each source of a Mesa model's data; nothing if it has only one source."""
        _ = self.runs  # reading the runs notes them
        return [reporters for text in self._find_whole()._sources for reporters in json.loads(text)]

    def _has_collected_in_events(self) -> bool:
        """Return whether a run of the folder has collected data in an event of its Mesa model."""
        _ = self.runs  # reading the runs notes this
        return self._find_whole()._has_events_column

    def _find_whole(self) -> Self:
        """Return the result with all runs of the folder."""
        return self if self._whole is None else self._whole._find_whole()

    @property
    def _has_witnesses_alias(self) -> bool:
        """Whether `runs` repeats `affected` under its released name, which no factor or result needs."""
        return needs_legacy_witnesses_column(self._layout)

    @cached_property
    def steps(self) -> pd.DataFrame:
        """The frame of steps, sorted by run and step."""
        return self._read_detail_frame("steps", {Detail.STEPS})

    def steps_with(self, columns: Collection[str]) -> pd.DataFrame:
        """Return the frame of steps with only `run`, `step`, and those of the given columns that it has.

        The other columns are not read, which saves time and memory if a sweep is large.

        >>> from accord import sweep
        >>> sweep("averaging", {"network": "petersen"}).steps_with(["mean"]).columns.tolist()
        ['run', 'step', 'mean']
        """
        return self._read_detail_frame("steps", {Detail.STEPS}, {"run", "step", *columns})

    @cached_property
    def parties(self) -> pd.DataFrame:
        """The frame of parties, sorted by run, step and party."""
        return self._read_detail_frame("parties", {Detail.PARTIES, Detail.TRAJECTORIES})

    @cached_property
    def operations(self) -> pd.DataFrame:
        """The frame of clients' commands, sorted by run."""
        return self._read_detail_frame("operations", {Detail.OPERATIONS})

    @cached_property
    def leaders(self) -> pd.DataFrame:
        """The frame of new leaders, sorted by run and time."""
        return self._read_detail_frame("leaders", {Detail.LEADERS})

    @cached_property
    def evidence(self) -> pd.DataFrame:
        """The frame of convicted parties, sorted by run and party."""
        return self._read_detail_frame("evidence", {Detail.EVIDENCE})

    @cached_property
    def deals(self) -> pd.DataFrame:
        """The frame of deals, sorted by run and order."""
        return self._read_detail_frame("deals", {Detail.DEALS})

    @cached_property
    def offers(self) -> pd.DataFrame:
        """The frame of offers and answers with their texts, or of bids and asks, sorted by run, session and time."""
        return self._read_detail_frame("offers", {Detail.OFFERS})

    @cached_property
    def accusations(self) -> pd.DataFrame:
        """The frame of a market's accusations, sorted by run and period."""
        return self._read_detail_frame("accusations", {Detail.ACCUSATIONS})

    @cached_property
    def tables(self) -> dict[str, pd.DataFrame]:
        """The tables of a Mesa model's DataCollector, by name. Each has the rows of all runs, and the column `run`."""
        return unpack_tables(self._read_detail_frame("tables", {Detail.TABLES}))

    @property
    def failed(self) -> pd.DataFrame:
        """The rows of runs that failed, crashed, got no valid answer, or were killed at the time limit."""
        return self.runs[self.runs["status"] != "ok"]

    @cached_property
    def counts(self) -> dict[str, int]:
        """The number of runs by status. The number of runs that are not finished has the key "missing"."""
        if self._whole is None:
            runs, statuses = read_run_numbers_and_statuses(self._require_folder(), self._layout)
            missing = self._layout.count_missing_runs(runs)
            if has_llm_negotiation_columns(self._layout.columns["runs"]):
                statuses = self._read_frame("runs")["status"].tolist()
        else:
            statuses = self.runs["status"].tolist()
            missing = 0

        found = Counter(statuses)
        counts = {status: found[status] for status in sorted(found, key=_rank_status)}
        if missing:
            counts["missing"] = missing
        return counts

    @cached_property
    def columns(self) -> Mapping[str, Mapping[str, Column]]:
        """The dtype, unit and meaning of each column, by frame.

        Mesa models declare no columns for their reporters. The meaning of such a column is its name.
        """
        others = find_undeclared_columns(self._require_folder(reads_runs=False), self._layout)
        columns = {frame: {**named, **others.get(frame, {})} for frame, named in self._layout.columns.items()}
        if "traitor_gain" in columns["runs"]:  # only the runs show which classes and roles have changes
            columns["runs"] |= describe_changes(self.runs)
        return columns

    @cached_property
    def _run_cautions(self) -> dict[Caution, set[int]]:
        """The cautions that arose during the runs of the whole folder, each with the numbers of its runs."""
        if self._whole is not None:
            return self._whole._run_cautions
        return self._read_run_cautions()

    def _read_run_cautions(self) -> dict[Caution, set[int]]:
        return read_run_cautions(self._require_folder(), self._layout)

    def _read_detail_frame(
        self, frame: str, details: set[Detail], columns: Collection[str] | None = None
    ) -> pd.DataFrame:
        if not details & set(self.manifest["plan"]["record"]):
            raise InputError(
                f"{frame} were not recorded", f"repeat the sweep with record=({min(details).value!r},)"
            )
        return self._read_frame(frame, columns=columns)

    def _read_frame(
        self, frame: str, kept: NDArray[np.int64] | None = None, columns: Collection[str] | None = None
    ) -> pd.DataFrame:
        """Return a frame with all runs, or with those in `kept`. It is read from the folder if it is not in memory."""
        if self._whole is None:
            return append_honest_means(*self._read_stored_frame(frame, kept, columns))

        kept = self._kept if kept is None else np.intersect1d(kept, self._kept)
        # the attribute `tables` does not have the form in which the tables are stored
        if frame == "tables" or (frame != "runs" and frame not in vars(self._whole)):
            return self._whole._read_frame(frame, kept, columns)

        # the selection below is a new frame, so a long frame in memory needs no copy
        whole: pd.DataFrame = self._whole.runs if frame == "runs" else vars(self._whole)[frame]
        if columns is not None:
            whole = whole[[name for name in whole.columns if name in columns]]
        return whole[whole["run"].isin(kept)].reset_index(drop=True)

    def _read_stored_frame(
        self, frame: str, kept: NDArray[np.int64] | None = None, columns: Collection[str] | None = None
    ) -> tuple[pd.DataFrame, pd.DataFrame]:
        """Read a frame from the folder. Return its visible columns and its hidden columns."""
        names = None if columns is None else [*list_stored_names(columns), COUNTERS_COLUMN]
        stored = read_frame(self._require_folder(), frame, self._layout, kept, names, keeps_hidden=True)
        hidden_names = [name for name in stored.columns if is_hidden_column(name)]
        hidden = stored[hidden_names]
        fill_in_zero_counts(stored, hidden)
        if len(hidden_names) > _MAX_DELETED_COLUMNS:
            return convert_truth_columns(stored.drop(columns=hidden_names)), hidden
        for name in hidden_names:
            del stored[name]
        return convert_truth_columns(stored), hidden


def _rank_status(status: str) -> tuple[bool, str]:
    return status != "ok", status
