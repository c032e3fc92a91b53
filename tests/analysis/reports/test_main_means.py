"""A report begins with the means of its main result, in words."""

import accord
import mesa
import networkx as nx
import pytest
from accord.analysis.reports.main_means import state_main_means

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


def test_the_sentences_have_each_mechanism_where_the_traitors_are_most_numerous(ledgers):
    means = (
        ledgers.runs.query("traitors == 3").groupby(["network", "mechanism"], sort=False)["true_share"].mean()
    )
    by_network = [
        [f"{100 * round(mean, 2):.0f} %" for mean in group]
        for _, group in means.groupby("network", sort=False)
    ]
    template = "{} with Merkle proofs, {} with a quorum and {} with averaging."
    assert state_main_means(ledgers, "true_share") == (
        f"With 3 traitors on the torus, the share of true prices is {template.format(*by_network[0])} "
        f"With 3 traitors on the Petersen network, it is {template.format(*by_network[1])}"
    )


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
            {"tax": [1, 2], "kind": ["a", "c"], "zone": ["e", "s"]},
            "With a tax of 1 and the zone “e”, the mean of “Total” is 101 with the kind “a” and 121 with the kind “c”. "
            "With a tax of 2 and the zone “e”, it is 201 with the kind “a” and 221 with the kind “c”. "
            "The table has the other settings.",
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
        "With 3 traitors on the torus",
        "## Means",
        "| Traitors: 3 |",
        "## Changes and methods",
    ]
    positions = [
        text.index(part) for part in [*parts, "compared with the runs with Merkle", "## What was run"]
    ]
    assert positions == sorted(positions)
    assert text.count("rare collapse") == 1
    assert text.count("A star marks") <= 1


def test_a_share_of_traitors_beside_none_counts_as_the_most():
    factors = {
        "rule": ["linear", "w-msr"],
        "traitor_share": [0.2, None],
        "network": "petersen",
        "max_steps": 5,
    }
    assert state_main_means(accord.sweep("averaging", factors, seed=1), "final_error").startswith(
        "With 20 % traitors,"
    )


def test_the_sentences_keep_the_compared_levels_if_only_one_has_met_the_most_traitors():
    factors = {"mechanism": ["merkle", "quorum"], "traitors": [0, 1, 3], "network": "petersen", "pairs": 1}
    result = accord.sweep("price-ledger", factors, where="traitors < 3 or mechanism == 'merkle'", seed=1)
    text = state_main_means(result, "true_share")
    assert text.startswith("With 1 traitor, ")
    assert text.endswith(" with a quorum. The table has the other settings.")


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
