"""Compute blocks on the workers of a Dask cluster.

The user's process measures how long a run takes. It combines short blocks to tasks of about a second, and divides long
ones. It submits only a few tasks for each worker, so its memory does not depend on the number of runs. If a worker is
lost, Dask repeats its tasks on another one.
"""

from collections import deque
from collections.abc import Collection, Generator, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from logging import CRITICAL, getLogger
from pathlib import Path
from queue import Empty, SimpleQueue
from time import monotonic
from typing import Any

lazy from distributed import CancelledError, Client, Future, KilledWorker

from ...core.errors import InputError, optional
from ...core.files_in_use import retry_while_in_use
from ...core.named_objects import named_in
from ...models.files import digest
from ..plans.job import Job
from ..storage.packet import Outcome, Packet, RunStatus
from .block import Block
from .parcel import parcels
from .processes import packed, search_path, warn_of_differing
lazy from .cluster_task import DRAFTS, Order, StoredPacket, compute, difference, software

__all__ = ["ClusterError", "compute_on_cluster", "connect_to_cluster", "count_worker_slots"]

# A dataclass evaluates its hints, which would import these classes at once.
type _Client = Client
type _Future = Future
type _Order = Order

_LOG = getLogger(__name__)
_SECONDS = 1.0  # shortest duration of a task, if there are enough runs
_MOST = 100  # tasks that end in a second; with more threads, the tasks take longer
_LONGEST = 20.0  # longest duration of a block with several runs
_LARGE = 2**20  # size in bytes from which packets do not pass through the scheduler, if possible
_AHEAD = 2  # tasks for each thread of a worker, so that no worker waits for the user's process


class ClusterError(InputError, ConnectionError):
    """The scheduler of the cluster does not answer. Results that were written before can still be read."""


@contextmanager
def connect_to_cluster(cluster: Any) -> Iterator[Client]:
    """Connect to a cluster, and check the versions on its workers.

    `cluster` is the address of a Dask scheduler, a Client, or a cluster object such as a LocalCluster.

    Raises InputError if it is none of these, if the scheduler or a worker cannot import accord, if a worker has other
    versions than this process, or if Dask is not installed. Raises ClusterError if the scheduler does not answer.
    """
    with optional("distributed", "sweeps on a cluster need Dask", "cluster"):
        from distributed import Client
        from distributed.comm.addressing import get_address_host_port
    if isinstance(cluster, Client):
        if cluster.asynchronous:
            raise InputError("the Client is asynchronous", "create it without asynchronous=True")
        with _reaching(cluster):
            _check_versions(cluster)
        yield cluster
        return
    if isinstance(cluster, str):
        try:
            get_address_host_port(cluster, strict=True)
        except ValueError as error:
            raise InputError(
                f"{cluster!r} is not the address of a Dask scheduler ({error})",
                "write it as tcp://HOST:PORT, such as tcp://10.0.0.1:8786",
            ) from None
    elif not hasattr(cluster, "scheduler_address"):
        raise InputError(
            f"cluster={cluster!r:.80} must be the address of a Dask scheduler, such as 'tcp://10.0.0.1:8786', a Client "
            "or a cluster object, such as a LocalCluster"
        )
    with _reaching(cluster):
        client = Client(cluster, set_as_default=False)
    log = getLogger("distributed.client")
    level = log.level
    log.setLevel(CRITICAL)  # if the connection is lost, ClusterError reports it
    try:
        with _reaching(cluster):
            _check_versions(client)
        yield client
    finally:
        client.close()
        log.setLevel(level)


@contextmanager
def _reaching(cluster: Any) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise ClusterError(
            f"no Dask scheduler answers at {cluster} ({error}); check the address, or start one with: dask scheduler"
        ) from None


def count_worker_slots(client: Client) -> int:
    """Return the number of runs that the workers can compute at the same time, or a guess if there are no workers."""
    return sum(client.nthreads().values()) or 16


def compute_on_cluster(
    job: Job,
    blocks: Iterable[Block],
    *,
    client: Client,
    time_limit: float | None,
    manifest: Path,
    files: Mapping[str, str],
    levels: Collection[Any] = (),
) -> Generator[Packet]:
    """Yield the packet of each block when its task is finished. The order can vary.

    Failed runs, time limits, crashes and `levels` have the same effects as in `processes`. If a run ends the Dask
    worker itself, also when no other run is computed beside it, it is recorded as crashed.

    Workers that see the file `manifest` write large packets to its folder of results. Small packets, and those of other
    workers, pass through the scheduler. `files` has the SHA-256 checksum of each user's file that the runs read, by
    path.

    Raises InputError if a worker cannot load the model or read a file, or has other versions than this process. Raises
    ClusterError if the scheduler does not answer any more.
    """
    folder = manifest.absolute().parent
    named = named_in(levels, job.model)
    order = Order(
        job=packed(job, levels, named, _LARGE),
        path=tuple(search_path()),
        software=software(),
        current=str(Path.cwd()),
        files=dict(files),
        results=(str(folder / manifest.name), digest(manifest)),
        large=_LARGE,
    )
    tasks = _Tasks(client, order, iter(blocks), time_limit, named)
    for draft in folder.glob(DRAFTS):  # from a session that was killed
        retry_while_in_use(draft.unlink)
    warned = False
    try:
        for packet in tasks.packets():
            if isinstance(packet, Packet):
                if len(packet.payload) >= _LARGE and not warned:
                    _LOG.warning(
                        "some workers cannot write to %s; their results pass through the scheduler, which is slower",
                        folder,
                    )
                    warned = True
                yield packet
                continue
            draft = folder / packet.file
            try:
                yield replace(packet.rest, payload=draft.read_bytes())
            finally:
                retry_while_in_use(draft.unlink)
    finally:
        tasks.cancel()


@dataclass(eq=False)
class _Tasks:
    """The tasks that Dask has not finished yet, and the blocks that are in no task."""

    _client: _Client
    _order: _Order
    _blocks: Iterator[Block]
    _time_limit: float | None
    _named: Collection[int]
    _again: deque[Block] = field(default_factory=deque)
    _alone: deque[Block] = field(
        default_factory=deque
    )  # the single runs of tasks that were lost with a worker
    # A lost worker takes all its tasks with it. A run whose own task was lost is therefore tried again at the end,
    # when no other task runs.
    _suspects: deque[Block] = field(default_factory=deque)
    _suspected_runs: set[int] = field(default_factory=set)
    _pace: float = _SECONDS  # duration of a run, a guess until the first task is finished
    _tasks: dict[str, tuple[_Future, list[Block]]] = field(default_factory=dict)
    _ended: SimpleQueue[_Future] = field(default_factory=SimpleQueue)
    _differing: set[str] = field(default_factory=set)
    _slots: int = 0
    _counted: float = -1.0  # time of the last count of the slots

    @property
    def _seconds(self) -> float:
        """The duration of a task, if there are enough runs."""
        return max(_SECONDS, self._slots / _MOST)

    def packets(self) -> Iterator[Packet | StoredPacket]:
        """Yield packets until all blocks are finished."""
        self._submit_task([], priority=1)  # it reports what differs in a worker, without waiting for a run
        self._submit()
        while self._tasks:
            try:
                future = self._ended.get(timeout=1.0)
            except Empty:
                self._check_connection()
            else:
                yield from self._packets_of(future)
            self._submit()

    def cancel(self) -> None:
        """Stop all tasks."""
        if self._tasks and self._client.status == "running":
            self._client.cancel([future for future, _ in self._tasks.values()])
        self._tasks.clear()

    def _submit(self) -> None:
        """Submit tasks until each worker has enough of them."""
        self._count_slots()
        while len(self._tasks) < max(_AHEAD * self._slots, 1) and (blocks := self._group()):
            self._submit_task(blocks)
        if self._suspects and not self._tasks:
            self._submit_task([self._suspects.popleft()])

    def _submit_task(self, blocks: list[Block], priority: int = 0) -> None:
        sent = list(parcels(blocks, self._named))
        future = self._client.submit(
            compute, self._order, sent, self._time_limit, 2 * self._seconds, pure=False, priority=priority
        )
        self._tasks[future.key] = future, blocks
        future.add_done_callback(self._ended.put)

    def _group(self) -> list[Block]:
        """Return the blocks of the next task."""
        if self._alone:
            return [self._alone.popleft()]
        chosen: list[Block] = []
        seconds = 0.0
        while seconds < self._seconds:
            block = self._again.popleft() if self._again else next(self._blocks, None)
            if block is None:
                break
            most = max(int(_LONGEST / self._pace), 1)
            if len(block.runs) > most:
                self._again.appendleft(replace(block, runs=block.runs[most:], seeds=block.seeds[most:]))
                block = replace(block, runs=block.runs[:most], seeds=block.seeds[:most])
            chosen.append(block)
            seconds += self._pace * len(block.runs)
        return chosen

    def _packets_of(self, future: Future) -> Iterator[Packet | StoredPacket]:
        """Yield the packets of a finished task. Blocks without a packet become part of another task."""
        _, blocks = self._tasks.pop(future.key)
        try:
            packets, seconds, differing = future.result()
        except KilledWorker as error:
            yield from self._handle_lost_task(blocks, error.last_worker.address)
            return
        except ImportError as error:
            raise InputError(
                f"a Dask worker cannot use accord ({error})",
                "install accord in the environment of all workers",
            ) from None
        except CancelledError, OSError:
            if future.status == "error":  # the worker itself has raised the exception
                raise
            self._check_connection()  # otherwise, the connection to the scheduler was lost for a moment
            packets, seconds, differing = [], 0.0, set()
        warn_of_differing(differing - self._differing)
        self._differing |= differing
        yield from packets
        finished = {run for packet in packets for run in packet.runs}
        self._again.extend(block for block in blocks if block.runs[0] not in finished)
        if finished:
            self._pace = max(seconds / len(finished), 1e-6)

    def _handle_lost_task(self, blocks: list[Block], worker: str) -> Iterator[Packet]:
        """Queue the runs of a task that Dask has given up. Only a run that had no other beside it has crashed."""
        singles = [single for block in blocks for single in block.split()]
        if len(singles) != 1:
            self._alone.extend(singles)
            return

        (single,) = singles
        (run,) = single.runs
        if run not in self._suspected_runs:
            self._suspected_runs.add(run)
            self._suspects.append(single)
            return
        text = f"each Dask worker that computed it died, the last one at {worker}"
        yield Packet.of([Outcome(run, RunStatus.CRASHED, 0.0, single.record_count(), error=text)])

    def _check_connection(self) -> None:
        if self._client.status not in ("running", "connecting"):
            raise ClusterError(
                "the Dask scheduler does not answer any more; when it runs again, repeat the call to compute the "
                "missing runs"
            )

    def _count_slots(self) -> None:
        """Count the threads of all workers, at most once in a second. Workers can come and go."""
        if self._client.status == "running" and monotonic() > self._counted + 1:
            try:
                found = sum(self._client.nthreads().values())
            except OSError:  # the client now tries to connect again
                return
            if not found and (self._slots or self._counted < 0):
                _LOG.warning("the cluster has no workers now; the sweep continues when one arrives")
            self._slots, self._counted = found, monotonic()


def _check_versions(client: Client) -> None:
    """Raise InputError if the scheduler or a worker cannot import accord, or if a worker has other versions."""
    try:
        client.run_on_scheduler(software)  # it reads the tasks, but does not compute them
    except ImportError as error:
        raise InputError(
            f"the Dask scheduler cannot use accord ({type(error).__name__}: {error})",
            "install accord in its environment, and restart it",
        ) from None
    here = software()
    for worker, there in client.run(software, on_error="return").items():
        if isinstance(there, Exception):
            raise InputError(
                f"the Dask worker {worker} cannot use accord ({type(there).__name__}: {there})",
                "install accord in the environment of all workers, and restart them",
            )
        problem = difference(worker, there, here)
        if problem:
            raise InputError(problem)
