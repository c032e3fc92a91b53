"""Users' servers, traitors and negotiators, and the end of their runs."""

import accord
import networkx as nx
import pytest
from accord.agents import Mechanism, NoEffectWarning
from accord.models import PriceLedger

pytestmark = pytest.mark.quick

PATH = {"network": "path(n=5)", "witnesses": [0], "pairs": 1}
LIAR = {"traitors": 1, "placement": "last"}


class Sceptic(accord.Server):
    reporters = ("quorum",)

    def __init__(self, model, quorum=2):
        super().__init__(model)
        self.quorum = quorum
        self.votes = accord.Votes()

    def step(self):
        self.votes.count(self.inbox)
        price = self.opinion if self.is_witness else self.votes.plurality(self.quorum)
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price)


class QuickSceptic(Sceptic):
    settles = True


class Checker(accord.Server):
    settles = True

    def step(self):
        heard = [(mail.value, mail.data) for mail in self.inbox]
        for price, proof in [(self.opinion, self.proof)] if self.is_witness else heard:
            if self.decision is None and accord.Ledger.check(self.root, 0, price, proof):
                self.decide(price)
                self.say(price, data=proof)


class Averager(accord.Server):
    converges = True

    def step(self):
        if self.inbox and not self.is_witness:
            self.opinion = sum(mail.value for mail in self.inbox) / len(self.inbox)
        self.say(self.opinion)


class Inflater(accord.Traitor):
    def __init__(self, model, factor=1.5, start=0):
        super().__init__(model)
        self.factor, self.start = factor, start

    def quote(self, listener):
        return self.factor * self.opinion if self.model.steps >= self.start else None


class Haggler(accord.Negotiator):
    reporters = ("sales",)
    sales = 0

    def answer_offer(self, turn):
        mine = turn.asking(turn.best * (1 - turn.time))
        return "accept" if turn.gain(turn.offer) >= turn.gain(mine) else mine

    def remember_deal(self, deal):
        self.sales += 1


def run(rng=1, **settings):
    return PriceLedger(**settings, rng=rng).run()


def read_shares(model):
    return [model.outcome()[f"{kind}_share"] for kind in ("true", "false", "missing")]


@pytest.mark.heavy_except(
    "Checker-merkle-faults0-crash(at=2)",
    "Checker-merkle-faults1-honest",
    "QuickSceptic-quorum-faults0-crash(at=2)",
    "QuickSceptic-quorum-faults1-honest",
)
@pytest.mark.parametrize(
    "conduct", ["misreport", "equivocating", "random", "forging", "crash(at=2)", "honest"]
)
@pytest.mark.parametrize(
    "faults", [{}, {"head_start": False}, {"channel": "loss(p=0.3)", "resends": 1, "lies_use_channel": False}]
)
@pytest.mark.parametrize(("own", "built_in"), [(QuickSceptic, "quorum"), (Checker, "merkle")])
@pytest.mark.slow
def test_a_class_of_servers_has_the_outcome_of_its_mechanism(own, built_in, faults, conduct):
    settings = {"traitors": 7, "conduct": conduct, **faults}
    expected = run(mechanism=built_in, pairs=1, **settings).outcome()
    assert expected.items() <= run(mechanism=own, **settings).outcome().items()


def test_a_converging_server_records_its_opinion():
    model = run(**PATH, **LIAR, mechanism=Averager)
    assert model.audit.recorded.ravel() / model.prices[0] == pytest.approx([1.125, 1.25, 1.375], abs=1e-4)
    assert model.verdict.violated == ("agreement", "validity")


@pytest.mark.parametrize("mechanism", ["averaging", "quorum", "signed-quorum", "merkle", Sceptic])
def test_a_class_of_traitors_lies_like_misreport_without_running_to_the_limit(mechanism):
    settings = {"mechanism": mechanism, "traitors": 5, "network": "torus(n=16)"}
    own, built_in = run(**settings, conduct=Inflater), run(**settings)
    assert own.audit.recorded == pytest.approx(built_in.audit.recorded, rel=1e-3, nan_ok=True)
    assert own.clock < 200
    assert len(own.agents.select(agent_type=Inflater)) == 5


def test_a_traitor_sees_the_opinion_of_its_listener_on_each_deal():
    class Flatterer(accord.Traitor):
        def quote(self, listener):
            return listener.opinion

    model = run(**PATH | {"pairs": 3}, **LIAR, mechanism="quorum(size=1)", conduct=Flatterer)
    assert model.ledger(3) == tuple(model.guesses[3])


def test_a_late_lie_counts():
    late = {"conduct": Inflater, "conduct.start": 90, "guess_error": 0}
    assert run(**PATH, **LIAR, **late, mechanism="averaging").verdict["validity"].step == 91


class HopCounter(accord.Server):
    topics = ("first", "echo")

    def step(self):
        if self.is_witness:
            self.say(self.opinion, "first", [0])
        for mail in self.inbox:
            if self.decision is None and mail.data[0] < 1:
                self.decide(mail.value)
                self.say(mail.value, "echo", [mail.data[0] + 1])


def test_lies_have_the_form_of_the_servers_messages_and_repetitions_end_a_run():
    model = run(**PATH, **LIAR, mechanism=HopCounter, patience=5)
    assert read_shares(model) == [1 / 3] * 3
    assert model.clock == 4 + 5


def test_a_traitor_with_a_step_can_forge_data():
    class Forger(accord.Traitor):
        def step(self):
            self.say(7, "echo", [-5])

    assert run(**PATH, **LIAR, mechanism=HopCounter, conduct=Forger).ledger(2) == (7,)
    with pytest.raises(accord.InputError, match="move its code into quote"):
        PriceLedger.Scenario(**LIAR, conduct=Forger)


class Patient(Mechanism):
    def learn(self, entry, inbox):
        entry.votes.count(inbox)
        if entry.price is None and entry.votes:
            entry.memory["waited"] = entry.memory.get("waited", 0) + 1
            if entry.memory["waited"] > 7:
                entry.price = entry.votes.plurality(1)
                entry.say(entry.price)


@pytest.mark.parametrize(
    ("settings", "status", "steps"),
    [
        ({"mechanism": Patient, "patience": 7}, "held", 2 + 4 * 8 + 1 + 7),
        ({"mechanism": Patient, "patience": 6}, "inconclusive", 3 + 6),
        ({"mechanism": Sceptic}, "inconclusive", 3 + 100),
        ({"mechanism": QuickSceptic}, "violated", 3),
    ],
)
def test_only_a_certain_end_violates_termination(settings, status, steps):
    model = run(**PATH, **settings)
    assert (str(model.verdict["termination"].status), model.clock) == (status, steps)


class QuickAverager(Averager):
    settles = True


def test_resends_do_not_multiply_what_a_server_repeats_anyway():
    once, resent = (run(**PATH, **LIAR, mechanism=QuickAverager, resends=count) for count in (0, 3))
    assert once.recorded() == resent.recorded()


def test_a_run_waits_for_the_crash_of_a_liar_that_servers_would_forget():
    model = run(**PATH, **LIAR, mechanism=QuickAverager, conduct="misreport + crash(at=150)")
    assert read_shares(model) == [1, 0, 0]


def test_a_server_that_settles_may_repeat_itself():
    class QuickCounter(HopCounter):
        settles = True

    model = run(**PATH, mechanism=QuickCounter)
    assert (model.verdict.violated, model.clock) == (("termination",), 4)


def test_a_late_lie_can_change_the_full_ledgers_of_a_mechanism():
    class Fickle(Mechanism):
        def learn(self, entry, inbox):
            if inbox:
                if entry.price is None:
                    entry.say(inbox[-1].value)
                entry.price = inbox[-1].value

    late = {"conduct": Inflater, "conduct.start": 20}
    assert run(**PATH, **LIAR, **late, mechanism=Fickle).verdict["validity"].step == 21


def test_negotiators_of_the_user_bargain_and_bluff():
    honest, bluffing = run(tactic=Haggler, pairs=3), run(tactic=Haggler, pairs=3, seller_bluff=0.2)
    assert honest.prices != run(pairs=3).prices
    assert honest.outcome()["price"] < bluffing.outcome()["price"]
    assert honest.agents.select(agent_type=Haggler).get("sales") == [1] * 6


@pytest.mark.heavy
def test_a_sweep_varies_arguments_and_records_reporters_with_two_workers(tmp_path):
    classes = {"mechanism": "Sceptic", "conduct": "Inflater", "tactic": "Haggler"}
    factors = {factor: f"{__file__}:{name}" for factor, name in classes.items()}
    factors |= {"mechanism.quorum": [1, 3], "traitors": 3, "channel": "loss(p=0.2)", "patience": 3}
    factors["lies_use_channel"] = False
    result = accord.sweep("price-ledger", factors, workers=2, record="trajectories", out=tmp_path)
    assert result.runs[["quorum", "sales", "deals"]].to_numpy().tolist() == [[1, 1, 1], [3, 1, 1]]
    assert set(result.parties.query("run == 1 and role == 'server'")["quorum"]) == {3}
    assert result.replay(1).outcome()["messages"] == result.runs["messages"][1]


def test_a_class_of_servers_handles_one_deal():
    runs = accord.sweep("price-ledger", {"mechanism": [QuickSceptic, "quorum"]}).runs
    assert runs["deals"].tolist() == [1, 1]
    with pytest.raises(accord.InputError, match="use pairs=1"):
        PriceLedger.Scenario(mechanism=Sceptic, pairs=3)


def test_a_server_cannot_bypass_the_lies_unnoticed():
    class Spy(accord.Server):
        def step(self):
            self.decide(self.neighbours[0].opinion)

    class Guesser(accord.Server):
        def step(self):
            self.decide(self.opinion)

    with pytest.raises(accord.InputError, match="cannot read the true opinions"):
        run(mechanism=Spy)
    with pytest.warns(NoEffectWarning, match="no lie reached"):
        accord.sweep("price-ledger", {"mechanism": Guesser, "traitors": 3})


def test_a_server_cannot_send_against_a_one_way_link():
    class Replier(accord.Server):
        def step(self):
            self.send(self.neighbours, 1)

    ring = nx.cycle_graph(4, create_using=nx.DiGraph)
    with pytest.raises(accord.InputError, match="this link is one-way; use say"):
        PriceLedger(network=ring, witnesses=[0], mechanism=Replier, rng=1).run()
