"""Sends the Vue components of the pages to a tab, as JavaScript modules, and collects their styles.

Given a .vue file, ipyvue loads a large compiler into the browser, and runs it again for every chart, menu and field. A
module needs no such compiler, and the browser prepares it only once. A script imports another component by the name of
its file, as in ``import ChartTable from "chart_table.vue"``.
"""

import json
import re
from functools import cache
from pathlib import Path

import solara
from ipyvue.esm import Module
from ipyvue.Template import get_template

__all__ = ["collect_styles", "send_modules"]

_FOLDER = Path(__file__).parent
_FILES = sorted(_FOLDER.glob("*.vue"))
# Solara adds these components to each page. If another version has other files, ipyvue compiles them as usual.
_SOLARA_FILES = [
    Path(solara.__file__).parent / name for name in ("widgets/vue/navigator.vue", "components/title.vue")
]
_EXPORT = re.compile(r"^(export default|modules?\.exports? =) \{", re.MULTILINE)


def send_modules() -> None:
    """Let the present tab use a module for each component. Call this before the tab shows any of them."""
    for file, code in _write_modules().items():
        template = get_template(str(file))  # all uses of a file in a tab share this widget
        if template.esm_module is None:
            Module(name=file.name, code=code, dependencies=re.findall(r'from "(\w+\.vue)"', code))
            template.esm_module = file.name


@cache
def collect_styles() -> str:
    """Return the styles of all components, which their modules omit, and those in looks.css."""
    looks = (_FOLDER / "looks.css").read_text(encoding="utf-8")
    return "".join([looks, *(_read_block(file, "style") for file in _FILES)])


@cache
def _write_modules() -> dict[Path, str]:
    """Return the module of each component: its script, with its template as one more option."""
    modules = {}
    for file in [*filter(Path.exists, _SOLARA_FILES), *_FILES]:
        script = _read_block(file, "script")
        if export := _EXPORT.search(script):
            template = json.dumps(_read_block(file, "template").strip())
            modules[file] = script.replace(export[0], f"export default {{ template: {template},")
    return modules


def _read_block(file: Path, tag: str) -> str:
    """Return the content of the outermost element with a tag. It is empty if the file has no such element."""
    block = re.search(f"<{tag}>(.*)</{tag}>", file.read_text(encoding="utf-8"), re.DOTALL)
    return block[1] if block else ""
