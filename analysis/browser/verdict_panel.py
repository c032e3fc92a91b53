"""The verdict panel: each property's status so far, the step that decided it, and the parties that show a violation."""

from collections.abc import Callable
from html import escape

import solara
from solara.alias import rv

from ...models.verdict import Judgement, Property, Status, Verdict
from ..labels import heading, join_names
from ..runs.reached_limit import name_reached_limit
from ..vocabulary.title import lower_first_word
from .bound_notes import explain_bounds, reword_bound
from .markup import Markup, PlainText
from .playback import Playback

__all__ = ["VerdictPanel"]

_STATUS_SYMBOLS = {"held": "✓", "violated": "✗", "inconclusive": "?", "untested": "–"}
_MAX_NAMED_PARTIES = 5  # largest number of parties in the text


@solara.component
def VerdictPanel(playback: Playback, frame: int, to: Callable[[int], None]) -> None:
    """Sum up the verdict above the folded tiles. A click on a tile goes to the step that decided it."""
    # `frame` is not read. Solara draws the panel again when it changes. `to` moves the playback to a step.
    with playback.lock:
        verdict = playback.model.verdict
        judged = list(zip(verdict.properties, verdict.judgements, strict=True))
        texts = []
        for declared, judgement in judged:
            if _is_pending(judgement, playback):
                texts.append("not known yet")
            else:
                text = verdict.describe_property(declared, max_parties=_MAX_NAMED_PARTIES)
                texts.append(reword_bound(playback.model, text))
        summary = _summarise_verdict(verdict, is_running=playback.model.running)
        if limit := name_reached_limit(playback.model):
            summary += f"; stopped at {limit}"
        note = explain_bounds(playback.model)

    tiles: list[solara.Element] = []
    for (declared, judgement), text in zip(judged, texts, strict=True):
        if judgement.status is Status.VIOLATED or not _is_hidden(judgement, verdict):
            tiles.append(Judged(declared, judgement, text, to).key(declared.name))
    if tiles:
        classes = "violated" if verdict.violated else ""
        title = rv.Html(tag="summary", class_=classes, children=[f"Verdict: {summary}"])
        grid = solara.Div(classes=["accord-verdict"], children=tiles)
        rv.Html(tag="details", class_="accord-properties", children=[title, grid])

    # screen readers announce this text when it changes, so it has no numbers that change at every step
    announcements = []
    for declared, judgement in judged:
        if not _is_pending(judgement, playback) and not _is_hidden(judgement, verdict):
            status = declared.in_words(judgement.status, vacuous=judgement.vacuous)
            announcements.append(f"{_name_property(declared)}: {status}.")
    spoken = " ".join(announcements)
    rv.Html(tag="p", class_="accord-spoken", attributes={"aria-live": "polite"}, children=[spoken])
    if note:
        PlainText("small", note)


def _summarise_verdict(verdict: Verdict, *, is_running: bool) -> str:
    """Return the few words that stand for the folded panel."""
    names: dict[Status, list[str]] = {status: [] for status in Status}
    for declared, judgement in zip(verdict.properties, verdict.judgements, strict=True):
        if judgement.status is Status.VIOLATED or not judgement.vacuous:
            names[judgement.status].append(lower_first_word(_name_property(declared)))

    if names[Status.VIOLATED]:
        return f"{join_names(names[Status.VIOLATED])} violated"
    if is_running:
        return "no violation so far"
    if names[Status.INCONCLUSIVE]:
        return f"no violation, but {join_names(names[Status.INCONCLUSIVE])} inconclusive"
    return "all tested properties held" if names[Status.HELD] else "no property was tested"


def _name_property(declared: Property) -> str:
    return declared.title or heading(declared.name)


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
    hint = f"{each.name}: {each.meaning}."
    if step is not None:
        classes += " leads"  # the CSS class of a tile that leads to a step
        hint += f" Click to go to step {step}."

    tile = rv.Html(
        tag="div" if step is None else "button",
        class_=classes,
        attributes={"title": hint, "data-property": each.name, "data-status": status},
        children=[
            Markup("b", f"<i>{_STATUS_SYMBOLS[status]}</i> {escape(_name_property(each))}"),
            PlainText("small", text),
        ],
    )

    def go_to_step(*_event: object) -> None:
        if step is not None:
            to(step)

    rv.use_event(tile, "click", go_to_step)
