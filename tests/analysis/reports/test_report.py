"""The report: says what was asked, what was done and what came out, and survives whatever is wrong."""

import json
import re
from base64 import b64decode
from pathlib import Path

import pandas as pd
import pytest
from accord import Result, Study, sweep
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.reports.report import write_report
from accord.analysis.reports.suggestions import find_suitable_entries
from accord.experiments import Answer, cell
from accord.experiments.studies import studies


def study(measures: tuple[str, ...] = ("conservation",), **more: object) -> Study:
    """Return a study. Without measures, the report would try all measures and figures, which takes a second."""
    return Study(
        name="mine", question="Who agrees?", model="averaging", factors={}, measures=measures, **more
    )


@pytest.fixture(scope="module")
def report(result: Result, tmp_path_factory: pytest.TempPathFactory) -> Path:
    main = studies["traitors"]
    return write_report(
        result, study(measures=main.measures, figures=main.figures), tmp_path_factory.mktemp("report") / "new"
    )


def test_begins_with_one_figure_and_one_table_and_ends_with_the_checks(report: Path) -> None:
    text = report.read_text(encoding="utf-8")
    title, first, *_, last = text.split("\n## ")
    assert title == "# Who agrees?\n"
    assert [paragraph[0] for paragraph in first.split("\n\n")][:8] == [*"ASNT!*L|"]
    assert "\n\nNetworks: `complete(n=6)` has 6 nodes and 15 links; `petersen` has 10 nodes" in first
    assert first.count("![") == first.count("\n\n|") == 1
    assert last.startswith("Checks against theory")
    assert "### Conservation" in last
    assert "Not available" not in text
    assert "72 runs (72 ok)" in text
    assert "| network | `complete(n=6)`, `petersen` |" in text
    assert "Versions: python" in text
    assert "accord: agent-based models of agreement" in text.partition("## How to cite")[2]
    assert (report.parent / "citations.bib").read_text(encoding="utf-8").startswith("@misc{accord,")


def test_the_page_contains_all_figures(report: Path) -> None:
    page = report.with_suffix(".html").read_text(encoding="utf-8")
    pictures = [b64decode(text) for text in re.findall(r'src="data:image/png;base64,(.*?)"', page)]
    assert {*pictures} == {path.read_bytes() for path in (report.parent / "figures").glob("*.png")}
    assert page.count("src=") == len(pictures) == len(studies["traitors"].figures)
    assert "<h2>Answer</h2>" in page
    assert "<table>" in page


@pytest.mark.usefixtures("blank_figures")
def test_a_measure_of_the_user_keeps_its_own_answer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(measures["validity"], "_answer", lambda table: f"It has **{len(table)}** rows.")
    monkeypatch.setattr(measures["validity"], "has_words", True)
    found = sweep("averaging", {"network": "petersen", "traitors": [1, 2]})
    assert measures["validity"].answer(measures["validity"].of(found)) == "It has **2** rows."
    text = write_report(found, study(measures=("validity",)), tmp_path).read_text(encoding="utf-8")
    assert text.split("\n## ")[1].split()[:5] == ["Answer", "It", "has", "**2**", "rows."]


@pytest.mark.usefixtures("blank_figures")
def test_a_failed_check_is_on_the_first_screen(tmp_path: Path) -> None:
    found = sweep("averaging", {"network": "petersen"})
    found.runs = found.runs.assign(mean_error=0.5)
    report = write_report(found, study(measures=("tolerance", "conservation")), tmp_path)
    assert "`conservation` contradicts the theory in 1 row" in report.first_screen.cautions[0]
    assert "## Checks against theory" not in report.read_text(encoding="utf-8")


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
@pytest.mark.parametrize("names", [(), ("tolerance",)])
def test_an_answer_is_shown_only_if_it_holds(names: tuple[str, ...], tmp_path: Path) -> None:
    cells = {"none": cell("tolerated", traitors=0), "one": cell("tolerated", traitors=1)}
    asked = study(names, answer=Answer("{none:.0%} and {one:.0%}.", **cells, holds="one < none"))
    found = asked.but(factors={"network": "petersen", "traitors": [0, 1]}, record=()).run(out=tmp_path)
    first = Result.open(tmp_path).report().first_screen
    assert (first.answer, len(first.figure) > 0, len(first.table) > 0) == (["100 % and 0 %."], True, True)
    false = asked.but(answer=asked.answer.but(holds="one > none"))
    for report in (
        write_report(found, false, tmp_path),
        write_report(found, asked, tmp_path / "b", {"traitors": 1}),
    ):
        assert "100 % and" not in report.read_text(encoding="utf-8")
        assert report.first_screen.cautions[0] == "The study's answer does not fit these runs."


def test_writes_every_table_and_figure(report: Path) -> None:
    for name in studies["traitors"].measures:
        assert name in measures
        assert len(pd.read_csv(report.parent / "tables" / f"{name}.csv"))
        assert f"\\label{{tab:{name}}}" in (report.parent / "tables" / f"{name}.tex").read_text(
            encoding="utf-8"
        )
    for name in studies["traitors"].figures:
        assert name in figures
        for ending in ("png", "pdf"):
            assert (report.parent / "figures" / f"{name}.{ending}").stat().st_size > 3000
        assert f"![{name.replace('-', ' ').capitalize()}](figures/{name}.png)" in report.read_text(
            encoding="utf-8"
        )


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_is_the_same_after_a_network_file_has_changed(tmp_path: Path) -> None:
    network = tmp_path / "mine.csv"
    network.write_text("source,target\n1,2\n2,3\n3,4\n4,1\n")
    result = sweep("averaging", {"network": str(network), "max_steps": 9}, out=tmp_path / "results")
    tables = []
    for content in (network.read_text(), "source,target\n1,2\n2,3\n3,4\n"):
        network.write_text(content)
        write_report(Result.open(result.folder), study(measures=("contraction",)), tmp_path / "report")
        tables.append(pd.read_csv(tmp_path / "report" / "tables" / "contraction.csv"))
    assert tables[0]["rate"].tolist() == pytest.approx([1 / 3])  # a path of 4 nodes has 0.80
    assert tables[1].equals(tables[0])


@pytest.mark.heavy
def test_is_the_same_when_written_again(result: Result, tmp_path: Path) -> None:
    asked = study(measures=("tolerance", "capture", "validity"), figures=("tolerance-map",))
    for workers in (1, 2):
        write_report(result, asked, tmp_path / str(workers), workers=workers)
    once, again = (sorted(each for each in (tmp_path / name).rglob("*.*")) for name in "12")
    assert len(once) == len(again) == 13
    assert all(one.read_bytes() == two.read_bytes() for one, two in zip(once, again, strict=True))


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_a_study_that_names_nothing_still_has_a_report(result: Result, tmp_path: Path) -> None:
    text = write_report(result, study(measures=()), tmp_path).read_text(encoding="utf-8")
    assert "- Agreement and validity held on the Petersen network" in text
    assert "Available measures: " in text
    assert "`tolerance`" in text
    assert "`tolerance-map`" in text
    assert "`threshold`" not in text
    assert "`phase-diagram`" not in text
    assert "## How to reproduce" in text


@pytest.mark.heavy
def test_the_runs_determine_which_measures_and_figures_fit(agreements: Result) -> None:
    fit = find_suitable_entries(agreements)
    assert {"connectivity", "protocol-threshold", "message-cost"} <= set(fit["measure"])
    assert {"connectivity-threshold", "phase-diagram"} <= set(fit["figure"])
    assert not {"tolerance", "capture"} & set(fit["measure"])
    assert not {"disagreement", "trajectories"} & set(fit["figure"])


@pytest.mark.usefixtures("blank_figures")
def test_levels_are_spelled_out(tmp_path: Path) -> None:
    found = sweep("averaging", {"network": ["ring(n=5)", "ring"], "tolerance": 1.0, "max_steps": 2})
    text = write_report(found, study(measures=("tolerance",)), tmp_path).read_text(encoding="utf-8")
    assert "| network | `ring(n=5)`, `ring(n=20)` |" in text
    assert "| tolerance | `1` |" in text
    assert "| Ring (n = 20) |" in text


@pytest.mark.usefixtures("blank_figures")
def test_levels_that_are_lists_are_told(tmp_path: Path) -> None:
    factors = {"domain": "pie(steps=4)", "domain.discount": [[0.9, 0.8], [0.5, 0.5]], "tactic": "stubborn"}
    text = write_report(sweep("negotiation", factors), study(), tmp_path).read_text(encoding="utf-8")
    assert "| domain.discount | `[0.9, 0.8]`, `[0.5, 0.5]` |" in text


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_figures_that_were_drawn_before_are_told(tmp_path: Path) -> None:
    result = sweep("averaging", {"network": "petersen", "traitors": [0, 1], "max_steps": 9})
    write_report(result, study(figures=("tolerance-map",)), tmp_path)
    text = write_report(result, study(figures=("disagreement",)), tmp_path).read_text(encoding="utf-8")
    assert "earlier report, which were not drawn again: [tolerance-map](figures/tolerance-map.png)." in text
    again = write_report(result, study(figures=("disagreement", "tolerance-map")), tmp_path)
    assert "earlier report" not in again.read_text(encoding="utf-8")


@pytest.mark.usefixtures("blank_figures")
def test_one_that_fails_does_not_cost_the_rest(
    result: Result, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(runs: object, *, ax: object) -> None:
        raise ZeroDivisionError("a bug")

    monkeypatch.setattr(figures["tolerance-map"], "_paint", broken)
    names = {"measures": ("no-such", "validity"), "figures": ("tolerance-map", "disagreement", "heat-map")}
    text = write_report(result, study(**names), tmp_path).read_text(encoding="utf-8")
    assert "*Not available: unknown measure 'no-such'" in text
    assert "ZeroDivisionError: a bug" in text
    assert "*Not available: unknown figure 'heat-map'" in text
    assert "![Disagreement]" in text
    assert "(tables/validity.csv)" in text


@pytest.mark.usefixtures("blank_figures")
def test_frames_that_were_not_recorded_are_told(tmp_path: Path) -> None:
    found = sweep("averaging", {"network": "petersen"}, record=())
    names = {"measures": ("contraction", "conservation"), "figures": ("disagreement", "opinion-network")}
    text = write_report(found, study(**names), tmp_path).read_text(encoding="utf-8")
    assert text.count("*Not available: steps were not recorded; repeat the sweep with record=('steps',)") == 2
    assert "![Opinion network]" in text  # made again


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_failed_runs_are_told(tmp_path: Path) -> None:
    factors = {"network": "erdos-renyi(n=12, p=0.05)", "traitors": [0, 1]}
    found = sweep("averaging", factors, replicates=2, out=tmp_path / "sweep")
    assert set(found.runs["status"]) == {"failed"}
    names = {
        "measures": ("tolerance", "capture"),
        "figures": ("tolerance-map", "disagreement", "trajectories"),
    }
    text = write_report(found, study(**names), tmp_path).read_text(encoding="utf-8")
    assert "**4 runs did not finish.**" in text
    assert "with the status failed, first in run 0: InputError" in text
    assert text.count("*Not available: figure") == 3
    assert "because of a bug" not in text


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_runs_of_different_versions_are_told_in_one_sentence(tmp_path: Path) -> None:
    factors = {"network": "petersen", "max_steps": 2}
    found = sweep("averaging", factors, replicates=5, out=tmp_path)
    assert "Different software versions" not in write_report(found, study(), tmp_path / "new").read_text()
    path = tmp_path / "manifest.json"
    manifest = json.loads(path.read_text())
    (first,) = manifest["sessions"]
    numpy = first["versions"]["numpy"]
    later = {**first, "versions": {**first["versions"], "numpy": "9.9"}, "found": 3, "runs": [[3, 4]]}
    nothing = {**later, "versions": {**first["versions"], "numpy": "10"}, "runs": []}
    path.write_text(json.dumps({**manifest, "sessions": [{**first, "runs": [[0, 2]]}, later, nothing]}))
    text = write_report(Result.open(tmp_path), study(), tmp_path / "new").read_text()
    assert (
        f"**Different software versions computed the runs in this folder:** 3 runs with numpy {numpy}; "
        "2 runs with numpy 9.9.\n"
    ) in text


@pytest.mark.usefixtures("blank_figures")
def test_the_levels_are_also_in_latex(tmp_path: Path) -> None:
    found = sweep("averaging", {"network": "petersen", "traitors": [0, 1], "max_steps": 2})
    write_report(found, study(), tmp_path)
    lines = (tmp_path / "tables" / "factors.tex").read_text(encoding="utf-8").splitlines()
    assert r"traitors & \texttt{0}, \texttt{1} \\" in lines


@pytest.mark.usefixtures("blank_figures")
def test_a_report_of_some_levels_says_so(result: Result, tmp_path: Path) -> None:
    asked = study(measures=("tolerance",), figures=("disagreement",))
    whole = write_report(result, asked, tmp_path / "whole").read_text(encoding="utf-8")
    assert (
        "Shown: update rule = Linear (1 of 3 levels); placement of traitors = Random (1 of 2 levels)."
        in whole
    )
    assert "accord plot FOLDER --set" in whole
    part = write_report(result, asked, tmp_path / "part", {"rule": ["median"], "placement": ["random"]})
    text = part.read_text(encoding="utf-8")
    assert "use only runs with `rule` = `median` and `placement` = `random`." in text
    assert "Shown:" not in text
    assert "w-msr" not in (tmp_path / "part" / "tables" / "tolerance.csv").read_text(encoding="utf-8")


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_no_table_is_repeated_and_no_section_is_empty(tmp_path: Path) -> None:
    found = sweep("averaging", {"network": "petersen", "traitors": [1, 2], "max_steps": 5}, replicates=2)
    mine = study(measures=("validity",), figures=studies["traitors"].figures[:1])
    text = write_report(found, mine, tmp_path / "study").read_text(encoding="utf-8")
    tables = re.findall(r"(?:^\|.*\n)+", text, re.MULTILINE)
    assert len(tables) == len(set(tables)) == 2
    assert "## Tables" not in text
    assert "See the table under" not in text
    assert "(tables/validity.csv), [LaTeX](tables/validity.tex)" in text.partition("## What was run")[0]
    for sentence in (measures["validity"].title, "Replicate k uses", "Student's t intervals"):
        assert text.count(sentence) == 1
    assert text.count("![") == 1
    assert "## Figures" not in text
    assert "not independent" in text.partition("## How to reproduce")[0]
    text = write_report(found, mine, tmp_path / "column", columns=["final_disagreement"]).read_text(
        encoding="utf-8"
    )
    assert "Holm" in text.partition("## Changes and methods")[2].partition("## What was run")[0]


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_section_of_tables_has_what_the_first_screen_lacks(tmp_path: Path) -> None:
    found = sweep("averaging", {"network": "petersen", "traitors": [1, 2], "max_steps": 5})
    text = write_report(found, study(measures=("validity", "tolerance")), tmp_path).read_text("utf-8")
    assert "## Tables\n\n### Tolerance\n\n|" in text
    text = write_report(found, study(measures=("validity", "no-such")), tmp_path).read_text("utf-8")
    assert "## Tables" not in text
    assert "unknown measure" in text.partition("## Missing tables")[2]

    factors = {"network": "petersen", "traitors": 1, "rule": ["linear", "median"], "max_steps": range(1, 8)}
    found = sweep("averaging", factors)
    text = write_report(found, study(measures=("validity",)), tmp_path).read_text("utf-8")
    assert "## Tables\n\n### Validity\n\n|" in text  # the first screen has only some of its rows
