"""Compile a LaTeX document that a page of the manual shows, and draw its page."""

import re
import subprocess
from pathlib import Path

from PIL import Image, ImageOps

_PROBLEM = re.compile(r"^(?:!|Overfull|Missing character|LaTeX Warning: Float too large).*", re.MULTILINE)


def compile_page(document: Path) -> None:
    """Write the PDF file beside the document, and check that it is one page without errors or overfull boxes."""
    command = ["pdflatex", "-interaction=batchmode", "-no-shell-escape", document.name]
    subprocess.run(command, cwd=document.parent, capture_output=True, check=False)

    log = document.with_suffix(".log").read_text(encoding="utf-8", errors="replace")
    assert _PROBLEM.findall(log) == [], log[-2000:]
    assert f"Output written on {document.stem}.pdf (1 page," in log, log[-2000:]


def draw_page(document: Path) -> Image.Image:
    """Return a picture of the typeset page, with narrow margins and a frame. This also needs pdftoppm."""
    compile_page(document)
    command = ["pdftoppm", "-r", "170", "-singlefile", f"{document.stem}.pdf", document.stem]
    subprocess.run(command, cwd=document.parent, check=True)
    with Image.open(document.with_suffix(".ppm")) as page:
        content = page.crop(ImageOps.invert(page).getbbox())
    return ImageOps.expand(ImageOps.expand(content, border=50, fill="white"), border=2, fill="lightgrey")
