"""Each example of the docs runs, and its page shows what it prints and draws."""

import re

import accord
import pytest

from ..pdflatex import needs_pdflatex
from . import outputs
from .outputs import EXAMPLE, ROOT, outputs_of, stale, update
from .typesetting import compile_page

PAGES = [ROOT / "README.md", *sorted(ROOT.glob("docs/**/*.md"))]
WITH_EXAMPLES = {
    page.relative_to(ROOT).as_posix(): page
    for page in PAGES
    if EXAMPLE.search(page.read_text(encoding="utf-8"))
}
WITH_OWN_TESTS = (
    "README.md",
    "docs/tutorial.md",
    "docs/market-tutorial.md",
    "docs/models-compared.md",
    "docs/paper-figures.md",
    "docs/spread.md",
    "docs/stakes.md",
    "docs/sybils.md",
)
# The tutorials are left out on purpose, so that CI runs them.
HEAVY_PAGES = (
    "docs/attacks.md",
    "docs/auctions.md",
    "docs/bazaar.md",
    "docs/before-you-publish.md",
    "docs/designs.md",
    "docs/economy.md",
    "docs/estimates.md",
    "docs/exchange.md",
    "docs/fit.md",
    "docs/incentives.md",
    "docs/learning.md",
    "docs/markets.md",
    "docs/negotiators.md",
    "docs/own-parts.md",
    "docs/pandas.md",
    "docs/price-ledger.md",
    "docs/rebuild.md",
    "docs/reports.md",
    "docs/robustness.md",
    "docs/sensitivity.md",
    "docs/servers.md",
    "docs/shrinking.md",
    "docs/summaries.md",
    "docs/thresholds.md",
    "docs/tournaments.md",
    "docs/worth.md",
)
CASES = [
    pytest.param(name, marks=pytest.mark.heavy) if name in HEAVY_PAGES else name
    for name in WITH_EXAMPLES
    if name not in WITH_OWN_TESTS
]


@pytest.mark.parametrize("name", CASES)
def test_a_page_shows_the_outputs_of_its_examples(name, check_outputs):
    check_outputs(name)


def test_false_ledgers_make_the_buyers_of_the_town_overpay(check_outputs):
    gains = check_outputs("docs/spread.md").names["runs"].groupby("mechanism").honest_gain
    assert gains.mean()["quorum"] < 0
    assert gains.min()["merkle"] >= 0  # only false entries cause losses


@needs_pdflatex
def test_the_paper_with_two_figures_and_a_table_compiles_to_one_page(check_outputs, tmp_path):
    check_outputs("docs/paper-figures.md")
    compile_page(tmp_path / "paper.tex")

    for name in ("shares", "tolerance"):  # LaTeX would silently drop the rest of a caption after a bare %
        assert not re.search(r"(?<!\\)%", (tmp_path / f"{name}.tex").read_text(encoding="utf-8"))


@pytest.mark.heavy
def test_the_six_compared_models_have_at_most_eight_lines_of_notes(check_outputs, monkeypatch):
    summaries = []
    sweep = accord.sweep

    def keep_summary(*arguments, **options):
        result = sweep(*arguments, **options)
        summaries.append(result.summary())
        return result

    monkeypatch.setattr(accord, "sweep", keep_summary)
    check_outputs("docs/models-compared.md")
    assert len(summaries) == 6
    for summary in summaries:
        last_block = str(summary).split("\n\n")[-1]  # a wide table continues in a second block
        notes = last_block.splitlines()[1 + len(summary) :]
        assert len(notes) <= 8, str(summary)


def test_each_example_that_draws_saves_its_figure():
    unsaved = [
        (name, example["code"])
        for name, page in WITH_EXAMPLES.items()
        for example in EXAMPLE.finditer(page.read_text(encoding="utf-8"))
        if ".plot(" in (example["code"] or "") and not re.search(r'\.(png|pdf)"', example["code"])
    ]
    assert unsaved == []


def test_a_changed_number_and_a_changed_figure_are_noticed(tmp_path, monkeypatch):
    (tmp_path / "figures").mkdir()
    monkeypatch.setattr(outputs, "FIGURES", tmp_path / "figures")
    page = tmp_path / "page.md"
    code = 'from matplotlib.figure import Figure\nf = Figure()\nf.subplots().plot([0, 0.3, 1])\nf.savefig("line.png")\n'
    page.write_text(f"```python\nprint(2 + 3)\n```\n\n```python\n{code}```\n")
    update(page)
    assert page.read_text() == f"```python\nprint(2 + 3)\n```\n\n```text\n5\n```\n\n```python\n{code}```\n"
    found = outputs_of(page, tmp_path)
    assert (found.page, stale(found.figures), found.missing) == (page.read_text(), [], ["line.png"])

    page.write_text(page.read_text().replace("3", "4") + "![A line](figures/line.png)\n")
    found = outputs_of(page, tmp_path)
    assert (found.page, stale(found.figures), found.missing) == (
        page.read_text().replace("5", "6"),
        ["line.png"],
        [],
    )
