"""The real debugger in the user's code, with piped commands."""

import os
import subprocess
import sys

import pytest

SCRIPT = """
import accord

class Shop(accord.Society):
    def step(self):
        if self.pauses:
            breakpoint()
        self.running = False

    def __init__(self, pauses=True, **settings):
        super().__init__(**settings)
        self.pauses = pauses

class Waiting(accord.Server):
    settles = False

    def step(self):
        if self.inbox:  # only a double of the liar has messages at first
            print("hidden")
            breakpoint()
            self.decide(1)

class Town(accord.Society):
    def step(self):
        self.spread(50, witnesses=self.at[:1], mechanism=Waiting, prices=(0, 100))

liar = {"traitors": 1, "placement": "last", "conduct": "misreport"}
sweeps = [(Shop, {"pauses": [False, True]}), ("price-ledger", liar | {"mechanism": Waiting}), (Town, liar)]
for number, (model, factors) in enumerate(sweeps):
    try:
        accord.sweep(model, factors, replicates=3, seed=1, out=f"out{number}")
    except KeyboardInterrupt:
        print("stopped")

print(set(accord.Result.open("out0").runs["status"]))
print(*accord.sweep(Shop, {}, replicates=2, seed=1, workers=2).runs["error"], sep="\\n")
"""


@pytest.mark.heavy
def test_one_quit_ends_a_sweep_and_workers_explain_their_limit(tmp_path):
    (tmp_path / "study.py").write_text(SCRIPT)
    process = subprocess.run(
        [sys.executable, "study.py"],
        input="p 6 * 7\nquit\ny\n" * 3,
        cwd=tmp_path,
        env=os.environ | {"PYTHONBREAKPOINT": ""},
        capture_output=True,
        text=True,
        check=True,
    )

    output = process.stdout
    assert output.count("(Pdb)") == 6
    assert output.count("(Pdb) 42") == output.count("stopped") == 3
    assert "hidden" not in output
    assert "{'ok'}" in output
    assert output.count("a worker process cannot read your commands; use workers=1") == 2
