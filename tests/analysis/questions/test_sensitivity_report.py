"""The results of a sensitivity analysis: the answer in words, the figure and the report."""

from dataclasses import replace
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.indices import Index, Noise
from accord.analysis.questions.sensitivity_report import Sensitivity
from matplotlib import pyplot as plt


@pytest.mark.parametrize(
    ("total", "error", "answer"),
    [
        ((0.1, 0.9, 0), 0.01, "`x2` matters most for `y` (ST = 0.9). The effect of `x3` is unclear."),
        ((0.5, 0.6, 0.2), 0.05, "`x2` and `x1` matter most for `y` (ST = 0.6 to 0.5)."),
        ((0.1, 0.1, 0), 0.3, "No parameter has a significant effect on `y`."),
    ],
)
def test_the_answer_respects_the_intervals(
    analysed: Sensitivity, total: tuple[float, ...], error: float, answer: str
) -> None:
    index = Index(np.array(total), np.full(3, error))
    assert replace(analysed, indices={"S1": index, "ST": index}).answer.startswith(answer)


def test_a_long_list_of_parameters_is_counted(analysed: Sensitivity) -> None:
    ranges = {f"x{place}": analysed.ranges["x1"] for place in range(20)}
    index = Index(np.repeat([0.1, 0], 10), np.full(20, 0.01))
    text = replace(analysed, ranges=ranges, indices={"S1": index, "ST": index}).answer
    assert text.count("and 7 others") == 2


def test_noise_is_a_note(analysed: Sensitivity, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "one run" in analysed.noise_in_words
    monkeypatch.setattr(type(analysed.result), "replicates", 5)
    (note,) = replace(analysed, noise=Noise(0.3, 0.1)).report.first_screen.notes
    assert all(part in note for part in ("30 %", "10 %", "more replicates"))
    assert "more replicates" not in replace(analysed, noise=Noise(0.1, 0.02)).noise_in_words


def test_the_figure_shows_each_index_with_its_interval(analysed: Sensitivity) -> None:
    ax = analysed.plot()
    assert [each.get_text() for each in ax.get_yticklabels()] == analysed.table["parameter"].tolist()
    for drawn, index in zip(ax.containers, ("ST", "S1"), strict=True):
        marks, _, (bars,) = drawn
        assert marks.get_xdata().tolist() == analysed.table[index].tolist()
        ends = [(low, high) for (low, _), (high, _) in bars.get_segments()]
        table = analysed.table
        lows = table[f"{index}_low"].clip(lower=table[index].clip(upper=0))  # at 0, or at a negative estimate
        assert np.allclose(ends, np.column_stack([lows, table[f"{index}_high"]]))
    assert ax.get_xlabel() == 'Share of the variance of\n"y"'
    plt.close(ax.figure)


def test_the_report_has_the_answer_and_all_settings(analysed: Sensitivity) -> None:
    text = analysed.report.read_text()
    for part in (
        analysed.answer,
        analysed.noise_in_words,
        "64 samples",
        "`sobol`",
        "doi:10.1016/j.cpc.2009.09.018",
    ):
        assert part in text
    folder = analysed.report.parent
    assert "data:image/png;base64,iVBOR" in (folder / "sensitivity-y.html").read_text("utf-8")
    for link in ("figures/sensitivity-y.png", "figures/sensitivity-y.pdf", "tables/sensitivity-y.tex"):
        assert link in text
        assert (folder / link).exists()
    pd.testing.assert_frame_equal(pd.read_csv(folder / "tables/sensitivity-y.csv"), analysed.table)


def test_a_response_with_any_name_has_a_report(analysed: Sensitivity) -> None:
    assert (
        replace(analysed, response="../share of x").report
        == analysed.result.folder / "sensitivity-..-share-of-x.md"
    )


def test_no_response_replaces_the_report_of_another(analysed: Sensitivity) -> None:
    names = [replace(analysed, response=each).report.name for each in ("y", "Y", "价格")]
    assert names == ["sensitivity-y.md", "sensitivity-Y-2.md", "sensitivity-价格.md"]


def test_the_text_has_an_interval_after_each_index(analysed: Sensitivity) -> None:
    first: Any = analysed.table.iloc[0]
    header, line, *_ = str(analysed).splitlines()
    assert header.split() == ["Parameter", "ST", "S1"]
    assert line.split()[:2] == [first["parameter"], f"{first['ST']:.4g}"]
    assert f"({first['ST_low']:.4g} to {first['ST_high']:.4g})" in line
