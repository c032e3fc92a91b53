"""Reported collections: the results have what a value was at its step, completely."""

import ast
from collections import Counter, deque
from dataclasses import dataclass
from math import nan
from pathlib import Path
from typing import Any

import mesa
import numpy as np
import pandas as pd
import pyarrow.parquet as pq
import pytest
from accord import plot
from accord.experiments import Result, compare, merge, sweep, verify
from accord.experiments.frames.interval_choice import PADDED
from accord.experiments.storage.packet import Outcome, Packet, RunStatus
from accord.experiments.storage.shard_tables import joined, tables_of
from accord.models import observed
from accord.models.mesa_model import MesaModel
from accord.models.mesa_model.values import make_storable

ALL = ("steps", "trajectories", "tables")
THIRD = 1 / 3
MANY = [*range(2000)]


class Clerk(mesa.Agent):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, model: Any) -> None:
        super().__init__(model)
        self.stock: list[int] = []


class Shop(mesa.Model):  # type: ignore[misc]
    """A shop that changes its list after it has collected data, in the constructor and in each step."""

    def __init__(self, kind: str = "grid", rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.clerk, self.kind = Clerk(self), kind
        self.notes = mesa.DataCollector(
            {"value": lambda model: model.value(), "odd": lambda model: len(model.clerk.stock) % 2 == 1},
            {
                "stock": "stock",
                "inside": lambda clerk: (clerk.stock,),
                "named": lambda clerk: {"a": clerk.stock},
            },
            {Clerk: {"own": "stock"}},
            {"sales": ["stock"]},
        )
        self.step()

    def value(self) -> Any:
        size = len(self.clerk.stock)
        values = {"grid": np.full((40, 40), size / 3), "words": ["a"], "number": 1, "gaps": [nan, size]}
        return (values | {"empty": [], "none": None, "counts": [size], "late": [size] if size else nan})[
            self.kind
        ]

    def step(self) -> None:
        self.notes.collect(self)
        self.notes.add_table_row("sales", {"stock": self.clerk.stock})
        self.clerk.stock.append(len(self.clerk.stock))


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (np.arange(2000).reshape(2, 1, -1), [[MANY[:1000]], [MANY[1000:]]]),
        (np.array([THIRD, np.inf]), [THIRD, np.inf]),
        (np.array(5), 5),
        (np.array(["a", "b"]), ["a", "b"]),
        (np.array(["2020-01-02"], dtype="datetime64[ns]"), ["2020-01-02T00:00:00.000000000"]),
        (np.array([1 + 2j]), "[(1+2j)]"),
        (np.array([2**64 - 1], dtype=np.uint64), f"[{2**64 - 1}]"),
        (np.array([(1, "a")], dtype=[("n", int), ("s", "U1")]), "[(1, 'a')]"),
        (np.ma.array([1, 2], mask=[True, False]), [None, 2]),
        ([(1, 2), None, np.arange(3), ()], [[1, 2], None, [0, 1, 2], []]),
        ([1, [2]], "[1, [2]]"),
        ([True, 2], "[True, 2]"),
        ([2**53 + 1, 0.5], f"[{2**53 + 1}, 0.5]"),
        (["\udc80"], ["\\udc80"]),
        ({"b", "a", "c"}, ["a", "b", "c"]),
        (deque([np.float64(THIRD)]), [THIRD]),
        (Counter("aa"), "{'a': 2}"),
        ({(0, 1): np.arange(2000)}, str({(0, 1): MANY})),
        (pd.Series(MANY), MANY),
        (pd.Series([1, None], dtype="Int64"), [1, None]),
        (pd.Series([THIRD, 2.0], index=["a", "a"]), str([("a", THIRD), ("a", 2.0)])),
        (pd.DataFrame({"n": MANY}), str({"n": MANY})),
    ],
    ids=lambda each: type(each).__name__,
)
def test_a_collection_is_a_list_or_a_complete_text(value: Any, expected: Any) -> None:
    assert make_storable(value) == expected


def test_other_objects_have_complete_texts() -> None:
    @dataclass
    class Field:
        heights: Any

    for heights in (np.arange(2000) / 3, pd.Series(np.arange(2000) / 3)):
        text = make_storable(Field(heights))
        assert "..." not in text
        assert "333333333333333" in text.replace(".", "")
    circle: list[Any] = []
    circle.append(circle)
    assert make_storable(circle) == "[[...]]"


def test_each_step_has_its_own_values(tmp_path: Path) -> None:
    sweep(Shop, {"max_steps": 2}, record=ALL, out=tmp_path)
    result, stocks = Result.open(tmp_path), [[], [0], [0, 1]]
    assert [*result.parties["stock"]] == [*result.parties["own"]] == stocks
    assert [*result.parties["inside"]] == [[each] for each in stocks]
    assert [ast.literal_eval(each)["a"] for each in result.parties["named"]] == stocks
    assert [*result.tables["sales"]["stock"]] == stocks
    assert [*result.steps["value"]] == [np.full((40, 40), size / 3).tolist() for size in range(3)]
    assert result.runs["value"][0] == result.steps["value"][2]
    assert pq.read_table(tmp_path / "steps-00000.parquet")["value"][1].as_py()[39][39] == THIRD
    ends = sweep(Shop, {"max_steps": 4}, record="parties").parties
    assert [*ends["stock"]] == [*ends["own"]] == [[], [0, 1, 2, 3]]


class Growing(mesa.Model):  # type: ignore[misc]
    def __init__(self) -> None:
        super().__init__()
        self.items: list[int] = []
        self.datacollector = mesa.DataCollector({"all": "items"})
        self.datacollector.collect(self)

    def step(self) -> None:
        self.items.append(1)


def test_a_reporter_from_outside_keeps_its_first_value() -> None:
    model = observed(Growing, reporters={"items": lambda model: model.items})
    assert [*sweep(model, {"max_steps": 1}).steps["items"]] == [[], [1]]


@pytest.mark.parametrize(
    ("kinds", "expected"),
    [
        (["empty", "none", "counts", "late"], [[], None, [1], [1]]),
        (["counts", "words"], ["[1]", "['a']"]),
        (["number", "counts", "none"], ["1", "[1]", None]),
    ],
)
def test_runs_with_different_values_share_a_column(
    tmp_path: Path, kinds: list[str], expected: list[Any]
) -> None:
    def known(values: Any) -> list[Any]:
        return [None if each != each else each for each in values]

    for part in range(len(kinds)):
        sweep(Shop, {"kind": kinds, "max_steps": 1}, out=tmp_path, part=f"{part + 1}/{len(kinds)}")
    result = merge(tmp_path)
    assert not verify(tmp_path)
    assert known(result.runs["value"]) == known(result.steps["value"][1::2]) == expected
    # a journal can have the runs in one packet, or in several
    records = [MesaModel.of(Shop)(kind=each, max_steps=1, record=ALL).run().recorded() for each in kinds]
    outcomes = [Outcome(run, RunStatus.OK, 0.0, each) for run, each in enumerate(records)]
    for packets in ([outcomes], [[each] for each in outcomes]):
        tables = tables_of([Packet.of(each).payload for each in packets], result._layout, ["runs", "steps"])
        assert tables["runs"]["value"].to_pylist() == expected
        assert known(joined([tables["steps"]])["value"].to_pylist()[1::2]) == expected


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
@pytest.mark.filterwarnings("ignore:Growing stopped collecting data")
def test_lists_are_compared_and_have_no_mean(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    one, other = (sweep(Shop, {"kind": "gaps", "max_steps": steps}, replicates=2) for steps in (1, 2))
    assert compare(one, Result.open(one.folder)).empty
    assert "value" in {*compare(one, other)["column"]}
    one.replay(0)
    assert caplog.messages == [PADDED]
    assert one.summary("odd")["odd"].tolist() == [1]
    assert "value" in one.columns["runs"]
    for call in (one.summary, one.plot):
        with pytest.raises(ValueError, match="value contains lists, which have no mean"):
            call("value")
    assert plot(MesaModel.of(Growing)(max_steps=2).run()).axes
    assert one.report(tmp_path).exists()
