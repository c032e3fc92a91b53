"""pdflatex typesets the captions of figures, and the tables beside them, without further packages."""

import pickle
from math import inf

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.reports.catalogue_entries import CORE_MODELS
from accord.analysis.reports.latex.notes import explain_missing_intervals
from accord.analysis.styles.latex_text import Caption
from matplotlib import pyplot as plt

from tests.pdflatex import compile_tables, needs_pdflatex

NAMES = [
    'The "old" rule',
    "„Łódź“, «Wałęsa» and l'été",
    "Nguyễn's 5\" Zu\u0308rich",
    "‚Þór‘ & Đorđe: 5 % of β_1",
]


class Firm(mesa.Model):
    """With the cost 2, about half of the firms never pay back."""

    def __init__(self, cost=1, size=1, rng=None):
        super().__init__(rng=rng)
        draw = self.random.random()
        self.payback = inf if cost == 2 and draw < 0.5 else cost + size * draw
        self.datacollector = mesa.DataCollector({"payback": "payback", "loss": lambda firm: -firm.payback})
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def firms():
    return accord.sweep(
        Firm, {"cost": [1, 2], "size": [1, 2], "max_steps": 1}, replicates=8, seed=1, workers=1
    )


def write_float(drawn):
    return rf"\begin{{figure}}\caption{{{drawn.caption.latex()}}}\end{{figure}}"


def test_a_caption_is_plain_text_with_a_form_for_latex(firms):
    for drawn in (firms.plot("payback"), firms.plot("payback", ax=plt.subplots()[1])):
        assert "95 % confidence" in drawn.caption
        assert r"95~\% confidence" in drawn.caption.latex()
    assert pickle.loads(pickle.dumps(Caption("β_1"))).latex() == r"$\beta$\_1"


@needs_pdflatex
@pytest.mark.heavy_except("negotiation")
@pytest.mark.parametrize("model", CORE_MODELS)
def test_the_defaults_of_a_core_model_compile(model, tmp_path):
    result = accord.sweep(model, traitors=[0, 1], replicates=2, seed=1, workers=1)
    floats = {
        "caption": write_float(result.plot()),
        "table": result.latex(),
        "caption of differences": write_float(result.plot(against={"traitors": 0})),
        "table of differences": result.latex(against={"traitors": 0}),
    }
    assert compile_tables(floats, tmp_path) == {}


@needs_pdflatex
@pytest.mark.heavy
def test_names_with_quotation_marks_and_accents_compile(tmp_path):
    networks = {name: f"ring(n={5 + place})" for place, name in enumerate(NAMES)}
    result = accord.sweep("price-ledger", {"network": networks, "traitors": [0, 1]}, replicates=2, seed=1)
    floats = {
        "caption": write_float(result.plot()),
        "differences": write_float(result.plot(against={"network": NAMES[1]})),
        "tolerance": write_float(accord.plot(result.tolerance())),
        "table": result.latex(caption=" ".join(NAMES)),
        "table of differences": result.latex(against={"network": NAMES[1]}),
    }
    assert "Wał" in floats["caption"]
    assert compile_tables(floats, tmp_path) == {}


@needs_pdflatex
def test_infinite_means_compile(firms, tmp_path):
    floats = {
        "caption": write_float(firms.plot("payback")),
        "means": firms.latex("payback", "loss"),
        "differences": firms.latex("payback", "loss", against={"cost": 1}),
        "differences of infinite values": firms.latex("payback", against={"size": 1}),
    }
    assert r"$\infty$ & $-$$\infty$" in floats["means"]
    assert compile_tables(floats, tmp_path) == {}


def test_runs_with_an_infinite_mean_are_not_called_equal(firms):
    assert "did not vary" not in firms.latex("payback")
    summary = pd.DataFrame({"runs": 5, "gain": [-inf, 2.0], "gain_low": None})
    assert explain_missing_intervals(summary[:1]) == ["A mean has no interval if it is infinite."]
    assert explain_missing_intervals(summary, brief=True) == ["Finite entries without brackets did not vary."]


def test_a_figure_counts_its_infinite_means(firms):
    assert firms.plot("payback").figure.get_suptitle() == "2 means are infinite, and have no mark."
