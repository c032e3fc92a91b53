"""With `text.usetex`, names reach LaTeX in a form that it prints, and markup stays markup."""

import pickle
import re
import subprocess
from collections.abc import Iterator
from typing import Any

import accord
import matplotlib as mpl
import mesa
import pandas as pd
import pytest
from accord.analysis.figures import figure
from accord.analysis.questions.game.figure import draw as draw_equilibria
from accord.analysis.styles.fitting import add_cautions, wrap_titles
from accord.analysis.styles.lettering import formulas_in, keep_as_text
from accord.analysis.styles.usetex import escape_for_usetex, lacks_latex_letters
from matplotlib import pyplot as plt
from matplotlib.figure import Figure
from matplotlib.texmanager import TexManager
from matplotlib.text import Text
from matplotlib.ticker import PercentFormatter

from ...pdflatex import needs_pdflatex

ESCAPED = {
    "5% tax": r"5\% tax",
    "R&D #1 {a_b}": r"R\&D \#1 \{a\_b\}",
    "~x^2<y|z>": r"{\textasciitilde}x{\textasciicircum}2{\textless}y{\textbar}z{\textgreater}",
    r"C:\new\data": r"C:{\textbackslash}new{\textbackslash}data",
    "$5 or 10% of $50": r"\$5 or 10\% of \$50",
    "$5-$10": r"\$5-\$10",
    "a=5$, b=6$": r"a=5\$, b=6\$",
    "price ($) = cost ($)": r"price (\$) = cost (\$)",
    r"$5 at $\beta_1$ & 5%": r"\$5 at $\beta_1$ \& 5\%",
    "$p = 5%$": r"$p = 5\%$",
    r"{a} 5\%": r"\{a\} 5\%",
    "\N{ZERO WIDTH SPACE}_old": r"\_old",
}
MARKUP = [
    "$a<b$",
    r"$ \alpha $",
    "$2^{n}$ nodes",
    r"\(x_1^2\)",
    r"\ensuremath{x^{2}}",
    r"\emph{no}~tax",
    r"CO\textsubscript{2}",
    r"M\"{u}ller, 5\,\%",
    r"\begin{tabular}{cc} a & b \end{tabular}",
]


class Town(mesa.Model):
    def __init__(self, policy="none", rate=1, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"R&D in %": lambda model: rate * model.random.random()})
        self.datacollector.collect(self)


@pytest.fixture
def usetex(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Turn the setting on, with a substitute for LaTeX that refuses each line that LaTeX would cut or refuse."""

    def measure(_: Any, line: str, size: float, renderer: Any = None) -> tuple[float, float, float]:
        signs = re.sub(r"\\.", "", line)
        assert not set(signs) & set("%&#β"), line
        assert signs.count("$") % 2 == 0, line
        assert signs.count("{") == signs.count("}"), line
        return 4 * len(line), size, 0

    monkeypatch.setattr(TexManager, "get_text_width_height_descent", measure)
    with mpl.rc_context({"text.usetex": True}):
        yield
    plt.close("all")


@pytest.fixture(scope="module")
def result() -> accord.Result:
    factors = {"policy": ["5% tax", r"7\% subsidy", r"$\beta$ & co"], "rate": [1, 2], "max_steps": 1}
    return accord.sweep(Town, factors, replicates=2, seed=1)


def read_texts(page: Any) -> str:
    """Measure a figure, and return all texts that go to LaTeX."""
    page.get_tightbbox()
    return " ".join(" ".join(text.get_text().split()) for text in page.findobj(Text) if text.get_usetex())


@pytest.mark.parametrize(("text", "escaped"), [*ESCAPED.items(), *zip(MARKUP, MARKUP, strict=True)])
def test_signs_are_escaped_once_and_markup_stays(text: str, escaped: str) -> None:
    assert escape_for_usetex(text) == escaped
    assert escape_for_usetex(escaped) == escaped


@needs_pdflatex
def test_latex_compiles_the_escaped_texts_and_all_letters_that_it_gets(tmp_path) -> None:
    letters = [chr(code) for code in range(0x2300) if not lacks_latex_letters(chr(code))]
    body = "\n".join(map(escape_for_usetex, [*ESCAPED, *MARKUP, *letters]))
    minus = r"\DeclareUnicodeCharacter{2212}{\ensuremath{-}}"  # as in matplotlib's preamble
    source = rf"\documentclass{{article}}{minus}\begin{{document}}{body}\end{{document}}"
    (tmp_path / "texts.tex").write_text(source, encoding="utf-8")
    command = ["pdflatex", "-interaction=nonstopmode", "-no-shell-escape", "-draftmode", "texts.tex"]
    run = subprocess.run(command, cwd=tmp_path, capture_output=True, check=False)
    assert run.returncode == 0, run.stdout


@pytest.mark.usefixtures("usetex")
@pytest.mark.parametrize(
    "options", [{"x": "policy", "by": "rate"}, {"x": "rate", "by": "policy"}], ids=["ticks", "legend"]
)
def test_the_plot_of_a_sweep_keeps_its_names(result: accord.Result, options: Any) -> None:
    texts = read_texts(result.plot("R&D in %", **options).figure)
    for name in (r"5\% tax", r"7\% subsidy", r"$\beta$ \& co", r"R\&D in \%"):
        assert name in texts


@pytest.mark.usefixtures("usetex")
def test_the_texts_of_the_user_stay_beside_a_picture(result: accord.Result) -> None:
    ax = Figure().subplots()
    own = r"Fig.~1: $ a + b $ {and} \textbf{c}"
    ax.set_title(own, loc="right")
    result.replay(0).plot(ax=ax)
    assert ax.get_title("right") == own
    assert r"R\&D in \%" in read_texts(ax.figure)


@pytest.mark.usefixtures("usetex")
def test_a_figure_of_the_user_escapes_the_names_from_the_data(result: accord.Result) -> None:
    @figure(needs=("rate",))
    def mine(runs, *, ax):
        ax.plot([0], [0], label="5% tax")
        ax.set(xlabel=r"$\alpha$~rate", ylabel="β")

    texts = read_texts(mine(result).figure)
    assert r"5\% tax" in texts
    assert r"$\alpha$~rate" in texts


@pytest.mark.usefixtures("usetex")
def test_the_figure_of_a_game_keeps_its_percent_signs() -> None:
    row = {"equilibrium": 1, "role": "all", "strategy": "5% off", "share": 1.0, "kind": "pure"}
    equilibria = pd.DataFrame([row]).assign(welfare=1.0, regret=0.0, regret_high=0.1)
    texts = read_texts(draw_equilibria(equilibria, {"all": ["honest", "5% off"]}))
    assert r"5\% off" in texts
    assert r"95 \% upper bound" in texts


@pytest.mark.usefixtures("usetex")
def test_notes_are_escaped_once_and_are_not_broken_within_markup() -> None:
    ax = Figure(figsize=(1.5, 2)).subplots()
    keep_as_text(
        ax.set_title(
            r"95 % of $a + b + c + d + e + f + g + h$ \emph{one two three four five six}", loc="left"
        )
    )
    add_cautions(ax, ["5 % of runs"])
    wrap_titles(ax)
    assert ax.get_title("left").split("\n") == [
        r"5 \% of runs",
        r"95 \% of",
        "$a + b + c + d + e + f + g + h$",
        r"\emph{one two three four five six}",
    ]


@pytest.mark.usefixtures("usetex")
def test_ticks_keep_their_signs_if_a_figure_is_saved_later_and_latex_gets_no_unknown_letter() -> None:
    ax = Figure().subplots()
    ax.set_xticks([0, 1], ["5% β", "$5"])
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    keep_as_text(ax)
    (ax,) = pickle.loads(pickle.dumps(ax.figure)).axes
    with mpl.rc_context({"text.usetex": False}):
        assert r"100\%" in read_texts(ax.figure)
    assert [label.get_text() for label in ax.get_xticklabels()] == ["5% β", "$5"]
    assert "$5" not in formulas_in(ax)
