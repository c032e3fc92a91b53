"""The site typesets equations when it is built, and leaves other dollar signs alone."""

import re
import subprocess
import sys
from html import unescape
from pathlib import Path

import pytest

from .outputs import ROOT

PAGE = r"""# Prices

The bid $b_k$ is $5 or $6, that is $5-$6.

The folder is `$HOME/$USER`.

$$
\begin{aligned} b &= \frac{v}{3} \\ a &< 7 \end{aligned}
$$

Nobody defined $\nonsense$.
"""


@pytest.mark.heavy
def test_equations_become_mathml_and_prices_stay_text(tmp_path: Path) -> None:
    for package in ("myst_parser", "pydata_sphinx_theme", "latex2mathml"):
        pytest.importorskip(package)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/README.md").write_text(PAGE)
    (tmp_path / "docs/contents.md").write_text("# All pages\n")
    command = [sys.executable, "-m", "sphinx", "--quiet", "-c", ROOT / "docs", tmp_path, tmp_path / "build"]
    warnings = subprocess.run(command, capture_output=True, text=True, check=True).stderr
    page = (tmp_path / "build/docs/README.html").read_text(encoding="utf-8")

    inline, block, _ = re.findall(r"<math .*?</math>", page)
    assert "<msub><mi>b</mi><mi>k</mi></msub>" in inline
    assert 'display="block"' in block
    rows = [unescape(re.sub(r"<[^>]*>", "", row)) for row in re.findall(r"<mtr>.*?</mtr>", block)]
    assert rows == ["b=v3", "a<7"]
    assert "is $5 or $6, that is $5-$6." in page
    assert "$HOME/$USER" in page
    assert not re.search(r'<(script|link)[^>]*"https?:', page)
    assert re.findall(r"cannot typeset (.*) in", warnings) == [r"\nonsense"]
