"""Turn a page of the manual into a Jupyter notebook, without the outputs and figures that its cells compute."""

import json
import re
from pathlib import Path
from typing import Any

# a block of Python, with the output and the figure that may follow it
_EXAMPLE = re.compile(
    r"^```python\n(.*?)^```\n(?:\n```text\n.*?^```\n)?(?:\n!\[[^\n]*\n)?", re.MULTILINE | re.DOTALL
)
_METADATA = {
    "kernelspec": {"display_name": "Python 3", "language": "python", "name": "python3"},
    "language_info": {"name": "python"},
}


def build_notebook(page: Path) -> str:
    """Return the JSON text of a notebook with a code cell for each block of Python on the page."""
    passages = _EXAMPLE.split(page.read_text(encoding="utf-8"))  # prose and code alternate

    cells = []
    for position, passage in enumerate(passages):
        lines = passage.strip().splitlines(keepends=True)
        if not lines:
            continue
        cell: dict[str, Any] = {
            "cell_type": "markdown",
            "id": f"c{position}",
            "metadata": {},
            "source": lines,
        }
        if position % 2 == 1:
            cell |= {"cell_type": "code", "execution_count": None, "outputs": []}
        cells.append(cell)

    notebook = {"cells": cells, "metadata": _METADATA, "nbformat": 4, "nbformat_minor": 5}
    return json.dumps(notebook, indent=1, sort_keys=True, ensure_ascii=False) + "\n"
