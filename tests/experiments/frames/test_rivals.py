"""With a capacity and without roles, all parties of a negotiation play `tactic`. Nobody may be misled about this."""

import pytest
from accord import sweep
from accord.analysis.runs.stored_scenarios import list_setting_cautions
from accord.core.errors import SettingWarning
from accord.models import Negotiation

GAME = {"domain": "pie(steps=10)", "deadline": 3}
USUAL = "time-dependent"


@pytest.mark.parametrize(
    ("tactic", "played"),
    [
        ({"tactic": "stubborn"}, "stubborn"),
        ({"tactic.beta": 2.0}, "time-dependent(beta=2.0)"),
        ({"tactic": "time-dependent(beta=2)", "tactic.k": 0.1}, "time-dependent(beta=2.0, k=0.1)"),
    ],
)
def test_runs_name_the_rival_that_played(tactic, played):
    with pytest.warns(SettingWarning) as warned:
        result = sweep(
            "negotiation", {**GAME, **tactic, "rivals": USUAL, "capacity": [None, 9]}, record=["parties"]
        )
    first, second = (str(warning.message) for warning in warned)
    assert first.startswith("rivals=time-dependent does not play")
    assert second.startswith("capacity also changes the tactics")
    rivals = result.parties.query("step == 0 and party == 1")["tactic"].tolist()
    assert result.runs["rivals"].tolist() == result.tidy()["rivals"].tolist() == rivals == [USUAL, played]


@pytest.mark.parametrize("rivals", [{"rivals": USUAL}, {"rivals": USUAL, "rivals.beta": 0.2}])
def test_selections_and_reports_follow_the_rival_that_played(rivals):
    with pytest.warns(SettingWarning):
        result = sweep("negotiation", {**GAME, "tactic": "micro", **rivals, "capacity": [None, 1]})
    assert result.select(rivals="micro").runs["run"].tolist() == [1]
    assert result.runs.filter(like="rivals.").loc[1].isna().all()
    for factor, level in rivals.items():
        assert result.select(**{factor: level}).runs["run"].tolist() == [0]
    assert list_setting_cautions(result.runs)[-1].startswith("capacity also changes the tactics")


def test_a_sweep_warns_if_a_capacity_replaces_the_default_rivals():
    with pytest.warns(SettingWarning, match="capacity also changes the tactics"):
        sweep("negotiation", {**GAME, "tactic": "micro", "capacity": [None, 1]})


@pytest.mark.parametrize(
    "factors",
    [
        {"tactic": "micro", "rivals": "micro"},
        {"tactic": "micro", "rivals": USUAL, "roles": [{0: "second", 1: "first"}]},
    ],
)
def test_nothing_changes_if_the_rivals_play(factors):
    runs = sweep("negotiation", {**GAME, **factors, "capacity": [None, 1]}).runs
    assert runs["rivals"].tolist() == [factors["rivals"]] * 2


def test_a_changed_copy_has_the_given_rivals():
    scenario = Negotiation.Scenario(tactic="micro", rivals=USUAL, capacity=1)
    assert (str(scenario.rivals), str(scenario.but(capacity=None).rivals)) == ("micro", USUAL)
