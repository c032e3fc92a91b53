"""The style of figures: widths for the columns of a journal, and colours that colour-blind people can distinguish.

This module changes neither matplotlib's global settings nor its backend. Figures are drawn inside `style()`, which
applies the settings only temporarily, and only those that the user has not set. The colours are those of Okabe
and Ito. The colour maps are viridis and cividis. In both, the order of the values is also visible when a page is
printed in grey.
"""

import os
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import partial
from io import BytesIO
from pathlib import Path
from traceback import walk_stack
from typing import Any, cast

import matplotlib as mpl
import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.backend_bases import RendererBase
from matplotlib.collections import Collection as Shapes
from matplotlib.colors import to_hex, to_rgb, to_rgba_array
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.patches import Patch
from matplotlib.text import Text
from matplotlib.typing import ColorType
lazy from matplotlib.backends.backend_pdf import PdfPages

from ...core.files_in_use import retry_while_in_use
from .fonts import has_only_true_type_fonts
from .shared_axes import hold_ranges

__all__ = [
    "BLACK",
    "BLUE",
    "COLUMN",
    "GREEN",
    "GREY",
    "GROUND",
    "ORANGE",
    "PAGE",
    "PURPLE",
    "SMALL",
    "VALUES",
    "VERMILION",
    "Page",
    "axes",
    "colour_map",
    "colour_of",
    "font_size",
    "ink",
    "marker_of",
    "palette",
    "recolour",
    "save",
    "style",
    "use_print_settings",
]

COLUMN = 3.5
"""Width of a journal's column, in inches (89 mm)."""
PAGE = 7.2
"""Width of two columns, in inches (183 mm)."""

BLACK, GREY = "#000000", "#8c8c8c"
BLUE, VERMILION, GREEN, ORANGE, PURPLE = "#0072B2", "#D55E00", "#009E73", "#E69F00", "#CC79A7"
# the colours and the matplotlib markers for the levels (values) of a factor (a parameter that varies between runs)
_LEVEL_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE, BLACK, GREY)
_LEVEL_MARKERS = ("o", "s", "D", "^", "v", "P", "X")
GROUND = "#d9d9d9"
"""Colour of the agents that others stand on, such as grass."""
VALUES = "viridis"
"""Colour map of opinions."""

SMALL = 7
"""The smallest font size in points. It stays above 6 if a figure of two columns shrinks to a width of 6.5 inches."""
_FONT_SIZE = 8.0
_SIZES = {
    "axes.titlesize": 8,
    "axes.labelsize": 8,
    "xtick.labelsize": 7,
    "ytick.labelsize": 7,
    "legend.fontsize": 7,
}
"""Sizes of texts in points. They grow with the user's font size."""
_SETTINGS: dict[str, Any] = {
    "font.family": "sans-serif",
    "font.sans-serif": ["DejaVu Sans"],  # part of matplotlib, so figures are the same on all machines
    "font.size": _FONT_SIZE,
    "legend.frameon": False,
    "legend.handlelength": 2.6,
    "axes.spines.top": False,
    "axes.spines.right": False,
    "axes.linewidth": 0.6,
    "axes.axisbelow": True,
    "xtick.major.width": 0.6,
    "ytick.major.width": 0.6,
    "xtick.minor.width": 0.4,
    "ytick.minor.width": 0.4,
    "lines.linewidth": 1.2,
    "grid.linewidth": 0.4,
    "grid.color": "#dddddd",
    "figure.dpi": 100,
}
# matplotlib reads these when it saves a figure. Publishers ask for 300 dots per inch, and for TrueType fonts (42).
_PRINT_RESOLUTION: dict[str, Any] = {"savefig.dpi": 300}
_TRUE_TYPE_EMBEDDING: dict[str, Any] = {"pdf.fonttype": 42, "ps.fonttype": 42}
# for each class of artists, the properties that hold colours
_COLOUR_PROPERTIES = {
    Line2D: ("color", "markerfacecolor", "markeredgecolor"),
    Shapes: ("facecolor", "edgecolor"),
    Patch: ("facecolor", "edgecolor"),
    Text: ("color",),
}


class Page(Figure):
    """A figure that notebooks display once, whether or not pyplot knows it.

    With `is_drawing`, notebooks display vector graphics, which suit charts with many lines and texts.
    """

    is_drawing = False
    _was_displayed = False

    def savefig(self, *args: Any, **options: Any) -> None:
        """Save the figure with fonts and a resolution that publishers accept."""
        _save_for_print(self, super().savefig, False, *args, **options)

    def _ipython_display_(self) -> None:
        """Display nothing at the end of a cell that has displayed the figure already, for example as its value."""
        # After each cell, this function of IPython's inline backend displays all figures of pyplot.
        is_end_of_cell = any(frame.f_code.co_name == "flush_figures" for frame, _ in walk_stack(None))
        is_repeated = is_end_of_cell and self._was_displayed
        self._was_displayed = not is_end_of_cell
        if not is_repeated:
            raise NotImplementedError  # IPython then displays the figure in its usual formats

    def draw(self, renderer: RendererBase) -> None:
        """Arrange and draw the figure. The ranges of its panels are brought up to date only once."""
        with hold_ranges(self.axes):
            super().draw(renderer)

    def _repr_png_(self) -> bytes | None:
        return None if self.is_drawing else self._render_image("png")

    def _repr_svg_(self) -> str | None:
        return self._render_image("svg").decode() if self.is_drawing else None

    def _render_image(self, file_format: str) -> bytes:
        content = BytesIO()
        with style():
            self.savefig(content, format=file_format, dpi=2 * self.dpi, bbox_inches="tight")
        return content.getvalue()


def use_print_settings(figure: Figure) -> None:
    """Let a figure of the user save its files with the fonts of a `Page`. It keeps its resolution."""
    if "savefig" not in vars(figure):
        figure.savefig = partial(_save_for_print, figure, figure.savefig, True)  # type: ignore[method-assign]


def _save_for_print(
    figure: Figure, savefig: Callable[..., None], keeps_resolution: bool, /, fname: Any, **options: Any
) -> None:
    """Call a figure's `savefig` with the settings for print, except where the user has chosen otherwise."""
    settings = dict(_PRINT_RESOLUTION)
    # matplotlib embeds all fonts of a file in the same way, and would declare PostScript outlines as TrueType
    if has_only_true_type_fonts(figure):
        settings |= _TRUE_TYPE_EMBEDDING
    applied = {name: value for name, value in settings.items() if not _is_set_by_user(name)}
    if keeps_resolution or _is_set_by_user("figure.dpi"):
        applied.pop("savefig.dpi", None)  # by default, a file has the resolution of its figure
    # `PdfPages` embeds the fonts when it closes, and their type must match that of the pages
    if isinstance(fname, PdfPages):
        applied.pop("pdf.fonttype", None)
    with mpl.rc_context(cast(Any, applied)):
        savefig(fname, **options)


@contextmanager
def style() -> Iterator[None]:
    """Apply the style to everything drawn inside the block, and restore the old settings after it.

    Settings that the user has made in matplotlib or seaborn stay as they are.
    """
    settings = _SETTINGS | _PRINT_RESOLUTION | {name: font_size(points) for name, points in _SIZES.items()}
    applied = {name: value for name, value in settings.items() if not _is_set_by_user(name)}
    with mpl.rc_context(cast(Any, applied)):
        yield
        is_interactive = mpl.is_interactive()
    # A notebook turns the interactive mode on when pyplot makes its first figure, which can be inside the block.
    # `rc_context` has just undone this, and later figures would not appear.
    mpl.interactive(is_interactive)


def _is_set_by_user(name: Any) -> bool:
    """Return whether the user has made a setting of matplotlib."""
    value = mpl.rcParams[name]
    default = mpl.rcParamsDefault[name]
    if isinstance(default, float):
        # Floats are compared by identity, because a user can set the default value on purpose: papers often need a
        # font size of 10 points. A number that the user gave is equal to the default then, but it is another object.
        return value is not default
    return bool(value != default)


def font_size(points: float) -> float:
    """Return the size for a text that has this size in accord's style. It grows with the user's font size."""
    if _is_set_by_user("font.size"):
        return points * float(mpl.rcParams["font.size"]) / _FONT_SIZE
    return points


def colour_map(default: str = VALUES) -> Any:
    """Return the colour map that the user has set, or else the default."""
    return mpl.rcParams["image.cmap"] if _is_set_by_user("image.cmap") else default


def palette() -> list[Any]:
    """Return the colours for the levels of a factor: those that the user has set, or else accord's."""
    user_colours = None
    if _is_set_by_user("axes.prop_cycle"):
        user_colours = mpl.rcParams["axes.prop_cycle"].by_key().get("color")
    return list(user_colours or _LEVEL_COLOURS)


def recolour(drawn: Artist, but: Collection[Artist] = ()) -> None:
    """Replace accord's five colours in a finished drawing by the first colours of the user's palette, if there is one.

    Black and grey stay, because they mark theory and background. The artists in `but` also stay as they are.
    """
    pairs = zip((BLUE, VERMILION, GREEN, ORANGE, PURPLE), palette(), strict=False)
    new_rgb_by_hex = {old.lower(): to_rgb(new) for old, new in pairs if old != new}
    if not new_rgb_by_hex:
        return

    for artist in set(drawn.findobj()).difference(but):
        _replace_colours(artist, new_rgb_by_hex)


def _replace_colours(artist: Artist, new_rgb_by_hex: dict[str, tuple[float, float, float]]) -> None:
    """Replace those colours of an artist whose hexadecimal codes are given. Their opacity stays the same."""
    properties = next((names for kind, names in _COLOUR_PROPERTIES.items() if isinstance(artist, kind)), ())

    # Read all colours first, because one can follow another, as a marker follows its line.
    colours_by_property = {}
    for name in properties:
        get_colours = getattr(artist, f"get_{name}")
        colours_by_property[name] = to_rgba_array(get_colours()).copy()

    for name, old_colours in colours_by_property.items():
        new_colours = []
        for red, green, blue, opacity in old_colours:
            old_rgb = (red, green, blue)
            new_rgb = new_rgb_by_hex.get(to_hex(old_rgb), old_rgb)
            new_colours.append((*new_rgb, opacity))
        if not np.array_equal(np.reshape(new_colours, old_colours.shape), old_colours):
            # a collection has a colour for each of its shapes, and other artists have only one
            artist.set(**{name: new_colours if isinstance(artist, Shapes) else new_colours[0]})


def axes(width: float = COLUMN, aspect: float = 0.75) -> Axes:
    """Return the Axes of a new figure with one panel, outside pyplot."""
    with style():
        return Page(figsize=(width, width * aspect), layout="constrained").subplots()


def colour_of(place: int) -> str:
    """Return the colour of the level at a place. Colours repeat after seven levels."""
    return _LEVEL_COLOURS[place % len(_LEVEL_COLOURS)]


def marker_of(place: int) -> str:
    """Return the marker of the level at a place. Markers repeat after seven levels."""
    return _LEVEL_MARKERS[place % len(_LEVEL_MARKERS)]


def ink(background: ColorType) -> str:
    """Return the colour for text on a background: black or white, whichever has the greater contrast.

    The contrast is at least 4.5:1 on every background. The Web Content Accessibility Guidelines (WCAG 2.2) require this
    ratio, and define it.

    >>> ink("yellow"), ink("navy"), ink("#808080")
    ('#000000', '#ffffff', '#000000')
    """
    # WCAG defines these constants: they convert sRGB to linear intensities, and those to a relative luminance.
    rgb = np.array(to_rgb(background))
    linear = np.where(rgb <= 0.04045, rgb / 12.92, ((rgb + 0.055) / 1.055) ** 2.4)
    luminance = float(linear @ (0.2126, 0.7152, 0.0722))
    contrast_with_black = (luminance + 0.05) / 0.05
    contrast_with_white = 1.05 / (luminance + 0.05)
    return BLACK if contrast_with_black > contrast_with_white else "#ffffff"


def save(drawn: Figure | Axes, path: str | os.PathLike[str]) -> tuple[Path, Path]:
    """Write a figure as PNG (300 dots per inch) and PDF. Equal figures give identical files.

    `drawn` is a figure, or any of its Axes. A suffix .png or .pdf of `path` is ignored, and missing folders are
    created. The result has the paths of the PNG and the PDF file.
    """
    figure = drawn.get_figure(root=True) if isinstance(drawn, Axes) else drawn
    assert figure is not None, "an Axes that was removed from its figure cannot be saved"

    stem = Path(path)
    stem = stem.with_suffix("") if stem.suffix in (".png", ".pdf") else stem
    stem.parent.mkdir(parents=True, exist_ok=True)
    png, pdf = stem.with_name(f"{stem.name}.png"), stem.with_name(f"{stem.name}.pdf")

    savefig = partial(_save_for_print, figure, figure.savefig, False)
    engine = figure.get_layout_engine()
    screen_dpi = figure.dpi
    with style(), hold_ranges(figure.axes):
        # place the panels once for both files, because `savefig` would draw the whole figure to place them
        if engine is not None and figure.axes:
            file_dpi = mpl.rcParams["savefig.dpi"]
            figure.set_dpi(screen_dpi if file_dpi == "figure" else file_dpi)
            engine.execute(figure)
            figure.set_dpi(screen_dpi)
        figure.set_layout_engine(None)
        # Without dates and versions in their metadata, equal figures give identical files.
        retry_while_in_use(savefig, png, metadata={"Software": None})
        retry_while_in_use(savefig, pdf, metadata={"CreationDate": None, "Producer": None, "Creator": None})
        figure.set_layout_engine(engine)
    return png, pdf
