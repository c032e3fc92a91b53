"""W-MSR on plays that can be followed by hand; LeBlanc et al. (2013), section III."""

import numpy as np
import pytest
from accord.agents.opinions.rules.linear import Linear
from accord.agents.opinions.rules.w_msr import WMSR
from accord.analysis.theory.robustness import tolerated_traitors
from accord.models import Averaging
from accord.models.networks import network
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra import numpy as hnp

pytestmark = pytest.mark.quick

FOUR = [0.2] * 4


@pytest.mark.parametrize(
    ("f", "own", "heard", "expected"),
    [
        (0, 0.0, [1.0, 2.0, 3.0, 4.0], 2.0),  # nothing trimmed: the weighted mean
        (1, 0.0, [1.0, 2.0, 3.0, 4.0], 1.2),  # all above: one removed, none below
        (1, 2.5, [1.0, 2.0, 3.0, 4.0], 2.5),  # one at either end
        (2, 2.5, [1.0, 2.0, 3.0, 4.0], 2.5),  # all four removed: stays
        (3, 2.5, [1.0, 2.0, 3.0, 4.0], 2.5),  # never more than there are on that side
        (1, 1.0, [1.0, 1.0, 1.0, 9.0], 1.0),  # equals of one's own are never removed
        # the silent neighbour is the traitor: nothing else is removed
        (1, 0.0, [np.nan, 1.0, 2.0, 3.0], 1.2),
        (2, 0.0, [np.nan, 1.0, 2.0, 9.0], 0.6),  # one traitor is silent, and one can lie
    ],
)
def test_plays(f: int, own: float, heard: list[float], expected: float) -> None:
    assert WMSR(f=f)(own, heard, FOUR) == pytest.approx(expected, abs=1e-15)


finite = st.floats(-1e3, 1e3, allow_nan=False)


@pytest.mark.slow
@settings(deadline=None, max_examples=200)
@given(finite, hnp.arrays(float, st.integers(1, 9), elements=finite))
def test_with_f_zero_it_is_linear_averaging(own: float, heard: np.ndarray) -> None:
    weights = np.full(len(heard), 1 / (len(heard) + 1))
    assert WMSR(f=0)(own, heard, weights) == pytest.approx(Linear()(own, heard, weights), abs=1e-9)


@pytest.mark.heavy
@settings(deadline=None, max_examples=200)
@given(st.data())
def test_f_liars_cannot_lead_out_of_the_honest_hull(data: st.DataObject) -> None:
    f = data.draw(st.integers(0, 3))
    honest = data.draw(hnp.arrays(float, st.integers(1, 6), elements=st.floats(0, 1)))
    lies = data.draw(hnp.arrays(float, f, elements=st.floats(-1e6, 1e6) | st.just(np.nan)))
    own = data.draw(st.sampled_from(list(honest)))
    heard = np.concatenate([honest, lies])
    after = WMSR(f=f)(own, heard, np.full(len(heard), 1 / (len(heard) + 1)))
    assert honest.min() - 1e-12 <= after <= honest.max() + 1e-12


def test_silence_counts_as_removed_on_both_sides() -> None:
    # one of two traitors is silent, so at most one opinion on each side is a lie
    heard, weights = [0.0, 0.2, 0.8, 1.0, np.nan, np.nan], [0.1, 0.1, 0.1, 0.1, 0.1, 0.0]
    assert WMSR(f=2)(0.5, heard, weights) == pytest.approx(0.5 + 0.1 * (0.2 + 0.8 - 1.0))
    assert WMSR(f=2)(0.5, [0.0, 0.2, 0.9, 1.0, np.nan, np.nan], weights) == pytest.approx(0.51)


@pytest.mark.parametrize("nodes", [[0, 1], [0, 2], [3, 7], [5, 11]])
@pytest.mark.slow
def test_two_silent_traitors_do_not_prevent_agreement_on_a_network_that_tolerates_two(
    nodes: list[int],
) -> None:
    tolerant = network("harary(k=6, n=12)")
    assert tolerated_traitors(tolerant) == 2
    model = Averaging(
        network=tolerant, rule="w-msr", traitors=2, conduct="silent", placement=f"given(nodes={nodes})", rng=1
    ).run()
    assert model.verdict.agreement == "held"
