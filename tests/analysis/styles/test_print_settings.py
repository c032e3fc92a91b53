"""Saved files have TrueType fonts and 300 dots per inch, unless the user has chosen otherwise."""

import re
from io import BytesIO

import accord
import pytest
from accord.analysis.styles import style
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.t2CharStringPen import T2CharStringPen
from fontTools.ttLib import TTFont
from matplotlib import pyplot as plt
from matplotlib.backends.backend_pdf import PdfPages
from matplotlib.figure import Figure
from matplotlib.font_manager import findfont, fontManager


@pytest.fixture(scope="module")
def result():
    return accord.sweep("market", periods=[1, 2])


def save(figure, file_format, **options):
    content = BytesIO()
    figure.savefig(content, format=file_format, **options)
    return content.getvalue()


def measure_dpi(figure, **options):
    pixels = plt.imread(BytesIO(save(figure, "png", **options)))
    return round(pixels.shape[1] / figure.get_figwidth())


def has_true_type(pdf):
    return b"/FontFile2" in pdf and b"/Type3" not in pdf


@pytest.mark.heavy
def test_the_figures_of_sweeps_and_runs_suit_a_publisher(result):
    for figure in (result.plot().figure, accord.models.Averaging(network="petersen", rng=1).run().plot()):
        assert has_true_type(save(figure, "pdf"))
        assert measure_dpi(figure) == 300
    assert plt.rcParams["pdf.fonttype"] == 3


def test_the_users_resolution_wins(result):
    figure = result.plot().figure
    assert measure_dpi(figure, dpi=40) == 40
    with plt.rc_context({"savefig.dpi": 50}):
        assert measure_dpi(figure) == 50
    with plt.rc_context({"figure.dpi": 60}):
        assert measure_dpi(result.plot().figure) == 60


def test_the_users_own_figure_gets_only_the_fonts(result):
    figure, ax = plt.subplots(dpi=70)
    assert result.plot(ax=ax).caption.startswith("Allocative efficiency, by number of trading periods.")
    assert has_true_type(save(figure, "pdf"))
    assert measure_dpi(figure) == 70


def test_pdf_pages_keep_one_type_of_font(result):
    content = BytesIO()
    with plt.rc_context({"pdf.compression": 0}), PdfPages(content) as pages:
        pages.savefig(result.plot().figure)
    assert b"/Type3" in content.getvalue()
    has_two_bytes_per_letter = re.search(rb"\[ \(\x00.\x00", content.getvalue())
    assert not has_two_bytes_per_letter


@pytest.fixture
def journal_font(tmp_path, monkeypatch):
    """Install the family "Journal", which has PostScript outlines, as Latin Modern does."""
    source = TTFont(findfont("DejaVu Serif"))
    letters = {code: name for code, name in source.getBestCmap().items() if code < 127 or chr(code) == "−"}
    names = [".notdef", *letters.values()]
    glyphs = source.getGlyphSet()
    outlines = {}
    for name in names:
        pen = T2CharStringPen(glyphs[name].width, glyphs)
        glyphs[name].draw(pen)
        outlines[name] = pen.getCharString()

    builder = FontBuilder(2048, isTTF=False)
    builder.setupGlyphOrder(names)
    builder.setupCharacterMap(letters)
    builder.setupCFF("Journal-Regular", {}, outlines, {})
    builder.setupHorizontalMetrics({name: source["hmtx"][name] for name in names})
    builder.setupHorizontalHeader(ascent=1900, descent=-480)
    builder.setupNameTable({"familyName": "Journal", "styleName": "Regular", "psName": "Journal-Regular"})
    builder.setupOS2(sTypoAscender=1900, sTypoDescender=-480, usWinAscent=1900, usWinDescent=480)
    builder.setupPost()
    builder.save(tmp_path / "journal.otf")
    source.close()
    monkeypatch.setattr(fontManager, "ttflist", [*fontManager.ttflist])
    fontManager.addfont(tmp_path / "journal.otf")


@pytest.mark.heavy_except("all texts")
@pytest.mark.parametrize(
    ("settings", "title"),
    [
        pytest.param({"font.family": "Journal"}, {}, id="all texts"),
        pytest.param({"font.family": "serif", "font.serif": ["Journal"]}, {}, id="generic family"),
        pytest.param({}, {"family": "Journal"}, id="one text"),
        pytest.param({}, {"family": ["STIXSizeOneSym", "Journal"]}, id="second family"),
        pytest.param(
            {"mathtext.fontset": "custom", "mathtext.it": "Journal", "mathtext.cal": "Journal"},
            {},
            id="formula",
        ),
    ],
)
@pytest.mark.usefixtures("journal_font")
def test_postscript_outlines_are_not_embedded_as_true_type(settings, title, tmp_path):
    with plt.rc_context(settings):
        ax = style.axes()
        ax.set_title("Price $p$" if "mathtext.it" in settings else "Price", **title)
        eps = save(ax.figure, "eps")
        pdfs = [save(ax.figure, "pdf"), style.save(ax, tmp_path / "figure")[1].read_bytes()]
    assert b"/FontName /Journal" in eps
    assert b"/sfnts" not in eps
    for pdf in pdfs:
        assert b"Journal" in pdf
        assert b"/FontFile2" not in pdf


def test_any_figure_with_true_type_fonts_is_saved_with_them(tmp_path):
    figure = Figure(figsize=(1, 1))
    figure.text(0, 0, "Price", family="DejaVu Serif")
    assert has_true_type(style.save(figure, tmp_path / "figure")[1].read_bytes())
    assert b"/FontType 42" in save(style.axes().figure, "eps")
