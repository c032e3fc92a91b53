"""What a Dask worker does apart from running models. `test_cluster.py` tests the rest with real workers."""

from dataclasses import replace
from pathlib import Path

from accord.experiments.executors.cluster_task import Order, StoredPacket, difference, stored
from accord.experiments.storage.packet import Packet
from accord.models.files import digest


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
