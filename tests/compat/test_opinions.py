"""Old names of the engine for opinions. The expected values come from the released commits."""

import numpy as np
import pytest
from accord.core.errors import InputError


def averaging(old):
    initial = {"name": "given", "values": [0.0, 1.0, 5.0, 14.0]}
    given = {"traitors": 1, "conduct": "stubborn", "placement": "given(nodes=[3])"}
    return old("models").Averaging(network="path(n=4)", weights="metropolis", initial=initial, **given, rng=1)


def test_a_course_runs_settings(old):
    model = averaging(old)
    assert model.disagreement_vector.tolist() == [-2, -1, 3, 12]
    setting = old("models.opinions").Setting(
        model.network, model.matrix, model.opinions.copy(), model.traitors, np.random.default_rng(1)
    )
    options = {"tolerance": 1e-6, "max_steps": 5, "conserves": True, "record": frozenset()}
    course = old("models.course").Course([setting], model.scenario.rule, model.scenario.conduct, **options)
    course.advance()
    assert np.ravel(course.opinions.hull).tolist() == [0, 5]
    assert course.opinions.move == pytest.approx([5 / 3])
    assert [judgement.status for judgement in course.judgements(0)] == [
        "inconclusive",
        "violated",
        "violated",
        "inconclusive",
    ]
    assert course.violations(0) == 2


def test_an_account_takes_the_error_of_the_mean(old):
    module = old("models.opinions.judge")
    facts = 9, "settled", 0.1, 4.0, 0.0, np.ones(2), np.arange(0), True, False, None, True
    for account in (module.Account(*facts, 3, 0.25), module.Account(*facts, shifted=3, mean_error=0.25)):
        average = module.judge(account)[2]
        assert (average.status, average.step, account.mean_error) == ("violated", 3, 0.25)
        assert "0.25" in average.reason


def test_a_layout_joins_matrices(old):
    model = averaging(old)
    assert old("models.opinions.layout").Layout([model.network]).joined(matrices=[model.matrix]).shape == (
        4,
        4,
    )


def test_the_spectral_gap_counts_negative_eigenvalues(old):
    spectral_gap = old("models.settlement.price_search").spectral_gap
    assert spectral_gap(np.array([[0.1, 0.9], [0.9, 0.1]]), "weights", "a pair") == pytest.approx(0.2)
    with pytest.raises(InputError, match="weights: averaging on a pair"):
        spectral_gap(np.array([[0.0, 1.0], [1.0, 0.0]]), "weights", "a pair")


def test_the_view_of_a_conduct_needs_no_honest_mean(old):
    own, opening, listener, low, high, lowest, highest, turn, luck = np.arange(9.0)[:, None]
    view = old("agents.conducts").View
    for made in (
        view(3, own, opening, listener, low, high, lowest, highest, turn, luck),
        view(3, own, opening, listener, low, high, lowest, highest, luck=luck, turn=turn),
    ):
        assert (made.honest_high, made.turn, made.luck) == (6, 7, 8)
        assert np.isnan(made.honest_mean).all()
