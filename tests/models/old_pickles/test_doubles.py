"""A run of a user's servers that version 0.15.0 has pickled halfway goes on with new doubles."""

import pytest

from .releases import run_in_release

SERVERS = """
import accord

class Named(accord.Server):
    settles = True

    def step(self):
        if self.decision is None and (self.is_witness or self.inbox):
            self.decide(self.opinion if self.is_witness else self.inbox[0].value)
            self.say(self.decision, data=(self.node, self.label, self.keys.sign(self.node, self.decision)))
"""
PROGRAM = """
import pickle, sys
from named_servers import Named
settings = {"network": "path(n=7)", "witnesses": [0], "traitors": 1, "placement": "last", "pairs": 1}
model = accord.models.PriceLedger(mechanism=Named, **settings, rng=3)
for _ in range(3):
    model.step()
sys.stdout.buffer.write(pickle.dumps(model))
"""


@pytest.mark.heavy
def test_a_run_with_old_doubles_goes_on(tmp_path, monkeypatch):
    (tmp_path / "named_servers.py").write_text(SERVERS)
    monkeypatch.syspath_prepend(tmp_path)
    model = run_in_release("0.15.0", PROGRAM, tmp_path)
    assert model.run().outcome()["false_share"] == 0.6
