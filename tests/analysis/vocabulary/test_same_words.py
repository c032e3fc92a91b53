"""A result, a factor and a level have the same words in figures, tables, reports and the browser."""

from pathlib import Path

import accord
import mesa
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.cell_runs import listed
from accord.analysis.browser.cells import Cells
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.selection import Selection
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.reports.factor_effects import build_effects_section
from accord.analysis.reports.sections import compute_sections
from accord.experiments.result import Result
from accord.experiments.study import Study
from accord.models.catalogue import models
from matplotlib.text import Text

from ...latex_texts import read_note, read_rows

RESULT, FACTOR, LEVEL = "Distance from the initial honest mean", "Update rule", "W-MSR (f = 2)"
FIXED = {"network": "complete(n=7)", "max_steps": 3}


@pytest.fixture(scope="module")
def result() -> Result:
    return accord.sweep("averaging", FIXED, rule=["linear", "w-msr(f=2)"], traitors=[0, 1], seed=1)


def test_a_figure_has_the_words(result: Result) -> None:
    figure = result.plot("final_error", x="rule").figure
    assert {RESULT, FACTOR, LEVEL} <= {" ".join(text.get_text().split()) for text in figure.findobj(Text)}


def test_tables_for_papers_have_the_words(result: Result) -> None:
    listing = result.latex("final_error", wide=True)
    assert rf"\caption{{{RESULT} by update rule and number of traitors.}}" in listing
    assert read_rows(listing)[0] == [FACTOR, "Number of traitors", RESULT]
    assert [LEVEL, "0"] in [row[:2] for row in read_rows(listing)]
    assert "The distance is the root mean square" in read_note(listing)

    grid = result.latex("final_error", across="rule")
    assert rf"{{{FACTOR}}} \\" in grid
    assert rf"Number of traitors & Linear & {LEVEL} \\" in grid

    tolerance = result.tolerance()[["rule", "tolerated"]].latex()
    assert f"{FACTOR} & Tolerated" in tolerance
    assert f"\n{LEVEL} & " in tolerance


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_report_has_the_words_but_its_csv_file_has_the_names(result: Result, tmp_path: Path) -> None:
    report = result.report(tmp_path, against={"traitors": 0}).read_text(encoding="utf-8")
    assert f"\n{RESULT}: mean at each setting" in report
    assert f"| {FACTOR} | Traitors: 0 | Traitors: 1 |" in report
    assert f"| {LEVEL} | 1 | 1 |" in report
    header, *_, last = (tmp_path / "tables" / "means.csv").read_text(encoding="utf-8").splitlines()
    assert header.startswith("rule,traitors,runs,")
    assert last.startswith("w-msr(f=2),1,")


def test_the_table_of_effects_has_the_words(result: Result, tmp_path: Path) -> None:
    section = build_effects_section(result, ["final_error"], tmp_path)
    (row,) = (line for line in section.to_markdown() if line.startswith(f"| {RESULT} | {FACTOR} |"))
    assert f"| {LEVEL} |" in row
    assert "final_error,rule," in (tmp_path / "tables" / "effects.csv").read_text(encoding="utf-8")


def test_the_results_page_has_the_words(result: Result) -> None:
    cells = Cells(result, Selection(columns="rule", shown="final_error").fitted(result))
    axis = cells.option["xAxis"]
    assert (cells.title, axis["name"], axis["data"]) == (RESULT, FACTOR, ["Linear", LEVEL])
    last_run = listed(result, result.runs, 0, models)[-1]
    assert last_run.cells[FACTOR] == LEVEL
    assert RESULT in last_run.cells


def test_a_small_sweep_has_the_words() -> None:
    playback = Playback(
        models["averaging"], Address("averaging", {"network": "complete(n=7)", "max_steps": "3"})
    )
    sweep = SmallSweep(playback, {"rule": "linear,w-msr(f=2)"}, replicates=1)
    list(sweep.compute())
    axis = sweep.option("final_error")["xAxis"]
    assert (sweep.title("final_error"), axis["name"], axis["data"]) == (RESULT, FACTOR, ["Linear", LEVEL])


def test_the_console_keeps_the_names(result: Result) -> None:
    for text in (str(result.summary()), result._repr_html_(), str(result.tolerance())):
        assert "w-msr(f=2)" in text
        assert not [words for words in (RESULT, FACTOR, LEVEL) if words in text]


class Pond(mesa.Model):
    def __init__(self, pH=7, fish="raft", rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"anti-trust": lambda _: pH})

    def step(self):
        self.datacollector.collect(self)


def test_the_names_of_a_user_stay_as_typed() -> None:
    latex = accord.sweep(Pond, pH=[0.99999, 1], fish=["raft", "pbft"], max_steps=1).latex("anti-trust")
    assert r"pH & Fish & anti-trust \\" in latex
    assert [row[:2] for row in read_rows(latex)[1:3]] == [["0.99999", "raft"], ["", "pbft"]]


def test_the_table_of_a_measure_has_the_words_for_its_factors(result: Result, tmp_path: Path) -> None:
    study = Study(name="rules", question="", model="averaging", factors={}, measures=("agreement-time",))
    (section,) = compute_sections(result, study, tmp_path, workers=1).measures
    assert f"| {FACTOR} |" in "\n".join(section.to_markdown())
    # the short table of a measure has parameters only where they tell levels apart
    note = read_note((tmp_path / "tables" / "agreement-time.tex").read_text(encoding="utf-8"))
    assert "There are 7 parties on a complete network." in note
    assert "texttt" not in note
    assert "& W-MSR &" in (tmp_path / "tables" / "agreement-time.tex").read_text(encoding="utf-8")
    assert "w-msr(f=2)" in (tmp_path / "tables" / "agreement-time.csv").read_text(encoding="utf-8")
