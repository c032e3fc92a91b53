"""The study of Gode and Sunder's markets: it reproduces the published efficiencies."""

import pytest
from accord.analysis.measures.gode_sunder import gode_sunder
from accord.experiments.studies import studies

STUDY = studies["gode-sunder"]


def test_its_design_is_complete() -> None:
    assert STUDY.factors["valuation"] == [f"gode-sunder(market={number})" for number in range(1, 6)]
    assert {"zero-intelligence", "zero-intelligence(constrained=false)"} < set(STUDY.factors["trader"])


@pytest.mark.heavy
def test_its_small_size_is_near_the_papers_numbers(small) -> None:
    # D. K. Gode, S. Sunder, Journal of Political Economy 101 (1993) 119-137, table 2; market 5 is reconstructed
    result = small("gode-sunder")
    assert set(result.runs["status"]) == {"ok"}
    table = gode_sunder(result.runs)
    free = table[table["trader"].str.contains("constrained")]
    assert free["efficiency"].tolist() == pytest.approx([90.0, 90.0, 76.7, 48.8, 86.7], abs=0.05)
    random = table[table["trader"] == "zero-intelligence"]
    # at full size, each mean is within 1.5 points; the small size adds random errors of this order
    assert random["efficiency"].tolist() == pytest.approx(random["efficiency_paper"].tolist(), abs=3)


def test_the_figure_shows_the_efficiency_beside_that_of_the_paper(small) -> None:
    result = small("gode-sunder").select(trader="zero-intelligence(constrained=false)")
    simulated, published = result.plot(figure="gode-sunder").axes[0].lines
    assert simulated.get_ydata().round(1).tolist() == [90, 90, 76.7, 48.8, 86.7]
    assert published.get_ydata().tolist() == [90, 90, 76.7, 48.8, 86]
