"""Saved files have TrueType fonts and 300 dots per inch, unless the user has chosen otherwise."""

import re
from io import BytesIO

import accord
import pytest
from matplotlib import pyplot as plt
from matplotlib.backends.backend_pdf import PdfPages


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
