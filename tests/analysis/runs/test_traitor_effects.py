"""Readers see the changes in place of the gains, and the honest mean of a reporter before the mean of all agents."""

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.robustness.trials import suggest_columns
from accord.analysis.runs.headlines import find_headlines

STAR = {
    "network": "star(n=5)",
    "domain": "trade(value=80, cost=30)",
    "placement": "first",
    "conduct": "bluff(share=0.4)",
}
LIES = {"placement": "first", "conduct": "stubborn(value=55)", "max_steps": 2}
PEOPLE = pd.DataFrame({"name": list("abcdef"), "role": ["seller", "buyer"] * 3})
ROLES = STAR | {"network": "ring(n=6)", "parties": PEOPLE, "roles": "attribute(name=role)"}
ROLE_CHANGES = ("honest_change_buyer", "honest_change_seller")
NO_TRAITORS = {"traitors": 0}


class Toll(accord.Society):
    """In each step, the agents pay node 0 the toll that they hear from it. Two of them also adopt this toll."""

    def __init__(self, pays=True, reporter="", network="complete(n=6)", **settings):
        super().__init__(mesa.Agent, network=network, **settings)
        self.pays = pays
        for name, value in {"toll": 50.0, "loot": 0, "purse": 100, "clean": True, "multiplier": 1}.items():
            self.agents.set(name, value)
        self.datacollector = mesa.DataCollector(agent_reporters={reporter: reporter} if reporter else {})

    def step(self):
        keeper, *others = self.at
        for agent in others:
            toll = self.hear(agent, keeper, "toll")
            if self.pays:
                agent.gain -= toll
                keeper.gain += toll
            if agent in others[:2]:
                agent.toll = toll
        if keeper.is_traitor:
            keeper.loot += 3
            keeper.purse += 3
            keeper.clean = False
            keeper.multiplier *= 2
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def star():
    return accord.sweep("negotiation", STAR, traitors=[0, 1], deadline=[100, 101], seed=1, workers=1)


@pytest.fixture(scope="module")
def tolls():
    return accord.sweep(Toll, LIES, traitors=[0, 1], replicates=2)


@pytest.fixture(scope="module")
def roles():
    return accord.sweep("negotiation", ROLES, traitors=[0, 2], replicates=2, workers=1)


def read_note(grid):
    return " ".join(grid.figure.get_suptitle().split())


def list_crosses(ax):
    return [x for line in ax.lines if line.get_marker() == "x" for x in line.get_xdata()]


def read_titles(summary):
    return str(summary).splitlines()[0].split()


def test_the_changes_are_printed_in_place_of_the_gains_and_appended_to_the_frame(star):
    summary = star.summary()
    assert read_titles(summary)[-2:] == ["honest_change", "traitor_change"]
    assert "honest_gain" not in str(summary)
    results = [name for name in summary.columns if name.endswith(("_gain", "_change"))]
    assert results[1:3] == ["honest_gain", "traitor_gain"]
    assert results[-2:] == ["honest_change", "traitor_change"]
    assert list(star.to_pandas().columns[-2:]) == ["honest_change", "traitor_change"]
    assert {"Honest change", "Traitor change"} <= {*build_short_summary(star)[0].columns}


def test_against_no_traitors_the_changes_appear_as_themselves(star):
    row = star.select(deadline=100).summary(against=NO_TRAITORS).iloc[0]
    assert row[["honest_change", "traitor_change", "honest_gain"]].tolist() == pytest.approx([-12, 48, -30])
    assert pd.isna(row["traitor_gain"])
    assert "Change in gain per traitor" in star.latex(against=NO_TRAITORS)


@pytest.mark.heavy
def test_the_gains_stay_in_other_comparisons_and_without_traitors(star):
    assert "honest_gain" in read_titles(star.summary(against={"deadline": 100}))
    assert "Difference in gain per honest party" in star.latex("honest_gain", against={"deadline": 100})
    assert "Change in" not in star.latex(against={"deadline": 100})
    assert "honest_change" not in star.select(traitors=0).summary().columns
    assert "honest_change" in find_headlines(star.select(traitors=1)).names


def test_neither_honest_result_leads_if_a_whole_setting_lacks_the_changes():
    factors = {"traitors": [0, 1], "network": ["star(n=6)", "star(n=7)"]}
    result = accord.sweep(Toll, LIES | factors, where="traitors == 1 or network == 'star(n=6)'")
    assert result.runs["honest_change"].count() == 2
    assert find_headlines(result).names == ("traitor_gain",)


def test_the_changes_are_not_shown_if_until_stops_the_runs_without_traitors_early():
    settings = {"traitors": [0, 4], "conduct": "breach", "replicates": 5, "most": 10, "seed": 1}
    result = accord.sweep("market", until={"honest_gain": 0.3}, workers=1, **settings)
    assert result.runs.groupby("traitors").size().tolist() == [5, 10]
    assert {"honest_gain", "honest_change"}.isdisjoint(find_headlines(result).names)
    assert "honest_gain" in find_headlines(result.select(traitors=4)).names


def test_the_changes_of_the_roles_come_before_the_gains_of_the_sides(roles):
    names = find_headlines(roles).names
    start = names.index("honest_change")
    assert names[start : start + 4] == ("honest_change", "traitor_change", *ROLE_CHANGES)
    assert start + 4 <= min(8, names.index("first_role_gain"))
    assert set(ROLE_CHANGES) <= set(str(roles.summary()).partition("Not shown")[0].split())


def test_the_changes_of_the_roles_follow_a_leading_gain_of_a_side():
    result = accord.sweep("negotiation", ROLES, traitors=[0, 1], capacity=1)
    assert find_headlines(result).names[:5] == (
        "first_role_gain",
        "honest_change",
        "traitor_change",
        *ROLE_CHANGES,
    )
    assert "Honest change seller" in build_short_summary(result)[0].columns


@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_report_states_each_change_once_and_against_no_traitors(tmp_path):
    report = accord.sweep(Toll, LIES, traitors=[1, 0]).report(tmp_path).read_text()
    assert (
        "Change in gain per honest party with 1 traitor, compared with the runs without traitors: lower (-10)"
        in report
    )
    assert "Change in gain per honest party: mean at each setting." in report
    assert "| 1 | -10 |" in report


def test_a_listing_does_not_count_the_gaps_of_a_column_that_it_leaves_out(tolls):
    assert "missing" not in tolls.latex("honest_gain", "traitor_gain", against=NO_TRAITORS)


def test_robustness_shows_a_setting_with_traitors_if_nothing_moves():
    result = accord.sweep(Toll, LIES, traitors=[0, 1])
    table = result.robustness("honest_change", reporter=["toll"], replicates=3)
    assert table[["before", "after"]].to_numpy().tolist() == [[-10, -10]]


def test_the_plot_of_a_society_has_the_change(tolls):
    ax = tolls.plot().ax
    assert ax.get_ylabel() == "Change in gain per honest party"
    assert ax.lines[0].get_ydata().tolist() == [0, -10]
    assert list(ax.lines[-1].get_ydata()) == [0, 0]
    assert tolls.plot("traitor_change", against=NO_TRAITORS).ax.lines[0].get_ydata().tolist() == [50]


def test_the_default_plot_keeps_its_result_and_notes_the_changes(star):
    grid = star.plot()
    assert grid.ax.get_ylabel() == "Share of possible gains realised"
    assert grid.ax.lines[0].get_ydata().tolist() == [1, 1]
    assert (
        read_note(grid)
        == "The traitors leave this mean unchanged, but they do change the gains of honest parties."
    )
    assert read_note(star.plot("realised_efficiency")) == ""


def test_the_plot_of_the_changes_does_not_count_runs_without_traitors_as_missing(star):
    grid = star.select(deadline=100).plot(["honest_change", "traitor_change"])
    assert "value" not in read_note(grid)
    for ax, change in zip(grid.axes.flat, (-12, 48), strict=True):
        assert ax.lines[0].get_ydata()[-1] == change
        assert list(ax.lines[-1].get_ydata()) == [0, 0]
        assert list_crosses(ax) == []


@pytest.mark.heavy
def test_a_change_is_still_missing_in_a_run_with_traitors():
    result = accord.sweep("negotiation", ROLES, traitors=[0, 1, 2], workers=1)
    grid = result.plot("traitor_change_buyer")  # the first traitor is a seller
    assert "Of 3 runs, 1 has no value." in read_note(grid)
    assert "No value" in [text.get_text() for text in grid.legend.get_texts()]
    assert list_crosses(grid.ax) == [1]


@pytest.mark.heavy
def test_the_honest_change_is_worth_testing_if_it_is_shown(star):
    shown = ["deal_share", "honest_change"]
    assert suggest_columns(star, shown) == shown
    assert suggest_columns(star, ["realised_efficiency", "honest_gain"]) == ["realised_efficiency"]
    without_baseline = accord.sweep("negotiation", STAR, traitors=1, workers=1)
    assert suggest_columns(without_baseline, shown) == ["deal_share"]


def test_robustness_repeats_the_runs_without_traitors_that_a_selection_lacks(tolls):
    table = tolls.select(traitors=1).robustness(max_steps=[3], replicates=6)
    assert table[["before", "after"]].to_numpy().tolist() == [[-10, -15]]


@pytest.mark.parametrize(
    ("reporter", "names"),
    [
        ("toll", ("honest_toll", "toll")),
        ("clean", ("honest_clean", "clean")),
        ("loot", ("loot", "honest_loot")),
        ("multiplier", ("multiplier", "honest_multiplier")),
        ("purse", ("purse", "honest_purse")),
    ],
)
def test_the_honest_mean_comes_first_unless_only_traitors_change_the_reporter(reporter, names):
    result = accord.sweep(Toll, LIES, pays=False, reporter=reporter, traitors=[0, 1])
    assert find_headlines(result).names == names
    assert find_headlines(result.select(traitors=0)).names == (reporter,)
    assert [name for name in result.summary().columns if name in names] == [reporter, f"honest_{reporter}"]


@pytest.mark.parametrize(
    ("reporter", "recorded", "label", "last"),
    [
        ("toll", ["steps"], "Toll (honest agents)", 52),
        ("toll", ["trajectories"], "Toll (honest agents)", 52),
        ("loot", ["steps", "trajectories"], "Loot", 1),
    ],
)
def test_a_curve_follows_the_same_order(reporter, recorded, label, last):
    result = accord.sweep(Toll, LIES, pays=False, reporter=reporter, traitors=1, record=recorded)
    ax = result.plot(x="step").ax
    assert (ax.get_ylabel(), ax.lines[0].get_ydata()[-1]) == (label, last)
