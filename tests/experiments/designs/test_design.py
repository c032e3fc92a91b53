"""Designs: text forms of levels, grids and pairs."""

from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from accord import Result, sweep
from accord.agents.opinions.rules.w_msr import WMSR
from accord.core.errors import InputError
from accord.experiments.designs.design import Design, grid, paired
from accord.experiments.designs.level_forms import level_to_label
from hypothesis import given, settings
from hypothesis import strategies as st


@settings(deadline=None, max_examples=30)
@given(st.lists(st.integers(1, 4), max_size=4))
def test_a_grid_holds_every_combination_once_and_the_last_factor_varies_fastest(sizes: list[int]) -> None:
    design = grid({f"f{i}": range(size) for i, size in enumerate(sizes)})
    points = [tuple(design.point(number).values()) for number in range(len(design))]
    assert points == sorted(set(points))
    assert len(points) == int(np.prod(sizes))


def test_no_factors_make_one_point() -> None:
    assert len(grid({})) == 1
    assert grid({}).point(0) == {}
    assert grid({}).find_level_indices([0]) == {}


def test_a_large_design_needs_no_memory() -> None:
    design = Design({f"f{i}": tuple(range(1000)) for i in range(3)})
    assert len(design) == 10**9
    assert design.point(10**9 - 1) == {"f0": 999, "f1": 999, "f2": 999}


def test_paired_factors_vary_together() -> None:
    design = paired({"a": [1, 2, 2], "b": "x", "c": [3, 4, 5]})
    assert [tuple(design.point(i).values()) for i in range(len(design))] == [
        (1, "x", 3),
        (2, "x", 4),
        (2, "x", 5),
    ]
    assert design.find_level_indices([1, 2])["b"].tolist() == [0, 0]


def test_paired_factors_need_the_same_number_of_levels() -> None:
    with pytest.raises(InputError, match="a has 2, b has 3; use grid"):
        paired({"a": [1, 2], "b": [1, 2, 3]})


# Excluded points

SIZES = {"network.n": [3, 4, 5], "traitors": range(4), "rule": ["linear", WMSR(f=1)], "f": [None, 1]}


@settings(deadline=None, max_examples=20)
@given(st.integers(1, 5), st.integers(1, 5), st.integers(-4, 4))
def test_where_keeps_the_order_of_the_grid(rows: int, columns: int, shift: int) -> None:
    whole = grid({"a": range(rows), "b": range(columns)})
    wanted = [whole.point(i) for i in range(len(whole)) if whole.point(i)["b"] <= whole.point(i)["a"] + shift]
    design = grid({"a": range(rows), "b": range(columns)}, where=f"b <= a + {shift}")
    if not wanted:
        with pytest.raises(InputError, match="excludes all"):
            len(design)
        return
    assert [design.point(i) for i in range(len(design))] == wanted
    assert design.find_level_indices(range(len(design)))["a"].tolist() == [each["a"] for each in wanted]


def test_where_reads_dotted_names_texts_and_missing_levels() -> None:
    assert len(grid(SIZES, where="traitors <= `network.n` - 2")) == (2 + 3 + 4) * 4
    assert len(grid(SIZES, where="rule == 'w-msr(f=1)' and f == 1")) == 12
    assert len(grid(SIZES, where="traitors in [0, 3] or `network.n` == 5")) == (2 * 3 + 2) * 4


def test_where_keeps_the_same_points_of_labels() -> None:
    design = grid(SIZES, where="rule == 'w-msr(f=1)'")
    labelled = Design(
        {factor: tuple(map(level_to_label, each)) for factor, each in design.levels.items()},
        False,
        design.where,
    )
    assert labelled.find_level_indices(range(12)).keys() == design.find_level_indices(range(12)).keys()
    assert [labelled.point(i)["traitors"] for i in range(12)] == [
        design.point(i)["traitors"] for i in range(12)
    ]


def test_where_works_side_by_side() -> None:
    levels = {"a": (1, 2, 3), "b": (7,), "c": (3, 2, 1)}
    design = Design(levels, side_by_side=True, where="a >= c")
    assert [design.point(i) for i in range(len(design))] == [
        {"a": 2, "b": 7, "c": 2},
        {"a": 3, "b": 7, "c": 1},
    ]


@pytest.mark.parametrize(
    ("where", "complaint"),
    [
        ("trators < 2", "'trators' is not defined.*the factors are `network.n`, traitors, rule, f"),
        ("traitors <= network.n", "cannot be evaluated.*`network.n` - 2"),
        ("traitors <", "cannot be evaluated .SyntaxError"),
        ("", "cannot be evaluated"),
        ("@levels", "cannot be evaluated"),
        ("traitors + 1", "must be true or false at each point"),
        (
            "traitors.max() > 2",
            r"cannot be evaluated.*'traitors.max\(\)' is not allowed; use only comparisons, and, or, not, in",
        ),
        ("traitors = 3", "cannot be evaluated .SyntaxError"),
        ("9**9**9 > traitors", "cannot be evaluated .OverflowError: a result is too large"),
        ("True", "must be true or false at each point"),
        ("traitors > 9", "excludes all 48 points"),
    ],
)
def test_an_invalid_where_is_reported_in_one_line(where: str, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint) as caught:
        len(grid(SIZES, where=where))
    assert "\n" not in str(caught.value)


@pytest.mark.parametrize(
    "where",
    [
        "traitors.to_pickle({!r}) == 1",
        "traitors\n.to_pickle({!r}) == 1",
        "rule == 'a`b' or traitors.to_pickle({!r}) == 1 or rule == 'c`d'",
        'rule == "it\'s" or traitors.to_pickle({!r}) == 1',
        "rule == 'a\\'' or traitors.to_pickle({!r}) == 1 or rule == ''",
        "rule == '''a''' or traitors.to_pickle({!r}) == 1",
        "`network.n`.to_pickle({!r}) == 1",
        "f'{{traitors.to_pickle({!r})}}' == 1",
        "@traitors.to_pickle({!r}) == 1",
    ],
)
def test_where_runs_no_code(tmp_path: Path, where: str) -> None:
    with pytest.raises(InputError, match="cannot be evaluated"):
        len(grid(SIZES, where=where.format(str(tmp_path / "written"))))
    assert not (tmp_path / "written").exists()
    assert (
        len(grid(SIZES, where="traitors * 0.5 < 1 and abs(`network.n` - 4) < 1.5 and rule != 'x.y()'"))
        == 3 * 2 * 2 * 2
    )


def test_where_is_a_text_and_the_grid_not_endless() -> None:
    with pytest.raises(InputError, match="must be a string with a comparison"):
        grid(SIZES, where=True)  # type: ignore[arg-type]
    with pytest.raises(InputError, match="can apply to at most 10000000; split the sweep"):
        len(Design({f"f{i}": tuple(range(1000)) for i in range(3)}, where="f0 < f1"))
    with pytest.raises(
        InputError, match="where has 1600 characters, which is too long for a design of 10000000"
    ):
        len(Design({"a": tuple(range(10_000)), "b": tuple(range(1000))}, where="a < b and a < b " * 100))


def test_a_control_has_no_part_of_the_treatment() -> None:
    factors = {"traitors": [1, 2], "conduct": ["bluff"], "server_conduct": ["forging", "silent"]}
    design = grid(factors, control={"conduct": "honest", "server_conduct": "honest"})
    points = [tuple(design.point(number).values()) for number in range(len(design))]
    assert points == [
        (count, *conducts)
        for count in (1, 2)
        for conducts in (("bluff", "forging"), ("bluff", "silent"), ("honest", "honest"))
    ]
    assert design.find_control_points(range(6)).tolist() == [2, 2, 2, 5, 5, 5]


def test_the_control_of_paired_levels() -> None:
    factors = {"traitors": [1, 2, 1, 1], "conduct": ["bluff", "bluff", "honest", "breach"], "deadline": 5}
    design = paired(factors, control={"conduct": "honest"})
    points = [tuple(design.point(number).values()) for number in range(len(design))]
    assert points == [(1, "bluff", 5), (2, "bluff", 5), (1, "breach", 5), (1, "honest", 5), (2, "honest", 5)]
    assert design.find_control_points(range(5)).tolist() == [3, 4, 3, 3, 4]
    some = paired(factors, control={"conduct": "honest"}, where="conduct == 'breach'")
    assert [some.point(number)["conduct"] for number in range(len(some))] == ["breach", "honest"]
    assert some.find_control_points([0, 1]).tolist() == [1, 1]


def test_distinct_levels_keep_the_points() -> None:
    factors = {"a": [2, 1, 2], "b": ["x", "x", "y"], "c": 1}
    for control in (None, {"a": 1}):
        design = paired(factors, where="a < 3", control=control)
        same = design.merge_equal_levels()
        assert same.levels == {"a": (2, 1) if control else (1, 2), "b": ("x", "y"), "c": (1,)}
        numbers = range(len(design))
        assert [same.point(each) for each in numbers] == [design.point(each) for each in numbers]
        if control:
            assert same.find_control_points(numbers).tolist() == design.find_control_points(numbers).tolist()


def test_blocks_of_points_share_their_seed_also_in_a_replay(tmp_path) -> None:
    design = replace(paired({"conduct": ["{0: bluff}", "{1: bluff}"] * 2}), own_seeds=True, block=2)
    sweep("negotiation", design, out=tmp_path)
    result = Result.open(tmp_path)
    assert result.runs["seed"].factorize()[0].tolist() == [0, 0, 1, 1]
    assert result.replay(3).outcome()["traitor_gain"] == result.runs["traitor_gain"][3]
    assert "only one run" not in str(result.summary())
