"""Runs with a relay finish, although routes are long and liars repeat their requests."""

import pytest
from accord import InputError
from accord.agents.messages.machine import Seat, Send, Timer
from accord.agents.stores.protocols.merkle_disk import _Lacking
from accord.agents.stores.protocols.raft import Raft
from accord.models import Disks, Generals, Registers, Servers, Treaty

MODELS = [Generals, Servers, Registers, Disks, Treaty]
PROTOCOLS = [(model, protocol) for model in MODELS for protocol in model.Scenario.choices("protocol")]


@pytest.mark.heavy_except("Registers-read-one-scale-free(n=16)")
@pytest.mark.parametrize("network", ["ring(n=16)", "torus(n=16)", "scale-free(n=16)"])
@pytest.mark.parametrize(("model", "protocol"), PROTOCOLS)
def test_every_protocol_finishes_without_traitors(model, protocol, network):
    more = {"domain": "random(parties=16)"} if model is Treaty else {}
    run = model(network=network, protocol=protocol, relay=True, rng=1, **more).run()
    assert run.outcome()["ended"] in ("decided", "answered", "ratified")


@pytest.mark.parametrize(
    ("settings", "steps"),
    [({}, 3000), ({"max_steps": 1000}, 1000), ({"traitors": 1}, 1000), ({"network": "complete(n=4)"}, 1000)],
)
def test_only_the_default_limit_of_a_run_that_must_end_grows_with_the_routes(settings, steps):
    slow = {
        "network": "path(n=4)",
        "relay": True,
        "channel": "constant(delay=4000)",
        "allow_below_bound": True,
    }
    run = Generals(**{"traitors": 0} | slow | settings, placement="last", rng=1).run()
    assert (run.clock, run.outcome()["ended"]) == (steps, "step-limit")


@pytest.mark.parametrize(("limit", "events"), [(None, 150), (50, 50)])
def test_the_default_limit_of_events_grows_with_the_routes(monkeypatch, limit, events):
    monkeypatch.setattr("accord.models.messages.base.USUAL_EVENTS", 50)
    outcome = Registers(network="path(n=4)", relay=True, max_events=limit, rng=1).run().outcome()
    assert (outcome["events"], outcome["ended"]) == (events, "event-limit")


@pytest.mark.parametrize(
    ("servers", "route", "term", "choices"),
    [(31, 20, 5, 31), (31, 20, 4, 10), (30, 20, 5, 10), (31, 1, 500, 10)],
)
def test_many_relayed_servers_spread_their_timeouts_in_late_terms(servers, route, term, choices):
    server = Raft().machine(Seat(0, servers, 0, longest_route=route))
    assert server._draw_timeout(term).domain == range(10, 10 + choices)


@pytest.mark.heavy
def test_raft_answers_on_a_grid_of_90():
    outcome = Servers(network="grid(n=90)", relay=True, commands=1, rng=1).run().outcome()
    assert outcome["ended"] == "answered"
    assert outcome["reigns"] < 12


def test_random_requests_do_not_multiply():
    liars = {"traitors": 4, "conduct": "random", "allow_below_bound": True}
    run = Disks(network="torus(n=16)", relay=True, max_events=50_000, rng=1, **liars).run()
    assert run.outcome()["ended"] == "answered"


def test_a_pause_concerns_only_the_repeated_requests_of_one_server():
    simulation = Disks(network="complete(n=3)", commands=2, reads=0, rng=1).run().simulation
    server, state = simulation.machines[0], simulation.states[0]
    request = _Lacking(client=3, version=0)
    for _ in range(100):
        state, effects = server.receive(state, 1, request)
        assert list(map(type, effects)) == [Send, Send]

    state, (*_, pause) = server.receive(state, 1, request)
    assert (type(pause), pause.after) == (Timer, 2)
    assert not server.receive(state, 1, request)[1]
    assert server.receive(state, 2, request)[1]
    assert server.receive(state, 1, _Lacking(client=3, version=1))[1]
    for later, _ in (server.timeout(state, pause.name), server.recover(state)):
        assert server.receive(later, 1, request)[1]


@pytest.mark.parametrize("model", MODELS)
def test_a_relay_on_a_million_nodes_is_refused(model):
    with pytest.raises(InputError, match="999,997,000,000 pairs of parties that need a relay"):
        model(network="ring(n=1000000)", relay=True)
