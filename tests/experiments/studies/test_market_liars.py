"""The study of liars in markets: honest traders lose from broken deals, and the traitors that break them are caught."""

from accord.analysis.measures.liars import liars
from accord.experiments.studies import studies

STUDY = studies["market-liars"]


def test_its_design_is_complete() -> None:
    assert len(STUDY.factors["valuation"]) == 5
    assert (min(STUDY.factors["traitors"]), max(STUDY.factors["traitors"])) == (1, 6)  # of twelve traders


def test_its_small_size_shows_the_effect_of_each_lie(small) -> None:
    result = small("market-liars")
    assert set(result.runs["status"]) == {"ok"}
    table = liars(result.runs)
    assert len(table) == 2 * 4 * (3 + 1)
    assert (table.loc[table["conduct"] == "honest", ["honest_change", "traitor_change"]] == 0).all(axis=None)
    lied = table[table["conduct"] != "honest"]
    breach = lied[lied["conduct"] == "breach"]
    assert (breach["traitor_gain"] == 0).all()
    assert (breach["honest_change"] < 0).all()
    assert set(breach["caught_by"]) == {"settlement"}
    assert (breach["surplus"] < 0.8).all()
    # no check detects a false value; different quotes to different traders are detected if traders hear them
    assert set(lied.loc[lied["conduct"].str.startswith("misreport"), "caught_by"]) == {""}
    heard = lied[lied["conduct"] == "equivocating"].groupby("institution")["caught"].mean()
    assert heard[["continuous-double-auction", "posted-prices"]].eq(1).all()
    assert heard["call-auction"] == 0
