"""Each built-in mechanism, written as a `Server` and as a `Mechanism`, meets the same adversary as the original."""

import statistics
from bisect import bisect_left, bisect_right

import accord
import numpy as np
import pytest
from accord.agents import Mechanism
from accord.models import PriceLedger

# Servers ----------------------------------------------------------------------------------------


class OwnServer(accord.Server):
    settles = True

    def __init__(self, model):
        super().__init__(model)
        self.votes = accord.Votes()
        self.is_new = True

    def step(self):
        if self.is_witness and self.is_new:
            self.decide(self.opinion)
            self.announce()
        self.learn([mail for mail in self.inbox if mail.sender != self.node])
        self.is_new = False

    def announce(self):
        self.say(self.opinion)


class AveragingServer(OwnServer):
    converges = True
    trimmed = 0

    def learn(self, inbox):
        if self.is_witness:
            return
        self.votes.update((mail.sender, mail.value) for mail in inbox)
        if not self.is_new:
            self.opinion = average_opinions(self.opinion, self.votes.values(), self.trimmed)
        self.say(self.opinion)


class TrimmingServer(AveragingServer):
    trimmed = 1


class QuorumServer(OwnServer):
    def learn(self, inbox):
        self.votes.count(inbox)
        if self.decision is None and (price := self.votes.plurality(2)) is not None:
            self.decide(price)
            self.say(price)


class SignedQuorumServer(OwnServer):
    def announce(self):
        for signer in self.keys.owners:
            self.votes[signer] = self.opinion
            self.say(self.opinion, data=self.keys.sign(signer, self.opinion))

    def learn(self, inbox):
        for _, price, _, signature in inbox:
            is_new = signature.signer in self.witnesses and signature.signer not in self.votes
            if is_new and self.keys.verify(signature, price):
                self.votes[signature.signer] = price
                self.say(price, data=signature)
        if not self.is_witness:
            self.record_price()

    def record_price(self):
        price = self.votes.plurality(len(self.witnesses) // 2 + 1)
        if self.decision is None and price is not None:
            self.decide(price)


class SignedMedianServer(SignedQuorumServer):
    converges = True

    def record_price(self):
        has_quorum = len(self.votes) > 2 * len(self.witnesses) // 3
        self.opinion = statistics.median(self.votes.values()) if has_quorum else None


class MerkleServer(OwnServer):
    def announce(self):
        self.say(self.opinion, data=self.proof)

    def learn(self, inbox):
        for _, price, _, proof in inbox:
            if self.decision is None and accord.Ledger.check(self.root, 0, price, proof):
                self.decide(price)
                self.say(price, data=proof)


def average_opinions(own, opinions, trimmed):
    ranked = sorted(opinions)
    first = min(trimmed, bisect_left(ranked, own))
    kept = ranked[first : max(len(ranked) - trimmed, bisect_right(ranked, own))]
    return (own + sum(kept)) / (1 + len(kept))


# Mechanisms -------------------------------------------------------------------------------------


class OwnAveraging(Mechanism):
    converges = settles = True
    trimmed: int = 0

    def learn(self, entry, inbox):
        entry.memory.update((mail.sender, mail.value) for mail in inbox)
        if entry.price is None:
            entry.price = entry.guess
        else:
            entry.price = average_opinions(entry.price, entry.memory.values(), self.trimmed)
        entry.say(entry.price)


class OwnQuorum(Mechanism):
    settles = True

    def learn(self, entry, inbox):
        entry.votes.count(inbox)
        if entry.price is None and (price := entry.votes.plurality(2)) is not None:
            entry.price = price
            entry.say(price)


class OwnSignedQuorum(Mechanism):
    settles = True

    def announce(self, entry, price):
        for signer in entry.keys.owners:
            entry.votes[signer] = price
            entry.say(price, entry.keys.sign(signer, price))

    def relay(self, entry, inbox):
        for _, price, _, signature in inbox:
            is_new = signature.signer in entry.witnesses and signature.signer not in entry.votes
            if is_new and entry.keys.verify(signature, price):
                entry.votes[signature.signer] = price
                entry.say(price, signature)

    def learn(self, entry, inbox):
        self.relay(entry, inbox)
        if entry.price is None:
            entry.price = entry.votes.plurality(len(entry.witnesses) // 2 + 1)


class OwnSignedMedian(OwnSignedQuorum):
    def learn(self, entry, inbox):
        self.relay(entry, inbox)
        if len(entry.votes) > 2 * len(entry.witnesses) // 3:
            entry.price = statistics.median(entry.votes.values())


class OwnMerkle(Mechanism):
    settles = True

    def commit(self, prices):
        return accord.Ledger(prices).root

    def announce(self, entry, price):
        entry.say(price, accord.Ledger(entry.book).proof(entry.deal))

    def learn(self, entry, inbox):
        for _, price, _, proof in inbox:
            if entry.price is None and accord.Ledger.check(entry.commitment, entry.deal, price, proof):
                entry.price = price
                entry.say(price, proof)


# The comparison ---------------------------------------------------------------------------------

COPIES = {
    "averaging": (AveragingServer, OwnAveraging()),
    "trimmed-averaging": (TrimmingServer, OwnAveraging(trimmed=1)),
    "quorum": (QuorumServer, OwnQuorum()),
    "signed-quorum": (SignedQuorumServer, OwnSignedQuorum()),
    "signed-median": (SignedMedianServer, OwnSignedMedian()),
    "merkle": (MerkleServer, OwnMerkle()),
}
NETWORKS = {
    "dense": {"network": "complete(n=9)"},
    "sparse": {"network": "watts-strogatz(n=12, k=4, p=0.3)"},
    "lossy": {"network": "watts-strogatz(n=12, k=4, p=0.3)", "channel": "loss(p=0.3)"},
    "resent": {"network": "ring(n=9)", "channel": "loss(p=0.4)", "resends": 2},
}
TRAITORS = [
    {"traitors": 0},
    {"traitors": 3, "placement": "random"},
    {"traitors": 2, "placement": "witnesses"},
    {"traitors": 4, "placement": "witnesses"},
]
ATTACKS = [*PriceLedger.Scenario.standard_attacks, "misreport(factor=1.5)"]


def summarise_run(model):
    outcome = model.outcome()
    judgements = [model.verdict[name] for name in ("validity", "termination", "agreement")]
    return (
        [(judgement.status, judgement.vacuous) for judgement in judgements],
        outcome["messages"],
        outcome["rounds"],
    )


def compare_runs(built_in, seed, **settings):
    original, *copies = (
        PriceLedger(mechanism=mechanism, pairs=1, witnesses=5, **settings, rng=seed).run()
        for mechanism in (built_in, *COPIES[built_in])
    )
    for copy in copies:
        where = f"{copy.scenario.mechanism} with {settings} and seed {seed}"
        np.testing.assert_allclose(copy.audit.recorded, original.audit.recorded, rtol=1e-4, err_msg=where)
        assert summarise_run(copy) == summarise_run(original), where


def compare_under_attacks(built_in, network, seeds):
    for seed, traitors in zip(seeds, TRAITORS, strict=True):
        for conduct in [{"conduct": attack} for attack in ATTACKS] if traitors["traitors"] else [{}]:
            compare_runs(built_in, seed, **NETWORKS[network], **traitors, **conduct)


def test_every_built_in_mechanism_has_its_copies():
    assert {*COPIES} == {*accord.agents.mechanisms.mechanisms}


@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize("built_in", COPIES)
def test_copies_give_the_runs_of_the_built_in_mechanism(built_in, network):
    compare_under_attacks(built_in, network, range(4))


@pytest.mark.heavy
@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize("built_in", COPIES)
def test_copies_give_the_same_runs_with_many_seeds(built_in, network):
    for first in range(4, 24, 4):
        compare_under_attacks(built_in, network, range(first, first + 4))


@pytest.mark.parametrize("conduct", ["forging", "equivocating", "misreport(factor=1.5)"])
@pytest.mark.parametrize("built_in", COPIES)
def test_copies_spread_a_price_like_the_built_in_mechanism(built_in, conduct):
    def spread_price(mechanism):
        town = accord.Society(**NETWORKS["sparse"], traitors=3, placement="first", conduct=conduct, rng=2)
        entries = town.spread(30, town.at[:5], mechanism, prices=(0, 100))
        return np.array([*entries.values()], dtype=float)

    for copy in COPIES[built_in]:
        np.testing.assert_allclose(spread_price(copy), spread_price(built_in), rtol=1e-3)
