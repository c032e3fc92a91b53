"""Films: a run as one HTML file, which plays in any browser without a server and without Python."""

import gzip
import json
import re
from base64 import b64encode
from html import escape
from pathlib import Path
from sys import maxsize
from typing import Any

from ... import __version__
from ..labels import heading
from ..runs.deal_results import build_tiles
from ..runs.honest_repeat import repeat_without_lies
from .curves import thinned
from .playback import Playback
from .scenes import side_of, views_in
from .site import purpose
from .story import happened
from .transcript import said

__all__ = ["film"]

_HERE = Path(__file__).parent
_MAX_SECONDS = 20.0  # time to compute the run
_MAX_FRAMES = 120  # a longer run shows evenly spaced steps


def film(playback: Playback) -> bytes:
    """Return an HTML page that plays the run. A run that is too long to compute it here ends earlier."""
    from solara.server import cdn_helper, settings

    run = Playback(playback.kind, playback.address.at(0), scenario=playback.scenario)
    run.go(maxsize, within=_MAX_SECONDS)  # to the end of the run
    palette = run.trail.palette  # all frames have the colours of the whole run
    steps = thinned(run.step + 1, _MAX_FRAMES)

    # If the run belongs to a scene, its side is the scene's own run or the counterpart with one change.
    scene_and_side = side_of(playback.canonical)
    views = views_in(scene_and_side[0] if scene_and_side else None, run.model)
    # A frame has the story of a step, and the number of offers so far. Each view has one chart for each frame.
    frames: list[dict[str, Any]] = []
    charts_by_view: list[list[Any]] = [[] for _ in views]
    for step in steps:
        run.go(step)
        run.trail.palette = palette
        without_lies = repeat_without_lies(run.model) if step == steps[-1] else None
        story = happened(run.model, build_tiles(run.model, without_lies))
        frames.append({"step": step, "story": story, "offers": len(said(run))})
        for view, charts in zip(views, charts_by_view, strict=True):
            charts.append(view(run))

    view_entries = [
        {
            "title": view.heading(run.model),
            "caption": view.write_caption(run.model),
            "height": view.height,
            "options": charts,
        }
        for view, charts in zip(views, charts_by_view, strict=True)
    ]
    offers = [str(offer) for offer in said(run)]
    content = {"frames": frames, "views": view_entries, "offers": offers}
    packed = gzip.compress(json.dumps(content).encode(), mtime=0)

    echarts = cdn_helper.get_path(settings.assets.proxy_cache_dir, "echarts@5.4.0/dist/echarts.min.js")
    # The film copies the definition of the charts' theme from the JavaScript of the page.
    chart_source = (_HERE / "chart.vue").read_text(encoding="utf-8")
    theme = re.search(r"const accordTheme = .*?\n}\);\n", chart_source, re.DOTALL)

    if scene_and_side:
        scene, side = scene_and_side
        title = side.title
        about = side.question
        answer = side.happens if side is scene.counterpart else f"{side.happens} {scene.explains}"
    else:
        title = heading(playback.address.model)
        about = purpose(playback.kind)
        answer = ""
    replacements = {
        "answer": escape(answer),
        "title": escape(title),
        "about": escape(about),
        "source": escape(f"Made with accord {__version__}: {playback.canonical.link}"),
        "echarts": echarts.read_text(encoding="utf-8").replace("</script", r"<\/script"),
        "theme": theme[0] if theme else "",
        "data": b64encode(packed).decode(),
    }
    page = (_HERE / "film.html").read_text(encoding="utf-8")
    # The page has placeholders such as {{title}}.
    return re.sub(r"{{(\w+)}}", lambda match: replacements[match[1]], page).encode()
