"""Searches in several settings: each has the levels of its own points."""

from accord.analysis.questions.searches import are_numbers, run_searches, searches_of
from accord.experiments.plans.plan import Plan

FACTORS = {"network": ["complete(n=4)", "complete(n=7)"], "traitors": [2, 0, 1, 3], "max_steps": 3}


def test_each_setting_of_the_other_factors_has_its_own_levels() -> None:
    plan = Plan.of("averaging", FACTORS, 5, 0, (), "traitors <= 1 or network == 'complete(n=7)'")
    small, large = searches_of(plan, "traitors", 0.5, 0.95)
    assert (small.levels.tolist(), large.levels.tolist()) == ([0, 1], [0, 1, 2, 3])
    assert [plan.design.point(point)["traitors"] for point in large.points] == [0, 1, 2, 3]


def test_the_searches_share_the_runs() -> None:
    plan = Plan.of("averaging", FACTORS, 5, 0, (), "traitors <= 1")
    searches = searches_of(plan, "traitors", 0.5, 0.95)
    progress = list(run_searches(plan, searches, 7, "agreement", None, {}))
    assert progress[-1] == 7 == sum(int(each.crossing.runs.sum()) for each in searches)


def test_only_several_numbers_can_be_searched() -> None:
    assert are_numbers([0, 0.5])
    assert not any(map(are_numbers, ([1], [True, False], ["a", "b"])))
