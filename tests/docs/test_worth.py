"""The page "What is a ledger worth?": its model and its search for best replies."""

import accord
import numpy as np
import pytest
from accord.analysis.figures.ledger_entries import _LOOKS
from accord.docs.examples import worth

from .copies import ROOT, code_of

EXAMPLES = ROOT / "docs" / "examples"
PAGE = (ROOT / "docs" / "worth.md").read_text(encoding="utf-8")


def build_visits(lies):
    """Return days with five buyers, one of whom gets a lie or the truth, as the traitors choose."""
    day = np.repeat(np.arange(1000), 5)
    price = (day + 0.5) / 10
    entries = np.tile(price.round().astype(int), (len(lies) + 1, 1))
    for row, lie in enumerate(lies):
        entries[row, ::5] = lie
    return worth.Visits(day, price, entries)


def test_the_page_shows_the_model():
    assert f"```py\n{code_of(EXAMPLES / 'resale.py')}```" in PAGE


@pytest.mark.heavy
def test_two_workers_and_a_replay_give_the_same_runs():
    factors = {"mechanism": ["averaging", "quorum", "merkle"], "traitors": 9}
    factors |= {"conduct": "stubborn(value=100)", "max_steps": 3}
    result = accord.sweep(f"{EXAMPLES / 'resale.py'}:Resale", factors, replicates=1, seed=1, workers=2)
    assert result.runs["welfare"].nunique() == 3
    for run in result.runs.itertuples():
        model = result.replay(run.run).mesa_model
        assert (model.visits, model.welfare, model.sellers) == (run.visits, run.welfare, run.sellers)


@pytest.mark.parametrize(
    ("lies", "buyers", "motive", "expected"),
    [
        ([100, 0], "credulous", "sellers", 1 - 4 * 0.2),
        ([100, 0], "wary", "sellers", 1 - 4 * 0.2 / (1 + 0.2**0.5) ** 2),
        ([100, 0], "credulous", "harm", 1 - 7 * 0.2),
        ([worth.MISSING], "credulous", "sellers", 1 - 0.2 / 2),
        ([worth.MISSING], "wary", "sellers", 1),
        ([worth.MISSING], "wary", "harm", 1 - 0.2),
    ],
)
def test_the_search_finds_the_closed_forms(lies, buyers, motive, expected):
    visits = build_visits(lies)
    beliefs = worth.search_beliefs(visits, motive) if buyers == "wary" else worth.CREDULOUS
    believed = beliefs[worth.choose_entries(visits, beliefs, motive)]
    error = np.mean((believed - visits.price) ** 2)
    assert 1 - error / visits.price.var() == pytest.approx(expected, abs=0.002)


def test_the_interval_of_a_ratio_of_totals():
    # the residuals are 0.2 and -0.2, so the standard error of their sum is 0.4
    estimate = worth.estimate_ratio(np.array([1.0, 3.0]), np.array([2.0, 8.0]))
    assert estimate == pytest.approx({"worth": 0.4, "low": 0.4 - 1.96 * 0.04, "high": 0.4 + 1.96 * 0.04})


@pytest.mark.heavy
def test_a_small_study_shows_the_reversal_and_has_a_figure():
    table = worth.compare_mechanisms(6, days=40, mechanisms=("averaging", "quorum"))
    differences = table.set_index(["mechanism", "buyers", "motive"])["worth"]
    assert (
        differences[worth.DIFFERENCE, "wary", "harm"] < 0 < differences[worth.DIFFERENCE, "wary", "sellers"]
    )
    assert len(worth.draw_figure(table).axes) == 3


def test_each_mechanism_looks_as_in_the_main_figure():
    for mechanism, look in worth.LOOKS.items():
        assert look == _LOOKS[mechanism][:2]
