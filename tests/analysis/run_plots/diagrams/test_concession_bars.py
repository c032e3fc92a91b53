"""The bars, labels and legend of the haggling on a network."""

import numpy as np
import pytest
from accord.analysis.browser.plots import plots_to_chart
from accord.analysis.run_plots.diagrams.sessions import sessions
from accord.models import Negotiation

LINEAR = {
    "network": "path(n=3)",
    "domain": "trade(value=80, cost=30)",
    "tactic": "time-dependent(beta=1)",
    "rivals": "time-dependent(beta=1)",
    "deadline": 10,
    "rng": 1,
}
BLUFFERS = {"traitors": 2, "placement": "first", "conduct": "bluff(share=0.4)"}


def play(steps, **settings):
    model = Negotiation(**LINEAR | settings)
    while model.running and model.clock < steps:
        model.step()
    return model


def read_concessions(model, *, is_signed=False):
    """Return the shares that the two bars of the first session show."""
    plot = sessions(model)
    ends = plot.nodes[list(model.tables[0].nodes)]
    tips = [mark.xy[1] for mark in plot.marks if mark.is_transient and bool(mark.name) != is_signed]
    reaches = np.linalg.norm(tips - ends, axis=1) / np.linalg.norm(ends[0] - ends[1])
    return ((reaches - 0.14) / 0.72).tolist()


def read_labels(model):
    return [text for mark in sessions(model).marks if mark.side == "on" for text in mark.texts]


def read_rings(model):
    return {mark.name: len(mark.xy) for mark in sessions(model).marks if mark.kind == "ring" and len(mark.xy)}


@pytest.mark.parametrize(
    ("procedure", "steps", "label", "shares"),
    [  # in round k, the bid is 8 k and the ask is 100 - 7 k
        ("alternating-offers", 1, "bid 0", [0, 0]),
        ("alternating-offers", 4, "bid 16\nask 79", [0.16, 0.21]),
        ("monotonic-concession", 4, "bid 24\nask 79", [0.24, 0.21]),
        ("sealed-offers", 1, "last bid 0\nlast ask 100", [0, 0]),
    ],
)
@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
def test_bars_and_labels_show_the_latest_offers(procedure, steps, label, shares):
    model = play(steps, procedure=procedure)
    assert read_labels(model) == [label] * 2
    assert read_concessions(model) == pytest.approx(shares)


def test_the_bars_of_a_deal_meet_at_its_price():
    model = play(10, **BLUFFERS | {"traitors": 1})
    price = model.tables[0].agreed
    assert price < 48
    assert read_concessions(model, is_signed=True) == pytest.approx([price / 100, 1 - price / 100])


@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
def test_the_proposal_of_a_mediator_has_bars():
    model = play(2, procedure="single-text")
    price = model.tables[0].offers[-1].outcome
    assert read_labels(model)[0] == f"proposal {price}"
    assert read_concessions(model) == pytest.approx([price / 100, 1 - price / 100])


def test_several_issues_have_bars_by_each_partys_own_utility_and_no_labels():
    model = play(4, domain="job-points")  # each party can get 0 to 100 points
    table = model.tables[0]
    points = [table.worth(seat, table.mine[seat][-1]) for seat in (0, 1)]
    assert read_concessions(model) == pytest.approx([1 - points[0] / 100, 1 - points[1] / 100])
    assert not read_labels(model)


def test_large_networks_have_bars_without_labels():
    model = play(4, network="path(n=21)")
    assert read_concessions(model) == pytest.approx([0.16, 0.21])
    assert not read_labels(model)


def test_many_deals_have_short_labels():
    assert read_labels(play(10, network="path(n=12)")) == ["at 51"] * 11


@pytest.mark.parametrize(("links", "on_phone"), [(5, 5), (11, 0)])
def test_many_offers_give_way_on_a_phone(links, on_phone):
    chart = plots_to_chart([sessions(play(4, network=f"ring(n={links})"))])
    counts = []
    for layout in chart["media"]:
        (labels,) = layout["option"]["series"]
        counts.append(sum("bid" in label["name"] for label in labels["data"]))
    assert counts[:3] == [links, links, on_phone]
    assert min(counts[3:5]) >= 0.8 * links  # short charts have less room


def test_a_cross_marks_only_a_failure_that_lies_cause():
    (cross,) = (mark for mark in sessions(play(10, **BLUFFERS)).marks if mark.kind == "cross")
    assert cross.texts == ["last bid 38\nlast ask 63"]
    for model in (play(9, **BLUFFERS), play(10, domain="trade(value=30, cost=80)", **BLUFFERS)):
        assert "cross" not in [mark.kind for mark in sessions(model).marks]


def test_traitors_with_the_same_lie_share_an_entry():
    many = BLUFFERS | {"network": "ring(n=7)", "traitors": 5}
    assert read_rings(play(0, **many)) == {"Traitor claims value 48 (truly 80), cost 58 (truly 30)": 5}
    assert read_rings(play(0, domain="trade", **many)) == {"Traitor claims a false limit": 5}


def test_the_title_counts_kept_and_broken_deals():
    model = play(10, network="path(n=4)", traitors=1, placement="first", conduct="breach")
    assert sessions(model).title.endswith("2 deals kept and 1 broken in 3 sessions")


def test_the_nodes_stand_still_while_the_legend_grows():
    first, last = (plots_to_chart([sessions(play(steps, **BLUFFERS))]) for steps in (0, 10))
    assert first["grid"] == last["grid"]


def test_labels_have_the_digits_of_a_narrow_price_range():
    model = play(10, domain="trade(value=100.8, cost=100.3, low=100, high=101, steps=100)", **BLUFFERS)
    names = " ".join(mark.name for mark in sessions(model).marks)
    assert "value 100.48 (truly 100.80), cost 100.58 (truly 100.30)" in names
    (price,) = model.tables[1].space.outcome(model.tables[1].deal.outcome).values()
    assert f"price = {price:.2f}" in read_labels(model)


def test_the_key_gives_the_last_offers_once_if_all_crosses_have_the_same():
    model = play(10, **BLUFFERS | {"network": "path(n=4)", "traitors": 3})
    (cross,) = (mark for mark in sessions(model).marks if mark.kind == "cross")
    assert (len(cross.xy), cross.texts) == (2, [])
    assert cross.name == "Lies leave no room for a deal (last bid 38, last ask 63)"
