"""The figure of true and false prices."""

import pytest
from accord import sweep
from accord.agents import Mechanism
from accord.analysis.figures.ledger_entries import ledger_entries


class Deaf(Mechanism):
    def learn(self, entry, inbox):
        pass


def test_each_row_shows_the_means_of_its_share(price_ledgers, flaws):
    page = ledger_entries.page(price_ledgers)
    runs = price_ledgers.select(network="torus(rows=3, columns=3)", mechanism="quorum").runs
    means = runs.groupby("traitors")[["true_share", "false_share"]].mean()
    for row, (name, column) in enumerate([("true", "true_share"), ("false", "false_share")]):
        assert page.axes[2 * row].get_ylabel() == f"Share of {name} prices"
        assert (
            page.axes[2 * row + 1].lines[0].get_ydata().round(9).tolist() == means[column].round(9).tolist()
        )
    assert flaws(page) == []


@pytest.mark.heavy
def test_only_the_false_prices_of_merkle_proofs_have_no_band():
    factors = {"network": "complete(n=7)", "mechanism": ["signed-quorum", "merkle"], "traitors": [0, 1]}
    page = ledger_entries.page(sweep("price-ledger", factors | {"pairs": 1}, replicates=10, seed=1))

    heights = [band.get_paths()[0].get_extents().height for ax in page.axes for band in ax.collections]
    assert heights == pytest.approx([0.2667, 0.2667, 0.2667, 0], abs=1e-4)


def test_a_single_network_with_other_mechanisms():
    factors = {
        "network": "karate",
        "mechanism": [Deaf, "quorum", "quorum(size=1)"],
        "traitors": 2,
        "pairs": 1,
    }
    page = ledger_entries.page(sweep("price-ledger", factors))
    assert [ax.get_title() for ax in page.axes] == ["Share of true prices", "Share of false prices"]
    lines = page.axes[0].lines
    assert [line.get_label() for line in lines] == ["deaf", "Quorum (size = 2)", "Quorum (size = 1)"]
    assert len({(line.get_color(), line.get_marker()) for line in lines}) == 3
