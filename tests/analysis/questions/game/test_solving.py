"""Menus with known equilibria. The theory of the auctions is in Krishna, Auction Theory, chapter 2."""

import accord
import pandas as pd
import pytest
from accord.core.errors import InputError, SettingWarning
from accord.models.market.valuations.given import Schedules

PIE = {"domain": "pie(size=24, steps=24)", "tactic": "time-dependent(beta=1)", "deadline": 24}
EXACT = {"budget": 0, "replicates": 1, "checks": 2}
MARKET = {"trader": "truthful", "periods": 60}
FIRST_PRICE = {**MARKET, "valuation": "private-values(buyers=3, redraw=true)", "institution": "first-price"}
TWO_BIDDERS = {"trader": "truthful", "periods": 1, "institution": "first-price"}
TWO_BIDDERS["valuation"] = Schedules(values=((100,), (100,)), costs=((0,),), low=0, high=100)


def bluffs(*shares):
    return ["honest", *(f"bluff(share={share})" for share in shares)]


def shares(found, kind="stable"):
    rows = found.equilibria[found.equilibria["kind"] == kind].round(4).groupby("equilibrium")
    return [
        own.set_index(["role", "strategy"])["share"].rename_axis([None, None]).to_dict() for _, own in rows
    ]


def used(found, kind="stable"):
    return [[*each] for each in shares(found, kind)]


@pytest.mark.heavy
def test_three_bluffs_in_one_game():
    found = accord.incentives("negotiation", PIE, menu=bluffs(0.4, 0.6, 0.75), **EXACT)
    honest, small, _, large = (("party", name) for name in bluffs(0.4, 0.6, 0.75))
    assert shares(found) == [{small: 1}, {honest: 0.3333, large: 0.6667}]
    assert shares(found, "unstable") == [{honest: 0.375, small: 0.125, large: 0.5}]  # as in nashpy
    wholes = found.equilibria.groupby("equilibrium").first()
    assert wholes["welfare"].tolist() == pytest.approx([1, 5 / 9, 5 / 8])
    assert wholes[["regret", "regret_high"]].to_numpy() == pytest.approx(0, abs=1e-6)
    assert found.payoffs.query("profile == 3")["payoff"].tolist() == [4, 20]
    assert found.converged == 1
    assert "33.3 % honest, 66.7 % bluff(share=0.75)" in str(found)
    assert len(found.plot().axes) == 3


@pytest.mark.heavy
def test_nobody_bluffs_if_an_honest_party_may_concede_late():
    menu = {"party": [*bluffs(0.4, 0.75), "time-dependent(beta=0.05)"]}
    assert used(accord.incentives("negotiation", PIE, menu=menu, **EXACT)) == [[("party", menu["party"][-1])]]


@pytest.mark.heavy
def test_three_bidders_shade_a_first_price_by_a_third():
    found = accord.incentives(
        "market", FIRST_PRICE, menu={"buyer": bluffs(0.15, 0.333, 0.55)}, **EXACT | {"replicates": 2}
    )
    assert used(found, "undecided")[:2] == [
        [("buyer", f"bluff(share={share})"), ("seller", "honest")] for share in (0.333, 0.55)
    ]
    assert found.equilibria["payoff"][1] / 60 == pytest.approx(50, abs=3)  # the revenue
    assert "No best replies were searched" in str(found)


def test_the_checks_overrule_an_unlucky_payoff_table():
    """With uniform limits, a small bluff is dominant. The table of seed 0 suggests that only one party should bluff."""
    found = accord.incentives("negotiation", {"domain": "trade"}, menu=["honest", "bluff"], budget=0, seed=0)
    assert set(found.equilibria["kind"]) == {"undecided"}


def test_one_replicate_of_a_random_game_leaves_the_equilibria_undecided():
    found = accord.incentives("market", FIRST_PRICE | {"periods": 3}, menu={"buyer": bluffs(0.3)}, **EXACT)
    assert set(found.equilibria["kind"]) == {"undecided"}
    assert "Candidate 1 is undecided" in str(found)
    assert "use more replicates" in str(found)


@pytest.mark.heavy
def test_a_best_reply_removes_the_false_equilibrium_of_the_first_price():
    """Two bidders who bid 30 expect 35 each. A bid of 66.7 would earn less, but one of 40 to 60 earns more."""
    factors, menu = TWO_BIDDERS | {"conduct.share": "0.4..0.6"}, {"buyer": bluffs(0.333, 0.7)[1:]}
    found = accord.incentives("market", factors, menu=menu, budget=6, replicates=1, checks=2)
    assert found.replies["added"].tolist()[:2] == [False, True]
    assert "bluff(share=0.7)" not in {*found.equilibria["strategy"]}
    assert ("buyer", "bluff(share=0.333)") in [each[0] for each in used(found)]


@pytest.mark.heavy
def test_the_seller_of_a_second_price_auction_sets_a_reserve_price_of_half():
    auction = {**MARKET, "valuation": "private-values(buyers=2, redraw=true)", "institution": "second-price"}
    menu = {"buyer": bluffs(0.5), "seller": bluffs(0.25, 0.5, 0.75)}
    found = accord.incentives("market", auction, menu=menu, **EXACT | {"replicates": 8})
    assert used(found) == [[("buyer", "honest"), ("seller", "bluff(share=0.5)")]]
    assert found.equilibria["welfare"][0] == pytest.approx(7 / 8, abs=0.03)


@pytest.mark.heavy
def test_both_sides_of_a_double_auction_bluff_a_little():
    auction = {
        **MARKET,
        "valuation": "uniform(buyers=1, sellers=1, redraw=true)",
        "institution": "call-auction",
    }
    found = accord.incentives("market", auction, menu=bluffs(0.1, 0.2, 0.333), **EXACT | {"replicates": 12})
    # a neighbouring bluff earns almost as much
    assert used(found, "undecided") == [[("buyer", "bluff(share=0.2)"), ("seller", "bluff(share=0.2)")]]
    assert found.equilibria["welfare"][0] == pytest.approx(27 / 32, abs=0.03)
    assert 0.005 < found.equilibria["welfare_se"][0] < 0.02


@pytest.mark.heavy
def test_random_seats_on_a_ring_give_the_game_of_two():
    ring = PIE | {"network": "ring(n=6)"}
    found = accord.incentives("negotiation", ring, menu=bluffs(0.75), budget=0, replicates=30, checks=30)
    assert shares(found)[0]["party", "honest"] == pytest.approx(1 / 3, abs=0.06)
    assert 0 < found.equilibria["regret"][0] < found.equilibria["regret_high"][0] < 4
    table, regrets = (each.runs["seed"] for each in found.sweeps.values())
    assert (table.nunique(), regrets.nunique(), {*table} & {*regrets}) == (30, 30, set())


class Low(accord.Traitor):
    def __init__(self, model, cut=0.1):
        super().__init__(model)
        self.cut = cut

    def name_price(self, turn):
        return turn.value * (1 - self.cut)


@pytest.mark.heavy
def test_the_search_varies_the_parameter_of_an_own_class(tmp_path):
    """Two bidders with the same value outbid each other, and the same call continues in its folder."""
    call = {"model": "market", "factors": TWO_BIDDERS | {"conduct.cut": "0.07..0.09"}, "out": tmp_path}
    call |= {"menu": {"buyer": ["bluff(share=0.5)", Low]}, "budget": 2, "replicates": 1, "checks": 2}
    found = accord.incentives(**call)
    assert found.replies["added"].tolist() == [False, True]
    assert ("buyer", found.menu["buyer"][-1]) in [each[0] for each in used(found)]
    assert ("buyer", "low") not in [each[0] for each in used(found)]
    assert "The search did not converge" in str(found)
    again = accord.incentives(**call)
    assert again.equilibria.equals(found.equilibria)
    for name, sweep in found.sweeps.items():
        assert accord.Result.open(tmp_path / name).runs.equals(sweep.runs)


class Village(accord.Society):
    """Each pair of neighbours plays a stag hunt, in which a traitor hunts hares."""

    def step(self):
        for pair in self.links():
            for agent in pair:
                self.hear(*pair, "gain")
                agent.gain += 3 if agent.conduct else 4 * (pair[0].conduct is pair[1].conduct)
        self.running = False


@pytest.mark.heavy
def test_a_society_with_two_workers():
    menu = ["honest", "silent"]
    found = accord.incentives(
        Village, {"network": "star(n=4)"}, menu=menu, **EXACT | {"replicates": 2}, workers=2
    )
    assert shares(found) == [{("party", "silent"): 1}, {("party", "honest"): 1}]
    assert shares(found, "unstable") == [{("party", "honest"): 0.75, ("party", "silent"): 0.25}]
    assert found.equilibria["basin"][0] == pytest.approx(0.75, abs=0.1)


@pytest.mark.heavy
def test_the_roles_of_a_society_have_their_own_shares():
    pair = {"network": "path(n=2)", "parties": pd.DataFrame({"name": [0, 1], "role": ["old", "young"]})}
    found = accord.incentives(Village, pair | {"conduct": "silent"}, budget=1, replicates=2, checks=2)
    assert found.equilibria["role"].tolist() == ["old", "young"] * 3
    assert found.equilibria["share"].tolist() == pytest.approx([0, 0, 0.25, 0.25, 1, 1])


@pytest.mark.heavy
def test_a_conduct_that_cannot_act_gives_a_warning(caplog):
    with pytest.warns(SettingWarning, match="conduct=ring has no effect"):
        accord.incentives("market", TWO_BIDDERS, menu={"seller": ["honest", "ring"]}, **EXACT)
    assert "the payoff table needs 2 runs for 2 profiles" in caplog.text


@pytest.mark.parametrize(
    ("factors", "menu", "message"),
    [
        ({}, bluffs(0.1, 0.2, 0.3), r"too large: .* needs [\d,]+ runs .* use fewer strategies"),
        ({}, {"byer": bluffs(0.1)}, "unknown role 'byer'; did you mean 'buyer'"),
        ({}, ["honest", "blufff"], "unknown strategy 'blufff'; did you mean 'bluff'"),
        ({}, ["honest", "bluff(shar=0.1)"], "did you mean 'share'"),
        ({}, ["bluff", "bluff(share=0.2)"], "two strategies with the name bluff"),
        ({}, {"buyer": "bluff"}, "must have a list of strategies"),
        ({}, {"buyer": ["bluff"]}, "nothing to choose"),
        ({}, ["honest", {"tactic": "micro"}], "unknown part of a strategy 'tactic'"),
        ({"traitors": 2}, bluffs(0.1), "traitors has no effect"),
        ({"periods": [1, 2]}, bluffs(0.1), "periods has several levels"),
        ({"conduct.cut": "0..0.5"}, {"buyer": bluffs(0.1)}, "conduct.cut has no effect"),
    ],
)
def test_an_invalid_game_is_refused_before_any_run(tmp_path, factors, menu, message):
    with pytest.raises(InputError, match=message):
        accord.incentives("market", factors, menu=menu, out=tmp_path / "game")
    assert not (tmp_path / "game").exists()


def test_a_name_in_two_catalogues_needs_its_kind():
    with pytest.raises(InputError, match="both a conduct and a tactic; write"):
        accord.incentives("negotiation", PIE, menu=["honest", "stubborn"], **EXACT)
    found = accord.incentives("negotiation", PIE, menu={"first": ["honest", {"tactic": "stubborn"}]}, **EXACT)
    assert found.menu == {"first": ["honest", "tactic stubborn"], "second": ["honest"]}
