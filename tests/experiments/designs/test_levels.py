"""Levels: what users write, and what it means."""

from itertools import count

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.agents.opinions.rules.w_msr import WMSR
from accord.core.errors import InputError
from accord.experiments.designs.level_forms import level_to_label
from accord.experiments.designs.levels import expand_levels, read_levels


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ([1, 2], (1, 2)),
        (range(3), (0, 1, 2)),
        (np.array([0.5, 1.5]), (0.5, 1.5)),
        (pd.Series(["a", "b"]), ("a", "b")),
        ("karate", ("karate",)),
        (7, (7,)),
        (None, (None,)),
        ({"name": "ring", "n": 5}, ({"name": "ring", "n": 5},)),
        (WMSR(), (WMSR(),)),
        (iter("ab"), ("a", "b")),
        ("0..3", (0, 1, 2, 3)),
        ("-1..1", (-1, 0, 1)),
        ("0..0.3..0.1", (0.0, 0.1, 0.2, 0.3)),
        ({"from": 0, "to": 4, "step": 2}, (0, 2, 4)),
        ({"from": 0.0, "to": 1.0, "num": 3}, (0.0, 0.5, 1.0)),
    ],
)
def test_levels_as_people_write_them(written: object, meant: tuple[object, ...]) -> None:
    assert expand_levels(written) == meant


def test_a_graph_or_a_matrix_is_one_level() -> None:
    for thing in (nx.path_graph(3), np.eye(3)):
        (level,) = expand_levels(thing)
        assert level is thing


def test_levels_are_plain_numbers_not_numpys() -> None:
    assert [type(each) for each in expand_levels(np.arange(2))] == [int, int]


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("karate", ("karate",)),
        ("karate,ring(n=12, k=2)", ("karate", "ring(n=12, k=2)")),
        ("1,2.5,true,none", (1, 2.5, True, None)),
        ("0..2", (0, 1, 2)),
        ("stubborn(value=2)", ("stubborn(value=2)",)),
    ],
)
def test_levels_as_people_type_them(text: str, meant: tuple[object, ...]) -> None:
    assert read_levels(text) == meant


@pytest.mark.parametrize(
    ("written", "complaint"),
    [
        ([], "f has no levels"),
        ([1, 2, 1], "f has the level 1 twice"),
        ({1, 2}, "f is a set, but the levels need an order"),
        ("4..0", "must not decrease"),
        ("0..4..0", "greater than 0"),
        ("0.5..0.9", r"f=0.5..0.9 has no step; write f=FIRST..LAST..STEP, such as f=0.5..0.9..0.1$"),
        ("0..2.5", r"such as f=0..2.5..0.625$"),
        ({"from": 0.5, "to": 0.9}, "f=0.5..0.9 has no step"),
        ({"from": 0}, "needs 'from' and 'to'"),
        ({"from": 0, "to": 1, "step": 1, "num": 2}, r"either 'step' \(1 by default\) or 'num'"),
        ({"from": 0, "to": 1, "nmu": 2}, r"either 'step' \(1 by default\) or 'num'"),
        ({"from": 0, "to": 1, "num": 0}, "num=0 must be"),
        ({"from": "a", "to": 1}, "f: from=a must be a finite number; write a range such as"),
        ({"from": "a", "to": 3, "num": 2}, "from=a must be a finite number"),
        ({"from": [0, 1], "to": 3, "num": 2}, "must be a finite number"),
        ({"from": float("nan"), "to": 3}, "from=nan must be a finite number"),
        ({"from": 0, "to": float("inf"), "num": 2}, "to=inf must be a finite number"),
        ({"from": 0, "to": 3, "step": float("nan")}, "step=nan must be a finite number"),
        ("0..1e999999..1e-9", "has more than 1000000 levels"),
        (range(10**12), "f has more than 1000000 levels; split the sweep"),
        (count(), "f has more than 1000000 levels"),
    ],
)
def test_invalid_levels_are_reported_in_one_line(written: object, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint) as caught:
        expand_levels(written, "f")
    assert "\n" not in str(caught.value)


def test_large_tables_are_different_levels_if_their_content_differs() -> None:
    calm = pd.DataFrame({"load": [1.0] * 200})
    storm = calm.copy()
    storm.loc[100, "load"] = 1000.0  # the text of the table does not show this row
    near = pd.DataFrame({"load": [1.0 + 1e-12] * 200})
    for tables in (
        [calm, storm, near],
        [{"data": calm}, {"data": storm}],
        [calm.to_numpy(), storm.to_numpy()],
    ):
        names = [level_to_label(each) for each in expand_levels(tables)]
        assert len(set(names)) == len(tables)
        assert max(map(len, names)) < 80
    with pytest.raises(InputError, match=r"f has the level DataFrame\(200, 1\)#\w{8} twice"):
        expand_levels([calm, calm.copy()], "f")


def test_integers_and_floats_are_different_levels() -> None:
    assert len(expand_levels([1, 1.0, True])) == 3


def test_settings_are_not_levels() -> None:
    with pytest.raises(InputError, match="must be values separated by commas"):
        read_levels("n=3")


def test_labels() -> None:
    assert [level_to_label(each) for each in (1, 0.5, True, None, "x", WMSR(f=1), {"name": "ring", "n": 5})] == [
        1, 0.5, True, None, "x", "w-msr(f=1)", "ring(n=5)",
    ]  # fmt: skip
