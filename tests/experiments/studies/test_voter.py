"""The study of the voter model: exact times on complete networks."""

from accord.analysis.measures.agreement_time import agreement_time


def test_its_small_size_contains_the_exact_times(small) -> None:
    table = agreement_time.of(small("voter"))
    exact = table[table["theory"].notna()]
    assert len(exact) == 2
    assert (table["agreed"] == 1).all()
    assert (exact["time_low"] <= exact["theory"]).all()
    assert (exact["theory"] <= exact["time_high"]).all()
