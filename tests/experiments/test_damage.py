"""Damage: every difference that a damaged file makes to the results is repaired or named.

Each test damages one file of a folder, and then uses the folder in a random order. To try more damages than usual, set
the environment variable ACCORD_DAMAGES to their number. With the option -s, pytest then also counts them by kind.
"""

import os
import re
import shutil
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple
from zipfile import ZipFile

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.analysis.reports.report import write_report
from accord.core.errors import InputError
from accord.experiments import Result, Study, bundle, compare, merge, resume, sweep, verify
from accord.experiments.recording import store

from ..systems import abandon_store

DAMAGES = int(os.environ.get("ACCORD_DAMAGES", "25"))
FRAMES = ("runs", "steps", "parties")
NAMED = re.compile(
    r"is damaged|is missing|has lost|was lost|cannot be read|not as accord wrote it|cannot check the values"
    r"|belongs to another sweep|some runs twice|is being rewritten|has changed or is missing"
)
"""The words with which accord names a damage."""


class Case(NamedTuple):
    """A folder of results, the sweep that made it, and the frames of the whole sweep by the number of replicates."""

    folder: Path
    model: Any
    factors: dict[str, Any]
    whole: dict[int, dict[str, pd.DataFrame]]


def frames(result: Result) -> dict[str, pd.DataFrame]:
    """Return all frames without wall-clock times and without columns that depend on the folder."""
    return {
        name: getattr(result, name).drop(columns=["seconds", "results_folder"], errors="ignore")
        for name in FRAMES
    }


@pytest.fixture(scope="module")
def tried() -> Iterator[Counter[str]]:
    """Return the counter of damages by kind. Show it at the end if the user has asked for many damages."""
    found: Counter[str] = Counter()
    yield found
    if "ACCORD_DAMAGES" in os.environ:
        lines = [f"{found.total()} damages", *(f"{each:5}  {kind}" for kind, each in sorted(found.items()))]
        sys.stdout.write("\n" + "\n".join(lines))


@pytest.fixture(scope="module")
def cases(tmp_path_factory: pytest.TempPathFactory, walks_file: Path) -> dict[str, Case]:
    """Return folders of all kinds: finished, killed, merged, interrupted and from an earlier version."""
    place = tmp_path_factory.mktemp("cases")
    shutil.copy(walks_file, place / "mine.py")
    (place / "ring.csv").write_text("a,b\nb,c\nc,d\nd,a\n")
    inputs = {"network": [str(place / "ring.csv"), nx.cycle_graph(5)], "traitors": [0, 1], "max_steps": 3}
    walk = f"{place / 'mine.py'}:Walk", {"drift": [1, 0], "length": [2, 3]}
    patch = pytest.MonkeyPatch()
    patch.setattr(store, "_SHARD_RUNS", 3)
    made = {}
    for name, (model, factors) in {"inputs": ("averaging", inputs), "finished": walk}.items():
        sweep(model, factors, replicates=2, record=("steps", "parties"), out=place / name)
        whole = {
            each: frames(sweep(model, factors, replicates=each, record=("steps", "parties")))
            for each in (2, 3)
        }
        made[name] = Case(place / name, model, factors, whole)
    _, model, factors, whole = made["finished"]
    how = {"replicates": 2, "record": ("steps", "parties")}

    with patch.context() as killed:  # two shards, and two runs in the journal
        killed.setattr(store.Store, "close", abandon_store)
        sweep(model, factors, **how, out=place / "killed")

    for part in ("1/2", "2/2"):
        sweep(model, factors, **how, out=place / "parts", part=part)
    shutil.copytree(place / "parts", place / "merged")
    merge(place / "merged")

    earlier = place / "earlier"
    shutil.copytree(place / "finished", earlier)
    for name in ("checksums.txt", ".manifest.json"):
        (earlier / name).unlink()

    for moved in range(4):  # of the five new files of a larger sweep
        folder = place / f"interrupted-{moved}"
        shutil.copytree(place / "finished", folder)
        with patch.context() as killed:
            killed.setattr(Path, "replace", killed_after(moved))
            with pytest.raises(KeyboardInterrupt):
                sweep(model, factors, **{**how, "replicates": 3}, out=folder)
        shutil.copytree(folder / ".ready", folder / ".draft")
    patch.undo()
    names = ("killed", "parts", "merged", "earlier", *(f"interrupted-{moved}" for moved in range(4)))
    return made | {name: Case(place / name, model, factors, whole) for name in names}


def killed_after(moved: int) -> Callable[[Path, Path], Path]:
    """Return a replacement of `Path.replace` that kills the process after some of the new files were moved."""
    replace, calls = Path.replace, count()

    def killed(self: Path, target: Path) -> Path:
        if self.parent.name == ".ready" and next(calls) >= moved:
            raise KeyboardInterrupt
        return replace(self, target)

    return killed


def extended(case: Case, folder: Path) -> Result:
    """Add a replicate to the sweep in a folder. Before that, repair and merge its parts, if this is necessary."""
    if not (folder / "manifest.json").exists() and (folder / "part-1-of-2").exists():
        for part in ("part-1-of-2", "part-2-of-2"):
            resume(folder / part)
        merge(folder)
    return sweep(case.model, case.factors, replicates=3, record=("steps", "parties"), out=folder)


def published(folder: Path) -> None:
    """Write an archive, and compare its results with those of the folder."""
    archive = bundle(folder, folder.with_suffix(".zip"))
    with ZipFile(archive) as file:
        file.extractall(folder.with_suffix(".unpacked"))
    there, here = (
        frames(Result.open(each)) for each in (folder.with_suffix(".unpacked") / folder.name, folder)
    )
    assert all(there[name]["run"].equals(here[name]["run"]) for name in FRAMES)


USES: dict[str, Callable[[Case, Path], object]] = {
    "merge": lambda case, folder: merge(folder),
    "resume": lambda case, folder: resume(folder),
    "extend": extended,
    "compare": lambda case, folder: compare(folder, case.folder.with_name("finished")),
    "bundle": lambda case, folder: published(folder),
    "plot": lambda case, folder: write_report(
        Result.open(folder),
        Study(name="a", question="", model="averaging", factors={}, measures=("contraction",)),
        folder,
    ),
    "verify": lambda case, folder: verify(folder),
}


def harmed(path: Path, harm: str, place: float) -> None:
    """Damage a file at a relative place."""
    content = bytearray(path.read_bytes())
    if harm == "missing" or not content:
        path.unlink()
        return
    bit = int(place * 8 * len(content))
    if harm == "shortened":
        del content[bit // 8 :]
    else:
        content[bit // 8] ^= 1 << bit % 8
    path.write_bytes(content)


@pytest.mark.heavy_except("23")
@pytest.mark.parametrize("number", range(DAMAGES))
def test_every_difference_is_repaired_or_named(
    cases: dict[str, Case], tried: Counter[str], caplog: pytest.LogCaptureFixture, number: int
) -> None:
    rng = np.random.default_rng(number)
    name = str(rng.choice(list(cases)))
    case = cases[name]
    folder = case.folder.with_name(f"try-{number}")
    shutil.copytree(case.folder, folder)
    kinds: dict[str, list[Path]] = {}
    for each in sorted(folder.rglob("*")):
        if each.is_file() and each.name not in (".lock", ".writer"):
            kinds.setdefault(
                re.sub(r"-\d+|[0-9a-f]{16,}", "", each.relative_to(folder).as_posix()), []
            ).append(each)
    kind = str(rng.choice(list(kinds)))
    path = kinds[kind][rng.integers(len(kinds[kind]))]
    harm = str(rng.choice(["missing", "shortened", "flipped bit"]))
    harmed(path, harm, rng.random())
    tried[f"{kind}, {harm}"] += 1
    uses = [str(each) for each in rng.choice(list(USES), size=rng.integers(3), replace=False)]
    uses = ["merge", *uses] if name == "parts" else uses
    told = f"{path} is {harm}; then {', '.join(uses)}"
    errors: list[str] = []

    def tried_to(use: Callable[[], Any]) -> Any:
        try:
            return use()
        except InputError as error:
            errors.append(str(error))
            return None

    def is_equal() -> bool:
        """Return whether the folder has the same results as before."""
        result = tried_to(lambda: Result.open(folder))
        found = result and tried_to(lambda: frames(result))
        whole = result and case.whole.get(result.replicates)
        return bool(found and whole) and all(found[each].equals(whole[each]) for each in FRAMES)

    def is_named() -> bool:
        if (kind, harm) == ("journal", "shortened"):  # a kill also leaves an incomplete entry
            return Result.open(folder).counts["missing"] > 0
        if name == "earlier":  # its shards have no checksums, and `verify` says so
            tried_to(lambda: verify(folder))
        return any(map(NAMED.search, [*caplog.messages, *errors]))

    for use in uses:
        tried_to(lambda use=use: USES[use](case, folder))
        assert is_equal() or is_named(), told
    mended = tried_to(lambda: extended(case, folder))
    assert is_equal() or ((name == "earlier" or not mended) and is_named()), told
    shutil.rmtree(folder)
