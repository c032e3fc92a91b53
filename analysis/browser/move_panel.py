"""The panel in which a visitor accepts an offer, makes an offer or leaves."""

from collections.abc import Callable
from functools import partial
from html import escape
from typing import TYPE_CHECKING, Any, NamedTuple

import solara
from solara.alias import rv

from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.turns import LONGEST_TEXT, Reply, Turn
from ...agents.bargaining.view import Answer
from ...core.errors import InputError
from ..reports.game_results import review_session
from ..reports.games import describe_decision, describe_rules, describe_worth, find_persons, format_points
from ..subjects.model_types import has_tables
from .address import Address
from .choice import Choice
from .error_messages import message_of
from .game import best_reply, next_game
from .markup import PlainText
from .playback import Playback

if TYPE_CHECKING:
    from ...models.agreement import AgreementModel

__all__ = ["MovePanel"]

_MAX_MENU_LENGTH = 250  # largest number of values in a menu; an issue with more values has a text field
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

    def play(make_reply: Callable[[], Reply]) -> None:
        try:
            with playback.lock:
                if len(playback.address.moves) != move_number:  # the second click of a double click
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
        solara.HTML(tag="div", attributes={"role": "status"}, unsafe_innerHTML=status)

        if turn is not None:
            _Form(turn, move_number, play).key(f"seat {turn.view.seat}")
            rules = _format_paragraphs(describe_rules(turn)[1:])
            solara.HTML(tag="details", unsafe_innerHTML=f"<summary>Rules and your points</summary>{rules}")
        elif result:
            again = str(next_game(playback.address, playback.scenario))
            solara.Button("Play again", on_click=lambda: router.push(again), color="primary")
            solara.Text(" with another opponent" if Address.read(again).seed == playback.address.seed else "")
        else:
            solara.Button("Continue the game", on_click=go_on, color="primary")
        if error_message:
            solara.Error(error_message, dense=True)


def _introduce_game(playback: Playback, turn: Turn) -> str:
    """Return the story of the job interview for its candidate, and otherwise the first line of the rules."""
    assert hasattr(playback.scenario, "domain")
    is_candidate = str(playback.scenario.domain) == "job-points" and turn.view.seat == 0
    return _JOB_STORY if is_candidate else describe_rules(turn)[0]


def _format_result(model: "AgreementModel", playback: Playback) -> str:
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
    you = f"In the charts, you are {' and '.join(map(model.label, nodes))}."
    closing = " ".join([*best_reply(model, playback.address), you])
    return "".join(parts) + _format_paragraphs([closing])


def _format_paragraphs(texts: list[str]) -> str:
    return "".join(f"<p>{escape(text)}</p>" for text in texts)


class _Draft(NamedTuple):
    """The words that the person has typed for a move."""

    move_number: int
    text: str


@solara.component
def _Form(turn: Turn, move_number: int, play: Callable[[Callable[[], Reply]], None]) -> None:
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
        dense=True,
        hide_details=True,
        attributes={"maxlength": LONGEST_TEXT},
    )

    def make_offer() -> None:
        play(lambda: Reply(turn.outcome(offer), text.strip()))

    def give_answer(answer: Answer) -> None:
        play(lambda: Reply(answer, text.strip()))

    with solara.Row(gap="8px", style="flex-wrap: wrap; margin: 12px 0"):
        solara.Button("Offer", on_click=make_offer, color="primary", disabled=not turn.can_offer)
        no_offer = turn.question.offer is None
        solara.Button("Accept", on_click=lambda: give_answer(Answer.ACCEPT), outlined=True, disabled=no_offer)
        solara.Button("Leave", on_click=lambda: give_answer(Answer.LEAVE), outlined=True)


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
    labels = values
    if scores is not None:
        labels = [f"{value} ({format_points(scores[level])})" for level, value in enumerate(values)]
    value_by_label = dict(zip(labels, values, strict=True))
    chosen_label = labels[values.index(chosen)] if chosen in values else ""
    Choice(issue.name, chosen_label, labels, lambda label: on_value(value_by_label[label]))


def _assess_offer(turn: Turn, offer: list[str]) -> str:
    """Return what an offer is worth to the person, or why it is invalid."""
    try:
        return f"Your offer would give you {describe_worth(turn, turn.outcome(offer))}."
    except InputError as error:
        return str(error)
