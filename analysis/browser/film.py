"""Films: a run as one HTML file, which plays in any browser without a server and without Python."""

import gzip
import json
import re
from base64 import b64encode
from collections.abc import Sequence
from dataclasses import replace
from html import escape
from pathlib import Path
from sys import maxsize
from typing import Any

from ... import __version__
from ...experiments.user_code.file_paths import without_folders
from ..labels import heading
from ..runs.deal_results import build_tiles
from ..runs.honest_repeat import repeat_without_lies
from .address import Address
from .curves import thinned
from .playback import Playback
from .scenes import side_of, views_in
from .site import purpose
from .story import happened
from .transcript import said
from .views import View

__all__ = ["film"]

_HERE = Path(__file__).parent
_MAX_SECONDS = 20.0  # time to compute the run
_MAX_FRAMES = 120  # a longer run shows evenly spaced steps


def film(playback: Playback) -> bytes:
    """Return an HTML page that plays the run. A run that is too long to compute it here ends earlier."""
    run = Playback(playback.kind, playback.address.at(0), scenario=playback.scenario)
    run.go(maxsize, within=_MAX_SECONDS)  # to the end of the run

    # A scene is a prepared example. It has two runs, its sides: its own run, and a counterpart with one change.
    scene, side = side_of(playback.canonical) or (None, None)
    content = _record_content(run, views_in(scene, run.model))
    title = side.title if side else heading(playback.address.model)
    about = side.question if side else purpose(playback.kind)
    answer = scene.explain_side(side) if scene and side else ""

    compressed_content = gzip.compress(json.dumps(content).encode(), mtime=0)
    replacements = {
        "answer": escape(answer),
        "title": escape(title),
        "about": escape(about),
        "source": escape(f"Made with accord {__version__}: {_format_link(playback.canonical)}"),
        "echarts": _read_echarts_script(),
        "theme": _read_theme_script(),
        "data": b64encode(compressed_content).decode(),
    }
    page = (_HERE / "film.html").read_text(encoding="utf-8")
    # The page has placeholders such as {{title}}.
    return re.sub(r"{{(\w+)}}", lambda match: replacements[match[1]], page).encode()


def _format_link(address: Address) -> str:
    """Return the link to a run, with the names of the user's files instead of their absolute paths."""
    settings = {key: without_folders(text) for key, text in address.settings.items()}
    return replace(address, model=without_folders(address.model), settings=settings).link


def _record_content(run: Playback, views: Sequence[View]) -> dict[str, Any]:
    """Replay a run up to its present step, and return the texts and charts that film.html shows.

    A frame has the story of one step, and the number of offers so far. Each view has one chart for each frame.
    """
    palette = run.trail.palette  # all frames have the colours of the whole run
    steps = thinned(run.step + 1, _MAX_FRAMES)

    frames: list[dict[str, Any]] = []
    charts_by_view: list[list[Any]] = [[] for _ in views]
    for step in steps:
        run.go(step)
        run.trail.palette = palette
        # Only the last frame compares the results with those of the same run without lies.
        without_lies = repeat_without_lies(run.model) if step == steps[-1] else None
        story = happened(run.model, build_tiles(run.model, without_lies))
        offer_count = len(said(run))  # `said` returns the moves so far if the run is a negotiation
        frames.append({"step": step, "story": story, "offers": offer_count})
        for view, charts in zip(views, charts_by_view, strict=True):
            charts.append(view(run))

    view_entries = [
        {
            "title": view.heading(run.model),
            "caption": view.write_caption(run.model),
            "height": max(view.height, charts[-1].get("minHeight", 0)),
            "options": charts,
        }
        for view, charts in zip(views, charts_by_view, strict=True)
    ]
    offers = [str(offer) for offer in said(run)]
    return {"frames": frames, "views": view_entries, "offers": offers}


def _read_echarts_script() -> str:
    """Return the JavaScript of Apache ECharts, in a form that can stand inside a <script> element."""
    from solara.server import cdn_helper, settings

    path = cdn_helper.get_path(settings.assets.proxy_cache_dir, "echarts@5.4.0/dist/echarts.min.js")
    script: str = path.read_text(encoding="utf-8")
    return script.replace("</script", r"<\/script")


def _read_theme_script() -> str:
    """Return the JavaScript statement in chart.vue that defines the theme of the charts."""
    chart_source = (_HERE / "chart.vue").read_text(encoding="utf-8")
    # The statement ends with the first line that is "});".
    statement = re.search(r"const accordTheme = .*?\n}\);\n", chart_source, re.DOTALL)
    return statement[0] if statement else ""
