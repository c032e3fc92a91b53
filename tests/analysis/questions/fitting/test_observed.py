"""Observed data, in the forms in which people save them."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.fitting.observed import Observed, read_observed
from accord.core.errors import InputError
from accord.models import Averaging, Market
from accord.models.mesa_model import MesaModel

WIDE = "group,network.n,range@1,range@4,agreement\nA,5,2.5,1,1\nB,7,3,,0\n"


def read(tmp_path: Path, text: str, encoding: str = "utf-8", **options: Any) -> Observed:
    (tmp_path / "seen.csv").write_bytes(text.encode(encoding))
    return read_observed(tmp_path / "seen.csv", Averaging, **options)


def test_columns_are_conditions_or_statistics(tmp_path: Path) -> None:
    found = read(tmp_path, WIDE)
    assert (found.conditions, found.statistics) == (("network.n",), ("range@1", "range@4", "agreement"))
    assert found.source == "seen.csv"
    assert found.frame.index.tolist() == ["A", "B"]
    assert found.frame.dtypes.tolist() == ["int64", "float64", "float64", "float64"]
    np.testing.assert_equal(found.frame.to_numpy(), [[5, 2.5, 1, 1], [7, 3, np.nan, 0]])


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        (
            "sep=;\r\nGroup;network.n;Range @ 1;range@4;Agreement\r\nÄ;5;2,5;1;TRUE\r\nB;7;3;#N/A;no\r\n",
            "cp1252",
        ),
        (
            "network.n\trange@1\trange@4\tagreement\n5\t2.5\t100%\theld\n7.0\t3\t.\tviolated\n\t\t\t\n",
            "utf-16",
        ),
        ('# R\n"","network.n","range@1","range@4","agreement"\n"1",5,2.5,1,1\n"2",7,3,NA,0\n', "utf-8-sig"),
        ("group,step,network.n,range,agreement\nA,4,5,1,1\nB,1,7,3,0\nA,1,5,2.5,\n", "utf-8"),
        ("step,network.n,range,agreement\n1,5,2.5,1\n4,5,1,1\n1,7,3,0\n4,7,,0\n", "utf-8"),
        (WIDE + "C,9,,,\n", "utf-8"),
    ],
    ids=["excel", "tabs", "r", "long", "long without groups", "group without values"],
)
def test_all_forms_of_a_table_are_the_same_data(tmp_path: Path, text: str, encoding: str) -> None:
    assert read(tmp_path, text, encoding).checksum == read(tmp_path, WIDE).checksum


def test_another_value_has_another_checksum(tmp_path: Path) -> None:
    assert read(tmp_path, WIDE.replace("2.5", "2.6")).checksum != read(tmp_path, WIDE).checksum


def test_frames_are_read_like_files(tmp_path: Path) -> None:
    expected = read(tmp_path, WIDE).frame
    frame = pd.read_csv(tmp_path / "seen.csv").astype({"agreement": "boolean"})
    for each in (frame, frame.set_index("group"), frame.set_index("group").rename_axis(None)):
        pd.testing.assert_frame_equal(read_observed(each, Averaging).frame, expected)
    exact = pd.DataFrame({"final_mean": [1 / 3, 2e-17]}, index=[0, 0])
    assert read_observed(exact, Averaging).frame["final_mean"].tolist() == [1 / 3, 2e-17]


def test_columns_can_be_ignored_or_be_computed_by_the_user(tmp_path: Path) -> None:
    found = read(tmp_path, "Date,rule,clusters\nMay,linear,2\n", ignore=["date"], own=["clusters"])
    assert found.frame.to_dict("records") == [{"rule": "linear", "clusters": 2.0}]


def test_any_column_of_a_mesa_model_can_be_a_statistic(ishigami: Any) -> None:
    model = MesaModel.of(ishigami)
    found = read_observed(pd.DataFrame({"x1": [0.5], "y": [1], "high@2": [True]}), model)
    assert (found.conditions, found.statistics) == (("x1",), ("y", "high@2"))
    assert read_observed(pd.DataFrame({"step": [0, 1], "y": [1, 2]}), model).statistics == ("y@0", "y@1")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("final_maen\n1\n", "did you mean 'final_mean'.*--ignore 'final_maen'.*range@STEP"),
        ("seconds\n1\n", "no column or parameter 'seconds'"),
        ("range\n1\n", "name the step, as in range@4"),
        ("range@last\n1\n", "number of a step"),
        ("rnge@1\n1\n", "column of the steps 'rnge'"),
        ("value\n1\nhigh\n", "line 3: value is 'high'"),
        ("value\ninf\n", "line 2: .*finite number"),
        ("value,traitors\n1,\n", "line 2: traitors is empty"),
        ("value,steps\n1,\n", "'steps' is empty"),
        ("value\n", "no observed values"),
        ("", "the file is empty"),
        ("group,step,range,value\nA,1,1,1\nA,2,1,2\n", "the group 'A' has two values of value"),
        ("group,value\n,1\n", "no name"),
        ("step,range\n1.5,1\n", "whole number"),
        ("date,room,value\n1,2,3\n", "parameter 'date'; .*--columns value "),
        ("group,step,range,traitors\nA,1,1,0\nA,2,1,1\n", "two values of traitors"),
        ("Range@1,range@1\n1,2\n", "the column 'range@1' occurs twice"),
    ],
)
def test_mistakes_are_named(tmp_path: Path, text: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        read(tmp_path, text)


def test_wrong_arguments_are_refused(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="column to ignore 'date'"):
        read(tmp_path, WIDE, ignore=["date"])
    with pytest.raises(InputError, match=r"missing\.csv"):
        read_observed(tmp_path / "missing.csv", Averaging)
    with pytest.raises(InputError, match="must be a DataFrame"):
        read_observed([1, 2], Averaging)  # type: ignore[arg-type]


def test_an_undecided_verdict_is_no_failure() -> None:
    data = pd.DataFrame({"agreement": ["held", "inconclusive", "not tested", "violated"], "steps": 3})
    np.testing.assert_array_equal(read_observed(data, Averaging).frame["agreement"], [1, np.nan, np.nan, 0])


@pytest.mark.parametrize(
    "text",
    [
        "Group,Period,Price\nA,1,2.5\nA,2,2\n",
        "group,subsession.round_number,price\nA,1,2.5\nA,2,2\n",
        "Period,Subject,Group,Price\n1,1,A,2.5\n1,2,A,2.5\n2,1,A,2\n2,2,A,\n",
        "Unnamed: 0,group,period,price\n0,A,1,2.5\n1,A,2,2\n",
    ],
)
def test_experiments_have_a_row_for_each_period(tmp_path: Path, text: str) -> None:
    (file := tmp_path / "session.xls").write_text(text)
    for data in (file, pd.read_csv(file)):
        found = read_observed(data, Market)
        assert found.frame.to_dict("index") == {"A": {"price@1": 2.5, "price@2": 2}}
        assert any(note.endswith("has the steps") for note in found.notes)


@pytest.mark.parametrize(("first", "second"), [("Period", "round_number"), ("round_number", "Period")])
def test_of_two_columns_of_time_in_a_condition_the_first_is_the_step(first: str, second: str) -> None:
    table = pd.DataFrame({first: [1, 1], second: [2, 2], "range": [1.0, 2.0]})
    observed = read_observed(table, Averaging, where=f"{second} == 2 and {first} == 1")
    assert observed.statistics == ("range@1",)
