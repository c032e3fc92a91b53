"""Released functions that read and repair the shards of a results folder."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...experiments.folders.manifest import read_manifest_and_layout
from ...experiments.folders.shards import _read
from ...experiments.maintenance import rewriting
from ...experiments.maintenance.mending import _remove
from ...experiments.maintenance.verifying import Fault
from ...experiments.user_code.read_values import ReadValues
from ...models.catalogue.averaging import Averaging


def read_shard(path: Path) -> tuple[NDArray[np.int64], set[str]]:
    """Return the run numbers and the distinct statuses in a file of a shard."""
    table = _read(path)
    statuses = table.column("status").to_pylist() if "status" in table.column_names else []
    return table.column("run").to_numpy(), set(statuses)


def forget_runs(folder: Path, statuses: Collection[str]) -> None:
    """Remove the runs with the given statuses, so that they are repeated."""
    rewriting.forget_runs(folder, statuses, read_manifest_and_layout(folder)[1])


def faults(today: Callable[..., list[Fault]], folder: Path, record: Collection[str]) -> list[Fault]:
    """Return the faulty shards of a folder. `record` has the recorded details."""
    manifest, layout = read_manifest_and_layout(folder)
    found = today(folder, {**manifest, "plan": {**manifest["plan"], "record": record}}, layout)
    return [fault for fault in found if fault.number >= 0 and fault.file.endswith(".parquet")]


def remove(folder: Path, found: Iterable[Fault]) -> None:
    """Delete faulty shards. Their runs then count as missing."""
    if numbers := {fault.number for fault in found}:
        _remove(folder, numbers)


def user_code(roots: Iterable[Any], *, portable: bool = False) -> Any:
    """Return a fingerprint of the user's code that some classes need; None if they need no such code."""
    return ReadValues(Averaging, (), [*roots]).code["model"]  # the model adds no code of the user


def model_sources(origins: Sequence[Mapping[str, Any]]) -> list[str | None]:
    """Return each origin's fingerprint of the model's code."""
    key = "model_source" if all("model_source" in origin["code"] for origin in origins) else "model"
    return [origin["code"].get(key) for origin in origins]
