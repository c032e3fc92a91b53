"""The panel in which a visitor accepts an offer, makes an offer or leaves."""

from collections.abc import Callable
from html import escape
from typing import TYPE_CHECKING

import solara
from solara.alias import rv

from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.turns import LONGEST_TEXT, Reply, Turn
from ...agents.bargaining.view import Answer
from ...core.errors import InputError
from ..reports.games import briefing, decision, hindsight, persons, points, worth
from ..subjects.model_types import has_tables
from .address import Address
from .choice import Choice
from .error_messages import message_of
from .game import best_reply, next_game
from .playback import Playback

if TYPE_CHECKING:
    from ...models.agreement import AgreementModel

__all__ = ["MovePanel"]

_LISTED = 250  # largest number of values in a menu; an issue with more values has a text field
_STORY = (
    "The interview went well, and the firm wants to hire you. Only your salary and your holidays are still open. "
    "You and the employer take turns to make offers. Its points are secret, and it may give in as time runs out."
)


@solara.component
def MovePanel(playback: Playback, frame: int, go_on: Callable[[], None]) -> None:
    """Show the buttons for the next move, or the result of the game. `go_on` goes to the next turn or to the end."""
    wrong, set_wrong = solara.use_state("")
    router = solara.use_router()
    with playback.lock:
        turn, number = playback.turn, len(playback.address.moves)
        model = playback.model
        result = solara.use_memo(lambda: "" if model.running else _result(model, playback), [model.running])

    def play(make: Callable[[], Reply]) -> None:
        try:
            with playback.lock:
                if len(playback.address.moves) != number:  # the second click of a double click
                    return
                playback.play(make())
            set_wrong("")
        except Exception as error:  # an invalid move, or a rival that cannot answer
            set_wrong(message_of(error))
        go_on()

    with solara.Div(classes=["accord-view", "accord-move"]):
        solara.HTML(tag="h3", unsafe_innerHTML="Result" if result else "Your move")
        if turn is not None:
            assert hasattr(playback.scenario, "domain")
            is_candidate = str(playback.scenario.domain) == "job-points" and turn.view.seat == 0
            status = _paragraphs([_STORY if is_candidate else briefing(turn)[0], decision(turn)])
        else:
            status = result or _paragraphs(["This is an earlier step of the game."])
        solara.HTML(tag="div", attributes={"role": "status"}, unsafe_innerHTML=status)
        if turn is not None:
            _Form(turn, number, play).key(f"seat {turn.view.seat}")
            rules = _paragraphs(briefing(turn)[1:])
            solara.HTML(tag="details", unsafe_innerHTML=f"<summary>Rules and your points</summary>{rules}")
        elif result:
            again = str(next_game(playback.address, playback.scenario))
            solara.Button("Play again", on_click=lambda: router.push(again), color="primary")
            solara.Text(" with another opponent" if Address.read(again).seed == playback.address.seed else "")
        else:
            solara.Button("Continue the game", on_click=go_on, color="primary")
        if wrong:
            solara.Error(wrong, dense=True)


def _result(model: "AgreementModel", playback: Playback) -> str:
    """Return the HTML of a finished game, with a table for each session that a person took part in."""
    assert has_tables(model)
    parts = []
    for number, table in enumerate(model.tables, start=1):
        if persons(table):
            ending, deals, comments = hindsight(table)
            parts += [
                _paragraphs([f"Session {number}: {ending}" if len(model.tables) > 1 else ending]),
                deals.to_html(index=False, border=0, classes="accord-table").replace(
                    "<table", '<table tabindex="0"', 1
                ),
                _paragraphs([" ".join(["Gains are in points, compared with no deal.", *comments])]),
            ]
    nodes = sorted({table.nodes[seat] for table in model.tables for seat in persons(table)})
    you = f"In the charts, you are {' and '.join(map(model.label, nodes))}."
    return "".join(parts) + _paragraphs([" ".join([*best_reply(model, playback.address), you])])


def _paragraphs(texts: list[str]) -> str:
    return "".join(f"<p>{escape(text)}</p>" for text in texts)


@solara.component
def _Form(turn: Turn, number: int, play: Callable[[Callable[[], Reply]], None]) -> None:
    """Show a choice for each issue, a text, and the buttons. The choices begin at the person's latest offer."""
    view = turn.view
    start = view.space.levels(view.mine[-1] if view.mine else int(view.profile.order[0]))
    typed, set_typed = solara.use_state(
        [str(shown(*each)) for each in zip(view.space.issues, start, strict=True)]
    )
    draft, set_draft = solara.use_state((number, ""))
    text = draft[1] if draft[0] == number else ""  # each move begins with an empty text
    parts = solara.use_memo(lambda: value_points(view.space, view.profile), [number])

    def choose(axis: int, value: str) -> None:
        set_typed([*typed[:axis], value, *typed[axis + 1 :]])

    if turn.can_offer:
        with solara.Div(classes=["accord-choices"]):
            for axis, (issue, size) in enumerate(zip(view.space.issues, view.space.shape, strict=True)):
                if size > _LISTED:
                    label = f"{issue.name} ({shown(issue, 0)} to {shown(issue, size - 1)})"
                    rv.TextField(
                        label=label,
                        v_model=typed[axis],
                        on_v_model=lambda new, axis=axis: choose(axis, new or ""),
                    )
                    continue
                values = [str(shown(issue, level)) for level in range(size)]
                labels = (
                    [f"{each} ({points(parts[axis][k])})" for k, each in enumerate(values)]
                    if parts
                    else values
                )
                by_label = dict(zip(labels, values, strict=True))
                now = labels[values.index(typed[axis])] if typed[axis] in values else ""
                Choice(
                    issue.name, now, labels, lambda new, axis=axis, known=by_label: choose(axis, known[new])
                )
        try:
            own = f"Your offer would give you {worth(turn, turn.outcome(typed))}."
        except InputError as error:
            own = str(error)
        solara.HTML(tag="p", unsafe_innerHTML=escape(own))
    rv.TextField(
        label="your words (optional)",
        v_model=text,
        on_v_model=lambda new: set_draft((number, new or "")),
        dense=True,
        hide_details=True,
        attributes={"maxlength": LONGEST_TEXT},
    )
    with solara.Row(gap="8px", style="flex-wrap: wrap; margin: 12px 0"):
        solara.Button(
            "Offer",
            on_click=lambda: play(lambda: Reply(turn.outcome(typed), text.strip())),
            color="primary",
            disabled=not turn.can_offer,
        )
        solara.Button(
            "Accept",
            on_click=lambda: play(lambda: Reply(Answer.ACCEPT, text.strip())),
            outlined=True,
            disabled=turn.question.offer is None,
        )
        solara.Button(
            "Leave", on_click=lambda: play(lambda: Reply(Answer.LEAVE, text.strip())), outlined=True
        )
