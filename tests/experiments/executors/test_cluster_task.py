"""What a Dask worker does apart from running models. `test_cluster.py` tests the rest with real workers."""

from dataclasses import replace
from pathlib import Path

from accord.experiments.executors import cluster_task
from accord.experiments.executors.backlog import Backlog
from accord.experiments.executors.cluster_task import Order, StoredPacket, difference, stored
from accord.experiments.executors.family import Family
from accord.experiments.executors.parcel import Parcel
from accord.experiments.storage.packet import Packet
from accord.models.files import digest
from accord.models.seeds import Seed


def test_a_packet_is_stored_only_if_it_is_large_and_the_folder_is_the_same(tmp_path: Path) -> None:
    packet = Packet((0,), ("ok",), b"content")
    manifest = tmp_path / "manifest.json"
    manifest.write_text("mine")
    order = Order(b"", (), {}, "", {}, (str(manifest), digest(manifest)), large=7)
    found = stored(packet, order)
    assert isinstance(found, StoredPacket)
    assert (tmp_path / found.file).read_bytes() == b"content"
    assert stored(packet, replace(order, large=8)) is packet
    assert stored(packet, replace(order, results=(str(manifest), "of another folder"))) is packet


def test_all_differing_versions_are_named() -> None:
    here = {"python": "3.12.1", "numpy": "2.5.0", "scipy": "1.17"}
    there = {"python": "3.11.7", "numpy": "2.5.0"}
    assert "(python 3.11.7, not 3.12.1; scipy None, not 1.17)" in difference("tcp://10.0.0.7:1", there, here)
    assert difference("tcp://10.0.0.7:1", here, here) == ""


def test_a_task_stops_within_a_family_when_its_time_is_over(monkeypatch):
    computed = []

    class InstantPool:
        def packets(self, blocks, time_limit):
            backlog = Backlog(blocks)
            while block := backlog.take_block(self):
                computed.append(block)
                yield block.runs

    monkeypatch.setattr(cluster_task, "perf_counter", lambda: len(computed))  # each block takes a second
    family = Family(has_traitors=True)
    blocks = [Parcel(b"", (run,), (Seed(1),), family=family) for run in range(5)]
    packets = cluster_task._compute_until_time_is_over(InstantPool(), blocks, time_limit=None, patience=1.5)
    assert list(packets) == [(0,), (1,)]
