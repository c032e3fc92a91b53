"""Markets compared with their equilibrium: means, the first and the last period, and theory."""

import pandas as pd
from accord import sweep
from accord.analysis.measures.market import market


def test_means_and_theory_of_known_runs() -> None:
    runs = pd.DataFrame(
        {
            "run": [0, 1],
            "valuation": "smith",
            "institution": "call-auction",
            "trader": ["truthful", "zero-intelligence"],
            "efficiency": [1.0, 0.5],
            "price": [2.0, 2.5],
            "equilibrium_price": 2.0,
            "alpha": [0.0, 25.0],
            "profit_dispersion": 0.0,
            "trades": 6,
            "shouts_made": 22,
            "status": "ok",
        }
    ).assign(model="market")
    steps = pd.DataFrame(
        {
            "run": [0, 0, 0, 1, 1, 1],
            "step": [0, 1, 2] * 2,
            "alpha": [None, 0, 0, None, 30, 20],
            "disagreement": [None, 0, 0, None, 1, 2],
        }
    )
    table = market(runs, steps)
    truthful, random = table.itertuples()
    assert (truthful.efficiency_theory, truthful.price_theory) == (1, 2)
    assert pd.isna([random.efficiency_theory, random.price_theory]).all()
    assert (random.off_price, random.alpha_first, random.alpha_last, random.spread) == (0.5, 30, 20, 1.5)

    # a period without trades has no alpha, and no other period takes its place
    without_trades = market(runs, steps.assign(alpha=[None, None, 7, None, 30, None]))
    assert without_trades[["alpha_first", "alpha_last"]].fillna(-1).to_numpy().tolist() == [[-1, 7], [30, -1]]


def test_the_deadweight_loss_stands_beside_the_realised_loss() -> None:
    settings = {"institution": "call-auction", "trader": "truthful", "periods": 1}
    result = sweep("market", {**settings, "tax": [0.0, 1.5]})
    losses = market.of(result)[["tax_revenue", "realised_loss", "deadweight_loss"]]
    assert losses.to_numpy().tolist() == [[0, 0, 0], [4.5, 1.5, 1.5]]
    assert "deadweight_loss" in market.digest(market.of(result))
    assert "deadweight_loss" not in market.digest(market.of(result.select(tax=0.0)))


def test_the_theoretical_revenue_stands_beside_the_revenue_of_auctions() -> None:
    settings = {"institution": "first-price", "valuation": "private-values(buyers=4)", "periods": 1}
    result = sweep("market", {**settings, "trader": ["equilibrium", "truthful"]}, replicates=20, seed=1)
    rational, naive = market.digest(market.of(result)).itertuples()
    assert rational.revenue_low < rational.revenue_theory == 60 < rational.revenue_high < naive.revenue
    assert pd.isna(naive.revenue_theory)
    without_theory = market.digest(market.of(result.select(trader="truthful")))
    assert [*without_theory.filter(regex="^revenue")] == ["revenue", "revenue_low", "revenue_high"]
    assert without_theory["revenue"].item() == naive.revenue


def test_the_report_shows_no_revenue_for_double_auctions() -> None:
    table = market.of(sweep("market", {"periods": 1}, record=("steps",)))
    assert "revenue" in table.columns
    assert market.digest(table).filter(regex="^revenue").columns.empty
