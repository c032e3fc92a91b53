"""A folder notices a change of any value that the user's code reads, and no other change."""

import json
import sys
from collections.abc import Callable
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from accord.agents import InputError, SettingWarning
from accord.experiments import Result, VersionWarning, merge, sweep

SCRIPT = """
import argparse, collections, dataclasses, enum, os, functools, threading, types, accord, numpy as np
{before}
class Mover(accord.Negotiator):
    settles = False
    {inside}
    def step(self):
        {step}
"""
Script = Callable[..., Any]


@pytest.fixture
def script(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Script:
    """Return a function that runs the cells of a new notebook."""
    monkeypatch.chdir(tmp_path)

    def run(before: str, step: str, inside: str = "", k: int = 1) -> ModuleType:
        module = ModuleType("__main__")
        vars(module)["K"] = k
        monkeypatch.setitem(sys.modules, "__main__", module)
        exec(SCRIPT.format(before=before, inside=inside, step=step), vars(module))
        return module

    return run


def swept(module: Any, **more: Any) -> Result:
    factors = {"rule": module.Mover, "network": "complete(n=3)", "max_steps": 2}
    return sweep("averaging", factors, **{"out": "out", "replicates": 2, "record": (), **more})


READ = {
    "args.rate": ("args = argparse.Namespace(rate=K)", "self.opinion = args.rate"),
    "args": ("args = argparse.Namespace(rate=K)", "self.opinion = max(vars(args).values())"),
    "Mover.rate": ("", "self.opinion = self.rate", "rate = K"),
    "Mover.mix": (
        "def one(_): return 1\ndef two(_): return 2",
        "self.opinion = self.mix()",
        "mix = [one, two][K - 1]",
    ),
    "rate.k": ("def rate(k=K): return k", "self.opinion = rate()"),
    "rate": ("rate = functools.partial(max, K)", "self.opinion = rate(0)"),
    "made.<locals>.<lambda>.k": ("def made(k): return lambda: k\nf = made(K)", "self.opinion = f()"),
    "net": (
        "class Net:\n def __call__(self): return self.w[0]\nnet = Net(); net.w = np.ones(1) * K",
        "net()",
    ),
    "env.w": (
        "class Env:\n def reset(self): self.time = 0\n def pay(self): return self.w\nenv = Env(); env.w = K",
        "env.reset(); self.opinion = env.pay()",
    ),
    "Settings.rate": (
        "@dataclasses.dataclass(slots=True)\nclass Settings: rate: int = K",
        "self.opinion = Settings().rate",
    ),
    "Level.HIGH": ("class Level(enum.Enum): HIGH = K", "self.opinion = Level.HIGH.value"),
    "Mover.least": ("", "self.opinion = self.least(0)", "least = staticmethod(functools.partial(max, K))"),
    "R": (
        "R = K\n@functools.singledispatch\ndef g(x): pass\n@g.register(float)\ndef _(x): return R",
        "self.opinion = g(1.0)",
    ),
    "Z": ("Z = K\nclass Net:\n @property\n def rate(self): return Z\nnet = Net()", "self.opinion = net.rate"),
}


CHANGED_BY_RUNS = {
    "settings": (
        "settings = {'rate': K, 'calls': 0}",
        "settings['calls'] += 1; self.opinion = settings['rate']",
    ),
    "memo": ("memo = collections.defaultdict(float, {0: K})", "self.opinion = memo[self.node]"),
}


@pytest.mark.parametrize("name", CHANGED_BY_RUNS)
def test_a_value_that_runs_change_is_named_as_unchecked(script: Script, name: str, caplog: Any) -> None:
    with pytest.warns(SettingWarning, match=f"the runs change {name}"):
        swept(script(*CHANGED_BY_RUNS[name]))
    assert swept(script(*CHANGED_BY_RUNS[name], k=2)).counts == {"ok": 2}
    assert f"cannot see whether you have changed {name}" in caplog.text


@pytest.mark.heavy_except("net")
@pytest.mark.parametrize("name", READ)
def test_a_changed_value_is_named(script: Script, name: str) -> None:
    swept(script(*READ[name]))
    assert swept(script(*READ[name]), replicates=3).counts == {"ok": 3}
    with pytest.raises(InputError, match=f"^({name}|f) has changed since the first runs in out"):
        swept(script(*READ[name], k=2), replicates=4)
    assert len(Result.open("out").runs) == 3


@pytest.mark.filterwarnings("ignore:the runs change")
@pytest.mark.heavy_except("cells9")
@pytest.mark.parametrize(
    "cells",
    [
        ("args = argparse.Namespace(rate=1, workers=K)", "self.opinion = args.rate"),
        ("log = [K]", "log.append(self.opinion)"),
        ("log = {0: [K]}", "log[len(self.heard) * 0].append(self.opinion)"),
        ("", "self.log.append(self.opinion)", "log = [K]"),
        ("last = {0: K}", "last[self.node] = self.opinion"),
        ("calls = collections.Counter()", "calls[self.node] += 1"),
        ("", "Mover.calls += 1", "calls = 0"),
        ("calls = 0", "global calls; calls += 1"),
        ("cache = {}", "self.opinion = cache.setdefault(1, 0.5)"),
        ("from random import random", "self.opinion = random()"),
        ("class Log:\n def note(self): self.rows.append(1)\nlog = Log(); log.rows = [K]", "log.note()"),
    ],
)
def test_logs_counts_and_unread_values_are_no_change(script: Script, cells: tuple[str, ...]) -> None:
    module = script(*cells)
    swept(module)
    swept(module, replicates=3)
    assert swept(script(*cells, k=2), replicates=4).counts == {"ok": 4}


def test_a_value_without_a_checksum_is_named_as_unchecked(script: Script, caplog: Any) -> None:
    module = script("lock = threading.Lock()", "self.opinion = float(lock.locked())")
    swept(module)
    swept(module)
    assert "cannot see whether you have changed lock" in caplog.text


@pytest.mark.parametrize(
    ("name", "cells", "workers"),
    [
        ("Mover.seen", ("", "self.opinion = len(self.seen); self.seen.add(self.opinion)", "seen = set()"), 1),
        ("rng", ("rng = np.random.default_rng()", "self.opinion = rng.random()"), 1),
        pytest.param(
            "Mover.seen",
            ("", "self.opinion = self.seen[len(self.seen)] = len(self.seen)", "seen = {}"),
            2,
            marks=pytest.mark.heavy,
        ),
    ],
)
def test_a_state_that_carries_over_warns(script: Script, name: str, cells: Any, workers: int) -> None:
    module = script(*cells)
    with pytest.warns(SettingWarning, match=f"the runs change {name}; if later runs read"):
        swept(module, workers=workers)
    with pytest.warns(SettingWarning) as warned:
        swept(module, workers=workers, replicates=4)
    assert f"the runs change {name}" in str(warned[-1].message)


def test_a_global_generator_with_a_fixed_seed_also_warns_of_this_seed(script: Script) -> None:
    with pytest.warns(SettingWarning) as warned:
        swept(script("rng = np.random.default_rng(1)", "self.opinion = rng.random()"))
    assert sorted(str(warning.message).split(";")[0].split(",")[0] for warning in warned) == [
        "2 of 2 replicates of a setting share a seed in a generator from rng",
        "the runs change rng",
    ]


@pytest.mark.filterwarnings("ignore:the runs change env.time")
def test_an_edit_of_an_object_that_runs_have_changed_is_named(script: Script) -> None:
    module = script(*READ["env.w"])
    swept(module)
    swept(module, replicates=3)
    module.env.w = 5
    with pytest.raises(InputError, match=r"^env\.w has changed"):
        swept(module, replicates=3)


def test_a_changed_environment_variable_is_noticed(script: Script, monkeypatch: pytest.MonkeyPatch) -> None:
    module = script("NAME = 'RATE'", "self.opinion = float(os.environ.get(NAME, 1)) // 2")
    swept(module)
    monkeypatch.setenv("NAME", "only the name of a variable in the code")
    swept(module)
    monkeypatch.setenv("RATE", "2")
    with pytest.raises(InputError, match=r"^the variable RATE has changed"):
        swept(module)


def test_replay_and_merge_name_a_changed_value(script: Script) -> None:
    module = script(*READ["args.rate"])
    result = swept(module, part="1/2")
    module.args.rate = 2
    with pytest.warns(VersionWarning, match=r"made with args\.rate \w+, replayed with"):
        result.replay(0)
    swept(module, part="2/2")
    with pytest.raises(InputError, match=r"args\.rate differs"):
        merge("out")


def test_a_folder_without_comparable_checksums_continues_with_a_warning(script: Script) -> None:
    module, path = script(*READ["args.rate"]), Path("out/manifest.json")
    manifest = swept(module, replicates=3).manifest
    for origin in (manifest["identity"], *manifest["sessions"]):
        origin["code"]["bytecode"] = "cpython-39"
    path.write_text(json.dumps(manifest))
    with pytest.warns(SettingWarning, match="cannot compare the code in a script"):
        swept(module, replicates=4)
    assert swept(module, replicates=5).counts == {"ok": 5}


PLAYER = """
class Network:
    def __init__(self, level): self.level, self.names = level, {"a", "b"}
class Player(accord.agents.Policy):
    network: object = None
    weights: str = ""
    def action(self, observation): return self.network.level if self.network else 5
"""


def played(tactic: Any, replicates: int = 1, **more: Any) -> Result:
    return sweep(
        "negotiation", {"tactic": tactic, "deadline": 4, **more}, replicates=replicates, out="out", record=()
    )


def test_trained_objects_are_parameters(script: Script) -> None:
    module = script(PLAYER, "pass")
    first, same, other = (
        [module.Player(network=module.Network(k)) for k in (2, last)] for last in (11, 11, 9)
    )
    assert played(first).runs["tactic"].nunique() == 2
    assert played(same).counts == {"ok": 2}
    with pytest.raises(InputError, match="another sweep"):
        played(other)


@pytest.mark.parametrize("is_factor", [False, True])
def test_a_file_in_a_parameter_counts(script: Script, is_factor: bool) -> None:
    player = script(PLAYER, "pass").Player
    tactic, more = (player(), {"tactic.weights": "w.bin"}) if is_factor else (player(weights="w.bin"), {})
    Path("w.bin").write_text("1")
    more |= {"replicates": 3}
    played(tactic, **more)
    Path("w.bin").write_text("22")
    with pytest.raises(InputError, match=r"the file w\.bin has changed"):
        played(tactic, **more)
