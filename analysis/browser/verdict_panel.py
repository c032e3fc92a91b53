"""The verdict panel: each property's status so far, the step that decided it, and the parties that show a violation."""

from collections.abc import Callable
from html import escape

import solara
from solara.alias import rv

from ...models.verdict import Judgement, Property, Status
from ..labels import heading
from .playback import Playback

__all__ = ["VerdictPanel"]

_MARKS = {"held": "✓", "violated": "✗", "inconclusive": "?", "untested": "–"}
_NAMED = 5  # largest number of parties in the text


@solara.component
def VerdictPanel(playback: Playback, frame: int, to: Callable[[int], None]) -> None:
    """Name the violated properties above the folded tiles. A click on a tile goes to the step that decided it."""
    with playback.lock:
        verdict = playback.model.verdict
        texts = [
            verdict.describe_property(each, max_parties=_NAMED)
            if judgement.status is not Status.INCONCLUSIVE or not playback.running
            else "not known yet"
            for each, judgement in zip(verdict.properties, verdict.judgements, strict=True)
        ]

    tiles, violated = list[solara.Element](), list[str]()
    for judged, known, text in zip(verdict.properties, verdict.judgements, texts, strict=True):
        is_violated = known.status is Status.VIOLATED
        if is_violated:
            violated.append(heading(judged.name).lower())
        if is_violated or not (known.vacuous and verdict.deal_counts):
            tiles.append(Judged(judged, known, text, to).key(judged.name))
    if tiles:
        summary = f"Verdict: {' and '.join(violated)} violated" if violated else "Verdict"
        title = rv.Html(tag="summary", class_="violated" if violated else "", children=[summary])
        grid = solara.Div(classes=["accord-verdict"], children=tiles)
        rv.Html(tag="details", class_="accord-properties", children=[title, grid])

    # screen readers announce this text when it changes, so it has no numbers that change at every step
    decided = [
        f"{heading(each.name)}: {each.in_words(judgement.status, vacuous=judgement.vacuous)}."
        for each, judgement in zip(verdict.properties, verdict.judgements, strict=True)
        if judgement.status is not Status.INCONCLUSIVE or not playback.running
        if not (judgement.vacuous and verdict.deal_counts)
    ]
    rv.Html(tag="p", class_="accord-spoken", attributes={"aria-live": "polite"}, children=[" ".join(decided)])
    if verdict.safety_note:
        solara.HTML(tag="small", unsafe_innerHTML=escape(verdict.safety_note))


@solara.component
def Judged(each: Property, judgement: Judgement, text: str, to: Callable[[int], None]) -> None:
    """Show one property."""
    is_tested = judgement.status is Status.VIOLATED or not judgement.vacuous
    status, step = (judgement.status.value, judgement.step) if is_tested else ("untested", None)
    box = rv.Html(
        tag="div" if step is None else "button",
        class_=f"accord-property {status}" + ("" if step is None else " leads"),
        attributes={
            "title": f"{each.meaning[:1].upper()}{each.meaning[1:]}."
            + ("" if step is None else f" Click to go to step {step}."),
            "data-property": each.name,
            "data-status": status,
        },
        children=[
            solara.HTML(tag="b", unsafe_innerHTML=f"<i>{_MARKS[status]}</i> {escape(heading(each.name))}"),
            solara.HTML(tag="small", unsafe_innerHTML=escape(text)),
        ],
    )
    rv.use_event(box, "click", lambda *_: None if step is None else to(step))
