"""Write a table as one or more environments `table`. Only the first has the caption, the label and the note."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest

from .characters import escape_latex, typeset_numbers
from .content import Column, Table, split_cell
from .layout import COLUMN_GAP, ROW_GAP, TITLE_WIDTH, Part, divide_table
from .proper_names import name_classes
from .widths import EM, allow_breaks, measure_text

__all__ = ["typeset_floats"]

_STYLE = rf"\centering\small\frenchspacing\setlength{{\tabcolsep}}{{{COLUMN_GAP // 2}pt}}"
_JUSTIFICATIONS = {"l": r"\raggedright", "c": r"\centering", "r": r"\raggedleft"}
_MAX_WAITING_FLOATS = 16  # LaTeX stops if too many floats wait for a page
_MAX_WORD_LENGTH = 45  # in the caption and the note


def typeset_floats(table: Table, label: str, *, wide: bool = False) -> str:
    """Return a table in LaTeX. A `wide` one spans both columns of a page."""
    environment = "table*" if wide else "table"
    first, *others = divide_table(table, wide=wide)
    lines = [
        rf"\begin{{{environment}}}",
        _STYLE,
        rf"\caption{{{_typeset_prose(table.caption)}}}",
        rf"\label{{{label}}}\smallskip",
        *_typeset_tabular(first, table.panels),
        *_typeset_note(table),
        rf"\end{{{environment}}}",
    ]
    for count, part in enumerate(others, start=1):
        lines += [
            r"\clearpage" if count % _MAX_WAITING_FLOATS == 0 else "",
            rf"\begin{{{environment}}}",
            _STYLE,
            r"{\normalsize\tablename\ \thetable\ (continued)\par}\smallskip",
            *_typeset_tabular(part, table.panels),
            rf"\end{{{environment}}}",
        ]
    return "\n".join(lines)


def _typeset_prose(text: str) -> str:
    return escape_latex(allow_breaks(name_classes(text), _MAX_WORD_LENGTH))


def _typeset_note(table: Table) -> list[str]:
    sentences = [_typeset_prose(note) for note in table.notes if note]
    sentences += [rf"\textbf{{{_typeset_prose(caution)}}}" for caution in table.cautions]
    if not sentences:
        return []
    return [r"\par\smallskip\footnotesize\raggedright\emph{Note.}", *sentences]


def _typeset_tabular(part: Part, panels: Sequence[str]) -> list[str]:
    alignments = [_choose_alignment(column, part.is_stacked) for column in part.columns]
    headings = [
        _typeset_text(column.heading, width, alignment, anchor="b")
        for column, width, alignment in zip(part.columns, part.widths, alignments, strict=True)
    ]
    return [
        rf"\begin{{tabular}}{{@{{}}{''.join(alignments) or 'l'}@{{}}}}",
        r"\toprule",
        *_typeset_spanner(part),
        _join_cells(headings),
        r"\midrule",
        *_typeset_body(part, panels),
        r"\bottomrule",
        r"\end{tabular}",
    ]


def _choose_alignment(column: Column, is_stacked: bool) -> str:
    if not column.is_numeric:
        return "l"
    if column.spanner:
        return "c"
    has_details = any(len(split_cell(cell)) > 1 for cell in column.cells)
    return "c" if is_stacked and has_details else "r"


def _typeset_spanner(part: Part) -> list[str]:
    spanned = [column for column in part.columns if column.spanner]
    if not spanned:
        return []
    key_count = len(part.columns) - len(spanned)
    text = _typeset_text(spanned[0].spanner, part.measure_spanner_room(), "c", anchor="b")
    alignment = "c@{}" if key_count else "@{}c@{}"
    cell = rf"\multicolumn{{{len(spanned)}}}{{{alignment}}}{{{text}}}"
    return [_join_cells([""] * key_count + [cell]), rf"\cmidrule{{{key_count + 1}-{len(part.columns)}}}"]


def _typeset_body(part: Part, panels: Sequence[str]) -> Iterator[str]:
    has_tall_rows = any(part.count_lines(row) > 1 for row in part.rows)
    for row in part.rows:
        is_first = row == part.rows[0]
        if panels and (is_first or panels[row] != panels[row - 1]):
            if not is_first:
                yield r"\midrule"
            title = _typeset_text(panels[row], TITLE_WIDTH)
            yield rf"\multicolumn{{{len(part.columns)}}}{{@{{}}l@{{}}}}{{\emph{{{title}}}}} \\"
        elif has_tall_rows and not is_first:
            yield rf"\addlinespace[{ROW_GAP}pt]"
        yield from _typeset_row(part, row)


def _typeset_row(part: Part, row: int) -> list[str]:
    cells = []  # the lines of each cell
    has_wrapped_text = False
    for column, width in zip(part.columns, part.widths, strict=True):
        text = column.cells[row]
        if not column.is_numeric:
            cells.append([_typeset_text(text, width)])
            has_wrapped_text |= _needs_wrapping(text, width)
        elif part.is_stacked:
            value, *details = map(typeset_numbers, split_cell(text))
            cells.append([value, *(rf"{{\scriptsize {detail}}}" for detail in details)])
        else:
            cells.append([typeset_numbers(text)])

    if has_wrapped_text:  # a row of intervals would begin below the whole text, far from its means
        return [_join_cells(map(_stack_lines, cells))]
    return [_join_cells(line) for line in zip_longest(*cells, fillvalue="")]


def _stack_lines(lines: Sequence[str]) -> str:
    if len(lines) == 1:
        return lines[0]
    return r"\begin{tabular}[t]{@{}c@{}}" + r"\\".join(lines) + r"\end{tabular}"


def _needs_wrapping(text: str, width: float) -> bool:
    return measure_text(allow_breaks(text)) > width


def _typeset_text(text: str, width: float, alignment: str = "l", anchor: str = "t") -> str:
    """Return a text, which wraps if it exceeds the `width`. Its top ("t") or bottom ("b") is level with the row."""
    if not _needs_wrapping(text, width):
        return escape_latex(text)
    escaped = escape_latex(allow_breaks(text)).replace(" = ", "~=~")
    content = rf"{_JUSTIFICATIONS[alignment]}\strut {escaped}\strut"
    return rf"\parbox[{anchor}]{{{width / EM:.2f}em}}{{{content}}}"


def _join_cells(cells: Iterable[str]) -> str:
    return rf"{' & '.join(cells)} \\"
