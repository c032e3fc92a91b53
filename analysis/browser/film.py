"""Films: a run as one HTML file, which plays in any browser without a server and without Python."""

import gzip
import re
from base64 import b64encode
from dataclasses import replace
from html import escape
from pathlib import Path

lazy from solara.server import cdn_helper, settings

from ... import __version__
from ...experiments.user_code.file_paths import without_folders
from ..labels import heading
from .address import Address
from .drawing import format_json
from .playback import Playback
from .reel import record_reel
from .saving import Saving
from .scenes import side_of
from .site import purpose
from .transcript import explain_numbering

__all__ = ["film"]

_HERE = Path(__file__).parent


def film(playback: Playback, saving: Saving | None = None) -> bytes:
    """Return an HTML page that plays the run up to its end, its first error, or the step at which `saving` is stopped.

    The page and the notes of `saving` say where it falls short of the run.
    """
    saving = saving or Saving()
    # A scene is a prepared example. It has two runs, its sides: its own run, and a counterpart with one change.
    scene, side = side_of(playback.canonical) or (None, None)
    reel = record_reel(playback, scene, saving)
    title = side.title if side else heading(playback.address.model)
    about = side.question if side else purpose(playback.kind)
    answer = scene.explain_side(side) if scene and side else ""
    remarks = [*saving.notes, *reel.remarks]

    compressed_content = gzip.compress(format_json(reel.content).encode(), mtime=0)
    replacements = {
        "answer": escape(answer) if reel.is_whole else "",
        "title": escape(title),
        "about": escape(about),
        "remarks": escape(without_folders(" ".join(remarks))),
        "numbering": escape(explain_numbering(playback)),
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


def _read_echarts_script() -> str:
    """Return the JavaScript of Apache ECharts, in a form that can stand inside a <script> element."""
    path = cdn_helper.get_path(settings.assets.proxy_cache_dir, "echarts@5.4.0/dist/echarts.min.js")
    script: str = path.read_text(encoding="utf-8")
    return script.replace("</script", r"<\/script")


def _read_theme_script() -> str:
    """Return the JavaScript statement in chart.vue that defines the theme of the charts."""
    chart_source = (_HERE / "chart.vue").read_text(encoding="utf-8")
    # The statement ends with the first line that is "});".
    statement = re.search(r"const accordTheme = .*?\n}\);\n", chart_source, re.DOTALL)
    return statement[0] if statement else ""
