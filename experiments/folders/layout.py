"""The layout of a sweep: the columns of its frames, and the settings that belong to each run number."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from operator import index as require_integer
from typing import Any, Final, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from ...core.columns import Column
from ...models.seeds import ListedSeed, Seed
from ..designs.design import Design
from ..designs.level_forms import level_to_label
from ..designs.parts import Needed, Part
from .manifest_keys import PlanDescription

__all__ = ["ARROW", "Growth", "Layout", "read_design"]

ARROW: Final = {
    "int64": pa.int64(),
    "Int64": pa.int64(),
    "float64": pa.float64(),
    "bool": pa.bool_(),
    "boolean": pa.bool_(),
    "str": pa.string(),
}
"""The type of the columns in the files for each dtype of a column."""


class Growth(NamedTuple):
    """The layout that a folder has now, and the numbers of those runs in it that belong to an earlier layout."""

    layout: Layout
    earlier_runs: NDArray[np.int64]


@dataclass(frozen=True)
class Layout:
    """The layout of a sweep's frames: their columns, and the settings that belong to each run number.

    Parameters
    ----------
    design
        The design of the sweep. Its levels are labels, as in the frames.
    replicates, seed
        The number of replicates, and the seed of the sweep.
    columns
        The columns of each frame, from `schema`.
    model
        The address of the model, in the form that `load_model` needs.
    part
        The runs that the folder will contain; None for the whole sweep.
    model_name
        The name of the model in the frames. The default is its address.
    names
        The texts of levels in the frames, if they differ from those of the design. They have no absolute paths.
    listed_seeds
        The seed of each replicate, if the user has listed them.
    growth
        Set if runs have been appended to the folder since this layout was read. They are left out of its frames.
    """

    design: Design
    replicates: int
    seed: int
    columns: Mapping[str, Mapping[str, Column]]
    model: str
    part: Part | Needed | None = None
    model_name: str = ""
    names: Mapping[Any, str] = field(default_factory=dict)
    listed_seeds: tuple[int, ...] = ()
    growth: Growth | None = field(default=None, compare=False)

    def shown(self, level: Any) -> Any:
        """Return a level as the frames show it."""
        return self.names.get(str(level), level) if self.names else level

    @property
    def described(self) -> dict[str, dict[str, list[str]]]:
        """The dtype, the unit and the meaning of each column, by frame, as the manifest stores them."""
        return {
            frame: {name: [column.dtype, column.unit, column.meaning] for name, column in columns.items()}
            for frame, columns in self.columns.items()
        }

    @property
    def total(self) -> int:
        """Number of runs in the whole sweep."""
        return len(self.design) * self.replicates

    @property
    def wanted(self) -> NDArray[np.bool_]:
        """Whether the folder will contain each run, (total,)."""
        if self.part is None:
            return np.ones(self.total, dtype=np.bool_)
        return self.part.runs(len(self.design), self.replicates)

    def build_seed(self, point: int, replicate: int) -> Seed:
        """Return the seed of the run with this point and replicate."""
        if self.listed_seeds:
            return ListedSeed(self.listed_seeds[replicate])
        return Seed(int(self.design.derive_point_seeds(point, self.seed)), replicate)

    def count_missing_runs(self, finished_runs: NDArray[np.int64]) -> int:
        """Return how many runs the folder still lacks, given the numbers of its finished runs."""
        is_missing = self.wanted
        is_missing[finished_runs] = False
        return int(is_missing.sum())

    def replace_levels(self, runs: pa.Table) -> pa.Table:
        """Return a table of runs in which the columns of the factors have the labels of this layout."""
        settings = self.settings_of(runs["run"].to_numpy())
        for factor in self.design.levels:
            if factor in runs.column_names:
                runs = runs.set_column(runs.column_names.index(factor), factor, settings[factor])
            else:  # a former default
                runs = runs.append_column(factor, settings[factor])
        return runs

    def settings_of(self, runs: NDArray[np.int64]) -> dict[str, Any]:
        """Return the columns that the numbers of the runs determine: run, factors, replicate and seed."""
        columns: dict[str, Any] = {"run": pa.array(runs)}
        # the number of a run is point * replicates + replicate
        points = runs // self.replicates
        replicate_numbers = runs % self.replicates
        for factor, level_indices in self.design.find_level_indices(points).items():
            columns[factor] = self._build_factor_column(factor, level_indices)

        if self.design.control:
            # The control of a run is the run with the same replicate at the point with which its point is compared.
            control_points = self.design.find_control_points(points)
            columns["control"] = pa.array(control_points * self.replicates + replicate_numbers)
        columns["replicate"] = pa.array(replicate_numbers)
        if self.listed_seeds:
            columns["seed"] = pa.array(np.array(self.listed_seeds, dtype=np.int64)[replicate_numbers])
            columns["origin_of_seed"] = pa.array(["list"] * len(runs), pa.string())
        else:
            columns["seed"] = pa.array(self.design.derive_point_seeds(points, self.seed))
        return columns

    def _build_factor_column(self, factor: str, level_indices: NDArray[Any]) -> pa.Array:
        """Return the labels of a factor's levels with these indices."""
        arrow_type = ARROW[self.columns["runs"][factor].dtype]
        # label only the levels in use, because a shard can have a few of a million levels
        used_indices, positions = np.unique(level_indices, return_inverse=True)
        levels = self.design.levels[factor]
        labels = [level_to_label(self.shown(levels[index])) for index in used_indices.tolist()]
        if arrow_type == pa.string():
            labels = [str(label) for label in labels]
        return pa.array(labels, arrow_type).take(pa.array(positions))


def read_design(plan: PlanDescription) -> Design:
    """Return the design that a manifest describes. Its levels are labels."""
    return Design(
        {factor: tuple(labels) for factor, labels in plan["factors"].items()},
        plan["side_by_side"],
        plan.get("where"),
        tuple(plan.get("control", ())),
        own_seeds=plan.get("seeds", "common") == "own",
        block=max(require_integer(plan.get("block", 1)), 1),
        labels_in_where=plan.get("labels_in_where", {}),
    )
