"""Packets: they preserve their content, and they accept only plain values."""

import json
from enum import StrEnum
from typing import Any

import numpy as np
import pytest
from accord.experiments.storage.packet import Outcome, Packet, RunStatus, unpack
from accord.models.records import Record
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra import numpy as st_numpy


class Colour(StrEnum):
    RED = "red"


def packed(row: dict[str, Any], **frames: Any) -> Any:
    return unpack(Packet.of([Outcome(5, RunStatus.OK, 0.5, Record(row, **frames))]).payload)


def test_rows_keep_plain_values() -> None:
    row = {
        "a": np.int64(3),
        "b": np.float32(0.5),
        "c": Colour.RED,
        "d": None,
        "e": np.True_,
        "f": float("inf"),
    }
    back = packed(row)
    assert back.outcomes == {
        name: [value]
        for name, value in {"a": 3, "b": 0.5, "c": "red", "d": None, "e": True, "f": float("inf")}.items()
    }
    told = {"run": 5, "status": "ok", "seconds": 0.5, "error": None, "traceback": None}
    assert back.row(5) == {**told, "a": 3, "b": 0.5, "c": "red", "d": None, "e": True, "f": float("inf")}
    assert back.row(6) == {}


@settings(deadline=None, max_examples=40)
@given(st.floats())
def test_floats_keep_all_bits(value: float) -> None:
    assert np.array_equal(packed({"x": value}).outcomes["x"], [value], equal_nan=True)


@settings(deadline=None, max_examples=40)
@given(st_numpy.arrays(st.sampled_from([np.float64, np.int32, np.bool_, np.uint8]), st.integers(0, 5)))
def test_arrays_keep_all_bits(values: Any) -> None:
    series = packed({}, steps={"step": np.arange(len(values)), "x": values}).series["steps"]
    assert series["x"].values.dtype == values.dtype
    np.testing.assert_array_equal(series["x"].values, values)
    assert series["run"].values.tolist() == [5] * len(values)


@settings(deadline=None, max_examples=30)
@given(st.lists(st.none() | st.text(), max_size=6))
def test_texts_are_preserved(values: list[str | None]) -> None:
    series = packed({}, parties={"name": np.array(values, dtype=object)}).series["parties"]["name"]
    assert series.words is not None
    assert [None if i < 0 else series.words[i] for i in series.values.tolist()] == values


def test_runs_of_different_length_share_a_packet() -> None:
    outcomes = [
        Outcome(7, RunStatus.OK, 0.0, Record({}, steps={"step": np.arange(2)})),
        Outcome(8, RunStatus.FAILED, 0.0, error="RuntimeError"),
        Outcome(9, RunStatus.OK, 0.0, Record({}, steps={"step": np.arange(3)})),
    ]
    packet = Packet.of(outcomes)
    assert (packet.runs, packet.statuses) == ((7, 8, 9), ("ok", "failed", "ok"))
    back = unpack(packet.payload)
    assert back.series["steps"]["run"].values.tolist() == [7, 7, 9, 9, 9]
    assert back.series["parties"] == {}
    assert back.runs["error"] == [None, "RuntimeError", None]


def test_runs_can_have_different_outcomes() -> None:
    rows = [{"a": 1}, {"b": "x", "a": np.int64(2)}, {"b": 3}]
    outcomes = [Outcome(run, RunStatus.OK, 0.0, Record(row)) for run, row in enumerate(rows)]
    assert unpack(Packet.of(outcomes).payload).outcomes == {"a": [1, 2, None], "b": [None, "x", 3]}


def test_a_journal_of_an_earlier_version() -> None:
    told = {"status": "ok", "seconds": 0.5, "error": None, "traceback": None}
    rows = [{"run": run, **told, "outcome": {"a": run / 2}} for run in (3, 4)]
    layout = {"runs": [3, 4], "lengths": [1, 2], "columns": [["step", "<i8", None]]}
    header = json.dumps({"rows": rows, "steps": layout, "parties": None})
    back = unpack(b"\n".join([header.encode(), np.array([0, 0, 1]).tobytes()]))
    assert back.row(4) == {"run": 4, **told, "a": 2.0}
    assert back.series["steps"]["run"].values.tolist() == [3, 4, 4]


@pytest.mark.parametrize(
    ("row", "steps", "complaint"),
    [
        ({"x": [1, 2]}, {}, "outcome 'x' is a list"),
        ({"x": np.zeros(2)}, {}, "outcome 'x' is a ndarray"),
        ({}, {"step": np.arange(2), "x": np.arange(3)}, "differ in length"),
        ({}, {"x": np.zeros((2, 2))}, "one dimension, not 2"),
    ],
)
def test_invalid_values_are_rejected(row: Any, steps: Any, complaint: str) -> None:
    with pytest.raises((TypeError, ValueError), match=complaint):
        packed(row, steps=steps)


def test_a_run_has_missing_values_in_the_columns_of_other_runs() -> None:
    records = [Record({}, steps={"a": np.array([3, 4])}), Record({}, steps={"b": np.array(["x"])})]
    packet = Packet.of([Outcome(i, RunStatus.OK, 0.0, record) for i, record in enumerate(records)])
    steps = unpack(packet.payload).series["steps"]
    np.testing.assert_array_equal(steps["a"].values, [3, 4, np.nan])
    assert (steps["b"].values.tolist(), steps["b"].words) == ([-1, -1, 0], ["x"])


def test_invalid_text_and_long_floats_do_not_damage_a_folder() -> None:
    record = Record({"name": "caf\udce9"}, {"step": np.arange(2), "x": np.array([1, 2], dtype=np.longdouble)})
    outcome = Outcome(0, RunStatus.OK, 0.1, record, error="caf\udce9.csv", traceback="caf\udce9")
    row = unpack(Packet.of([outcome]).payload).row(0)
    for text in (row["error"], row["traceback"], row["name"]):
        assert text.startswith("caf\\udce9")
    values = unpack(Packet.of([outcome]).payload).series["steps"]["x"].values
    assert values.dtype == np.float64
