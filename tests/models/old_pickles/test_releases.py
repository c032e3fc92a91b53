"""The models, societies, results and summaries that each release since 0.10.0 has pickled still work."""

import pickle
from contextlib import nullcontext

import numpy as np
import pytest
from accord.models import Settlement

from .releases import RELEASES, run_in_release

pytestmark = pytest.mark.heavy

WRITER = """
import pickle, sys
import accord, cloudpickle
from accord.models.catalogue import models

stored = {"version": accord.__version__, "models": {}}
for name, kind in models.items():
    model = kind(max_steps=6, rng=2)
    model.step()
    stored["models"][name] = cloudpickle.dumps(model), model.running, model.run().outcome()

class Town(accord.Society):
    says = accord.Says(belief=(0.0, 1.0), vote=["yes", "no"])

    def step(self):
        ledger = self.spread(50, self.at[:3], "averaging", prices=(0, 100))
        for agent in self.at:
            heard = [self.hear(agent, speaker, "belief") for speaker in agent.neighbours]
            agent.belief = (agent.belief + sum(filter(None, heard))) / 3
            agent.gain += (ledger[agent] or 0) + agent.belief

class Village(Town):
    says = None

stored["societies"] = []
for kind in (Town, Village):
    society = kind(network="ring(n=8)", traitors=2, conduct="random", channel="loss(p=0.2)", rng=2)
    for agent in society.at:
        agent.belief = society.random.random()
        agent.vote = "yes"
    society.step()
    content = cloudpickle.dumps(society)
    society.step()
    stored["societies"].append((content, [agent.gain for agent in society.at]))

Settings = models["settlement"].Scenario
weights = {"weights": "uniform"} if "weights" in Settings.model_fields else {}
stored["weights"] = pickle.dumps(Settings(**weights, periods=2))

factors = {"traitors": [0, 2], "conduct": "breach", "periods": 1}
result = accord.sweep("market", factors, replicates=2, seed=1, workers=1, record=["parties"])
stored["summary"] = pickle.dumps(result.summary())
stored["efficiency"] = result.to_pandas()["efficiency"].tolist()
stored["result"] = pickle.dumps(result)
stored["selection"] = pickle.dumps(result.select(traitors=2))
pickle.dump(stored, sys.stdout.buffer)
"""


@pytest.fixture(scope="module", params=RELEASES)
def stored(request, tmp_path_factory):
    return run_in_release(request.param, WRITER, tmp_path_factory.mktemp("release"))


def test_each_model_continues_to_its_outcome(stored):
    assert {"price-ledger", "negotiation", "market", "averaging", "generals", "servers"} < {*stored["models"]}
    for name, (content, is_running, expected) in stored["models"].items():
        is_doubtful = stored["version"] == "0.10.0" and is_running
        with pytest.warns(UserWarning, match="remaining steps") if is_doubtful else nullcontext():
            model = pickle.loads(content)
        outcome = model.run().outcome()
        np.testing.assert_equal({column: outcome[column] for column in expected}, expected, err_msg=name)


def test_a_society_continues_to_the_same_gains(stored):
    for content, gains in stored["societies"]:
        society = pickle.loads(content)
        society.step()
        assert [agent.gain for agent in society.at] == gains


def test_a_scenario_forgets_a_parameter_that_no_longer_exists(stored):
    scenario = pickle.loads(stored["weights"])
    assert scenario == Settlement.Scenario(periods=2)
    assert scenario.model_fields_set == {"periods"}


def test_a_result_and_its_selection_can_be_analysed(stored):
    for name, efficiency in (("result", stored["efficiency"]), ("selection", stored["efficiency"][2:])):
        result = pickle.loads(stored[name])
        assert result.to_pandas()["efficiency"].tolist() == efficiency
        assert "efficiency" in str(result.summary())
        assert "Allocative efficiency" in result.latex()
        assert len(result.to_pandas("nodes")) > 0


def test_a_summary_can_be_printed(stored):
    summary = pickle.loads(stored["summary"])
    mean = np.mean(stored["efficiency"][2:])
    assert summary.to_pandas()["efficiency"].iloc[1] == pytest.approx(mean)
    for text in (str(summary), summary._repr_html_(), str(summary.tail(1))):
        assert "efficiency" in text
