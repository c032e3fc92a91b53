"""Tables of reports: values with their intervals, in Markdown and in LaTeX."""

import pandas as pd
from accord.analysis.reports.table_captions import TableCaption
from accord.analysis.reports.tables import format_markdown_table, typeset_table
from accord.analysis.styles.latex_text import escape_latex


def test_tables_have_intervals_in_brackets_and_end_somewhere() -> None:
    table = pd.DataFrame({"a|b": ["x|y"], "mean": [0.123456], "mean_low": [0.1], "mean_high": [float("nan")]})
    assert format_markdown_table(table)[2] == r"| x\|y | 0.1235 |"
    assert len(format_markdown_table(pd.DataFrame({"n": range(1000)}))) == 42


def test_columns_without_values_are_left_out() -> None:
    table = pd.DataFrame({"n": [1, 2], "theory": [float("nan")] * 2, "note": ["", None]})
    assert format_markdown_table(table) == ["| n |", "|---:|", "| 1 |", "| 2 |"]
    assert "Brackets" not in typeset_table(table, "Numbers.", "numbers")


def test_latex_has_the_rows_of_the_report_and_says_so() -> None:
    lines = typeset_table(pd.DataFrame({"n": range(1000)}), "Numbers.", "numbers").splitlines()
    assert lines[2] == r"\caption{Numbers.}"
    assert lines[-2] == "These are the first 40 of 1,000 rows, with 40 of the 1,000 levels of n."
    assert lines[lines.index(r"\midrule") + 1] == r"0 \\"
    assert lines.index(r"\bottomrule") - lines.index(r"\midrule") == 41


def test_latex_escapes_special_characters() -> None:
    assert escape_latex("`a_b` & 5 % of {x} \\ $ # ~ ^") == (
        r"\texttt{a\_b} \& 5 \% of \{x\} \textbackslash{} \$ \# \textasciitilde{} \textasciicircum{}"
    )
    table = pd.DataFrame({"levels": ["[0, 1]"], "mean": [-1.5e-7]})
    assert r"{[}0, 1] & $-$1.5$\cdot 10^{-7}$ \\" in typeset_table(table, "", "x")


def test_texts_have_no_effects() -> None:
    table = pd.DataFrame({"party": ["<img src=x onerror=run()>", "[a](b) **c**\n| d", "--\\input{a}"]})
    assert format_markdown_table(table)[2:] == [
        "| &lt;img src=x onerror=run()> |",
        r"| [a]\(b) \*\*c\*\* \| d |",
        r"| --\input{a} |",
    ]
    assert r"[a](b) **c** \textbar{} d \\".replace("[", "{[}") in typeset_table(table, "", "x")
    assert r"-{}-\textbackslash{}input\{a\} \\" in typeset_table(table, "", "x")


def test_long_texts_are_wrapped() -> None:
    assert r"\parbox" in typeset_table(pd.DataFrame({"levels": ["x" * 80]}), "", "x")
    assert r"\parbox" not in typeset_table(pd.DataFrame({"levels": ["x" * 60]}), "", "x")


def test_the_title_of_a_caption_stays_whole():
    caption = TableCaption("Runs with `name == 'St. Paul'`. Or none.").explain("The CSV file of the survey.")
    latex = typeset_table(pd.DataFrame({"n": [1]}), caption, "x")
    assert "Or none.}\n" in latex
    assert "The CSV file of the survey." in latex
