"""The report on any model compares its settings with a baseline."""

import re
from pathlib import Path

import accord
import pytest
from accord.__main__ import main
from mesa.examples import BoltzmannWealth

from ...latex_texts import read_rows


@pytest.mark.heavy
def test_the_report_of_a_mesa_model_has_the_baseline_of_the_user(tmp_path: Path, capsys) -> None:
    factors = {"n": [10, 100], "width": [10, 11], "max_steps": 30}
    accord.sweep(BoltzmannWealth, factors, replicates=6, out=tmp_path / "wealth", progress=False)
    with pytest.raises(SystemExit) as end:
        main(["plot", str(tmp_path / "wealth"), "--against", "n=100"])
    assert not end.value.code
    report = (tmp_path / "wealth" / "report.md").read_text()
    assert "Gini with n = 10, compared with the runs with n = 100: lower with a width of 10 (" in report
    assert "no measure fits" not in capsys.readouterr().out
    assert not (tmp_path / "wealth" / "tables" / "effects.csv").exists()
    assert "| 10 | 10 |" in report  # the means of each combination
    for file in ("tables/means.csv", "figures/gini.png", "figures/gini-over-time.pdf"):
        assert (tmp_path / "wealth" / file).stat().st_size > 0


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_report_of_a_market_is_about_its_headlines(tmp_path: Path) -> None:
    result = accord.sweep("market", {"conduct": "breach", "traitors": [0, 8]}, replicates=5, record=())
    report = result.report(tmp_path).read_text()
    assert "## Answer\n\n![Allocative efficiency]" in report
    assert (
        "\n\n- Allocative efficiency with 8 traitors, compared with the runs without traitors: lower"
        in report
    )
    assert re.findall(r"!\[(.+?)\]", report) == [
        "Allocative efficiency",
        "Change in gain per honest party",
        "Mean transaction price",
        "Change in gain per traitor",
        "Change in gain per honest buyer",
        "Change in gain per honest seller",
    ]
    assert "- Mean transaction price: mean price of the deals that both parties honoured." in report
    tables = (tmp_path / "tables" / "means.tex").read_text(encoding="utf-8")
    assert tables.startswith(result.latex() + "\n")
    assert "Change in gain per honest seller" in {cell for row in read_rows(tables) for cell in row}
    means = (tmp_path / "tables" / "means.csv").read_text()
    assert "agreement_inconclusive" in means
    assert means.index("honest_gain") < means.index("price") < means.index("honest_change")


@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_sample_is_shown_by_factor(tmp_path: Path) -> None:
    factors = {"width": "5..30", "n": "2..40", "max_steps": 2}
    result = accord.sweep(BoltzmannWealth, factors, design="latin-hypercube", points=20, record=())
    table = result.report(tmp_path).first_screen.table
    assert table.groupby("factor")["points"].sum().to_dict() == {"n": 20, "width": 20}
    assert (tmp_path / "tables" / "effects.csv").exists()


def test_the_table_in_latex_has_few_columns_and_equal_decimals() -> None:
    factors = {
        "network": ["complete(n=10)", "ring(n=10)"],
        "rule": "voter",
        "initial": "halves",
        "max_steps": 30,
    }
    result = accord.sweep("averaging", factors, replicates=10, record=())
    header, complete, interval, ring, count = read_rows(result.latex("steps"))
    assert header == ["Network", "Time to convergence (steps)"]
    assert re.fullmatch(r"Complete \(n = 10\) \d\.\d \[\d\.\d, \d+\.\d\]", " ".join([*complete, interval[1]]))
    assert re.fullmatch(r"Ring \(n = 10\) \$\\geq\$ \d+\.\d unfinished in \d", " ".join([*ring, count[1]]))
    changes = result.latex("steps", against={"network": "complete(n=10)"})
    assert re.search(
        r"Means of 10 paired differences.*: runs on the ring .*minus runs on the complete network", changes
    )
    assert "geq" not in changes


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_inconclusive_runs_are_counted_beside_the_violations(tmp_path: Path) -> None:
    factors = {"network": "path(n=5)", "witnesses": [[0]], "max_steps": [1, 2, 9]}
    report = accord.sweep("price-ledger", factors, record=()).report(tmp_path).read_text()
    assert "1 of 3 runs violated `termination`" in report
    assert "2 of 3 runs were inconclusive about `termination`" in report


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_dash_in_the_name_of_a_level_needs_no_note(tmp_path: Path) -> None:
    factors = {"network": {"Erdős–Rényi": "erdos-renyi(n=6, p=0.9)", "Ring": "ring(n=6)"}}
    result = accord.sweep("averaging", factors, replicates=2, record=())
    first_screen = result.report(tmp_path).first_screen
    assert "Erdős–Rényi" in first_screen.table.to_string()
    assert first_screen.explain_symbols() == []
