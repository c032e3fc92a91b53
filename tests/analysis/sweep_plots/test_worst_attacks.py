"""A picture shows the worst of the standard attacks and placements, unless the user asks for each one."""

import accord
import pandas as pd
import pytest
from accord.analysis.statistics.worst_attacks import find_worst_end
from accord.analysis.sweep_plots.content import plan_picture
from accord.analysis.sweep_plots.estimates import Estimates
from accord.analysis.sweep_plots.picture import without_pooling
from accord.analysis.sweep_plots.roles import Choice
from accord.analysis.sweep_plots.worst_attacks import keep_worst_means
from accord.analysis.vocabulary.title import Title

SHOWN = ["traitors", "network", "mechanism"]


@pytest.fixture(scope="module")
def attacked():
    factors = {
        "traitors": [1, 3],
        "network": ["ring(n=9)", "complete(n=9)"],
        "conduct": ["silent", "forging"],
        "placement": ["random", "witnesses"],
        "mechanism": ["quorum", "merkle"],
    }
    return accord.sweep("price-ledger", factors, replicates=3, seed=1, workers=1)


def plan(result, name, **chosen):
    return plan_picture(result, [name], Choice(**chosen), None, has_one_panel=False, wraps_columns=False)


@pytest.mark.parametrize(("name", "choose"), [("true_share", "idxmin"), ("false_share", "idxmax")])
def test_each_point_is_the_worst_row_of_the_summary(attacked, name, choose):
    table = pd.DataFrame(attacked.summary(name))
    worst = table.loc[table.groupby(SHOWN, sort=False)[name].agg(choose)]
    estimates = plan(attacked, name).estimates[name]
    assert estimates.levels.to_numpy().tolist() == worst[SHOWN].to_numpy().tolist()
    expected = worst[[name, f"{name}_low", f"{name}_high"]].to_numpy(copy=True)
    if name == "false_share":  # a proven zero has no interval, so its bar has the length 0
        is_proven = worst["mechanism"] == "merkle"
        assert pd.isna(expected[is_proven, 1:]).all()
        expected[is_proven] = 0
    assert estimates.numbers[["mean", "low", "high"]].to_numpy() == pytest.approx(expected)
    assert len(worst.drop_duplicates(["conduct", "placement"])) > 1


@pytest.mark.heavy
def test_the_figure_names_the_worst_attack_and_seaborn_draws_its_runs(attacked):
    grid = attacked.plot(kind="line")
    assert (
        "the lowest mean over all levels of conduct of traitors (silent and forging) and placement of traitors "
        "(random and witnesses)."
    ) in grid.caption
    assert " ".join(grid.axes[0, 0].get_ylabel().split()) == "Share of true prices, worst attack"
    assert [ax.get_title() for ax in grid.axes.flat] == ["Mechanism: Quorum", "Mechanism: Merkle proofs"]
    means = attacked.runs.groupby([*SHOWN, "conduct", "placement"])["true_share"].mean()
    worst = means.groupby(SHOWN).min()[:, "ring(n=9)", "quorum"]
    assert grid.axes[0, 0].lines[0].get_ydata() == pytest.approx(worst.to_numpy())


def test_a_result_without_a_direction_is_averaged(attacked):
    picture = plan(attacked, "messages")
    means = attacked.runs.groupby(SHOWN, sort=False)["messages"].mean()
    assert picture.estimates["messages"].numbers["mean"].tolist() == pytest.approx(means.tolist())
    assert not picture.worst_ends
    assert picture.estimates["messages"].label.words.endswith(", mean over attacks")
    assert find_worst_end(pd.DataFrame({"model": ["mine.py:Town"], "efficiency": 1.0}), "efficiency") is None


def test_the_default_shows_the_worst_case_even_if_all_attacks_have_room(attacked):
    result = attacked.select(mechanism="quorum")
    picture = plan(result, "true_share")
    assert (picture.roles.x, picture.roles.by, picture.roles.panels) == ("traitors", "network", [])
    means = result.runs.groupby(["traitors", "network", "conduct", "placement"], sort=False)[
        "true_share"
    ].mean()
    worst = means.groupby(["traitors", "network"], sort=False).min()
    assert picture.estimates["true_share"].numbers["mean"].tolist() == pytest.approx(worst.tolist())
    assert picture.estimates["true_share"].label.words == "Share of true prices, worst attack"


def test_attacks_stay_apart_if_they_are_chosen(attacked):
    picture = plan(attacked, "true_share", by="conduct")
    assert picture.roles.combined == ["placement"]
    assert picture.estimates["true_share"].label.words == "Share of true prices, worst placement"
    roles = plan(attacked.select(mechanism="quorum"), "true_share", col="conduct", row="placement").roles
    assert (roles.panels, roles.combined) == (["conduct", "placement"], [])


def test_attacks_with_room_stay_apart_if_no_worst_one_is_known(attacked):
    result = attacked.select(mechanism="quorum")
    assert plan(result, "messages").roles.combined == []
    options = {"has_one_panel": False, "wraps_columns": False}
    assert plan_picture(result, ["true_share", "messages"], Choice(), None, **options).roles.combined == []
    # the worst difference between two networks need not come from the worst attack on either
    against = {"network": "ring(n=9)"}
    assert plan_picture(result, ["true_share"], Choice(), against, **options).roles.combined == []


def test_conducts_at_one_placement_are_compared():
    factors = {"traitors": [1, 2], "network": ["ring(n=7)", "complete(n=7)"], "conduct": "byzantine"}
    result = accord.sweep("price-ledger", factors, seed=1, workers=1)
    assert plan(result, "true_share").roles.panels == ["conduct"]
    assert plan(result.select(conduct=["silent", "forging"]), "true_share").roles.combined == []
    assert plan(result.select(network="ring(n=7)"), "true_share").roles.by == "conduct"  # one panel has room


def test_a_report_fixes_the_attack_only_if_it_cannot_show_the_worst(attacked):
    assert without_pooling(attacked, y="true_share") == (attacked, "")
    assert (
        without_pooling(attacked, y="messages")[1]
        == "conduct of traitors = Silent; placement of traitors = Random"
    )


def test_each_step_of_a_curve_has_its_own_worst_attack():
    runs = pd.DataFrame({"model": "averaging", "conduct": ["silent", "extreme"]})
    levels = runs.loc[[0, 0, 1, 1]].assign(step=[0, 5, 0, 5]).reset_index(drop=True)
    values = pd.DataFrame({0: [3.0, 2.0], 5: [1.0, 4.0]})
    curves = Estimates(levels, pd.DataFrame({"mean": [3.0, 1.0, 2.0, 4.0]}), values, Title("Error"), "")
    worst = keep_worst_means(curves, runs, ["conduct"], "highest")
    assert worst.numbers["mean"].tolist() == worst.values.mean().tolist() == [3, 4]
