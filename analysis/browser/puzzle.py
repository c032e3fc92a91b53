"""The puzzle of a scene, and the reply to an attempt at it."""

from contextlib import suppress
from functools import cache
from html import escape

import solara
from solara.alias import rv

from ...models.catalogue import models
from .allegiance import list_traitors
from .markup import Markup, PlainText
from .playback import Playback
from .scenes import Scene, named, scenes_of

__all__ = ["PuzzlePanel", "find_attempted_scene", "judge_attempt"]


@solara.component
def PuzzlePanel(scene: Scene, playback: Playback, has_ended: bool) -> None:
    """Show the puzzle of a scene, and whether the run solves it, once the viewer has seen its end."""
    reply = solara.use_memo(lambda: judge_attempt(scene, playback), [playback])
    was_ended = solara.use_ref(False)
    was_ended.current = was_ended.current or has_ended
    if scene.puzzle is None or reply is None:
        return
    with rv.Html(tag="p", class_="accord-puzzle", attributes={"aria-live": "polite"}):
        Markup("span", f"<b>Puzzle.</b> {escape(scene.puzzle.question)} ")
        PlainText("b", reply if was_ended.current else "")


def find_attempted_scene(playback: Playback) -> Scene | None:
    """Return the scene whose puzzle a run tries to solve, if there is one."""
    for scene in scenes_of(playback.address.model):
        with suppress(Exception):  # a scene that fails shows its error on its own page
            if judge_attempt(scene, playback) is not None:
                return scene
    return None


def judge_attempt(scene: Scene, playback: Playback) -> str | None:
    """Return the reply to an attempt at a puzzle; None if the run differs from the scene in more than its traitors."""
    if scene.puzzle is None:
        return None
    first = _open_scene(scene.name)
    if _describe_rest(playback) != _describe_rest(first):
        return None

    traitors = set(list_traitors(first))
    turned = traitors.symmetric_difference(list_traitors(playback))
    if not turned:
        return ""
    if turned == {scene.puzzle.solution}:
        return f"Solved! {scene.puzzle.explains}"
    if len(turned) == 1 and turned <= traitors:
        return "Not yet. Make this node a traitor again, and try another one."
    return "Go back to the first run, and change only one of its traitors."


@cache
def _open_scene(name: str) -> Playback:
    address = named(name).side.address
    return Playback(models[address.model], address)


def _describe_rest(playback: Playback) -> tuple[int, int, dict[str, str]]:
    """Return everything that determines a run, except who the traitors are."""
    address = playback.canonical
    settings = {
        name: text for name, text in address.settings.items() if name not in ("traitors", "placement")
    }
    return address.seed, address.replicate, settings
