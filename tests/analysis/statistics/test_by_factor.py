"""Reports of samples: they show what each factor changes, and not each of the many points."""

from pathlib import Path

import pandas as pd
import pytest
from accord import Study, sweep
from accord.analysis.figures import figures
from accord.analysis.reports import sections
from accord.analysis.reports.odd import write_odd
from accord.analysis.reports.report import write_report
from accord.analysis.statistics.by_factor import summarise_by_factor


def test_means_are_weighted_by_runs_and_ignore_missing_values() -> None:
    table = pd.DataFrame(
        {"rule": ["a", "a", "b"], "runs": [1, 3, 2], "time": [4.0, 8.0, None], "time_low": 1.0}
    )
    found = summarise_by_factor(table)
    assert found["time"].tolist()[0] == 7
    assert found["time"].isna().tolist() == [False, True]
    assert "time_low" not in found.columns


def test_many_texts_become_names_and_numbers() -> None:
    table = pd.DataFrame(
        {
            "network": [f"{'ring' if n % 2 else 'path'}(n={n})" for n in range(20)],
            "runs": 1,
            "time": range(20),
        }
    )
    found = summarise_by_factor(table).set_index(["factor", "levels"])["time"]
    assert found["network"].to_dict() == {"path": 9.0, "ring": 10.0}
    assert found["network.n"].to_dict() == {"0 to 4": 2.0, "5 to 9": 7.0, "10 to 14": 12.0, "15 to 19": 17.0}


@pytest.mark.heavy
@pytest.mark.parametrize("design", ["sobol", "grid"])
def test_only_the_report_of_a_sample_combines_points(tmp_path: Path, design: str) -> None:
    factors = {"network": "ring(n=5)", "tolerance": "0.01..0.9", "traitors": [0, 1], "max_steps": 3}
    if design == "grid":
        result = sweep("averaging", {**factors, "tolerance": "0.1..0.8..0.1"}, record=())
    else:
        result = sweep("averaging", factors, design=design, points=64, record=())
    study = Study(name="mine", question="Who?", model="averaging", measures=("tolerance",))
    text = write_report(result, study, tmp_path).read_text()
    table = pd.read_csv(tmp_path / "tables" / "tolerance.csv")
    assert len(table) == (64 if design == "sobol" else 16)
    assert (tmp_path / "figures" / "tolerance-by-factor.png").exists() == (design == "sobol")
    if design == "sobol":
        assert "64 points, each with one level of every factor below" in text
        assert "| tolerance | 64 numbers from 0.0" in text
        assert "| traitors | 0 | 32 | 32 | 0 | " in text
        assert "Not available" not in text
        assert write_odd(result, tmp_path).read_text().count("64 numbers from 0.0") == 2
    else:
        assert "every combination of the levels below" in text


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_report_lists_a_few_paired_points_in_order(tmp_path: Path) -> None:
    factors = {"network": ["ring", "karate", "ring"], "traitors": [2, 0, 1], "max_steps": 1}
    result = sweep("averaging", factors, design="paired", record=())
    assert result.factors["traitors"] == (0, 1, 2)
    text = write_report(result, Study(name="mine", question="Who?", model="averaging"), tmp_path).read_text()
    assert "the levels below, matched in order" in text
    assert "| network | `ring`, `karate`, `ring` |\n| traitors | `2`, `0`, `1` |\n| max_steps | `1` |" in text


@pytest.mark.usefixtures("blank_figures")
def test_the_report_of_a_sample_draws_a_share_in_words_and_averages_no_counts(
    tmp_path: Path, monkeypatch
) -> None:
    pages = []
    save_figure = sections.save_figure

    def keep_page(page, *arguments):
        pages.append(page)
        return save_figure(page, *arguments)

    monkeypatch.setattr(sections, "save_figure", keep_page)
    factors = {"tactic": ["time-dependent", "micro"], "deadline": "5..60"}
    result = sweep("negotiation", factors, design="sobol", points=64, record=(), workers=1)
    study = Study(name="mine", question="Who?", model="negotiation", measures=("bargaining",))
    text = write_report(result, study, tmp_path).read_text()

    assert pd.read_csv(tmp_path / "tables" / "bargaining.csv")["deals"].max() > 1  # points occur twice
    header = next(line for line in text.splitlines() if line.startswith("| Factor | Levels | Points"))
    assert "| Agreed |" in header
    assert "deals" not in header.lower()
    (page,) = pages
    assert {ax.get_xlabel() for ax in page.axes} == {"First party's tactic", "Deadline (rounds)"}
    assert max(page.axes[0].lines[0].get_ydata()) == 1


def test_a_page_has_a_limited_number_of_panels() -> None:
    result = sweep("averaging", {"network": "ring", "network.n": "4..33", "max_steps": 1})
    shown, text = figures["disagreement"]._chosen(result)
    assert shown["network"].nunique() == 24
    assert "number of nodes = 28, 29, 30, 31, … (6 of 30 levels)" in text


def test_control_points_count_only_for_the_treatment() -> None:
    table = pd.DataFrame(
        {"conduct": ["lie", "honest"] * 2, "traitors": [1, 1, 2, 2], "runs": 1, "gain": [1.0, 5.0, 3.0, 5.0]}
    )
    found = summarise_by_factor(table, {"conduct": "honest"}).set_index(["factor", "levels"])["gain"]
    assert found["conduct"].to_dict() == {"lie": 2.0, "honest": 5.0}
    assert found["traitors"].to_dict() == {"1": 1.0, "2": 3.0}


def test_runs_without_a_value_are_counted_for_each_level() -> None:
    table = pd.DataFrame({"rule": ["a", "a", "b"], "runs": 10, "price": 5.0, "price_missing": [2, 9, 0]})
    assert summarise_by_factor(table)["price_missing"].tolist() == [11, 0]
