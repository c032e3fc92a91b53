"""Sweeps on a Dask cluster: a scheduler and two workers, each in a process of its own on this machine."""

import json
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import dask
import mesa
import numpy as np
import psutil
import pytest
from accord.core.errors import InputError, SettingWarning
from accord.experiments import Result, sweep
from accord.experiments.executors import cluster, cluster_task
from accord.experiments.executors.cluster import ClusterError, compute_on_cluster, connect_to_cluster
from accord.experiments.executors.scheduling import split_into_blocks
from accord.experiments.plans.plan import Plan
from accord.experiments.storage.packet import Packet, unpack
from accord.models.files import digest
from distributed import KilledWorker, LocalCluster

from ...waiting import PATIENCE, wait_until, with_enough_time

LAUNCHER = """
import os, signal, sys
from accord.experiments.executors import cluster_task
from distributed.cli import dask_scheduler, dask_worker

signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # processes that were killed disappear at once
for line in sys.stdin:
    kind, *words = line.split()
    process = os.fork()
    if not process:
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        {"scheduler": dask_scheduler, "worker": dask_worker}[kind].main(words)
    print(process, flush=True)
"""


class Machines:
    """A scheduler and its workers, which listen on localhost only. They are forks, because imports take seconds."""

    def __init__(self, folder: Path) -> None:
        # this socket never listens, but as long as it exists, no other program gets the port
        self._reserved = socket.socket()
        self._reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self._reserved.bind(("127.0.0.1", 0))
        self._port = self._reserved.getsockname()[1]
        self.address = f"tcp://127.0.0.1:{self._port}"
        self.processes: list[psutil.Process] = []
        with (folder / "output.txt").open("wb") as output:
            self._launcher = subprocess.Popen(
                [sys.executable, "-c", LAUNCHER],
                cwd=folder,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=output,
                text=True,
            )

    def start(self, workers: int) -> None:
        """Start a scheduler and workers, after the end of all earlier ones."""
        self.stop()
        self.processes = [self._start(f"scheduler --port {self._port}")]
        for _ in range(workers):
            self.processes.append(self._start(f"worker {self.address} --nthreads 1 --no-nanny"))
        with connect_to_cluster(self.address) as client:
            client.wait_for_workers(workers, timeout=PATIENCE)

    def stop(self) -> None:
        for process in self.processes:
            with suppress(psutil.NoSuchProcess):
                process.kill()
                process.wait()

    def close(self) -> None:
        self.stop()
        self._launcher.communicate()
        self._reserved.close()

    def _start(self, command: str) -> psutil.Process:
        local = "--host 127.0.0.1 --dashboard-address 127.0.0.1:0 --no-dashboard"
        print(command, local, file=self._launcher.stdin, flush=True)
        return psutil.Process(int(self._launcher.stdout.readline()))


@pytest.fixture(scope="module")
def machines(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Machines]:
    with closing(Machines(tmp_path_factory.mktemp("cluster"))) as found:
        found.start(workers=2)
        yield found


def same(one: Result, other: Result) -> bool:
    """Return whether all frames are equal, except for the durations and pauses of the runs."""
    runs = [each.runs.drop(columns=["seconds", "pause"]) for each in (one, other)]
    return runs[0].equals(runs[1]) and one.steps.equals(other.steps)


@pytest.mark.heavy
def test_a_sweep_survives_a_worker_and_continues_after_the_scheduler(
    machines: Machines, walks: Any, tmp_path: Path
) -> None:
    design = {"trouble": ["none", "raise"], "drift": np.arange(10) / 10, "pause": 0.1}
    journal = tmp_path / "out" / "journal-00000"

    def destroy() -> None:
        scheduler, worker, *_ = machines.processes
        for victim in (worker, scheduler):
            before = journal.stat().st_size if journal.exists() else 0
            while not journal.exists() or journal.stat().st_size == before:
                time.sleep(0.02)
            victim.kill()

    thread = threading.Thread(target=destroy, daemon=True)
    thread.start()
    with (
        dask.config.set({"distributed.comm.timeouts.connect": "2s"}),
        pytest.raises(ClusterError, match="scheduler does not answer any more; when it runs again, repeat"),
    ):
        sweep(walks, design, replicates=4, out=tmp_path / "out", cluster=machines.address)
    thread.join()
    found = len(Result.open(tmp_path / "out").runs)
    assert 0 < found < 80
    machines.start(workers=1)
    result = sweep(walks, design, replicates=4, out=tmp_path / "out", cluster=machines.address)
    assert [each["found"] for each in result.manifest["sessions"]] == [0, found]
    assert same(result, sweep(walks, {**design, "pause": 0.0}, replicates=4))
    assert result.counts == {"ok": 70, "failed": 10}


@pytest.mark.heavy
def test_a_time_limit_affects_one_run(machines: Machines, walks: Any) -> None:
    design = {"trouble": ["none", "hang"], "unlucky": 0}

    def check(seconds: float) -> None:
        result = sweep(walks, design, cluster=machines.address, time_limit=seconds)
        assert result.runs["status"].tolist() == ["ok", "timeout"]
        assert result.runs["error"][1] == f"killed at the time limit of {seconds:g} s"

    with_enough_time(check)


@pytest.mark.heavy
def test_the_warning_about_differing_values_waits_for_no_run(
    machines: Machines, monkeypatch: pytest.MonkeyPatch
) -> None:
    source = (
        "import os, time\nclass Slow(Model):\n def step(self): time.sleep(int(os.getenv('PAUSE', '600')))"
    )
    exec(source, names := {"__name__": "__main__", "Model": mesa.Model})
    monkeypatch.setenv("PAUSE", "0")
    with pytest.raises(SettingWarning, match="in the environment variable PAUSE"):  # warnings are errors
        sweep(names["Slow"], max_steps=1, replicates=1, cluster=machines.address)


@pytest.mark.heavy
def test_a_stopped_sweep_leaves_no_process(
    walks: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(cluster, "_LARGE", 0)
    Path("mine.csv").write_text("a file that the runs read")
    Path("packet-old.tmp").write_text("from a killed session")
    others = set(psutil.Process().children())
    local = {
        "host": "127.0.0.1",
        "dashboard_address": "127.0.0.1:0",
        "worker_dashboard_address": "127.0.0.1:0",
    }
    with (
        LocalCluster(n_workers=1, threads_per_worker=1, processes=False, protocol="tcp", **local) as machine,
        connect_to_cluster(machine) as client,
    ):
        files = {"mine.csv": digest(Path("mine.csv"))}
        packets = start(walks, {"trouble": ["none", "hang"], "unlucky": 0}, client, tmp_path, files)
        packet = next(packets)
        # the worker has written the packet to the folder of results
        (draft,) = tmp_path.glob("packet-*")
        assert draft.read_bytes() == packet.payload
        assert unpack(packet.payload).runs["status"] == ["ok"]
        assert set(psutil.Process().children()) - others
        packets.close()
        assert not draft.exists()
        wait_until(lambda: not set(psutil.Process().children()) - others)


def start(
    model: Any,
    design: dict[str, Any],
    client: Any,
    folder: Path,
    files: dict[str, str] | None = None,
    replicates: int = 1,
) -> Any:
    """Return the generator of packets of a small sweep."""
    plan = Plan.of(model, design, replicates, 0, ("steps",))
    (folder / "manifest.json").write_text("{}")
    return compute_on_cluster(
        plan.job,
        split_into_blocks(plan, np.zeros(plan.layout.total, dtype=bool), 1),
        client=client,
        time_limit=None,
        manifest=folder / "manifest.json",
        files=files or {},
    )


def test_workers_with_other_versions_are_refused(
    machines: Machines, walks: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    message = r"Dask worker tcp://127.* has other versions .*\(numpy .*, not 1\.0\); install"
    with connect_to_cluster(machines.address) as client:
        here = {**cluster_task.read_package_versions(), "numpy": "1.0"}
        monkeypatch.setattr(cluster_task, "read_package_versions", lambda: here)
        with pytest.raises(InputError, match=message):
            sweep(walks, {}, cluster=client, out=tmp_path / "out")
        assert not (tmp_path / "out").exists()
        # a worker that arrives during the sweep is refused by its first task
        with pytest.raises(InputError, match=message):
            list(start(walks, {}, client, tmp_path))


SCHEDULER = """
import sys

class WithoutAccord:
    def find_spec(self, name, path, target=None):
        if name == "accord":
            raise ModuleNotFoundError("No module named 'accord'", name=name)

sys.meta_path.insert(0, WithoutAccord())
from distributed.cli.dask_scheduler import main
main(sys.argv[1:])
"""


@pytest.mark.heavy
def test_a_scheduler_without_accord_is_reported(walks: Any, tmp_path: Path) -> None:
    local = "--host 127.0.0.1 --port 0 --dashboard-address 127.0.0.1:0 --no-dashboard --scheduler-file"
    file = tmp_path / "scheduler.json"
    scheduler = subprocess.Popen(
        [sys.executable, "-c", SCHEDULER, *local.split(), file], stderr=subprocess.DEVNULL
    )
    try:
        while not file.exists() or not file.read_text().endswith("}"):
            assert scheduler.poll() is None
            time.sleep(0.05)
        with pytest.raises(
            InputError, match=r"^the Dask scheduler cannot use accord \(.*; install accord in its"
        ):
            sweep(walks, {}, cluster=json.loads(file.read_text())["address"], out=tmp_path / "out")
    finally:
        scheduler.kill()
        scheduler.wait()
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize("threads", [1, 2, 8])
def test_only_a_run_that_ends_every_dask_worker_has_crashed(walks: Any, tmp_path: Path, threads: int) -> None:
    """Replicates 1 and 4 end each worker that computes them. A fake client then loses all tasks, as Dask does."""
    unfinished: list[Any] = []

    class Future:
        status = "error"

        def __init__(self, order: Any, blocks: Any) -> None:
            self.key = str(blocks)
            self._runs = [run for each in blocks for run in each.runs]
            self._is_lost = False
            unfinished.append(self)
            if any({1, 4} & {*future._runs} for future in unfinished):
                for future in unfinished:
                    future._is_lost = True

        def add_done_callback(self, call: Any) -> None:
            call(self)

        def result(self) -> Any:
            unfinished.remove(self)
            if self._is_lost:
                raise KilledWorker(self.key, SimpleNamespace(address="tcp://10.0.0.7:1"), 3)
            return [Packet((run,), ("ok",), b"") for run in self._runs], 0.1, set()

    client = SimpleNamespace(
        status="running",
        nthreads=lambda: {"tcp://10.0.0.7:1": threads},
        submit=lambda compute, order, blocks, *_, pure, priority: Future(order, blocks),
    )
    packets = start(walks, {}, client, tmp_path, replicates=6)
    statuses = {
        run: status for packet in packets for run, status in zip(packet.runs, packet.statuses, strict=True)
    }
    assert statuses == {0: "ok", 1: "crashed", 2: "ok", 3: "ok", 4: "crashed", 5: "ok"}


def test_a_file_that_a_worker_cannot_see_is_reported(machines: Machines, walks: Any, tmp_path: Path) -> None:
    with (
        connect_to_cluster(machines.address) as client,
        pytest.raises(InputError, match=r"worker .* has no file mine.csv"),
    ):
        list(start(walks, {}, client, tmp_path, {"mine.csv": "its checksum"}))


@pytest.mark.parametrize(
    ("given", "message"),
    [
        (3, "cluster=3 must be the address of a Dask scheduler"),
        ("my cluster", "'my cluster' is not the address of a Dask scheduler .*write it as tcp://HOST:PORT"),
    ],
)
def test_other_things_than_clusters_are_refused(walks: Any, given: Any, message: str) -> None:
    with pytest.raises(InputError, match=message):
        sweep(walks, {}, cluster=given)


def test_workers_and_a_cluster_exclude_each_other(machines: Machines, walks: Any) -> None:
    with pytest.raises(InputError, match="workers=2 has no effect with a cluster"):
        sweep(walks, {}, workers=2, cluster=machines.address)


def test_a_scheduler_that_does_not_answer_is_reported(walks: Any, tmp_path: Path) -> None:
    with socket.socket() as silent, dask.config.set({"distributed.comm.timeouts.connect": "0.2s"}):
        silent.bind(("127.0.0.1", 0))  # nothing listens here
        address = f"tcp://127.0.0.1:{silent.getsockname()[1]}"
        with pytest.raises(ClusterError, match=f"no Dask scheduler answers at {address}"):
            sweep(walks, {}, cluster=address, out=tmp_path / "out")
    assert not (tmp_path / "out").exists()


def test_without_dask_an_error_names_the_extra(walks: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "distributed", None)
    with pytest.raises(InputError, match=r"pip install 'dask>=2027\.1\.0' 'distributed>=2027\.1\.0'"):
        sweep(walks, {}, cluster="my cluster")
