"""Common behaviour of stores: faulty clients and histories."""

from typing import Any

import accord
import pytest
from accord.agents.conducts import Conduct, conducts
from accord.agents.messages.faulty_machine import Puppet
from accord.agents.messages.protocols import Faults
from accord.agents.server import Client
from accord.agents.stores.command import Command
from accord.agents.traitor import Traitor
from accord.core.errors import InputError, SettingWarning
from accord.models import Disks, Registers, Servers
from accord.models.stores.histories import Access

LIES = [
    name
    for name, kind in conducts.items()
    if kind.puppet is not Conduct.puppet and not conducts.choose(name).adaptive
]


def run(**settings: Any) -> Servers:
    given = {
        "network": "complete(n=4)",
        "protocol": "raft",
        "clients": 3,
        "commands": 3,
        "pause": 4,
        "rng": 1,
        "max_steps": 400,
    }
    return Servers(**{**given, **settings}).run()


@pytest.mark.parametrize("protocol", ["raft", "pbft", "hotstuff"])
@pytest.mark.parametrize("conduct", LIES)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_clients_that_lie_harm_nobody_but_themselves(protocol: str, conduct: str) -> None:
    model = run(protocol=protocol, liars=1, client_conduct=conduct, channel="uniform(low=0, high=2)")
    outcome = model.outcome()
    assert (outcome["covered"], outcome["traitor_nodes"]) == (True, "6")
    assert (outcome["asked"], outcome["answered"], outcome["ended"]) == (6, 6, "answered")
    assert not model.verdict.violated, model.verdict


def test_the_last_clients_lie_in_a_coalition_of_their_own() -> None:
    model = run(traitors=1, placement="first", liars=2, protocol="pbft")
    assert model.traitors.tolist() == [0, 5, 6]
    machines: Any = model.simulation.machines
    assert [isinstance(each, Puppet) for each in machines] == [True, *[False] * 4, True, True]
    assert [machines[node].role.coalition for node in (0, 5, 6)] == [(0,), (5, 6), (5, 6)]
    parties = list(model.agents)
    assert [type(parties[node]) for node in (4, 5)] == [Client, Traitor]
    assert [parties[node].label for node in (4, 5)] == ["client 0", "client 1"]
    assert parties[5].neighbours == parties[:4]
    assert model.party_columns()["role"].tolist()[4:] == ["client", "traitor", "traitor"]


def test_writes_of_a_liar_explain_the_reads_of_others() -> None:
    # its requests name another value than it said, so honest clients read what nobody seems to have written
    settings = {"liars": 1, "client_conduct": "corrupting", "clients": 2, "commands": 30, "keys": 1}
    model = run(protocol="raft", **settings, network="complete(n=3)")
    entered = [each for each in model.ledger(0) if each is not None and each.client == 4]
    assert {each.value for each in entered} <= {None, 0, 1}
    foreign = [each for each in model.history if each.client == 4]
    assert {(each.access, each.invoked, each.returned) for each in foreign} == {(Access.WRITE, 0, None)}
    assert {each.value for each in entered if each.value is not None} <= {each.value for each in foreign}
    assert model.verdict.linearizability == "held"
    honest = [each for each in model.simulation.returned if each.client == 3]
    assert list(model.returned) == honest


def test_a_client_that_speaks_for_another_is_not_heard() -> None:
    class Impersonating(Conduct):
        """Sends a command in the name of another client."""

        def puppet(self, role: Any) -> Puppet:
            return _Impersonating(role)

    class _Impersonating(Puppet):
        def speak(self, memory: Any, effect: Any) -> Any:
            command = Command(self.seat.servers or 0, 0, 0, 99)
            return memory, (type(effect)(effect.to, type(effect.message)(command)),)

    for protocol in ("raft", "pbft", "hotstuff"):
        model = run(protocol=protocol, liars=1, client_conduct=Impersonating())
        assert not model.verdict.violated
        assert all(each is None or each.value != 99 for each in model.ledger(0))


def test_protocols_say_which_clients_they_bear() -> None:
    class Trusting(type(run().scenario.protocol)):  # type: ignore[misc]
        client_faults = Faults.CRASH

    covered = run(protocol=Trusting(), liars=1, client_conduct="crash").outcome()
    beyond = run(protocol=Trusting(), liars=1, client_conduct="forging").outcome()
    assert (covered["covered"], covered["uncovered"]) == (True, "")
    assert beyond["uncovered"].endswith("tolerates only crash faults of clients")


def test_a_command_can_depend_on_earlier_answers() -> None:
    model = Servers(clients=1, commands=2, reads=0, pause=1, rng=1)
    client = model.party_setup.clients[0]
    while not model.answered_of(client):
        model.step()
    model.write_next(client, 1, value=70)
    assert [command.value for command in model.run().ledger(0) if command is not None] == [1, 70]
    with pytest.raises(InputError, match="number=1: this command was already sent"):
        model.write_next(client, 1, value=80)


def test_faulty_servers_lie_about_the_given_values() -> None:
    model = Servers(clients=1, commands=1, traitors=1, conduct="forging", rng=1)
    model.write_next(model.party_setup.clients[0], 0, value=70, lies=[30, 90])
    machines: Any = model.simulation.machines
    assert machines[model.traitors[0]].role.values == (30, 90)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"liars": 3}, r"liars=3 must be less than clients=3, .* use liars <= 2"),
        ({"liars": 1, "client_conduct": "drift"}, "drift sends no messages"),
        (
            {"liars": 1, "client_conduct": "adaptive"},
            "client_conduct=adaptive: clients cannot be corrupted",
        ),
        ({"liars": -1}, "liars=-1 must be at least 0"),
    ],
)
def test_bad_input_is_refused_with_a_way_out(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message) as refusal:
        run(**settings)
    assert "\n" not in str(refusal.value)


# Load and capacity --------------------------------------------------------------------------------


def test_reads_wait_in_the_queue_of_a_server() -> None:
    # both servers have the same queue, because they get the same requests
    load = {"clients": 20, "commands": 10, "reads": 1, "rate": 0.7, "service": 1}
    protocol = "abd(repair=false, patience=1000)"
    model = Registers(network="complete(n=2)", protocol=protocol, **load, max_steps=2000, rng=1).run()
    operations = model.operations.sort_values("requested")
    free, expected = 0.0, []
    for requested in operations["requested"]:
        # the request travels for one round, and its service takes one round
        free = max(free, requested + 1) + 1
        expected.append(free + 1)
    assert operations["answered"].tolist() == pytest.approx(expected)
    assert (operations["answered"] - operations["requested"]).max() > 6
    assert model.step_columns()["throughput"].sum() == 200
    assert model.step_columns()["throughput"].max() == 1


def test_service_times_give_a_store_a_capacity() -> None:
    few, many = (
        run(
            protocol="raft",
            clients=clients,
            commands=4,
            pause=0,
            warmup=50,
            service=0.1,
            network="complete(n=3)",
        ).outcome()
        for clients in (10, 40)
    )
    assert many["latency"] > 2 * few["latency"]
    assert many["throughput"] < 10  # each command is at least one message to the leader


def test_commands_are_due_at_a_given_rate_and_latency_counts_from_then() -> None:
    model = run(protocol="raft", clients=2, commands=10, rate=100.0, pause=0, warmup=50)
    due = sorted(time for times in model.party_setup.due for time in times)
    assert len(due) == 20
    assert 50 < due[0] < due[-1] < 51
    operations = model.operations
    assert sorted(operations["requested"]) == due
    waited = operations["answered"] - operations["requested"]
    assert model.outcome()["latency"] == pytest.approx(waited.mean())
    assert waited.max() < 10  # no command waits for the answer to an earlier one
    assert (model.verdict.linearizability, model.verdict.durability) == ("held", "held")


@pytest.mark.heavy
def test_a_store_answers_the_offered_load_up_to_its_capacity() -> None:
    # each server handles two messages of each write, so the capacity is 1 / (2 * 0.2) = 2.5 commands per round
    load = {"clients": 4, "commands": 100, "keys": 20, "service": 0.2, "rng": 1}
    offered = {0.5: 0.5, 2.0: 2.0, 20.0: 2.5}
    outcomes = [
        Registers(protocol="abd(patience=1000)", rate=rate, **load).run().outcome() for rate in offered
    ]
    assert [each["throughput"] for each in outcomes] == pytest.approx(list(offered.values()), rel=0.15)
    latencies = [each["latency"] for each in outcomes]
    assert latencies[0] < 5  # two round trips, and two service times
    assert latencies == sorted(latencies)
    assert latencies[-1] > 50


@pytest.mark.parametrize("protocol", ["raft", "pbft", "hotstuff"])
def test_open_loop_clients_get_right_answers_when_their_commands_overtake_each_other(protocol: str) -> None:
    model = run(
        protocol=protocol,
        commands=20,
        rate=3.0,
        pause=0,
        keys=3,
        traitors=1,
        conduct="crash(at=8, recover=20, loses=memory)",
        placement="first",
        channel="uniform(low=0, high=4) + loss(p=0.05)",
    )
    operations = model.operations.sort_values("requested")
    assert (operations["answered"].shift() > operations["answered"]).any()
    assert model.outcome()["ended"] == "answered"
    assert model.verdict.violated == ()
    places = operations["place"].dropna()
    assert places.is_unique
    assert len(places) == 60


def test_owners_of_disks_send_one_command_at_a_time_also_at_a_given_rate() -> None:
    model = Disks(commands=10, rate=100.0, keys=4, rng=1).run()
    waited = model.operations["answered"] - model.operations["requested"]
    assert waited.max() > 20
    assert model.verdict.violated == ()


def test_a_service_time_limits_the_guarantees() -> None:
    synchronous = Registers(network="complete(n=3)", protocol="read-one", service=0.1, rng=1)
    assert synchronous.uncovered == "messages may have to wait until a server has time for them"
    slow = run(protocol="raft", service=9, max_steps=100)
    assert (slow.uncovered, slow.unguaranteed) == ("", "servers may have too little time for all messages")
    assert slow.verdict.termination == "inconclusive"


@pytest.mark.parametrize("model", ["servers", "registers", "disks"])
def test_a_sweep_warns_if_all_commands_were_answered_before_the_crash(model):
    with pytest.warns(
        SettingWarning, match=r"before conduct=crash\(at=900.0\) began, so they do not test it"
    ):
        late = accord.sweep(model, traitors=[0, 1], conduct="crash(at=900)", replicates=1)
    assert late.runs["steps"].max() < 900
    accord.sweep(model, traitors=1, conduct="crash(at=3)", replicates=1)  # a warning would be an error
