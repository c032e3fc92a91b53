"""The documentation: its Python code runs, its files can be read, its links work, and its recipes have examples."""

import re
import shlex
from pathlib import Path
from typing import Any

import accord
import pytest
from accord.__main__ import main
from accord.agents.catalogue import summary
from accord.agents.conducts import conducts
from accord.experiments import read_study
from accord.models.bargaining.domains import domains
from accord.models.catalogue import models
from accord.models.declarations import Feature
from accord.models.dispatch.cases import cases
from accord.models.stores.jepsen_reader import read_history
from accord.models.stores.linearizability import linearizable

from .outputs import outputs_of

ROOT = Path(accord.__file__).resolve().parent
RECIPES = ROOT / "tests" / "recipes"


def blocks(page: str, language: str) -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```", (ROOT / page).read_text(), re.DOTALL | re.MULTILINE)


PAGES = [page.relative_to(ROOT).as_posix() for page in (ROOT / "README.md", *sorted(ROOT.glob("docs/*.md")))]
DESIGNS = "docs/designs.md"  # the last test runs its code, and compares the results with those of other forms


@pytest.mark.slow
def test_the_methods_of_the_tutorial_are_those_of_its_sweep(tmp_path):
    check_methods(outputs_of(ROOT / "docs/tutorial.md", tmp_path).names["result"])


def check_methods(result: accord.Result) -> None:
    """Check that the paragraph of methods in the tutorial states the settings of its sweep, also the defaults."""
    paragraph = " ".join(re.findall("^> (.*)", (ROOT / "docs/tutorial.md").read_text(), re.MULTILINE))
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


def test_the_tutorial_names_the_current_wheel_and_all_features() -> None:
    text = (ROOT / "docs/tutorial.md").read_text()
    assert f"accord-{accord.__version__}-py3-none-any.whl" in text
    assert [each for each in Feature if f"`{each}`" not in text.partition("`has` lists")[2]] == []


def test_the_study_on_a_page_can_be_read(tmp_path: Path) -> None:
    (study,) = blocks("docs/tutorial.md", "toml")
    (tmp_path / "rings.toml").write_text(study)
    assert read_study(tmp_path / "rings.toml").question == "How much slower is a longer ring?"


def test_the_bargain_on_a_page_can_be_read(tmp_path: Path) -> None:
    (bargain,) = blocks("docs/domains.md", "toml")
    (tmp_path / "flat.toml").write_text(bargain)
    assert domains.choose(tmp_path / "flat.toml").build().space.size == 324


def test_the_history_on_a_page_is_not_linearizable(tmp_path: Path) -> None:
    (history,) = blocks("docs/exploration.md", "json")
    (tmp_path / "history.json").write_text(history)
    assert linearizable(read_history(tmp_path / "history.json")).status == "violated"


def test_the_units_on_a_page_can_be_read(tmp_path: Path) -> None:
    (units,) = blocks("docs/dispatch.md", "toml")
    (tmp_path / "units.toml").write_text(units)
    assert cases.choose(tmp_path / "units.toml").build().demand == 120


def table_of_conducts() -> str:
    """Return a column for each group of models that accept the same conducts."""
    scenarios = {
        name: each.Scenario for name, each in models.items() if "conduct" in each.Scenario.model_fields
    }
    groups: dict[tuple[str, ...], list[str]] = {}
    for name, scenario in scenarios.items():
        groups.setdefault(tuple(scenario.choices("conduct")), []).append(name.capitalize())
    header = ["Conduct", "What the traitor does", *(", ".join(names) for names in groups.values())]
    rows = [
        [
            f"`{name}`",
            summary(conducts.modules, name).rstrip("."),
            *("Yes" if name in accepted else "" for accepted in groups),
        ]
        for name in conducts
    ]
    lines = [f"| {' | '.join(cells)} |".replace("  |", " |") for cells in (header, *rows)]
    return "\n".join([lines[0], "|---" * len(header) + "|", *lines[1:]])


def test_the_table_of_conducts_is_that_of_the_code() -> None:
    table = table_of_conducts()
    assert table in (ROOT / "docs/adversaries.md").read_text(), f"copy this table to the page:\n{table}"


def test_links_between_pages_work() -> None:
    for page in [*ROOT.glob("*.md"), *ROOT.glob("docs/*.md"), *ROOT.glob("benchmarks/*.md")]:
        prose = re.sub(r"```.*?```|`[^`]*`", "", page.read_text(), flags=re.DOTALL)
        for target in re.findall(r'(?:\]\(|src=")(?!https?:)([^)#"]+)', prose):
            assert (page.parent / target).exists(), f"{page.name} links to {target}"


@pytest.mark.slow
def test_the_three_forms_of_each_design_give_the_same_runs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fences = re.findall(r"^```(\w*)\n(.*?)^```", (ROOT / DESIGNS).read_text(), re.DOTALL | re.MULTILINE)
    written = {kind: [code for each, code in fences if each == kind] for kind, _ in fences}
    monkeypatch.chdir(tmp_path)
    names: dict[str, Any] = {}
    results = []
    for python in written["python"]:
        exec(python, names)
        results.append(names["result"].runs.drop(columns="seconds"))
    Path("points.csv").write_text(written["csv"][0])
    for number, (runs, toml, shell) in enumerate(zip(results, written["toml"], written[""], strict=True)):
        Path("study.toml").write_text(toml)
        with pytest.raises(SystemExit) as end:
            main([*shlex.split(shell)[1:], "--out", f"{number}"])
        assert not end.value.code
        for other in (read_study("study.toml").run(), accord.Result.open(f"{number}")):
            assert other.runs.drop(columns="seconds").equals(runs)
    assert number == 5
    assert names["result"].runs["proposer_share"].mean() == pytest.approx(0.7, abs=1e-4)
