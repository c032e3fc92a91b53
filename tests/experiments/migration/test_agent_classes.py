"""Old folders that compare classes of agents with other parts keep the deals and the relay of each point."""

import accord
import pytest

from ...models.old_pickles.releases import run_in_release

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]

CLASSES = """
import accord
from accord.agents.mechanisms.quorum import Quorum

class Witness(accord.Server):
    def step(self):
        if self.is_witness and self.decision is None:
            self.decide(self.opinion)
            self.say(self.opinion)

class Council(Quorum):
    pass

class Announcer(accord.General):
    def step(self):
        if self.decision is None:
            self.say(self.opinion)
            self.decide(self.opinion)
"""
PROGRAM = """
import pickle, sys
accord.sweep("price-ledger", {"mechanism": "mine.py:Witness"}, seed=1, out="own")
accord.sweep("price-ledger", {"mechanism": ["mine.py:Council", "mine.py:Witness", "merkle"]}, seed=1, out="mixed")
factors = {"protocol": ["phase-king", "mine.py:Announcer"], "network": "ring(n=5)"}
accord.sweep("generals", factors, seed=1, out="relayed")
pickle.dump(None, sys.stdout.buffer)
"""


@pytest.fixture(scope="module", params=["0.14.0", "0.15.0"])
def place(request, tmp_path_factory):
    place = tmp_path_factory.mktemp("release")
    (place / "mine.py").write_text(CLASSES, encoding="utf-8")
    run_in_release(request.param, PROGRAM, place)
    return place


def replay_all(folder):
    result = accord.Result.open(folder)
    assert str(result.summary())
    models = [result.replay(run).run() for run in result.runs["run"]]
    assert [model.outcome()["messages"] for model in models] == result.runs["messages"].tolist()
    return models


@pytest.mark.parametrize(("name", "pairs"), [("own", [1]), ("mixed", [3, 1, 3])])
def test_only_a_class_of_servers_had_one_deal(place, name, pairs):
    assert [model.scenario.pairs for model in replay_all(place / name)] == pairs


def test_a_sweep_that_relayed_for_some_protocols_replays(place):
    assert [model.scenario.relay for model in replay_all(place / "relayed")] == [True, False]


def test_such_a_sweep_can_be_repeated_with_an_alternative(place):
    checks = accord.Result.open(place / "relayed").robustness("messages", pace=2, replicates=5)
    assert len(checks) >= 1
