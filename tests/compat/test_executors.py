import pickle

import pytest
from accord.experiments.executors import parcel
from accord.experiments.executors.packet import Unpacked
from accord.experiments.executors.processes import Pool
from accord.models.seeds import Seed

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_a_parcel_without_values_gets_a_copy_of_the_previous_ones() -> None:
    unpacker = parcel.Unpacker(job=None)
    first = unpacker.block(parcel.Parcel(pickle.dumps({"traitors": 2}), (4,), (Seed(1, 0),)))
    second = unpacker.block(parcel.Parcel(None, (5,), (Seed(1, 1),)))
    assert (second.values, second.runs, second.seeds) == ({"traitors": 2}, (5,), (Seed(1, 1),))
    assert second.values is not first.values


def test_a_pool_copies_by_forking() -> None:
    pool = Pool(b"", 1)
    assert pool.copy == pool.fork


def test_a_packet_is_made_of_rows_and_returns_them() -> None:
    rows = [
        {"run": 4, "status": "ok", "error": None, "outcome": {"steps": 3}},
        {"run": 5, "status": "failed", "error": "no", "outcome": {}},
    ]
    assert Unpacked(rows=rows).row(4) == {"run": 4, "status": "ok", "error": None, "steps": 3}
    packet = Unpacked(rows, {"steps": {}})
    assert (packet.rows, packet.series) == (rows, {"steps": {}})
