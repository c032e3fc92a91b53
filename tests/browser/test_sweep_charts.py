"""The charts of sweeps, on the results page and in "Compare many runs": their boxes, marks, commands and controls."""

import json
import os
import re
import subprocess
import sysconfig
from collections.abc import Iterator
from itertools import combinations
from pathlib import Path
from shutil import rmtree
from typing import Any

import accord
import pytest

from .test_accessibility import violations
from .visitor import PHONE, STILL, WATCH, Visitor, serving

pytestmark = pytest.mark.heavy

NETWORKS = ["watts-strogatz(n=16, k=4, p=0.1)", "grid(rows=4, columns=4)"]
LEDGERS = {"traitors": [0, 1, 2, 3, 4, 6], "mechanism": ["merkle", "quorum"], "network": NETWORKS}
CHART = ".accord-chart.has-cells"
# the rectangle of each upright text that a chart has drawn, and the width of its grid
MEASURE = """element => {
  const chart = element.accordChart.chart;
  const shapes = chart.getZr().storage.getDisplayList(true);
  const spans = shapes.filter(shape => shape.type === "tspan" && shape.style.text.trim());
  const texts = spans.filter(span => !span.transform || !span.transform[1]).map(span => {
    const box = span.getBoundingRect().clone();
    if (span.transform) box.applyTransform(span.transform);
    return { text: span.style.text, left: box.x, right: box.x + box.width, top: box.y, bottom: box.y + box.height };
  });
  return { texts, grid: chart.getModel().getComponent("grid").coordinateSystem.getRect().width };
}"""


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("charts") / "runs"


@pytest.fixture(scope="module")
def site(folder: Path, browser: Any) -> Iterator[str]:
    """Serve a folder, which each test fills with its own sweep."""
    accord.sweep("averaging", max_steps=1, out=folder)
    with serving((*WATCH, "--results", str(folder))) as (address, _):
        yield address


@pytest.fixture
def reader(request: pytest.FixtureRequest, site: str, folder: Path, browser: Any) -> Iterator[Visitor]:
    """Return a tab of this server, whose folder is empty. The parameter is the size of the tab."""
    rmtree(folder, ignore_errors=True)
    tab = Visitor(browser, site, getattr(request, "param", None))
    tab.context.add_init_script(STILL)
    yield tab
    tab.close()
    assert not tab.troubles


def open_results(visitor: Visitor, query: str = "") -> None:
    visitor.goto(f"/?results{query}")
    visitor.page.wait_for_selector(f"{CHART} canvas")


def compare(visitor: Visitor, levels: str, runs: int = 3) -> str:
    """Compute a comparison, and return its command."""
    page = visitor.page
    if not page.locator(".accord-many[open]").count():
        page.get_by_text("Compare many runs").click()
    for label, text in {"Levels of the columns": levels, "runs for each cell": str(runs)}.items():
        page.get_by_label(label).fill(text)
        page.get_by_label(label).press("Enter")
    visitor.button("Run").click()
    command = page.locator(".accord-many code", has_text=levels)
    command.wait_for()
    page.get_by_text("All runs are finished.").wait_for()
    page.wait_for_selector(f"{CHART} canvas")
    return str(command.inner_text())


def read_table(visitor: Visitor) -> list[dict[str, str]]:
    """Open the table of the chart, and return its rows."""
    chart = visitor.page.locator(CHART)
    if not chart.locator("table").count():
        chart.get_by_role("button", name="table of").click()
    chart.locator("table").wait_for()
    heads, *rows = chart.locator("tr").evaluate_all(
        "rows => rows.map(row => [...row.cells].map(cell => cell.innerText.trim()))"
    )
    return [dict(zip(heads, row, strict=True)) for row in rows]


def paste(command: str, folder: Path) -> str:
    """Run a command in the system's shell, and return its output."""
    path = os.pathsep.join([sysconfig.get_path("scripts"), os.environ["PATH"]])
    done = subprocess.run(
        command, shell=True, cwd=folder, env=os.environ | {"PATH": path}, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stderr
    return " ".join(done.stdout.split())


def check_texts(visitor: Visitor) -> dict[str, Any]:
    """Check that no texts of the chart overprint, and that the page is not wider than a phone."""
    drawn = visitor.page.locator(CHART).evaluate(MEASURE)
    for one, other in combinations(drawn["texts"], 2):
        width = min(one["right"], other["right"]) - max(one["left"], other["left"])
        height = min(one["bottom"], other["bottom"]) - max(one["top"], other["top"])
        assert min(width, height) < 1, (one, other)
    assert visitor.page.evaluate("() => document.documentElement.scrollWidth") <= PHONE[0]
    return dict(drawn)


def test_the_boxes_are_the_levels_on_the_map(reader: Visitor, folder: Path) -> None:
    runs = accord.sweep("price-ledger", LEDGERS, replicates=2, out=folder).runs
    open_results(reader, "&rows=mechanism&columns=traitors")
    page = reader.page

    def check_map(caption: str, ticked_count: int) -> None:
        page.get_by_text(caption).wait_for()
        ticked = page.locator(".accord-boxes input:checked")
        reader.wait_for(lambda: ticked.count() == ticked_count)
        levels = ticked.evaluate_all("boxes => boxes.map(box => box.value)")
        shown = runs[runs[[*LEDGERS]].astype(str).isin(levels).all(axis=1)]
        means = shown.groupby(["mechanism", "traitors"])["true_share"].mean().tolist()

        def read_means() -> list[float]:
            (option,) = reader.charts.values()
            return [cell["value"][2] for cell in json.loads(option)["series"][0]["data"]]

        reader.wait_for(lambda: read_means() == pytest.approx(means))

    first, second = page.get_by_role("group", name="Network on the map").get_by_role("checkbox").all()
    check_map("All cells have runs with network = Watts-Strogatz", 9)
    first.click()
    check_map("All cells have runs with network = Grid", 9)
    first.click()
    check_map("Each cell combines runs with different levels of network", 10)
    reader.button("only 3").click()
    check_map("Remove filters", 5)
    page.get_by_role("checkbox", name="3", exact=True).click()
    check_map("Remove filters", 9)
    second.click()
    check_map("All cells have runs with network = Watts-Strogatz", 8)


def test_a_cell_without_one_of_its_levels_has_marks(reader: Visitor, folder: Path) -> None:
    factors = {"rule": ["linear", "median"], "traitors": [0, 1], "network": ["ring(n=5)", "star(n=5)"]}
    accord.sweep("averaging", factors, replicates=2, part="1/3", out=folder.with_name("parts"))
    (part,) = (path for path in folder.with_name("parts").iterdir() if path.is_dir())
    finished = accord.Result.open(part.rename(folder)).runs
    open_results(reader, "&rows=traitors&columns=network&keep.rule=linear&keep.rule=median")
    cells = finished.groupby(["traitors", "network"])
    for row, (_, runs) in zip(read_table(reader), cells, strict=True):
        assert f"n = {len(runs)} of 4" in row["Value"]
        assert (
            ("‡" in row["Value"])
            is ("no runs with update rule" in row["Runs"])
            is (runs["rule"].nunique() == 1)
        )
    assert "A cell with ‡ lacks some of the combined levels" in reader.text


def test_a_sample_says_that_all_factors_vary(reader: Visitor, folder: Path) -> None:
    levels = "tolerance=0.001..0.1..log traitors=0..3 max_steps=5"
    paste(f"accord sweep averaging {levels} --design sobol --points 16 --out {folder.name}", folder.parent)
    open_results(reader)
    assert "This sweep is a sample" in reader.text
    assert "The cells also differ in number of traitors" in reader.text


def test_each_command_works_and_prints_the_numbers_and_notes_of_the_page(
    visitor: Visitor, tmp_path: Path
) -> None:
    visitor.switch_to(
        "/?model=averaging&network=ring(n=6)&rule=w-msr&traitors=1&conduct=stubborn(value=2)&step=0"
    )
    for levels in ("0,1", "1,2", "0,1"):
        printed = paste(compare(visitor, levels), tmp_path)
        visitor.page.locator(".accord-many").get_by_label("Result").select_option("steps")
        visitor.page.locator(".accord-many h3", has_text="steps").wait_for()
        for row in read_table(visitor):
            interval = row["95 % interval"]
            assert f" {row['Value']} " + ("" if interval == "none" else f"({interval})") in printed
        (note,) = re.findall(r"The means of steps include \d+ runs that ended without agreement\.", printed)
        assert note in visitor.text


def test_a_command_finds_a_graph_that_was_made_in_python(
    reader: Visitor, folder: Path, tmp_path: Path
) -> None:
    accord.sweep("averaging", network=[[(0, 1), (1, 2), (2, 3), (3, 1)]], max_steps=500, out=folder)
    open_results(reader)
    reader.page.locator(".accord-table a").click()
    reader.wait_until_drawn()
    printed = paste(compare(reader, "1,2"), tmp_path)
    assert all(f" {row['Value']} (" in printed for row in read_table(reader))


@pytest.mark.parametrize("reader", [PHONE], indirect=True)
def test_the_map_of_a_folder_is_readable_on_a_phone(reader: Visitor, folder: Path) -> None:
    accord.sweep("price-ledger", LEDGERS | {"traitors": range(10)}, replicates=2, out=folder)
    for query in ("&rows=traitors&columns=network", "&rows=network&columns=traitors&keep.mechanism=quorum"):
        open_results(reader, query)
        drawn = check_texts(reader)
        assert drawn["grid"] > 250
        assert sum(bool(re.fullmatch(r"\d\.\d+", text["text"])) for text in drawn["texts"]) >= 20
    reader.page.get_by_text("Scroll sideways").wait_for()


def test_a_comparison_is_readable_on_a_phone(phone_visitor: Visitor) -> None:
    phone_visitor.switch_to("/?scene=true-and-false-price&step=0")
    compare(phone_visitor, "0,1,2,3,18", runs=2)
    check_texts(phone_visitor)
    phone_visitor.page.locator(".accord-many select").nth(1).select_option("network")
    phone_visitor.page.get_by_label("Levels of the rows").wait_for()
    compare(phone_visitor, "0,1,3,6,9,12,18", runs=2)
    assert check_texts(phone_visitor)["grid"] > 230
    assert "Scroll sideways" not in phone_visitor.text


def test_the_keyboard_opens_a_cell(reader: Visitor, folder: Path) -> None:
    accord.sweep("price-ledger", LEDGERS, out=folder)
    open_results(reader, "&rows=mechanism&columns=traitors")
    reader.button("Reload").focus()
    for key in ("Tab", "ArrowRight", "ArrowDown", "ArrowRight", "Enter"):
        reader.page.keyboard.press(key)
    reader.page.get_by_text("1 run with mechanism = Quorum, number of traitors = 2").wait_for()
    assert "Number of traitors: 2" in reader.page.locator(f"{CHART} [role=status]").text_content()

    for key in ("Tab", "Enter", "Tab", "Tab", "Tab", "Tab", "Tab", "Enter"):  # the second row of the table
        reader.page.keyboard.press(key)
    reader.page.get_by_text("1 run with mechanism = Merkle proofs, number of traitors = 1").wait_for()
    assert violations(reader) == {}


def test_the_keyboard_opens_a_point(visitor: Visitor) -> None:
    visitor.switch_to("/?scene=true-and-false-price&step=0")
    compare(visitor, "9,3", runs=2)
    visitor.page.locator(".accord-many").get_by_label("Result").focus()
    for key in ("Tab", "ArrowRight", "Enter"):
        visitor.page.keyboard.press(key)
    visitor.page.get_by_text("Runs with number of traitors = 9").wait_for()
    assert visitor.step == 0  # the arrow key belonged to the chart


def test_equal_cells_do_not_get_the_lowest_colour(reader: Visitor, folder: Path) -> None:
    accord.sweep("price-ledger", {"mechanism": ["merkle", "quorum"]}, traitors=0, replicates=2, out=folder)
    read_fill = """({ accordChart: { chart } }) =>
      chart.getModel().getSeriesByIndex(0).getData().getItemVisual(0, "style").fill"""
    yellow, teal = "rgba(253,231,37,1)", "rgba(33,145,140,1)"
    for shown, colour in {"true_share": yellow, "steps": teal}.items():
        open_results(reader, f"&shown={shown}&keep.mechanism=merkle")
        assert reader.page.locator(CHART).evaluate(read_fill) == colour


@pytest.mark.parametrize("reader", [(1366, 625)], indirect=True)
def test_the_runs_of_a_chosen_cell_come_into_view(reader: Visitor, folder: Path) -> None:
    accord.sweep("price-ledger", LEDGERS, out=folder)
    open_results(reader, "&rows=traitors&columns=mechanism")
    reader.button("Reload").focus()
    for key in ("Tab", "Enter"):
        reader.page.keyboard.press(key)
    reader.page.locator(".accord-table a").wait_for()
    reader.wait_until_inside(".accord-table a", 1366, 625)


def test_the_runs_of_a_chosen_point_come_into_view(visitor: Visitor) -> None:
    with visitor.window(1366, 625):
        visitor.switch_to("/?scene=true-and-false-price&step=0")
        compare(visitor, "9,3", runs=2)
        visitor.page.locator(CHART).get_by_role("img").press("Enter")
        visitor.page.get_by_role("link", name="Replicate 1:").wait_for()
        visitor.wait_until_inside(".accord-many .accord-links a", 1366, 625)
