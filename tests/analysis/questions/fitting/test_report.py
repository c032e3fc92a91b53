"""The report of a fit."""

import re
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest
from accord.analysis.questions.fitting.fit import Fit, fit
from accord.analysis.questions.fitting.observed import read_observed
from accord.analysis.questions.fitting.report import write_fit
from accord.core.errors import InputError
from accord.experiments import Result
from accord.models import Exchange


@pytest.fixture(scope="module")
def compared(tmp_path_factory: pytest.TempPathFactory) -> Fit:
    """Return a fit whose first setting gives far too much inequality, and whose competing setting fits."""
    fixed = {"network": "complete(n=30)", "endowment": "equal(amount=1)", "max_steps": 10}
    return fit(
        "exchange",
        {**fixed, "exchange": "savings(propensity=0)"},
        pd.DataFrame({"gini": [0.2, 0.22, 0.18]}),
        against=[{"exchange": "savings", "exchange.propensity": "0.3..0.9"}],
        runs=100,
        out=tmp_path_factory.mktemp("fit"),
    )


@pytest.mark.usefixtures("blank_figures")
def test_the_report_has_each_setting_and_a_run_of_the_most_probable_one(compared: Fit) -> None:
    report, run = write_fit(compared)
    text, folder = report.read_text(), report.parent
    first = report.first_screen
    assert first.answer == [f"{compared.comparison} {compared.rivals[0].conclusion}"]
    assert first.table.equals(compared.settings)
    assert first.figure is not None
    assert first.figure.png.name == "posterior-2.png"
    assert all(f"**Caution:** {each}" in text for each in compared.warnings)
    assert text.count("## The setting") == 2
    links = {folder / each for each in re.findall(r"\]\((.*?)\)", text)}
    assert links == {*folder.glob("tables/*"), *folder.glob("figures/*")}
    assert {each.stem for each in folder.glob("figures/*")} == {"check", "check-2", "posterior-2"}
    assert read_observed(folder / "tables" / "observed.csv", Exchange).checksum == compared.observed.checksum
    sweep, number = run.rsplit(" ", 1)
    assert Result.open(sweep).runs["exchange.propensity"][int(number)] == pytest.approx(0.7, abs=0.1)
    assert f"accord replay {Path(sweep).relative_to(folder.parent)} {number}" in text
    assert str(folder) not in text.partition("## How to reproduce")[0]


@pytest.mark.usefixtures("blank_figures")
def test_a_misfit_shows_the_data_first_and_keeps_its_diagnosis(compared: Fit, tmp_path: Path) -> None:
    alone = replace(compared, settings=compared.settings[:1], rivals=(), folder=tmp_path)
    warnings = ("Too few groups. There are 3. Add some.",)
    first = write_fit(replace(alone, warnings=warnings))[0].first_screen
    assert first.answer == ["The model does not reproduce the data."]
    assert first.table["observed"].tolist() == pytest.approx([0.2])
    assert first.cautions == ["Too few groups. There are 3. Add some."]


def test_a_report_needs_a_folder(compared: Fit) -> None:
    with pytest.raises(InputError, match="`out`"):
        write_fit(replace(compared, folder=None))
