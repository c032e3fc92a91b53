"""The panel in which a visitor accepts an offer, makes an offer or leaves."""

from collections.abc import Callable, Iterable
from functools import partial
from html import escape
from typing import Any, NamedTuple

import solara
from solara.alias import rv

from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.turns import LONGEST_TEXT, Reply, Turn
from ...agents.bargaining.view import Answer
from ...core.errors import InputError
from ..labels import join_names, party_name
from ..reports.game_results import review_session
from ..reports.games import (
    describe_decision,
    describe_rules,
    describe_worth,
    find_persons,
    format_points,
    format_value,
    name_parties,
)
from ..subjects.model_types import has_tables
from .address import Address
from .button import Button
from .choice import Choice
from .error_messages import message_of
from .game import best_reply, next_game
from .markup import Alert, Markup, PlainText
from .playback import Playback
lazy from ...models.agreement import AgreementModel

__all__ = ["MovePanel"]

_MAX_MENU_LENGTH = 250  # largest number of values in a menu; an issue with more values has a text field
_ANSWERS = {"accept": Answer.ACCEPT, "leave": Answer.LEAVE}
_JOB_STORY = (
    "The interview went well, and the firm wants to hire you. Only your salary and your holidays are still open. "
    "You and the employer take turns to make offers. Its points are secret, and it may give in as time runs out."
)


@solara.component
def MovePanel(playback: Playback, frame: int, go_on: Callable[[], None]) -> None:
    """Show the buttons for the next move, or the result of the game. `go_on` goes to the next turn or to the end."""
    error_message, set_error_message = solara.use_state("")
    router = solara.use_router()
    with playback.lock:
        turn = playback.turn
        move_number = len(playback.address.moves)
        model = playback.model
        result = solara.use_memo(
            lambda: "" if model.running else _format_result(model, playback), [model.running]
        )

    def play(make_reply: Callable[[], Reply], seen_move: int) -> None:
        try:
            with playback.lock:
                # A second click can arrive before the page has shown the answer to the first.
                if len(playback.address.moves) != seen_move:
                    return
                playback.play(make_reply())
            set_error_message("")
        except Exception as error:  # an invalid move, or a rival that cannot answer
            set_error_message(message_of(error))
        go_on()

    with solara.Div(classes=["accord-view", "accord-move"]):
        PlainText("h3", "Result" if result else "Your move")
        if turn is not None:
            status = _format_paragraphs([_introduce_game(playback, turn), describe_decision(turn)])
        else:
            status = result or _format_paragraphs(["This is an earlier step of the game."])
        Markup("div", status, attributes={"role": "status"})

        if turn is not None:
            _Form(turn, move_number, play).key(f"seat {turn.view.seat}")
            rules = _format_paragraphs(describe_rules(turn)[1:])
            Markup("details", f"<summary>Rules and your points</summary>{rules}")
        elif result:
            again = str(next_game(playback.address, playback.scenario))
            Button("Play again", on_click=lambda: router.push(again), color="primary")
            solara.Text(" with another opponent" if Address.read(again).seed == playback.address.seed else "")
        else:
            Button("Continue the game", on_click=go_on, color="primary")
        if error_message:
            Alert("error", error_message, dense=True)


def _introduce_game(playback: Playback, turn: Turn) -> str:
    """Return the story of the job interview for its candidate, and otherwise the names of the parties."""
    assert hasattr(playback.scenario, "domain")
    is_candidate = str(playback.scenario.domain) == "job-points" and turn.view.seat == 0
    if is_candidate:
        return _JOB_STORY
    assert turn.view.transcript is not None
    others = _quote_names(name_parties(turn.view.transcript))
    own_name = others.pop(turn.view.seat)
    return f"You play the role of {own_name}, and negotiate with {join_names(others)}."


def _quote_names(names: Iterable[str]) -> list[str]:
    """Return names in quotes, with which both a role and a person's name fit into a sentence."""
    return [f"“{name}”" for name in names]


def _format_result(model: AgreementModel, playback: Playback) -> str:
    """Return the HTML of a finished game, with a table for each session that a person took part in."""
    assert has_tables(model)
    parts = []
    for number, table in enumerate(model.tables, start=1):
        if find_persons(table):
            ending, deals, comments = review_session(table)
            if len(model.tables) > 1:
                ending = f"Session {number}: {ending}"
            html = deals.to_html(index=False, border=0, classes="accord-table")
            html = html.replace("<table", '<table tabindex="0"', 1)  # the keyboard can then scroll it
            caption = " ".join(["Gains are in points, compared with no deal.", *comments])
            parts += [_format_paragraphs([ending]), html, _format_paragraphs([caption])]

    nodes = sorted({table.nodes[seat] for table in model.tables for seat in find_persons(table)})
    own_names = _quote_names(party_name(model.label(node)) for node in nodes)
    you = f"The charts call you {join_names(own_names)}."
    closing = " ".join([*best_reply(model, playback.address), you])
    return "".join(parts) + _format_paragraphs([closing])


def _format_paragraphs(texts: list[str]) -> str:
    return "".join(f"<p>{escape(text)}</p>" for text in texts)


class _Draft(NamedTuple):
    """The words that the person has typed for a move."""

    move_number: int
    text: str


@solara.component
def _Form(turn: Turn, move_number: int, play: Callable[[Callable[[], Reply], int], None]) -> None:
    """Show a choice for each issue, a text, and the buttons. The choices begin at the person's latest offer."""
    view = turn.view
    offer, set_offer = solara.use_state(_list_initial_values(turn))
    draft, set_draft = solara.use_state(_Draft(move_number, ""))
    text = draft.text if draft.move_number == move_number else ""  # each move begins with an empty text
    points_by_issue = solara.use_memo(lambda: value_points(view.space, view.profile), [move_number])

    def choose_value(axis: int, value: str) -> None:
        set_offer([*offer[:axis], value, *offer[axis + 1 :]])

    if turn.can_offer:
        with solara.Div(classes=["accord-choices"]):
            for axis in range(len(view.space.issues)):
                scores = points_by_issue[axis] if points_by_issue else None
                _show_issue(turn, axis, offer[axis], scores, on_value=partial(choose_value, axis))
        PlainText("p", _assess_offer(turn, offer))

    rv.TextField(
        label="your words (optional)",
        v_model=text,
        on_v_model=lambda new: set_draft(_Draft(move_number, new or "")),
        hide_details=True,
        attributes={"maxlength": LONGEST_TEXT},
    )

    def build_reply(act: str) -> Reply:
        return Reply(turn.outcome(offer) if act == "offer" else _ANSWERS[act], text.strip())

    def make_move(click: dict[str, Any]) -> None:
        play(partial(build_reply, click["act"]), click["move_number"])

    can_accept = turn.question.offer is not None
    _Buttons(move_number=move_number, can_offer=turn.can_offer, can_accept=can_accept, event_move=make_move)


@solara.component_vue("move_buttons.vue")
def _Buttons(
    move_number: int, can_offer: bool, can_accept: bool, event_move: Callable[[dict[str, Any]], None]
) -> None:
    """Show Offer, Accept and Leave. A click reports its act, and the number of the move that was on the screen."""


def _list_initial_values(turn: Turn) -> list[str]:
    """Return the value of each issue in the person's latest offer, or else in the person's best outcome."""
    view = turn.view
    outcome = view.mine[-1] if view.mine else int(view.profile.order[0])
    levels = zip(view.space.issues, view.space.levels(outcome), strict=True)
    return [str(shown(issue, level)) for issue, level in levels]


def _show_issue(turn: Turn, axis: int, chosen: str, scores: Any, on_value: Callable[[str], None]) -> None:
    """Show the menu or the text field of one issue. `scores` has the points of its values, or is None."""
    issue = turn.view.space.issues[axis]
    size = turn.view.space.shape[axis]
    if size > _MAX_MENU_LENGTH:
        label = f"{issue.name} ({shown(issue, 0)} to {shown(issue, size - 1)})"
        rv.TextField(label=label, v_model=chosen, on_v_model=lambda typed: on_value(typed or ""))
        return

    values = [str(shown(issue, level)) for level in range(size)]
    labels = [format_value(issue, level) for level in range(size)]
    if scores is not None:
        labels = [f"{label} ({format_points(scores[level])})" for level, label in enumerate(labels)]
    value_by_label = dict(zip(labels, values, strict=True))
    chosen_label = labels[values.index(chosen)] if chosen in values else ""
    Choice(issue.name, chosen_label, labels, lambda label: on_value(value_by_label[label]))


def _assess_offer(turn: Turn, offer: list[str]) -> str:
    """Return what an offer is worth to the person, or why it is invalid."""
    try:
        return f"Your offer would give you {describe_worth(turn, turn.outcome(offer))}."
    except InputError as error:
        return str(error)
