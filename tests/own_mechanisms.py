"""Each built-in mechanism as a user would write it, once as a `Server` and once as a `Mechanism`."""

import statistics
from bisect import bisect_left, bisect_right

import accord
from accord.agents import Mechanism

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
    """Add in the order of the built-in mechanisms, so that the rounding is the same."""
    kept = trim_opinions(own, opinions, trimmed) if trimmed else opinions
    total = 0.0
    for opinion in kept:
        total += opinion
    return (own + total) / (1 + len(kept))


def trim_opinions(own, opinions, trimmed):
    ranked = sorted(opinions)
    first = min(trimmed, bisect_left(ranked, own))
    return ranked[first : max(len(ranked) - trimmed, bisect_right(ranked, own))]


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


COPIES = {
    "averaging": (AveragingServer, OwnAveraging()),
    "trimmed-averaging": (TrimmingServer, OwnAveraging(trimmed=1)),
    "quorum": (QuorumServer, OwnQuorum()),
    "signed-quorum": (SignedQuorumServer, OwnSignedQuorum()),
    "signed-median": (SignedMedianServer, OwnSignedMedian()),
    "merkle": (MerkleServer, OwnMerkle()),
}
