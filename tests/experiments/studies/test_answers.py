"""Contract of all answers: each number is a cell of `summary()` or of a measure's table, or a count of such cells.

This file is next to the tests of the studies, because they share the runs of the small versions. For the same
reason, it also compiles their LaTeX tables.
"""

import re
from functools import cache
from string import Formatter

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures import measures
from accord.analysis.reports.findings import compute_findings
from accord.analysis.reports.overview import build_overview
from accord.analysis.reports.report import _write_factor_table
from accord.analysis.reports.sections import compute_sections
from accord.analysis.reports.study_answer import fill_in_answer
from accord.analysis.runs.headlines import find_headlines
from accord.experiments.expected_cautions import list_unexpected_cautions
from accord.experiments.studies import studies
from accord.experiments.studies._run_counts import RUN_COUNTS

from ...pdflatex import compile_tables, needs_pdflatex

_NUMBER = re.compile(r"(?<![\w.])[-+]?\d[\d,]*(?:\.\d+)?(?:e[-+]\d+)?")
_COUNT = re.compile(r"\bin (\d+)|(\d+) significant|\[(\d+) runs?\]")

# this small version takes long, so only the settings that its answer names are run
_NAMED = {
    "settlement": "traitors in [0, 4] and rule == 'w-msr(f=21)' and quorum and proofs",
}
_SWEEPS = {
    "a control": (
        "market",
        {"conduct": ["breach", "silent"], "traitors": [1, 3], "periods": 1, "shouts": 60},
        {"control": {"conduct": "honest"}},
        {"conduct": "honest"},
    ),
    "an uneven grid with undecided runs": (
        "averaging",
        {"rule": ["linear", "w-msr"], "traitors": [0, 1, 2], "max_steps": [8, 60]},
        {"where": "traitors < 2 or rule == 'w-msr'"},
        {"rule": "linear"},
    ),
    "negotiations without deals": (
        "negotiation",
        {"deadline": [2, 5, 20], "tactic": ["micro", "random", "stubborn"]},
        {},
        {"deadline": 2},
    ),
}


@cache
def _run_named_settings(name: str):
    study = studies[name]
    where = " and ".join(f"({condition})" for condition in (study.where, _NAMED[name]) if condition)
    return study.at_small_size().but(where=where).run()


def _numbers(tables) -> np.ndarray:
    values = pd.concat([pd.to_numeric(pd.Series(table.to_numpy().ravel()), "coerce") for table in tables])
    return values.dropna().to_numpy(dtype=float)


def _strangers(text: str, known: np.ndarray) -> list[str]:
    """Return the numbers in a text that are no rounded form of a known number, or of its percentage."""
    known, found = np.concatenate([known, 100 * known]), []
    for written in _NUMBER.findall(text):
        digits, _, exponent = written.replace(",", "").partition("e")
        unit = 10.0 ** (int(exponent or 0) - len(digits.partition(".")[2]))
        if not (np.abs(known - float(written.replace(",", ""))) <= unit * 0.5001).any():
            found.append(written)
    return found


def test_a_pooled_mean_is_noticed() -> None:
    assert _strangers("from 0.33 to 100 %, and 0.665 on average", np.array([0.3301, 1])) == ["0.665"]


_LONG_STUDIES = (
    "byzantine-threshold",
    "collusion",
    "nemesis",
    "read-quorums",
    "reputation",
    "settlement",
    "stable-wages",
    "truncation",
)


@pytest.mark.heavy_except("alternatives", "deterrence", "market-liars", "selfish-mining")
@pytest.mark.parametrize(
    "name",
    [pytest.param(name, marks=pytest.mark.heavy) if name in _LONG_STUDIES else name for name in studies],
)
def test_the_first_screen_of_a_study_has_an_answer_of_cells_and_no_caution(name: str, small) -> None:
    study, answer = studies[name], studies[name].answer
    if name in _NAMED:
        result = _run_named_settings(name)
    else:
        result = small(name)
        _, announced_runs = RUN_COUNTS[name]
        assert len(result.runs) == announced_runs
    # a first screen also cautions if the answer or a measure's check fails, which is tested below
    assert list_unexpected_cautions(result) == []

    tables = {measure: measures[measure].of(result) for measure in study.measures}
    text = fill_in_answer(answer, result, tables)
    counted = [key for key, cell in answer.cells.items() if cell.of_rows == "count"]
    counts = [int(fill_in_answer(answer.but(text=f"{{{key}}}"), result, tables)) for key in counted]
    summarised = [cell.column for cell in answer.cells.values() if cell.table == "summary" or not tables]
    summaries = [result.summary(summarised)] if summarised else []
    cells = _numbers([*tables.values(), *summaries])
    # the author may write out only levels, and the limits of conditions
    conditions = (
        f"{study.factors} {answer.holds} {[(cell.row, cell.where) for cell in answer.cells.values()]}"
    )
    levels = [float(written.replace(",", "")) for written in _NUMBER.findall(conditions.replace(", ", " "))]
    written_out = " ".join(words for words, *_ in Formatter().parse(answer.text))
    assert not _strangers(written_out, np.array(levels))
    assert not _strangers(text, np.concatenate([cells, counts, levels]))
    for measure, table in tables.items():
        assert measures[measure].check is None or not measures[measure].check(table).any()
        assert measures[measure].answer(table).startswith(f"{measures[measure].title}\n")


@pytest.mark.heavy
@needs_pdflatex
@pytest.mark.usefixtures("blank_figures")
def test_the_tables_of_all_studies_fit_the_page(small, tmp_path) -> None:
    for name in studies:
        result = _run_named_settings(name) if name in _NAMED else small(name)
        study = studies[name].but(figures=())
        if study.measures:
            assert compute_sections(result, study, tmp_path / name, workers=1).list_failures() == []
        else:
            compute_findings(result, study, tmp_path / name, workers=1, columns=(), against=None)
        _write_factor_table(result, tmp_path / name)

    files = sorted(tmp_path.glob("*/tables/*.tex"))
    tables = {file.relative_to(tmp_path).as_posix(): file.read_text(encoding="utf-8") for file in files}
    assert len(tables) >= 2 * len(studies)
    assert compile_tables(tables, tmp_path) == {}


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
@pytest.mark.parametrize("case", _SWEEPS)
def test_the_answer_of_a_sweep_has_only_cells(case: str, tmp_path) -> None:
    model, factors, design, baseline = _SWEEPS[case]
    result = sweep(model, factors, replicates=4, record=(), **design)
    first = build_overview(result, tmp_path).first_screen
    names = find_headlines(result).names
    texts = [*first.answer, first.table.to_string(header=False, index=False)]
    assert len(first.answer) == len(names)
    for name, text in zip([*names, names], texts, strict=True):
        means = result.summary(name)
        text = re.sub(r"`.*?`", "", text)
        counts = [int("".join(groups)) for groups in _COUNT.findall(text)]
        assert all(count <= max(len(means), result.replicates) for count in counts)
        assert not _strangers(_COUNT.sub("", text), _numbers([means, result.summary(name, against=baseline)]))
