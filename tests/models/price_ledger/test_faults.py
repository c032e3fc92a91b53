"""Crashes, channels and traitors among the witnesses."""

import networkx as nx
import numpy as np
import pytest
from accord import InputError, attack, sweep
from accord.agents.mechanisms import mechanisms
from accord.models import Averaging, PriceLedger

pytestmark = pytest.mark.quick

PATH = {"network": "path(n=5)", "witnesses": [0], "pairs": 1, "mechanism": "merkle"}
CHANNELS = [
    "loss(p=0.4)",
    "exponential(mean=3)",
    "duplication(p=0.7) + reordering(p=0.5)",
    "partition(groups=[[0, 1, 2, 3]], at=1, until=6, holds=true)",
    "bridge(at=0, until=3)",
    "heavy-tailed + loss(p=0.3) + stabilisation(at=8)",
]


def run(rng=1, **settings):
    return PriceLedger(**settings, rng=rng).run()


@pytest.mark.slow
@pytest.mark.parametrize("mechanism", mechanisms)
@pytest.mark.parametrize(
    ("one", "other"),
    [
        ({"conduct": "crash(at=0)"}, {"conduct": "silent"}),
        ({"conduct": "crash(at=5000)"}, {"conduct": "honest"}),
        ({"channel": "loss(p=0)"}, {}),
        ({"channel": "uniform(low=0.2, high=0.9)"}, {}),
    ],
)
def test_equivalent_faults_give_equal_records(mechanism, one, other):
    shared = {"mechanism": mechanism, "traitors": 4, "network": "torus(n=16)"}
    assert run(**shared, **one).recorded() == run(**shared, **other).recorded()


@pytest.mark.parametrize("head_start", [True, False])
@pytest.mark.parametrize(("at", "true"), [(2, 1 / 3), (2.5, 1), (3, 1)])
def test_a_server_forwards_only_what_it_learns_before_its_crash(at, true, head_start):
    """Server 2 hears the price in the third honest round."""
    model = run(**PATH, conduct={2: f"crash(at={at})"}, head_start=head_start)
    assert model.outcome()["true_share"] == true


def test_crashes_are_staggered_and_end_the_resends():
    settings = PATH | {"witnesses": [0, 4], "traitors": 2, "placement": "witnesses", "channel": "loss(p=1)"}
    assert run(**settings, conduct="crash(at=2, stagger=3)", resends=9).outcome()["messages"] == 2 + 5


@pytest.mark.heavy
@pytest.mark.parametrize("resends", [0, 1])
def test_a_claim_travels_the_distance_d_with_the_known_probability(resends):
    """Each of about 1,000 deals is a trial. Correct code misses a bound of four standard errors once in 2,000 seeds."""
    settings = PATH | {"pairs": 50, "channel": "loss(p=0.3)", "resends": resends}
    arrived = np.hstack([run(seed, **settings).audit.is_true for seed in range(20)])
    expected = (1 - 0.3 ** (1 + resends)) ** np.arange(1, 5)
    errors = np.sqrt(expected * (1 - expected) / arrived.shape[1])
    assert (np.abs(arrived.mean(axis=1) - expected) < 4 * errors).all()


@pytest.mark.parametrize(
    ("faults", "last_round"),
    [
        ({"channel": "constant(delay=2.2)"}, 2 + 4 * 3),
        ({"channel": "constant(delay=150)"}, 2 + 4 * 150),
        ({"channel": "partition(groups=[[0]], at=0, until=7, holds=true)"}, 2 + 7 + 3),
        ({"channel": "partition(groups=[[0]], at=0, until=7)", "resends": 7}, 2 + 7 + 4),
    ],
)
def test_a_run_waits_for_the_messages_under_way(faults, last_round):
    outcome = run(**PATH, **faults).outcome()
    assert (outcome["true_share"], outcome["rounds"]) == (1, last_round)


@pytest.mark.slow
@pytest.mark.parametrize(
    "faults",
    [
        {"channel": "constant(delay=12)"},
        {"channel": "loss(p=0.9)", "resends": 150},
        {"channel": "partition(groups=[[0, 1]], at=0, until=400)"},
        {"channel": "partition(groups=[[0]], at=0, until=400, holds=true)"},
    ],
)
def test_averaging_reaches_the_same_limit_through_a_faulty_channel(faults):
    model = run(
        **PATH | {"mechanism": "averaging"}, traitors=1, placement="last", lies_use_channel=False, **faults
    )
    assert model.audit.recorded.ravel() / model.prices[0] == pytest.approx([1.125, 1.25, 1.375], abs=2e-4)
    assert model.verdict.violated == ("agreement", "validity")


@pytest.mark.heavy_except("False-merkle-loss(p=0.4)")
@pytest.mark.slow
@pytest.mark.parametrize("channel", CHANNELS)
@pytest.mark.parametrize("mechanism", ["quorum", "signed-quorum", "merkle"])
@pytest.mark.parametrize("lies_use_channel", [False, True])
def test_no_channel_breaks_a_safety_guarantee(mechanism, channel, lies_use_channel):
    """No server has both traitors as neighbours, and five of the seven witnesses are honest."""
    settings = {
        "network": nx.circulant_graph(12, [1, 2]),
        "witnesses": [0, 1, 2, 4, 6, 7, 8],
        "channel": channel,
        "lies_use_channel": lies_use_channel,
    }
    settings |= {"mechanism": mechanism, "traitors": 2, "placement": "given(nodes=[1, 7])", "pairs": 3}
    for seed, conduct in enumerate(["misreport", "equivocating + forging", "replaying", "random"]):
        outcome = run(seed, **settings, conduct=conduct, resends=seed + 1).outcome()
        assert outcome["false_share"] == 0 < outcome["true_share"]


def test_a_traitor_does_not_change_the_losses_of_other_servers():
    settings = {"mechanism": "merkle", "channel": "loss(p=0.6)", "traitors": 2}
    for seed in range(5):
        silent, honest = (run(seed, **settings, conduct=conduct).audit for conduct in ("silent", "honest"))
        assert (silent.is_true <= honest.is_true).all()


def test_resends_are_mentioned_only_if_a_compared_mechanism_repeats_itself(caplog):
    result = sweep("price-ledger", mechanism=["quorum", "merkle"], channel="loss")
    assert "resends" not in caplog.text + str(result.summary())
    unfair = sweep("price-ledger", mechanism=["quorum", "averaging"], channel="loss")
    assert any("only once" in caution for caution in unfair.cautions)


COMMITTEE = {"mechanism": "signed-quorum", "witnesses": 5, "traitors": 3, "pairs": 1}


@pytest.mark.parametrize("placement", ["witnesses", "worst(draws=2)", "worst(draws=2, of=witnesses)"])
def test_three_of_five_witnesses_break_a_signed_quorum(placement):
    outcome = run(**COMMITTEE, placement=placement).outcome()
    assert (outcome["traitor_witnesses"], outcome["false_share"]) == (3, 1)
    assert outcome["traitor_nodes"] == run(**COMMITTEE, placement="witnesses").outcome()["traitor_nodes"]


def test_further_traitors_take_other_servers_and_other_models_have_no_witnesses():
    few, many = (PriceLedger(witnesses=5, traitors=count, placement="witnesses", rng=1) for count in (2, 7))
    assert set(few.traitors) < many.witness_nodes < set(many.traitors)
    with pytest.raises(InputError, match="only the model price-ledger and a Society have witnesses"):
        Averaging.Scenario(traitors=1, placement="witnesses")


@pytest.mark.slow
@pytest.mark.parametrize("network", ["torus(n=36)", "random-regular(n=36, d=4)"])
def test_an_attack_takes_the_witnesses(network):
    settings = COMMITTEE | {"network": network, "conduct": "misreport(factor=1.5)"}
    answer = attack("price-ledger", settings, "false_share", budget=4, replicates=2, checks=4, seed=1)
    assert answer.table["mean"].iloc[0] == 1
