"""The study of bounded confidence: fewer clusters with a greater confidence bound."""

from accord.analysis.measures.clusters import clusters


def test_its_small_size_has_the_expected_numbers_of_clusters(small) -> None:
    table = clusters.of(small("clusters"))
    hegselmann_krause = table[table["theory"].notna()]
    assert len(table) == 2 * len(hegselmann_krause) == 8
    assert (abs(hegselmann_krause["clusters"] - hegselmann_krause["theory"]) < 1.5).all()
    assert hegselmann_krause["large"].is_monotonic_decreasing
    assert hegselmann_krause["large"].iloc[-1] == 1
