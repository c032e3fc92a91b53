from functools import cache

import pytest
from accord.analysis.styles import fonts
from accord.analysis.styles.lettering import keep_as_text
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.ttGlyphPen import TTGlyphPen
from matplotlib.figure import Figure
from matplotlib.font_manager import fontManager

RARE = "\U00010600\U00010601"  # two letters of Linear A, which no usual font has


@pytest.fixture
def ax():
    return Figure().subplots()


@pytest.fixture
def installed(monkeypatch):
    """Return the list of the font files that the system has, in addition to those of matplotlib."""
    files = []
    own = [each for each in fontManager.ttflist if "mpl-data" in each.fname]
    monkeypatch.setattr(fontManager, "ttflist", own)
    monkeypatch.setattr(fonts, "findSystemFonts", lambda: files)
    monkeypatch.setattr(fonts, "_families", cache(fonts._families.__wrapped__))
    monkeypatch.setattr(fonts, "_told", bytearray(1))
    return files


def write_font(path):
    pen = TTGlyphPen(None)
    pen.moveTo((0, 0))
    pen.lineTo((500, 700))
    pen.lineTo((1000, 0))
    pen.closePath()
    glyphs = dict.fromkeys((".notdef", "roof"), pen.glyph())
    font = FontBuilder(1000)
    font.setupGlyphOrder(list(glyphs))
    font.setupCharacterMap(dict.fromkeys(map(ord, RARE), "roof"))
    font.setupGlyf(glyphs)
    font.setupHorizontalMetrics(dict.fromkeys(glyphs, (1000, 0)))
    font.setupHorizontalHeader(ascent=800, descent=-200)
    font.setupNameTable({"familyName": "Roofs", "styleName": "Regular"})
    font.setupOS2()
    font.setupPost()
    font.save(path)
    return str(path)


def test_an_installed_font_gives_the_missing_letters(ax, installed, tmp_path, caplog):
    installed.append(write_font(tmp_path / "roofs.ttf"))
    ax.set_xticks([0, 1], ["Ann", RARE])
    ax.set_title("Łukasz")
    keep_as_text(ax)
    ax.figure.draw_without_rendering()  # a missing letter would give a warning
    assert ax.get_xticklabels()[1].get_fontfamily() == ["sans-serif", "Roofs"]
    assert ax.title.get_fontfamily() == ["sans-serif"]
    assert not caplog.messages


def test_a_missing_font_is_named_once(ax, installed, caplog):
    ax.set(title=f"a\t{RARE[0]}", xlabel=RARE)
    keep_as_text(ax)
    keep_as_text(ax)
    ax.figure.draw_without_rendering()
    (message,) = caplog.messages
    assert message.startswith(f"no installed font has letters such as {RARE[0]}")
