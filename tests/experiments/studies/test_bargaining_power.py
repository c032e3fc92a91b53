"""The study of bargaining power: the shares on a network depend on the institution."""

from accord.analysis.measures.bargaining_power import bargaining_power


def test_its_small_size_shows_the_expected_shares(small) -> None:
    result = small("bargaining-power")
    assert set(result.runs["status"]) == {"ok"}
    assert (result.runs[["agreement", "validity", "termination"]] == "held").all(axis=None)
    table = bargaining_power.of(result).set_index(["network", "matching"])
    replaced, left = (
        table.xs(level, level="matching")
        for level in ("replacement(discount=0.999999, rounds=20)", "leaving")
    )
    # Manea 2011: all parties are equally strong in the Florentine network and in a chain of four
    for equitable in ("florentine-families", "path(n=4)"):
        assert replaced.loc[equitable, "gini"] < 0.001 < left.loc[equitable, "gini"]
        assert replaced.loc[equitable, "stable"] == 1
    # odd cycles prevent stable outcomes
    assert left.loc["florentine-families", "stable"] == left.loc["karate", "stable"] == 0
    assert (table["apart"].dropna() < 0.01).any()
    assert replaced.loc["karate", "theory"] > 0.99
