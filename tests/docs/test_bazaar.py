"""The example with negotiators, servers and traitors in one society."""

import accord
import pytest
from accord.docs.examples import bazaar

from .copies import ROOT, code_of


class Liar(accord.Traitor):
    def quote(self, listener):
        return 80


def run_bazaar(**settings):
    model = bazaar.Bazaar(rng=1, **settings)
    for _ in range(10):
        model.step()
    return model


@pytest.mark.parametrize("conduct", ["stubborn(value=80)", Liar])
@pytest.mark.parametrize("network", ["complete(n=20)", "star(n=20)"])
def test_only_a_majority_of_the_servers_can_certify_a_lie(network, conduct):
    settings = {"network": network, "conduct": conduct, "placement": "first"}
    assert abs(bazaar.measure_bias(run_bazaar(traitors=3, **settings))) < 4
    assert bazaar.measure_bias(run_bazaar(traitors=4, **settings)) == pytest.approx(30, abs=0.5)


def test_the_page_shows_the_model():
    page = (ROOT / "docs" / "bazaar.md").read_text(encoding="utf-8")
    assert code_of(ROOT / "docs" / "examples" / "bazaar.py") in page


def test_one_negotiator_bypasses_the_ledger():
    assert 10 < bazaar.measure_bias(run_bazaar(traitors=1, placement="last")) < 25


def test_lying_negotiators_close_all_their_deals():
    deals = accord.deals(run_bazaar(traitors=5, placement="last"))
    assert deals["ending"].tolist() == ["agreed"] * 10


def test_a_silent_majority_proves_nothing():
    model = run_bazaar(traitors=4, placement="first", conduct="silent")
    assert set(model.at[6].ledger) == {"no quorum"}
    assert model.at[7].collect_proven_prices() == []


@pytest.mark.heavy
def test_two_workers_and_a_replay_give_the_same_runs():
    factors = {"network": "ring(n=20)", "traitors": [2, 5], "max_steps": 3}
    result = accord.sweep(f"{bazaar.__file__}:Bazaar", factors, replicates=1, seed=1, workers=2)
    for run in result.runs.itertuples():
        assert bazaar.measure_bias(result.replay(run.run).mesa_model) == run.bias
