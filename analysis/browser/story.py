"""The text around a run: the question of its scene, what happened so far, and what to notice and to try."""

from dataclasses import replace
from html import escape

import solara
from solara.alias import rv

from ...models.agreement import AgreementModel
from ...models.catalogue.exchange import Exchange
from ...models.catalogue.market import Market
from ...models.verdict import Judgement, Kind, Status, Verdict
from ..diagrams.accusations import Accusations, has_accusations
from .playback import Playback
from .scenes import Scene, Side, scenes_of

__all__ = ["Answer", "Changed", "Happened", "Question", "Told", "happened"]

Told = tuple[Scene, Side]


def happened(model: AgreementModel) -> str:
    """Return one sentence about the most important event of a run so far. It is empty if nothing has happened.

    At the end of a run, a goal that was missed matters more than a goal that was reached. In a market with
    accusations, a ban matters most.
    """
    if has_accusations(model) and (ban := Accusations.of(model).story):
        return ban
    verdict = _dated(model)
    judged = [*zip(verdict.properties, verdict.judgements, strict=True)]
    if model.running or any(known.status is Status.VIOLATED and known.step for _, known in judged):
        return verdict.story
    for each, known in judged:
        if each.kind is Kind.LIVENESS and known.status is not Status.HELD and each.violation:
            if known.status is Status.INCONCLUSIVE and _has_no_prices(model, known):
                break
            return f"At step {model.clock}, {each.violation}."
    return verdict.story or f"The run ended at step {model.clock}."


def _has_no_prices(model: AgreementModel, known: Judgement) -> bool:
    """Return whether a sentence about different prices would be wrong, because there were not even two."""
    return (
        not model.rule.priced if isinstance(model, Exchange) else isinstance(model, Market) and known.vacuous
    )


def _dated(model: AgreementModel) -> Verdict:
    """Return the verdict with the steps of its events.

    Some judgements have the latest step. Their models have the method `event_steps`, with the steps by property.
    """
    verdict = model.verdict
    steps: dict[str, int] = getattr(model, "event_steps", dict)()
    dated = (
        replace(known, step=steps.get(name, known.step)) if known.step else known
        for name, known in verdict.items()
    )
    return replace(verdict, judgements=tuple(dated))


@solara.component
def Happened(playback: Playback, frame: int, is_playing: bool) -> None:
    """Show one sentence about what happened up to the present step. Screen readers read it, and each single step."""
    with playback.lock:
        story = happened(playback.model)
    now = "" if is_playing else f"Step {playback.step}. "
    with rv.Html(tag="p", class_="accord-happened", attributes={"role": "status"}):
        solara.HTML(tag="span", classes=["accord-spoken"], unsafe_innerHTML=now)
        solara.HTML(tag="span", unsafe_innerHTML=escape(story))


@solara.component
def Question(told: Told) -> None:
    """Show the title of a scene and its question. The counterpart of a scene shows what was changed."""
    _, side = told
    with solara.Div(classes=["accord-question"]):
        solara.HTML(tag="h2", unsafe_innerHTML=escape(side.title))
        solara.HTML(tag="p", unsafe_innerHTML=escape(side.question))


@solara.component
def Changed(scene: Scene) -> None:
    """Show from which scene the user has come to a run with other settings."""
    with solara.Div(classes=["accord-question"]):
        solara.HTML(tag="h2", unsafe_innerHTML=escape(f"Your change to the scene “{scene.title}”"))


@solara.component
def Answer(told: Told, is_known: bool, is_changed: bool = False) -> None:
    """Show what to notice in a run, as soon as it has happened, and what to try next. A changed run has only links."""
    scene, side = told
    is_counterpart = side is scene.counterpart
    notice = side.happens if is_counterpart else f"{side.happens} {scene.explains}"
    others = [each for each in scenes_of(side.run.model) if each is not scene]
    with solara.Div(classes=["accord-answer"]):
        if not is_changed:
            with rv.Html(tag="section"):
                solara.HTML(tag="h3", unsafe_innerHTML="Things to notice")
                text = notice if is_known else "Watch the run first. The answer then appears here."
                solara.HTML(tag="p", unsafe_innerHTML=escape(text))
        with rv.Html(tag="section"):
            solara.HTML(tag="h3", unsafe_innerHTML="Things to try")
            with rv.Html(tag="ul"):
                if is_counterpart or is_changed:
                    _try(scene.path, f"Back to the first run: {scene.title}")
                if not is_counterpart:
                    _try(scene.changed_path, f"Change one thing: {scene.change}")
                for each in others:
                    _try(each.path, each.title)


def _try(path: str, text: str) -> None:
    with rv.Html(tag="li"), solara.Link(path):
        solara.HTML(tag="span", unsafe_innerHTML=escape(text))
