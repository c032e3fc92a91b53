"""A caption states the settings that its figure does not show, and titles say whose result or parameter is meant."""

import accord
import matplotlib.pyplot as plt
import mesa
from accord.analysis.vocabulary.definitions import define_in_words
from accord.analysis.vocabulary.factors import name_factor
from accord.analysis.vocabulary.results import name_result
from accord.analysis.vocabulary.setting_sentences import state_settings
from accord.analysis.vocabulary.settings import describe_fixed_settings, describe_named_levels


def describe(result, shown=()):
    return describe_fixed_settings(result, state_settings(result, result.runs, shown))


def test_defaults_are_stated_only_where_they_have_an_effect():
    result = accord.sweep("averaging", network="ring(n=7)", traitors=[0, 1], max_steps=2, seed=1)
    start = (
        "There are 7 parties on a ring. Updates follow the linear rule, runs have at most 2 steps, and initial values "
        "are uniform between 0 and 1."
    )
    deeds = "The traitor is placed at random and quotes a fixed value."
    assert describe(result) == f"{start} {deeds}"
    assert describe(result.select(traitors=0), shown=["weights"]) == start


def test_a_part_with_a_varied_parameter_has_no_fixed_default():
    result = accord.sweep("negotiation", {"tactic.beta": [0.2, 1], "rivals.beta": [2, 3], "deadline": 4})
    assert describe(result) == (
        "There are 2 parties. The deadline is 4 rounds, the first party uses the time-dependent tactic, opponents use "
        "the time-dependent tactic, bargaining is by alternating offers, and preferences over 3 issues are random."
    )
    assert [str(name_factor(result.runs, name)) for name in ("tactic.beta", "rivals.beta")] == [
        "First party's concession exponent β",
        "Opponents' concession exponent β",
    ]


def test_a_fixed_list_is_stated():
    result = accord.sweep("price-ledger", {"witnesses": [(0, 1, 5)], "pairs": 1})
    assert describe(result).endswith(" Further settings: witnesses = [0, 1, 5].")


def test_none_is_no_default_if_it_switches_something_off():
    assert "there is no open-loop load" in describe(accord.sweep("servers", {"rate": None, "commands": 1}))
    assert "there are no events" in describe(accord.sweep("dispatch", {"events": None}))


class Lottery(mesa.Model):
    def __init__(self, size=1, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"outcome_count": lambda model: size})
        self.datacollector.collect(self)
        self.running = False


def test_a_reporter_can_have_the_name_of_a_result_of_negotiations():
    assert describe(accord.sweep(Lottery, size=3, workers=1)) == "The size is 3."


def test_named_levels_are_defined_if_they_are_shown():
    rivals = accord.named(
        {"hard": "time-dependent(beta=0.1)", "Tit-for-tat": "tit-for-tat", "soft": "time-dependent(beta=3)"}
    )
    result = accord.sweep("negotiation", rivals=rivals, deadline=accord.named({"short": 3, "long": 9}))
    sentence = describe_named_levels(result.select(rivals="hard"), ["rivals", "deadline"])
    assert (
        sentence == "“hard” stands for Time-dependent (β = 0.1); “short” stands for 3; “long” stands for 9."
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
    assert ": table of parties = people.csv." in describe(accord.sweep("averaging", settings))


def test_the_captions_define_named_levels_with_their_default_sizes():
    networks = {"Lattice": "watts-strogatz(n=8, k=4, p=0)", "Rewired": "watts-strogatz(n=8, k=4, p=0.3)"}
    result = accord.sweep("price-ledger", {"network": networks, "traitors": [0, 1], "pairs": 1}, seed=1)
    for grid in (result.plot("true_share"), accord.plot(result.tolerance())):
        assert "“Rewired” stands for Watts-Strogatz (n = 8, k = 4, p = 0.3)." in grid.caption
        plt.close(grid.figure)
