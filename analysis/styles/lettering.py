"""Lettering: the texts of a figure appear as they were written.

Names of columns, parties and levels are arbitrary text. matplotlib reads everything between two dollar signs as a
formula, and its font lacks many scripts. Every function that finishes a drawing therefore calls `keep_as_text`, before
anything measures the texts. accord's own labels have no formulas; they use letters such as β.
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
from matplotlib.ticker import FixedFormatter, FuncFormatter

from .fonts import font_for

__all__ = ["formulas_in", "keep_as_text", "keep_in_legend", "text_width"]

_UNNAMED = re.compile(r"_(child|container)\d+|_nolegend_")  # the labels that matplotlib gives to marks
# With the setting text.usetex, LaTeX drops the rest of a text after %, and fails at the others, such as β.
_UNFIT_FOR_LATEX = re.compile(r"(?<!\\)[%&#]|[^\x00-\u017f]")


def keep_as_text(drawn: Artist, but: Collection[str] = ()) -> None:
    """Show all texts of a drawing letter by letter, in fonts that have these letters.

    The texts in `but` stay formulas. `formulas_in` finds those that the user has put into a figure.
    """
    for texts, artists in _walk_texts(drawn):
        has_literal_dollar = any("$" in text and text not in but for text in texts)
        is_unfit_for_latex = any(_UNFIT_FOR_LATEX.search(text) and text not in but for text in texts)
        letters = "".join(texts)
        is_plain_ascii = letters.isascii() and letters.replace("\n", "").isprintable()
        for artist in artists:
            if has_literal_dollar:
                artist.set_parse_math(False)
            if has_literal_dollar or is_unfit_for_latex:
                artist.set_usetex(False)
            if not is_plain_ascii:
                artist.set_fontproperties(font_for(letters, artist.get_fontproperties()))


def keep_in_legend(ax: Axes) -> None:
    """Let the next legend show names that begin with an underscore, which matplotlib would leave out."""
    marks: list[Artist | Container] = [*ax.get_children(), *ax.containers]
    for mark in marks:
        name = str(mark.get_label())
        if name.startswith("_") and not _UNNAMED.fullmatch(name):
            mark.set_label(f"\N{ZERO WIDTH SPACE}{name}")


def formulas_in(drawn: Artist) -> set[str]:
    """Return the texts of a drawing that matplotlib may read as formulas."""
    formulas: set[str] = set()
    for texts, artists in _walk_texts(drawn):
        for text in texts:
            if "$" in text and artists[0].get_parse_math():  # the first artist stands for its group
                formulas.add(text)
    return formulas


def text_width(text: str, size: float) -> float:
    """Return the width of a text in points, as `keep_as_text` shows it. `size` is that of the font."""
    with rc_context({"text.parse_math": False}):
        outline = TextPath((0, 0), text, size=size, prop=font_for(text, FontProperties()))
        return float(outline.get_extents().width)


def _walk_texts(artist: Artist) -> Iterator[tuple[list[str], list[Text]]]:
    """Yield groups of texts, each with the artists that show them.

    Most groups have one text and one artist. The names on an axis form one group, because a name can move from one tick
    to another. The ticks of an axis with numbers are left out, because matplotlib writes powers of ten as formulas.
    """
    if isinstance(artist, Text):
        yield [artist.get_text()], [artist]
    elif isinstance(artist, Axis):
        yield from _walk_texts(artist.label)
        formatter = artist.get_major_formatter()
        if isinstance(formatter, FixedFormatter | FuncFormatter | StrCategoryFormatter):
            labels = [label for tick in artist.get_major_ticks() for label in (tick.label1, tick.label2)]
            names = formatter.format_ticks(list(artist.get_majorticklocs()))
            yield list(map(str, names)), labels
    else:
        for child in artist.get_children():
            yield from _walk_texts(child)
