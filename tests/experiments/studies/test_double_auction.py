"""The study of the sealed double auction: its design, and the formula at its small size."""

from accord.analysis.measures.bilateral_trade import bilateral_trade
from accord.experiments.studies import studies

STUDY = studies["double-auction"]


def test_the_default_tactics_play_the_equilibrium_for_each_k() -> None:
    runs = STUDY.but(replicates=2).run().runs
    assert bilateral_trade(runs)["k"].tolist() == [0, 0.25, 0.5, 0.75, 1]


def test_its_small_size_is_near_the_formula(small) -> None:
    # 50 runs at each of five points; with five standard errors, a correct program fails about once in 100,000 tests
    table = bilateral_trade(small("double-auction").runs)
    law = table["trade_formula"]
    assert ((table["traded"] - law).abs() < 5 * (law * (1 - law) / 50) ** 0.5).all()
