"""The text around a run: the question of its scene, what happened so far, and what to notice and to try."""

import re
from collections.abc import Callable
from html import escape
from threading import Event, Thread

import solara
from solara.alias import rv

from ...agents.party.parts import Agents
from ...models.agreement import AgreementModel
from ...models.catalogue.price_ledger import PriceLedger
from ..runs.deal_results import Tile, build_tiles, describe_tiles
from ..runs.honest_repeat import find_honest_settings, repeat_without_lies
from ..runs.reached_limit import name_reached_limit
from .costs import list_cost_tiles
from .differences import describe_change
from .markup import ListedLink, Markup, PlainText
from .own_runs import runs_user_code
from .playback import Playback
from .run_summary import summarise_run
from .scene_limits import has_lost_limit
from .scenes import Scene, Side, named, scenes_of
from .tile_notes import explain_deal_tiles
from .treachery import describe_traitors

__all__ = [
    "Answer",
    "Changed",
    "Cost",
    "Happened",
    "Question",
    "Rule",
    "Told",
    "Treachery",
    "happened",
    "state_rule",
]

Told = tuple[Scene, Side]  # a scene, and the run of it that is shown: the first run or its counterpart
_IDLE_SECONDS = 0.5  # seconds without a step, after which the run without lies is computed
_EXPECTATION = "What do you expect now?"
_OWN_LIMIT_NOTE = "This one has the model’s own step limit."
_CHANCE_NOTE = "This is one seed, so a difference can be due to chance. “Compare many runs” shows means."


# A tile is a box on the page with a title and a value, such as the number of deals.
def happened(model: AgreementModel, shown: list[Tile] | None = None) -> str:
    """Return the summary of a run so far. The results of its deals, which are `shown` as tiles, replace the counts."""
    shown = shown or build_tiles(model)
    counts, remark = summarise_run(model)
    return f"{describe_tiles(model, shown) if shown else counts} {remark}".strip()


def state_rule(model: AgreementModel) -> str:
    """Return the rule of a price ledger's mechanism, which is the start of its docstring; empty for other models."""
    if not isinstance(model, PriceLedger):
        return ""
    mechanism: object = model.scenario.mechanism
    rule_class = mechanism.agent_class if isinstance(mechanism, Agents) else type(mechanism)
    first_paragraph, _, _ = (rule_class.__doc__ or "").strip().partition("\n\n")
    summary = " ".join(first_paragraph.split())
    if not summary or isinstance(mechanism, Agents):
        return summary
    given = [(name, value) for name, value in model.scenario.mechanism if value is not None]
    parameters = ", ".join(f"{name} = {value}" for name, value in given)
    return f"{summary.rstrip('.')} ({parameters})." if parameters else summary


@solara.component
def Rule(rule: str) -> None:
    """Show the rule that the honest servers follow."""
    Markup("p", _format_rule(rule))


def _format_rule(rule: str) -> str:
    return f"<b>Rule of the servers:</b> {escape(rule)}"


# The next three components do not read their argument `frame`, which counts the pictures of the run. They take it
# because Solara draws a component again only when one of its arguments changes.


@solara.component
def Treachery(playback: Playback, frame: int) -> None:
    """Show who the traitors are and what they do. Some conducts choose the traitors during the run."""
    with playback.lock:
        sentence = describe_traitors(playback.model)
    PlainText("p", sentence, classes=["accord-treachery"])


@solara.component
def Cost(playback: Playback, frame: int) -> None:
    """Show the tiles of a run that is not compared with a run without lies."""
    with playback.lock:
        tiles = list_cost_tiles(playback.model)
        limit = name_reached_limit(playback.model)
    Markup("div", _format_tiles(tiles, limit), classes=["accord-cost"])


@solara.component
def Happened(playback: Playback, frame: int, is_playing: bool) -> None:
    """Show what happened up to the present step, and tiles about the deals. Screen readers read each single step."""
    # `honest_results` are those of the same run without lies. They were computed for the pair (model, step) in
    # `compared_at`.
    (compared_at, honest_results), set_comparison = solara.use_state((None, None))
    with playback.lock:
        model = playback.model
        step = playback.step

        def start_comparison() -> Callable[[], None]:
            # A thread repeats the run without lies, so that the page does not wait. Solara calls the returned function
            # when the comparison is no longer wanted.
            cancelled = Event()

            def compare_when_idle() -> None:
                if cancelled.wait(_IDLE_SECONDS):
                    return
                results = repeat_without_lies(model, cancelled)
                if results and not cancelled.is_set():
                    set_comparison(((model, step), results))

            is_wanted = not is_playing and find_honest_settings(model)
            if is_wanted and not runs_user_code(playback.kind, playback.scenario):
                Thread(target=compare_when_idle, daemon=True).start()
            return cancelled.set

        # A new step starts a new comparison only while the run is paused.
        paused_step = None if is_playing else step
        solara.use_effect(start_comparison, [model, is_playing, paused_step])
        is_comparison_current = compared_at == (model, step) and not is_playing
        tiles = build_tiles(model, honest_results if is_comparison_current else None)

        counts, remark = summarise_run(model)
        spoken_text = "" if is_playing else f"Step {playback.step}. "
        visible_text = f"{counts} {remark}".strip()
        if tiles:  # the tiles show these numbers, so their sentence is only for screen readers
            spoken_text += describe_tiles(model, tiles)
        if tiles and not counts:
            visible_text = f"{visible_text} {_introduce_tiles(model, tiles)}".lstrip()
        limit = name_reached_limit(model)
        note = explain_deal_tiles(model)

    changes_at_each_step = bool(tiles or counts)
    live = "off" if changes_at_each_step and is_playing else "polite"
    with rv.Html(tag="p", class_="accord-happened", attributes={"role": "status", "aria-live": live}):
        PlainText("span", spoken_text, classes=["accord-spoken"])
        # no line break may separate a number from its percent sign
        html = re.sub(r"\S+ %", r"<nobr>\g<0></nobr>", escape(visible_text))
        Markup("span", html)
    if tiles:
        Markup("div", _format_tiles(tiles, limit), classes=["accord-deals"])
    if note:
        PlainText("small", note)
    do_lies_matter = any(tile.usual not in ("", tile.value) for tile in tiles)
    if do_lies_matter:
        PlainText("small", _CHANCE_NOTE)


def _format_tiles(tiles: list[Tile], limit: str) -> str:
    """Return tiles as HTML. `limit` names the limit that has ended their run, if one has."""
    return "".join(_format_tile(tile, limit) for tile in tiles)


def _format_tile(tile: Tile, limit: str) -> str:
    """Return a tile as HTML, with the value of the run without lies if it is known. Its column is the tooltip."""
    notes = [tile.note] if tile.note else []
    if limit:
        notes.append(f"at {limit}")
    if tile.usual:
        notes.append(f"without lies: {tile.usual}{_mark_usual_limit(tile, limit)}")
    text = f"{escape(tile.title)} <b>{tile.value}</b> {'; '.join(notes)}"
    return f'<div title="{escape(tile.column)}">{text}</div>'


def _mark_usual_limit(tile: Tile, limit: str) -> str:
    """Return the words that say how the run without lies has ended. There are none if no limit has ended either run."""
    if not tile.usual_limit:
        return " in the end" if limit else ""
    return " at this limit" if tile.usual_limit == limit else f" at {tile.usual_limit}"


def _introduce_tiles(model: AgreementModel, tiles: list[Tile]) -> str:
    """Return the words that lead to the tiles."""
    if not tiles[0].counts_deals:  # in a dispatch, the only deal is the final schedule
        return "If this schedule were delivered:"
    return "Results so far:" if model.running else "Final results:"


@solara.component
def Question(told: Told, rule: str = "", has_ended: bool = False) -> None:
    """Show the title of a scene and its question. The counterpart of a scene shows what was changed."""
    scene, side = told
    text = escape(side.question)
    if side is scene.counterpart:
        if rule:  # the question of the first run states the rule of that run
            text = _format_rule(rule)
        if not has_ended:
            text += f" {_EXPECTATION}"
    with solara.Div(classes=["accord-question"]):
        PlainText("h2", side.title)
        Markup("p", text)


@solara.component
def Changed(scene: Scene, playback: Playback, rule: str = "", has_ended: bool = False) -> None:
    """Show how the user has changed a scene. The tooltip has the settings as they are typed."""
    words, typed = solara.use_memo(lambda: describe_change(scene, playback), [scene, playback])
    text = _format_rule(rule) if rule else escape(f"The first run was “{scene.title}”.")
    if has_lost_limit(scene, playback):
        text += f" {_OWN_LIMIT_NOTE}"
    if not has_ended:
        text += f" {_EXPECTATION}"
    with solara.Div(classes=["accord-question"]):
        rv.Html(tag="h2", attributes={"title": typed}, children=[f"Your change to the scene: {words}"])
        # this line takes the place of the question, so that a clicked node stays under the pointer
        Markup("p", text)


@solara.component
def Answer(told: Told, is_known: bool, is_changed: bool = False) -> None:
    """Show what to notice in a run, as soon as it has happened, and what to try next. A changed run has only links."""
    # `is_known` says that the run has reached the step that answers the scene's question. `is_changed` says that the
    # user has changed its settings.
    scene, side = told
    other_scenes = [other for other in scenes_of(side.run.model) if other is not scene]
    with solara.Div(classes=["accord-answer"]):
        if is_known and not is_changed:
            PlainText("p", scene.explain_side(side))
        with rv.Html(tag="ul").key("changes"):
            if side is scene.counterpart or is_changed:
                ListedLink(scene.path, "Back to the first run")
            else:
                ListedLink(scene.changed_path, f"Change one thing: {scene.change}")
            for name, text in scene.see_also:
                ListedLink(named(name).path, text)
        if other_scenes:
            with rv.Html(tag="details").key("scenes"):
                rv.Html(tag="summary", children=["More scenes"])
                with rv.Html(tag="ul"):
                    for other in other_scenes:
                        ListedLink(other.path, other.title)
