"""The offers and answers of a negotiation with their texts. Texts come from models and visitors, and are untrusted."""

from html import escape
from typing import Any

import solara

from ...agents.bargaining.turns import Turn
from ...models.bargaining.session import Table
from ..labels import party_name
from ..reports.games import MoveText, describe_moves, find_persons, format_terms, make_printable, name_parties
from ..run_plots.diagrams.plots import Axis, Mark, Plot
from ..run_plots.diagrams.session_labels import write_terms
from ..styles.style import BLUE, GREY, VERMILION
from .drawing import Drawing
from .markup import Markup, PlainText
from .playback import Playback
from .plots import plots_to_chart

__all__ = ["Transcript", "as_html", "explain_numbering", "said"]

_MOST = 200  # largest number of moves on a page
_NUMBERING = "Rounds and sessions count from 1 here, but from 0 in the data."


def _session(playback: Playback) -> Table | None:
    """Return the session in which a person must move, or else the first one with a person, or else the first one."""
    tables: Any = getattr(playback.model, "tables", ())
    if not (isinstance(tables, tuple) and tables and isinstance(tables[0], Table)):
        return None
    waiting = playback.turn and playback.turn.view.transcript
    found: Table = min(tables, key=lambda table: (table.transcript is not waiting, not find_persons(table)))
    return found


def said(playback: Playback, most: int | None = None) -> list[MoveText]:
    """Return the moves of a session so far, or its `most` latest moves. Other models than negotiations have none."""
    with playback.lock:
        table = _session(playback)
        if table is None:
            return []
        moves, seats = list(table.transcript)[-(most or 0) :], find_persons(table)
        reader = None
        if playback.turn:
            reader = playback.turn.view.seat
        elif len(seats) == 1:
            reader = seats[0]
        utilities = None if reader is None else table.profiles[reader].utilities
        labels = [party_name(playback.model.label(node)) for node in table.nodes]
        names = name_parties(table.transcript, reader) if seats else labels
        lines = describe_moves(moves, table.space, names, utilities)
        return [_reword_terms(line, table, move.outcome) for line, move in zip(lines, moves, strict=True)]


def explain_numbering(playback: Playback) -> str:
    """Return how the numbers in the moves differ from those in the data; empty if the run is no negotiation."""
    table = _session(playback)
    if table is None:
        return ""
    sentences = [_NUMBERING]
    if find_persons(table):  # the rules of a game number the parties without names by their seats, from 1
        names = name_parties(table.transcript)
        for seat, node in enumerate(table.nodes):
            label = party_name(playback.model.label(node))
            if not table.transcript.names[seat] and names[seat] != label:
                sentences.append(f"The game’s {names[seat]} is {label} in the charts and the data.")
    return " ".join(sentences)


def _reword_terms(line: MoveText, table: Table, outcome: int | None) -> MoveText:
    """Return a move with "price = 12" in place of "price=12.0", which is the form to type in a terminal."""
    if outcome is None:
        return line
    typed = make_printable(format_terms(table.space, outcome))
    return line._replace(move=line.move.replace(typed, make_printable(write_terms(table.space, outcome))))


def as_html(moves: list[MoveText]) -> str:
    """Return moves as a list in HTML."""
    items = (
        f"<li>{escape(move)} <small>{escape(worth)}</small>{f'<q>{escape(text)}</q>' if text else ''}</li>"
        for move, worth, text in moves
    )
    return f"<ol>{''.join(items)}</ol>" if moves else "<p>There is no offer yet.</p>"


def _own_points(turn: Turn) -> Plot:
    """Return what the offers so far are worth to a person. It shows nothing that the person does not know."""
    view, worth, last = turn.view, turn.view.profile.utilities, turn.view.deadline or turn.view.round + 1
    marks = [Mark("dashed", "No deal", GREY, [(at, view.profile.reservation) for at in (1, last)])]
    moves = view.transcript or ()
    offers = [(seat, at + 1, worth[offer]) for at, seat, kind, offer, _ in moves if kind == "offer"]
    for name, colour, is_own in (("Your offers", BLUE, True), ("Offers to you", VERMILION, False)):
        places = [place for seat, *place in offers if (seat == view.seat) == is_own]
        marks += [Mark("line", "", colour, places), Mark("dot", name, colour, places)]
    axes = Axis("Round", 0, last, counts=True), Axis.around("Your points", [*worth, view.profile.reservation])
    return Plot("What the offers are worth to you", *axes, marks)


@solara.component
def Transcript(playback: Playback, frame: int, is_pinned: bool = False) -> None:
    """Show the moves up to the present step, if the model is a negotiation."""
    table = _session(playback)
    if table is None:
        return
    tables: Any = getattr(playback.model, "tables", ())
    moves = said(playback, _MOST)
    title = "Offers (pinned run)" if is_pinned else "Offers"
    which = "All" if len(moves) < _MOST else f"The latest {_MOST}"
    messages = ", with the parties' messages" if any(move.text for move in moves) else ""
    notes = [f"{which} offers and answers{messages}."]
    if len(tables) > 1:
        notes.append(f"This is session {tables.index(table) + 1} of {len(tables)}.")
    notes.append(explain_numbering(playback))

    with solara.Div(classes=["accord-view", *(["is-pinned"] if is_pinned else [])]):
        PlainText("h3", title)
        PlainText("p", " ".join(notes))
        if playback.is_secret and playback.turn:
            Drawing(option=plots_to_chart([_own_points(playback.turn)]), name="Your points", height=230)
        Markup(
            "div",
            as_html(moves),
            classes=["accord-scroll", "accord-offers"],
            attributes={"tabindex": "0", "role": "region", "aria-label": title},
        )
