"""Files that can be printed, and no trace left in matplotlib."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import matplotlib as mpl
import numpy as np
from accord.analysis.styles.style import BLUE, VALUES, VERMILION, axes, ink, recolour, save, style
from matplotlib.colors import to_hex
from matplotlib.figure import Figure


def test_saves_both_files_equal_to_the_last_byte(tmp_path: Path) -> None:
    written = []
    for name in ("one", "two"):
        with style():
            figure = Figure(figsize=(2, 1.5))
            figure.add_subplot().plot([1, 2], [3, 4], label="a line")
        written.append(save(figure, tmp_path / "new" / name / "figure"))
    assert [path.name for path in written[0]] == ["figure.png", "figure.pdf"]
    assert all(one.read_bytes() == two.read_bytes() for one, two in zip(*written, strict=True))
    assert b"CreationDate" not in written[0][1].read_bytes()


def test_takes_axes_and_an_ending(tmp_path: Path) -> None:
    figure = Figure(figsize=(1, 1))
    png, pdf = save(figure.add_subplot(), tmp_path / "v1.2.png")
    assert (png.name, pdf.name) == ("v1.2.png", "v1.2.pdf")
    assert png.exists()
    assert pdf.exists()


def test_leaves_the_users_settings_alone() -> None:
    before, backend = dict(mpl.rcParams), mpl.get_backend()
    with style():
        assert mpl.rcParams["font.size"] == 8
    from matplotlib import pyplot as plt

    plt.close(axes().figure)
    assert dict(mpl.rcParams) == before
    assert mpl.get_backend() == backend


def test_ink_is_readable_on_every_colour(contrast: Callable[[Any, Any], float]) -> None:
    colours = [*mpl.colormaps[VALUES](np.linspace(0, 1, 256)), *mpl.colormaps["gray"](np.linspace(0, 1, 256))]
    assert min(contrast(ink(colour), colour) for colour in colours) >= 4.5


def test_the_style_keeps_the_interactive_mode_that_a_notebook_turns_on() -> None:
    with mpl.rc_context({"interactive": False}):
        with style():
            mpl.interactive(True)
        assert mpl.is_interactive()


def test_the_settings_of_the_user_win() -> None:
    own = {"font.family": "serif", "font.size": 10, "ytick.labelsize": 5}
    with mpl.rc_context(own), style(), style():  # 10 is also the default of matplotlib
        assert (mpl.rcParams["font.family"], mpl.rcParams["font.size"]) == (["serif"], 10)
        assert [mpl.rcParams[f"{each}.labelsize"] for each in ("axes", "xtick", "ytick")] == [10, 8.75, 5]
    with style():
        assert (mpl.rcParams["font.size"], mpl.rcParams["xtick.labelsize"]) == (8, 7)


def test_the_palette_of_the_user_replaces_each_colour_once() -> None:
    ax = Figure().add_subplot()
    (earlier,) = ax.plot([], color=BLUE)
    (line,) = ax.plot([], "o", color=BLUE)
    band = ax.fill_between([0, 1], 0, 1, color=VERMILION, alpha=0.5)
    with mpl.rc_context({"axes.prop_cycle": mpl.cycler(color=[VERMILION, "red"])}):
        recolour(ax, but=[earlier])
    assert earlier.get_color() == BLUE
    assert {to_hex(line.get_color()), to_hex(line.get_markerfacecolor())} == {VERMILION.lower()}
    assert np.asarray(band.get_facecolor()).tolist() == [[1, 0, 0, 0.5]]
