"""The results and the texts of a society whose traitors move."""

from copy import copy

import accord
import mesa
import pytest
from accord.analysis.browser.treachery import describe_traitors
from accord.analysis.reports.choices import read_stored_choices
from accord.analysis.reports.odd import write_odd
from accord.analysis.runs.reporters import average_honest_reporters
from accord.analysis.subjects.opinions import traitors_of
from accord.experiments.migration.assumption_lines import migrate_choices

pytestmark = pytest.mark.quick

SETTINGS = {"network": "complete(n=5)", "placement": "last", "max_steps": 3}
STAYED = "2 agents were traitors at some time"


class Liar(accord.Traitor):
    def quote(self, listener):
        return 90


class Town(accord.Society):
    """Node k earns 10^k in each step. In step 2, the liar moves to node 3. Each lie takes 2 from node 0."""

    def __init__(self, successor="same", collects_first=False, **settings):
        super().__init__(lambda node, data: Poor if node < 2 else mesa.Agent, **settings)
        self.successor, self.collects_first, self.day = successor, collects_first, 0
        self.agents.set("price", 40)
        self.datacollector = mesa.DataCollector(agent_reporters={"flag": "is_traitor", "place": "node"})
        if successor == "at-once" and self.at[4].conduct:
            self.at[4].conduct, self.at[3].conduct = None, Liar

    def step(self):
        self.day += 1
        if self.collects_first:
            self.datacollector.collect(self)
        old, new = self.at[4], self.at[3]
        if self.day == 2 and old.conduct and self.successor == "same":
            old.conduct, new.conduct = None, old.conduct
        if self.successor == "always":
            new.conduct = Liar
        for agent in self.at:
            agent.gain += 10**agent.node
            if self.hear(self.at[0], agent, "price") != 40:
                agent.gain += 2
                self.at[0].gain -= 2
        if not self.collects_first:
            self.datacollector.collect(self)


class Poor(mesa.Agent):
    pass


@pytest.fixture(scope="module")
def moved():
    return accord.sweep(Town, {**SETTINGS, "traitors": [0, 1]}, record=["trajectories", "steps"], seed=1)


@pytest.fixture(scope="module")
def replaced():
    return accord.sweep(Town, {**SETTINGS, "traitors": [0, 1], "successor": "at-once"}, replicates=2, seed=1)


def test_an_agent_counts_as_a_traitor_if_it_ever_was_one(moved):
    run = moved.runs.iloc[1]
    assert (run["traitor_nodes"], run["acting_conducts"]) == ("3 4", "misreport")
    gains = {"honest_gain": 109, "traitor_gain": 16503, "honest_gain_Agent": 300, "honest_place": 1}
    changes = {"honest_change": -2, "traitor_change": 3, "honest_change_Poor": -3, "honest_change_Agent": 0}
    assert run[[*gains, *changes]].to_dict() == gains | changes
    assert average_honest_reporters(moved).query("run == 1")["honest_place"].tolist() == [1, 1, 1]
    assert moved.to_pandas("nodes").query("run == 1 and is_traitor")["party"].tolist() == [3, 4]


@pytest.mark.parametrize(("collects_first", "nodes"), [(False, [4, 3, 3]), (True, [4, 4, 3])])
def test_the_parties_show_the_traitors_of_each_step(collects_first, nodes):
    factors = {**SETTINGS, "traitors": 1, "collects_first": collects_first}
    parties = accord.sweep(Town, factors, record=["trajectories"]).parties
    assert parties.query("traitor")["party"].tolist() == nodes
    assert parties["traitor"].tolist() == parties["flag"].tolist()


def test_an_honest_control_is_averaged_over_the_same_agents():
    factors = {**SETTINGS, "traitors": 1, "conduct": "misreport"}
    result = accord.sweep(Town, factors, control={"conduct": "honest"}, replicates=2, seed=1)
    expected = {"honest_gain": -2, "traitor_gain": 3, "honest_gain_Poor": -3, "honest_gain_Agent": 0}
    assert result.changes().iloc[0][[*expected]].to_dict() == pytest.approx(expected)
    summary = result.summary(list(expected), against={"conduct": "honest"})
    assert summary.iloc[0][[*expected]].to_dict() == pytest.approx(expected)


def test_a_run_with_corrupted_agents_is_no_baseline():
    result = accord.sweep(Town, {**SETTINGS, "traitors": [0, 1], "successor": "always"})
    assert result.runs["honest_change"].isna().all()
    assert "must not corrupt agents in the runs with" in " ".join(
        str(result.summary("honest_change")).split()
    )


@pytest.mark.slow
def test_texts_name_only_the_conduct_that_acted(replaced, tmp_path):
    odd = write_odd(replaced, tmp_path).read_text()
    assert "### misreport" not in odd
    latex = " ".join(line for line in replaced.latex().splitlines() if not line.startswith("%"))
    for text in (str(replaced.summary()), latex, odd):
        words = " ".join(text.split())
        assert "The model set the conduct of agents, and" in words
        assert "liar" in words.partition("of agents, and")[2][:10].lower()
        assert STAYED in words
    assert "report" not in latex + str(replaced.summary())


@pytest.mark.slow
def test_runs_without_moves_keep_their_conduct():
    result = accord.sweep(Town, {**SETTINGS, "traitors": 1, "successor": ["nobody", "at-once"]})
    words = " ".join(str(result.summary()).split())
    assert "Traitors: misreport (default). The model set the conduct of agents in 1 of 2 runs" in words
    assert "The model set" not in str(result.select(successor="nobody").summary())


def test_a_stored_line_loses_the_replaced_conduct(replaced):
    old_folder = copy(replaced)
    stored = {"full": ["Traitors: `bluff(share=0.2)` (default). Assumptions: `a=1`."]}
    vars(old_folder).update(manifest={**replaced.manifest, "choices": migrate_choices(stored)})
    (line,) = read_stored_choices(old_folder, brief=False)
    assert line.startswith("The model set")
    assert line.endswith("count as honest. Assumptions: `a=1`.")


def test_the_browser_shows_the_present_traitors(moved):
    model = moved.replay(1)
    assert traitors_of(model).tolist() == [3]
    assert describe_traitors(model).endswith(
        "3 of 5 agents stayed honest. Traitor 3 now has the conduct misreport."
    )


def test_copied_conducts_change_no_group():
    class Copying(Town):
        def step(self):
            super().step()
            self.imitate("conduct", by="gain", rule="best")

    result = accord.sweep(Copying, {**SETTINGS, "traitors": 1, "successor": "nobody"})
    assert all(agent.conduct for agent in result.replay(0).mesa_model.at)
    assert (result.runs["traitor_nodes"].tolist(), "acting_conducts" in result.runs) == (["4"], False)


def test_an_assigned_conduct_that_cannot_act_causes_a_warning():
    class Idle(accord.Society):
        def step(self):
            self.at[0].conduct = "bluff"

    with pytest.warns(accord.agents.SettingWarning, match="conduct=bluff did not act"):
        result = accord.sweep(Idle, max_steps=2)
    assert "and no conduct acted" in " ".join(str(result.summary()).split())


def test_the_liars_can_be_the_baseline_of_honest_runs():
    result = accord.sweep(Town, {**SETTINGS, "traitors": 1, "conduct": ["misreport", "honest"]}, replicates=2)
    row = result.summary(["honest_gain", "traitor_gain"], against={"conduct": "misreport"}).iloc[0]
    assert (row["honest_gain"], row["traitor_gain"]) == pytest.approx((2, -3))


@pytest.mark.slow
def test_the_count_of_honest_agents_covers_only_the_runs_with_moves():
    result = accord.sweep(Town, {**SETTINGS, "traitors": 1, "successor": ["nobody", "same"]})
    assert f"In these runs, {STAYED}," in " ".join(str(result.summary()).split())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("column", "difference"), [("honest_gain", -2), ("traitor_gain", 3), ("honest_gain_Poor", -3)]
)
@pytest.mark.parametrize("has_control", [True, False])
def test_robustness_compares_the_same_agents_as_a_summary(column, difference, has_control):
    """In twice as many steps, the lies take twice as much. Without a control, the honest runs come second."""
    conducts = "misreport" if has_control else ["misreport", "honest"]
    control = {"conduct": "honest"} if has_control else None
    factors = {**SETTINGS, "traitors": 1, "conduct": conducts}
    result = accord.sweep(SmallTown, factors, control=control, replicates=3, seed=1)
    row = result.robustness(column, replicates=3, max_steps=6).iloc[0]
    expected = difference if has_control else -difference
    assert row["finding"].startswith("difference")
    assert (row["before"], row["after"]) == pytest.approx((expected, 2 * expected))


def test_moves_alone_make_no_difference_in_robustness():
    """If the liar stays, its lies take as much as if it moves, although other agents count as honest."""
    factors = {**SETTINGS, "traitors": 1, "conduct": "misreport"}
    result = accord.sweep(Town, factors, control={"conduct": "honest"}, replicates=3, seed=1)
    row = result.robustness("honest_gain", replicates=3, successor="nobody").iloc[0]
    assert row["finding"] == "mean at conduct=misreport"


class SmallTown(Town):
    """Node k earns only k / 10 in each step, so that the lies are no negligible part of the gains."""

    def step(self):
        super().step()
        for agent in self.at:
            agent.gain += agent.node / 10 - 10**agent.node
