"""The fonts of a figure: the kind of their outlines, and further fonts for letters that they lack, such as Chinese.

matplotlib takes a missing letter from the next font in a list, but it does not search for such a font.
"""

import warnings
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from logging import getLogger
from mmap import mmap

import matplotlib as mpl
from matplotlib.figure import Figure
from matplotlib.font_manager import FontProperties, findfont, findSystemFonts, fontManager, get_font
from matplotlib.ft2font import FaceFlags
from matplotlib.text import Text

__all__ = ["font_for", "has_only_true_type_fonts"]

_LOG = getLogger(__name__)
# This byte is 1 after the warning of a missing font. It is shared memory, so that the processes that draw a report
# warn only once together.
_told = mmap(-1, 1)
_FORMULA_FONT_SETTINGS = r"^mathtext\.(rm|it|bf|bfit|sf|tt|cal)$"


def has_only_true_type_fonts(figure: Figure) -> bool:
    """Return whether all fonts that matplotlib may embed for a figure have TrueType outlines.

    Many OpenType fonts, such as Latin Modern, have PostScript outlines instead.
    """
    texts = [text for text in figure.findobj(Text) if not text.get_usetex()]  # LaTeX has its own fonts
    fonts = {text.get_fontproperties() for text in texts}
    if any(font.get_math_fontfamily() == "custom" for font in fonts):
        patterns = mpl.rcParams.find_all(_FORMULA_FONT_SETTINGS).values()
        fonts |= {FontProperties(pattern) for pattern in patterns}
    return not any(_has_postscript_outlines(font, family) for font in fonts for family in font.get_family())


def _has_postscript_outlines(font: FontProperties, family: str) -> bool:
    """Return whether one of a font's families is installed, and has no TrueType outlines in the font's style."""
    candidate = font.copy()
    candidate.set_family([family])
    try:
        path = findfont(candidate, fallback_to_default=False)
    except ValueError:
        return False
    # The OpenType standard gives this table the version 1.0 for TrueType outlines, and 0.5 for PostScript outlines.
    profile = get_font(path).get_sfnt_table("maxp")
    return profile is None or profile["version"] != (1, 0)


def font_for(text: str, font: FontProperties) -> FontProperties:
    """Return a font with further families, if it lacks letters of a text.

    If no installed font has a letter, the log says so once. matplotlib would warn of each letter in each drawing.
    """
    # only letters other than printable ASCII can be missing
    letters = set(text) - {"\n"}
    missing = {letter for letter in letters if not (letter.isascii() and letter.isprintable())}
    families = font.get_family()
    if missing:
        for family in families:
            missing -= _find_letters(family, frozenset(missing))

    # No font is searched for unprintable characters, such as tabs.
    _silence_glyph_warnings({letter for letter in missing if not letter.isprintable()})
    missing = {letter for letter in missing if letter.isprintable()}
    # Add the family with most of the missing letters, until none is missing or no family helps.
    while missing:
        letters_by_family = {family: _find_letters(family, frozenset(missing)) for family in _families()}
        best_family = max(letters_by_family, key=lambda family: len(letters_by_family[family]))
        if not letters_by_family[best_family]:
            _warn_once(missing)
            _silence_glyph_warnings(missing)
            break
        families = [*families, best_family]
        missing = missing - letters_by_family[best_family]

    extended = font.copy()
    extended.set_family(families)
    return extended


def _find_letters(family: str, wanted: frozenset[str]) -> frozenset[str]:
    """Return those of the wanted letters that a family has. Bitmap fonts and colour fonts count as having none."""
    with suppress(OSError, RuntimeError, ValueError):  # its file is missing or damaged
        font = get_font(findfont(FontProperties(family=[family]), fallback_to_default=False))
        if FaceFlags.SCALABLE in font.face_flags and FaceFlags.COLOR not in font.face_flags:
            return frozenset(letter for letter in wanted if font.get_char_index(ord(letter)))
    return frozenset()


@cache
def _families() -> list[str]:
    """Return the installed families. Those without serifs come first, because they resemble accord's font."""
    for path in _find_unlisted_fonts():
        with suppress(OSError, RuntimeError, ValueError):  # matplotlib cannot read every kind of font
            fontManager.addfont(path)
    upright = (font for font in fontManager.ttflist if font.style == "normal")
    names = {font.name for font in upright if font.weight == 400}  # the regular weight
    # "Last Resort" claims to have all letters, but it shows only boxes
    usable_names = (name for name in names if "lastresort" not in name.replace(" ", "").lower())
    # False sorts before True: "Sans" families come first, and within both groups, "Mono" families come last.
    return sorted(usable_names, key=lambda name: ("Sans" not in name, "Mono" in name, name))


def _find_unlisted_fonts() -> Iterator[str]:
    """Yield the fonts that were installed after matplotlib had stored its list."""
    listed = {font.fname for font in fontManager.ttflist}
    yield from (path for path in sorted(findSystemFonts()) if path not in listed)


def _warn_once(missing: set[str]) -> None:
    if not _told[0]:
        _told[0] = 1
        _LOG.warning(
            "no installed font has letters such as %s, so figures show boxes in their place; install a font for "
            "this script, such as one of the family Noto, and draw them again",
            " ".join(sorted(missing)[:3]),
        )


def _silence_glyph_warnings(missing: set[str]) -> None:
    """Turn off matplotlib's warnings of these letters. They would appear later, when the user saves the figure."""
    for letter in missing:
        warnings.filterwarnings("ignore", f"Glyph {ord(letter)} ", UserWarning)
