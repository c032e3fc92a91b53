"""The results of deals are the model's own columns, and the comparison is the same run without lies."""

from threading import Event
from typing import Any

import pytest
from accord import sweep
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.conducts.breach import Breach
from accord.analysis.runs.deal_results import Tile, build_tiles, describe_tiles
from accord.analysis.runs.honest_repeat import find_honest_settings, repeat_without_lies
from accord.analysis.vocabulary.results import name_result
from accord.models import Averaging, Dispatch, Legislature, Market, Negotiation, Settlement
from accord.models.catalogue import models

CHEATED: dict[str, Any] = {"periods": 20, "traitors": 8, "conduct": "breach", "rng": 1}
COLUMNS = [
    ("market", {"periods": 3}, "trades", "efficiency"),
    ("market", {"network": "complete", "periods": 2}, "trades", "efficiency"),
    ("negotiation", {"network": "ring(n=5)", "deadline": 10}, "deals", "realised_efficiency"),
    ("matching", {"network": "erdos-renyi(n=12, p=0.5)", "max_steps": 30}, "deals", ""),
    ("exchange", {"max_steps": 20}, "exchanges", ""),
    ("settlement", {"periods": 2, "rule": "linear"}, "trades", "efficiency"),
]


@pytest.mark.parametrize(("name", "settings", "kept", "efficiency"), COLUMNS)
def test_the_same_parties_are_compared_with_a_run_without_traitors(
    name: str, settings: dict[str, Any], kept: str, efficiency: str
) -> None:
    model = models[name](**settings, traitors=2, conduct="breach", rng=3, replicate=2).run()
    honest = models[name](**settings, rng=3, replicate=2).run()
    row, counts, usual = model.outcome(), model.verdict.deal_counts, repeat_without_lies(model).numbers
    assert (counts.kept, counts.broken) == (row[kept], row["breached"])
    assert counts.broken > 0
    assert (usual["kept"], usual["broken"]) == (honest.outcome()[kept], 0)
    assert usual["traitors"] == pytest.approx(honest.gains()[model.traitors].mean(), abs=1e-6)
    assert usual["honest"] == pytest.approx(honest.gains()[model.honest].mean(), abs=1e-6)
    if efficiency:
        assert usual[efficiency] == pytest.approx(honest.outcome()[efficiency], abs=1e-6)


@pytest.mark.parametrize(
    ("name", "settings"),
    [
        ("market", {"periods": 2, "escrow": False}),
        ("negotiation", {"domain": "trade", "network": "ring(n=6)"}),
    ],
)
def test_tiles_have_the_titles_of_figures(name: str, settings: dict[str, Any]) -> None:
    result = sweep(name, {**settings, "traitors": 1, "conduct": "breach"}, replicates=1, seed=3)
    tiles = build_tiles(result.replay(0))
    assert len(tiles) == 6
    assert [tile.title for tile in tiles] == [name_result(result.runs, tile.column).words for tile in tiles]


def test_a_cheated_market_is_told_with_its_losses() -> None:
    model = Market(**CHEATED, shouts=200).run()
    assert model.verdict.story == "By step 20, there were 112 deals: 40 kept, 72 broken."
    told = (
        "By step 20, there were 112 deals: 40 kept, 72 broken (without lies: 112 kept). Allocative efficiency 28 % "
        "instead of 94 %, gain per honest party 3.02 instead of 5.75, gain per traitor 0 instead of 7.46."
    )
    assert describe_tiles(model, build_tiles(model, repeat_without_lies(model))) == told
    html = model._repr_html_()
    assert told in html
    assert "<details>" in html
    assert "not tested" not in html


def test_a_running_model_is_compared_at_its_step_and_an_ended_one_at_the_end() -> None:
    model = Market(**CHEATED)
    model.step()
    assert repeat_without_lies(model).numbers["kept"] == Market(periods=1, rng=1).run().outcome()["trades"]
    early = Dispatch(
        case="ieee", network="complete(n=6)", traitors=1, conduct="stubborn(value=5)", rng=1
    ).run()
    assert repeat_without_lies(early).numbers["kept"] == 1


def test_sessions_without_a_deal_count() -> None:
    model = Negotiation(network="ring(n=6)", domain="pie", capacity=1, deadline=10, rng=1).run()
    row = model.outcome()
    assert row["outbid"] > 0
    assert model.verdict.story.endswith(f"{row['deals']} deals in 6 sessions ({row['outbid']} outbid).")
    failed = Negotiation(tactic="stubborn", rivals="stubborn", deadline=4, rng=1).run()
    assert failed.verdict.story == "By step 4, there was no deal."
    assert Tile("Share of possible gains realised", "0 %", column="realised_efficiency") in build_tiles(
        failed
    )


def test_faulty_servers_are_liars_too() -> None:
    model = Settlement(servers=7, faulty_servers=3, server_conduct="silent", periods=2, rng=1).run()
    assert model.verdict.deal_counts[:3] == (0, 0, 12)
    assert repeat_without_lies(model).numbers["kept"] == 12


def test_a_shortage_is_no_saving() -> None:
    model = Dispatch(traitors=1, conduct="breach", placement="first", rng=1).run()
    assert "Excess cost" not in [title for title, *_ in build_tiles(model)]


def test_nothing_is_compared_without_lies_or_with_a_player() -> None:
    played = Negotiation(traitors=1, conduct="breach", rng=1)
    assert find_honest_settings(played)
    played.wait_for([0])
    person = Negotiation(tactic="person", traitors=1, conduct="breach", rng=1)
    others = Market(rng=1), Market(traitors=2, conduct="honest", rng=1), Legislature(rng=1)
    assert not any(map(find_honest_settings, (played, person, *others)))
    assert build_tiles(Averaging(traitors=1, rng=1)) == []


def test_a_cancelled_comparison_has_no_results() -> None:
    cancelled = Event()
    cancelled.set()
    assert repeat_without_lies(Market(**CHEATED).run(), cancelled) is None


@pytest.mark.heavy
def test_a_notebook_does_not_run_honest_agents_of_the_user_again() -> None:
    class Patient(TimeDependent):
        """Concede over time."""

    class Faithless(Breach):
        """Break deals."""

    settings: dict[str, Any] = {"traitors": 1, "conduct": Faithless(), "deadline": 6, "rng": 1}
    own = Negotiation(tactic=Patient(), **settings).run()
    assert repeat_without_lies(own)
    assert "without lies" not in own._repr_html_()
    assert "without lies" in Negotiation(**settings).run()._repr_html_()


def test_a_run_that_goes_on_has_no_deal_yet() -> None:
    talks, dispatch = Negotiation(traitors=1, conduct="breach", rng=1), Dispatch(rng=1)
    talks.step()
    assert describe_tiles(talks, build_tiles(talks, repeat_without_lies(talks))).startswith(
        "By step 1, there was no deal yet. "
    )
    assert talks.run().verdict.story.endswith("there was 1 deal, but it was broken.")
    dispatch.step()
    assert describe_tiles(dispatch, build_tiles(dispatch)).startswith(
        "If the schedule of step 1 were delivered: "
    )
    assert "Number of deals kept" not in [title for title, *_ in build_tiles(dispatch)]
    assert build_tiles(dispatch.run())[0] == Tile("Number of deals kept", "1", counts_deals=True)


PATIENT = {
    "domain": "pie",
    "deadline": 40,
    "tactic": "time-dependent(beta=0.2)",
    "rivals": "time-dependent(beta=3)",
}
TRADE = {"domain": "trade(value=80, cost=30)"}


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        (PATIENT, "party 0 gains 0.87, party 1 gains 0.13"),
        ({**PATIENT, "network": [("Ann", "McKay")]}, "Ann gains 0.87, McKay gains 0.13"),
        (
            {**PATIENT, "traitors": 2, "conduct": "honest"},
            "gain per traitor 0.5, party 0 gains 0.87, party 1 gains 0.13",
        ),
        (TRADE, "agreed price 52, buyer gains 28, seller gains 22"),
        (
            {**TRADE, "network": "star(n=4)", "roles": "{0: seller, '*': buyer}"},
            "agreed price 52, seller gains 66, gain per buyer 28",
        ),
        ({**PATIENT, "network": "ring(n=5)"}, "gain per party 1"),
    ],
)
def test_a_negotiation_is_told_with_its_price_and_its_split(settings: dict[str, Any], told: str) -> None:
    model = Negotiation(**settings, rng=1).run()
    assert describe_tiles(model, build_tiles(model)).endswith(
        f"Share of possible gains realised 100 %, {told}."
    )
