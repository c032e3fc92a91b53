"""Two laws of measures and figures, tested with two networks of different sizes.

A sweep over `traitor_share` has the same analysis as one over `traitors`, and no mark mixes settings without a note.
"""

import pandas as pd
import pytest
from accord import named, sweep
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.runs.separation import select_unmixed_runs
from accord.analysis.statistics.summary_tables import spread_levels
from accord.analysis.vocabulary.shown_levels import describe_shown_levels
from matplotlib.text import Text

SMALL, LARGE = "complete(n=8)", "complete(n=16)"
NETWORKS = {"network": [SMALL, LARGE]}
OPINIONS = {"rule": "w-msr(f=1)", "conduct": "stubborn(value=2)", "max_steps": 12}
MARKET = {"institution": "call-auction(price_rule=pairs)", "trader": "truthful", "periods": 1}
VALUATIONS = {"valuation": ["uniform(buyers=4, sellers=4)", "uniform(buyers=8, sellers=8)"]}
THEFTS = MARKET | {"network": "complete", "conduct": "breach"}
READS = {"protocol": "abd", "conduct": "corrupting", "clients": 1, "allow_below_bound": True}
# the model, the setting with 8 and 16 parties, and the other settings
SWEEPS = {
    "opinions": ("averaging", NETWORKS, OPINIONS),
    "optimisers": ("optimisation", NETWORKS, {"max_steps": 5}),
    "thefts": ("market", VALUATIONS, THEFTS),
    "matchings": ("matching", NETWORKS, {"matching": "leaving"}),
    "shards": ("shards", {"nodes": [8, 16]}, {"shards": 2, "max_steps": 3}),
    "ledgers": ("price-ledger", NETWORKS, {"mechanism": "quorum", "pairs": 1}),
    "broadcasts": ("generals", NETWORKS, {"protocol": "bracha", "conduct": "silent", "relay": True}),
    "reads": ("registers", NETWORKS, READS),
}


def sweep_both_forms(name):
    """Return the same runs from a sweep over numbers of traitors, and from one over their shares."""
    model, sizes, settings = SWEEPS[name]
    [(field, (small, large))] = sizes.items()
    points = {field: [small] * 3 + [large] * 3, "traitors": [0, 1, 2, 0, 2, 4]}
    by_number = sweep(model, points | settings, design="paired", seed=1)
    by_share = sweep(model, sizes | {"traitor_share": [0, 0.125, 0.25]} | settings, seed=1)
    return by_number, by_share


def read_marks(page):
    return [
        (
            ax.get_title(),
            [str(line.get_xydata()) for line in ax.lines],
            [text.get_text() for text in ax.texts],
        )
        for ax in page.axes
    ]


def read_texts(page):
    return " ".join(text.get_text().replace("\n", " ") for text in page.findobj(Text))


@pytest.mark.heavy_except("rule-tolerance", "trajectories")
@pytest.mark.parametrize(
    ("figure", "name", "text"),
    [
        pytest.param(figure, name, text, id=figure)
        for figure, name, text in [
            ("trajectories", "opinions", "network = Complete (n = 8)"),
            ("rule-tolerance", "opinions", "network = Complete (n = 8)"),
            ("disagreement", "opinions", "Measured, 2 traitors"),
            ("optimisers", "optimisers", "network = Complete (n = 8)"),
            ("efficiency-liars", "matchings", "network = Complete (n = 8)"),
            ("lie-effects", "thefts", "Combined: values and costs (2 levels); number of traitors"),
            ("deterrence", "thefts", "values and costs = Uniform (buyers = 4, sellers = 4)"),
            ("shards", "shards", "nodes = 8"),
            ("ledger-entries", "ledgers", "Number of traitors (of 16)"),
        ]
    ],
)
def test_both_forms_give_the_same_figure_and_name_its_parties(figure, name, text):
    by_number, by_share = (figures[figure](result) for result in sweep_both_forms(name))
    assert read_marks(by_share) == read_marks(by_number)
    assert text.replace("; number of", "; share of") in read_texts(by_share)
    assert text in read_texts(by_number)


@pytest.mark.heavy_except("tolerance", "ledger-entries")
@pytest.mark.parametrize(
    ("measure", "name"),
    [
        pytest.param(measure, name, id=measure)
        for measure, name in [
            ("tolerance", "opinions"),
            ("validity", "opinions"),
            ("reputation", "thefts"),
            ("shards", "shards"),
            ("ledger-entries", "ledgers"),
            ("protocol-threshold", "broadcasts"),
            ("connectivity", "broadcasts"),
            ("wrong-reads", "reads"),
        ]
    ],
)
def test_both_forms_give_the_same_tables(measure, name):
    by_number, by_share = (measures[measure].of(result) for result in sweep_both_forms(name))
    pd.testing.assert_frame_equal(by_share.drop(columns="traitor_share"), by_number, check_dtype=False)
    digest = measures[measure].digest
    pd.testing.assert_frame_equal(digest(by_share), digest(by_number), check_dtype=False)


def test_a_series_keeps_its_first_network():
    runs = pd.DataFrame({"model": "averaging", "network": [SMALL, SMALL, LARGE], "traitors": [1, 2, 4]})
    shown, thinned = select_unmixed_runs(runs, runs[["traitors"]])
    assert (shown["traitors"].tolist(), thinned) == ([1, 2], ["network"])
    assert len(select_unmixed_runs(runs, runs[["traitors", "network"]]).runs) == 3


def test_a_curve_over_sizes_keeps_its_first_kind_of_network():
    runs = pd.DataFrame({"model": "generals", "network": [SMALL, "ring(n=9)", LARGE], "nodes": [8, 9, 16]})
    assert select_unmixed_runs(runs, runs[["nodes"]]).runs["nodes"].tolist() == [8, 16]


def test_combined_markets_keep_their_own_networks_and_shares():
    points = {"model": "market", **VALUATIONS, **NETWORKS, "traitor_share": [0.25, 0.125], "replicate": 0}
    runs = pd.DataFrame(points).assign(traitors=2)
    assert len(select_unmixed_runs(runs, runs[["traitors"]], mixed=["valuation"]).runs) == 2
    assert describe_shown_levels(runs, runs, mixed=["traitors"]) == "Combined: share of traitors (2 levels)."


def test_shares_get_their_own_rows_only_if_they_give_the_same_number():
    table = pd.DataFrame({"rule": "a", "traitors": [1, 2], "traitor_share": [0.1, 0.12], "runs": 9})
    table["solved"] = [0.7, 0.2]
    assert spread_levels(table, "traitors", "solved").to_numpy().tolist() == [["a", 0.7, 0.2]]
    assert spread_levels(table.assign(traitors=1), "traitors", "solved")["traitors=1"].tolist() == [0.7, 0.2]


def test_clusters_do_not_pool_other_parameters_of_a_rule():
    rules = ["deffuant(epsilon=0.2, mu=0.1)", "deffuant(epsilon=0.2, mu=0.4)", "hegselmann-krause"]
    result = sweep("averaging", NETWORKS, rule=rules, max_steps=3, record=["parties"], seed=1)
    assert figures["clusters"].cases(result)["rule"].str.contains("mu=0.4").sum() == 0
    texts = read_texts(figures["clusters"](result))
    assert "(2 of 3 levels)" in texts
    assert "on a complete network" in texts


def test_message_cost_does_not_join_a_ring_and_a_complete_network():
    result = sweep("generals", network=["ring(n=4)", "complete(n=5)"], protocol="bracha", relay=True)
    texts = read_texts(figures["message-cost"](result))
    assert "network = Ring (n = 4)" in texts
    assert "Formula on a complete network" in texts


def test_deterrence_has_one_conduct_at_each_place():
    result = sweep("market", MARKET, traitors=1, conduct=["breach", "misreport"], seed=1)
    assert figures["deterrence"].cases(result)["conduct"].tolist() == ["breach"]


def test_a_tolerance_map_does_not_pool_markets_without_a_network():
    result = sweep("settlement", VALUATIONS, periods=1, seed=1)
    assert figures["tolerance-map"].cases(result)["nodes"].tolist() == [8]


def test_ledger_entries_keep_each_network_and_the_names_of_levels():
    networks = named({"near-by": "circulant(n=8)", "far": "watts-strogatz(n=16)"})
    settings = {"mechanism": named({"vote": "quorum"}), "traitor_share": 0.25, "pairs": 1}
    result = sweep("price-ledger", settings, network=networks, placement="random", seed=1)
    page = figures["ledger-entries"](result)
    assert [ax.get_title() for ax in page.axes[:2]] == ["near-by", "far"]
    assert page.axes[0].lines[0].get_label() == "vote"
    measure = measures["ledger-entries"]
    assert [*measure.digest(measure.of(result))][1:] == ["Near by (2 traitors)", "Far (4 traitors)"]


def test_panels_for_the_numbers_of_traitors_keep_their_own_networks():
    result = sweep("generals", {"protocol": "bracha", "network.n": [4, 7, 10], "traitor_share": 0.3}, seed=1)
    assert set(figures["safety-liveness"].cases(result)["nodes"]) == {4, 7, 10}
