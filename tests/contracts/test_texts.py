"""Contract of every output: names of columns, parties, levels and roles stay text.

Each source puts the same awkward names where users choose names. Each test then reads one kind of output, as its
reader would: a browser, a spreadsheet, LaTeX, matplotlib or a file system.
"""

import csv
import gzip
import json
import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from html import unescape
from io import BytesIO, StringIO
from pathlib import Path, PurePosixPath
from typing import Any
from urllib.parse import unquote
from zipfile import ZipFile

import accord
import mesa
import pytest
import solara
from accord import Result
from accord.agents.language.scripted import scripted_server
from accord.analysis.browser.address import Address
from accord.analysis.browser.download import frames_of
from accord.analysis.browser.film import film
from accord.analysis.browser.model_page import ModelPage
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.results_page import ResultsPage
from accord.analysis.browser.site import SITE
from accord.analysis.figures import figures
from accord.core.errors import InputError
from accord.experiments.sharing.bundling import bundle
from accord.models.catalogue import models
from markdown_it import MarkdownIt
from matplotlib import pyplot as plt
from matplotlib.backends.backend_pdf import FigureCanvasPdf
from matplotlib.cbook import is_math_text
from matplotlib.text import Text

from ..latex_texts import remove_comments
from ..waiting import wait_for_figures

PRICE = "$5 or 10% of $50"
TAG = "<img src=x onerror=run()>"
NAMES = [
    f"../../{PRICE}",
    f"={TAG}",
    '_Ann\'s "best", [a](b) & #1',
    r"@C:\new{x}^2|~ Łukasz 中文",
    "step",
]
FILE = f"_{PRICE} & Ann's, 中文"


class Shop(mesa.Model):
    def __init__(self, offer="a", rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector(
            {name: lambda model: model.random.random() for name in NAMES[:4]}
        )
        self.datacollector.collect(self)

    def step(self):
        self.datacollector.collect(self)


def network_file(place: Path, name: str, missing: int = 1) -> str:
    with (place / f"{name}.csv").open("w", encoding="utf-8", newline="") as file:
        links = [(first, second) for at, first in enumerate(NAMES) for second in NAMES[:at]]
        csv.writer(file).writerows([("source", "target"), *links[missing:]])
    return str(place / f"{name}.csv")


def domain_file(place: Path) -> str:
    first, second, issue, *levels = (json.dumps(name, ensure_ascii=False) for name in NAMES)
    lines = [f"name = {first}", f"issues.{issue} = [{', '.join(levels)}]"]
    for party, values in ((first, [0.4, 1]), (second, [1, 0.4])):
        lines += [f"[parties.{party}]", f"weights.{issue} = 1", f"values.{issue} = {values}"]
    (place / f"{FILE}.toml").write_text("\n".join(lines), encoding="utf-8")
    return str(place / f"{FILE}.toml")


@pytest.fixture(scope="module")
def place(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("texts")


@pytest.fixture(scope="module", params=["columns", "parties", "roles"])
def result(request: pytest.FixtureRequest, place: Path) -> Result:
    """Return a stored sweep. Its folder is deep enough to notice files that are written above it."""
    out = place / request.param / "a" / "b" / "results"
    options: dict[str, Any] = {"replicates": 2, "out": out, "progress": False}
    if request.param == "columns":
        accord.sweep(Shop, {"offer": NAMES, "max_steps": 2}, **options)
    elif request.param == "parties":
        networks = [network_file(place, FILE), network_file(place, "plain")]
        factors = {"network": networks, "traitors": [0, 1], "max_steps": 4}
        accord.sweep("averaging", factors, record=("steps", "parties", "trajectories"), **options)
    else:
        factors = {"domain": domain_file(place), "tactic": "language-model(model=scripted)", "deadline": 2}
        with scripted_server():
            accord.sweep("negotiation", {**factors, "tactic.role": NAMES}, **options)
    return Result.open(out)


@pytest.fixture(scope="module")
def report(result: Result) -> Path:
    """Return a report. Only the first PDF file of `Shop` is real, because each needs seconds for the Chinese font."""
    real = [FigureCanvasPdf.print_pdf] if result.runs["model"][0].endswith("Shop") else []

    def print_pdf(canvas: FigureCanvasPdf, path: Path, metadata: Any = None, **_: Any) -> None:
        if real:
            real.pop()(canvas, path, metadata=metadata)
        Path(path).touch()

    with pytest.MonkeyPatch.context() as patch, plt.rc_context({"savefig.dpi": 50}):
        # the suggestions of other measures and figures have no names of the user, and take seconds
        for module in ("commands.reports", "analysis.reports.report", "analysis.reports.suggestions"):
            patch.setattr(
                f"accord.{module}.find_suitable_entries",
                lambda result: {"measure": (), "figure": ()},
            )
        patch.setattr(FigureCanvasPdf, "print_pdf", print_pdf)
        return result.report()


@pytest.fixture(scope="module", params=["averaging", "generals", "negotiation"])
def playback(request: pytest.FixtureRequest, place: Path) -> Playback:
    network = network_file(place, f"{FILE} {request.param}", missing=int(request.param != "generals"))
    settings = {"network": network, "traitors": "1", "max_steps": "3"}
    if request.param == "negotiation":
        settings = {"domain": domain_file(place), "deadline": "4"}
    return Playback(models[request.param], Address(request.param, settings, step=3))


def check_html(html: str) -> None:
    assert "<img src=x" not in html
    assert 'href="b"' not in html


def check_names(paths: list[str]) -> None:
    """Check that Windows accepts the names of some files, and keeps them apart."""
    assert len({path.casefold() for path in paths}) == len(paths) > 0
    for part in (part for path in paths for part in PurePosixPath(path).parts):
        assert not re.search(r'[<>:"/\\|?*\x00-\x1f]|[. ]$', part), part


def check_csv(text: str) -> list[str]:
    """Check that a spreadsheet finds no formula, and that each column has its own name. Return all cells."""
    header, *rows = csv.reader(StringIO(text, newline=""))
    assert len(set(header)) == len(header)
    assert {len(row) for row in rows} <= {len(header)}
    cells = [*header, *(cell for row in rows for cell in row)]
    assert not [cell for cell in cells if re.match(r"[=@]|[+-][^\di]", cell)]
    return cells


def drawn_texts(figure: Any) -> str:
    """Draw a figure, check that no name has become a formula, and return all its texts."""
    figure.draw_without_rendering()  # a missing letter would give a warning
    texts = [each for each in figure.findobj(Text) if each.get_visible()]
    formulas = [each.get_text() for each in texts if each.get_parse_math() and is_math_text(each.get_text())]
    assert all(each.startswith(r"$\mathdefault") for each in formulas), formulas
    plt.close(figure)
    return " ".join(" ".join(each.get_text() for each in texts).split())


def widgets(widget: Any) -> Iterator[Any]:
    yield widget
    for child in getattr(widget, "children", ()):
        if not isinstance(child, str):
            yield from widgets(child)


def check_page(element: Any, cautions=()) -> None:
    box, page = solara.render(element, handle_error=False)
    every = list(widgets(box))
    alerts = [widget.children for widget in every if type(widget).__name__ == "Alert"]
    assert alerts == [[f"Caution: {caution}."] for caution in cautions]
    check_html(" ".join(getattr(each, "innerHTML", None) or "" for each in every))
    charts = [json.dumps(json.loads(each.option)) for each in every if hasattr(each, "option")]
    assert any(PRICE in chart for chart in charts)
    for chart in charts:  # the browser reads the template of a tooltip as HTML
        check_html(" ".join(re.findall(r'"tooltip": {"formatter": "(?:\\.|[^"])*"', chart)))
    page.close()
    wait_for_figures()


def test_all_files_of_a_report_are_in_its_folder(report: Path) -> None:
    files = [each for each in report.parents[3].rglob("*") if each.is_file()]
    assert all(each.is_relative_to(report.parent) for each in files)
    check_names([each.relative_to(report.parent).as_posix() for each in files])


def test_a_report_shows_the_names_and_finds_its_files(report: Path) -> None:
    html = MarkdownIt("commonmark").enable("table").render(report.read_text("utf-8"))
    check_html(html)
    assert "because of a bug" not in html
    assert PRICE in unescape(html)
    files = [unquote(each) for each in re.findall(r'(?:src|href)="((?:figures|tables)/[^"]*)"', html)]
    assert all((report.parent / each).is_file() for each in files)
    pictures = {f"figures/{each.name}" for each in (report.parent / "figures").iterdir()}
    assert pictures == {each for each in files if each.startswith("figures/")} != set()


def test_tables_have_no_formulas_and_keep_all_settings_apart(result: Result, report: Path) -> None:
    cells = [
        cell for each in report.parent.glob("tables/*.csv") for cell in check_csv(each.read_text("utf-8"))
    ]
    assert any(PRICE in cell for cell in cells)
    rows = (report.parent / "tables" / "means.csv").read_text("utf-8").splitlines()[1:]
    assert len(set(rows)) == len(result.design)


def test_latex_has_only_the_syntax_of_its_table(result: Result, report: Path) -> None:
    for text in (result.latex(), *(each.read_text("utf-8") for each in report.parent.glob("tables/*.tex"))):
        assert r"\$5 or 10\% of \$50" in text
        plain = re.sub(r"(?<=\d)~(?=\\%)|~=~", "", remove_comments(text))
        plain = re.sub(r"\\[&%$#_{}]|\$(-|\\beta|\\geq|\\cdot 10\^{-?\d+})\$", "", plain)
        assert not set(plain) & set("%$#_^~<>|")
        assert r"\new" not in plain
        parts = re.findall(r"(?s)\{@\{\}([lcr]+)@\{\}\}\n\\toprule(.*?)\\bottomrule", plain)
        assert parts
        for alignments, body in parts:
            body = re.sub(r"\\multicolumn\{(\d+)\}", lambda span: "&" * (int(span[1]) - 1), body)
            cell_counts = {line.count("&") + 1 for line in body.splitlines() if line.endswith(r"\\")}
            assert cell_counts == {len(alignments)}


@pytest.mark.heavy_except("columns")
def test_the_pictures_of_a_sweep_show_the_names(result: Result) -> None:
    assert PRICE in drawn_texts(result.plot().figure)
    pages = []
    for name in figures:
        with suppress(InputError):  # the figure is for other runs
            figures[name].cases(result)  # refuses them without reading the folder again
            pages.append(drawn_texts(figures[name].page(result)))
    assert not any(result.folder.parents[3].name in each for each in pages)
    assert any("$5" in each for each in pages) or result.runs["model"][0].endswith("Shop")


def test_notebooks_show_the_names(result: Result, report: Path) -> None:
    for html in (result._repr_html_(), report._repr_html_()):
        check_html(html)
        assert PRICE in unescape(html)
    assert 'base64,"' not in report._repr_html_()


@pytest.mark.heavy_except("columns")
def test_the_page_of_a_sweep_shows_the_names(result: Result, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(SITE, "results", result.folder)
    check_page(ResultsPage("?results"), result.cautions)


@pytest.mark.heavy
def test_a_bundle_has_legal_names_and_opens(result: Result, report: Path, tmp_path: Path) -> None:
    with ZipFile(bundle(result.folder, tmp_path / "all.zip")) as archive:
        check_names(archive.namelist())
        archive.extractall(tmp_path)
    (manifest,) = tmp_path.rglob("manifest.json")
    check_html(MarkdownIt("commonmark").render((manifest.parent / "README.md").read_text("utf-8")))
    assert len(Result.open(manifest.parent).summary()) == len(result.design)


def test_messages_have_one_line_without_effects(result: Result) -> None:
    for name in (*NAMES[:4], "two\nlines \x1b[2J"):
        with pytest.raises(InputError, match="unknown") as error:
            result.plot(f"{name}?")
        assert str(error.value).isprintable()


@pytest.mark.heavy_except("generals")
def test_the_picture_of_a_run_shows_the_names(playback: Playback) -> None:
    assert "$5" in drawn_texts(playback.model.plot())
    html = playback.model._repr_html_()
    check_html(html)
    assert "<img alt" in html


def test_the_page_of_a_run_shows_the_names(playback: Playback) -> None:
    check_page(ModelPage(playback.kind, playback.here))


def test_downloads_have_no_formulas(playback: Playback) -> None:
    with ZipFile(BytesIO(frames_of(playback))) as archive:
        check_names(archive.namelist())
        tables = [archive.read(name).decode() for name in archive.namelist() if name.endswith(".csv")]
    assert any(f"'={TAG}" in cell for table in tables for cell in check_csv(table))


def test_a_film_has_the_names_only_as_data(playback: Playback) -> None:
    page = film(playback).decode()
    check_html(page)
    (packed,) = re.findall(r'const packed = "([^"]*)"', page)
    assert "$5" in gzip.decompress(b64decode(packed)).decode()
