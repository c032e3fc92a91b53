"""A folder notices a new version of the installed package that defines an agent or a tactic."""

import importlib
import sys

import accord
import pytest

PACKAGE = """
import accord
from .rates import find_rate

class Mover(accord.Negotiator):
    def step(self):
        self.opinion *= find_rate()

class Demanding(accord.agents.Policy):
    def action(self, observation):
        return int(10 * find_rate())
"""
USES = {"Mover": ("averaging", "rule"), "Demanding": ("negotiation", "tactic")}


@pytest.fixture
def sweep_version(tmp_path, monkeypatch):
    folder = tmp_path / "site-packages" / "movers"
    folder.mkdir(parents=True)
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(folder.parent)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)

    def forget_package():
        sys.modules.pop("movers", None)
        sys.modules.pop("movers.rates", None)

    def install_and_sweep(name, rate, **options):
        (folder / "__init__.py").write_text(PACKAGE)
        (folder / "rates.py").write_text(f"def find_rate(): return {rate}")
        forget_package()
        importlib.invalidate_caches()
        level = getattr(importlib.import_module("movers"), name)
        model, factor = USES[name]
        return accord.sweep(
            model, {factor: level if name == "Mover" else level(), "max_steps": 3}, out="out", **options
        )

    yield install_and_sweep
    forget_package()


@pytest.mark.parametrize("name", USES)
def test_a_new_version_is_refused_by_its_checksums(sweep_version, name):
    sweep_version(name, 0.2)
    assert sweep_version(name, "0.2  # the same code", replicates=3).counts == {"ok": 3}
    with pytest.raises(accord.InputError, match=r"^find_rate has changed"):
        sweep_version(name, 0.7, replicates=3)
