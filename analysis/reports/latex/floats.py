"""Write a table as one or more environments `table`. Only the first has the caption, the label and the note."""

import re
import textwrap
import zlib
from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest

from ....core.errors import escape_control_characters
from ...styles.latex_text import escape_latex, typeset_numbers, typeset_prose
from .content import Column, Table, write_in_line
from .layout import ROW_GAP, TITLE_WIDTH, Part, divide_table
from .proper_names import name_classes
from .widths import EM, allow_breaks, measure_text

__all__ = ["make_label", "typeset_floats"]

_JUSTIFICATIONS = {"l": r"\raggedright", "c": r"\centering", "r": r"\raggedleft"}
_MAX_WAITING_FLOATS = 16  # LaTeX stops if too many floats wait for a page
_MAX_WORD_LENGTH = 30  # in the caption and the note
_COMMENT_WIDTH = 118
_LABEL_OF_KIND = r"\ifdefined\accordKIND\else\gdef\accordKIND{}\label{tab:KIND}\fi"


def make_label(subjects: Sequence[str], factors: Sequence[str], settings: object) -> str:
    """Return a label that says what a table shows. It ends with a checksum of these and its other `settings`.

    >>> make_label(["true_share"], ["network.n", "traitors"], settings="price-ledger")
    'tab:true-share-by-network-n-traitors-d99c'
    """
    checksum = zlib.crc32(repr((subjects, factors, settings)).encode()) % 16**4
    words = " ".join([*subjects[:1], "by" if factors else "", *factors[:3], f"{checksum:04x}"])
    return f"tab:{'-'.join(re.findall('[A-Za-z0-9]+', words))}"


def typeset_floats(table: Table, label: str, *, wide: bool = False, kind: str = "") -> str:
    """Return a table in LaTeX. A `wide` one spans both columns of a page.

    The first table of a `kind` in a document also gets the label of this kind, such as "tab:means".
    """
    environment = "table*" if wide else "table"
    first, *others = divide_table(table, wide=wide)
    style = rf"\centering\small\frenchspacing\setlength{{\tabcolsep}}{{{first.style.gap / 2:g}pt}}"
    lines = [
        *_typeset_comments(table.comments),
        rf"\begin{{{environment}}}",
        style,
        rf"\caption{{{_typeset_prose(table.caption)}}}",
        rf"\label{{{label}}}\smallskip",
        *([_LABEL_OF_KIND.replace("KIND", kind)] if kind else []),
        *_typeset_tabular(first),
        *_typeset_note(table),
        rf"\end{{{environment}}}",
    ]
    for count, part in enumerate(others, start=1):
        lines += [
            r"\clearpage" if count % _MAX_WAITING_FLOATS == 0 else "",
            rf"\begin{{{environment}}}",
            style,
            r"{\normalsize\tablename\ \thetable\ (continued)\par}\smallskip",
            *_typeset_tabular(part),
            rf"\end{{{environment}}}",
        ]
    return "\n".join(lines)


def _typeset_comments(comments: Iterable[str]) -> Iterator[str]:
    for comment in dict.fromkeys(filter(None, comments)):
        text = " ".join(name_classes(comment).replace("`", "").split())
        for line in textwrap.wrap(escape_control_characters(text), _COMMENT_WIDTH, break_on_hyphens=False):
            yield f"% {line}"


def _typeset_prose(text: str) -> str:
    return typeset_prose(allow_breaks(name_classes(text), _MAX_WORD_LENGTH))


def _typeset_note(table: Table) -> list[str]:
    sentences = [_typeset_prose(note) for note in table.notes if note]
    sentences += [rf"\textbf{{{_typeset_prose(caution)}}}" for caution in table.write_cautions()]
    if not sentences:
        return []
    return [r"\par\smallskip\footnotesize\raggedright\emph{Note.}", *sentences]


def _typeset_tabular(part: Part) -> list[str]:
    alignments = [_choose_alignment(column, part.style.is_stacked) for column in part.columns]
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
        *_typeset_body(part),
        r"\bottomrule",
        r"\end{tabular}",
    ]


def _choose_alignment(column: Column, is_stacked: bool) -> str:
    if not column.is_numeric:
        return "l"
    if column.spanner:
        return "c"
    has_details = any(cell.interval or cell.counts for cell in column.cells)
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


def _typeset_body(part: Part) -> Iterator[str]:
    panels = part.content.panels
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
    for position, cell in enumerate(part.list_cells(row)):
        width = part.widths[position]
        if not part.columns[position].is_numeric:
            text = cell.value
            latex = _typeset_text(text, width)
            overhangs = _needs_wrapping(text, width) and part.can_overhang(position, row)
            cells.append([rf"\smash{{{latex}}}" if overhangs else latex])
            has_wrapped_text |= _needs_wrapping(text, width) and not overhangs
        elif part.style.is_stacked:
            value, *details = map(typeset_numbers, part.style.stack_cell(cell))
            cells.append([value, *(rf"{{\scriptsize {detail}}}" for detail in details)])
        else:
            cells.append([typeset_numbers(write_in_line(cell))])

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
