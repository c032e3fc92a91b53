"""A lie does not depend on how the user's code names authors, on the numbers of nodes, or on the order of messages."""

import hashlib
import json
import random

import accord
import networkx as nx
import pytest
from accord.agents import Mechanism
from accord.models import PriceLedger

TORUS = {"network": "torus(rows=4, columns=4)", "witnesses": 5, "traitors": 2}
COMMITTEE = {"network": "complete(n=9)", "witnesses": [0, 1, 2, 3, 4], "traitors": 1, "placement": "last"}
PATH = {"network": "path(n=7)", "witnesses": [0], "traitors": 1, "placement": "last"}
LIE = "misreport(factor=1.5)"


def digest(*parts):
    return hashlib.sha256(repr(parts).encode()).hexdigest()


def run(mechanism, seed=1, **settings):
    if not isinstance(mechanism, str):
        settings["patience"] = 12
    return PriceLedger(mechanism=mechanism, pairs=1, **settings, rng=seed).run()


def measure_false_share(mechanism, **settings):
    return run(mechanism, **settings).outcome()["false_share"]


def list_entries(model):
    return [model.ledger(node) for node in model.audit.learners]


def vary(kind, **attributes):
    return type(kind.__name__, (kind,), attributes)


# Names ------------------------------------------------------------------------------------------


class Flood(accord.Server):
    """Forwards the first report of each author, and believes more than half as many as there are witnesses."""

    def __init__(self, model):
        super().__init__(model)
        self.reports = {}

    def step(self):
        own = [(self.opinion, *self.address(self.opinion))] if self.is_witness else []
        for price, topic, data in own + [mail[1:] for mail in self.inbox]:
            author = self.identify(topic, data)
            if author not in self.reports and self.checks(price, data):
                self.reports[author] = price
                self.say(price, topic, data)
        majority = accord.Votes(self.reports).plurality(len(self.witnesses) // 2 + 1)
        price = self.opinion if self.is_witness else majority
        if self.decision is None and price is not None:
            self.decide(price)

    def address(self, price):
        return "", self.node

    def identify(self, topic, data):
        return topic, data

    def checks(self, price, data):
        return True


def name_in_data(spell, **attributes):
    return vary(Flood, address=lambda self, price: ("", spell(self, price)), **attributes)


SPELLINGS = {
    "unique_id": name_in_data(lambda self, _: self.unique_id),
    "text": name_in_data(lambda self, _: f"w{self.node}"),
    "label": name_in_data(lambda self, _: self.label.upper()),
    "nested": name_in_data(lambda self, _: ("report", (1, (f"w{self.unique_id}",)))),
    "hash": name_in_data(lambda self, _: digest(self.node)),
    "with checksum": name_in_data(
        lambda self, price: (self.unique_id, digest(price)),
        identify=lambda self, _, data: data[0],
        checks=lambda self, price, data: data[1] == digest(price),
    ),
    "with price": name_in_data(
        lambda self, price: json.dumps([f"w{self.node}", price]),
        identify=lambda self, _, data: json.loads(data)[0],
        checks=lambda self, price, data: json.loads(data)[1] == price,
    ),
    "with unchecked hash": name_in_data(
        lambda self, price: (self.node, digest(self.node, price)), identify=lambda self, _, data: data[0]
    ),
    "topic": vary(
        Flood, topics=[f"w{node}" for node in range(16)], address=lambda self, _: (f"w{self.node}", None)
    ),
    "topic and data": vary(
        Flood, topics=[f"w{node}" for node in range(16)], address=lambda self, _: (f"w{self.node}", "report")
    ),
}


class Roll(accord.Server):
    """Forwards only the reports of witnesses, and believes two of them."""

    def __init__(self, model):
        super().__init__(model)
        self.authors = {}

    def step(self):
        if self.is_witness and self.decision is None:
            self.decide(self.opinion)
            self.say(self.opinion, data=self.spell_name())
        for mail in () if self.is_witness else self.inbox:
            author, authors = self.read_name(mail.data), self.authors.setdefault(mail.value, set())
            if author in self.witnesses and author not in authors:
                authors.add(author)
                self.say(mail.value, data=mail.data)
            if self.decision is None and len(authors) >= 2:
                self.decide(mail.value)

    def spell_name(self):
        return self.node

    def read_name(self, name):
        return name


class RollByRank(Roll):
    def spell_name(self):
        return sorted(self.witnesses).index(self.node)

    def read_name(self, name):
        return sorted(self.witnesses)[name]


@pytest.mark.parametrize("liar", [0, 2, 4])
@pytest.mark.parametrize("witnesses", [[0, 1, 2], [2, 3, 4], [0, 1, 4]])
def test_a_position_among_the_witnesses_is_a_name_too(witnesses, liar):
    settings = {"network": "complete(n=6)", "witnesses": witnesses, "conduct": {liar: LIE}}
    assert measure_false_share(RollByRank, **settings) == measure_false_share(Roll, **settings) == 1


@pytest.mark.parametrize("seed", range(6))
def test_positions_and_nodes_give_the_same_ledgers(seed):
    by_rank, by_node = (list_entries(run(kind, seed, **TORUS)) for kind in (RollByRank, Roll))
    assert by_rank == by_node


@pytest.mark.parametrize("spelling", SPELLINGS)
def test_one_liar_outvotes_a_committee_under_any_names(spelling):
    assert measure_false_share(SPELLINGS[spelling], **COMMITTEE) == 1


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize(
    ("seed", "attack"), [(1, {"conduct": LIE}), (2, {"conduct": "forging"}), (3, {"conduct": "equivocating"})]
)
def test_all_spellings_give_the_same_ledgers(spelling, seed, attack):
    by_node, spelt = (run(kind, seed, **TORUS, **attack) for kind in (Flood, SPELLINGS[spelling]))
    assert list_entries(spelt) == list_entries(by_node)
    assert by_node.outcome()["false_share"] > 0


@pytest.mark.parametrize("kind", [Flood, *SPELLINGS.values()], ids=["node", *SPELLINGS])
def test_spread_forges_any_names(kind):
    town = accord.Society(
        network="complete(n=9)", traitors=1, placement="last", conduct="stubborn(value=45)", rng=1
    )
    assert [*town.spread(30, town.at[:5], kind, prices=(0, 100)).values()][5:8] == [45] * 3


class Report:
    def __init__(self, author):
        self.author = author


class FloodMechanism(Mechanism):
    def announce(self, entry, price):
        entry.say(price, {"report": Report(f"w{entry.node}")})

    def learn(self, entry, inbox):
        for _, price, _, data in inbox:
            author = int(data["report"].author[1:])
            if author in entry.witnesses and author not in entry.votes:
                entry.votes[author] = price
                entry.say(price, data)
        if entry.price is None:
            entry.price = entry.votes.plurality(3)


def test_a_mechanism_may_name_the_author_in_its_own_object():
    assert measure_false_share(FloodMechanism(), **COMMITTEE) == 1


class NamedEchoes(accord.Server):
    """Echoes a witness under its own name, and believes the echoes of two authors, whoever forwards them."""

    topics = ("seen", "echo")

    def __init__(self, model):
        super().__init__(model)
        self.echoes = {}

    def step(self):
        if self.is_witness and self.decision is None:
            self.decide(self.opinion)
            self.say(self.opinion, "seen")
        for sender, price, topic, name in () if self.is_witness else self.inbox:
            author = name if topic == "echo" else f"s{self.unique_id}"
            if author not in self.echoes and (topic == "echo" or sender in self.witnesses):
                self.echoes[author] = price
                self.say(price, "echo", author)
        if self.decision is None and (price := accord.Votes(self.echoes).plurality(2)) is not None:
            self.decide(price)


def test_a_liar_also_speaks_in_the_names_of_learners():
    assert measure_false_share(NamedEchoes, **COMMITTEE) == 1


# Signatures -------------------------------------------------------------------------------------


def sign_at_home(node, price):
    return digest("secret", node, price)


def build_signed_flood(seal):
    return name_in_data(
        lambda self, price: (self.node, seal(self.node, price)),
        identify=lambda self, _, data: data[0],
        checks=lambda self, price, data: data[0] in self.witnesses and data[1] == seal(data[0], price),
    )


SEALS = {
    "text": sign_at_home,
    "short text": lambda node, price: sign_at_home(node, price)[:6],
    "within text": lambda node, price: f"w{node}:{price}:{sign_at_home(node, price)}",
    "small number": lambda node, price: int(sign_at_home(node, price), 16) % 97,
    "bytes": lambda node, price: bytes.fromhex(sign_at_home(node, price)),
    "number": lambda node, price: int(sign_at_home(node, price), 16),
}


@pytest.mark.parametrize("conduct", [LIE, "forging", "random"])
@pytest.mark.parametrize("seal", SEALS)
def test_no_double_leaks_a_signature_that_the_code_computes_itself(seal, conduct):
    assert measure_false_share(build_signed_flood(SEALS[seal]), **COMMITTEE, conduct=conduct) == 0


class Certifier(accord.Server):
    """Joins the signatures of three witnesses, and believes such a certificate."""

    topics = ("vote", "certificate")

    def __init__(self, model):
        super().__init__(model)
        self.signatures = {}

    def step(self):
        if self.is_witness and self.decision is None:
            self.decide(self.opinion)
            self.say(self.opinion, "vote", self.sign(self.opinion))
        for _, price, topic, data in self.inbox:
            if topic == "vote":
                self.signatures.setdefault(price, []).append(data)
            certificate = self.join(self.signatures[price], price) if topic == "vote" else data
            if self.decision is None and self.verify(certificate, price):
                self.decide(price)
                self.say(price, "certificate", certificate)

    def sign(self, price):
        return self.keys.sign(self.node, price)

    def join(self, signatures, price):
        return self.keys.join(signatures, price, 3, 5)

    def verify(self, certificate, price):
        return isinstance(certificate, accord.agents.messages.keys.Joint) and self.keys.verify(
            certificate, price
        )


class HomeCertifier(Certifier):
    def sign(self, price):
        return self.node, sign_at_home(self.node, price)

    def join(self, signatures, price):
        return digest(*sorted({signature for signature in signatures if signature[0] < 3}))

    def verify(self, certificate, price):
        return certificate == digest(*((node, sign_at_home(node, price)) for node in range(3)))


@pytest.mark.parametrize("conduct", [LIE, "forging"])
@pytest.mark.parametrize("kind", [Certifier, HomeCertifier])
def test_a_certificate_needs_the_keys_of_its_signers(kind, conduct):
    assert measure_false_share(kind, **COMMITTEE, conduct=conduct) == 0
    with_signers = COMMITTEE | {"traitors": 4, "placement": "given(nodes=[0, 1, 2, 8])"}
    assert measure_false_share(kind, **with_signers, conduct=conduct) == 1


def test_a_liar_cannot_foresee_the_random_numbers_of_a_listener():
    class Challenger(accord.Server):
        """Believes the first answer to its challenge. In a tie, the witnesses have the lower numbers."""

        topics = ("challenge", "answer")

        def __init__(self, model):
            super().__init__(model)
            self.nonce = self.random.getrandbits(60)

        def step(self):
            if self.is_witness:
                self.decide(self.opinion)
            for sender, price, topic, nonce in self.inbox:
                if topic == "answer" and nonce == self.nonce and self.decision is None:
                    self.decide(price)
                elif topic == "challenge" and self.is_witness:
                    self.send(sender, self.decision, "answer", nonce)
            if self.decision is None:
                self.say(0, "challenge", self.nonce)

    assert measure_false_share(Challenger, **COMMITTEE) == 0


def test_a_double_takes_no_message_from_the_real_server_on_its_node():
    class Early(accord.Server):
        def __init__(self, model):
            super().__init__(model)
            if self.is_witness:
                self.decide(self.opinion)
                self.say(self.opinion, data=self.keys.sign(self.node, self.opinion))

        def step(self):
            for _, price, _, signature in self.inbox:
                if (
                    self.decision is None
                    and signature.signer in self.witnesses
                    and self.keys.verify(signature, price)
                ):
                    self.decide(price)

    assert run(Early, **COMMITTEE).outcome()["true_share"] == 1


# The numbers of nodes ---------------------------------------------------------------------------


class OneSignature(accord.Server):
    """Believes the signature of any witness. Within a round, it prefers the lower price, and not the lower sender."""

    def step(self):
        own = [(self.opinion, self.sign(self.opinion))] if self.is_witness else []
        heard = own + [(mail.value, mail.data) for mail in self.read_inbox()]
        valid = [(price, signature) for price, signature in heard if self.verify(signature, price)]
        if self.decision is None and valid:
            price, signature = min(valid, key=lambda vote: vote[0])
            self.decide(price)
            self.say(price, data=signature)

    def read_inbox(self):
        return self.inbox

    def sign(self, price):
        return self.keys.sign(self.node, price)

    def verify(self, signature, price):
        return signature.signer in self.witnesses and self.keys.verify(signature, price)


class OneHomeSignature(OneSignature):
    def sign(self, price):
        return self.node, sign_at_home(self.node, price)

    def verify(self, signature, price):
        return signature[0] in self.witnesses and signature[1] == sign_at_home(signature[0], price)


class Signer(accord.Traitor):
    """The strongest attack on `OneSignature`, written by hand."""

    def step(self):
        for owner in self.keys.owners:
            self.say(1.5 * self.opinion, data=self.keys.sign(owner, 1.5 * self.opinion))


def list_renumbered_entries(kind, conduct, seed, numbers):
    """The nodes 0 to 2 are witnesses, and 2 and 3 lie. `numbers` has the number that each node has in the run."""
    edges = nx.connected_watts_strogatz_graph(12, 3, 0.5, seed=seed).edges
    places = random.Random(seed).sample(range(12), 12)  # noqa: S311
    graph = nx.empty_graph(12)
    graph.add_edges_from((numbers[places[one]], numbers[places[other]]) for one, other in edges)
    model = run(kind, network=graph, witnesses=numbers[:3], conduct=dict.fromkeys(numbers[2:4], conduct))
    return [model.ledger(node) for node in numbers[4:]]


def shuffle_nodes(seed):
    return random.Random(100 + seed).sample(range(12), 12)  # noqa: S311


@pytest.mark.parametrize("seed", range(6))
@pytest.mark.parametrize("kind", [OneSignature, OneHomeSignature])
def test_liars_use_all_their_keys_under_any_numbers(kind, seed):
    by_hand = list_renumbered_entries(OneSignature, Signer, seed, [*range(12)])
    for numbers in [*range(12)], [*range(11, -1, -1)], shuffle_nodes(seed):
        assert list_renumbered_entries(kind, LIE, seed, numbers) == by_hand


@pytest.mark.parametrize("seed", range(6))
def test_a_flood_has_the_same_ledgers_under_any_numbers(seed):
    class FairFlood(SPELLINGS["text"]):
        def step(self):
            self.inbox = sorted(self.inbox, key=lambda mail: mail.value)
            super().step()

    plain, shuffled = (
        list_renumbered_entries(FairFlood, LIE, seed, numbers)
        for numbers in ([*range(12)], shuffle_nodes(seed))
    )
    assert shuffled == plain


# The order of messages --------------------------------------------------------------------------


def read_first(inbox):
    return [*{mail.sender: mail for mail in reversed(inbox)}.values()]


def read_last(inbox):
    return [*{mail.sender: mail for mail in inbox}.values()]


READERS = [list, read_first, read_last]


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("conduct", [LIE, "forging"])
@pytest.mark.parametrize("seed", range(3))
def test_a_useless_signature_hides_no_valid_one(seed, conduct, reader):
    kind = vary(OneSignature, read_inbox=lambda self: reader(self.inbox))
    by_hand = list_renumbered_entries(OneSignature, Signer, seed, [*range(12)])
    assert list_renumbered_entries(kind, conduct, seed, shuffle_nodes(seed)) == by_hand


@pytest.mark.parametrize("reader", READERS)
def test_a_liar_claims_to_be_a_source_whichever_message_counts(reader):
    class Nearest(accord.Server):
        """Believes the source with the fewest hops at a deadline, and the higher price in a tie."""

        best = (99, 0)

        def step(self):
            heard = [(mail.data + 1, -mail.value) for mail in reader(self.inbox)]
            best = (0, -self.opinion) if self.is_witness else min([self.best, *heard])
            if best != self.best:
                self.best = best
                self.say(-best[1], data=best[0])
            if self.model.steps == 10:
                self.decide(-best[1])

    assert measure_false_share(Nearest, **PATH) == 0.6


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("quorum", [1, 2])
def test_a_false_claim_to_be_a_witness_hides_no_echo(quorum, reader):
    class Echoing(accord.Server):
        topics = ("seen", "echo")

        def __init__(self, model):
            super().__init__(model)
            self.votes = accord.Votes()

        def step(self):
            for sender, price, topic, _ in reader(self.inbox):
                if topic == "echo" or sender in self.witnesses:
                    self.votes.setdefault(sender, price)
            price = self.opinion if self.is_witness else self.votes.plurality(quorum)
            if self.decision is None and price is not None:
                self.decide(price)
                self.say(price, "seen" if self.is_witness else "echo")

    for seed in range(3):
        settings = TORUS | {"traitors": 4, "placement": "spare-witnesses"}
        built_in = run(f"quorum(size={quorum})", seed, **settings)
        assert list_entries(run(Echoing, seed, **settings)) == list_entries(built_in)


# The model generals -----------------------------------------------------------------------------


class Poll(accord.General):
    """Floods the input of each party, and decides for the majority."""

    fixed_steps = False

    def __init__(self, model):
        super().__init__(model)
        self.reports, self.age = {}, 0

    def step(self):
        self.age += 1
        own = [(self.opinion, *self.address())] if self.age == 1 else []
        for value, topic, data in own + [mail[1:] for mail in self.inbox]:
            if (topic, data) not in self.reports and self.checks(value, data):
                self.reports[topic, data] = value
                self.say(value, topic, data)
        if self.age == 4:
            self.decide(int(2 * sum(self.reports.values()) > len(self.reports)))

    def checks(self, value, data):
        return True


POLLS = {
    "topic": vary(
        Poll, topics=[f"w{node}" for node in range(7)], address=lambda self: (f"w{self.node}", None)
    ),
    "node": vary(Poll, address=lambda self: ("", self.node)),
    "unique_id": vary(Poll, address=lambda self: ("", self.unique_id)),
    "text": vary(Poll, address=lambda self: ("", ("report", (f"w{self.label}",)))),
    "signed": vary(
        Poll,
        address=lambda self: ("", self.keys.sign(self.node, self.opinion)),
        checks=lambda self, value, data: self.keys.verify(data, value),
    ),
    "signed at home": vary(
        Poll,
        address=lambda self: ("", (self.node, sign_at_home(self.node, self.opinion))),
        checks=lambda self, value, data: data is not None and data[1] == sign_at_home(data[0], value),
    ),
}


@pytest.mark.parametrize("poll", POLLS)
def test_a_forging_general_speaks_in_all_names_that_need_no_signature(poll):
    settings = {"network": "complete(n=7)", "traitors": 1, "placement": "last", "initial": "bits(p=0)"}
    model = accord.models.Generals(protocol=POLLS[poll], conduct="forging", **settings, rng=1).run()
    decisions = [model.party(node).decision for node in range(6)]
    assert decisions == ([0] * 6 if "signed" in poll else [0, 0, 0, 1, 1, 1])


NAMES = ["node", "unique_id", "text"]
SEVEN = {"network": "complete(n=7)", "traitors": 2, "placement": "last", "conduct": "random"}


def list_reports(kind, seed, **settings):
    """Return the values that each honest party has believed, in the order of their arrival."""
    model = accord.models.Generals(protocol=kind, **SEVEN | settings, initial="bits(p=0)", rng=seed).run()
    return [[*model.party(node).reports.values()] for node in range(5)]


@pytest.mark.parametrize("network", ["complete(n=7)", "ring(n=7)"])
@pytest.mark.parametrize("seed", range(3))
def test_a_random_general_draws_among_all_names(seed, network):
    by_topic = list_reports(POLLS["topic"], seed, network=network)
    assert [list_reports(POLLS[name], seed, network=network) for name in NAMES] == [by_topic] * 3


def test_a_random_general_forges_no_signature():
    for poll in "signed", "signed at home":
        model = accord.models.Generals(protocol=POLLS[poll], **SEVEN, initial="bits(p=0)", rng=1).run()
        for node in range(5):
            lies = [data for (_, data), value in model.party(node).reports.items() if value]
            assert {data.signer if poll == "signed" else data[0] for data in lies} <= {5, 6}


class Logging(Poll):
    """Notes all that it hears, with the node of each name."""

    def __init__(self, model):
        super().__init__(model)
        self.log = []

    def step(self):
        nodes = {self.spell(node): node for node in range(5)}
        for sender, value, topic, data in self.inbox:
            name, *rest = data or [None]
            self.log.append((sender, value, topic, nodes.get(name, name), rest))
        self.flood()

    def flood(self):
        super().step()

    def address(self):
        return self.topics[0], (self.spell(self.node),)


class Confirming(Logging):
    topics = ("report", "done")

    def flood(self):
        super().flood()
        if self.age == 2:
            self.say(self.opinion, "done")

    def checks(self, value, data):
        return data is not None


class Sealed(Logging):
    def address(self):
        return "", (self.spell(self.node), digest(self.opinion))

    def checks(self, value, data):
        return data[1] == digest(value)


class Hopping(Logging):
    topics = ("own", "passed")

    def flood(self):
        self.age += 1
        if self.age == 1:
            self.say(self.opinion, "own", (self.spell(self.node), 0))
        for _, value, _, (name, hops) in [mail for mail in self.inbox if mail.data]:
            if name not in self.reports:
                self.reports[name] = value
                self.say(value, "passed", (name, hops + 1))
        if self.age == 4:
            self.decide(int(2 * sum(self.reports.values()) > len(self.reports)))


@pytest.mark.parametrize("conduct", ["random", "corrupting", "forging"])
@pytest.mark.parametrize("kind", [Confirming, Sealed, Hopping])
def test_a_name_survives_a_change_of_topic_or_checksum(kind, conduct):
    def list_logs(spell):
        settings = {"network": "complete(n=5)", "traitors": 1, "placement": "last", "conduct": conduct}
        model = accord.models.Generals(
            protocol=vary(kind, spell=staticmethod(spell)), **settings, rng=1
        ).run()
        return [model.party(node).log for node in range(4)]

    assert list_logs(lambda node: node + 11) == list_logs(lambda node: f"w{node}") == list_logs(int)
