"""Write the stored runs again: python -m tests.stored_runs.storage.

The first line of `runs.txt` has the revision. Each further line is a JSON list with the model, the settings and the
results of one run. It omits the results that equal those in the first line of its model, and lists those that it lacks.
"""

import json
import sys
from math import isclose, isnan
from pathlib import Path
from typing import Any, NamedTuple

from accord.core.former_defaults import REVISION

from .cases import Outcome, Settings, compute_outcome, drop_sentences, generate_runs

FILE = Path(__file__).with_name("runs.txt")
REWRITE = "python -m tests.stored_runs.storage"
_DIGITS = 7
_LACKS = "-"  # the key of the results that only the first run of a model has


class StoredRun(NamedTuple):
    model: str
    settings: Settings
    outcome: Outcome


def read_runs(file: Path = FILE) -> tuple[int, list[StoredRun]]:
    """Return the revision for which a file was made, and its runs."""
    header, *lines = file.read_text(encoding="utf-8").splitlines()
    first_outcomes: dict[str, Outcome] = {}
    runs = []
    for model, settings, own in map(json.loads, lines):
        lacking = own.pop(_LACKS, ())
        outcome = first_outcomes.setdefault(model, own) | own
        runs.append(
            StoredRun(model, settings, {name: outcome[name] for name in outcome if name not in lacking})
        )
    return int(header.removeprefix("revision ")), runs


def write_runs(runs: list[StoredRun], revision: int, file: Path = FILE) -> None:
    """Write runs to a file, with rounded numbers."""
    first_outcomes: dict[str, Outcome] = {}
    lines = [f"revision {revision}"]
    for model, settings, outcome in runs:
        own = {name: _round_value(value) for name, value in drop_sentences(outcome).items()}
        first = first_outcomes.setdefault(model, own)
        if first is not own:
            lacking = [name for name in first if name not in own]
            own = {
                name: value
                for name, value in own.items()
                if name not in first or repr(first[name]) != repr(value)
            }
            own |= {_LACKS: lacking} if lacking else {}
        lines.append(json.dumps([model, settings, own], separators=(",", ":")))
    file.write_text("\n".join(lines) + "\n", encoding="utf-8", newline="\n")


def compare_runs(runs: list[StoredRun]) -> tuple[list[str], list[str]]:
    """Repeat stored runs. Return a line for each changed result, and one for each run or result that has gone."""
    changed = []
    gone = []
    for model, settings, stored in runs:
        outcome = compute_outcome(model, settings)
        if outcome is None:
            gone.append(f"{model} {settings} is refused")
            continue
        for name, before in stored.items():
            if name not in outcome:
                gone.append(f"{model} {settings}: {name} is missing")
            elif not _is_close(before, outcome[name]):
                changed.append(f"{model} {settings}: {name} was {before!r} and is now {outcome[name]!r}")
    return changed, gone


def rewrite_runs(revision: int = REVISION, file: Path = FILE) -> None:
    """Store today's runs. Exit with an error if stored ones have changed, and the revision has not risen."""
    stored_revision, stored = read_runs(file)
    changed, _ = compare_runs(stored)
    if changed and revision <= stored_revision:
        advice = f"{len(changed)} results have changed; if you meant this, raise REVISION in core/former_defaults.py"
        sys.exit("\n".join([*changed[:20], advice]))
    write_runs([StoredRun(*run) for run in generate_runs()], revision, file)


def _round_value(value: Any) -> Any:
    return float(f"{value:.{_DIGITS}g}") if isinstance(value, float) else value


def _is_close(stored: Any, value: Any) -> bool:
    if isinstance(stored, float) and isinstance(value, float):
        are_both_missing = isnan(stored) and isnan(value)
        return are_both_missing or isclose(stored, value, rel_tol=10 ** (1 - _DIGITS), abs_tol=1e-9)
    return bool(stored == value)


if __name__ == "__main__":
    rewrite_runs()
