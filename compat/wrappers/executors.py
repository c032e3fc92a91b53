"""Released forms of the parcels and packets that processes exchange."""

import pickle
from collections.abc import Callable, Mapping
from typing import Any

from ...experiments.executors.block import Block, Job
from ...experiments.executors.packet import Unpacked, _columns
from ...experiments.executors.parcel import Parcel


class Unpacker:
    """Unpacks the parcels to one process, in the order in which they arrive."""

    def __init__(self, job: Job) -> None:
        self._values = b""

    def block(self, parcel: Parcel) -> Block:
        """Return the block in a parcel. All its objects are new."""
        if parcel.values is not None:
            self._values = parcel.values
        return Block(pickle.loads(self._values), parcel.runs, parcel.seeds)


def init_unpacked(
    today: Callable[..., None],
    self: Unpacked,
    rows: list[dict[str, Any]],
    series: Mapping[str, Any] | None = None,
) -> None:
    """Initialise the content of a packet from one mapping for each run."""
    runs = [{name: value for name, value in row.items() if name != "outcome"} for row in rows]
    today(self, _columns(runs), _columns([row["outcome"] for row in rows]), series or {})


def _rows(self: Unpacked) -> list[dict[str, Any]]:
    """Return one mapping for each run. The outcome of a run that did not finish is empty."""
    found = []
    for place, status in enumerate(self.runs.get("status", ())):
        outcome = {name: values[place] for name, values in self.outcomes.items()} if status == "ok" else {}
        found.append({**{name: values[place] for name, values in self.runs.items()}, "outcome": outcome})
    return found


rows = property(_rows)
