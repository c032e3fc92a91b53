"""Sessions that depend on each other: capacities, outside options and rival offers."""

import copy
import pickle
from collections import Counter

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.agents import InputError, NoEffectWarning
from accord.agents.bargaining.speaking import Speaking
from accord.agents.bargaining.tactics.stubborn import Stubborn
from accord.agents.bargaining.view import Answer
from accord.models import Negotiation
from accord.models.bargaining.alternatives import Alternatives
from accord.models.bargaining.session import Table
from accord.models.bargaining.stability import STABILITY
from accord.models.deals.deal import Ending

pytestmark = pytest.mark.quick

LINEAR, STAR = "time-dependent(beta=1)", "star(n=9)"
PIE = {"domain": "pie(size=24, steps=24)", "tactic": LINEAR, "capacity": 1}
LIAR = {"traitors": 1, "placement": "first", "conduct": "inventing(share=0.8)"}


def run(network=STAR, rng=1, **given):
    return Negotiation(network=network, rng=rng, **PIE | given).run()


def flat(limits, cost, **given):
    """Return a negotiation between an owner, which is node 0, and applicants with these limits."""
    people = pd.DataFrame({"limit": [cost, *limits], "role": ["seller"] + ["buyer"] * len(limits)})
    people.insert(0, "name", [f"p{node}" for node in people.index])
    domain = "trade(value=attribute(name=limit), cost=attribute(name=limit))"
    return Negotiation(parties=people, roles="attribute(name=role)", domain=domain, capacity=1, **given)


@pytest.mark.parametrize("network", ["path(n=4)", STAR, "ring(n=5)"])
@pytest.mark.parametrize("tactic", [LINEAR, "random", "micro"])
def test_a_capacity_that_does_not_bind_changes_nothing(network, tactic):
    linked = run(network, tactic=tactic, capacity=8, rival_offers="told")
    alone = run(network, tactic=tactic, rivals=tactic, capacity=None)
    assert [table.offers for table in linked.tables] == [table.offers for table in alone.tables]
    unknown = dict.fromkeys(STABILITY)  # only runs with a capacity have these columns
    assert repr(linked.outcome() | unknown) == repr(alone.outcome() | unknown)


@pytest.mark.parametrize("seed", range(12))
@pytest.mark.slow
def test_no_party_exceeds_its_capacity_and_no_honest_party_loses(seed):
    rng = np.random.default_rng(seed)
    capacities = rng.integers(1, 4, 8).tolist()
    model = run(
        nx.gnm_random_graph(8, 16, seed),
        seed,
        domain="random(issues=2, reservation=0.3, discount=0.98)",
        capacity=capacities,
        tactic=rng.choice([LINEAR, "micro", "random", "tit-for-tat"]).item(),
        rival_offers=rng.choice(["told", "signed"]).item(),
        information=rng.choice(["private", "complete"]).item(),
        traitors=2,
        conduct=rng.choice(["inventing", "bluff", "shill", "inventing + breach", "silent"]).item(),
        deadline=20,
    )
    signed = Counter(node for deal in model.deals if deal.outcome is not None for node in deal.parties)
    assert signed
    assert all(count <= capacities[node] for node, count in signed.items())
    assert (model.gains()[model.honest] >= 0).all()
    assert not model.verdict.violated
    for deal in model.deals:
        assert deal.ending is not Ending.OUTBID or any(
            signed[node] == capacities[node] for node in deal.parties
        )


def test_the_judge_sees_a_party_with_too_many_deals(monkeypatch):
    monkeypatch.setattr(Alternatives, "note_round", lambda self, index: ())
    assert run().verdict.violated == ("within_capacity",)


@pytest.mark.parametrize("domain", [PIE["domain"], "pie(steps=24, reservation=[0.3, 0.1])"])
def test_the_outside_option_is_the_offer_that_a_deal_would_replace(monkeypatch, domain):
    model, checked = (
        Negotiation(
            network="complete(n=6)", rng=1, **PIE | {"capacity": 2, "tactic": "random", "domain": domain}
        ),
        [],
    )
    consider = Table.consider

    def compared(table, outside, told):
        for node, option in zip(table.nodes, outside, strict=True):
            free = 2 - sum(node in deal.parties for deal in model.deals if deal.outcome is not None)
            others = [
                each for each in model.tables if node in each.nodes and each is not table and not each.deal
            ]
            seats = [(each, each.nodes.index(node)) for each in others]
            gains = [
                other.worth(seat, other.heard[seat][-1]) - other.profiles[seat].reservation
                for other, seat in seats
                if other.heard[seat]
            ]
            assert option == sorted([*gains, 0, 0], reverse=True)[free - 1]
            checked.append(option)
        consider(table, outside, told)

    monkeypatch.setattr(Table, "consider", compared)
    model.run()
    assert len(set(checked)) > 3


def test_the_hub_of_a_star_gains_from_its_alternatives():
    assert {run(rng=seed).gains()[0] for seed in range(3)} == {20}
    assert {run(rng=seed, rival_offers="told").gains()[0] for seed in range(5)} == {24}
    assert run(capacity=8).gains().tolist() == [96] + [12] * 8
    assert run(capacity=[3] + [1] * 8).outcome()["deals"] == 3


@pytest.mark.heavy
@pytest.mark.slow
def test_each_leaf_wins_equally_often():
    given = {"network": "star(n=4)", "deadline": 8}
    scenario = Negotiation.Scenario(**PIE | given)
    winners = Counter(int(Negotiation(scenario, rng=seed).run().gains()[1:].argmax()) for seed in range(240))
    assert all(55 < winners[leaf] < 105 for leaf in range(3))  # 80, with a standard deviation of 7.3


def test_the_inner_nodes_of_a_path_get_the_root_of_a_cubic():
    share = run("path(n=4)", domain="pie(steps=2000)", deadline=1000).gains()[1]
    (root,) = (each.real for each in np.roots([1, -1, 2, -1]) if not each.imag)
    assert share == pytest.approx(root, abs=0.002)


def test_power_depends_on_tactics():
    assert run(tactic="micro").gains()[0] == 12
    for leaves in ("micro", "tit-for-tat"):
        given = {"tactic": leaves, "tactics": {"0": LINEAR}}
        assert run(**given).gains()[0] <= 12
        assert run(**given, rival_offers="told").gains()[0] == 24


def test_the_last_call_saves_a_deal(monkeypatch):
    given = {"tactic": "time-dependent(beta=9)", "rng": 1}
    model = flat([60, 60], 20, **given).run()
    assert (model.gains()[0], sorted(deal.ending for deal in model.deals)) == (39, ["agreed", "outbid"])
    monkeypatch.setattr(Table, "last_call", lambda table: None)
    assert flat([60, 60], 20, **given).run().outcome()["deals"] == 0


def test_the_order_in_the_last_round_does_not_decide_who_is_outbid():
    for seed in range(6):  # p2 never concedes, and p1 signs in the last round
        given = {"tactic": "time-dependent(beta=9)", "tactics": {"p0": "stubborn", "p2": "stubborn"}}
        model = flat([100, 60], 20, deadline=2, rng=seed, **given).run()
        assert sorted(deal.ending for deal in model.deals) == ["agreed", "outbid"]
        assert (model.outcome()["tables"], model.verdict.agreement.value) == (1, "held")


def test_signatures_stop_invented_offers():
    told, signed = (run("path(n=2)", rival_offers=kind, **LIAR) for kind in ("told", "signed"))
    assert (told.gains()[0], told.outcome()["caught_by"]) == (20, "")
    assert (signed.gains()[0], signed.outcome()["caught_by"]) == (12, "proof")
    honest = run(rival_offers="told")
    assert run(rival_offers="signed", **LIAR).gains().tolist() == honest.gains().tolist()


def test_signatures_stop_neither_a_bluff_nor_a_shill():
    given = {"tactic": LINEAR, "rivals": LINEAR, "rival_offers": "signed", "rng": 1}
    honest = flat([80, 30], 20, **given).run()
    bluff = flat([80, 30], 20, **given, **LIAR | {"conduct": "bluff(share=0.5)"}).run()
    shill = flat([80, 30], 20, **given, traitors=1, placement="given(nodes=[p2])", conduct="shill").run()
    assert honest.gains()[0] < min(bluff.gains()[0], shill.gains()[0])
    assert not bluff.caught
    assert not shill.caught


def test_outbid_sessions_do_not_count_as_failures():
    model = run(
        record=["steps", "trajectories"],
        traitors=8,
        placement="given(nodes=[1,2,3,4,5,6,7,8])",
        conduct="bluff(share=0)",
    )
    found = model.outcome()
    wanted = {
        "tables": 1,
        "outbid": 7,
        "deals": 1,
        "total_gain": 24,
        "welfare": 24,
        "realised_efficiency": 1,
        "caught": 0,
    }
    assert {name: found[name] for name in wanted} == wanted
    assert np.isnan(found["honest_due"])
    assert (model.verdict.agreement.value, model.step_columns()["disagreement"][-1]) == ("held", 0)
    assert sorted(model.opinions) == [0] * 7 + [4, 20]
    parties = pd.DataFrame(model.party_columns()).groupby("party")["outside"].max()
    assert parties[0] >= 19
    assert not parties[1:].any()


def test_efficiency_compares_with_the_best_choice_of_partners():
    model = flat([90, 60], 20, tactics={"p1": "stubborn", "p2": LINEAR}, rng=1).run()
    assert model.outcome()["realised_efficiency"] == pytest.approx(40 / 70)
    assert run("ring(n=5)").outcome()["realised_efficiency"] == 1  # two deals, and not two and a half


@pytest.mark.slow
def test_the_first_results_show_the_gain_of_each_side():
    factors = {"domain": "trade(value=70, cost=30)", "roles": {"0": "buyer", "*": "seller"}, "capacity": 1}
    factors |= {"network": ["star(n=2)", "star(n=4)"], "tactic": LINEAR, "rivals": LINEAR}
    result = accord.sweep("negotiation", factors, seed=1)
    table = result.summary()
    assert "honest_gain" not in table  # it falls from 20 to 10, although the buyer gains
    assert table["first_role_gain"][0] == 20 < table["first_role_gain"][1]
    assert (table["first_role_gain"] + table["other_roles_gain"] * [1, 3]).tolist() == pytest.approx([40, 40])
    assert result.runs["deal"].tolist() == [f"price={70 - gain}" for gain in table["first_role_gain"]]
    assert "honest_gain" in accord.sweep("negotiation", {"domain": "flat"}).summary()


def test_a_party_that_reads_sees_the_rival_offers():
    questions = []

    class Reader(Speaking):
        def reply(self, question):
            questions.append(question)
            return (Answer.LEAVE if question.view.round > 60 else int(question.view.profile.order[0])), ""

    run("path(n=4)", tactics={"1": Reader()}, rival_offers="told")
    assert len({each.rules for each in questions}) <= 2  # one for each seat
    assert all("Without a deal, you get 0 points" in each.rules for each in questions)
    assert "limited number of deals" in questions[0].rules
    assert "rival" not in questions[0].situation
    asked = next(each for each in reversed(questions) if each.view.told and each.view.outside)
    assert f"offered you a deal with {asked.view.outside:g} points" in asked.situation
    assert f"({23 - asked.view.told:g} points for you)" in asked.situation.partition("This beats it")[2]


def test_a_copy_goes_on_like_the_original():
    model = Negotiation(network="petersen", rng=1, rival_offers="told", **PIE | LIAR)
    model.run_for(10)
    twins = copy.deepcopy(model), pickle.loads(pickle.dumps(model))
    assert twins[0].run().deals == twins[1].run().deals == model.run().deals


@pytest.mark.slow
def test_a_sweep_has_the_parameters_and_the_property(tmp_path):
    factors = PIE | {
        "network": "star(n=3)",
        "capacity": [1, 2, [1, 1, 1]],
        "rival_offers": ["hidden", "told"],
    }
    result = accord.sweep("negotiation", factors, out=tmp_path)
    assert result.runs["total_gain"].tolist() == [24, 24, 48, 48, 24, 24]
    assert (result.runs["deals"] == result.runs["tables"]).all()
    assert accord.Result(tmp_path).replay(5).gains()[0] > 20


@pytest.mark.parametrize(
    ("given", "fix"),
    [
        ({"procedure": "monotonic-concession"}, "omit procedure"),
        ({"network": "complete(n=3)", "domain": "random(parties=3)"}, "a network that is not complete"),
        ({"tactic": "equilibrium", "information": "complete"}, "use another tactic"),
        ({"discounting": "deals"}, "omit discounting"),
        ({"rivals": "micro"}, "use tactic for all parties"),
        ({"domain": "trade"}, "add roles="),
        ({"capacity": -1}, "capacity"),
        ({"capacity": [1.5] * 9}, "whole numbers"),
        ({"capacity": [1, 2]}, "one value for each party"),
        (LIAR, "use rival_offers=told"),
        (LIAR | {"conduct": "inventing + forging", "rival_offers": "told"}, "only changes messages"),
    ],
)
def test_what_has_no_meaning_is_refused(given, fix):
    with pytest.raises(InputError, match=fix):
        Negotiation.Scenario(network=STAR, **PIE).but(**given)


def test_rival_offers_without_a_capacity_get_a_warning():
    with pytest.warns(NoEffectWarning, match="use capacity=1"):
        Negotiation(rival_offers="told")


def told_to_each_seat(**given):
    """Return the first rival offer that each seat hears of if all parties ask for 16 of 20, and the model."""
    told = [0, 0]

    class Hearing(Stubborn):
        def bid(self, view):
            told[view.seat] = told[view.seat] or view.told
            return int(view.profile.above(16))

    domain = "pie(size=20, steps=20, reservation=[2, 3])"
    return told, run(domain=domain, tactic=Hearing(), rivals=Hearing(), deadline=6, **given)


@pytest.mark.parametrize(("liar", "told"), [(0, [0, (20 - 2) / 4]), (1, [(20 - 3) / 4, 0])])
def test_an_invented_offer_is_a_share_of_the_greatest_gain(liar, told):
    given = {"network": "path(n=2)", "capacity": None, "traitors": 1, "placement": f"given(nodes=[{liar}])"}
    assert told_to_each_seat(**given, conduct="inventing(share=0.25)", rival_offers="told")[0] == told
    heard, model = told_to_each_seat(**given, conduct="inventing(share=0.25)", rival_offers="signed")
    assert (heard, model.caught) == ([0, 0], {liar: "proof"})
    assert "limited number" not in model.tables[0].rules


@pytest.mark.parametrize(
    ("hub", "leaf", "told"), [("first", "second", [0, 4 - 2]), ("second", "first", [4 - 3, 0])]
)
def test_only_hidden_rival_offers_stay_unknown(hub, leaf, told):
    given = {"network": "star(n=3)", "roles": {0: hub, "*": leaf}}
    assert told_to_each_seat(**given)[0] == [0, 0]
    assert told_to_each_seat(**given, rival_offers="signed")[0] == told


def test_a_coin_sets_the_seats_and_chance_sets_the_order_of_sessions():
    hub_first = sum(table.nodes[0] == 0 for table in run("star(n=101)", deadline=1).tables)
    assert 28 < hub_first < 72  # 50, with a standard deviation of 5
    given = {"roles": {0: "first", "*": "second"}, "deadline": 2, "rivals": LINEAR}
    assert len({run(rng=seed, **given).deals[0].parties for seed in range(6)}) > 1


@pytest.mark.parametrize(
    "procedure", ["alternating-offers", "deferred-acceptance", "deferred-acceptance(proposers=second)"]
)
@pytest.mark.parametrize(
    ("capacity", "signed"), [([2, 0, 1, 1], [(0, 2), (0, 3)]), ([1, 0, 0, 1], [(0, 3)]), (0, [])]
)
def test_a_party_without_a_place_signs_nothing_and_blocks_nobody(procedure, capacity, signed):
    roles = {"0": "buyer", "1": "buyer", "*": "seller"}
    given = {"domain": "trade(value=80, cost=30)", "procedure": procedure, "capacity": capacity}
    model = Negotiation(network="complete(n=4)", roles=roles, rng=1, **given).run()
    assert sorted(table.nodes for table in model.tables if table.agreed is not None) == signed
    assert not any(len(table) for table in model.tables if 1 in table.nodes)
    outcome = model.outcome()
    assert (outcome["outbid"], outcome["best_gain"]) == (4 - len(signed), 50 * len(signed))
    assert (outcome["blocking_pairs"], model.verdict.within_capacity) == (0, "held")
    assert model.verdict["agreement"].vacuous == (not signed)


def test_a_sweep_can_begin_at_the_capacity_0():
    factors = PIE | {"network": "star(n=4)", "capacity": [0, 1, 2]}
    result = accord.sweep("negotiation", factors, seed=1, record=["trajectories"], progress=False)
    assert result.runs["deals"].tolist() == [0, 1, 2]
    assert len(result.summary()) == 3
