"""The page of the manual's paper has room for every figure of default width."""

import re
from pathlib import Path

from accord.analysis.styles.style import PAGE

A4_WIDTH = 21  # centimetres


def test_the_widest_default_figure_fits_between_the_margins():
    page = (Path(__file__).parents[2] / "docs" / "paper-figures.md").read_text(encoding="utf-8")
    (margin,) = re.findall(r"margin=([\d.]+)cm", page)
    assert A4_WIDTH - 2 * float(margin) >= PAGE * 2.54
