"""Type hints that cannot be resolved stop no sweep."""

import subprocess
import sys
from pathlib import Path

import pytest
from accord.core.signatures import read_annotations, read_signature

SCRIPT = """
import dataclasses, functools
import accord, mesa
from accord.agents.bargaining.tactics.negmas import Negmas

@dataclasses.dataclass
class Rate:
    value: float = 3
    source: Missing = None

@functools.cache
def double(number: Missing) -> mesa.Missing:
    return 2 * number

def logged(function):
    @functools.wraps(function)
    def call(*values, **named):
        return function(*values, **named)
    return call

class Farm(mesa.Model):
    owner: Missing

    def __init__(self, size: int = 1, soil: list[Missing] | None = None, rng: Missing = None):
        super().__init__(rng=rng)
        self.crop = double(size) * Rate().value
        self.datacollector = mesa.DataCollector({"crop": "crop"})

    @logged
    def step(self) -> Missing:
        self.datacollector.collect(self)

class Village(accord.Society):
    def __init__(self, chief: Missing = None, **settings: Missing):
        super().__init__(mesa.Agent, **settings)

class Stubborn(accord.Negotiator):
    def __init__(self, model: Missing, patience: Missing = 1):
        super().__init__(model)

    def step(self) -> Missing:
        pass

if __name__ == "__main__":
    assert Negmas(agent=Stubborn).agent == "__main__:Stubborn"  # this pickles the class
    for workers in (1, 2):
        for _ in range(2):
            farms = accord.sweep(Farm, {"size": ["2", 5], "max_steps": 1}, seed=1, workers=workers, out=f"o{workers}")
            assert farms.runs["crop"].tolist() == [12, 30], farms.runs["error"].tolist()
        for model, factors in ((Village, {}), ("averaging", {"rule": Stubborn})):
            factors |= {"network": "ring(n=4)", "max_steps": 1}
            runs = accord.sweep(model, factors, replicates=2, seed=1, workers=workers).runs
            assert runs["status"].tolist() == ["ok", "ok"], runs["error"].tolist()
"""


@pytest.mark.heavy
def test_models_and_agents_with_unresolved_hints_run_with_one_and_two_workers(tmp_path: Path) -> None:
    (tmp_path / "farms.py").write_text(SCRIPT)
    finished = subprocess.run(
        [sys.executable, "farms.py"], cwd=tmp_path, capture_output=True, text=True, check=False
    )
    assert finished.returncode == 0, finished.stderr


def test_one_unresolved_hint_turns_all_hints_into_strings() -> None:
    names = {}
    exec("def sow(size: int, soil: Missing): ...", names)
    assert read_annotations(names["sow"]) == {"size": "int", "soil": "Missing"}
    assert str(read_signature(names["sow"])) == "(size: 'int', soil: 'Missing')"
