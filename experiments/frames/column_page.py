"""Write the pages of all columns, docs/columns.md and one for each model, from the declarations of the models.

``python -m accord.experiments.frames.column_page docs`` updates the pages. Run this command when you add or change a
column. Otherwise, a test fails. The meaning of a column can end with a semicolon and a text that starts with "missing"
or "empty". This text says when the column is empty.
"""

import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from ...core.columns import Column
from ...models.catalogue import models
from .columns import listed

__all__ = ["pages"]

Frames = Mapping[str, Mapping[str, Column]]  # the columns of each frame, by name

_INTRODUCTION = """\
# Columns

This page and the [pages of the models](#models) list every column of the frames that a sweep returns. This command
writes them from the code:

```
python -m accord.experiments.frames.column_page docs
```

- `result.runs` has one row for each run. `result.steps` has one row for each run and step. `result.parties` has one row
  for each run and party, at the first and at the last step. A sweep records the parties only with
  `record=["steps", "parties"]`. With `"trajectories"` instead of `"parties"`, it records them at every step. Only
  `Averaging`, `Exchange`, `Legislature`, `Matching`, `Negotiation` and `Vectors` record parties at several steps, and
  `PriceLedger` does so only for trajectories. The other models record them at the last step.
- `result.steps_with(["mean"])` reads only some columns of the steps, which saves time and memory in a large sweep.
- `Servers`, `Registers` and `Disks` also have the frame `result.operations`, with one row for each command sent,
  and `Servers` has `result.leaders`, with one row for each new leader. To record them, use
  `record=["operations", "leaders"]`. `Settlement` has `result.evidence`, with one row for each party that signed two
  statements that contradict each other. To record it, use `record=["evidence"]`.
- Models with deals, such as `Market` and `Negotiation`, have the frame `result.deals`, with one row for each deal. To
  record it, use `record=["deals"]`. `Negotiation` also has `result.offers`, with one row for each offer and answer, and
  its text. To record it, use `record=["offers"]`. `Market` has its bids and asks in the same frame, and
  `result.accusations` with `record=["accusations"]`.
- `runs` also has the headline results that combine several columns, such as `deal_share`, and a column `NAME_held` for
  each property. [Analyse a sweep with pandas](pandas.md) explains them.
- In `Market`, `Negotiation` and a `Society`, `runs` ends with `honest_change`, `traitor_change`, and the same changes
  for each role or class. A negotiation has these only if its nodes have `roles`. A society then adds `honest_NAME`
  to `runs` and `steps`, which is the mean of the agent reporter `NAME` without the traitors.
- The factors of a sweep are columns of `runs`, next to `replicate`. `accord show MODEL` explains them.
- Numbers without a unit, and texts, have the unit 1. Opinions have the unit of the initial opinions. Money and value
  have the unit of the model's prices and preferences. A round is the time that a message takes by default.
- Some columns list parties, such as `witnesses` and `traitor_nodes`. Spaces separate the names. A name that contains a
  space has quotes, so that Python's `shlex.split` returns the names.
- If the runs read files of yours, such as a network, `runs` also has the column `results_folder`. It names the folder
  of the results, which has copies of these files. accord needs it to repeat a run after a file has changed.
  The column also exists if a cell alone does not show its level, as for the text "None", a tuple, `ring(n=20)` in
  a market, a graph from Python whose nodes have attributes, or an array with a diagonal.
- If some runs have a language model or a person, `runs` also has the columns `requests` (different requests whose
  answers the run used, new or recorded), `tokens` (of these requests and their answers, as the server counted them),
  `invalid_answers` and `results_folder`. Runs that are `invalid`, `refused` or `filtered` also have these numbers.
- If a meaning says that lower or higher "is worse", figures and tables can show the worst of the standard attacks.
- A missing number is NaN or `<NA>`. The column "Empty" says when a value is missing. In addition, a failed run has no
  results: only its factors and the columns `run`, `model`, `replicate`, `seed`, `status`, `seconds`, `error` and
  `traceback` have values.
"""


def pages() -> dict[str, str]:
    """Return the pages as Markdown, by file name: first the columns that all models share, then those of each model."""
    frames_by_model = {name: listed(model) for name, model in models.items()}
    shared_frames = _find_shared_columns(list(frames_by_model.values()))
    links = [f"- [{_format_title(name)}](columns/{name}.md)" for name in frames_by_model]
    shared_tables = _format_tables(shared_frames)
    lines_by_file = {
        "columns.md": [_INTRODUCTION, "## Models\n", *links, "", "## Every model\n", *shared_tables]
    }

    for name, frames in frames_by_model.items():
        heading = f"# Columns of the model {_format_title(name)}\n"
        link = "[Columns](../columns.md) has those of every model.\n"
        tables = _format_tables(_remove_shared_columns(frames, shared_frames))
        lines_by_file[f"columns/{name}.md"] = [heading, link, *tables]
    return {file: "\n".join(lines).rstrip() + "\n" for file, lines in lines_by_file.items()}


def _find_shared_columns(frames_of_models: Sequence[Frames]) -> Frames:
    """Return the columns that all models declare in the same way."""
    shared_frames = {}
    for frame, columns in frames_of_models[0].items():
        shared_frames[frame] = {
            name: column
            for name, column in columns.items()
            if all(frames[frame].get(name) == column for frames in frames_of_models)
        }
    return shared_frames


def _remove_shared_columns(frames: Frames, shared_frames: Frames) -> Frames:
    """Return the frames of a model without the columns that all models share."""
    remaining_frames = {}
    for frame, columns in frames.items():
        shared_columns = shared_frames.get(frame, {})
        remaining_frames[frame] = {
            name: column for name, column in columns.items() if name not in shared_columns
        }
    return remaining_frames


def _format_title(model_name: str) -> str:
    return model_name.capitalize().replace("-", " ")


def _format_tables(frames: Frames) -> Iterator[str]:
    """Yield the lines of a table for each frame that has columns."""
    for frame, columns in frames.items():
        if columns:
            yield f"| `{frame}` | Unit | Meaning | Empty |\n|---|---|---|---|"
            yield from (_format_row(name, column) for name, column in columns.items())
            yield ""


def _format_row(name: str, column: Column) -> str:
    """Return the row of a column. If its meaning ends like "; missing if ...", this clause goes to the cell "Empty"."""
    first_clauses, _, last_clause = column.meaning.rpartition("; ")
    match = re.fullmatch(r"(?:missing|empty) (.*)", last_clause)
    meaning = first_clauses if match else column.meaning
    when_empty = match[1] if match else ""
    if column.worse in ("lower", "higher"):
        meaning += f"; {column.worse} is worse"
    row = f"| `{name}` | {column.unit} | {meaning} | {when_empty} |"
    return row.replace("  |", " |")  # an empty cell has one blank instead of two


if __name__ == "__main__":
    text_by_file = pages()
    if len(sys.argv) == 1:
        sys.stdout.write(text_by_file["columns.md"])
    for folder in sys.argv[1:]:
        (Path(folder) / "columns").mkdir(exist_ok=True)
        for file, text in text_by_file.items():
            (Path(folder) / file).write_text(text, encoding="utf-8", newline="\n")
