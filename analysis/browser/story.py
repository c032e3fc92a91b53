"""The text around a run: the question of its scene, what happened so far, and what to notice and to try."""

import re
from collections.abc import Callable
from html import escape
from math import isnan
from threading import Event, Thread

import solara
from solara.alias import rv

from ...agents.party.parts import Agents
from ...models.agreement import AgreementModel
from ...models.catalogue.exchange import Exchange
from ...models.catalogue.price_ledger import PriceLedger
from ...models.verdict import Kind, Status, Verdict
from ..run_plots.diagrams.accusations import Accusations, has_accusations
from ..runs.deal_results import Tile, build_tiles, describe_tiles
from ..runs.honest_repeat import find_honest_settings, repeat_without_lies
from .costs import list_cost_tiles
from .own_runs import runs_user_code
from .playback import Playback
from .scenes import Scene, Side, named, scenes_of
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
_CHANCE_NOTE = "This is one seed, so a difference can be due to chance. “Compare many runs” shows means."


# A tile is a box on the page with a title and a value, such as the number of deals.
def happened(model: AgreementModel, shown: list[Tile] | None = None) -> str:
    """Return the results of the deals so far, which are `shown` as tiles, and the most important event, if any."""
    shown = shown or build_tiles(model)
    event = _describe_event(model)
    return f"{describe_tiles(model, shown)} {event}".strip() if shown else event


def _describe_event(model: AgreementModel) -> str:
    """Return a sentence on the most important event so far; empty if there is none."""
    if isinstance(model, PriceLedger):
        shares = _describe_shares(model)
        if shares:
            return shares
    if has_accusations(model):
        ban = Accusations.of(model).story
        if ban:
            return ban

    return _describe_verdict(model)


def _describe_verdict(model: AgreementModel) -> str:
    """Return a sentence on a violation during the run, or else on a goal that the run has missed or reached."""
    verdict = model.verdict
    violations = [judgement for judgement in verdict.judgements if judgement.status is Status.VIOLATED]
    if model.running or any(violation.step for violation in violations):
        return verdict.event

    missed_goal = _describe_missed_goal(model, verdict)
    if missed_goal:
        return missed_goal
    has_deals = bool(verdict.deal_counts)
    if verdict.event or has_deals:
        return verdict.event
    return f"The run ended at step {model.clock}."


def _describe_missed_goal(model: AgreementModel, verdict: Verdict) -> str:
    """Return a sentence on the first goal that a finished run has missed; empty if there is none.

    A goal is a liveness property, which says that something happens in the end.
    """
    has_deals = bool(verdict.deal_counts)
    for declared, judgement in zip(verdict.properties, verdict.judgements, strict=True):
        is_agreement_open = declared.name == "agreement" and judgement.status is Status.INCONCLUSIVE
        if has_deals and is_agreement_open:  # in a model with deals, this is no missed goal
            if isinstance(model, Exchange) and not model.rule.priced:
                return ""  # an exchange of money has no end, so its later goals are not missed either
            continue
        is_missed = declared.kind is Kind.LIVENESS and judgement.status is not Status.HELD
        if is_missed and declared.violation:  # `violation` has the words for a failure of this property
            return f"At step {model.clock}, {declared.violation}."
    return ""


def _describe_shares(model: PriceLedger) -> str:
    """Return the shares of true, false and missing entries; empty if there is nothing to learn."""
    columns = model.step_columns()
    true_percent = 100 * columns["true_share"][-1]
    false_percent = 100 * columns["false_share"][-1]
    missing_percent = 100 * columns["missing_share"][-1]
    if isnan(true_percent):
        return ""
    when = "So far" if model.running else "In the end"
    shares = (
        f"{true_percent:.0f} % of the entries are true, {false_percent:.0f} % false "
        f"and {missing_percent:.0f} % missing"
    )
    return f"{when}, {shares}, not counting witnesses and traitors."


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
    parameters = ", ".join(f"{name} = {value}" for name, value in model.scenario.mechanism)
    return f"{summary.rstrip('.')} ({parameters})." if parameters else summary


@solara.component
def Rule(rule: str) -> None:
    """Show the rule that the honest servers follow."""
    solara.HTML(tag="p", unsafe_innerHTML=f"<b>Rule of the servers:</b> {escape(rule)}")


# The next three components do not read their argument `frame`, which counts the pictures of the run. They take it
# because Solara draws a component again only when one of its arguments changes.


@solara.component
def Treachery(playback: Playback, frame: int) -> None:
    """Show who the traitors are and what they do. Some conducts choose the traitors during the run."""
    with playback.lock:
        sentence = describe_traitors(playback.model)
    solara.HTML(tag="p", classes=["accord-treachery"], unsafe_innerHTML=escape(sentence))


@solara.component
def Cost(playback: Playback, frame: int) -> None:
    """Show the tiles of a run that is not compared with a run without lies."""
    with playback.lock:
        tiles = list_cost_tiles(playback.model)
    cells = (f"<div>{escape(title)} <b>{value}</b></div>" for title, value in tiles)
    solara.HTML(tag="div", classes=["accord-cost"], unsafe_innerHTML="".join(cells))


@solara.component
def Happened(playback: Playback, frame: int, is_playing: bool, is_told: bool = False) -> None:
    """Show what happened up to the present step, and tiles about the deals. Screen readers read each single step.

    If the result `is_told` by the text of a scene, the sentence is only for screen readers.
    """
    # `honest_results` are those of the same run without lies. They were computed for the pair (model, step) in
    # `compared_at`.
    (compared_at, honest_results), set_comparison = solara.use_state((None, {}))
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

            if (
                not is_playing
                and find_honest_settings(model)
                and not runs_user_code(playback.kind, playback.scenario)
            ):
                Thread(target=compare_when_idle, daemon=True).start()
            return cancelled.set

        # A new step starts a new comparison only while the run is paused.
        paused_step = None if is_playing else step
        solara.use_effect(start_comparison, [model, is_playing, paused_step])
        is_comparison_current = compared_at == (model, step) and not is_playing
        tiles = build_tiles(model, honest_results if is_comparison_current else None)

        visible_text = _describe_event(model)
        spoken_text = "" if is_playing else f"Step {playback.step}. "
        if is_told and visible_text:
            spoken_text += f"{visible_text} "
            visible_text = ""
        if tiles:  # the tiles show these numbers, so their sentence is only for screen readers
            spoken_text += describe_tiles(model, tiles)
            visible_text = f"{visible_text} {_introduce_tiles(model, tiles)}".lstrip()

    live = "off" if tiles and is_playing else "polite"
    with rv.Html(tag="p", class_="accord-happened", attributes={"role": "status", "aria-live": live}):
        solara.HTML(tag="span", classes=["accord-spoken"], unsafe_innerHTML=escape(spoken_text))
        # no line break may separate a number from its percent sign
        solara.HTML(
            tag="span", unsafe_innerHTML=re.sub(r"\S+ %", r"<nobr>\g<0></nobr>", escape(visible_text))
        )
    if tiles:
        solara.HTML(tag="div", classes=["accord-deals"], unsafe_innerHTML="".join(map(_format_tile, tiles)))
    do_lies_matter = any(honest_value and honest_value != value for _, value, honest_value in tiles)
    if do_lies_matter:
        solara.HTML(tag="small", unsafe_innerHTML=_CHANCE_NOTE)


def _format_tile(tile: Tile) -> str:
    """Return a tile as HTML, with the value of the run without lies if it is known."""
    title, value, honest_value = tile
    comparison = f"without lies: {honest_value}" if honest_value else ""
    return f"<div>{escape(title)} <b>{value}</b> {comparison}</div>"


def _introduce_tiles(model: AgreementModel, tiles: list[Tile]) -> str:
    """Return the words that lead to the tiles."""
    # In a dispatch, the only deal is the final schedule, so its first tile does not count deals.
    is_dispatch = not tiles[0].title.startswith("Deals")
    if is_dispatch:
        return "If this schedule were delivered:"
    return "Results so far:" if model.running else "Final results:"


@solara.component
def Question(told: Told, rule: str = "") -> None:
    """Show the title of a scene and its question. The counterpart of a scene shows what was changed."""
    scene, side = told
    with solara.Div(classes=["accord-question"]):
        solara.HTML(tag="h2", unsafe_innerHTML=escape(side.title))
        solara.HTML(tag="p", unsafe_innerHTML=escape(side.question))
        if rule and side is scene.counterpart:  # the question of the scene itself states the rule
            Rule(rule)


@solara.component
def Changed(scene: Scene, rule: str = "") -> None:
    """Show from which scene the user has come to a run with other settings."""
    with solara.Div(classes=["accord-question"]):
        solara.HTML(tag="h2", unsafe_innerHTML=escape(f"Your change to the scene “{scene.title}”"))
        # this line takes the place of the question, so that a clicked node stays under the pointer
        if rule:
            Rule(rule)
        else:
            solara.HTML(tag="p", unsafe_innerHTML="What do you expect now?")


@solara.component
def Answer(told: Told, is_known: bool, is_changed: bool = False) -> None:
    """Show what to notice in a run, as soon as it has happened, and what to try next. A changed run has only links."""
    # `is_known` says that the run has reached the step that answers the scene's question. `is_changed` says that the
    # user has changed its settings.
    scene, side = told
    is_counterpart = side is scene.counterpart
    notice = side.happens if is_counterpart else f"{side.happens} {scene.explains}"
    other_scenes = [other for other in scenes_of(side.run.model) if other is not scene]
    with solara.Div(classes=["accord-answer"]):
        if is_known and not is_changed:
            solara.HTML(tag="p", unsafe_innerHTML=escape(notice))
        with rv.Html(tag="ul").key("changes"):
            if is_counterpart or is_changed:
                _add_link(scene.path, "Back to the first run")
            else:
                _add_link(scene.changed_path, f"Change one thing: {scene.change}")
            for name, text in scene.see_also:
                _add_link(named(name).path, text)
        if other_scenes:
            with rv.Html(tag="details").key("scenes"):
                rv.Html(tag="summary", children=["More scenes"])
                with rv.Html(tag="ul"):
                    for other in other_scenes:
                        _add_link(other.path, other.title)


def _add_link(path: str, text: str) -> None:
    with rv.Html(tag="li"), solara.Link(path):
        solara.HTML(tag="span", unsafe_innerHTML=escape(text))
