"""Measures, figures and searches claim a proof only where there is one."""

from math import isnan

import pandas as pd
import pytest
from accord import sweep, threshold
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.runs.verdicts import JUDGED
from accord.analysis.subjects.guarantees import expected_share
from accord.models import Averaging
from matplotlib.figure import Figure


@pytest.fixture(scope="module")
def fixed_f():
    settings = {"protocol": "bracha", "f": 1, "conduct": "silent", "relay": True, "allow_below_bound": True}
    return sweep("generals", {"network.n": [4, 7], "traitors": [0, 1, 2]} | settings, seed=1)


def find_bounds(ax):
    return [line for line in ax.lines if line.get_label().startswith("Proven bound")]


def test_tables_have_no_bound_for_more_traitors_than_f(fixed_f):
    least = measures["protocol-threshold"].of(fixed_f).groupby("traitors")["least"].max()
    needed = measures["connectivity"].of(fixed_f).groupby("traitors")["needed"].max()
    assert least.fillna(0).tolist() == [4, 4, 0]
    assert needed.fillna(0).tolist() == [3, 3, 0]


def test_figures_have_no_bound_for_more_traitors_than_f(fixed_f):
    ax = figures["phase-diagram"](fixed_f).axes[0]
    [bound] = find_bounds(ax)
    edges = bound.get_xdata()[::2]
    assert edges[:2].tolist() == [3.5, 3.5]
    assert edges[2] > ax.get_xlim()[1]
    panels = figures["connectivity-threshold"](fixed_f).axes
    assert [(len(find_bounds(ax)), len(ax.patches)) for ax in panels] == [(1, 1), (1, 1), (0, 0)]


def test_the_bound_follows_an_f_that_grows_with_n():
    cells = {"nodes": [4, 7, 4, 7], "f": [1, 2, 1, 2], "traitors": [1, 1, 2, 2], "network": "ring"}
    runs = pd.DataFrame(cells).assign(model="generals", protocol="bracha", **dict.fromkeys(JUDGED, "held"))
    [bound] = find_bounds(figures["phase-diagram"](runs, ax=Figure().add_subplot()))
    assert bound.get_xdata().tolist() == [3.5, 3.5, 6.5, 6.5]
    assert bound.get_label() == "Proven bound\non a complete network"


def test_a_rule_that_drops_too_many_opinions_has_no_guarantee_even_without_traitors():
    models = [Averaging(network="complete(n=7)", rule=f"w-msr(f={f})", traitors=0) for f in (2, 4)]
    assert [expected_share(model, "agreement") for model in models] == [1, 0]


def test_negative_weights_have_no_theory():
    model = Averaging(network="star(n=6)", rule="w-msr", weights="best-constant")
    assert isnan(expected_share(model, "agreement"))


@pytest.mark.heavy_except("flood-set-0")
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
@pytest.mark.parametrize(("protocol", "theory"), [("flood-set", 0), ("bracha(deliver=1)", 0), ("bracha", 2)])
def test_a_threshold_has_no_theory_if_no_proof_covers_any_traitor(protocol, theory):
    settings = {"network": "complete(n=5)", "conduct": "equivocating", "allow_below_bound": True}
    factors = settings | {"protocol": protocol, "traitors": range(4)}
    found = threshold("generals", "traitors", factors=factors, runs=10, seed=1)
    assert found.table["theory"].fillna(0).item() == theory


@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
def test_lies_to_a_protocol_for_crashes_have_no_bound():
    settings = {"protocol": "flood-set", "network": "complete(n=5)", "allow_below_bound": True}
    result = sweep("generals", settings, conduct=["crash", "equivocating"], traitors=1, seed=1)
    assert measures["protocol-threshold"].of(result)["least"].isna().all()
    assert measures["protocol-threshold"].of(result.select(conduct="crash"))["least"].notna().all()

    factors = settings | {"conduct": "equivocating", "traitor_share": [0.01, 0.05, 0.2, 0.4]}
    assert (
        threshold("generals", "traitor_share", factors=factors, runs=10, seed=1).table["theory"].isna().all()
    )
