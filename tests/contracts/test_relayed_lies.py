"""A traitor tells each party the same, whether its messages are relayed or not."""

import pickle
from collections import Counter, defaultdict

import pytest
from accord.agents import Conduct, Puppet, Send, Traitor
from accord.models import Generals, Servers

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


class Alternating(Conduct):
    """Lie to every second recipient of a message, and tell the last one twice."""

    def puppet(self, role):
        return AlternatingPuppet(role)


class AlternatingPuppet(Puppet):
    def speak(self, memory, effect):
        lie = effect.message.saying(1 - effect.message.about)
        again = self.role.address(effect.to[-1], lie)
        return memory, (Send(effect.to[::2], effect.message), Send(effect.to[1::2], lie), *again, *again)


class Answering(Conduct):
    """Send the first message of each party back to it."""

    def puppet(self, role):
        return AnsweringPuppet(role)


class AnsweringPuppet(Puppet):
    def first(self, kept):
        return frozenset([self.seat.node]), ()

    def heard(self, memory, sender, message):
        return memory | {sender}, () if sender in memory else (Send((sender,), message),)


class Dividing(Traitor):
    def quote(self, listener):
        return int(listener.node % 3 == 0)


BY_CHANCE = ["random", "corrupting(p=0.5)"]
CONDUCTS = [
    *("equivocating", "colluding", "forging", "forging(beside=true)", "selective", "selective(nodes=[7])"),
    *("replaying", "corrupting", "stubborn", "silent", "adaptive(conduct=equivocating)"),
    *("equivocating + selective", "forging + selective", "forging + corrupting", *BY_CHANCE),
    *(Alternating(), Answering(), Dividing),
]
SPARSE = ["torus(n=9)", "harary(k=3, n=9)", "wheel(n=9)"]
SEATS = [("oral-messages", 0), ("oral-messages", 4), ("dolev-strong", 0), ("phase-king", 1)]


def list_own_sends(model, traitor):
    """Yield each next hop and message of a traitor, except for its reactions to packets that it should forward."""
    events = [event for event in model.simulation.trace if hasattr(event, "sender")]
    for event, effects in zip(events, model.simulation.deeds, strict=True):
        is_forwarded = event.sender >= 0 and event.what.addressee(traitor) != traitor
        if event.node == traitor and not is_forwarded:
            sends = [effect for effect in effects if isinstance(effect, Send)]
            yield from ((hop, send.message) for send in sends for hop in send.to if hop != traitor)


def count_statements(network, conduct, protocol, node):
    """Count the pairs of a final recipient and a message of the traitor, once for all routes."""
    placement = {} if "adaptive" in str(conduct) else {"placement": f"given(nodes=[{node}])"}
    settings = {"network": network, "protocol": protocol, "conduct": conduct, "traitors": 1, **placement}
    model = Generals(**settings, f=1, traced=True, rng=1).run()
    (traitor,) = model.traitors
    links = model.party_setup.links

    statements, versions = [], defaultdict(set)
    for hop, message in list_own_sends(model, traitor):
        assert links is None or hop in links[traitor]
        if hasattr(message, "origin"):
            versions[message.target, message.number].add(message.message)
        else:
            statements.append((hop, message))
    for (recipient, _), messages in versions.items():
        assert len(messages) == 1, "the routes carry different messages"
        statements.append((recipient, *messages))

    if conduct in BY_CHANCE:  # the forwarded packets use up random numbers
        return Counter(recipient for recipient, _ in statements)
    if conduct == "replaying":  # it skips the first author of a message, who depends on the delays
        return Counter(message for _, message in statements)
    return Counter(statements)


@pytest.mark.parametrize("conduct", CONDUCTS, ids=lambda conduct: getattr(conduct, "__name__", str(conduct)))
@pytest.mark.parametrize(
    ("protocol", "node"), [*SEATS[:2], *(pytest.param(*seat, marks=pytest.mark.heavy) for seat in SEATS[2:])]
)
def test_each_party_hears_the_same_as_on_the_complete_network(conduct, protocol, node):
    expected = count_statements("complete(n=9)", conduct, protocol, node)
    assert expected or conduct == "silent"
    for network in SPARSE:
        assert count_statements(network, conduct, protocol, node) == expected, network


@pytest.mark.parametrize("network", ["complete(n=9)", "torus(n=9)"])
@pytest.mark.parametrize("conduct", ["crash(at=0, reach=0.4)", "adaptive(conduct=crash(at=0, reach=0.4))"])
def test_an_interrupted_broadcast_reaches_the_first_recipients(conduct, network):
    statements = count_statements(network, conduct, "oral-messages", 0)
    assert sorted(recipient for recipient, _ in statements) == [1, 2, 3]


@pytest.mark.parametrize("network", ["complete(n=9)", "torus(n=9)"])
def test_a_crash_after_a_whole_delayed_message_lets_it_reach_all_recipients(network):
    statements = count_statements(network, "delaying + crash(at=0, reach=1)", "oral-messages", 0)
    assert sorted(recipient for recipient, _ in statements) == list(range(1, 9))


def test_forwarded_packets_are_attacked_by_their_next_hop():
    """On the path 0-1-2-3, party 1 cuts both parties behind it off the sender if it ignores party 2."""
    settings = {"network": "path(n=4)", "protocol": "dolev-strong", "f": 0, "initial": "bits(p=1)"}
    settings |= {"traitors": 1, "placement": "given(nodes=[1])", "rng": 1}
    for ignored, decision in [(2, 0), (3, 1)]:
        model = Generals(conduct=f"selective(nodes=[{ignored}])", **settings).run()
        assert [model.simulation.decisions[node][0].value for node in (2, 3)] == [decision] * 2


@pytest.mark.parametrize("network", ["complete(n=7)", "ring(n=7)"])
def test_three_colluders_break_seven_pbft_servers(network):
    settings = {"protocol": "pbft", "traitors": 3, "conduct": "colluding", "commands": 2, "max_steps": 60}
    model = Servers(network=network, placement="first", rng=1, **settings).run()
    assert "agreement" in model.verdict.violated


@pytest.mark.parametrize("service", [0, 0.01])
@pytest.mark.parametrize(
    "conduct", ["honest", "adaptive(conduct=honest)", "crash(at=9, recover=3, loses=disk)", "stale(at=9)"]
)
def test_routing_after_the_conduct_changes_nothing_by_itself(conduct, service):
    """`selective(share=0)` omits nothing, but it needs the final recipients."""
    settings = {"network": "ring(n=5)", "protocol": "pbft", "traitors": 1, "commands": 3, "service": service}
    plain = Servers(conduct=f"{conduct} + honest", traced=True, rng=2, **settings).run()
    routed = Servers(conduct=f"{conduct} + selective(share=0)", traced=True, rng=2, **settings).run()
    assert routed.simulation.trace == plain.simulation.trace


@pytest.mark.parametrize("more", ["", " + selective(share=0)"])
def test_a_distant_leader_hears_servers_that_have_lost_their_disks(more):
    """The leader needs one of the four distant servers, which lose their disks in turn.

    The nearest is two links away, so a command takes four rounds for the vote, and two for the client.
    """
    settings = {"network": "ring(n=7)", "protocol": "raft", "clients": 1, "commands": 30, "traitors": 4}
    conduct = f"crash(at=100, recover=5, stagger=20, loses=disk){more}"
    model = Servers(conduct=conduct, placement="given(nodes=[2, 3, 4, 5])", rng=1, **settings).run()
    assert model.outcome()["latency"] == 6


def test_a_pickled_traitor_continues_its_lies():
    model = Generals(network="torus(n=9)", traitors=1, placement="first", conduct="forging", rng=1)
    model.step()
    assert pickle.loads(pickle.dumps(model)).run().simulation.sent == model.run().simulation.sent


def test_a_packet_between_colluders_still_names_its_author_and_recipient():
    settings = {"traitors": 2, "placement": "first", "conduct": "colluding", "f": 0}
    model = Generals(network="path(n=4)", traced=True, rng=1, **settings).run()
    passed = [event.what for event in model.simulation.trace if (event.sender, event.node) == (1, 0)]
    assert {(message.author(1), message.addressee(0)) for message in passed} == {(1, 0), (2, 0), (3, 0)}
