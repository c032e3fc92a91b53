"""The search for attacks on a settlement: a known share of gains, and a known attack."""

import pytest
from accord.experiments.studies._settlement_search import Attack, measure_kept_share, search

NONE, TRIMMED = {"rule": "w-msr(f=21)"}, {"rule": "w-msr(f=7)"}


@pytest.mark.parametrize("rule", [NONE, TRIMMED])
def test_six_liars_at_the_ends_leave_a_sixth_of_the_gains(rule: dict[str, str]) -> None:
    """Six bids at 4 raise the price to 2.75. The three best buyers then gain 0.5 + 0.25 + 0.

    They buy from the three lying sellers, whose true costs are the lowest. Without lies, the price is 2, the honest
    buyers gain 3.75, and the honest sellers gain 0.75.
    """
    liars = ("seller 1", "seller 2", "seller 3", "buyer 9", "buyer 10", "buyer 11")
    assert measure_kept_share(Attack(liars, "extreme"), "smith", rule, [1]) == pytest.approx(
        0.75 / 4.5, abs=1e-6
    )


@pytest.mark.heavy
def test_the_search_finds_that_the_two_best_buyers_do_most_harm_without_proofs() -> None:
    attack = search("smith", {**NONE, "proofs": False}, 2, [100])
    assert attack == Attack(("buyer 1", "buyer 2"), "misreport(factor=2) + plausible + breach")
