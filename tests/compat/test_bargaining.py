"""Old functions of negotiations. The expected values come from the released commits."""

import numpy as np
import pytest


def bargain(old):
    domain = old("models").Negotiation.Scenario(domain="random(issues=2, levels=3)").domain
    return domain.build(np.random.default_rng(1))


def test_frequency_is_a_function_although_a_module_has_its_name(old):
    frequency = old("agents.opponents").frequency
    assert frequency(bargain(old).space, [1, 1, 5], np.array([0, 1, 5, 8])) == pytest.approx(
        [0.5, 1, 0.5, 0.25]
    )


def test_save_takes_a_bargain(old, tmp_path):
    save, given = old("models.bargaining.saving").save, bargain(old)
    given.save(tmp_path / "expected.toml")
    (first,) = save(given, tmp_path / "first.toml")
    (second,) = save(bargain=given, path=tmp_path / "second.toml")
    assert first.read_text() == second.read_text() == (tmp_path / "expected.toml").read_text()


def test_tactics_of_takes_a_network(old):
    model = old("models").Negotiation(network="path(n=3)", tactic="micro", tactics={"2": "stubborn"}, rng=1)
    found = old("models.bargaining.setup").tactics_of(model.scenario, model.network, [(0, 1), (1, 2)])
    assert [[*map(str, pair)] for pair in found] == [["micro", "time-dependent"], ["micro", "stubborn"]]
