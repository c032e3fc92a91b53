from collections.abc import Callable
from typing import Any

import pytest
from accord.agents.bargaining.turns import Reply
from accord.analysis.browser.home import GAME, TOPICS, Home, picture_of
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import FIRST, named
from accord.analysis.browser.site import SITE
from accord.analysis.labels import heading
from accord.analysis.reports.game_results import review_session
from accord.models.catalogue import models


def test_the_first_page_shows_scenes_and_all_models(rendered: Callable[..., Any]) -> None:
    every = rendered(Home())()
    told = [each.innerHTML for each in every if getattr(each, "tag", "") == "b"]
    game = "Play: negotiate a job offer"
    assert sorted(told) == sorted([game, *(named(each).title for each in FIRST), *map(heading, models)])
    assert sorted(name for names in TOPICS.values() for name in names) == sorted(models)
    topics = [each.innerHTML for each in every if getattr(each, "tag", "") == "h2"]
    assert topics[:3] == ["Averaging, quorum voting and Merkle proofs", "Negotiations", "Markets"]
    links = [each.attributes["href"] for each in every if getattr(each, "tag", "") == "a"]
    assert links[len(models)] == "/?scene=true-and-false-price"
    assert links[links.index(str(GAME)) + 1] == "/?scene=patience-pays"
    assert "/?model=swarm" in links


def test_the_core_models_come_first_and_the_others_are_folded(rendered: Callable[..., Any]) -> None:
    widgets = rendered(Home())()
    tags = [getattr(widget, "tag", "") for widget in widgets]
    unfolded = [widget for widget in widgets[: tags.index("details")] if getattr(widget, "tag", "") == "b"]
    titles = [widget.innerHTML for widget in unfolded]
    assert titles == ["Price ledger", "Negotiation", "Market", "Averaging", "Generals", "Servers"]
    assert unfolded[0].attributes == {"title": "price-ledger"}
    summary, folded = widgets[tags.index("details")].children
    assert (summary.innerHTML, len(folded.children)) == ("20 more models", 20)


@pytest.mark.parametrize("name", ["chain", "negotiation"])
def test_a_user_model_with_the_name_of_a_built_in_one_has_none_of_its_scenes(
    name: str, rendered: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SITE, "models", {**models, name: models["swarm"]})
    every = rendered(Home())()
    links = [each.attributes["href"] for each in every if getattr(each, "tag", "") == "a"]
    assert links[0] == f"/?model={name}"
    assert [each for each in links if f"model={name}" in each] == links[:1]
    assert not {named(each).path for each in FIRST if named(each).side.run.model == name} & {*links}


def test_the_game_ends_with_the_wishes_of_the_employer_and_better_deals() -> None:
    game = Playback(models[GAME.model], GAME)
    assert game.turn.view.deadline == 10
    while game.turn:  # the employer accepts in the end: 25 points for the candidate, and 65 for the employer
        game.play(Reply(game.turn.outcome(["50000", "20"])))
    ending, deals, remarks = review_session(game.model.tables[0])
    assert ending.startswith("Deal in round")
    assert [*deals] == ["Outcome", "salary in euros", "days of holiday", "Gain for you", "Gain for employer"]
    rows = deals.to_numpy().tolist()
    assert rows[:3] == [
        ["Your deal", "50,000", "20", "25", "65"],
        ["Nash bargaining solution", "47,000", "26", "52", "71"],
        ["Pareto improvement", "45,000", "26", "42", "85"],
    ]
    assert rows[-1] == ["Best deal for employer", "45,000", "20", "0", "100"]
    assert (
        remarks[-1] == "At stake for employer: 70 points for salary in euros, 30 points for days of holiday."
    )


@pytest.mark.parametrize("name", FIRST)
def test_a_picture_has_marks_but_no_legend_or_labels(name: str) -> None:
    option = picture_of(name)
    assert option["legend"] == {"show": False}
    assert any(each.get("data") or "encode" in each for each in option["series"])
    for each in option["series"]:
        assert not [item for item in each.get("data", ()) if isinstance(item, dict) and "label" in item]


@pytest.mark.parametrize(
    ("name", "texts"),
    [
        ("lost-disk", {"client 0", "command 0", "command 1", "writes 1", "reads 0 (wrong)"}),
        ("two-threads-one-room", {"thread 0", "thread 1", "0", "1", "2", "outside", "inside"}),
        ("three-generals", set()),  # it has too many
    ],
)
def test_a_small_sketch_keeps_its_texts(name: str, texts: set[str]) -> None:
    labelled = [series for series in picture_of(name)["series"] if series["label"]["show"]]
    assert {item["name"] for series in labelled for item in series["data"]} == texts


def test_a_small_network_has_small_marks_and_no_details() -> None:
    series = {series.get("name"): series for series in picture_of("lying-hubs")["series"]}
    assert not series.keys() & {"Rejected claim", "Witness"}
    assert series["True price"]["symbolSize"] == pytest.approx(9)


def test_the_table_of_a_game_compares_deals_without_discounting() -> None:
    model = models["negotiation"](domain="pie(discount=0.5)", tactic="time-dependent(beta=1)", rng=1).run()
    _, deals, remarks = review_session(model.tables[0])
    assert sum(map(float, deals.iloc[0, -2:])) == sum(map(float, deals.iloc[1, -2:]))
    assert remarks[0].startswith("The table ignores delay")
