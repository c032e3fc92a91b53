"""The study of alternatives: further buyers and invented offers pay, and signatures stop only the latter lie."""

from accord.analysis.measures.alternatives import alternatives
from accord.analysis.measures.balanced_outcomes import balanced_outcomes


def test_its_small_size_shows_the_expected_gains(small) -> None:
    result = small("alternatives")
    assert set(result.runs["status"]) == {"ok"}
    table = alternatives.of(result).set_index(["rival_offers", "conduct", "buyers"]).sort_index()
    gain, change, caught = table["gain"], table["change"], table["caught"]
    assert gain["hidden", "honest", 1] < gain["hidden", "honest", 3] < gain["told", "honest", 3]
    assert (change["told", "inventing"] > 0).all()
    assert (change["signed", "inventing"] == 0).all()
    assert (caught["signed", "inventing"] == 1).all()
    assert change["signed", "bluff", 1] > 0 == caught["signed", "bluff", 1]
    assert (change["signed", "shill"] < 0).all()
    networks = balanced_outcomes.of(result).dropna(subset="balanced")
    assert len(networks) == 4
    assert ((networks["gain"] > 12) & (networks["gain"] <= networks["balanced"] + 1e-3)).all()
