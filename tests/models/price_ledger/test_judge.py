"""The verdicts on a few servers whose decisions are known in advance."""

import accord
import pytest

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")]


def judge_script(factors):
    """Let each server decide the given multiples of the price, one in each round after it has heard the witness."""

    class Scripted(accord.Server):
        def __init__(self, model):
            super().__init__(model)
            self.pending = []

        def step(self):
            if self.is_witness and self.decision is None:
                self.decide(self.opinion)
                self.say(self.opinion)
            for mail in self.inbox:
                self.pending = [mail.value * factor for factor in factors.get(self.node, [])]
            if self.pending:
                self.decide(self.pending.pop(0))

    return accord.models.PriceLedger(mechanism=Scripted, network="star(n=3)", witnesses=[0], rng=1).run()


@pytest.mark.parametrize(
    ("factors", "verdicts"),
    [
        ({1: [0.992], 2: [1.009]}, ("held", "held", "held")),
        ({1: [1], 2: [1.015]}, ("held", "violated", "held")),
        ({1: [0.992], 2: [1.015]}, ("violated", "violated", "held")),
    ],
)
def test_a_price_may_be_off_by_one_per_cent_and_two_ledgers_by_two(factors, verdicts):
    verdict = judge_script(factors).verdict
    assert (verdict.agreement, verdict.validity, verdict.termination) == verdicts


def test_the_server_with_the_false_price_is_named():
    verdict = judge_script({1: [1], 2: [1.3]}).verdict
    for name in ("agreement", "validity"):  # the witness speaks in round 2, and is heard in round 3
        assert (verdict[name].step, verdict[name].witnesses) == (3, (2,))


def test_a_false_decision_cannot_be_taken_back():
    model = judge_script({1: [1], 2: [1.3, 1]})
    assert model.outcome()["true_share"] == 1
    assert (model.verdict.agreement, model.verdict.validity) == ("violated", "violated")
    assert "later changed it" in str(model.verdict)


def test_a_server_that_waits_longer_than_the_patience_may_still_learn():
    class Waiting(accord.Server):
        def step(self):
            if self.is_witness:
                self.decide(self.opinion)
                self.say(self.opinion)

    settings = {"mechanism": Waiting, "network": "star(n=3)", "witnesses": [0], "rng": 1}
    waited = accord.models.PriceLedger(**settings).run().verdict
    cut = accord.models.PriceLedger(**settings, max_steps=2).run().verdict
    assert waited.termination == cut.termination == "inconclusive"
    assert waited["termination"].reason.startswith("2 of the 2 servers")
    assert ["raise patience" in verdict["termination"].reason for verdict in (waited, cut)] == [True, False]


@pytest.mark.parametrize("has_agents", [False, True])
@pytest.mark.parametrize(("witnesses", "agreement"), [([0, 1], "violated"), ([1], "held")])
def test_one_honest_witness_makes_a_common_false_price_a_disagreement(witnesses, agreement, has_agents):
    """All learners believe the lying witness on node 1."""
    model = accord.models.PriceLedger(
        network="path(n=4)",
        mechanism="quorum(size=1)",
        witnesses=witnesses,
        conduct={1: "misreport(factor=1.3)"},
        rng=1,
    )
    if has_agents:
        model.party(0)  # a model whose agents exist lets them act
    assert model.run().outcome()["false_share"] == 1
    assert model.recorded().run["agreement"] == agreement
