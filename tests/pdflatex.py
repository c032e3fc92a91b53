"""Compile tables in the class `article`, with no package but booktabs."""

import re
import shutil
import subprocess
from collections.abc import Mapping
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from PIL import Image, ImageOps

needs_pdflatex = pytest.mark.skipif(shutil.which("pdflatex") is None, reason="pdflatex is not installed")

_PREAMBLE = r"\usepackage{booktabs}\pagestyle{empty}\begin{document}"
_PROBLEM = re.compile(r"^(?:!|Overfull|Missing character|LaTeX Warning: Float too large).*", re.MULTILINE)


def compile_tables(
    tables: Mapping[str, str], folder: Path, *, has_two_columns: bool = False
) -> dict[str, list[str]]:
    """Write tables.pdf, and return LaTeX's messages about each table that has an error, or is too wide or too tall."""
    pages = [f"\\typeout{{NEXT TABLE}}\n{table}\n\\clearpage" for table in tables.values()]
    document_class = r"\documentclass[twocolumn]{article}" if has_two_columns else r"\documentclass{article}"
    (folder / "tables.tex").write_text(
        "\n".join([document_class, _PREAMBLE, *pages, r"\end{document}"]), encoding="utf-8"
    )
    command = ["pdflatex", "-interaction=batchmode", "-no-shell-escape", "tables.tex"]
    process = subprocess.run(command, cwd=folder, capture_output=True, check=False)

    log = (folder / "tables.log").read_text(encoding="utf-8", errors="replace")
    _, *passages = log.split("NEXT TABLE")
    assert len(passages) == len(tables) > 0, log[-2000:]
    problems = dict(zip(tables, map(_PROBLEM.findall, passages), strict=True))
    assert process.returncode == 0 or any(problems.values()), log[-2000:]
    return {name: messages for name, messages in problems.items() if messages}


def draw_table(latex: str) -> Image.Image:
    """Return a picture of the first page of a table. This also needs pdftoppm."""
    with TemporaryDirectory() as folder:
        assert compile_tables({"table": latex}, Path(folder)) == {}
        subprocess.run(["pdftoppm", "-r", "140", "-singlefile", "tables.pdf", "page"], cwd=folder, check=True)
        with Image.open(Path(folder) / "page.ppm") as page:
            table = page.crop(ImageOps.invert(page).getbbox())
    return ImageOps.expand(table, border=16, fill="white")
