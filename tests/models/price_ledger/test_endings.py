"""When servers stop: not while opinions creep or proofs travel, but in spite of lies that they trim for ever."""

import networkx as nx
import pytest
from accord import Traitor, sweep
from accord.models import PriceLedger
from accord.models.dissemination.convergence import Duration, is_creeping
from accord.models.price_ledger import engine

CREEPING = {"mechanism": "trimmed-averaging", "network": "barabasi-albert(n=80, m=2)", "witnesses": 4}
CREEPING |= {"traitors": 1, "pairs": 1, "rng": 2170}
TRIMMED = {"mechanism": "trimmed-averaging(f=2)", "network": "complete(n=11)", "witnesses": 5, "rng": 0}


@pytest.mark.parametrize(
    ("earlier", "latest", "duration", "expected"),
    [
        (0.02, 0.01, Duration(0, 100), False),  # the series adds 0.01
        (0.0101, 0.01, Duration(0, 100), True),  # it adds 1
        (-0.0101, -0.01, Duration(0, 100), True),
        (0.0101, 0.01, Duration(0, 9), False),  # but the network is too small for it
        (0.02, 0.01, Duration(11, 100), True),
    ],
)
def test_an_entry_creeps_if_it_may_move_by_a_twentieth_of_its_error(earlier, latest, duration, expected):
    assert is_creeping(earlier, latest, 2.0, duration) == expected


def test_trimmed_averaging_with_few_witnesses_does_not_report_entries_that_will_become_true():
    # all entries are false after 170 rounds, and true after 40,000
    model = PriceLedger(max_steps=400, **CREEPING).run()
    assert (model.clock, model.outcome()["true_share"]) == (400, 0)
    assert model.verdict.validity == "inconclusive"


def test_a_bottleneck_without_traitors_violates_nothing():
    barbell = {"network": nx.barbell_graph(50, 0), "witnesses": list(range(17)), "pairs": 1, "max_steps": 100}
    for seed in range(8):
        assert not PriceLedger(mechanism="averaging", rng=seed, **barbell).run().verdict.violated


@pytest.mark.heavy
@pytest.mark.parametrize("seed", range(12))
def test_compiled_loops_stop_in_the_same_round_with_few_witnesses(seed, monkeypatch):
    pytest.importorskip("numba")
    settings = CREEPING | {
        "rng": seed,
        "pairs": 2,
        "witnesses": 8,
        "conduct": "crash(at=9)",
        "max_steps": 600,
    }
    outcomes = []
    for is_compiled in (False, True):
        monkeypatch.setattr(engine, "are_arrays_worthwhile", lambda *_, answer=is_compiled: answer)
        model = PriceLedger(**settings).run()
        outcomes.append((model.clock, model.outcome()["price_error"]))
    assert outcomes[0] == outcomes[1]


@pytest.mark.parametrize("conduct", ["random", "drift", "drift + forging"])
def test_trimmed_lies_that_change_for_ever_end_after_patience(conduct):
    short, long = (PriceLedger(traitors=2, conduct=conduct, patience=wait, **TRIMMED) for wait in (30, 70))
    assert long.run().clock - short.run().clock == 40
    assert short.verdict.validity == short.verdict.agreement == short.verdict.termination == "held"
    assert not short.scenario.idle_settings()


@pytest.mark.filterwarnings("ignore:.*kept fluctuating")
@pytest.mark.parametrize("changes", [{"traitors": 3}, {"traitors": 2, "witnesses": 1}])
def test_a_changing_lie_keeps_a_run_going_with_too_many_traitors_or_false_entries(changes):
    model = PriceLedger(conduct="drift", max_steps=250, **TRIMMED | changes).run()
    assert (model.clock, model.verdict.validity) == (250, "inconclusive")


@pytest.mark.parametrize("mechanism", ["averaging", "trimmed-averaging"])
@pytest.mark.parametrize(
    "conduct", ["plausible", "colluding", "plausible + forging", "drift + plausible", "colluding + honest"]
)
def test_lies_that_follow_the_opinions_come_to_rest_with_them(mechanism, conduct):
    model = PriceLedger(mechanism=mechanism, traitors=1, conduct=conduct, rng=0).run()
    assert model.clock < 60  # the last digits of the lies change for more than 100 rounds
    assert model.verdict.validity == "held"


@pytest.mark.parametrize(
    ("other", "does_rest"),
    [("honest", True), ("misreport(factor=1.2)", True), ("equivocating", True), ("drift", False)],
)
def test_lies_that_follow_the_opinions_rest_only_if_those_of_the_other_traitors_do(other, does_rest):
    conduct = {0: "plausible", 1: other}
    model = PriceLedger(mechanism="averaging", conduct=conduct, pairs=1, max_steps=100, rng=0).run()
    assert (model.clock < 100) == does_rest


def test_a_lie_that_exaggerates_the_opinions_keeps_a_run_going():
    settings = {"network": "path(n=6)", "witnesses": [0, 1], "placement": "given(nodes=[3])", "max_steps": 60}
    conduct = "plausible + misreport(factor=1.00003)"
    model = PriceLedger(mechanism="averaging", traitors=1, conduct=conduct, pairs=1, rng=0, **settings)
    assert model.run().clock == 60


def test_a_cycle_in_the_last_digits_of_a_lie_does_not_hide_a_violation():
    model = PriceLedger(mechanism="trimmed-averaging", traitors=4, conduct="colluding", pairs=1, rng=1).run()
    assert model.verdict.validity == "violated"


class Sleeper(Traitor):
    def quote(self, listener):
        return self.opinion if self.model.steps <= 60 else 1.5 * self.opinion


@pytest.mark.filterwarnings("ignore:.*no lie reached")
def test_the_caution_on_a_late_liar_names_the_setting_that_lets_it_lie():
    factors = {"mechanism": "averaging", "network": "complete(n=6)", "traitors": 1, "conduct": Sleeper}
    early = sweep("price-ledger", factors | {"patience": 10}, seed=1)
    assert early.runs["true_share"].item() == 1
    assert any("patience" in caution for caution in early.cautions)
    assert sweep("price-ledger", factors | {"patience": 70}, seed=1).runs["true_share"].item() == 0


BEHIND_A_TRAITOR = {"mechanism": "merkle", "network": "path(n=4)", "witnesses": [1], "pairs": 1}
BEHIND_A_TRAITOR |= {"traitors": 1, "placement": "given(nodes=[2])", "conduct": "plausible"}


@pytest.mark.parametrize("channel", ["constant", "constant(delay=3)"])
def test_a_run_waits_for_the_proof_of_a_traitor_that_has_turned_to_the_true_price(channel):
    # The price is 53, and servers 0 and 3 guess 61 and 28. Once server 0 has learnt it, no honest opinion is higher.
    model = PriceLedger(channel=channel, lies_use_channel=True, rng=2, **BEHIND_A_TRAITOR).run()
    assert model.ledger(3) == (53,)
    assert model.verdict.termination == "held"


def test_a_run_waits_for_a_delayed_proof_although_the_traitor_has_turned_to_another_price():
    settings = {
        "mechanism": "merkle",
        "network": "path(n=5)",
        "pairs": 2,
        "traitors": 1,
        "conduct": "colluding",
    }
    model = PriceLedger(channel="exponential(mean=2)", lies_use_channel=True, rng=495, **settings).run()
    final, rounds = model.audit, model.rounds
    for _ in range(20):
        rounds.play_round(rounds.take_turn)
    assert rounds.history.audit.measure_movement_since(final) == 0


def test_a_run_does_not_wait_for_a_new_lie_without_a_valid_proof():
    # The price is 51, and the traitor turns from the guess 72 of server 0 to the guess 53 of server 3.
    model = PriceLedger(rng=5, **BEHIND_A_TRAITOR).run()
    assert (model.clock, model.ledger(3)) == (4, (None,))
    assert model.verdict.termination == "violated"
