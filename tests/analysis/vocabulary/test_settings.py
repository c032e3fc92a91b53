"""A caption states the settings that its figure does not show, and titles say whose result or parameter is meant."""

import accord
import matplotlib.pyplot as plt
import mesa
from accord.analysis.vocabulary.definitions import define_in_words
from accord.analysis.vocabulary.factors import name_factor
from accord.analysis.vocabulary.results import name_result
from accord.analysis.vocabulary.setting_sentences import state_settings


def describe(result, shown=()):
    return state_settings(result, result.runs, shown).write()


def test_defaults_are_stated_only_where_they_have_an_effect():
    result = accord.sweep("averaging", network="ring(n=7)", traitors=[0, 1], max_steps=2, seed=1)
    start = (
        "There are 7 parties on a ring. Updates follow the linear rule. Runs last 2 steps. Initial values "
        "are uniform between 0 and 1."
    )
    deeds = "The traitor is placed at random and sticks to its initial value."
    assert describe(result) == f"{start} {deeds}"
    assert describe(result.select(traitors=0), shown=["weights"]) == start.replace(
        "ring", "ring, and no traitors"
    )


def test_a_part_with_a_varied_parameter_has_no_fixed_default():
    result = accord.sweep("negotiation", {"tactic.beta": [0.2, 1], "rivals.beta": [2, 3], "deadline": 4})
    assert describe(result) == (
        "There are 2 parties. Bargaining is by alternating offers. The first party uses the time-dependent tactic. "
        "Opponents use the time-dependent tactic. The deadline is 4 rounds. Preferences over 3 issues are random."
    )
    assert [str(name_factor(result.runs, name)) for name in ("tactic.beta", "rivals.beta")] == [
        "First party's concession exponent β",
        "Opponents' concession exponent β",
    ]


def test_a_fixed_list_is_stated():
    result = accord.sweep("price-ledger", {"witnesses": [(0, 1, 5)], "pairs": 1})
    assert "The witnesses are nodes 0, 1 and 5." in describe(result)


def test_none_is_no_default_if_it_switches_something_off():
    assert "There is no open-loop load" in describe(accord.sweep("servers", {"rate": None, "commands": 1}))
    assert "events = none" in describe(accord.sweep("dispatch", {"events": None}))


class Lottery(mesa.Model):
    def __init__(self, size=1, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"outcome_count": lambda model: size})
        self.datacollector.collect(self)
        self.running = False


def test_a_reporter_can_have_the_name_of_a_result_of_negotiations():
    assert describe(accord.sweep(Lottery, size=3, workers=1)) == "The runs use size = 3."


def test_named_levels_are_defined_if_they_are_shown():
    rivals = accord.named(
        {"hard": "time-dependent(beta=0.1)", "Tit-for-tat": "tit-for-tat", "soft": "time-dependent(beta=3)"}
    )
    result = accord.sweep("negotiation", rivals=rivals, deadline=accord.named({"short": 3, "long": 9}))
    hard = result.select(rivals="hard")
    sentence = state_settings(hard, hard.runs, ["rivals", "deadline"]).names
    assert (
        sentence == "“hard” means that opponents use the time-dependent tactic with β = 0.1. "
        "“short” means that the deadline is 3 rounds; “long” means that the deadline is 9 rounds."
    )


def test_gains_name_the_buyer_only_if_all_runs_are_trades():
    result = accord.sweep("negotiation", domain=["trade", "pie"], deadline=4)
    assert str(name_result(result.runs, "first_party_gain")) == "Gain of the first party"
    trades = result.select(domain="trade").runs
    assert str(name_result(trades, "first_party_gain")) == "Gain of the buyer"
    assert str(name_result(trades, "other_roles_gain")) == "Gain per seller"


def test_the_duration_is_a_time_to_convergence_only_if_no_run_diverged():
    result = accord.sweep("averaging", network="complete(n=4)", seed=1)
    assert define_in_words(result, "steps") == (
        "Time to convergence: number of steps until the honest opinions come to rest."
    )
    diverged = result.runs.assign(termination="violated")
    assert str(name_result(diverged, "steps")) == "Duration of a run (steps)"


def test_a_table_of_parties_is_known_by_its_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "people.csv").write_text("name,opinion\n0,0.1\n1,0.3\n2,0.8\n")
    settings = {"network": "ring(n=3)", "parties": "people.csv", "initial": "attribute(name=opinion)"}
    assert "The parties come from the file “people.csv”" in describe(accord.sweep("averaging", settings))


def test_the_captions_define_named_levels_with_their_default_sizes():
    networks = {"Lattice": "watts-strogatz(n=8, k=4, p=0)", "Rewired": "watts-strogatz(n=8, k=4, p=0.3)"}
    result = accord.sweep("price-ledger", {"network": networks, "traitors": [0, 1], "pairs": 1}, seed=1)
    definition = (
        "“Rewired” is a Watts-Strogatz network of 8 nodes with degree 4 and rewiring probability 0.3."
    )
    for grid in (result.plot("true_share"), accord.plot(result.tolerance())):
        assert definition in grid.caption
        plt.close(grid.figure)
