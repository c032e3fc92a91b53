"""The verdict panel: each property's status so far, the step that decided it, and the parties that show a violation."""

from collections.abc import Callable
from html import escape

import solara
from solara.alias import rv

from ...models.verdict import Judgement, Property, Status, Verdict
from ..labels import heading
from .playback import Playback

__all__ = ["VerdictPanel"]

_STATUS_SYMBOLS = {"held": "✓", "violated": "✗", "inconclusive": "?", "untested": "–"}
_MAX_NAMED_PARTIES = 5  # largest number of parties in the text


@solara.component
def VerdictPanel(playback: Playback, frame: int, to: Callable[[int], None]) -> None:
    """Name the violated properties above the folded tiles. A click on a tile goes to the step that decided it."""
    # `frame` is not read. Solara draws the panel again when it changes. `to` moves the playback to a step.
    with playback.lock:
        verdict = playback.model.verdict
        judged = list(zip(verdict.properties, verdict.judgements, strict=True))
        texts = []
        for declared, judgement in judged:
            if _is_pending(judgement, playback):
                texts.append("not known yet")
            else:
                texts.append(verdict.describe_property(declared, max_parties=_MAX_NAMED_PARTIES))

    tiles: list[solara.Element] = []
    violated_names = []
    for (declared, judgement), text in zip(judged, texts, strict=True):
        is_violated = judgement.status is Status.VIOLATED
        if is_violated:
            violated_names.append(heading(declared.name).lower())
        if is_violated or not _is_hidden(judgement, verdict):
            tiles.append(Judged(declared, judgement, text, to).key(declared.name))
    if tiles:
        summary = f"Verdict: {' and '.join(violated_names)} violated" if violated_names else "Verdict"
        title = rv.Html(tag="summary", class_="violated" if violated_names else "", children=[summary])
        grid = solara.Div(classes=["accord-verdict"], children=tiles)
        rv.Html(tag="details", class_="accord-properties", children=[title, grid])

    # screen readers announce this text when it changes, so it has no numbers that change at every step
    announcements = []
    for declared, judgement in judged:
        if not _is_pending(judgement, playback) and not _is_hidden(judgement, verdict):
            status = declared.in_words(judgement.status, vacuous=judgement.vacuous)
            announcements.append(f"{heading(declared.name)}: {status}.")
    rv.Html(
        tag="p",
        class_="accord-spoken",
        attributes={"aria-live": "polite"},
        children=[" ".join(announcements)],
    )
    if verdict.safety_note:
        solara.HTML(tag="small", unsafe_innerHTML=escape(verdict.safety_note))


def _is_hidden(judgement: Judgement, verdict: Verdict) -> bool:
    """Return whether the panel leaves out a property. It does so in models with deals if the run did not test it."""
    # An untested property has a vacuous judgement. Only models with deals have `deal_counts`.
    return bool(judgement.vacuous and verdict.deal_counts)


def _is_pending(judgement: Judgement, playback: Playback) -> bool:
    """Return whether later steps of the run can still decide a property."""
    return judgement.status is Status.INCONCLUSIVE and playback.running


@solara.component
def Judged(each: Property, judgement: Judgement, text: str, to: Callable[[int], None]) -> None:
    """Show one property."""
    is_tested = judgement.status is Status.VIOLATED or not judgement.vacuous
    status = judgement.status.value if is_tested else "untested"
    step = judgement.step if is_tested else None  # the step that decided the property, if any
    classes = f"accord-property {status}"
    hint = f"{each.meaning[:1].upper()}{each.meaning[1:]}."
    if step is not None:
        classes += " leads"  # the CSS class of a tile that leads to a step
        hint += f" Click to go to step {step}."

    tile = rv.Html(
        tag="div" if step is None else "button",
        class_=classes,
        attributes={"title": hint, "data-property": each.name, "data-status": status},
        children=[
            solara.HTML(
                tag="b", unsafe_innerHTML=f"<i>{_STATUS_SYMBOLS[status]}</i> {escape(heading(each.name))}"
            ),
            solara.HTML(tag="small", unsafe_innerHTML=escape(text)),
        ],
    )

    def go_to_step(*_event: object) -> None:
        if step is not None:
            to(step)

    rv.use_event(tile, "click", go_to_step)
