"""The result of `Society.spread`: a dict with the cost of the call, and the statements that the agents received."""

import copy
import json
import pickle

import accord
import pandas as pd
import pytest
from accord.agents.mechanisms import Mechanism, mechanisms
from accord.agents.mechanisms.signed_median import SignedMedian
from accord.models.dissemination import playing
from accord.models.messages.channels import Channel
from accord.models.society import arrivals, spreading
from accord.models.society.evidence_check import EvidenceCheck

pytestmark = pytest.mark.quick

CALLS = []


class Gossip(accord.Server):
    def step(self):
        CALLS.append(self.node)
        if self.decision is None and (self.is_witness or self.inbox):
            price = self.opinion if self.is_witness else self.inbox[0].value
            self.decide(price)
            self.say(price)


class Gullible(Mechanism):
    def learn(self, entry, inbox):
        CALLS.append(entry.node)
        if entry.price is None and inbox:
            entry.price = inbox[0].value
            entry.say(entry.price, inbox[0].data)


class Signing(Gullible):
    def announce(self, entry, price):
        for signer in entry.keys.owners:
            entry.say(price, ("note", entry.keys.sign(signer, self.build_content(price))))

    def build_content(self, price):
        return price


class SigningText(Signing):
    def build_content(self, price):
        return f"I saw {price}"


class Doubling(Signing):
    def learn(self, entry, inbox):
        super().learn(entry, [mail._replace(value=2 * mail.value) for mail in inbox])


class Highest(SignedMedian):
    def learn(self, entry, inbox):
        self.relay(entry, inbox)
        entry.price = max(entry.votes.values(), default=None)


class Counting(Channel):
    def route(self, rng, now, sender, recipient, message, arrivals):
        CALLS.append(sender)
        return arrivals


def build_society(network, conducts=None, **settings):
    society = accord.Society(network=network, rng=3, **settings)
    for node, conduct in (conducts or {}).items():
        society.at[node].conduct = conduct
    return society


def spread(society, mechanism, witnesses=(0,), **switches):
    return society.spread(
        30, [society.at[node] for node in witnesses], mechanism, prices=(0, 100), **switches
    )


def list_statements(ledger):
    """Return the sender, the value, the verdict and the signer of each statement, by listener."""
    return [
        [(said.sender.node, said.value, said.is_valid, said.signer and said.signer.node) for said in received]
        for received in ledger.statements.values()
    ]


def test_result_works_as_a_dict():
    society = build_society("path(n=3)")
    ledger = spread(society, "quorum")
    plain = dict(zip(society.at, [30, None, None], strict=True))
    assert isinstance(ledger, dict)
    assert ledger == plain == ledger.copy() == type(ledger)(plain.items()) == {} | ledger
    assert repr(ledger) == repr(dict(ledger))
    assert pd.Series(ledger).equals(pd.Series(plain))

    ledger.clear()
    ledger["note"] = 1
    assert json.dumps(ledger) == '{"note": 1}'
    assert list_statements(ledger) == [[], [(0, 30, None, None)], []]


@pytest.mark.parametrize("mechanism", ["signed-quorum", Gossip, Signing()])
@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda value: pickle.loads(pickle.dumps(value))])
def test_copy_of_a_society_has_the_statements_of_its_own_agents(mechanism, duplicate):
    society = build_society("ring(n=6)", {3: "stubborn(value=70)"}, channel="loss(p=0.2)")
    society.ledger = spread(society, mechanism, (0, 3, 4))
    twin = duplicate(society)
    assert list(twin.ledger.statements) == list(twin.ledger) == twin.at
    assert list_statements(twin.ledger) == list_statements(copy.copy(society.ledger))
    assert twin.ledger.messages == society.ledger.messages


def test_statements_are_a_read_only_mapping():
    society = build_society("path(n=3)")
    statements = spread(society, "merkle").statements
    plain = {agent: statements[agent] for agent in society.at}
    assert (statements, len(statements), repr(statements)) == (plain, 3, repr(plain))
    assert 0 not in statements
    assert statements.get(build_society("path(n=3)").at[0]) is None
    with pytest.raises(TypeError):
        statements[society.at[0]] = ()


def test_only_the_statements_that_are_read_are_checked(monkeypatch):
    society = build_society("path(n=4)")
    ledger = spread(society, "merkle")
    senders = []
    monkeypatch.setattr(EvidenceCheck, "judge_message", lambda _, mail: (senders.append(mail.sender), None))
    assert ledger.statements[society.at[3]] == ledger.statements[society.at[3]]
    assert senders == [2]


@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda value: pickle.loads(pickle.dumps(value))])
def test_copy_of_partly_read_statements_has_all_of_them(duplicate):
    society = build_society("ring(n=6)", {3: "stubborn(value=70)"})
    society.ledger = spread(society, "signed-quorum", (0, 3, 4))
    assert society.ledger.statements[society.at[1]]
    twin = duplicate(society)
    assert list_statements(twin.ledger) == list_statements(society.ledger)
    assert {said.sender for received in twin.ledger.statements.values() for said in received} == {*twin.at}


def test_result_of_a_local_class_of_servers_can_be_pickled():
    class Local(Gossip):
        pass

    ledger = spread(build_society("path(n=3)"), Local)
    assert list(pickle.loads(pickle.dumps(ledger)).values()) == [30, 30, 30]


@pytest.mark.parametrize(("head_start", "rounds"), [(True, 5), (False, 4)])
def test_cost_is_that_of_price_ledger(head_start, rounds):
    ledger = spread(build_society("path(n=4)"), "merkle", head_start=head_start)
    assert (ledger.messages, ledger.rounds) == (6, rounds)

    settings = {"network": "path(n=4)", "witnesses": [0], "traitors": 0, "head_start": head_start}
    outcome = accord.models.PriceLedger(mechanism="merkle", **settings, rng=1).run().outcome()
    assert (outcome["messages"] / outcome["deals"], outcome["rounds"]) == (6, rounds)


def test_signer_of_a_relayed_lie_is_its_author():
    ledger = spread(build_society("path(n=4)", {0: "stubborn(value=70)"}), "signed-median", (0, 3))
    assert list_statements(ledger) == [
        [(1, 70, True, 0), (1, 30, True, 3)],
        [(0, 70, True, 0), (2, 70, True, 0), (2, 30, True, 3)],
        [(1, 70, True, 0), (3, 30, True, 3), (1, 30, True, 3), (3, 70, True, 0)],
        [(2, 70, True, 0), (2, 30, True, 3)],
    ]
    assert repr(next(iter(ledger.statements.values()))[0]).startswith(
        "Statement(sender=<agent 1>, value=70.0, is_valid=True, signer=<agent 0>,"
    )


@pytest.mark.parametrize("mechanism", ["signed-quorum", "signed-median", Highest(), Signing()])
def test_forged_signature_frames_no_witness(mechanism):
    ledger = spread(build_society("path(n=3)", {2: "forging"}), mechanism)
    at_listener = list_statements(ledger)[1]
    assert (2, 45, False, None) in at_listener
    assert [said for said in at_listener if said[3] == 0] == [(0, 30, True, 0)]


@pytest.mark.parametrize("conduct", ["misreport(factor=1.5)", "forging"])
def test_proof_holds_only_for_the_true_price(conduct):
    ledger = spread(build_society("path(n=3)", {2: conduct}), "merkle")
    assert list_statements(ledger)[1] == [(2, 45, False, None), (0, 30, True, None)]


@pytest.mark.parametrize("mechanism", ["quorum(size=1)", Gossip, Gullible()])
def test_statement_without_evidence_reveals_neither_the_truth_nor_repeats(mechanism):
    ledger = spread(build_society("path(n=3)", {2: "stubborn(value=70)"}), mechanism)
    assert list_statements(ledger) == [
        [(1, 70, None, None)],
        [(2, 70, None, None), (0, 30, None, None)],
        [(1, 70, None, None)],  # an empty inbox would give the liar away
    ]


def test_signature_of_unknown_content_is_left_to_the_user():
    society = build_society("path(n=3)")
    ledger = spread(society, SigningText())
    (said,) = ledger.statements[society.at[2]]
    assert (said.is_valid, said.signer) == (None, None)
    assert ledger.verify(said.data[1], "I saw 30.0")
    assert not ledger.verify(said.data[1], "I saw 45.0")


def test_genuine_signature_of_another_value_does_not_hold():
    assert list_statements(spread(build_society("path(n=3)"), Doubling()))[2] == [(1, 60, False, None)]


def test_accords_mechanisms_are_not_played_again_unless_asked(monkeypatch):
    monkeypatch.delattr(arrivals, "Rounds")
    ledger = spread(build_society("ring(n=6)", {3: "extreme"}), "averaging")
    assert ledger.messages > ledger.rounds > 2


@pytest.mark.parametrize(
    ("mechanism", "channel"), [(Gossip, None), (Gullible(), None), ("merkle", Counting())]
)
def test_code_of_the_user_runs_once(mechanism, channel):
    ledger = spread(build_society("path(n=3)", channel=channel), mechanism)
    assert CALLS
    CALLS.clear()
    assert all(ledger.statements.values())
    assert not CALLS


@pytest.mark.slow
@pytest.mark.parametrize("mechanism", list(mechanisms))
@pytest.mark.parametrize("channel", [None, "loss(p=0.3) + uniform(low=1, high=3) + duplication(p=0.2)"])
def test_later_question_gives_the_statements_of_that_call(monkeypatch, mechanism, channel):
    def play(*, asks):
        society = build_society("petersen", {1: "random", 7: "forging"}, channel=channel)
        ledgers = []
        for step in range(3):
            ledgers.append(spread(society, mechanism, (0, 1, 4, 8)))
            if asks:
                assert ledgers[-1].statements
            society.rewire(society.at[step], society.at[step].neighbours[0], society.at[9 - step])
            society.at[1].conduct = None if step else "extreme"
            society.at[7].conduct = None
        return [([*each.values()], each.messages, each.rounds, list_statements(each)) for each in ledgers]

    monkeypatch.setattr(playing, "are_arrays_worthwhile", lambda *_: accord.core.compiled.is_fast())
    late = play(asks=False)
    assert late == play(asks=True)
    monkeypatch.setattr(spreading, "has_own_code", lambda _: True)  # the messages are kept while they arrive
    assert late == play(asks=False)
