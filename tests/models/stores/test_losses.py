"""What the stores report after they have lost disks, leaders or time."""

import pytest
from accord.agents.messages.faulty_machine import honest_state
from accord.models import Servers

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

ELECTING = "raft(initial_election=true)"  # the seed then decides who leads, and when
LOST_DISKS = {"network": "complete(n=3)", "traitors": 2, "placement": "first", "max_steps": 300}
LOST_DISKS |= {
    "protocol": ELECTING,
    "conduct": "crash(at=50, recover=1, loses=disk)",
    "channel": "partition(groups=[[2]], until=51)",
}


def test_raft_violates_durability_exactly_if_an_answered_command_is_in_no_log():
    statuses = set()
    for seed in range(8):
        model = Servers(**LOST_DISKS, rng=seed).run()
        logs = [honest_state(state).kept.log for state in model.simulation.states[:3]]
        lost = set(model.returned) - {entry.command for log in logs for entry in log}
        assert model.verdict.durability == ("violated" if lost else "held")
        statuses.add(model.verdict.durability)
    assert statuses == {"held", "violated"}


@pytest.mark.parametrize(("loses", "durability"), [("disk", "violated"), ("memory", "held")])
@pytest.mark.parametrize("joined", ["", " + honest"])
def test_a_disk_is_lost_in_the_crash_and_not_in_the_restart(loses, durability, joined):
    conduct = f"crash(at=50, recover=500, loses={loses}){joined}"
    model = Servers(**LOST_DISKS | {"conduct": conduct, "max_steps": 60}, rng=0).run()
    assert model.returned
    assert not honest_state(model.simulation.states[2]).kept.log
    assert model.verdict.durability == durability


@pytest.mark.parametrize("seed", [5, 9, 11])
def test_the_last_answers_of_a_lying_leader_are_durable_if_its_followers_have_logged_them(seed):
    model = Servers(protocol=ELECTING, traitors=2, conduct="replaying", rng=seed).run()
    committed = {command for node in model.honest_servers for command in model.ledger(node)}
    assert set(model.returned) - committed
    assert model.verdict.violated == ()


def test_the_log_of_a_deposed_leader_does_not_dispute_the_later_answers_of_a_liar():
    settings = {"channel": "leader-partition(at=25, until=500)", "commands": 3, "max_steps": 250, "rng": 9}
    model = Servers(protocol=ELECTING, traitors=1, conduct="replaying", **settings).run()
    committed = {command for node in model.honest_servers for command in model.ledger(node)}
    assert set(model.returned) - committed
    assert model.verdict.violated == ()


@pytest.mark.parametrize("seed", [3, 6, 18])
def test_a_logged_command_is_lost_if_another_honest_server_has_another_one_in_its_place(seed):
    settings = {"network": "complete(n=3)", "channel": "exponential(mean=1)", "commands": 1}
    model = Servers(protocol=ELECTING, traitors=1, conduct="colluding", rng=seed, **settings).run()
    assert model.verdict.durability == "violated"


def test_an_invented_answer_to_a_command_in_no_honest_log_violates_durability():
    model = Servers(protocol=ELECTING, traitors=2, conduct="random", rng=8).run()
    assert model.verdict.durability == "violated"


@pytest.mark.parametrize("protocol", ["pbft", "hotstuff"])
@pytest.mark.parametrize("conduct", ["honest", "crash(at=500)"])
def test_answers_are_durable_in_the_ledgers_of_traitors_that_neither_lie_nor_lose_data(protocol, conduct):
    settings = {"network": "complete(n=4)", "traitors": 3, "channel": "exponential(mean=1)", "commands": 2}
    models = [Servers(protocol=protocol, conduct=conduct, rng=seed, **settings).run() for seed in range(20)]
    assert any(set(model.returned) - set(model.ledger(*model.honest_servers)) for model in models)
    assert not any(model.verdict.violated for model in models)


@pytest.mark.parametrize("conduct", ["stale(at=500)", "crash(at=500, recover=5, loses=disk)"])
def test_answers_are_durable_in_the_ledgers_of_traitors_whose_fault_has_not_begun(conduct):
    settings = {"network": "complete(n=4)", "traitors": 3, "channel": "exponential(mean=1)", "commands": 3}
    model = Servers(protocol="hotstuff", conduct=conduct, rng=3, **settings).run()
    assert set(model.returned) - set(model.ledger(*model.honest_servers))
    assert model.verdict.violated == ()


def test_a_command_is_lost_if_only_a_crashed_server_has_it_and_the_others_have_another():
    settings = {"network": "complete(n=4)", "protocol": "pbft(prepare=1, commit=1)", "commands": 3, "rng": 1}
    settings |= {"channel": "partition(groups=[[0, 4]], until=200)", "placement": "first", "f": 0}
    assert Servers(traitors=1, conduct="crash(at=150)", **settings).run().verdict.durability == "violated"


def test_honest_traitors_hide_no_violation():
    settings = {"network": "complete(n=4)", "protocol": "pbft(prepare=1, commit=1)", "commands": 3, "rng": 1}
    settings |= {"channel": "partition(groups=[[0, 4]], until=200)", "placement": "first", "f": 0}
    plain, control = (Servers(traitors=count, conduct="honest", **settings).run() for count in (0, 1))
    assert "agreement" in plain.verdict.violated
    assert control.verdict.violated == plain.verdict.violated


def test_a_server_that_crashes_at_the_start_has_an_empty_log():
    assert Servers(traitors=2, conduct="crash(at=0)", rng=1).run().verdict.durability == "held"


@pytest.mark.parametrize("network", ["complete(n=5)", "wheel(n=5)"])
@pytest.mark.parametrize(("conduct", "is_lost"), [("hunting", True), ("hunting(recover=500)", False)])
def test_hunted_leaders_cost_the_quorum_unless_they_restart(network, conduct, is_lost):
    model = Servers(network=network, traitors=3, conduct=conduct, max_steps=300, rng=1).run()
    assert len(model.traitors) == 3
    assert model.outcome()["quorum_lost"] is is_lost


@pytest.mark.parametrize("first", ["hunting", "silent", "crash(at=5)"])
def test_a_delay_does_not_hide_a_lost_quorum(first):
    for conduct in (f"{first} + delaying", f"delaying + {first}"):
        model = Servers(network="complete(n=3)", traitors=2, conduct=conduct, max_steps=300, rng=1).run()
        assert model.outcome()["quorum_lost"]


@pytest.mark.parametrize("twins", ["equivocating", "colluding"])
@pytest.mark.parametrize(("hunting", "is_lost"), [("hunting", True), ("hunting(recover=500)", False)])
def test_hunted_twins_cost_the_quorum_unless_they_restart(twins, hunting, is_lost):
    model = Servers(
        network="complete(n=3)",
        protocol="raft",
        traitors=2,
        conduct=f"{twins} + {hunting}",
        max_steps=100,
        rng=1,
    )
    assert model.run().outcome()["quorum_lost"] is is_lost


@pytest.mark.parametrize("warmup", [0, 7])
def test_the_throughput_of_a_cut_run_counts_all_rounds_after_the_warm_up(warmup):
    settings = {
        "protocol": "hotstuff",
        "rate": 0.5,
        "traitors": 3,
        "conduct": "crash(at=30)",
        "max_steps": 400,
    }
    model = Servers(warmup=warmup, rng=1, **settings).run()
    outcome = model.outcome()
    assert model.simulation.now < 390
    assert outcome["throughput"] == outcome["answered"] / (400 - warmup) > 0
