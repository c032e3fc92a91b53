"""Each protocol keeps its guarantee against two traitors, which can also talk to each other."""

import accord
import pytest
from accord.agents.conducts import conducts
from accord.agents.messages.protocols import protocols
from accord.models.catalogue import models
from accord.models.messages.guarantees import unguaranteed

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")

CONDUCTS = [
    *("silent", "crash(at=0, reach=0.4)", "selective", "delaying", "stubborn", "stale(at=1)", "replaying"),
    *("corrupting", "corrupting(p=0.3)", "equivocating", "colluding", "forging", "random", "adaptive"),
]
TOLERATED = [
    (name, conduct)
    for name, protocol in protocols.items()
    for conduct in CONDUCTS
    if conducts.choose(conduct).faults <= protocol.faults
]


@pytest.mark.heavy_except("bracha-colluding-sparse", "dolev-strong-random-sparse", "pbft-random-complete")
@pytest.mark.parametrize("shape", ["complete", "sparse"])
@pytest.mark.parametrize(("name", "conduct"), TOLERATED)
def test_safety_and_termination_hold(name, conduct, shape):
    protocol = protocols.choose(name)
    model_class = next(
        kind for kind in models.values() if protocol.problem in getattr(kind.Scenario, "problems", ())
    )
    if shape == "complete":
        network = f"complete(n={max(protocol.least(2), 4)})"
    else:  # with the least connectivity that is enough
        network = f"harary(k={5 if protocol.relays_can_lie else 3}, n={max(protocol.least(2), 7)})"

    for seed, placement in enumerate(["first", "last", "random"]):
        settings = {"network": network, "protocol": name, "conduct": conduct, "placement": placement}
        model = model_class(traitors=2, rng=seed, **settings).run()
        assert model.outcome()["covered"]
        assert not model.verdict.violated, model.verdict
        if not protocol.blocks:
            assert not unguaranteed(model.scenario, model.network, model.party_setup.inputs)
            assert not model.outcome()["ended"].endswith("limit")


@pytest.mark.heavy
@pytest.mark.parametrize("service", [0, 0.001])
@pytest.mark.usefixtures("few_replicates")
def test_seven_pbft_servers_tolerate_two_traitors(service):
    settings = {"network": "complete(n=7)", "protocol": "pbft", "service": service, "conduct": "byzantine"}
    result = accord.sweep("servers", traitors=[0, 1, 2], replicates=5, seed=1, **settings)
    assert result.tolerance()["tolerated"].tolist() == [2]
    messages = result.runs.groupby("traitors")["messages"].max()
    assert messages[2] <= 3 * messages[0]
