"""The command with which a person negotiates in the terminal."""

import shlex
import shutil
import sys
from itertools import count
from pathlib import Path
from typing import Annotated

import typer
from accord.commands.options import MoreSettings, SeedOption, Settings, completing, single_levels_of
from accord.commands.runs import RunError
from accord.core.error_places import place_in
from accord.core.errors import InputError, UnknownNameError, quote_value
from accord.core.shell import format_shell_command
lazy from accord.agents.bargaining.points import shown
lazy from accord.agents.bargaining.transcript import Transcript
lazy from accord.agents.bargaining.turns import Reply, Turn, played_by
lazy from accord.agents.bargaining.view import Answer
lazy from accord.agents.language.asking import ask
lazy from accord.agents.language.speaker import find_language_model_parts
lazy from accord.analysis.reports.game_results import describe_results
lazy from accord.analysis.reports.games import (
    describe_decision,
    describe_moves,
    describe_rules,
    describe_worth,
    find_persons,
    make_printable,
    name_parties,
)
lazy from accord.analysis.subjects.model_types import has_tables
lazy from accord.experiments import sweep
lazy from accord.experiments.frames.unanswered import status_by_ending
lazy from accord.experiments.user_code.loading import load_model
lazy from accord.models.mesa_model import add_open_parameters

__all__ = ["Terminal", "play", "reply_of"]


def play(
    model: Annotated[
        str,
        typer.Argument(
            help="The model: negotiation, or FILE.py:CLASS for your own one.",
            autocompletion=completing("model"),
        ),
    ],
    more: MoreSettings = None,
    settings: Settings = None,
    seed: SeedOption = 0,
    out: Annotated[
        Path | None,
        typer.Option(
            metavar="FOLDER", help="New folder for the game. Default: results/game-1, game-2, and so on."
        ),
    ] = None,
) -> None:
    """Play a negotiation in the terminal.

    With tactic=person, you make the first offer. With rivals=person, you answer it. At the end, you see the deal, the
    gains and the solution of bargaining theory. The game is stored, and accord replay repeats it without asking.

    \b
    accord play negotiation tactic=person domain=job-offer deadline=10
    accord play negotiation rivals=person tactic=micro domain=flat --seed 3
    accord replay results/game-1 0
    """
    levels = single_levels_of(settings, more)
    # If a Mesa model takes any keyword argument, the user's settings become its parameters.
    model_class = add_open_parameters(load_model(model), levels)
    # accord treats a person as a language model that needs no server
    speakers = find_language_model_parts(model_class.Scenario(**levels))
    has_person = any(not speaker.needs_server for speaker in speakers)
    if not has_person:
        raise InputError(
            "no party is a person", "use accord play negotiation tactic=person, or rivals=person"
        )

    candidates = (Path("results") / f"game-{number}" for number in count(1))
    unused = (candidate for candidate in candidates if not candidate.exists())
    folder = out or next(unused)
    if folder.exists():  # the answers that are recorded there would be used in place of the person's
        raise InputError(
            f"{folder} exists, but each game needs a new folder", "give another --out, or omit it"
        )

    terminal = Terminal()
    try:
        with played_by(terminal):  # the game is a sweep with one run, in which the terminal answers
            factors = {name: [level] for name, level in levels.items()}
            record = ("steps", "deals", "offers")
            result = sweep(model, factors, seed=seed or 0, out=folder, record=record, progress=False)
    except KeyboardInterrupt:
        shutil.rmtree(folder, ignore_errors=True)  # this command has created it
        typer.echo("")
        reason = "the input ended" if terminal.has_ended else "stopped"
        raise KeyboardInterrupt(f"{reason} before the end of the game; nothing is stored") from None

    # A game that ended with a refused, filtered or invalid answer is not "ok" either, but it can be shown.
    row = result.runs.iloc[0]
    if row["status"] != "ok" and status_by_ending(row.to_dict()) is None:
        location = place_in(row["traceback"])  # such as " (mine.py, line 7, in step)"
        raise RunError(f"the game in {folder} failed: {row['error']}{location}")
    run = result.replay(0)
    assert has_tables(run)
    typer.echo("\n".join(["", *_describe_last_moves(run), "", *describe_results(run), ""]))
    typer.echo(f"results  {folder}\nreplay   {format_shell_command('accord', 'replay', folder, 0)}")


def _describe_last_moves(run: object) -> list[str]:
    """Return the last two moves of each session with a person. They show how it ended."""
    lines: list[str] = []
    # A table is one session of negotiation, and a seat is the index of a party in it.
    for table in getattr(run, "tables", ()):
        seats = find_persons(table)
        if seats:
            reader = seats[0] if len(seats) == 1 else None  # a single person is called "you"
            names = name_parties(table.transcript, reader)
            moves = describe_moves(list(table.transcript)[-2:], table.space, names)
            lines += [f"  {move}" for move in moves]
    return lines


class Terminal:
    """A player that asks on standard input, and records the answers.

    Attributes
    ----------
    has_ended : bool
        Whether the input ended before the game.
    """

    def __init__(self) -> None:
        self.has_ended = False
        # the number of moves that each party has seen, by the transcript of its session and its seat
        self._seen_moves: dict[tuple[Transcript | None, int], int] = {}

    def __call__(self, turn: Turn) -> str:
        """Return the person's answer to a turn."""
        # `ask` handles the request like one to a language model, and the function takes the place of the server.
        return ask(turn.request, lambda _: self._ask_person(turn))

    def _ask_person(self, turn: Turn) -> str:
        """Show what is new, and read commands until one of them is a move. Return this move as an answer."""
        moves = _format_moves(turn)
        self._show_news(turn, moves)

        while True:
            typed = self._read_line()
            word, _, arguments = typed.partition(" ")
            try:
                match word.lower():
                    case "" | "?" | "h" | "help":
                        typer.echo(_format_commands(turn))
                    case "p" | "points":
                        typer.echo(_format_rules(turn))
                    case "s" | "story":
                        typer.echo("\n".join(moves) or "There is no offer yet.")
                    case "w" | "worth":
                        worth = describe_worth(turn, _read_outcome(turn, arguments))
                        typer.echo(f"This offer would give you {worth}.")
                    case _:
                        return turn.answer(reply_of(turn, typed))
            except InputError as error:
                typer.echo(f"Not possible: {make_printable(str(error))}")

    def _show_news(self, turn: Turn, moves: list[str]) -> None:
        """Show the rules at a person's first turn, then the moves that the person has not seen, and the decision."""
        party = (turn.view.transcript, turn.view.seat)
        if party not in self._seen_moves:
            typer.echo(f"\n{_format_rules(turn)}\n\n{_format_commands(turn)}")

        lines = [""]
        has_several_persons = any(other != party for other in self._seen_moves)
        if has_several_persons:  # the first line of the rules says whose turn it is
            first_line, _, _ = turn.question.rules.partition("\n")
            lines.append(make_printable(first_line))
        seen_count = self._seen_moves.get(party, 0)
        typer.echo("\n".join([*lines, *moves[seen_count:], describe_decision(turn)]))
        self._seen_moves[party] = len(moves)

    def _read_line(self) -> str:
        try:
            typed = input("> ")
        except EOFError:
            self.has_ended = True
            raise KeyboardInterrupt from None  # a sweep would record another error as a failed run
        if not sys.stdin.isatty():  # a terminal has shown the line already
            typer.echo(typed)
        return typed.strip()


def reply_of(turn: Turn, typed: str) -> Reply:
    """Return the move that a command such as "offer 3 red # Fair?" describes.

    Raises
    ------
    InputError
        If the command or a value is unknown.
    """
    move, _, text = typed.partition("#")
    word, _, arguments = move.strip().partition(" ")
    if word.lower() in ("o", "offer"):
        return Reply(_read_outcome(turn, arguments), text.strip())

    # The other moves are to accept and to leave. Their first letters are enough.
    answers = {}
    for answer in Answer:
        answers[answer.value] = answer
        answers[answer.value[0]] = answer
    if word.lower() not in answers:
        raise UnknownNameError(
            "command", word, ["offer", "accept", "leave", "worth", "points", "story", "help"]
        )
    if arguments.strip():
        raise InputError(
            f"{word} takes no values, but has {quote_value(arguments.strip())}", "write a text after #"
        )
    return Reply(answers[word.lower()], text.strip())


def _read_outcome(turn: Turn, typed: str) -> int:
    """Return the index of the outcome with the typed values, which has one value for each issue, such as the price.

    The values are in the order of the issues, or have the form ISSUE=VALUE.
    """
    issues = turn.view.space.names
    try:
        words = [word.removesuffix(",") for word in shlex.split(typed)]
    except ValueError:
        raise InputError("a quotation mark is not closed", "close it, and write a text after #") from None

    value_by_issue = {}
    for word in words:
        name, _, value = word.partition("=")
        if name in issues and value:
            value_by_issue[name] = value

    def is_named(word: str) -> bool:
        name, equals, _ = word.partition("=")
        return bool(equals) and name in value_by_issue

    positional = [word for word in words if not is_named(word)]

    # The second comparison detects an issue that is named twice.
    if len(words) != len(issues) or len(positional) + len(value_by_issue) != len(issues):
        raise InputError(
            f"an offer needs one value for each issue ({', '.join(issues)}), such as: {_format_best_offer(turn)}"
        )
    values = [value_by_issue[name] if name in value_by_issue else positional.pop(0) for name in issues]
    return turn.outcome(values)


def _format_best_offer(turn: Turn) -> str:
    """Return the command for the best offer."""
    space = turn.view.space
    best_outcome = int(turn.view.profile.order[0])  # `order` ranks the outcomes for this party
    levels = zip(space.issues, space.levels(best_outcome), strict=True)
    return "offer " + shlex.join(str(shown(issue, level)) for issue, level in levels)


def _format_rules(turn: Turn) -> str:
    return "\n".join(describe_rules(turn))


def _format_moves(turn: Turn) -> list[str]:
    view = turn.view
    names = name_parties(view.transcript, view.seat) if view.transcript else []
    lines = describe_moves(list(view.transcript or ()), view.space, names, view.profile.utilities)
    return [f"  {line}" for line in lines]


def _format_commands(turn: Turn) -> str:
    return f"""Commands (the first letter is enough; add a text to a move after #):
  offer VALUES   make an offer, such as: {make_printable(_format_best_offer(turn))} # This is my price.
  accept         accept the latest offer
  leave          end the talks without a deal
  worth VALUES   see your points for an offer before you make it
  points         see the rules and your points again
  story          see all offers so far"""
