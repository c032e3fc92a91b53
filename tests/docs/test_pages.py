"""The documentation: its files can be read, its links work, and its pages keep their form and size."""

import re
from pathlib import Path

import accord
from accord.core.former_defaults import REVISION
from accord.experiments import read_study
from accord.models.dispatch.cases import cases
from accord.models.stores.jepsen_reader import read_history
from accord.models.stores.linearizability import linearizable

ROOT = Path(accord.__file__).resolve().parent


def blocks(page: str, language: str) -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```", (ROOT / page).read_text(), re.DOTALL | re.MULTILINE)


PAGES = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("benchmarks/*.md")]
PAGES += [ROOT / layer / "README.md" for layer in ("agents", "models", "experiments", "analysis")]


def test_the_methods_of_the_market_tutorial_are_those_of_its_sweep(check_outputs, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    check_methods(check_outputs("docs/market-tutorial.md").names["result"])


def check_methods(result: accord.Result) -> None:
    """Check that the paragraph of methods in the tutorial states the settings of its sweep, also the defaults."""
    paragraph = " ".join(re.findall("^> (.*)", (ROOT / "docs/market-tutorial.md").read_text(), re.MULTILINE))
    market, plan, traitors = result.replay(0), result.manifest["plan"], result.factors["traitors"]
    scenario, units = market.scenario, market.schedules
    (least,), *_, (most,) = sorted(units.values)
    assert sorted(units.values) == sorted(units.costs)
    assert (str(scenario.trader), str(scenario.valuation), scenario.escrow) == (
        "zero-intelligence",
        "smith",
        True,
    )
    for fact in (
        f"{str(scenario.institution).replace('-', ' ')} with the model `market` of accord {accord.__version__}.",
        f"{len(units.values)} buyers and {len(units.costs)} sellers",
        f"from {least} to {most}",
        f"{scenario.periods} periods of at most {scenario.shouts} quotes",
        f"{min(traitors)} to {max(traitors)} {scenario.placement}ly chosen traders",
        f"{100 * scenario.conduct.share:g} % of the way to its best possible price, {units.low:g} or {units.high:g}.",
        f"{len(result.design)} settings had {plan['replicates']} replicates",
        f"({result.counts['ok']} runs, seed {plan['seed']})",
    ):
        assert fact in paragraph


def test_the_guide_names_the_current_wheel() -> None:
    assert f"accord-{accord.__version__}-py3-none-any.whl" in (ROOT / "docs/install.md").read_text()


def test_the_study_on_a_page_can_be_read(tmp_path: Path) -> None:
    study, cautions = blocks("docs/study-file.md", "toml")
    (tmp_path / "rings.toml").write_text(f"{study}\n{cautions}")
    assert list(read_study(tmp_path / "rings.toml").expected_cautions) == ["cut-runs"]
    assert read_study(tmp_path / "rings.toml").question == "How much slower is a longer ring?"


def test_the_history_on_a_page_is_not_linearizable(tmp_path: Path) -> None:
    (history,) = blocks("docs/exploration.md", "json")
    (tmp_path / "history.json").write_text(history)
    assert linearizable(read_history(tmp_path / "history.json")).status == "violated"


def test_the_units_on_a_page_can_be_read(tmp_path: Path) -> None:
    (units,) = blocks("docs/dispatch.md", "toml")
    (tmp_path / "units.toml").write_text(units)
    assert cases.choose(tmp_path / "units.toml").build().demand == 120


def test_links_between_pages_work() -> None:
    for page in PAGES:
        prose = re.sub(r"```.*?```|`[^`]*`", "", page.read_text(), flags=re.DOTALL)
        for target in re.findall(r'(?:\]\(|src=")(?!https?:)([^)#"]+)', prose):
            assert (page.parent / target).exists(), f"{page.name} links to {target}"


def test_each_figure_is_on_a_page():
    text = "".join(page.read_text() for page in PAGES)
    assert [file.name for file in ROOT.glob("docs/figures/*") if f"figures/{file.name}" not in text] == []


def test_a_guide_begins_with_its_example():
    guides = (
        (ROOT / "docs/contents.md")
        .read_text()
        .partition("## How-to guides")[2]
        .partition("## Explanations")[0]
    )
    starts = {
        name: (ROOT / "docs" / name).read_text().partition("```")[0]
        for name in re.findall(r"\((\S+\.md)\)", guides)
    }
    assert len(starts) > 20
    assert [name for name, start in starts.items() if start.count("\n## ") > 1 or "\n|" in start] == []


def test_the_page_on_upgrades_is_short():
    assert len((ROOT / "docs/upgrading.md").read_text().split()) <= 1500


def test_the_changelog_says_which_runs_the_present_revision_changed():
    """The line that a folder of an older revision prints sends its reader there."""
    revisions = re.findall(r"This release has \*\*revision (\d+)\*\*", (ROOT / "CHANGELOG.md").read_text())
    assert revisions[:1] == [str(REVISION)]
