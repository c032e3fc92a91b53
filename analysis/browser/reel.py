"""Reels: the texts and charts of the steps that a film shows.

A film repeats the run of its page. The length of a slow run is not known in advance, so a reel begins with every step,
and drops every other one whenever it is full.
"""

from contextlib import suppress
from sys import maxsize
from typing import Any, NamedTuple

from ..runs.deal_results import build_tiles
from ..runs.honest_repeat import repeat_without_lies
from .error_messages import message_of
from .playback import Playback
from .repetition_notes import OTHER_NUMBERS
from .saving import Saving
from .scenes import Scene, views_in
from .story import happened
from .transcript import said
from .views import Chart, View

__all__ = ["Reel", "record_reel"]

_MAX_FRAMES = 120  # a longer run shows evenly spaced steps
# time for a first pass without charts, which finds the length and the colours of a fast run
_SCOUTING_SECONDS = 2.0


class _Frame(NamedTuple):
    step: int
    story: str
    offer_count: int  # the number of moves so far, if the run is a negotiation
    charts: dict[View, Chart]


class Reel:
    """The frames of a run so far. `is_whole` says whether the last one is the end of the run."""

    def __init__(self, run: Playback, scene: Scene | None, views: list[View]) -> None:
        self.is_whole = False
        self.errors: dict[str, str] = {}  # the first error of each part of a frame
        self._run = run
        self._scene = scene
        self._views = views
        self._stride = 1
        self._frames: list[_Frame] = []
        self._labels: dict[View, dict[str, str]] = {}
        self._offers: list[str] = []

    @property
    def last_step(self) -> int:
        """The step of the last frame."""
        return self._frames[-1].step

    @property
    def remarks(self) -> list[str]:
        """A sentence about the steps that the film leaves out, if there are any."""
        if self._stride == 1:
            return []
        return [f"The run is long, so the film advances by {self._stride} steps at a time."]

    @property
    def content(self) -> dict[str, Any]:
        """The texts and charts that film.html shows. Each view has one chart for each frame."""
        frames = [
            {"step": frame.step, "story": frame.story, "offers": frame.offer_count} for frame in self._frames
        ]
        views = [self._describe_view(view) for view in self._views if view in self._labels]
        return {"frames": frames, "views": views, "offers": self._offers}

    def make_room(self, last_step: int) -> None:
        """Drop frames until the steps up to `last_step` fit."""
        while last_step >= self._stride * _MAX_FRAMES:
            self._stride *= 2
            self._frames = [frame for frame in self._frames if frame.step % self._stride == 0]

    def add_frame_if_due(self) -> None:
        """Add a frame of the present step if one is due."""
        self.make_room(self._run.step)
        if self._run.step % self._stride == 0 or not self._run.running:
            self.add_frame()

    def add_frame(self) -> None:
        """Add a frame of the present step."""
        run = self._run
        fitting = views_in(self._scene, run.model)  # a Mesa model gets a view when it first has data for it
        self._views += [view for view in fitting if view not in self._views]
        charts = {view: self._draw_chart(view, fits=view in fitting) for view in self._views}
        self._offers = [str(offer) for offer in said(run)]
        self._frames.append(_Frame(run.step, self._tell_story(), len(self._offers), charts))
        self.is_whole = not run.running

    def _draw_chart(self, view: View, *, fits: bool) -> Chart:
        model = self._run.model
        try:
            chart = view(self._run)
            self._labels[view] = {"title": view.heading(model), "caption": view.write_caption(model)}
        except Exception as error:  # a bug in one view must not hide the others
            if fits:
                self._note_error(f"The chart “{view.title}”", error)
            return {}
        return chart

    def _tell_story(self) -> str:
        model = self._run.model
        try:
            # Only the end of the run is compared with the same run without lies.
            without_lies = None if model.running else repeat_without_lies(model)
            return happened(model, build_tiles(model, without_lies))
        except Exception as error:  # a bug in the user's results
            self._note_error("The summary", error)
            return ""

    def _note_error(self, part: str, error: Exception) -> None:
        self.errors.setdefault(part, f"{part} is missing at step {self._run.step}: {message_of(error)}.")

    def _describe_view(self, view: View) -> dict[str, Any]:
        charts = [frame.charts.get(view, {}) for frame in self._frames]
        height = max(view.height, charts[-1].get("minHeight", 0))
        return {**self._labels[view], "height": height, "options": charts}


def record_reel(playback: Playback, scene: Scene | None, saving: Saving) -> Reel:
    """Repeat a run, and return its frames. The notes of `saving` say where they fall short of the run."""
    scout = playback.repeat()
    with suppress(Exception):  # the second pass reports it
        scout.go(maxsize, within=_SCOUTING_SECONDS)
    run = playback.repeat()
    run.trail.palette = scout.trail.palette  # the first frames already have the colours of later ones
    reel = Reel(run, scene, views_in(scene, scout.model))
    reel.make_room(scout.complete_step)

    saving.last = playback.last or scout.last
    ending = ""
    try:
        for _ in saving.walk_steps(run):
            reel.add_frame_if_due()
    except Exception as error:  # a bug in the model, or a limit of the browser
        ending = f"{run.describe_error(error)}."
    if not reel.is_whole:
        _add_last_frame(reel, run, saving)
        ending = ending or "You stopped it before the end of the run."
        saving.notes.append(f"The film ends at step {reel.last_step}. {ending}")
    if run.has_diverged:
        saving.notes.append(f"The film shows another run than the page, because {OTHER_NUMBERS}.")
    saving.notes += reel.errors.values()
    return reel


def _add_last_frame(reel: Reel, run: Playback, saving: Saving) -> None:
    """End a reel with the last complete step of a run. After an error, only a repetition can show this step."""
    last_step = run.complete_step
    if reel.last_step == last_step:
        return
    with suppress(Exception):  # the reel then ends a few steps earlier
        if run.failure:
            run.go(0)
            for _ in saving.walk_steps(run, last_step):
                pass
        if run.step == last_step and not run.has_diverged:
            reel.add_frame()
