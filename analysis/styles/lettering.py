"""Lettering: the texts of a figure appear as they were written.

Names of columns, parties and levels are arbitrary text. matplotlib reads everything between two dollar signs as a
formula, and its font lacks many scripts. Every function that finishes a drawing therefore calls `keep_as_text`, before
anything measures the texts. accord's own labels have no formulas; they use letters such as β. With the
setting `text.usetex`, `keep_as_text` escapes the texts for LaTeX instead.
"""

import re
from collections.abc import Collection, Iterator

from matplotlib import rc_context
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.axis import Axis
from matplotlib.category import StrCategoryFormatter
from matplotlib.container import Container
from matplotlib.font_manager import FontProperties
from matplotlib.text import Text
from matplotlib.textpath import TextPath
from matplotlib.ticker import FixedFormatter, Formatter, FuncFormatter, PercentFormatter

from .fonts import font_for
from .usetex import escape_for_usetex, lacks_latex_letters

__all__ = ["formulas_in", "keep_as_text", "keep_in_legend", "text_width"]

_UNNAMED = re.compile(r"_(child|container)\d+|_nolegend_")  # the labels that matplotlib gives to marks
_MARKUP = re.compile(r"[$\\]")


def keep_as_text(drawn: Artist, but: Collection[str] = ()) -> None:
    """Show all texts of a drawing letter by letter, in fonts that have these letters.

    The texts in `but` stay formulas. `formulas_in` finds those that the user has put into a figure. With `text.usetex`,
    other texts also keep their markup, and a text with a letter that LaTeX lacks is drawn without LaTeX.
    """
    marked_up = {text for text in but if _MARKUP.search(text)}
    for owner, texts, artists in _walk_texts(drawn):
        names = [text for text in texts if text not in marked_up]
        uses_latex = any(artist.get_usetex() for artist in artists)
        if uses_latex and not any(map(lacks_latex_letters, names)):
            _escape_texts(owner, but)
            continue

        has_literal_dollar = any("$" in name for name in names)
        letters = "".join(texts)
        is_plain_ascii = letters.isascii() and letters.replace("\n", "").isprintable()
        for artist in artists:
            artist.set_usetex(False)
            if has_literal_dollar:
                artist.set_parse_math(False)
            if not is_plain_ascii:
                artist.set_fontproperties(font_for(letters, artist.get_fontproperties()))


def _escape_texts(owner: Text | Axis, formulas: Collection[str]) -> None:
    """Escape a text for LaTeX, or the names on an axis, which matplotlib formats anew for each drawing."""
    if isinstance(owner, Text):
        text = owner.get_text()
        owner.set_text(escape_for_usetex(text, is_markup=text in formulas))
    else:
        owner.set_major_formatter(_EscapingFormatter(owner.get_major_formatter(), formulas))


class _EscapingFormatter(Formatter):
    """The names that another formatter gives to ticks, escaped for LaTeX."""

    def __init__(self, formatter: Formatter, formulas: Collection[str]) -> None:
        self._formatter = formatter
        self._formulas = formulas

    def __call__(self, x: float, pos: int | None = None) -> str:
        name = str(self._formatter(x, pos))
        return escape_for_usetex(name, is_markup=name in self._formulas)


def keep_in_legend(ax: Axes) -> None:
    """Let the next legend show names that begin with an underscore, which matplotlib would leave out."""
    marks: list[Artist | Container] = [*ax.get_children(), *ax.containers]
    for mark in marks:
        name = str(mark.get_label())
        if name.startswith("_") and not _UNNAMED.fullmatch(name):
            mark.set_label(f"\N{ZERO WIDTH SPACE}{name}")


def formulas_in(drawn: Artist) -> set[str]:
    """Return the texts of a drawing that matplotlib may read as formulas, or passes to LaTeX."""
    formulas: set[str] = set()
    for _, texts, artists in _walk_texts(drawn):
        # The artists of a group have the same settings.
        for text, artist in zip(texts, artists, strict=False):
            if artist.get_usetex() or ("$" in text and artist.get_parse_math()):
                formulas.add(text)
    return formulas


def text_width(text: str, size: float) -> float:
    """Return the width of a text in points, as `keep_as_text` shows it. `size` is that of the font."""
    with rc_context({"text.parse_math": False}):
        outline = TextPath((0, 0), text, size=size, prop=font_for(text, FontProperties()))
        return float(outline.get_extents().width)


def _walk_texts(artist: Artist) -> Iterator[tuple[Text | Axis, list[str], list[Text]]]:
    """Yield groups of texts, each with the artist that owns them and the artists that show them.

    Most groups have one text and one artist. The names on an axis form one group, because a name can move from one tick
    to another. The ticks of an axis with plain numbers are left out, because matplotlib writes powers of ten as
    formulas.
    """
    if isinstance(artist, Text):
        yield artist, [artist.get_text()], [artist]
    elif isinstance(artist, Axis):
        yield from _walk_texts(artist.label)
        formatter = artist.get_major_formatter()
        if isinstance(formatter, FixedFormatter | FuncFormatter | PercentFormatter | StrCategoryFormatter):
            labels = [label for tick in artist.get_major_ticks() for label in (tick.label1, tick.label2)]
            names = formatter.format_ticks(list(artist.get_majorticklocs()))
            yield artist, list(map(str, names)), labels
    else:
        for child in artist.get_children():
            yield from _walk_texts(child)
