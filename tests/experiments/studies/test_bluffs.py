"""The study of bluffs: the game of two parties gives its curve."""

import accord
import pytest
from accord.analysis.measures.incentives import incentives
from accord.experiments.studies import studies

STUDY = studies["bluffs"]
# the gain from a bluff in one session, against an honest party and against a bluffer
GAMES = dict(zip(STUDY.factors["conduct"], [(4, 4), (6, -6), (8, -4)], strict=True))


def test_the_game_of_two_parties():
    factors = {**STUDY.factors, "network": "path(n=2)", "traitors": [0, 1, 2]}
    result = accord.sweep("negotiation", factors, replicates=6, record=["parties"])
    rows = result.parties.query("step > 0").merge(result.runs[["run", "conduct", "traitors"]])
    # a random party has both seats equally often
    gains = rows.groupby(["conduct", "traitors", "traitor", "side"])["gain"].agg(["mean", "nunique"])
    assert (gains["nunique"] == 1).all()
    for conduct, game in GAMES.items():
        own = gains["mean"][conduct].groupby(["traitors", "traitor"]).mean()
        assert (own[1, True] - own[0, False], own[2, True] - own[1, False]) == game


@pytest.mark.heavy
def test_the_curve_on_a_ring_is_that_of_two_such_games():
    factors = {"conduct": "bluff(share=0.6)", "network": "ring(n=4)", "traitors": [*range(5)]}
    table = incentives.of(STUDY.but(factors=factors, replicates=20).run())
    for row in table[:4].itertuples():
        assert row.temptation_low <= 2 * (6 - 12 * row.others / 3) <= row.temptation_high
    (point,) = table[4:].itertuples()
    assert point.kind == "stable"
    assert point.share_low < 0.5 < point.share_high
    assert point.welfare_low < 0.75 < point.welfare_high


def test_a_large_bluff_survives_a_tough_tactic_if_the_deadline_is_long():
    """Against the tactic, the bluff earns 19 rather than 12; against itself, it earns 0 rather than 5."""
    factors = {"domain": STUDY.factors["domain"], "tactic": STUDY.factors["tactic"], "deadline": 100}
    menu = ["bluff(share=0.75)", "time-dependent(beta=0.05)"]
    game = accord.incentives("negotiation", factors, menu=menu, budget=0, replicates=1, checks=2)
    assert game.equilibria["share"].round(4).tolist() == [0.5833, 0.4167]
