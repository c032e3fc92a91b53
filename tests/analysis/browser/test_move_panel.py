"""The panel for the moves of a visitor."""

from typing import Any

from accord.agents.bargaining.turns import Reply
from accord.agents.bargaining.view import Answer
from accord.analysis.browser.address import Address
from accord.analysis.browser.home import GAME
from accord.analysis.browser.move_panel import MovePanel
from accord.analysis.browser.playback import Playback
from accord.models import Negotiation


def press(widgets: Any, act: str, move_number: int) -> None:
    buttons = next(widget for widget in widgets() if hasattr(widget, "can_accept"))
    buttons.vue_move({"act": act, "move_number": move_number})


def test_a_typed_value_is_checked(rendered: Any) -> None:
    address = Address("negotiation", {"domain": "pie(steps=1000)", "tactic": "person"})
    playback = Playback(Negotiation, address)
    widgets = rendered(MovePanel(playback, 0, lambda: None))
    share = next(each for each in widgets() if str(getattr(each, "label", "")).startswith("share"))
    share.v_model = "2"
    press(widgets, "offer", move_number=0)
    assert playback.address.moves == ()
    assert any("has no value 2" in str(getattr(each, "children", "")) for each in widgets()[-1:])
    share.v_model = "0.9"
    press(widgets, "offer", move_number=0)
    assert playback.address.moves == ("900",)


def test_a_click_on_an_outdated_page_plays_no_move(rendered: Any) -> None:
    game = Playback(Negotiation, GAME)
    game.play(Reply(game.turn.outcome(["55000", "30"])))
    widgets = rendered(MovePanel(game, 0, lambda: None))
    for act in ("offer", "accept", "leave"):
        press(widgets, act, move_number=0)
    assert len(game.address.moves) == 1


def test_a_game_without_a_story_names_the_roles(rendered: Any) -> None:
    game = Playback(Negotiation, Address("negotiation", {"domain": "flat", "tactic": "person"}))
    shown = texts(rendered(MovePanel(game, 0, lambda: None)))
    assert "You play the role of “tenant”, and negotiate with “landlord”." in shown


def texts(widgets: Any) -> str:
    return " ".join(str(getattr(widget, "innerHTML", "")) for widget in widgets())


def test_the_game_has_a_story_and_ends_with_the_best_reply(rendered: Any) -> None:
    game = Playback(Negotiation, GAME)
    assert "the firm wants to hire you" in texts(rendered(MovePanel(game, 0, lambda: None)))
    game.play(Reply(game.turn.outcome(["55000", "30"])))
    game.play(Reply(Answer.ACCEPT))
    widgets = rendered(MovePanel(game, 0, lambda: None))
    assert "<td>Your deal</td> <td>45,000</td> <td>20</td> <td>0</td> <td>100</td>" in " ".join(
        texts(widgets).split()
    )
    assert "For you, this deal is no better than no deal." in texts(widgets)
    assert "Pareto optimal" not in texts(widgets)
    assert "Against this opponent, you could have won 72 points" in texts(widgets)
    assert "close at salary = 51,000 euros" in texts(widgets)
    assert "The charts call you “candidate”." in texts(widgets)
    assert any(getattr(widget, "children", None) == ["Play again"] for widget in widgets())


def test_a_game_without_a_deal_also_ends_with_a_table(rendered: Any) -> None:
    game = Playback(Negotiation, GAME)
    game.play(Reply(Answer.LEAVE))
    shown = " ".join(texts(rendered(MovePanel(game, 0, lambda: None))).split())
    assert "No deal: a party left." in shown
    assert "<td>No deal</td> <td>–</td> <td>–</td> <td>0</td> <td>0</td>" in shown
