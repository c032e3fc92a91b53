"""The model `price-ledger`: runs worked out by hand, its agents, its checks, and its use with Mesa and sweeps."""

import pickle

import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError, Negotiator, Server, Traitor, deals, sweep
from accord.agents import Mechanism, NoEffectWarning, SettingWarning
from accord.agents.mechanisms import mechanisms
from accord.models import PriceLedger

pytestmark = pytest.mark.quick

PATH = {"network": "path(n=5)", "witnesses": [0], "traitors": 1, "placement": "last", "pairs": 1, "rng": 1}


def test_the_agents_are_negotiators_servers_and_traitors():
    model = PriceLedger(traitors=4, pairs=3, rng=1).run()
    assert [len(model.agents.select(agent_type=kind)) for kind in (Negotiator, Server, Traitor)] == [6, 32, 4]
    assert model.prices == deals(model)["price"].tolist()
    assert len(set(model.prices)) == 3
    witness, *_ = model.agents.select(lambda agent: agent.node in model.witness_nodes, agent_type=Server)
    assert witness.ledger == tuple(model.prices)
    assert witness.opinion == model.prices[0]
    assert len(model.witness_nodes) == 13


class Deaf(Mechanism):
    def learn(self, entry, inbox):
        pass


def test_a_sweep_can_gain_its_first_own_mechanism(tmp_path):
    sweep("price-ledger", {"mechanism": ["quorum"]}, seed=1, out=tmp_path)
    result = sweep("price-ledger", {"mechanism": ["quorum", Deaf]}, seed=1, out=tmp_path)
    assert [session["runs"] for session in result.sessions] == [[[0, 0]], [[1, 1]]]
    result.replay(0)


def test_a_race_along_a_path():
    """The lie reaches servers 3 and 2 in rounds 2 and 3, and the truth reaches server 1 in round 3."""
    model = PriceLedger(**PATH, mechanism="quorum(size=1)").run()
    [price] = model.prices
    assert [model.ledger(node) for node in range(5)] == [
        (price,),
        (price,),
        (1.5 * price,),
        (1.5 * price,),
        (),
    ]
    outcome = model.outcome()
    assert [outcome[f"{kind}_share"] for kind in ("true", "false", "missing")] == [1 / 3, 2 / 3, 0]
    assert outcome["price_error"] == pytest.approx(price / 3)
    assert (outcome["messages"], outcome["rounds"], outcome["traitor_witnesses"]) == (1 + 3 * 2, 3, 0)
    assert model.step_columns()["false_share"][1:4].tolist() == [0, 1 / 3, 2 / 3]
    assert model.step_columns()["disagreement"][-1] == price / 2
    assert model.verdict.violated == ("agreement", "validity")
    assert model.verdict["validity"].witnesses == (2,)
    assert [judgement.step for judgement in model.verdict.values()] == [2, 2, 3]
    parties = pd.DataFrame(model.party_columns())
    assert parties["role"].tolist() == [*["server"] * 4, "traitor", "seller", "buyer"]
    assert parties["true_entries"].tolist() == [1, 1, 0, 0, 0, 0, 0]
    assert parties["false_entries"].tolist() == [0, 0, 1, 1, 0, 0, 0]


def test_trajectories_have_each_entry_at_each_step():
    factors = {name: [value] for name, value in PATH.items() if name != "rng"}
    result = sweep(
        "price-ledger", factors | {"mechanism": "quorum(size=1)", "pairs": [2, 1]}, record="trajectories"
    )
    for column, price in zip(["entry", "entry_1"], result.replay(0).prices, strict=True):
        entries = result.parties.query("run == 0 and party < 5").pivot(
            index="step", columns="party", values=column
        )
        assert (entries / price).fillna(0).to_numpy().tolist() == [
            [0, 0, 0, 0, 0],
            [1, 0, 0, 0, 0],
            [1, 0, 0, 1.5, 0],
            [1, 1, 1.5, 1.5, 0],
            [1, 1, 1.5, 1.5, 0],
        ]


def test_converging_opinions_violate_validity_from_the_step_since_which_they_are_false():
    """The guesses are false, the opinions pass through the tolerance, and a small lie then pulls them out again."""
    settings = {
        "mechanism": "averaging",
        "network": "path(n=3)",
        "conduct": "misreport(factor=1.021)",
        "guess_error": 0.05,
    }
    models = [PriceLedger(**PATH | settings | {"rng": seed}).run() for seed in range(12)]
    for model in models:
        false, step = model.step_columns()["false_share"], model.verdict["validity"].step
        assert false[step - 1] == 0
        assert false[step:].all()
    assert any(
        model.step_columns()["false_share"][2] and model.verdict["validity"].step > 2 for model in models
    )


def test_a_sweep_warns_once_if_a_tactic_closes_no_deal():
    with pytest.warns(SettingWarning, match="tactic=tit-for-tat, the negotiators closed no deal") as warned:
        sweep("price-ledger", {"tactic": ["tit-for-tat", "time-dependent"]}, replicates=2)
    assert len(warned) == 1


def test_a_quorum_that_stalls_violates_only_termination():
    model = PriceLedger(**PATH).run()
    assert (model.verdict.violated, model.outcome()["missing_share"]) == (("termination",), 1)
    assert not model.verdict["validity"].vacuous  # server 3 has refused a lie
    assert PriceLedger(**PATH, conduct="silent").run().verdict["validity"].vacuous
    assert np.isnan(model.outcome()["price_error"])


def test_each_signed_vote_crosses_each_link_once():
    model = PriceLedger(mechanism="signed-quorum", network="ring(n=9)", witnesses=4, pairs=2, rng=1).run()
    assert model.outcome()["messages"] == 4 * 2 * 18


def test_one_step_of_trimmed_averaging():
    mechanism = mechanisms.choose("trimmed-averaging")
    assert mechanism.trusted(5, [9, 1, 5, 7, 2]) == [2, 5, 7]
    assert mechanism.trusted(0, [3, 1, 2]) == [1, 2]
    assert mechanism.trusted(5, [5, 5]) == [5, 5]


def test_trimming_nothing_is_plain_averaging():
    plain, trimmed = (
        PriceLedger(**PATH, mechanism=name).run() for name in ("averaging", "trimmed-averaging(f=0)")
    )
    assert trimmed.audit.recorded == pytest.approx(plain.audit.recorded)


def test_opinions_that_still_converge_are_not_judged():
    verdict = PriceLedger(**PATH, mechanism="averaging", max_steps=5).run().verdict
    assert {str(judgement.status) for judgement in verdict.values()} == {"inconclusive"}


@pytest.mark.parametrize(("tolerance", "false"), [(0.01, 2 / 3), (0.029, 2 / 3), (0.03, 0)])
def test_a_lie_within_the_tolerance_counts_as_true(tolerance, false):
    settings = {"conduct": "misreport(factor=1.03)", "relative_tolerance": tolerance}
    assert PriceLedger(**PATH, mechanism="quorum(size=1)", **settings).run().outcome()["false_share"] == false


@pytest.mark.parametrize("mechanism", mechanisms)
@pytest.mark.slow
def test_honest_traitors_change_no_ledger(mechanism):
    control, plain = (
        PriceLedger(mechanism=mechanism, traitors=count, conduct="honest", rng=2) for count in (5, 0)
    )
    assert control.run().opinions.tolist()[:36] == plain.run().opinions.tolist()[:36]
    assert not set(control.audit.learners) & set(control.traitors)


@pytest.mark.parametrize("mechanism", ["averaging", "signed-quorum", "merkle"])
def test_no_mechanism_notices_a_bluff(mechanism):
    honest, sellers, buyers = (
        PriceLedger(mechanism=mechanism, rng=3, **bluff).run().outcome()
        for bluff in ({}, {"seller_bluff": 0.2}, {"buyer_bluff": 0.2})
    )
    assert buyers["price"] < honest["price"] < sellers["price"]
    assert buyers["true_share"] == sellers["true_share"] == 1


def test_a_run_without_a_deal_tests_nothing():
    with pytest.warns(SettingWarning, match="closed no deal"):
        model = PriceLedger(mechanism="merkle", traitors=3, seller_bluff=1, rng=1).run()
    assert (model.clock, model.outcome()["deals"]) == (1, 0)
    assert np.isnan(model.outcome()["true_share"])
    assert all(judgement.vacuous for judgement in model.verdict.values())


@pytest.mark.parametrize(
    "settings",
    [
        {"conduct": "equivocating", "mechanism": "merkle", "network": "circulant(n=36, offsets=[1, 18])"},
        {"conduct": "replaying", "mechanism": "signed-quorum", "pairs": 2, "seller_bluff": 0.6},
    ],
    ids=["an odd number of neighbours", "a single deal"],
)
@pytest.mark.slow
def test_traitors_do_not_deliver_the_true_price_by_accident(settings):
    lying, silent = (
        PriceLedger(**settings | other, traitors=18, rng=1).run().outcome()
        for other in ({}, {"conduct": "silent"})
    )
    assert lying["true_share"] == silent["true_share"] < 1


def test_an_equivocating_traitor_tells_its_neighbours_different_prices():
    settings = {
        "network": "star(n=5)",
        "witnesses": [0],
        "traitors": 1,
        "placement": "first",
        "guess_error": 0.3,
    }
    model = PriceLedger(**settings, mechanism="quorum(size=1)", conduct="equivocating", rng=1).run()
    assert model.audit.recorded == pytest.approx(np.outer([0.7, 0.9, 1.1, 1.3], model.prices))


def test_traitors_have_their_own_conducts_by_name():
    network = nx.path_graph(["ann", "bob", "cy", "dee", "eve"])
    conduct = {"ann": "misreport(factor=2)", "eve": "stubborn(value=7)"}
    model = PriceLedger(
        network=network, witnesses=["cy"], conduct=conduct, mechanism="quorum(size=1)", pairs=3, rng=1
    ).run()
    assert model.ledger(1) == tuple(2 * price for price in model.prices)
    assert model.ledger(3) == (7, 7, 7)
    assert model.recorded().run["affected"] == "agreement: bob; validity: bob"


def test_the_worst_placement_cuts_off_the_most_servers():
    settings = PATH | {"witnesses": [1], "placement": "worst(draws=30, of=random)", "network": "path(n=6)"}
    assert PriceLedger(**settings, mechanism="merkle").traitors.tolist() == [1]


def test_a_copy_continues_like_the_original():
    model = PriceLedger(mechanism="signed-quorum", traitors=9, conduct="random", rng=1)
    model.run_for(2)
    assert pickle.loads(pickle.dumps(model)).run().recorded() == model.run().recorded()


class Gullible(Mechanism):
    def learn(self, entry, inbox):
        if entry.price is None and inbox:
            entry.price = inbox[0].value
            entry.say(entry.price)


def test_a_sweep_varies_the_witnesses_and_takes_a_class_of_the_user():
    factors = {"mechanism": [Gullible, "merkle"], "witnesses": [1, [0, 1]], "network": "path(n=5)"}
    result = sweep("price-ledger", factors | {"traitors": 1, "placement": "last"})
    assert result.runs["witnesses"].tolist() == ["1", "[0, 1]"] * 2
    assert result.runs["false_share"].tolist()[1::2] == [0.5, 0]
    assert result.replay(1).outcome()["false_share"] == 0.5


def test_batch_run_collects_the_shares():
    parameters = {"mechanism": ["quorum(size=1)", "merkle"], "network": "path(n=5)", "witnesses": [[0]]}
    rows = mesa.batch_run(
        PriceLedger, parameters | {"traitors": 1, "placement": "last"}, display_progress=False
    )
    assert [row["false_share"] for row in rows] == [2 / 3, 0]


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"witnesses": 36}, "use 1 to 35 witnesses, not 36"),
        ({"witnesses": []}, "use 1 to 35 witnesses, not 0"),
        ({"witnesses": [1, 1]}, "contains a server twice"),
        ({"witnesses": [36]}, "witnesses: .*36"),
        ({"traitors": 36}, "use traitors <= 35"),
        (
            {"traitors": 1, "conduct": "delaying"},
            "does not say which price a server claims; use one of .*forging",
        ),
        ({"traitors": 1, "conduct": "replaying(after=2)"}, "only to message protocols; use replaying"),
        ({"traitors": 1, "conduct": "replaying"}, "use pairs=2 or more"),
        ({"traitors": 1, "conduct": "forging + replaying"}, "use one of the two"),
        ({"traitors": 1, "conduct": "crash(at=2, recover=1)"}, r"never restart; use crash\(at=2\)"),
        ({"channel": "loss + leader-partition"}, "have no leader"),
        ({"channel": "partition(groups=[[36]])"}, "no party 36"),
        ({"tactic": "equilibrium"}, "works only in the model negotiation"),
        ({"network": "failing(of=ring)"}, "work only in averaging and vectors"),
    ],
)
def test_invalid_settings_are_refused_before_the_run(settings, message):
    with pytest.raises(InputError, match=message):
        PriceLedger.Scenario(**settings)


@pytest.mark.parametrize(
    "settings", [{"guess_error": 0.2}, {"patience": 7}, {"traitors": 1, "conduct": "misreport(factor=1)"}]
)
def test_a_setting_without_effect_warns(settings):
    with pytest.warns(NoEffectWarning, match="has no effect"):
        PriceLedger(**settings, rng=1)
