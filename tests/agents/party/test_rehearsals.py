"""The data of lies in the model Generals: what a traitor can make, and that nobody notices how it is computed."""

import pickle
import random
from copy import deepcopy
from hashlib import sha256

import accord
import pytest
from accord.models import Generals
from accord.models.messages.trace import Schedule

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")


def digest(*parts):
    return sha256(repr(parts).encode()).hexdigest()


class Gossip(accord.General):
    """Party 0 seals its value. The others check the seal of the first value, and pass both on."""

    problem = "broadcast"
    fixed_steps = True

    def __init__(self, model, seal="checksum"):
        super().__init__(model)
        self.seal = seal
        if self.node == 0:
            self.model.root = accord.Ledger([7, self.opinion]).root
            self.decide(self.opinion)
            self.say(self.opinion, data=self.make_seal(self.node, self.opinion))

    def make_seal(self, signer, value):
        if self.seal == "keys":
            return self.keys.sign(signer, value)
        if self.seal == "proof":
            return accord.Ledger([7, value]).proof(1)
        return digest(value) if self.seal == "checksum" else digest(f"key of {signer}", value)

    def is_sealed(self, value, seal):
        if self.seal == "keys":
            return seal.signer == 0 and self.keys.verify(seal, value)
        if self.seal == "proof":
            return accord.Ledger.check(self.model.root, 1, value, seal)
        return seal.startswith(self.make_seal(0, value))

    def step(self):
        for _, value, _, seal in self.inbox:
            if self.decision is None and self.is_sealed(value, seal):
                self.decide(value)
                self.say(value, data=f"{seal}/{self.node}" if self.seal == "joined" else seal)


def spread_gossip(seal, conduct, traitor):
    given = {"network": "ring(n=6)", "traitors": 1, "placement": f"given(nodes=[{traitor}])", "max_steps": 7}
    model = Generals(protocol=Gossip, conduct=conduct, rng=1, **given, **{"protocol.seal": seal}).run()
    return [model.party(node).decision for node in model.honest]


@pytest.mark.parametrize(
    ("seal", "decisions"),
    [
        ("checksum", [1, 0, 0, 1, 1]),
        *((seal, [1] * 5) for seal in ("keys", "home-made", "joined", "proof")),
    ],
)
def test_a_traitor_makes_the_checksum_of_an_honest_sender_but_not_its_signature(seal, decisions):
    assert spread_gossip(seal, "corrupting", traitor=1) == decisions


@pytest.mark.parametrize("conduct", ["forging", "random"])
@pytest.mark.parametrize("seal", ["keys", "home-made", "joined", "proof"])
def test_invented_messages_have_no_signature_of_an_honest_party(seal, conduct):
    assert spread_gossip(seal, conduct, traitor=3) == [1] * 5


@pytest.mark.parametrize("seal", ["keys", "home-made"])
def test_a_lying_sender_signs_its_lie(seal):
    assert spread_gossip(seal, "corrupting", traitor=0) == [0] * 5


def test_a_lie_keeps_what_an_honest_party_has_really_signed():
    class Badged(Gossip):
        """The sender signs only its name, and not the value."""

        def make_seal(self, signer, value):
            return self.keys.sign(signer, "sender"), digest(value)

        def is_sealed(self, value, seal):
            return self.keys.verify(seal[0], "sender") and seal[1] == digest(value)

    given = {"network": "ring(n=6)", "traitors": 1, "placement": "given(nodes=[1])", "max_steps": 7}
    assert Generals(protocol=Badged, conduct="corrupting", **given).run().party(2).decision == 0


class DolevStrong(accord.General):
    problem = "broadcast"
    fixed_steps = False

    def __init__(self, model, rounds=3):
        super().__init__(model)
        self.rounds, self.round, self.held = rounds, 0, set()
        if self.node == 0:
            self.accept(self.opinion, ())

    def accept(self, value, chain):
        self.held.add(value)
        self.say(value, data=(*chain, self.keys.sign(self.node, value)))

    def step(self):
        self.round += 1
        for _, value, _, chain in self.inbox:
            signers = {signature.signer for signature in chain if self.keys.verify(signature, value)}
            if value not in self.held and 0 in signers and len(signers) >= self.round:
                self.accept(value, chain)
        if self.round == self.rounds:
            self.decide(min(self.held) if len(self.held) == 1 else 0)


class TwoFaced(accord.Traitor):
    def quote(self, listener):
        return int(listener.node > 2)


@pytest.mark.parametrize("conduct", ["colluding", "forging", "random", TwoFaced])
@pytest.mark.parametrize("placement", ["first", "last"])
def test_dolev_strong_as_an_agent_withstands_two_of_five(conduct, placement):
    given = {"network": "complete(n=5)", "traitors": 2, "placement": placement, "max_steps": 4}
    assert Generals(protocol=DolevStrong, conduct=conduct, rng=1, **given).run().verdict.violated == ()


@pytest.mark.parametrize("protocol", [DolevStrong, "dolev-strong"])
def test_a_sender_that_signs_its_quotes_splits_one_round(protocol):
    given = {"network": "complete(n=5)", "traitors": 1, "placement": "first", "protocol.rounds": 1}
    model = Generals(protocol=protocol, conduct=TwoFaced, initial="bits(p=0)", rng=1, **given).run()
    assert model.opinions[1:].tolist() == [0, 0, 1, 1]


def test_a_quote_cannot_sign_for_an_honest_sender():
    given = {"network": "complete(n=5)", "traitors": 2, "placement": "last", "initial": "bits(p=1)"}
    model = Generals(protocol="dolev-strong", conduct=TwoFaced, rng=1, **given).run()
    assert model.opinions[:3].tolist() == [1, 1, 1]


def test_a_quoted_vote_of_ratification_is_signed():
    class Contrary(accord.Traitor):
        def quote(self, listener):
            return 0

    model = Generals(
        protocol="ratification", traitors=1, placement="last", conduct=Contrary, traced=True
    ).run()
    sent = [choice.what for choice in model.simulation.trace if (choice.sender, choice.node) == (3, 0)]
    assert model.party(3).keys.verify(sent[0].signature, ("vote", 0))


def test_traitors_share_their_keys_and_a_class_keeps_its_own_attribute():
    class Pianist(accord.General):
        keys = 88

        def step(self):
            self.decide(self.keys)

    model = Generals(protocol=DolevStrong, network="complete(n=4)", traitors=2, placement="last").run()
    assert [party.keys.owners for party in model.agents] == [(0,), (1,), (2, 3), (2, 3)]
    assert Generals(protocol=Pianist).run().outcome()["value"] == 88


def test_nobody_notices_the_copies(capsys):
    starts, draws = [], []

    class Logger(accord.General):
        fixed_steps = True
        steps_of_all = 0

        def __init__(self, model):
            super().__init__(model)
            starts.append(self.node)
            self.letters = 0

        def step(self):
            Logger.steps_of_all += 1
            self.model.fees = getattr(self.model, "fees", 0) + 1
            self.neighbours[0].letters += 1
            draws.append((random.random(), self.model.random.random()))  # noqa: S311
            print("step")  # noqa: T201
            self.say(self.opinion, data=digest(self.opinion))

    given = {"protocol": Logger, "network": "complete(n=4)", "traitors": 1, "max_steps": 3, "rng": 1}
    model = Generals(conduct="forging", **given).run()
    assert (starts, Logger.steps_of_all, model.fees, len(model.agents)) == ([0, 1, 2, 3], 12, 12, 4)
    assert capsys.readouterr().out == "step\n" * 12
    assert model.party(0).letters == 9
    Generals(conduct="silent", **given).run()
    assert draws[:12] == draws[12:]


def test_a_random_message_keeps_the_data_of_the_one_that_it_replaces():
    class Courier(accord.General):
        topics = ("out", "back")
        fixed_steps = True

        def __init__(self, model):
            super().__init__(model)
            self.round, self.seen = 0, []

        def step(self):
            self.seen += [mail.data for mail in self.inbox if mail.sender == 3]
            self.round += 1
            for parcel in "ab":
                self.say(self.opinion, self.topics[self.round % 2], data=(self.round, parcel))

    model = Generals(
        protocol=Courier, traitors=1, placement="last", conduct="random", max_steps=5, rng=1
    ).run()
    assert model.party(0).seen == [(number, parcel) for number in (1, 2, 3, 4) for parcel in "ab"]


def test_a_run_with_fitted_lies_can_be_copied_and_repeated():
    given = {
        "protocol": Gossip,
        "network": "ring(n=6)",
        "traitors": 2,
        "conduct": "random",
        "max_steps": 7,
        "rng": 3,
    }
    model = Generals(**given)
    model.step()
    copies = [deepcopy(model), pickle.loads(pickle.dumps(model))]
    decisions = model.run().opinions.tolist()
    copies.append(Generals(schedule=Schedule.of(model), **given))
    assert [each.run().opinions.tolist() for each in copies] == [decisions] * 3
