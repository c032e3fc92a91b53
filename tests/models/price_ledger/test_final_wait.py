"""The final wait of a run with the user's code counts in no result."""

import accord
import mesa
import pandas as pd
import pytest
from accord.agents import Mechanism
from accord.models import PriceLedger

from .test_own_agents import Sceptic

pytestmark = pytest.mark.quick

CUT_PATH = {"network": "path(n=5)", "witnesses": [0], "traitors": 1, "placement": "given(nodes=[2])"}


class Checker(accord.Server):
    reporters = ("checks", "senders")

    def __init__(self, model):
        super().__init__(model)
        self.checks = 0
        self.senders = []

    def step(self):
        self.senders += [mail.sender for mail in self.inbox]
        heard = [(mail.value, mail.data) for mail in self.inbox]
        for price, proof in [(self.opinion, self.proof)] if self.is_witness else heard:
            if self.decision is None:
                self.checks += 1
                if accord.Ledger.check(self.root, 0, price, proof):
                    self.decide(price)
                    self.say(price, data=proof)


class QuickChecker(Checker):
    settles = True


class Creeper(accord.Server):
    converges = True
    reporters = ("turns",)
    turns = 0

    def step(self):
        self.turns += 1
        if self.inbox and not self.is_witness:
            self.opinion = sum(mail.value for mail in self.inbox) / len(self.inbox)
        self.say(self.opinion)


class Doubter(Mechanism):
    """Records the first price, and doubles it after 30 further rounds."""

    def learn(self, entry, inbox):
        if entry.price is None and inbox:
            entry.price = inbox[0].value
            entry.say(entry.price)
        elif entry.price is not None:
            entry.memory["age"] = entry.memory.get("age", 0) + 1
            if entry.memory["age"] == 30:
                entry.price *= 2


class Preacher(accord.Traitor):
    def quote(self, listener):
        return 7


def read_frames(**settings):
    result = accord.sweep("price-ledger", settings, replicates=2, seed=3, record=["steps", "trajectories"])
    assert (result.runs["status"] == "ok").all()
    frames = result.runs, result.steps, result.parties
    return [frame.drop(columns=["patience", "seconds", "mechanism"], errors="ignore") for frame in frames]


@pytest.mark.parametrize(
    "settings",
    [
        {"mechanism": Checker},
        {"mechanism": Checker, "conduct": "random"},
        {"mechanism": Checker, "channel": "loss(p=0.1)"},
        {"mechanism": Creeper},
        {"mechanism": Sceptic, "conduct": Preacher},
        {"mechanism": "averaging", "conduct": Preacher},
        {"mechanism": "merkle", "conduct": Preacher},
    ],
    ids=["proofs", "random lies", "losses", "opinions", "two classes", "averaging", "merkle"],
)
def test_patience_changes_no_frame_if_nothing_comes_of_the_wait(settings):
    common = CUT_PATH | {"witnesses": [[0]], "pairs": 1} | settings
    for short, long in zip(
        read_frames(**common, patience=20), read_frames(**common, patience=60), strict=True
    ):
        pd.testing.assert_frame_equal(short, long, check_exact=True)


def test_the_results_are_those_of_a_class_that_settles_but_the_model_is_not_wound_back():
    waiting, settling = (
        PriceLedger(mechanism=kind, record=["steps", "parties"], rng=1, **CUT_PATH).run()
        for kind in (Checker, QuickChecker)
    )
    record = waiting.recorded()

    assert record.run["steps"] == settling.clock == 4
    assert record.steps["step"].tolist() == [0, 1, 2, 3, 4]
    assert waiting.outcome() == settling.outcome()
    assert waiting.outcome()["checks"] == (1 + 2 + 3 + 0) / 4
    assert list(record.parties["senders"]) == list(settling.recorded().parties["senders"])
    assert waiting.steps > 100
    assert waiting.party(3).checks == waiting.steps - 1


def test_a_wait_that_is_under_way_or_cut_counts():
    model = PriceLedger(mechanism=Checker, max_steps=30, rng=1, **CUT_PATH)
    model.run_for(10)
    assert (model.counted_steps, model.outcome()["checks"]) == (10, 3)
    assert model.run().recorded().run["steps"] == 30


def test_batch_run_ends_at_the_same_step():
    settings = CUT_PATH | {"witnesses": [[0]], "mechanism": [Checker]}
    (row,) = mesa.batch_run(PriceLedger, settings, rng=[1], display_progress=False)
    assert (row["Step"], row["checks"]) == (4, 1.5)


def test_a_mechanism_may_revise_a_complete_ledger_after_a_wait():
    model = PriceLedger(mechanism=Doubter, network="path(n=3)", witnesses=[0], rng=1).run()
    assert model.outcome()["false_share"] == 1
    assert model.counted_steps == model.outcome()["rounds"] + 1


def test_the_entries_of_spread_do_not_depend_on_what_servers_do_in_the_wait():
    class QuickCreeper(Creeper):
        settles = True

    def spread(kind):
        town = accord.Society(network="path(n=4)", rng=2)
        return list(town.spread(30, town.at[:1], kind, prices=(0, 100)).values())

    assert spread(Creeper) == spread(QuickCreeper)
