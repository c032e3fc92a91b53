from typing import Any

import pytest
from accord.analysis.run_plots.diagrams.pairs import pairs
from accord.analysis.run_plots.diagrams.plots import Plot
from accord.analysis.run_plots.diagrams.sessions import sessions
from accord.analysis.run_plots.diagrams.trades import trades
from accord.analysis.styles.node_link import layout
from accord.models import Market, Matching, Negotiation

PIE: dict[str, Any] = {"domain": "pie(size=24, steps=24)", "deadline": 10, "rng": 1}


def links(plot: Plot, name: str) -> list[Any]:
    return [
        link[:2] for each in plot.marks if each.name == name for link in each.xy.reshape(-1, 3, 2).tolist()
    ]


def terms(plot: Plot) -> list[str]:
    return [text for each in plot.marks if each.side == "on" for text in each.texts]


def test_the_deal_links_its_parties_and_the_other_sessions_are_outbid() -> None:
    model = Negotiation(network=[("hub", "ann"), ("hub", "bob"), ("hub", "cy")], capacity=1, **PIE).run()
    (deal,) = (each for each in model.deals if each.ending == "agreed")
    plot, first = sessions(model), deal.parties[0]
    assert links(plot, "Deal") == [layout(model.network)[list(deal.parties)].tolist()]
    assert len(links(plot, "Outbid")) == 2
    assert terms(plot) == [f"{model.gains()[first]:g} for {model.label(first)}"]
    assert plot.title.endswith("1 deal in 3 sessions")


def test_open_sessions_have_no_terms() -> None:
    plot = sessions(Negotiation(network="complete(n=3)", **PIE))
    assert len(links(plot, "Open")) == 3
    assert not terms(plot)


def test_traitors_and_their_broken_deals_are_marked() -> None:
    model = Negotiation(network="path(n=3)", traitors=1, placement="first", conduct="breach", **PIE).run()
    plot = sessions(model)
    assert len(links(plot, "Broken deal")) == len(links(plot, "Deal")) == 1
    (ring,) = (each for each in plot.marks if each.name == "Traitor")
    assert ring.xy.tolist() == layout(model.network)[:1].tolist()


def test_one_broken_deal_marks_a_link_of_a_market() -> None:
    model = Market(network="ring(n=22)", traitors=4, conduct="breach(p=0.3)", periods=20, rng=1).run()
    broken = {frozenset(deal.parties) for deal in model.deals if deal.ending == "breached"}
    kept = {frozenset(deal.parties) for deal in model.deals if deal.ending == "agreed"}
    assert broken & kept
    plot = trades(model)
    for name, partners in (("Broken deal", broken), ("Deal", kept - broken)):
        assert sorted(links(plot, name)) == sorted(plot.nodes[sorted(pair)].tolist() for pair in partners)
    assert len(links(plot, "Link without a deal")) == 22 - len(kept | broken)


def test_terms_that_do_not_fit_are_counted_or_left_out() -> None:
    model = Negotiation(network="path(n=3)", domain="random(issues=6, levels=2)", deadline=10, rng=1).run()
    assert [each.split("\n")[3:] for each in terms(sessions(model))] == [["and 3 more"]] * 2
    plot = sessions(Negotiation(network="path(n=21)", **PIE).run())
    assert len(links(plot, "Deal")) == 20
    assert not terms(plot)
    assert "too many to show their terms" in plot.title


def test_each_share_of_a_pair_is_at_the_end_of_its_owner() -> None:
    model = Matching(network="path(n=4)", matching="leaving", rng=1).run()
    (shares,) = (each for each in pairs(model).marks if each.side == "on")
    owners = [((layout(model.network) - at) ** 2).sum(axis=1).argmin() for at in shares.xy]
    assert dict(zip(owners, map(float, shares.texts), strict=True)) == pytest.approx(
        {0: 0.33, 1: 0.67, 2: 0.67, 3: 0.33}
    )


def test_the_latest_deals_are_the_end_of_all_deals() -> None:
    model = Matching(network="path(n=4)", max_steps=5, rng=1).run()
    latest = model.latest_deals(1)
    assert 0 < len(latest) < len(model.deals)
    assert latest == model.deals[-len(latest) :]


def test_outbid_buyers_show_their_last_offers() -> None:
    roles = {0: "seller", "*": "buyer"}
    model = Negotiation(network="star(n=3)", domain="trade", roles=roles, capacity=1, rng=1).run()
    (lost,) = (table for table in model.tables if table.ending == "outbid")
    (price,) = lost.space.outcome(lost.mine[1 - lost.nodes.index(0)][-1]).values()
    assert f"last offer {price:g}" in [text for mark in sessions(model).marks for text in mark.texts]


def test_roles_have_shapes_and_columns_and_no_honest_party_is_called_a_liar() -> None:
    roles = {0: "employer", 1: "employer", "*": "candidate"}
    model = Negotiation(network="complete(n=6)", domain="job-points", roles=roles, capacity=1, rng=1).run()
    nodes = {
        mark.name: (mark.kind, mark.texts, {*mark.xy[:, 0]})
        for mark in sessions(model).marks
        if mark.side == "around"
    }
    assert nodes == {"Candidate": ("dot", ["2", "3", "4", "5"], {0}), "Employer": ("square", ["0", "1"], {1})}
    assert not [mark.name for mark in sessions(model).marks if "claims" in mark.name]


def test_a_market_shows_its_totals_and_who_pays_for_thefts() -> None:
    model = Market(network="ring(n=22)", traitors=4, conduct="breach", escrow=False, periods=3, rng=1).run()
    plot, gains = trades(model), model.gains()
    assert plot.title.startswith("After 3 periods: ")
    labels = [text for mark in plot.marks for text in mark.texts]
    assert f"{gains.argmin()}\n\N{MINUS SIGN}{-gains.min():.3g}" in labels
    winners = {int(label.split()[0]) for label in labels if "+" in label}
    assert winners == set(model.traitors)
