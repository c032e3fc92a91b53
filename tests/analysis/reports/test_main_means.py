"""A report begins with the means of its main result, in words."""

import re

import accord
import mesa
import networkx as nx
import pytest
from accord.analysis.reports.main_means import state_main_means
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.statistics.ending_notes import describe_endings
from accord.analysis.statistics.of_result import summarise_result
from accord.analysis.vocabulary.level_phrases import write_level_phrase

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


class Sum(mesa.Model):
    """The digits of its result show its setting."""

    def __init__(self, tax=0, kind="a", zone="n", rng=None):
        super().__init__(rng=rng)
        total = 100 * tax + 10 * "abc".index(kind) + "nesw".index(zone)
        self.datacollector = mesa.DataCollector({"total": lambda _: total})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="module")
def ledgers():
    factors = {
        "mechanism": ["merkle", "quorum", "averaging"],
        "network": ["torus(rows=4, columns=4)", "petersen"],
    }
    return accord.sweep("price-ledger", factors, traitors=[0, 3, 1], pairs=1, replicates=4, seed=1, workers=1)


class Fort(mesa.Model):
    """It holds against as many traitors as it has walls. Its loss peaks at 2 traitors."""

    def __init__(self, walls=1, traitors=0, noise=0.0, rng=None):
        super().__init__(rng=rng)
        loss = 5 + walls * {0: 0, 1: 1, 2: 7, 4: 2}[traitors] + noise * self.random.random()
        self.datacollector = mesa.DataCollector({"loss": lambda _: loss})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def test_the_lines_are_quoted_without_traitors_and_where_they_differ_most():
    result = accord.sweep(Fort, walls=[3, 1], traitors=[4, 0, 2, 1], workers=1)
    assert state_main_means(result, "loss") == (
        "Without traitors, the mean of “Loss” is 5 regardless of the walls. "
        "With 2 traitors, where the difference is largest, it is 26 with 3 walls and 12 with 1 wall. "
        "With 4 traitors, it is 11 with 3 walls and 7 with 1 wall."
    )


@pytest.mark.parametrize(("noise", "verdict"), [(1.0, "do not overlap"), (1000.0, "overlap")])
def test_of_many_lines_only_the_extremes_are_named(noise, verdict):
    walls = [5, 12, 7, 1, 2, 3, 4, 6, 8, 9, 10, 11]
    result = accord.sweep(Fort, walls=walls, traitors=[0, 2, 4], noise=noise, replicates=3, seed=1, workers=1)
    text = state_main_means(result, "loss")
    assert "With 2 traitors, where the difference is largest, it is highest with 12 walls, at " in text
    assert ", and lowest with 1 wall, at " in text
    assert text.endswith(f"Their 95 % intervals {verdict}.")


def test_the_best_line_of_an_error_is_the_lowest():
    networks = [f"complete(n={n})" for n in range(4, 14)]
    result = accord.sweep("averaging", network=networks, traitors=[0, 1], max_steps=3, seed=1, workers=1)
    errors = result.runs.query("traitors == 1").set_index("nodes")["final_error"]
    text = state_main_means(result, "final_error")
    assert f"best on the complete network (n = {errors.idxmin()}), at {errors.min():.2f}" in text
    assert f"worst on the complete network (n = {errors.idxmax()})" in text


def test_a_share_of_successes_has_the_traitors_that_each_line_withstood():
    factors = {"traitors": [0, 1, 2, 4], "network": ["petersen", "complete(n=10)"]}
    result = accord.sweep("generals", factors, replicates=3, seed=1, record=[], workers=1)
    assert state_main_means(result, "succeeded") == (
        "Under the attack “forging”, all runs that tested delivery succeeded for up to 2 traitors (the next tested "
        "was 4) on the complete network and 1 traitor on the Petersen network. Without traitors, the share of "
        "successful runs is 100 % on both networks. With 2 traitors, where the difference is largest, it is "
        "100 % on the complete network; outside the proven bounds, it is 0 % on the Petersen network. "
        "With 4 traitors, it is 0 % on both networks, outside the proven bounds. In 2 of 24 runs, nobody followed the "
        "faulty sender, so delivery was not tested."
    )


class Siege(mesa.Model):
    """Each traitor changes the stock by a fixed amount."""

    def __init__(self, effect=0, traitors=0, rng=None):
        super().__init__(rng=rng)
        stock = 50 + self.random.random() + effect * traitors
        self.datacollector = mesa.DataCollector({"stock": lambda _: stock})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def test_the_answer_opens_with_the_effect_of_the_traitors_on_each_line():
    result = accord.sweep(Siege, effect=[3, 0, -7], traitors=[2, 0], replicates=8, seed=1, workers=1)
    text = state_main_means(result, "stock")
    assert re.search(
        r"significantly raise [^,]* 3, significantly lower it [^,]* -7 and do not change it", text
    )


def test_an_answer_that_names_all_lines_does_not_suggest_a_tie():
    result = accord.sweep(Siege, effect=[0.03, 0.05], traitors=[0, 2], replicates=4, seed=1, workers=1)
    text = state_main_means(result, "stock")
    assert text.startswith("Without traitors")  # so few replicates allow no verdict
    assert "overlap" not in text


def test_a_clear_change_that_fails_the_corrected_test_is_not_denied():
    result = accord.sweep(Siege, effect=-7, traitors=[0, 1, 2], replicates=6, seed=1, workers=1)
    assert "traitors seem to lower the mean of “Stock” (paired tests" in state_main_means(result, "stock")


def test_a_cause_names_the_lines_that_it_explains():
    networks = ["ring(n=12)", "complete(n=12)"]
    result = accord.sweep("price-ledger", network=networks, traitors=[0, 2], seed=1, workers=1)
    text = state_main_means(result, "true_share")
    assert "On the complete network, servers record false prices" in text


def test_an_answer_on_theft_also_has_the_efficiency():
    factors = {"conduct": "breach", "escrow": [True, False], "traitors": [0, 4], "periods": 1}
    result = accord.sweep("market", factors, replicates=2, seed=1, workers=1)
    lead, *others = find_headlines(result).names
    text = state_main_means(result, lead, others)
    assert re.search(r"the allocative efficiency is \d+ % with and without escrow", text)
    assert text.endswith("The efficiency counts a stolen unit as traded.")


def test_a_level_whose_lines_are_all_equal_is_named_once(ledgers):
    assert "100 % with Merkle proofs on both networks" in state_main_means(ledgers, "true_share")


def test_a_single_line_is_followed_along_the_traitors():
    result = accord.sweep("price-ledger", traitors=range(6), network="complete(n=12)", seed=1, workers=1)
    assert state_main_means(result, "true_share").startswith(
        "Under the attack “misreport”, the share of true prices is 100 % in all runs for up to 1 traitor. "
        "It is 100 % without traitors and 0 % with 2 to 5 traitors."
    )


@pytest.mark.parametrize(
    ("settings", "is_blamed"),
    [
        ({"mechanism": "quorum(size=3)"}, True),
        ({"mechanism": "quorum(size=4)"}, False),
        ({"mechanism": "quorum(size=3)", "head_start": False, "witnesses": 1}, False),
        ({"mechanism": "averaging"}, False),
        ({"conduct": "silent"}, False),
    ],
)
def test_the_head_start_is_blamed_only_if_it_filled_a_quorum(settings, is_blamed):
    result = accord.sweep(
        "price-ledger", settings, traitors=[0, 3], network="complete(n=12)", seed=1, workers=1
    )
    text = state_main_means(result, "true_share")
    assert ("head start" in text) == is_blamed
    assert ("because 3 liars can fill the quorum" in text) == is_blamed


def test_a_single_line_says_whether_the_traitors_gain():
    result = accord.sweep("market", traitors=[0, 4], periods=1, replicates=4, seed=1, workers=1)
    gain = result.runs["traitor_change"].mean()
    text = state_main_means(result, "efficiency", ["price", "traitor_change"])
    stated = text.partition("With 4 traitors, the change in gain per traitor is ")[2].split()[0]
    assert float(stated.replace("−", "-")) == pytest.approx(gain, abs=0.05)


@pytest.mark.parametrize(
    ("factors", "expected"),
    [
        ({"tax": 3}, "The mean of “Total” is 300."),
        ({"tax": [2, 7, 1]}, "The mean of “Total” is 100 with a tax of 1 and 700 with a tax of 7."),
        (
            {"tax": [2, 7, 1], "kind": ["a", "b"]},
            "With a tax of 1, the mean of “Total” is 100 with the kind “a” and 110 with the kind “b”. "
            "With a tax of 7, it is 700 with the kind “a” and 710 with the kind “b”.",
        ),
        (
            {"tax": [1, 2], "kind": ["a", "c", "b"], "zone": ["e", "s", "n"]},
            "With a tax of 1, the mean of “Total” is highest with the kind “c” and the zone “s”, at 122, and lowest "
            "with the kind “a” and the zone “n”, at 100. With a tax of 2, it is highest with the kind “c” and the "
            "zone “s”, at 222, and lowest with the kind “a” and the zone “n”, at 200.",
        ),
    ],
)
def test_without_traitors_the_sentences_compare_the_ends_of_the_axis(factors, expected):
    assert state_main_means(accord.sweep(Sum, factors, workers=1), "total") == expected


def test_an_unfinished_duration_is_a_lower_bound():
    result = accord.sweep("averaging", network="ring(n=12)", max_steps=[3, 5], seed=1, workers=1)
    assert "is at least 3 steps with a fixed step limit of 3 and at least 5 with" in state_main_means(
        result, "steps"
    )


@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_report_has_its_answer_then_the_means_and_then_the_changes(ledgers, tmp_path):
    text = ledgers.report(tmp_path).read_text(encoding="utf-8")
    assert text.startswith("# Price ledger, by mechanism, network and number of traitors\n\nFolder: `")
    parts = [
        "![Share of true",
        "Without traitors, ",
        "## Means",
        "| Traitors: 3 |",
        "## Changes and methods",
    ]
    positions = [
        text.index(part) for part in [*parts, "compared with the runs with Merkle", "## What was run"]
    ]
    assert positions == sorted(positions)
    assert re.search(r"runs violated `validity`: 0 of 24 with Merkle proofs, \d+ of 24 with a quorum", text)
    assert text.count("rare collapse") == 1
    assert text.count("A star marks") <= 1


def test_a_share_of_traitors_of_none_counts_as_no_traitors():
    factors = {
        "rule": ["linear", "w-msr"],
        "traitor_share": [0.2, None],
        "network": "petersen",
        "max_steps": 5,
    }
    text = state_main_means(accord.sweep("averaging", factors, seed=1), "final_error")
    assert text.startswith("Without traitors,")
    assert "With 20 % traitors," in text


def test_the_sentences_keep_the_compared_levels_if_only_one_has_met_the_most_traitors():
    factors = {"mechanism": ["merkle", "quorum"], "traitors": [0, 1, 3], "network": "petersen", "pairs": 1}
    result = accord.sweep("price-ledger", factors, where="traitors < 3 or mechanism == 'merkle'", seed=1)
    text = state_main_means(result, "true_share")
    assert "With 1 traitor, " in text
    assert "With 3 traitors" not in text


def test_the_standard_attacks_give_the_worst_mean_of_each_mechanism():
    factors = {"mechanism": ["merkle", "averaging"], "traitors": 2, "network": "complete(n=7)", "pairs": 1}
    result = accord.sweep("price-ledger", factors, conduct="byzantine", seed=1)
    assert state_main_means(result, "true_share") == (
        "Under the worst attack, the share of true prices is 100 % with Merkle proofs and 0 % with averaging."
    )


@pytest.mark.parametrize("traitors", [1, [0, 1]])
def test_the_sentences_cover_the_worst_placement_if_only_the_attacks_vary(traitors):
    factors = {"mechanism": "quorum(size=1)", "network": "star(n=9)", "pairs": 1, "traitors": traitors}
    result = accord.sweep("price-ledger", factors, conduct="byzantine", placement="weak-spots", seed=1)
    text = state_main_means(result, "true_share")
    assert "under the worst attack" in text.lower()
    assert " 0 %" in text  # a traitor at the hub separates all servers from the witnesses


def test_graphs_without_names_are_numbered():
    result = accord.sweep("averaging", network=[nx.cycle_graph(5), nx.complete_graph(5)], max_steps=2, seed=1)
    assert "on the network “Graph 2”" in state_main_means(result, "final_error")


class Outbreak(mesa.Model):
    """It ends when 20 agents are sick."""

    def __init__(self, cases=1, rng=None):
        super().__init__(rng=rng)
        self.cases = cases
        self.ticks = 0
        self.datacollector = mesa.DataCollector({"ticks": "ticks", "sick": lambda _: cases * self.ticks})

    def step(self):
        self.ticks += 1
        self.datacollector.collect(self)
        self.running = self.cases * self.ticks < 20


@pytest.mark.parametrize(("limit", "lead"), [(10, "sick"), (30, "ticks")])
def test_a_counter_of_steps_does_not_lead_if_the_limit_has_cut_it(limit, lead):
    result = accord.sweep(Outbreak, cases=[1, 7], max_steps=limit, workers=1)
    assert find_headlines(result).names[0] == lead


def test_the_advantage_of_a_tactic_does_not_lead_if_either_party_can_lie():
    factors = {"domain": "trade", "tactic": ["time-dependent", "tit-for-tat"], "traitors": [0, 1]}
    result = accord.sweep("negotiation", factors, replicates=6, seed=1, workers=1)
    assert find_headlines(result).names[0] == "honest_change"
    assert "is honest in some runs, and a traitor in others" in state_main_means(result, "honest_change")


def test_runs_in_which_nobody_followed_the_sender_are_neither_successes_nor_failures():
    factors = {"traitors": [0, 1, 2], "conduct": "silent", "placement": "first"}
    result = accord.sweep("generals", factors, network=["complete(n=10)", "ring(n=10)"], seed=1, workers=1)
    text = state_main_means(result, "succeeded")
    assert "undefined (nobody followed the sender)" in text
    assert "succeeded" not in text
    assert "fell short" not in text


def test_inconclusive_runs_have_not_fallen_short():
    result = accord.sweep("averaging", traitors=[0, 1], max_steps=2, seed=1, workers=1)
    assert "fell short" not in state_main_means(result, "tolerated")


def test_the_error_of_a_cut_run_is_not_given_as_final():
    factors = {"network": ["complete(n=5)", "ring(n=60)"], "traitors": 1, "max_steps": 150}
    text = state_main_means(accord.sweep("averaging", factors, seed=1, workers=1), "final_error")
    assert re.search(r"is [\d.]+ on the complete .* and [\d.]+ \(not final\) on the ring", text)
    assert text.endswith("A value that is not final is inconclusive, because the step limit has cut runs.")


@pytest.fixture(scope="module")
def broadcasts():
    factors = {"protocol": "bracha", "network": "complete(n=7)", "conduct": ["silent", "forging"]}
    return accord.sweep("generals", factors, traitors=[0, 2, 4], replicates=10, workers=1)


def test_stalled_runs_are_neither_abandoned_nor_lower_bounds(broadcasts):
    text = state_main_means(broadcasts, "last_decision")
    assert "With 4 traitors, it is unknown under the attack “Silent”" in text
    note = describe_endings(summarise_result(broadcasts, ["last_decision"]), "last_decision")
    assert "3 ended before this result was known" in note
    assert "lower bounds" not in note


@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_success_leads_if_traitors_lower_it_equally_on_all_lines(broadcasts, tmp_path):
    answer = broadcasts.report(tmp_path).read_text(encoding="utf-8").partition("## Means")[0]
    assert "![Share of successful runs]" in answer
    assert "“agreement” was violated only under the attack “Forging”, in 10 of 30 runs." in answer
    assert answer.partition("All runs that")[2].count("nobody followed") == 1


def test_a_limit_of_success_says_if_it_exceeds_the_proof():
    factors = {"protocol": "phase-king", "network.n": [5, 9, 13], "traitors": [0, 1, 2, 3]}
    text = state_main_means(accord.sweep("generals", factors, replicates=3, workers=1), "succeeded")
    assert (
        "3 traitors (the most tested) with 13 nodes, 3 traitors (the most tested; outside the proven bounds) "
        "with 9 nodes and 1 traitor with 5 nodes."
    ) in text


def test_a_limit_of_zero_has_its_noun():
    factors = {"protocol": ["pbft", "raft"], "network": "complete(n=4)", "traitors": [0, 1]}
    text = state_main_means(accord.sweep("servers", factors, replicates=2, workers=1), "served_share")
    assert "with PBFT and 0 faulty servers with Raft." in text


def test_placements_are_named_in_words():
    factors = {"placement": ["random", "highest-degree"], "network": "star(n=9)", "traitors": 1}
    result = accord.sweep("price-ledger", factors, seed=1, workers=1)
    phrases = [write_level_phrase(result, "placement", level) for level in factors["placement"]]
    assert phrases == ["with random placement", "with highest-degree placement"]
