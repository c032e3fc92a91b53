"""Ordinary edits in a notebook: a folder continues after harmless ones, and refuses those that change results."""

import json
import linecache
import sys
from collections.abc import Callable
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import Any

import pytest
from accord.agents import InputError, SettingWarning
from accord.experiments import Result, sweep
from accord.experiments.user_code import repeats
from accord.experiments.user_code.loaded_code import function_checksum

CELL = """
import math, time, mesa, numpy as np
RATES = {"low": 10}
TITLE = "Rents"
log = []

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
        log.append(self.rent)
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


@pytest.fixture
def large(monkeypatch: pytest.MonkeyPatch) -> None:
    """Treat folders as too large to repeat all their runs. The few repeats leave out the size 5."""
    monkeypatch.setattr(repeats, "_MOST", 0)


@pytest.mark.heavy
@pytest.mark.usefixtures("large")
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
        ("log = []", "log = [1, 2]"),
    ]:
        assert swept(notebook(*edit)).counts == {"ok": 8}


@pytest.mark.heavy
@pytest.mark.usefixtures("large")
def test_checksums_notice_edits_that_affect_only_other_runs(notebook: Notebook) -> None:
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
            InputError, match=f"^{name} has changed .* can affect their results.*overwrite=True"
        ):
            swept(notebook(*edit), replicates=2)


def test_a_small_folder_continues_if_all_its_runs_keep_their_results(notebook: Notebook) -> None:
    swept(notebook())
    assert swept(notebook("{5, 50}", "{5, 60}"), replicates=2).counts == {"ok": 16}
    with pytest.raises(InputError, match=r"^surcharge has changed .*in run 8, rent was 13 and is now 14"):
        swept(notebook("return 3", "return 4"), replicates=2)


@pytest.mark.heavy
def test_a_repeat_notices_what_no_checksum_covers(
    notebook: Notebook, monkeypatch: pytest.MonkeyPatch
) -> None:
    module = notebook('RATES["low"]', "np.rent")
    monkeypatch.setattr("numpy.rent", 10, raising=False)
    swept(module)
    monkeypatch.setattr("numpy.rent", 10 + 1e-12)
    swept(module)
    monkeypatch.setattr("numpy.rent", 700)
    with pytest.warns(
        SettingWarning, match=r"was 10 and is now 700.*data file.*set of strings.*clock.*overwrite=True"
    ):
        swept(module)
    assert Result.open("out").runs["rent"].min() == 10
    assert swept(module, overwrite=True).runs["rent"].min() == 700

    manifest = json.loads(Path("out/manifest.json").read_text())
    manifest["sessions"][0]["versions"]["numpy"] = "1.0"
    Path("out/manifest.json").write_text(json.dumps(manifest))
    monkeypatch.setattr("numpy.rent", 10)
    with pytest.warns(SettingWarning, match=r"made with numpy 1\.0 and repeated with") as warned:
        swept(module)
    assert "Town" not in str(warned[0].message)


def test_a_model_that_is_not_reproducible_continues_with_a_warning(notebook: Notebook) -> None:
    module = notebook('RATES["low"]', "np.random.default_rng().random()")
    module.log = SimpleNamespace(append=id)  # it would look like a state that carries over
    swept(module)
    with pytest.warns(SettingWarning, match="Town is not reproducible"):
        assert swept(module, replicates=2).counts == {"ok": 16}


@pytest.mark.parametrize("log", ["log = []", "from collections import deque; log = deque()"])
def test_repeats_leave_no_entries_in_a_log(notebook: Notebook, log: str) -> None:
    module = notebook("log = []", log)
    swept(module)
    swept(module, replicates=2)
    assert sorted(module.log) == [10] * 14 + [13] * 2


def test_long_runs_are_left_out_or_interrupted(
    notebook: Notebook, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    swept(notebook())
    if sys.platform != "win32":
        monkeypatch.setattr(repeats, "_STOP", 0.05)
        with pytest.raises(InputError, match=r"^Town\.rounded has changed"):
            swept(notebook("return amount", "time.sleep(60)"))
    monkeypatch.setattr(repeats, "_SECONDS", 0)
    monkeypatch.setattr(repeats, "_LONGEST", 0)
    swept(notebook())
    assert "checksums of Town, and repeated no runs of out because they take too long" in caplog.text


def test_a_repeat_asks_no_server(
    notebook: Notebook, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    from accord.agents.language import asking

    module = notebook('RATES["low"]', "np.rent()")
    monkeypatch.setattr("numpy.rent", lambda: 10, raising=False)
    swept(module)
    monkeypatch.setattr("numpy.rent", lambda: asking.ask({"model": "paid", "messages": []}))
    swept(module)
    assert "MissingAnswerError" in caplog.text
    assert "a repeated run asks no server" in caplog.text


@pytest.mark.heavy
def test_a_result_keeps_its_data_until_another_sweep_replaces_it(notebook: Notebook) -> None:
    module = notebook("log.append(self.rent)", "self.size > 2 and log.append(self.rent)")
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


def test_runs_that_write_a_file_are_not_repeated(
    notebook: Notebook, caplog: pytest.LogCaptureFixture
) -> None:
    write = "with open('rows.csv', 'a') as rows: rows.write(str(self.size))"
    module = notebook("log.append(self.rent)", f"log.append(self.rent)\n        {write}")
    for _ in range(2):  # the folder keeps the caution
        with pytest.warns(SettingWarning, match="the runs change log; if later runs read log"):
            swept(module)
    assert Path("rows.csv").read_text() == "12345678"
    assert "repeated no runs of out because they write the file rows.csv" in caplog.text


def test_changed_data_are_not_blamed_on_a_log(notebook):
    module = notebook('RATES["low"], ', 'np.loadtxt(".".join(["rate", "txt"])), ')
    Path("rate.txt").write_text("10")
    sweep(module.Town, size=[1, 2], max_steps=1, out="out")
    Path("rate.txt").write_text("20")
    with pytest.warns(SettingWarning, match="a repeated run gives different results"):
        result = sweep(module.Town, size=[1, 2, 3], max_steps=1, out="out")
    assert [caution.kind for caution in result.cautions] == ["differing-repeat"]
    assert "carried" not in result.manifest


def test_a_value_that_runs_change_is_checked_in_all_runs_or_named(
    notebook: Notebook, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    module = notebook("log.append(self.rent)", "RATES['calls'] += 1; self.rent += RATES.get(self.size, 0)")
    module.RATES["calls"] = 0
    swept(module)
    swept(module)
    assert "RATES" not in caplog.text
    module.RATES[5] = 700
    with pytest.warns(SettingWarning, match="in run 4, rent was 13 and is now 713"):
        swept(module)
    monkeypatch.setattr(repeats, "_MOST", 0)
    swept(module)
    assert "cannot see whether you have changed RATES" in caplog.text


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
def test_an_edit_that_crashes_does_not_end_the_main_process(
    notebook: Notebook, monkeypatch: pytest.MonkeyPatch
) -> None:
    swept(notebook())
    assert swept(notebook("{5, 50}", "{5, 60}"), time_limit=30).counts == {"ok": 8}
    module = notebook("return amount", "import os; return os._exit(7) if self.size == 5 else amount")
    with pytest.raises(InputError, match=r"^Town\.rounded has changed"):
        swept(module, workers=2)
    with monkeypatch.context() as patch:
        patch.setattr(repeats, "_MOST", 0)
        with pytest.raises(InputError, match=r"^Town\.rounded has changed"):
            swept(notebook("return amount", "import os; os._exit(7)"))
    assert swept(module, time_limit=30, overwrite=True).counts == {"ok": 7, "crashed": 1}


@pytest.mark.usefixtures("copied_workers")
def test_the_worker_of_a_repeat_asks_no_server(notebook: Notebook, caplog: pytest.LogCaptureFixture) -> None:
    ask = "from accord.agents.language.asking import ask; ask({'model': 'paid', 'messages': []})"
    module = notebook("log.append(self.rent)", f"import os\n        if os.path.isdir('asks'): {ask}")
    swept(module)
    Path("asks").mkdir()
    swept(module, time_limit=30)
    assert "a repeated run asks no server" in caplog.text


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
