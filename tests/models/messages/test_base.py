"""Common behaviour of models with messages."""

import pickle
from copy import deepcopy
from typing import Any

import numpy as np
import pytest
from accord.agents.traitor import Traitor
from accord.models import Generals, Servers
from accord.models.catalogue import models
from accord.models.messages.base import MessageModel
from accord.models.messages.channels.constant import Constant
from accord.models.messages.trace import Schedule
from accord.models.seeds import UNUSED

MODELS = {
    "generals": (Generals, {"network": "complete(n=4)", "protocol": "bracha"}),
    "servers": (Servers, {"network": "complete(n=4)", "protocol": "raft", "commands": 3}),
}


@pytest.fixture(params=list(MODELS))
def make(request: pytest.FixtureRequest) -> Any:
    kind, settings = MODELS[request.param]

    def made(schedule: Schedule | None = None, *, traced: bool = False, **given: Any) -> MessageModel:
        return kind(schedule=schedule, traced=traced, **{**settings, "rng": 1, **given})

    return made


def test_a_step_is_a_round_of_the_network(make: Any) -> None:
    model = make()
    for step in range(1, 4):
        model.step()
        assert model.clock == step
        assert model.simulation.now <= step
        assert all(event[0] > step for event in model.simulation.pending())


@pytest.mark.parametrize("conduct", ["forging", "adaptive", "crash(at=3, recover=4)"])
@pytest.mark.parametrize("first_steps", [0, 2])
def test_a_whole_run_equals_its_single_steps(make: Any, conduct: str, first_steps: int) -> None:
    settings = {"network": "wheel(n=5)", "traitors": 1, "conduct": conduct, "channel": "uniform"}
    stepped, whole = make(**settings), make(**settings)
    while stepped.running:
        stepped.step()
    for _ in range(first_steps):
        whole.step()

    assert whole.run().recorded() == stepped.recorded()
    assert (whole.steps, whole.time) == (stepped.steps, stepped.time)


def test_an_interrupted_run_can_continue(make: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    model = make(network="ring(n=5)")
    is_done = type(model).is_done

    def interrupt_second_step(running: MessageModel) -> bool:
        if running.clock == 2:
            raise KeyboardInterrupt
        return is_done(running)

    monkeypatch.setattr(type(model), "is_done", interrupt_second_step)
    with pytest.raises(KeyboardInterrupt):
        model.run()
    monkeypatch.undo()

    model.step()
    assert model.steps == model.clock == 3
    assert model.run().recorded() == make(network="ring(n=5)").run().recorded()


@pytest.mark.parametrize("conduct", ["silent", "adaptive", "hunting"])
def test_quiet_rounds_of_servers_record_the_present_state(conduct: str) -> None:
    model = Servers(network="ring(n=5)", traitors=2, conduct=conduct, commands=3, max_steps=80, rng=1)
    while model.running:
        model.step()
        lengths = [len(model.ledger(node)) for node in model.honest_servers]
        present = max(lengths) - min(lengths), len(model.returned), sum(model.simulation.sent)
        assert model._steps[-1] == present


def test_traitors_sit_among_the_nodes_of_the_network(make: Any) -> None:
    model = make(traitors=1, placement="last", conduct="silent")
    assert model.traitors.tolist() == [3]
    assert 3 not in model.honest
    assert len(model.honest) == model.party_setup.parties - 1
    kinds = [type(party) for party in model.agents]
    assert kinds == [Traitor if node == 3 else model.host(node) for node in range(model.party_setup.parties)]


def test_a_run_is_the_same_whether_it_is_traced_or_made_again(make: Any) -> None:
    model = make(channel="uniform(low=0, high=3)").run()
    assert model.simulation.trace is None
    traced = make(traced=True, channel="uniform(low=0, high=3)").run()
    assert traced.simulation.trace == list(Schedule.of(model).choices)
    again = Schedule.of(model).replay(model)
    assert again.script.skipped == 0
    assert again.simulation.states == model.simulation.states
    told = [{**each.outcome(), "ended": ""} for each in (model, traced, again)]
    assert told[0] == told[1] == told[2]


def test_whether_a_run_drew_any_number(make: Any) -> None:
    assert not make(channel="uniform").run().was_certain
    assert make().run().was_certain == (type(make()) is Generals)  # Raft's patience is drawn


class _Jitter(Constant):
    """A class derived from a channel that draws no random numbers."""

    def route(self, rng: np.random.Generator, now: float, *message: Any) -> tuple[float, ...]:
        return (now + rng.random(),)


def test_a_run_has_its_own_random_numbers(make: Any) -> None:
    before = UNUSED.bit_generator.state
    models = [make(channel=_Jitter(), rng=seed).run() for seed in (1, 1, 2)]
    one, again, other = ((model.simulation.decisions, model.simulation.returned) for model in models)
    assert one == again != other
    assert not models[0].was_certain
    for settings in (
        {},
        {"traitors": 1, "conduct": "random"},
        {"scheduler": "random"},
        {"channel": "uniform"},
    ):
        make(**settings).run()
    assert UNUSED.bit_generator.state == before


def test_limits_end_a_run(make: Any) -> None:
    model = make(max_events=10).run()
    assert model.simulation.events == 10
    assert not model.over
    assert make(max_steps=1).run().clock == 1


def test_an_adaptive_conduct_takes_over_servers_and_generals_only(make: Any) -> None:
    model = make(traitors=1, conduct="adaptive(conduct='silent', share=0)", allow_below_bound=True).run()
    assert all(node < model.network.n for node in model.traitors)


def test_the_worst_placement_is_looked_for(make: Any) -> None:
    model = make(traitors=1, conduct="silent", placement="worst(draws=3)", max_steps=60)
    assert len(model.party_setup.placements) == 1
    assert model.traitors.tolist() == list(model.party_setup.placements[0])
    assert isinstance(model.harm(), tuple)


@pytest.mark.parametrize(
    ("name", "settings"),
    [
        ("settlement", {"faulty_servers": 1, "server_conduct": "random", "periods": 2}),
        ("generals", {"protocol": "ben-or", "network": "complete(n=5)", "channel": "uniform"}),
        ("treaty", {"traitors": 1, "conduct": "equivocating + delaying"}),
    ],
)
def test_copies_in_the_middle_of_a_run_go_on_alike(name: str, settings: dict[str, object]) -> None:
    model = models[name](rng=2, **settings)
    model.step()
    copies = [pickle.loads(pickle.dumps(model)), deepcopy(model), model]
    expected = repr(models[name](rng=2, **settings).run().outcome())
    assert [repr(twin.run().outcome()) for twin in copies] == [expected] * 3
