"""The pages of columns are up to date, and list every column of every model."""

import re
from pathlib import Path

import accord
import pytest
from accord.experiments.frames.column_page import pages
from accord.experiments.frames.columns import schema
from accord.models.catalogue import models

DOCS = Path(accord.__file__).resolve().parent / "docs"


def test_the_pages_are_up_to_date() -> None:
    files = [DOCS / "columns.md", *(DOCS / "columns").iterdir()]
    written = {file.relative_to(DOCS).as_posix(): file.read_text() for file in files}
    assert written == pages(), "run python -m accord.experiments.frames.column_page docs"


@pytest.mark.parametrize("name", models)
def test_every_column_is_on_a_page_with_its_unit(name: str) -> None:
    text = pages()["columns.md"] + pages()[f"columns/{name}.md"]
    rows = set(re.findall(r"^\| `(\w+)` \| ([^|]+) \| [^|]+ \|", text, re.MULTILINE))
    for columns in schema(models[name]).values():
        steps = {f"{each.name}_step" for each in models[name].properties}
        assert {(column, each.unit) for column, each in columns.items() if column not in steps} <= rows


def test_the_reason_for_an_empty_value_has_its_own_cell() -> None:
    row = "| `value` | opinion | mean of the final honest opinions | if they do not agree |"
    assert row in pages()["columns/averaging.md"]
