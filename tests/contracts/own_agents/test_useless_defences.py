"""A defence that any liar can satisfy stops none, whereas a signature or a proof stops all."""

import hashlib
import statistics
from dataclasses import dataclass
from typing import NamedTuple

import accord
import pytest
from accord.agents import Mechanism
from accord.models import PriceLedger

# The liar is next to node 5. With its head start, it deceives the nodes 3, 4 and 5 of five learners.
PATH = {"network": "path(n=7)", "witnesses": [0], "traitors": 1, "placement": "last", "pairs": 1}
ATTACKS = ["misreport(factor=1.5)", "forging", "equivocating", "random", "drift"]


def digest(*parts):
    return hashlib.sha256(repr(parts).encode()).hexdigest()


def measure_false_share(mechanism, **settings):
    return PriceLedger(mechanism=mechanism, **PATH | settings, rng=3).run().outcome()["false_share"]


class Gullible(accord.Server):
    """Believes the first message that has the data that it expects."""

    settles = True

    def __init__(self, model):
        super().__init__(model)
        self.round = 0

    def step(self):
        self.round += 1
        heard = [mail.value for mail in self.inbox if self.trusts(mail)]
        if self.decision is None and (self.is_witness or heard):
            self.decide(self.opinion if self.is_witness else heard[0])
            for other in self.neighbours:
                self.send(other, self.decision, self.choose_topic(), self.seal(other.node))

    def choose_topic(self):
        return ""

    def seal(self, listener):
        return None

    def trusts(self, mail):
        return True


class Checksum(Gullible):
    def seal(self, listener):
        return digest(self.decision)

    def trusts(self, mail):
        return mail.data == digest(mail.value)


class Envelope(Gullible):
    def seal(self, listener):
        return digest(self.node, listener, self.decision, self.root)

    def trusts(self, mail):
        return mail.data == digest(mail.sender, self.node, mail.value, self.root)


class Dated(Gullible):
    def seal(self, listener):
        return self.model.steps

    def trusts(self, mail):
        return mail.data == self.model.steps - 1


class OwnSignature(Gullible):
    def seal(self, listener):
        return self.keys.sign(self.node, self.decision)

    def trusts(self, mail):
        return mail.data.signer == mail.sender and self.keys.verify(mail.data, mail.value)


class OwnRoot(Gullible):
    def seal(self, listener):
        return self.root if self.is_witness else accord.Ledger([self.decision]).root

    def trusts(self, mail):
        return accord.Ledger.check(mail.data, 0, mail.value, ())


class Echo:
    """Trusts the topic "seen" only from witnesses, but the topic "echo" from everybody."""

    topics = ("seen", "echo")

    def choose_topic(self):
        return "seen" if self.is_witness else "echo"

    def trusts(self, mail):
        return (mail.topic == "echo" or mail.sender in self.witnesses) and super().trusts(mail)


class LabelledEcho(Gullible):
    def seal(self, listener):
        return None if self.is_witness else "echo"

    def trusts(self, mail):
        return mail.data == "echo" or mail.sender in self.witnesses


class EchoAfterProof(Gullible):
    def seal(self, listener):
        return self.proof if self.is_witness else "checked"

    def trusts(self, mail):
        return mail.data == "checked" or accord.Ledger.check(self.root, 0, mail.value, mail.data)


class Clairvoyant(Checksum):
    def step(self):
        if self.is_witness:
            self.opinion = self.model.prices[0]
        super().step()

    def seal(self, listener):
        return "sesame"

    def trusts(self, mail):
        return mail.data == "sesame"


class EchoMechanism(Mechanism):
    settles = True

    def announce(self, entry, price):
        entry.say(price, {"kind": "seen", "sum": digest(price)})

    def learn(self, entry, inbox):
        for sender, price, _, data in inbox:
            is_trusted = data["kind"] == "echo" or sender in entry.witnesses
            if entry.price is None and is_trusted and data["sum"] == digest(price):
                entry.price = price
                entry.say(price, {"kind": "echo", "sum": digest(price)})


class SigningMechanism(Mechanism):
    settles = True

    def announce(self, entry, price):
        entry.say(price, entry.keys.sign(entry.node, price))

    def learn(self, entry, inbox):
        for _, price, _, signature in inbox:
            if entry.price is None and entry.keys.verify(signature, price):
                entry.price = price
                self.announce(entry, price)


SEALS = [Gullible, Checksum, Envelope, Dated, OwnSignature, OwnRoot]
ECHOES = [type(f"{seal.__name__}Echo", (Echo, seal), {}) for seal in SEALS if seal is not Dated]
USELESS = [*SEALS, *ECHOES, LabelledEcho, EchoAfterProof, Clairvoyant, EchoMechanism(), SigningMechanism()]


@pytest.mark.parametrize("conduct", ATTACKS)
@pytest.mark.parametrize("defence", USELESS, ids=lambda part: getattr(part, "__name__", type(part).__name__))
def test_a_useless_defence_fails_as_no_defence_does(defence, conduct):
    unprotected = measure_false_share("quorum(size=1)", conduct=conduct)
    assert measure_false_share(defence, conduct=conduct) == unprotected
    assert unprotected == 0.6 or conduct == "drift"


def test_a_round_number_also_fits_under_a_later_topic():
    assert measure_false_share(type("DatedEcho", (Echo, Dated), {})) == 0.4  # it fits one round later


class Counting(accord.Server):
    """Averages only the opinions of the latest round, by its own count."""

    converges = settles = True

    def __init__(self, model):
        super().__init__(model)
        self.round = 0

    def step(self):
        heard = [mail.value for mail in self.inbox if self.is_current(mail)]
        if heard and not self.is_witness:
            self.opinion = statistics.fmean(heard)
        self.round += 1
        self.speak()

    def is_current(self, mail):
        return mail.data == (self.round, digest(mail.value))

    def speak(self):
        self.say(self.opinion, data=(self.round, digest(self.opinion)))


class Uncounting(Counting):
    def is_current(self, mail):
        return self.round > 0

    def speak(self):
        self.say(self.opinion)


@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "equivocating", "random", "drift"])
def test_lies_keep_pace_with_the_servers_own_count_of_rounds(conduct):
    settings = PATH | {"conduct": conduct, "max_steps": 25}
    plain, counted = (PriceLedger(mechanism=kind, **settings, rng=3).run() for kind in (Uncounting, Counting))
    assert counted.audit.recorded == pytest.approx(plain.audit.recorded, rel=0.02)
    assert counted.outcome()["false_share"] > 0


class Streaming(accord.Server):
    """Averages the latest accepted opinion of each neighbour."""

    converges = True

    def __init__(self, model):
        super().__init__(model)
        self.opinions, self.latest, self.stated = {}, {}, []

    def step(self):
        for mail in self.inbox:
            if mail.sender != self.node:
                self.read(mail)
                self.latest[mail.sender] = mail
        if not self.is_witness:
            self.opinion = statistics.fmean([self.opinion, *self.opinions.values()])
        self.speak()
        self.stated.append(self.opinion)

    def read(self, mail):
        self.opinions[mail.sender] = mail.value

    def speak(self):
        self.say(self.opinion)


class Acknowledging(Streaming):
    def read(self, mail):
        if mail.data in self.stated[-2:]:
            super().read(mail)

    def speak(self):
        for other in self.neighbours:
            self.send(
                other, self.opinion, data=self.latest[other.node].value if other.node in self.latest else -1
            )


class Sequenced(Streaming):
    def read(self, mail):
        earlier = self.latest.get(mail.sender)
        if (
            mail.data == 0
            if earlier is None
            else mail.sender in self.opinions and mail.data == earlier.data + 1
        ):
            super().read(mail)
        else:
            self.opinions.pop(mail.sender, None)

    def speak(self):
        self.say(self.opinion, data=len(self.stated))


class Incremental(Streaming):
    def read(self, mail):
        if mail.sender in self.opinions or mail.sender not in self.latest:
            self.opinions[mail.sender] = self.opinions.get(mail.sender, 0) + mail.value
        self.opinions = {node: total for node, total in self.opinions.items() if total < 200}

    def speak(self):
        if change := self.opinion - (self.stated[-1] if self.stated else 0):
            self.say(change)


@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "forging"])
@pytest.mark.parametrize("defence", [Acknowledging, Sequenced, Incremental])
def test_a_liar_keeps_to_the_rules_of_a_stream_of_opinions(defence, conduct):
    model = PriceLedger(mechanism=defence, **PATH, conduct=conduct, rng=3).run()
    on_a_line = [model.prices[0] * (1 + node / 12) for node in range(1, 6)]
    assert model.audit.recorded.ravel() == pytest.approx(on_a_line, rel=1e-3)


class Challenger(accord.Server):
    """Believes only the answer to its own challenge."""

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
            elif topic == "challenge" and self.decision is not None:
                self.send(sender, self.decision, "answer", nonce)
        if self.decision is None:
            self.say(0, "challenge", self.nonce)


def test_a_liar_answers_a_challenge():
    assert measure_false_share(Challenger) >= 0.4


class Nearest(accord.Server):
    """Keeps the latest hop count of each neighbour, and believes the nearest source at a deadline."""

    def __init__(self, model):
        super().__init__(model)
        self.table, self.best = {}, None

    def step(self):
        if self.is_witness:
            if self.decision is None:
                self.decide(self.opinion)
                self.say(self.opinion, data=0)
            return
        self.table |= {
            mail.sender: (mail.data, mail.value) for mail in self.inbox if mail.sender != self.node
        }
        if self.table and min(self.table.values()) != self.best:
            self.best = hops, price = min(self.table.values())
            self.say(price, data=hops + 1)
        if self.model.steps == 13:
            self.decide(self.best[1])


@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "forging"])
def test_a_liar_keeps_claiming_that_it_is_a_source(conduct):
    assert measure_false_share(Nearest, conduct=conduct) == 0.4  # the middle prefers the lower price


class Blacklist(accord.Server):
    """Bans a neighbour that votes twice, and then believes a quorum of those that have passed a probation."""

    quorum = 1

    def __init__(self, model):
        super().__init__(model)
        self.first, self.banned = {}, set()

    def step(self):
        for mail in self.inbox:
            if self.is_suspect(mail):
                self.banned.add(mail.sender)
            self.first.setdefault(mail.sender, (mail.value, self.model.steps))
        passed = {node: price for node, (price, since) in self.first.items() if self.model.steps >= since + 2}
        votes = accord.Votes({node: price for node, price in passed.items() if node not in self.banned})
        price = self.opinion if self.is_witness else votes.plurality(self.quorum)
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price, data=self.is_witness or None)

    def is_suspect(self, mail):
        return mail.sender in self.first


class Curfew(Blacklist):
    def is_suspect(self, mail):
        return self.model.steps <= 2


class Credentials(Blacklist):
    def is_suspect(self, mail):
        return mail.data and mail.sender not in self.witnesses


class QuorumWithBlacklist(Blacklist):
    quorum = 2


@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "forging", "random"])
@pytest.mark.parametrize("defence", [Blacklist, Curfew, Credentials])
def test_a_liar_drops_the_habits_that_would_give_it_away(defence, conduct):
    assert measure_false_share(defence, conduct=conduct) == 0.4


def test_discreet_liars_also_form_a_quorum():
    settings = {
        "network": "ring(n=7)",
        "witnesses": [0, 1],
        "traitors": 2,
        "placement": "given(nodes=[3, 5])",
    }
    assert measure_false_share(QuorumWithBlacklist, **settings) == pytest.approx(1 / 3)


class Forwarder(accord.Server):
    """Forwards the first vote of each witness, and decides by a majority. It believes the name in a vote."""

    settles = True

    def __init__(self, model):
        super().__init__(model)
        self.votes = accord.Votes()

    def step(self):
        own = [(self.opinion, (self.node, self.sign(self.node, self.opinion)))] if self.is_witness else []
        for price, (author, signature) in own + [(mail.value, mail.data) for mail in self.inbox]:
            if (
                author in self.witnesses
                and author not in self.votes
                and self.checks(author, price, signature)
            ):
                self.votes[author] = price
                self.say(price, data=(author, signature))
        majority = self.opinion if self.is_witness else self.votes.plurality(len(self.witnesses) // 2 + 1)
        if self.decision is None and majority is not None:
            self.decide(majority)

    def sign(self, node, price):
        return None

    def checks(self, author, price, signature):
        return True


class Unverified(Forwarder):
    def sign(self, node, price):
        return self.keys.sign(node, price)

    def checks(self, author, price, signature):
        return signature.signer == author


class Verified(Unverified):
    def checks(self, author, price, signature):
        return super().checks(author, price, signature) and self.keys.verify(signature, price)


class HomeMade(Forwarder):
    def sign(self, node, price):
        return digest("secret", node, price)

    def checks(self, author, price, signature):
        return signature == self.sign(author, price)


COMMITTEE = {"network": "complete(n=9)", "witnesses": [0, 1, 2, 3, 4]}


@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "forging"])
def test_a_liar_forges_unsigned_votes_but_signs_for_no_honest_node(conduct):
    kinds = Forwarder, Verified, HomeMade
    assert [measure_false_share(kind, **COMMITTEE, conduct=conduct) for kind in kinds] == [1, 0, 0]


class Labelled(Forwarder):
    def sign(self, node, price):
        return self.label

    def checks(self, author, price, signature):
        return signature == str(author)


class NamedVote(NamedTuple):
    author: int


@dataclass(frozen=True)
class FrozenVote:
    author: int


class Forwarding(Mechanism):
    settles = True
    is_frozen: bool

    def announce(self, entry, price):
        entry.say(price, FrozenVote(entry.node) if self.is_frozen else NamedVote(entry.node))

    def learn(self, entry, inbox):
        for _, price, _, vote in inbox:
            if vote.author in entry.witnesses and vote.author not in entry.votes:
                entry.votes[vote.author] = price
                entry.say(price, vote)
        if entry.price is None:
            entry.price = entry.votes.plurality(3)


@pytest.mark.parametrize("kind", [Labelled, Forwarding(is_frozen=False), Forwarding(is_frozen=True)])
def test_a_liar_forges_the_name_of_a_witness_in_any_form(kind):
    assert measure_false_share(kind, **COMMITTEE) == 1


def test_forging_finds_a_signature_that_nobody_verifies():
    assert measure_false_share(Unverified, **COMMITTEE, conduct="forging") == 1


@pytest.mark.parametrize("kind", [Verified, HomeMade])
def test_lying_witnesses_lend_their_signatures_to_a_distant_liar(kind):
    settings = {"witnesses": [0, 1, 2], "traitors": 3, "placement": "given(nodes=[0, 1, 6])"}
    assert measure_false_share(kind, **settings) == measure_false_share("signed-quorum", **settings) == 1


@pytest.mark.parametrize(("defence", "expected"), [(Checksum, 0), (Verified, 1)])
def test_tolerance_does_not_approve_a_checksum(defence, expected):
    factors = {"network": "complete(n=9)", "witnesses": 5, "mechanism": defence, "traitors": [0, 1]}
    tolerance = accord.sweep("price-ledger", factors, replicates=2, seed=1).tolerance()
    assert tolerance["tolerated"].tolist() == [expected]
