"""Planning: sweeps with every design, and their arguments."""

from pathlib import Path
from typing import Any

import mesa
import numpy as np
import pandas as pd
import pytest
from accord import Result, sweep
from accord.core.errors import InputError
from accord.experiments import merge, resume
from accord.experiments.executors.in_process import compute_in_process
from accord.experiments.executors.scheduling import split_into_blocks
from accord.experiments.plans.plan_cautions import list_plan_cautions
from accord.experiments.plans.planning import build_plan
from accord.experiments.storage.packet import unpack


def planned_points(model: Any, factors: Any, **arguments: Any) -> list[tuple[Any, ...]]:
    design = build_plan(model, factors, 1, 0, (), **arguments).design
    return [tuple(design.point(number).values()) for number in range(len(design))]


def test_each_design_gives_its_points(walk: Any) -> None:
    factors = {"length": [2, 3], "drift": [0.0, 1.0]}
    assert planned_points(walk, factors) == [(2, 0.0), (2, 1.0), (3, 0.0), (3, 1.0)]
    assert planned_points(walk, factors, design="paired") == [(2, 0.0), (3, 1.0)]
    assert planned_points(walk, {"drift": 2.0}, design=pd.DataFrame({"length": [4, 5]})) == [
        (4, 2.0),
        (5, 2.0),
    ]
    assert planned_points(walk, {"length": [2, 3]}, nested={"length == 3": {"drift": [1.0, 2.0]}}) == [
        (2, 0.0),
        (3, 1.0),
        (3, 2.0),
    ]


def test_the_type_of_a_parameter_determines_its_numbers(walk: Any) -> None:
    found = planned_points(walk, {"length": "1..10", "drift": "0..1"}, design="sobol", points=16)
    assert {type(length) for length, _ in found} == {int}
    assert len({drift for _, drift in found}) == 16
    with pytest.raises(InputError, match="length takes only whole numbers"):
        build_plan(walk, {"length": "1..2.5"}, 1, 0, (), design="random", points=2)


def test_a_parameter_without_a_type_takes_the_numbers_that_the_ends_of_its_range_show() -> None:
    class Untyped(mesa.Model):
        def __init__(self, width=10, rng=None):
            super().__init__(rng=rng)

    for given, kind in (("1..30", int), ("0.5..3", float)):
        found = planned_points(Untyped, {"width": given}, design="sobol", points=4)
        assert {type(width) for (width,) in found} == {kind}


def test_the_control_and_where_work_with_a_sample(walk: Any) -> None:
    factors = {"length": "1..9", "drift": [0.0, 1.0, 2.0]}
    result = sweep(
        walk, factors, design="random", points=8, control={"drift": 0.0}, where="length > 3", seed=1
    )
    runs = result.runs
    treated = runs[runs["run"] != runs["control"]]
    untreated = runs.set_index("run").loc[treated["control"]]
    assert (treated["length"] > 3).all()
    assert 0 < len(treated) < 8
    assert set(treated["drift"]) == {1.0, 2.0}
    assert set(untreated["drift"]) == {0.0}
    assert untreated["length"].tolist() == treated["length"].tolist()
    # the steps of both walks have the same random numbers
    assert result.changes()["end"].tolist() == pytest.approx((treated["drift"] * treated["length"]).tolist())


def test_a_sampled_sweep_can_be_continued_and_selected(walk: Any, tmp_path: Path) -> None:
    arguments: Any = {"design": "latin-hypercube", "points": 6, "seed": 2, "out": tmp_path}
    first = sweep(walk, {"length": [2, 3], "drift": "0..1"}, **arguments).runs
    assert resume(tmp_path).runs.equals(first)
    assert sweep(walk, {"length": [2, 3], "drift": "0..1"}, **arguments).runs.equals(first)
    result = Result.open(tmp_path)
    assert sorted(result.factors["length"]) == [2, 3]
    assert len(result.select(length=2).runs) == 3
    assert result.replay(4, walk).scenario.drift == first["drift"][4]


@pytest.mark.parametrize(
    ("factors", "arguments", "complaint"),
    [
        ({"drift": [0, 1]}, {"design": "sobl"}, "unknown design 'sobl'; did you mean 'sobol'"),
        (
            {"drift": [0, 1]},
            {"most": 4},
            "most=4 limits the replicates of a sweep with a precision; add until",
        ),
        ({"drift": 0}, {"until": {"end": 1}, "replicates": 5, "most": "9"}, "most='9' must be an integer"),
        ({"drift": [0, 1]}, {"points": 4}, "points=4 is the size of a sample"),
        (
            {"drift": "0..1"},
            {"design": "sobol", "points": 4, "seed": -1},
            "seed=-1 must be a non-negative integer",
        ),
        ({"drift": [0, 1]}, {"design": "paired", "nested": {"drift > 0": {"length": 2}}}, "need a full grid"),
        ({"length": [1, 2]}, {"design": pd.DataFrame({"drift": [1]})}, "add a column length to it"),
        (
            {"length": 1},
            {"design": pd.DataFrame({"length": [1]})},
            "length is a column of the table and also a factor",
        ),
        (3, {"design": "paired"}, "factors=3 must be a dict"),
    ],
)
def test_invalid_arguments_are_reported_before_any_run(
    walk: Any, factors: Any, arguments: Any, complaint: str, tmp_path: Path
) -> None:
    with pytest.raises(InputError, match=complaint):
        sweep(walk, factors, out=tmp_path / "new", **arguments)
    assert not (tmp_path / "new").exists()


def test_a_list_as_a_single_level_needs_more_brackets() -> None:
    arguments: Any = {"replicates": 1, "seed": 0, "record": ()}
    with pytest.raises(
        InputError, match=r"if the whole list is one level of network\.offsets, put it in one more pair"
    ):
        build_plan("averaging", {"network": "circulant", "network.offsets": [1, 2]}, **arguments)
    right = {"network": "circulant", "network.offsets": [[1, 2]]}
    assert build_plan("averaging", right, **arguments).design.point(0)["network.offsets"] == [1, 2]
    with pytest.raises(InputError) as caught:
        build_plan("averaging", {"traitors": [0.5, 1]}, **arguments)
    assert "brackets" not in str(caught.value)


def test_the_design_of_a_result_can_be_run_again(walk: Any, tmp_path: Path) -> None:
    factors = {"length": [2, 3], "drift": "0..1"}
    first = sweep(walk, factors, design="random", points=5, control={"length": 2}, out=tmp_path)
    again = sweep(walk, first.design, out=tmp_path)
    assert again.runs.equals(first.runs)
    assert sweep(walk, first.design).runs.drop(columns="seconds").equals(first.runs.drop(columns="seconds"))


def test_all_points_of_a_sample_with_a_control_are_treated(walk: Any) -> None:
    factors = {"length": "1..9", "drift": [0.0, 1.0, 2.0]}
    found = planned_points(walk, factors, design="random", points=8, control={"drift": 0.0})
    assert len([drift for _, drift in found if drift]) == 8


def test_a_sample_has_whole_numbers_if_the_default_is_one(tmp_path: Path) -> None:
    (tmp_path / "plain.py").write_text(
        "import mesa\n"
        "class Plain(mesa.Model):\n"
        "    def __init__(self, n=10, share=0.5, rng=None):\n"
        "        super().__init__(rng=rng)\n"
        "        list(range(n))\n"
        "    def step(self):\n"
        "        self.running = False\n"
    )
    runs = sweep(
        f"{tmp_path / 'plain.py'}:Plain", {"n": "5..50", "share": "0..1"}, design="random", points=4
    ).runs
    assert (runs["status"] == "ok").all()
    assert runs["n"].dtype == "int64"
    assert (runs["share"] % 1 > 0).all()


@pytest.mark.parametrize("design", ["random", "latin-hypercube", "sobol"])
def test_each_point_of_a_sample_has_its_own_random_numbers(design: str) -> None:
    sample = sweep(
        "averaging", {"tolerance": "1e-6..1e-5", "max_steps": 1}, design=design, points=8, replicates=2
    )
    assert sample.runs["seed"].nunique() == sample.runs["initial_mean"].nunique() / 2 == 8
    grid = sweep("averaging", {"tolerance": [1e-6, 1e-5], "max_steps": 1}, replicates=2)
    assert grid.runs["initial_mean"].nunique() == 2
    run = sample.replay(5)
    assert run.outcome()["initial_mean"] == sample.runs["initial_mean"][5]


@pytest.mark.heavy
def test_intervals_over_a_sample_cover_the_mean() -> None:
    # the initial opinions are uniform, so their mean is 0.5
    factors = {"network": "complete(n=4)", "tolerance": "1e-6..1e-5", "max_steps": 1}
    means = []
    for seed in range(60):  # without folders of results, which would take most of the time
        plan = build_plan("averaging", factors, 1, seed, (), design="random", points=16)
        packets = compute_in_process(plan.job, split_into_blocks(plan, np.zeros(16, dtype=bool), 1))
        found = [mean for packet in packets for mean in unpack(packet.payload).outcomes["initial_mean"]]
        means.append(np.array(found))
    # 2.13 is the quantile for 15 degrees of freedom; common numbers would cover about 30 %
    covered = [abs(each.mean() - 0.5) < 2.13 * each.std(ddof=1) / 4 for each in means]
    assert sum(covered) >= 48  # binomial with 60 trials and 0.95: fails with a probability of 1e-5


def test_parts_of_a_sample_can_be_merged(walk: Any, tmp_path: Path) -> None:
    arguments: Any = {"design": "random", "points": 4, "seed": 2}
    whole = sweep(walk, {"drift": "0..1"}, **arguments)
    for part in ("1/2", "2/2"):
        sweep(walk, {"drift": "0..1"}, part=part, out=tmp_path, **arguments)
    assert merge(tmp_path).runs["seed"].tolist() == whole.runs["seed"].tolist()


def test_a_control_run_has_the_random_numbers_of_its_treatment(walk: Any) -> None:
    runs = sweep(walk, {"length": "3..9", "drift": 1}, design="random", points=3, control={"drift": 0}).runs
    seeds = runs.set_index("run")["seed"]
    assert (seeds[runs["control"]].to_numpy() == runs["seed"].to_numpy()).all()
    assert runs["seed"].nunique() == 3


@pytest.mark.parametrize("below", ["silent", 3, None])
def test_nested_factors_must_be_a_dict(below: Any) -> None:
    with pytest.raises(InputError, match="must be a dict with the levels of each factor"):
        build_plan("averaging", {"traitors": [0, 1]}, 1, 0, (), nested={"traitors > 0": below})


@pytest.mark.parametrize("network", ["ring(n=5)", "erdos-renyi(n=5, p=0.9)"])
@pytest.mark.parametrize(("traitors", "names_where"), [([1, 7], True), ([7, 8, 1], True), ([7, 8], False)])
def test_the_refusal_of_some_points_names_where(network: str, traitors: list[int], names_where: bool) -> None:
    factors = {"network": network, "traitors": traitors}
    with pytest.raises(InputError, match=r"traitors=[78]") as caught:
        build_plan("averaging", factors, 1, 0, ())
    assert ("use where" in str(caught.value)) == names_where
    if names_where:
        assert len(build_plan("averaging", factors, 1, 0, (), where="traitors < 4").design) == 1


@pytest.mark.parametrize(
    ("factors", "control", "shared"),
    [
        ({}, {"traitors": 0}, "the 8 points of the sample share one seed"),
        ({"periods": [1, 2]}, {"traitors": 0}, "the 8 points of the sample share 2 seeds"),
        ({"accidents": "0.1..0.2"}, {"traitors": 0}, None),
        ({}, None, None),
    ],
)
def test_a_sample_whose_points_share_their_controls_gets_a_caution(
    factors: dict[str, Any], control: dict[str, int] | None, shared: str | None
) -> None:
    sampled = {"traitor_share": "0.05..0.5", "conduct": "bluff", **factors}
    plan = build_plan("market", sampled, 1, 1, (), design="sobol", points=8, control=control)
    cautions = [caution for caution in list_plan_cautions(plan) if caution.kind == "shared-seeds"]
    assert [caution.partition(" with ")[0] for caution in cautions] == ([shared] if shared else [])


@pytest.mark.parametrize(
    ("where", "points"),
    [
        ("network == 'ring'", [("ring", 0), ("ring", 1)]),
        ("network == 'ring' or traitors == 0", [("ring", 0), ("ring", 1), ("complete", 0)]),
        ("network != 'ring' or traitors == 0", [("ring", 0), ("complete", 0), ("complete", 1)]),
        (
            "network == 'ring(n=22)' or traitors == 0",
            [("ring(n=22)", 0), ("ring(n=22)", 1), ("complete(n=22)", 0)],
        ),
        ("traitors == 1", [("ring(n=22)", 1), ("complete(n=22)", 1)]),
    ],
)
def test_condition_selects_networks_that_adopt_a_size(where: str, points: list[tuple[str, int]]) -> None:
    plan = build_plan("market", {"network": ["ring", "complete"], "traitors": [0, 1]}, 1, 0, (), where=where)
    planned = [plan.design.point(number) for number in range(len(plan.design))]
    assert [(str(point["network"]), point["traitors"]) for point in planned] == points
    # the runs use these scenarios
    assert list(plan.points.scenarios.values()) == [plan.model.Scenario(**point) for point in planned]


@pytest.mark.parametrize(
    ("condition", "traitors"),
    [
        ("conduct == 'bluff(share=0.2)'", [1, 0]),
        ("conduct != 'bluff(share=0.2)'", [0, 1]),
        ('conduct in ["bluff(0.5)", "bluff(share=0.2)"]', [1, 1]),
        ("conduct == 'bluff'", [1, 0]),
        ("conduct.str.startswith('bluff(share=0.2)') or conduct == 'bluff'", [1, 0]),
    ],
)
def test_nested_condition_finds_level_in_any_form(condition: str, traitors: list[int]) -> None:
    factors = {"conduct": ["bluff(share=0.2)", "bluff(share=0.5)"]}  # the first has the default share
    points = planned_points("negotiation", factors, nested={condition: {"traitors": 1}})
    assert [count for _, count in points] == traitors


def test_nested_factor_can_have_a_control() -> None:
    nested = {"traitors > 0": {"conduct": ["silent", "extreme"]}}
    points = planned_points("averaging", {"traitors": [0, 1]}, nested=nested, control={"conduct": "honest"})
    labels = [(traitors, str(conduct)) for traitors, conduct in points]
    assert labels == [(0, "stubborn"), (1, "silent"), (1, "extreme"), (0, "honest"), (1, "honest")]


def test_sample_says_which_controls_fit_a_parameter_of_the_conduct() -> None:
    factors = {"conduct": "bluff", "conduct.share": "0.0..1.0", "traitors": 1}
    sample: dict[str, Any] = {"design": "random", "points": 2}
    with pytest.raises(
        InputError, match=r"keep conduct\.share, so use one of its values as the control, or traitors=0$"
    ):
        planned_points("negotiation", factors, control={"conduct": "honest"}, **sample)
    assert len(planned_points("negotiation", factors, control={"conduct.share": 0}, **sample)) == 3
    assert len(planned_points("negotiation", factors, control={"traitors": 0}, **sample)) == 4


def test_a_control_can_name_a_column_of_a_table() -> None:
    table = pd.DataFrame({"network.n": [3, 5, 7], "discount": [0.5, 1.0, 0.9]})
    design = build_plan("legislature", {}, 1, 0, (), design=table, control={"discount": 1.0}).design
    points = [tuple(design.point(number).values()) for number in range(len(design))]
    assert points == [(3, 0.5), (7, 0.9), (3, 1.0), (5, 1.0), (7, 1.0)]
    assert design.find_control_points(range(5)).tolist() == [2, 4, 2, 3, 4]


def test_a_control_without_traitors_fits_a_table_of_shares() -> None:
    table = pd.DataFrame({"traitor_share": [0.1, 0.2]})
    design = build_plan("market", {}, 1, 0, (), design=table, control={"traitors": 0}).design
    assert design.levels == {"traitor_share": (0.1, 0.2, 0)}
