"""Run the examples of a page, and put their outputs below them: python -m tests.docs.outputs PAGE [PAGE ...].

- All `python` blocks of a page run as one script. A block that prints is followed by a `text` block with its output.
- A block that saves NAME.png is followed by the image docs/figures/NAME.png. The image has a checksum of the texts and
  the data of its figure, so a test notices an old picture without comparing pixels.
- A block that writes NAME.tex can be followed by docs/figures/NAME.png. Drawing it needs pdflatex and pdftoppm.
- A `console` block has one command, which begins with "$ accord", and its output. Commands run after the script.
- A block after the comment <!-- file: NAME --> is saved under this name before anything runs.
- If that file is a LaTeX document, NAME.tex, it is compiled after the script, and docs/figures/NAME.png shows its page.
- In an output, "..." stands for any text. An output that still fits is not written again.

Blocks in other languages, such as `py` and `bash`, do not run.
"""

import io
import os
import re
import shlex
import sys
from contextlib import chdir, redirect_stdout
from doctest import ELLIPSIS, NORMALIZE_WHITESPACE, OutputChecker
from hashlib import sha256
from logging import getLogger
from pathlib import Path
from runpy import run_path
from tempfile import TemporaryDirectory
from typing import NamedTuple
from unittest.mock import patch

import accord
import matplotlib.pyplot as plt
import numpy as np
import pytest
from accord.__main__ import main
from matplotlib.collections import Collection
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.patches import Rectangle
from matplotlib.text import Text
from PIL import Image
from PIL.PngImagePlugin import PngInfo

from ..pdflatex import draw_table
from .typesetting import draw_page

ROOT = Path(accord.__file__).resolve().parent
FIGURES = ROOT / "docs" / "figures"
EXAMPLE = re.compile(
    r"^```python\n(?P<code>(?s:.*?))^```\n(?:\n```text\n(?P<text>(?s:.*?))^```\n)?"
    r"|^```console\n\$ (?P<command>.*\n)(?P<printed>(?s:.*?))^```\n",
    re.MULTILINE,
)
FILE = re.compile(r"^<!-- file: (\S+) -->\s*```\w*\n(.*?)^```", re.MULTILINE | re.DOTALL)
NEXT = "\f"  # the script prints this after each block


class Saved(NamedTuple):
    block: int
    checksum: str
    content: bytes | str | Path
    """A PNG file, the LaTeX of a table, or the path of a LaTeX document."""


class Outputs(NamedTuple):
    page: str
    """The text of the page with the real outputs."""
    figures: dict[str, Saved]
    missing: list[str]
    """The figures that the page does not show between their block and the next one."""
    names: dict
    """The variables of the script."""


def outputs_of(page: Path, folder: Path) -> Outputs:
    """Run the examples of a page in an empty folder."""
    text = page.read_text(encoding="utf-8")
    examples = [*EXAMPLE.finditer(text)]
    blocks = [example for example in examples if example["code"]]
    log = getLogger("accord")  # a command gives it a handler, which would print in the next page
    environment = {"COLUMNS": "100", "ACCORD_QUIET_WORKER": "1"}  # notes on speed depend on the machine
    with chdir(folder), patch.dict(os.environ, environment), patch.multiple(log, handlers=[], level=0):
        for name, content in FILE.findall(text):
            Path(name).write_text(content, encoding="utf-8")
        printed, figures, names = _run_script([block["code"] for block in blocks], text)
        parts = iter(printed)
        current = EXAMPLE.sub(
            lambda found: _block(found, next(parts)) if found["code"] else _command(found), text
        )
    ends = [block.start() for block in blocks[1:]] + [len(text)]
    missing = [
        name
        for name, saved in figures.items()
        if f"figures/{name}" not in text[blocks[saved.block].end() : ends[saved.block]]
    ]
    return Outputs(current, figures, missing, names)


def stale(figures: dict[str, Saved]) -> list[str]:
    """Return the names of the figures whose files in the docs are missing or show something else."""
    return [name for name, saved in figures.items() if _stored_checksum(FIGURES / name) != saved.checksum]


def _stored_checksum(file: Path) -> str | None:
    if not file.exists():
        return None
    with Image.open(file) as image:
        return image.info.get("checksum")


def _run_script(blocks: list[str], page: str) -> tuple[list[str], dict[str, Saved], dict]:
    printed, figures, savefig = io.StringIO(), {}, Figure.savefig
    pdf_checksums = []

    def save(figure, file, **options):
        savefig(figure, file, **options)
        if isinstance(file, str) and file.endswith(".png"):  # reports save their figures under a Path
            figures[file] = Saved(printed.getvalue().count(NEXT), _checksum(figure), Path(file).read_bytes())
        elif isinstance(file, str) and file.endswith(".pdf"):
            pdf_checksums.append(_checksum(figure))

    Path("page.py").write_text("".join(f"{code}print(end={NEXT!r})\n" for code in blocks), encoding="utf-8")
    plt.close("all")  # an example would draw into a figure that an earlier page left open
    with redirect_stdout(printed), patch.object(Figure, "savefig", save):
        names = run_path("page.py", run_name="__main__")
    for position, code in enumerate(blocks):
        for name in re.findall(r'"([\w-]+)\.tex"', code):
            latex = Path(f"{name}.tex").read_text(encoding="utf-8")
            if f"figures/{name}.png" in page:
                figures[f"{name}.png"] = Saved(position, sha256(latex.encode()).hexdigest()[:16], latex)
    for name, content in FILE.findall(page):
        if content.startswith(r"\documentclass"):
            texts = [file.read_text(encoding="utf-8") for file in sorted(Path().glob("*.tex"))]
            checksum = sha256(repr((texts, pdf_checksums)).encode()).hexdigest()[:16]
            blocks_above = [code for code in blocks if page.index(code) < page.index(content)]
            figures[f"{Path(name).stem}.png"] = Saved(len(blocks_above) - 1, checksum, Path(name).resolve())
    return printed.getvalue().split(NEXT), figures, names


def _checksum(figure: Figure) -> str:
    texts = sorted({" ".join(text.get_text().split()) for text in figure.findobj(Text)})
    data = [line.get_xydata() for line in figure.findobj(Line2D)]
    data += [marks.get_offsets() for marks in figure.findobj(Collection)]
    data += [
        (bar.get_width(), bar.get_height())
        for ax in figure.axes
        for bar in ax.patches
        if type(bar) is Rectangle
    ]
    data.append(figure.get_size_inches().round(1))
    numbers = [
        f"{round(value, 9):z.4g}" for part in data for value in np.ravel(np.asarray(part, float)).tolist()
    ]
    return sha256(repr((texts, numbers)).encode()).hexdigest()[:16]


def _block(example: re.Match, printed: str) -> str:
    shown = f"\n```text\n{_shown(example['text'], printed)}```\n" if printed.strip() else ""
    return f"```python\n{example['code']}```\n{shown}"


def _command(example: re.Match) -> str:
    program, *arguments = shlex.split(example["command"])
    assert program == "accord", f"a console block runs only accord, and not {program}"
    with redirect_stdout(io.StringIO()) as printed, pytest.raises(SystemExit) as end:
        main(arguments)
    assert end.value.code in (None, 0, 1), example["command"]  # 1 is the answer "no", as for a violation
    return f"```console\n$ {example['command']}{_shown(example['printed'], printed.getvalue())}```\n"


def _shown(old: str | None, printed: str) -> str:
    printed = "".join(f"{line.rstrip()}\n" for line in printed.strip("\n").splitlines())
    fits = old and OutputChecker().check_output(old, printed, ELLIPSIS | NORMALIZE_WHITESPACE)
    return old if fits else printed


def update(page: Path) -> None:
    """Write the outputs into a page, and its figures into the docs."""
    before = page.read_text(encoding="utf-8")
    with TemporaryDirectory() as folder, patch.dict(os.environ, XDG_CONFIG_HOME=folder):
        found = outputs_of(page, Path(folder))
        for name in stale(found.figures):
            _store(found.figures[name], FIGURES / name)
    if found.page != before:
        page.write_text(found.page, encoding="utf-8", newline="\n")
    for name in found.missing:
        sys.stderr.write(f"{page.name}: show figures/{name} below the block that saves it\n")


def _store(saved: Saved, file: Path) -> None:
    if isinstance(saved.content, Path):
        image = draw_page(saved.content)
    elif isinstance(saved.content, str):
        image = draw_table(saved.content)
    else:
        image = Image.open(io.BytesIO(saved.content)).convert("RGB")
    info = PngInfo()
    info.add_text("checksum", saved.checksum)
    image.quantize(256, dither=Image.Dither.NONE).save(file, pnginfo=info, optimize=True)


if __name__ == "__main__":
    for argument in sys.argv[1:]:
        update(Path(argument).resolve())
