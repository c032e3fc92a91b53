"""Leaps over planned lies leave exactly the history and the state of single rounds."""

from unittest.mock import patch
from warnings import catch_warnings

import numpy as np
import pytest
from accord.agents.conducts.drift import Drift
from accord.core.compiled import is_fast
from accord.core.errors import SettingWarning
from accord.models import PriceLedger
from accord.models.dissemination.arrays import rounds as array_rounds
from accord.models.dissemination.arrays.rounds import ArrayRounds
from accord.models.dissemination.rest import Rest
from accord.models.dissemination.rounds import Rounds
from accord.models.price_ledger.setup import build_dissemination_task
from hypothesis import given, settings
from hypothesis import strategies as st

CONDUCTS = [
    *("drift", "drift(rate=-0.3, swing=2)", "drift(rate=0)", "drift(rate=1e-5)", "drift(rate=1e149)"),
    *("random", "random + misreport", "extreme + random", "random + drift", "silent + drift"),
    *("drift + forging", "drift + replaying", "random + crash(at=9, stagger=12)"),
    *("crash(at=14)", "equivocating", "stubborn", "silent"),
]


class OwnDrift(Drift):
    pass


@pytest.fixture(autouse=True, scope="module")
def compiled_loops():
    if not is_fast():
        pytest.skip("numba is not available")
    with patch.object(array_rounds, "are_forecasts_worthwhile", lambda *_: True):
        yield


def compare_rounds(max_rounds=60, **parameters):
    """Compare leaps with the agents' rounds, also two rounds later, and return the number of rounds without a leap."""
    usual = {"mechanism": "averaging", "network": "petersen", "witnesses": [0, 7], "pairs": 2, "rng": 1}
    with catch_warnings(action="ignore", category=SettingWarning):  # some random settings have no effect
        model = PriceLedger(**usual | parameters)
    fast, slow = (kind(build_dissemination_task(model, [37.0, 58.0])) for kind in (ArrayRounds, Rounds))

    with patch.object(fast, "play_round", wraps=fast.play_round) as single_round:
        fast.play_until_end(max_rounds)
    while slow.history.ending is None and slow.history.clock < max_rounds:
        slow.play_round(slow.take_turn)

    for _ in range(3):
        np.testing.assert_array_equal(fast.history.tallies, slow.history.tallies)
        for name in ("messages", "waits_since", "is_tested", "ending"):
            assert getattr(fast.history, name) == getattr(slow.history, name)
        assert fast.entries == slow.entries
        assert fast.task.conduct_rng.bit_generator.state == slow.task.conduct_rng.bit_generator.state
        fast.play_round()
        slow.play_round(slow.take_turn)
    return single_round.call_count


@pytest.mark.parametrize("conduct", ["drift(swing=0.3)", "random"])
@pytest.mark.parametrize("mechanism", ["averaging", "trimmed-averaging(f=1)"])
def test_only_the_first_rounds_are_played_singly(mechanism, conduct):
    parameters = {"conduct": {3: conduct}, "witnesses": [0, 2, 5, 6, 7], "patience": 10}
    assert compare_rounds(110, mechanism=mechanism, **parameters) == 3


@pytest.mark.parametrize(
    ("mechanism", "conduct"), [("averaging", "drift"), ("trimmed-averaging(f=3)", "drift(rate=1)")]
)
def test_the_rule_of_rest_skips_rounds_that_keep_moving_or_are_frozen(mechanism, conduct):
    note_round = Rest.note_round_and_find_ending
    with patch.object(Rest, "note_round_and_find_ending", autospec=True, side_effect=note_round) as noted:
        compare_rounds(100, mechanism=mechanism, conduct={3: conduct})
    assert 100 < noted.call_count < 130  # 103 calls come from the agents' rounds


@pytest.mark.parametrize("conduct", ["colluding", OwnDrift, "drift(rate=1e150)"])
def test_lies_that_cannot_be_planned_or_could_overflow_are_played_singly(conduct):
    assert compare_rounds(8, conduct={3: conduct}) == 8


def test_a_model_leaps_and_ends_like_one_that_makes_steps():
    fast, slow = (
        PriceLedger(
            mechanism="averaging", network="ring(n=7)", traitors=1, conduct="drift", max_steps=20, rng=1
        )
        for _ in range(2)
    )
    while slow.running:
        slow.step()
    with patch.object(ArrayRounds, "_play_leap", autospec=True, side_effect=ArrayRounds._play_leap) as leap:
        assert fast.run().recorded() == slow.recorded()
    assert (leap.call_count, fast.steps, fast.running) == (1, 20, False)


@pytest.mark.heavy
@settings(max_examples=100, deadline=None)
@given(random=st.randoms(use_true_random=True))
def test_leaps_agree_with_the_agents_in_random_settings(random):
    kinds = random.sample(CONDUCTS, random.randint(1, 3))
    with patch.object(array_rounds, "_FIRST_LEAP", random.choice([0, 100])):
        compare_rounds(
            random.choice([5, 40, 90, 250]),
            mechanism=random.choice(["averaging", *(f"trimmed-averaging(f={f})" for f in range(4))]),
            network=random.choice(["complete(n=8)", "erdos-renyi(n=9, p=0.5)", "star(n=8)"]),
            witnesses=random.randint(1, 5),
            conduct={node: random.choice(kinds) for node in random.sample(range(8), random.randint(1, 3))},
            resends=random.choice([0, 0, 4]),
            head_start=random.random() < 0.5,
            relative_tolerance=random.choice([0.01, 0.5, 1e-15]),
            patience=random.choice([3, 20]),
            rng=random.randrange(1000),
        )
