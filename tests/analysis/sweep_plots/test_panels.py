"""The grid of a sweep has an exact width, and the user's fonts and colours."""

from pathlib import Path

import accord
import matplotlib as mpl
import pytest
import seaborn as sns
from matplotlib.image import imread


@pytest.fixture(scope="module")
def result() -> accord.Result:
    factors = {"deadline": [3, 6], "tactic": ["micro", "time-dependent"]}
    return accord.sweep("negotiation", factors, replicates=2)


@pytest.mark.parametrize("cropped", ["standard", "tight"])
def test_the_saved_file_has_the_width(result: accord.Result, tmp_path: Path, cropped: str) -> None:
    with mpl.rc_context({"savefig.bbox": cropped}):
        result.plot(width=3.4).savefig(tmp_path / "a.png", dpi=100)
    assert imread(tmp_path / "a.png").shape[1] == 340


def test_the_theme_of_seaborn_wins(result: accord.Result) -> None:
    with mpl.rc_context():
        sns.set_theme(font="serif", palette=["red", "lime"], font_scale=1.5)
        grid = result.plot()
    assert (grid.ax.xaxis.label.get_fontfamily(), grid.ax.xaxis.label.get_fontsize()) == (["serif"], 18)
    assert [mpl.colors.to_hex(each.get_color()) for each in grid.legend.legend_handles] == [
        "#ff0000",
        "#00ff00",
    ]


def test_options_and_methods_of_seaborn_arrange_the_grid(result: accord.Result) -> None:
    colours = {"micro": "red", "time-dependent": "blue"}
    grid = result.plot(hue_order=["time-dependent", "micro"], palette=colours, height=2, aspect=2)
    assert [each.get_color() for each in grid.legend.legend_handles] == ["blue", "red"]
    assert grid.figure.get_figwidth() == 4
    assert grid.refline(y=0.5).set(ylim=(0, 2)).ax.get_ylim() == (0, 2)


def test_levels_that_are_no_finite_numbers_are_names() -> None:
    result = accord.sweep("averaging", {"network": "petersen", "max_steps": [None, 3]})
    ax = result.plot("steps").ax
    assert [each.get_text() for each in ax.get_xticklabels()] == ["3", "Default"]
    assert ax.lines[0].get_ydata().tolist() == result.runs["steps"].tolist()[::-1]
