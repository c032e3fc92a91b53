"""The results of the larger sweep, in which the runs of the original sweep stand for the unchanged variants."""

from collections.abc import Collection
from pathlib import Path

import numpy as np
import pandas as pd
import pyarrow as pa
from numpy.typing import NDArray

from ...core.cautions import Caution
from ...core.errors import InputError
from ..result import Result
from ..storage.packet import is_hidden_column
from ..storage.revisions import has_other_revision
from .variants import MIN_REPLICATES

__all__ = ["JoinedResult", "open_joined_result"]


class JoinedResult(Result):
    """The added runs of a sweep, and those of its own runs that equal a variant, under the numbers of the variants."""

    _where_to_see_failures = "result.replay(run)"

    def __init__(self, original: Result, folder: Path) -> None:
        super().__init__(folder)
        self._original = original
        self._issued_cautions = original._issued_cautions

        variants = self.manifest["variants"]
        unchanged = np.array(variants["unchanged"], dtype=np.int64)
        points = np.array(variants["of"])[unchanged - len(original._layout.design)]
        self._numbers = pd.Series(self._list_runs(unchanged), index=self._list_runs(points))
        """The number of each unchanged run in the larger sweep, by its original number."""

    def _list_runs(self, points: NDArray[np.int64]) -> NDArray[np.int64]:
        return (points[:, np.newaxis] * self.replicates + np.arange(self.replicates)).ravel()

    def _read_stored_frame(
        self, frame: str, kept: NDArray[np.int64] | None = None, columns: Collection[str] | None = None
    ) -> tuple[pd.DataFrame, pd.DataFrame]:
        added = pd.concat(super()._read_stored_frame(frame, kept, columns), axis=1)
        numbers = self._numbers if kept is None else self._numbers[self._numbers.isin(kept)]
        own, own_hidden = self._original._read_stored_frame(frame, numbers.index.to_numpy(), columns)
        own["run"] = own["run"].map(numbers)
        added = added[~added["run"].isin(own["run"])]  # a sweep can have gained runs that the search had made
        if frame == "runs":
            own = self._replace_settings(own.drop(columns="control", errors="ignore"), added)

        own = pd.concat([own, own_hidden], axis=1)
        parts = [part for part in (added, own) if len(part)]  # an empty frame could change the dtypes
        joined = pd.concat(parts or [added]).sort_values("run", kind="stable", ignore_index=True)
        is_hidden = joined.columns.map(is_hidden_column).to_numpy(dtype=bool)
        return joined.loc[:, ~is_hidden].copy(), joined.loc[:, is_hidden]

    def _replace_settings(self, own: pd.DataFrame, added: pd.DataFrame) -> pd.DataFrame:
        """Return runs of the original sweep with the levels of their variants."""
        settings = pa.table(self._layout.settings_of(own["run"].to_numpy(dtype=np.int64))).to_pandas()
        return own.assign(**settings.astype(added.dtypes[settings.columns].to_dict()))

    def _read_run_cautions(self) -> dict[Caution, set[int]]:
        cautions = super()._read_run_cautions()
        for caution, runs in self._original._run_cautions.items():
            cautions.setdefault(caution, set()).update(self._numbers[self._numbers.index.isin(runs)])
        return cautions


def open_joined_result(original: Result, folder: Path, open_factors: Collection[str]) -> JoinedResult | None:
    """Return the runs that an earlier call has added; None if there are none, or if the sweep has grown since."""
    try:
        joined = JoinedResult(original, folder)
    except InputError, IndexError:  # the numbers of the unchanged points belong to a smaller sweep
        return None
    point_count = len(joined._layout.design) - len(joined.manifest["variants"]["of"])
    least = 1 if has_other_revision(original.manifest) else MIN_REPLICATES
    sizes = len(original._layout.design), max(original.replicates, least)
    if (point_count, joined.replicates) != sizes:
        return None

    placeholders = np.arange(point_count)
    # in an archive, each folder has its own copies of the user's files
    own = original.without_absolute_paths()._layout.settings_of(placeholders * original.replicates)
    theirs = joined.without_absolute_paths()._layout.settings_of(placeholders * joined.replicates)
    shared = [factor for factor in original.factors if factor not in open_factors]
    return joined if all(own[factor] == theirs.get(factor) for factor in shared) else None
