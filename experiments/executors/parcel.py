"""Parcels: blocks on their way to another process.

Only the process that runs the model unpacks the values.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, replace

from ...core.calls import identify_call
from ...core.errors import InputError
from ...core.pickling import Pickler
from ...models.seeds import Seed
from .family import Family
lazy from ...models.records import Record
lazy from .block import Block

__all__ = ["LEVEL_ADVICE", "Parcel", "parcels"]

# A dataclass evaluates its hints, which would import this class at once.
type _Record = Record

LEVEL_ADVICE = "use workers=1 without a time limit or a cluster, or let the model create this object"


@dataclass(frozen=True)
class Parcel:
    """A block whose values are pickled. They are None if they are the same as in the previous parcel to a process."""

    values: bytes | None
    runs: tuple[int, ...]
    seeds: tuple[Seed, ...]
    record: _Record | None = None
    """What is known of a run whose process dies."""
    call_id: str = field(default_factory=identify_call)
    """The call to which the runs belong. The process of a Dask worker can serve several calls."""
    family: Family | None = None

    def split(self) -> list[Parcel]:
        """Return one parcel for each run."""
        pairs = zip(self.runs, self.seeds, strict=True)
        return [replace(self, runs=(run,), seeds=(seed,), family=None) for run, seed in pairs]


def parcels(blocks: Iterable[Block], named: Collection[int] = ()) -> Iterator[Parcel]:
    """Pack blocks. Neighbouring parcels share their values, if those of the blocks are the same object.

    `named` has the ids of the objects in the levels that the code of the model can refer to.
    """
    last, values = None, b""
    for block in blocks:
        if block.values is not last:
            last = block.values
            try:
                values = Pickler(named).dumps(block.values)
            except Exception as error:
                raise InputError(
                    f"a level cannot be sent to worker processes ({error})", LEVEL_ADVICE
                ) from error
        yield Parcel(values, block.runs, block.seeds, block.record_count(), family=block.family)
