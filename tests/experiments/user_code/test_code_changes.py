"""Ordinary edits in a notebook: a folder continues after harmless ones, and refuses those that change results."""

import linecache
import sys
from collections.abc import Callable
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from accord.agents import InputError
from accord.experiments import Result, resume, sweep
from accord.experiments.user_code.loaded_code import function_checksum

CELL = """
import math, time, mesa, numpy as np
RATES = {"low": 10}
TITLE = "Rents"

def surcharge(size):
    return 3 if size in {5, 50} else 0

class Town(mesa.Model):
    def __init__(self, size=1, rng=None):
        super().__init__(rng=rng)
        self.size = size
        self.datacollector = mesa.DataCollector({"rent": "rent"})

    def step(self):
        def total(base, extra=0):
            return base + extra
        amount = total(RATES["low"], surcharge(self.size))
        self.rent = self.rounded(amount) + math.floor(self.random.random() * 0)
        self.datacollector.collect(self)

    def rounded(self, amount):
        return amount
"""
Notebook = Callable[..., Any]


@pytest.fixture
def notebook(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Notebook:
    """Return a function that runs the cell in a new notebook, after an edit."""
    monkeypatch.chdir(tmp_path)

    def run(old: str = "", new: str = "") -> ModuleType:
        assert old in CELL
        module, source = ModuleType("__main__"), CELL.replace(old, new, 1)
        monkeypatch.setitem(sys.modules, "__main__", module)
        monkeypatch.setitem(linecache.cache, "cell", (0, None, source.splitlines(keepends=True), "cell"))
        exec(compile(source, "cell", "exec"), vars(module))
        return module

    return run


def swept(module: Any, replicates: int = 1, **more: Any) -> Result:
    return sweep(module.Town, size=range(1, 9), max_steps=1, replicates=replicates, out="out", **more)


def test_harmless_edits_keep_the_checksums(notebook: Notebook) -> None:
    swept(notebook())
    for edit in [
        ("def step(self):", 'def step(self) -> None:\n        """Collect the rent."""\n        # monthly\n'),
        ("class Town(mesa.Model):", 'class Town(mesa.Model):\n    """A town."""\n    size: int'),
        ("total(base, extra=0):", 'total(base: float, extra: "int" = 0) -> float:\n            "Add."'),
        ("surcharge(size):", 'surcharge(size: int) -> int:\n    """Of large towns."""'),
        ("self.size = size", "self.size: int = (\n            size\n        )"),
        ("    def rounded", "    def plot(self):\n        print(TITLE)\n\n    def rounded"),
        ('TITLE = "Rents"', 'import os\nTITLE = "Prices"\ndef draw(): pass'),
    ]:
        assert swept(notebook(*edit)).counts == {"ok": 8}


def test_an_edit_is_named(notebook: Notebook) -> None:
    swept(notebook())
    for name, *edit in [
        ("surcharge", "return 3", "return 4"),
        ("surcharge", "{5, 50}", "{50}"),
        ("Town.step", "base + extra", "base - extra"),
        ("Town.rounded", "return amount", "return min(amount, 10)"),
        ("Town.rounded", "return amount", "return amount\nTown.rounded = lambda self, amount: 10"),
        ("RATES", '"low": 10', '"low": 10, "high": 1'),
    ]:
        with pytest.raises(
            InputError, match=f"^{name} has changed since the first runs in out; .*overwrite=True"
        ):
            swept(notebook(*edit), replicates=2)


def test_each_run_builds_one_model_and_a_second_call_builds_none(notebook, monkeypatch):
    sizes = []
    monkeypatch.setattr("numpy.note_size", sizes.append, raising=False)  # accord does not examine libraries
    module = notebook("self.size = size", "self.size = size; np.note_size(size)")
    for replicates, count in [(3, 12), (3, 12), (4, 16)]:
        sweep(module.Town, size=[1, 2, 3, 4], max_steps=1, replicates=replicates, out="out")
        assert len(sizes) == count
    resume("out", model=module.Town)
    module.RATES["low"] = 11
    with pytest.raises(InputError, match="RATES has changed"):
        resume("out", model=module.Town)
    assert sorted(sizes) == [1] * 4 + [2] * 4 + [3] * 4 + [4] * 4


def test_a_model_that_is_not_reproducible_continues(notebook: Notebook) -> None:
    module = notebook('RATES["low"]', "np.random.default_rng().random()")
    first = swept(module).runs["rent"].tolist()
    assert swept(module, replicates=2).runs["rent"].tolist()[::2] == first


def test_corrected_code_repeats_a_sweep_in_which_all_runs_failed(notebook):
    assert swept(notebook("return amount", "return amount / 0")).counts == {"failed": 8}
    module = notebook()
    with pytest.raises(InputError, match=r"^Town\.rounded has changed"):
        swept(module)
    assert resume("out", model=module.Town, retry="failed").counts == {"ok": 8}
    assert swept(module, replicates=2).counts == {"ok": 16}


@pytest.mark.heavy
def test_a_result_keeps_its_data_until_another_sweep_replaces_it(notebook: Notebook) -> None:
    module = notebook()
    first, second = (sweep(module.Town, size=[1, 2], max_steps=1, replicates=1, out="out") for _ in range(2))
    swept(module)
    assert first.runs["rent"].tolist()[:2] == [10, 10]
    sweep(module.Town, size=[5], max_steps=1, replicates=1, out="out", overwrite=True)
    with pytest.raises(InputError, match="another sweep has replaced the results"):
        len(second.runs)


def test_the_extent_of_a_try_block_counts_but_not_its_layout() -> None:
    def checksum(body: str) -> str:
        return function_checksum(compile(f"def f():\n {body}\n except E: pass", "", "exec").co_consts[0])

    assert checksum("a()\n try:\n  b()") == checksum("a()\n try: b()") != checksum("try:\n  a()\n  b()")


def test_a_function_with_a_class_keeps_its_checksum_on_another_line():
    source = "def build():\n    class Firm:\n        rate = 1"
    texts = source, f"# a comment\n{source}", source.replace("1", "2")
    first, moved, edited = (function_checksum(compile(text, "", "exec")) for text in texts)
    assert first == moved != edited


def test_a_file_counts_if_a_function_only_returns_its_name(notebook):
    Path("prices.csv").write_text("3")
    module = notebook(
        "return amount", 'return self.path() and amount\n    def path(self): return "prices.csv"'
    )
    assert "input the file prices.csv" in swept(module).manifest["identity"]["code"]
