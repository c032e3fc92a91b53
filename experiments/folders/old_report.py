"""Old reports: a report no longer describes its folder once the sweep has grown."""

import re
from pathlib import Path

__all__ = ["old_report"]


def old_report(folder: Path, runs: int) -> str:
    """Return a sentence if a folder's report describes only some of its runs; otherwise an empty text."""
    report = folder / "report.md"
    text = report.read_text(encoding="utf-8", errors="replace") if report.is_file() else ""
    found = re.search(r"^## What was run\s+(\d[\d,]*) runs? \(", text, re.MULTILINE)
    if not found or found[1] == f"{runs:,}":
        return ""
    return f"report.md describes only {found[1]} of the {runs:,} runs"
