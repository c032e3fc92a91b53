"""Servers, registers, disks and treaties on incomplete networks, with a relay."""

import pickle

import pytest
from accord.agents import InputError
from accord.models import Disks, Registers, Servers, Status, Treaty

STORES = [
    (Servers, "raft"),
    (Servers, "pbft"),
    (Servers, "hotstuff"),
    (Registers, "abd"),
    (Registers, "dissemination"),
    (Disks, "merkle-disk"),
]


@pytest.mark.parametrize("network", ["ring(n=6)", "grid(rows=2, columns=3)"])
@pytest.mark.parametrize(("model", "protocol"), STORES)
def test_all_commands_are_answered_without_faults(model, protocol, network):
    run = model(network=network, protocol=protocol, relay=True, commands=3, rng=1).run()
    outcome = run.outcome()
    assert (outcome["ended"], outcome["connectivity"], outcome["covered"]) == ("answered", 2, True)
    assert not run.verdict.violated
    assert not run.unguaranteed


@pytest.mark.parametrize(("model", "protocol"), [*STORES, (Treaty, "ratification")])
def test_a_relay_changes_nothing_on_a_complete_network(model, protocol):
    given = {"network": "complete(n=4)", "protocol": protocol, "traitors": 1, "channel": "uniform", "rng": 3}
    plain, relayed = (model(**given, relay=relay).run().outcome() for relay in (False, True))
    assert (plain.pop("connectivity"), relayed.pop("connectivity")) == (None, 3)
    assert repr(plain) == repr(relayed)


def test_a_client_has_the_links_of_its_home():
    model = Registers(network="path(n=5)", relay=True, clients=7)
    assert [[*model.neighbours(5 + client)] for client in (0, 3, 6)] == [[0, 1], [2, 3, 4], [0, 1, 2]]


def test_latency_is_the_way_to_the_farthest_server_of_a_quorum():
    """From the end of a path of 7, the nearest 4 servers are at most 3 links away. A write of ABD asks them twice."""
    model = Registers(network="path(n=7)", protocol="abd", relay=True, clients=1, commands=1, reads=0, rng=1)
    assert model.run().outcome()["latency"] == 2 * 2 * 3


def test_times_of_clients_stay_in_rounds_of_the_network():
    given = {
        "network": "path(n=7)",
        "protocol": "abd",
        "relay": True,
        "clients": 1,
        "commands": 2,
        "reads": 0,
    }
    operations = Registers(**given, warmup=7, pause=2.5, rng=1).run().operations
    assert operations["requested"].tolist() == [7, 7 + 12 + 2.5]
    model = Registers(**given, rate=0.5, rng=1).run()  # the second command does not wait for the first answer
    assert [time for time, _ in model.simulation.invoked.values()] == pytest.approx(model.party_setup.due[0])


@pytest.mark.parametrize("protocol", ["raft", "pbft"])
def test_traitors_that_cut_a_ring_block_the_servers_but_leave_them_safe(protocol):
    given = {"network": "ring(n=7)", "protocol": protocol, "relay": True, "traitors": 2, "max_steps": 300}
    given["conduct"] = "silent"
    with pytest.raises(InputError, match="needs 3 disjoint routes to tolerate 2 traitors"):
        Servers(**given, allow_below_bound=False)
    run = Servers(**given, placement="given(nodes=[2, 5])", allow_below_bound=True, rng=1).run()
    assert (run.outcome()["answered"], run.outcome()["covered"]) == (0, True)
    assert run.unguaranteed.startswith("relays need connectivity 3")
    assert not run.verdict.violated
    assert run.verdict.termination is Status.INCONCLUSIVE
    assert "no connected quorum" in run.verdict["termination"].reason


@pytest.mark.parametrize("conduct", ["crash(at=40)", "equivocating", "forging"])
def test_pbft_keeps_one_ledger_if_traitors_cut_a_grid(conduct):
    given = {"network": "grid(rows=3, columns=3)", "placement": "given(nodes=[1, 3])", "max_steps": 150}
    run = Servers(
        **given, protocol="pbft", relay=True, traitors=2, conduct=conduct, allow_below_bound=True, rng=2
    ).run()
    assert not run.verdict.violated
    assert run.outcome()["covered"]


def test_the_routes_tolerate_the_traitors_of_the_run_unless_f_is_given():
    given = {
        "protocol": "raft",
        "network": "ring(n=7)",
        "relay": True,
        "traitors": 1,
        "commands": 2,
        "rng": 1,
    }
    outcome = Servers(**given).run().outcome()
    assert (outcome["f"], outcome["ended"]) == (3, "answered")
    with pytest.raises(InputError, match="f=2, relay=True: raft needs 3 disjoint routes"):
        Servers(**given, f=2, allow_below_bound=False)


def test_a_liar_can_tell_its_own_lies_over_a_route_but_cannot_change_what_it_forwards():
    """ABD believes every answer. The client sits at one end of a path, and needs the answers of all three servers."""
    given = {
        "network": "path(n=3)",
        "protocol": "abd(read_quorum=3)",
        "relay": True,
        "allow_below_bound": True,
    }
    given |= {
        "clients": 1,
        "commands": 1,
        "reads": 1,
        "traitors": 1,
        "conduct": "forging",
        "max_steps": 40,
        "rng": 1,
    }
    far, between = (
        Registers(**given, placement=f"given(nodes=[{node}])", traced=True).run() for node in (2, 1)
    )
    assert far.outcome()["answered"] == 1
    assert any(str(each.what).endswith("(changed)") for each in between.simulation.trace)
    assert between.outcome()["answered"] == 0


def test_a_stale_server_still_answers_distant_clients():
    given = {
        "network": "ring(n=5)",
        "protocol": "abd",
        "relay": True,
        "clients": 1,
        "commands": 4,
        "reads": 0,
    }
    faults = {
        "traitors": 1,
        "conduct": "stale(at=1)",
        "placement": "given(nodes=[2])",
        "allow_below_bound": True,
    }
    run = Registers(**given, **faults, max_steps=100, rng=1)
    honest = Registers(**given, rng=1).run()
    assert (
        run.run().simulation.states[5].inboxes[2].believed
        == honest.simulation.states[5].inboxes[2].believed
        > 4
    )


def test_the_proofs_of_a_disk_and_a_copy_of_the_run_work_with_a_relay():
    model = Disks(network="ring(n=5)", relay=True, commands=4, rng=1)
    model.step()
    copy = pickle.loads(pickle.dumps(model)).run()
    assert repr(copy.outcome()) == repr(model.run().outcome())
    assert next(model.audits()).verifier == 5


def test_countries_abstain_but_forward_the_votes_of_others():
    domain = "random(parties=6, reservation=0.5)"
    for rng in range(5):
        complete = Treaty(network="complete(n=6)", domain=domain, draft="selfish", rng=rng).run().outcome()
        path = (
            Treaty(network="path(n=6)", domain=domain, draft="selfish", relay=True, rng=rng).run().outcome()
        )
        assert [path[name] for name in ("ended", "votes")] == [complete[name] for name in ("ended", "votes")]


@pytest.mark.parametrize(
    ("quorums", "is_lost"), [("[[0, 1], [0, 2, 3]]", True), ("[[0, 1], [1, 2, 3]]", False)]
)
def test_the_quorum_is_lost_if_each_listed_one_has_a_silent_server(quorums, is_lost):
    faults = {"traitors": 1, "conduct": "silent", "placement": "first", "allow_below_bound": True}
    run = Registers(
        network="complete(n=4)", protocol=f"abd(quorums={quorums})", max_steps=2, **faults, rng=1
    ).run()
    assert run.verdict.termination == "inconclusive"
    assert run.outcome()["quorum_lost"] == is_lost
