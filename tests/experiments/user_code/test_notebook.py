"""Edit, reload and run a model in a real IPython kernel."""

import os
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

TOWN = """
import mesa

class Town(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"rent": "rent"})

    def step(self):
        self.rent = 10
        self.datacollector.collect(self)
"""
FIRST_CELL = """
import importlib, warnings, accord, town
warnings.simplefilter("error", accord.agents.SettingWarning)

def rents(out, replicates, **more):
    try:
        result = accord.sweep(town.Town, max_steps=1, replicates=replicates, out=out, progress=False, **more)
        print(result.runs["rent"].tolist())
    except (accord.InputError, Warning) as error:
        print(error)
"""


@pytest.fixture
def cell(tmp_path: Path) -> Iterator[Callable[[str], str]]:
    """Return a function that runs a cell in a kernel, and returns its printed text."""
    pytest.importorskip("ipykernel")
    from jupyter_client.manager import KernelManager

    manager = KernelManager(connection_file=str(tmp_path / "kernel.json"))  # it listens only on localhost
    places = {"PYTHONPATH": os.pathsep.join(sys.path), "IPYTHONDIR": str(tmp_path / "ipython")}
    manager.start_kernel(cwd=tmp_path, env={**os.environ, **places, "PYTHONDONTWRITEBYTECODE": "1"})
    client = manager.client()

    def run(code: str) -> str:
        outputs: list[dict[str, str]] = []
        reply = client.execute_interactive(
            code, timeout=100, output_hook=lambda message: outputs.append(message["content"])
        )
        assert reply["content"]["status"] == "ok", reply["content"]
        return "".join(output["text"] for output in outputs if output.get("name") == "stdout").strip()

    try:
        client.start_channels()
        client.wait_for_ready(timeout=100)
        yield run
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)


@pytest.mark.heavy
def test_a_folder_never_mixes_two_versions_of_a_module(cell: Callable[[str], str], tmp_path: Path) -> None:
    file = tmp_path / "town.py"

    def edit(old: str, new: str) -> None:
        later = file.stat().st_mtime + 2  # %autoreload compares times
        file.write_text(file.read_text().replace(old, new))
        os.utime(file, (later, later))

    file.write_text(TOWN)
    cell(FIRST_CELL)
    assert cell("rents('one', 2); rents('two', 2, workers=2)") == "[10, 10]\n[10, 10]"

    edit("def step(self):", 'def step(self) -> None:\n        """Collect the rent."""')
    assert cell("importlib.reload(town); rents('one', 3)") == "[10, 10, 10]"

    edit("10", "700")
    cell("importlib.reload(town);")
    for call in ("rents('one', 4)", "rents('two', 4, workers=2)"):
        assert cell(call).startswith("Town.step has changed")
    assert cell("rents('two', 2, workers=2, overwrite=True)") == "[700, 700]"
    assert ["700" in copy.read_text() for copy in tmp_path.glob("two/files/*/town.py")] == [True]

    cell("%load_ext autoreload\n%autoreload 2")
    edit("700", "45")
    assert "Town.step has changed" in cell("rents('two', 4, workers=2)")
    assert cell("rents('one', 2, overwrite=True)") == "[45, 45]"
    assert ["45" in copy.read_text() for copy in tmp_path.glob("one/files/*/town.py")] == [True]
