"""Texts from users' files have no effects in reports and spreadsheets."""

import csv
import re
from io import StringIO

import pandas as pd
import pytest
from accord.analysis.reports.escaping import (
    escape_formulas,
    escape_markdown,
    format_code,
    format_code_block,
    format_csv,
)


@pytest.mark.parametrize(
    ("text", "markdown"),
    [
        ("time-dependent(beta=0.2, a_b=[0.1, 1])", "time-dependent(beta=0.2, a_b=[0.1, 1])"),
        ("n < 3 & p > 2, C:\\data", "n < 3 & p > 2, C:\\data"),
        ("<script>", "&lt;script>"),
        ("&lt;b>", "&amp;lt;b>"),
        ("![x](file:a) [y][z]", r"![x]\(file:a) [y]\[z]"),
        ("**b** _c_ ~~d~~ $e$", r"\*\*b\*\* \_c\_ \~\~d\~\~ \$e\$"),
        ("`<a>` and ``b`<c>`` but ` <d>", r"`<a>` and ``b`<c>`` but \` &lt;d>"),
        ("\\`<a>`", r"\\\`&lt;a>\`"),  # the backslash would make the first backquote a text
        ("a\n# b\r\n- c", "a # b - c"),
    ],
)
def test_markdown(text: str, markdown: str) -> None:
    assert escape_markdown(text) == markdown


def test_code() -> None:
    assert format_code("a`<b>") == "``a`<b>``"
    assert format_code("`a\n``") == "``` `a `` ```"
    assert format_code_block("a\n```\nb") == "````\na\n```\nb\n````"


def test_spreadsheets() -> None:
    texts = ["=1+1", "+a", "@b", "-c", "-1.5", "a=b", "", None]
    table = pd.DataFrame({"text": texts, "number": range(-4, 4)})
    saved = escape_formulas(table)
    assert saved["text"].tolist()[:7] == ["'=1+1", "'+a", "'@b", "'-c", "-1.5", "a=b", ""]
    assert saved["number"].equals(table["number"])
    assert table["text"][0] == "=1+1"  # the table itself does not change
    assert not re.search(r"^[=+@]", saved.to_csv(index=False), re.MULTILINE)
    assert len(pd.read_csv(StringIO(saved.to_csv(index=False)))) == len(table)


def test_a_csv_file_has_no_formula_in_its_header_and_no_hidden_row() -> None:
    table = pd.DataFrame([["a\r=1+1", 1, 2, 3]], columns=["=1+1", "step", "step", "step (2)"])
    rows = list(csv.reader(StringIO(format_csv(table), newline="")))
    assert rows == [["'=1+1", "step", "step (3)", "step (2)"], ["a\r=1+1", "1", "2", "3"]]
