"""Tasks: what a Dask worker does for a sweep.

A Dask worker does not run models itself, and does not even import them. It passes the blocks of a task to a process of
its own. Time limits and crashes therefore affect only one run, as on a single machine. The process then waits for the
next task of the same model. If none comes within a minute, it ends.
"""

import pickle
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from threading import Lock, Timer
from time import perf_counter
from typing import Any
from uuid import uuid4

lazy from distributed import get_worker

from ...core.errors import InputError
from ...models.files import has_checksum
from ..storage.packet import Packet
from ..user_code.provenance import fingerprint_accord_code, read_package_versions
from .parcel import Parcel
from .processes import Pool, search_path

__all__ = ["DRAFTS", "Order", "StoredPacket", "compute", "difference", "software"]

DRAFTS = "packet-*.tmp"
"""The names of the files in which workers store large packets. The user's process moves them to the journal."""

_IDLE_SECONDS = 60.0  # seconds for which a process waits for the next task


@dataclass(frozen=True)
class Order:
    """The settings that all tasks of a sweep share.

    Parameters
    ----------
    job
        The job, as `packed` returns it.
    path
        The folders from which the user's process imports modules. A worker uses those that it can see.
    software
        The versions that a worker must have.
    current
        The current folder of the user's process. Paths of files can be relative to it.
    files
        The SHA-256 checksum of each user's file that the runs read, by path.
    results
        The path of the manifest in the folder of results, and its checksum. A worker that sees the same file can write
        to this folder.
    large
        Size in bytes from which a worker writes a packet to the folder of results, instead of returning it.
    """

    job: bytes
    path: tuple[str, ...]
    software: Mapping[str, str]
    current: str
    files: Mapping[str, str]
    results: tuple[str, str]
    large: int

    @property
    def program(self) -> tuple[Any, ...]:
        """Everything that a process needs to know. Sweeps with equal programs use the same processes."""
        return self.job, self.path, self.software, self.current, self.files


@dataclass(frozen=True)
class StoredPacket:
    """A packet without its payload, which is in a file in the folder of results."""

    rest: Packet
    file: str


def software() -> dict[str, str]:
    """Return the versions of everything that can change the results, on the machine that calls the function."""
    return {**read_package_versions(), "source code of accord": fingerprint_accord_code()[:8]}


def difference(worker: str, there: Mapping[str, str], here: Mapping[str, str]) -> str:
    """Return a text with the versions that a worker must change; empty if there are none.

    >>> difference("tcp://10.0.0.7:40331", {"numpy": "2.4.6"}, {"numpy": "2.5.0"})
    'the Dask worker tcp://10.0.0.7:40331 has other versions than this process (numpy 2.4.6, not 2.5.0); install ...'
    """
    differing = [
        f"{name} {there.get(name)}, not {version}"
        for name, version in here.items()
        if there.get(name) != version
    ]
    if not differing:
        return ""
    return (
        f"the Dask worker {worker} has other versions than this process ({'; '.join(differing)}); install the same "
        "versions on all machines, and restart the workers"
    )


def compute(
    order: Order, blocks: Sequence[Parcel], time_limit: float | None, patience: float
) -> tuple[list[Packet | StoredPacket], float, set[str]]:
    """Compute blocks, and start no further block when the time is over. A Dask worker calls this function.

    The blocks are packed. A run is killed after `time_limit` seconds, and no block starts after `patience` seconds. The
    result has the packets of the computed blocks, the seconds that they took, and the names of the user's
    values that differ here.

    Raises InputError if this worker has other versions than the user's process, cannot load the model, or cannot read a
    user's file.
    """
    pool = _take_pool(order)
    start = perf_counter()
    try:
        pool.prepare()
        computed = _compute_until_time_is_over(pool, blocks, time_limit, patience)
        packets = [stored(packet, order) for packet in computed]
    except _Cancelled:
        pool.close()
        return [], 0.0, set()
    except BaseException:
        pool.close()
        raise
    _keep_idle_pool(pool)
    # `pool.differing` names the variables of the user's modules that the process could not make equal to the user's
    return packets, perf_counter() - start, pool.differing


def stored(packet: Packet, order: Order) -> Packet | StoredPacket:
    """Write a large packet to the folder of results, if this machine sees this folder. Otherwise, return the packet."""
    if len(packet.payload) < order.large:
        return packet
    manifest_path, checksum = order.results
    sees_results_folder = has_checksum(manifest_path, checksum)
    if not sees_results_folder:
        return packet

    file = Path(manifest_path).with_name(DRAFTS.replace("*", uuid4().hex))
    try:
        file.write_bytes(packet.payload)
    except OSError:  # the folder is read-only on this machine, or the disk is full
        with suppress(OSError):
            file.unlink()
        return packet
    return StoredPacket(replace(packet, payload=b""), file.name)


def _compute_until_time_is_over(
    pool: Pool, blocks: Sequence[Parcel], time_limit: float | None, patience: float
) -> Iterator[Packet]:
    start = perf_counter()
    for block in blocks:
        yield from pool.packets([block], time_limit)  # a pool would take a whole family at once
        if perf_counter() - start > patience:
            return


class _Cancelled(Exception):  # noqa: N818
    """The user's process has ended or does not need the task any more."""


class _Pool(Pool):
    """A pool with one process, which stops when Dask cancels the task."""

    def __init__(self, order: Order) -> None:
        local_path = search_path()
        path = [*local_path, *(folder for folder in order.path if folder not in local_path)]
        working_folder = order.current if Path(order.current).is_dir() else None
        first_message = pickle.dumps(path) + order.job  # the process reads these pickles one after the other
        super().__init__(hello=first_message, size=1, folder=working_folder)
        self.program = order.program
        self.closing_timer: Timer | None = None  # closes the pool if no further task comes

    def wait(self) -> Any:
        """Return the next message of the process, or None after a short wait. Raises `_Cancelled` to end the task."""
        worker = get_worker()
        task = worker.state.tasks.get(worker.get_current_task())
        if task is None or task.state == "cancelled":
            raise _Cancelled
        return super().wait()


_idle_pools_lock = Lock()  # a Dask worker computes its tasks in several threads
_idle_pools: list[_Pool] = []


def _take_pool(order: Order) -> _Pool:
    """Return a pool that an earlier task has left, or a new one if this worker has the right versions and files."""
    with _idle_pools_lock:
        for pool in _idle_pools:
            if pool.program == order.program and pool.closing_timer is not None:
                _idle_pools.remove(pool)
                pool.closing_timer.cancel()
                return pool

    worker = get_worker().address
    # The user reads these messages, so "here" is the user's process, and "there" is this worker.
    problem = difference(worker, there=software(), here=order.software)
    if problem:
        raise InputError(problem)
    for path, checksum in order.files.items():
        full_path = Path(order.current) / Path(path).expanduser()
        if not has_checksum(str(full_path), checksum):
            raise InputError(
                f"the Dask worker {worker} has no file {path} with the same content as here",
                "move the file to a folder that all machines share",
            )
    return _Pool(order)


def _keep_idle_pool(pool: _Pool) -> None:
    """Keep a pool for the next task, and close it if none comes in time."""
    pool.closing_timer = Timer(_IDLE_SECONDS, _close_idle_pool, (pool,))
    pool.closing_timer.daemon = True
    with _idle_pools_lock:
        _idle_pools.append(pool)
    pool.closing_timer.start()


def _close_idle_pool(pool: _Pool) -> None:
    with _idle_pools_lock, suppress(ValueError):  # `remove` raises it if a task has taken the pool meanwhile
        _idle_pools.remove(pool)
        pool.close()
