"""Tables of shards: tables with other columns can be joined without a loss."""

from typing import Any

import pyarrow as pa
from accord.experiments.plans.plan import Plan
from accord.experiments.storage.packet import Outcome, Packet, RunStatus
from accord.experiments.storage.shard_tables import joined, tables_of
from accord.models.records import Record


def test_joined_tables_keep_all_values() -> None:
    tables = [pa.table({"run": [0], "x": [1]}), pa.table({"run": [1], "x": ["a"], "y": [0.5]})]
    assert joined(tables).to_pylist() == [{"run": 0, "x": "1", "y": None}, {"run": 1, "x": "a", "y": 0.5}]
    assert joined([pa.table({"x": [float("nan")]}), pa.table({"x": ["a"]})])["x"].to_pylist() == [None, "a"]
    assert joined([]).num_columns == 0


def test_runs_without_a_column_have_missing_values_in_it(walk: Any) -> None:
    rows = [{"a": 1}, {}, {"b": "x", "a": 2}, {"a": 3, "b": "y"}, {"b": "z"}]
    packets = [Packet.of([Outcome(run, RunStatus.OK, 0.0, Record(row))]) for run, row in enumerate(rows)]
    layout = Plan.of(walk, {"drift": [0.5, 0.25, 2.0, 1.0, 3.0, 4.0]}, 1, 0, ()).layout
    table = tables_of([each.payload for each in packets], layout, ["runs"])["runs"]
    assert table.select(["drift", "a", "b"]).to_pydict() == {
        "drift": [0.5, 0.25, 2.0, 1.0, 3.0],
        "a": [1, None, 2, 3, None],
        "b": [None, None, "x", "y", "z"],
    }
