"""Fit a table to the page of the class `article`, whose text is narrower than that of most journals.

A wide table first wraps its longest texts, then moves its intervals below their means, and then wraps shorter texts
too. Columns and rows that still do not fit continue in a further *part*. All lengths are in points.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from .content import Column, Table, split_cell
from .widths import allow_breaks, measure_numbers, wrap_text

__all__ = ["COLUMN_GAP", "ROW_GAP", "TITLE_WIDTH", "Part", "divide_table"]

COLUMN_GAP = 8
ROW_GAP = 2
TITLE_WIDTH = 300  # for the titles of panels, whose italics can be wider than the estimate

_PAGE_WIDTH = 343  # LaTeX has 345 by 550 points
_WIDE_PAGE_WIDTH = 467  # with the option `twocolumn`, it has 469
_PAGE_HEIGHT = 540
_MAX_KEYS_WIDTH = 260
_LINE_HEIGHT = 11
_FRAME_HEIGHT = 40  # the rules, and the space around the caption and the note
_PANEL_GAP = 6
_DETAIL_SCALE = 0.88  # the width of the font of intervals, relative to that of the table

# widths at which cells may wrap, in the order of preference; headings wrap at half of them
_LIMITS = (2 * _PAGE_WIDTH, *range(340, 30, -10))
_GENEROUS_LIMIT = 120
_DIVIDED_LIMIT = 60  # narrower cells are worthwhile only if they keep a table in one piece


class Part(NamedTuple):
    """The columns and rows of one environment `table`."""

    columns: Sequence[Column]
    widths: Sequence[float]
    is_stacked: bool  # whether intervals stand below their means
    page_width: float
    rows: Sequence[int] = ()

    def count_lines(self, row: int) -> int:
        """Return the number of lines in the tallest cell of a row."""
        counts = [1]
        for column, width in zip(self.columns, self.widths, strict=True):
            if not column.is_numeric:
                counts.append(_count_lines(column.cells[row], width))
            elif self.is_stacked:
                counts.append(len(split_cell(column.cells[row])))
        return max(counts)

    def measure_spanner_room(self) -> float:
        """Return the width that is left for the heading above the values of a grid."""
        keys = [width for column, width in zip(self.columns, self.widths, strict=True) if not column.spanner]
        return self.page_width - sum(keys) - COLUMN_GAP * len(keys)


def divide_table(table: Table, *, wide: bool = False) -> list[Part]:
    """Return the parts of a table. The first has room for the caption and the note."""
    page_width = _WIDE_PAGE_WIDTH if wide else _PAGE_WIDTH
    groups = _divide_columns(table, page_width)
    is_grid = any(column.spanner for column in table.values)
    is_stacked = is_grid or any(
        _measure_width(group, _GENEROUS_LIMIT, is_stacked=False) > page_width for group in groups
    )

    parts: list[Part] = []
    for columns in groups:
        fitting_limits = (
            limit for limit in _LIMITS if _measure_width(columns, limit, is_stacked) <= page_width
        )
        limit = next(fitting_limits, _LIMITS[-1])
        widths = [_measure_column(column, limit, is_stacked) for column in columns]
        part = Part(columns, widths, is_stacked, page_width)
        reserved = 0 if parts else _measure_caption_and_note(table, page_width)
        parts += [part._replace(rows=rows) for rows in _divide_rows(part, table.panels, reserved)]
    return parts


def _divide_columns(table: Table, page_width: float) -> list[list[Column]]:
    """Return the columns of each part, beginning with the keys."""
    keys = list(table.keys)
    values = list(table.values)
    if _measure_width([*keys, *values], _LIMITS[-1], is_stacked=True) <= page_width:
        return [[*keys, *values]]

    keys_width = sum(map(_measure_least_room, keys))
    widest_value = max(map(_measure_least_room, values), default=0)
    if keys_width > min(_MAX_KEYS_WIDTH, page_width - widest_value):
        # the keys are too wide to be repeated, so numbers connect the rows of the parts
        values = [*keys, *values]
        numbers = [str(row + 1) for row in range(len(values[0].cells))]
        keys = [Column("Row", numbers, is_numeric=True)]

    room = page_width + COLUMN_GAP - sum(map(_measure_least_room, keys))
    widths = [_measure_least_room(column) for column in values]
    groups = _pack_columns(widths, room)
    # use the least room that needs no further part, so that the parts are about equally wide
    while room > 0 and len(tighter := _pack_columns(widths, room)) == len(groups):
        groups = tighter
        room -= COLUMN_GAP
    return [[*keys, *(values[position] for position in group)] for group in groups]


def _pack_columns(widths: Sequence[float], room: float) -> list[list[int]]:
    """Return the positions of the columns in each part.

    >>> _pack_columns([30, 60, 20, 120], room=100)
    [[0, 1], [2], [3]]
    """
    groups: list[list[int]] = []
    free = 0.0
    for position, width in enumerate(widths):
        if width > free:
            groups.append([])
            free = room
        groups[-1].append(position)
        free -= width
    return groups


def _measure_width(columns: Sequence[Column], limit: float, is_stacked: bool) -> float:
    widths = [_measure_column(column, limit, is_stacked) for column in columns]
    return sum(widths) + COLUMN_GAP * (len(columns) - 1)


def _measure_least_room(column: Column) -> float:
    return _measure_column(column, _DIVIDED_LIMIT, is_stacked=True) + COLUMN_GAP


def _measure_column(column: Column, limit: float, is_stacked: bool) -> float:
    widths = [0.0]
    for cell in set(column.cells):
        if not column.is_numeric:
            widths.append(wrap_text(allow_breaks(cell), limit).width)
        elif is_stacked:
            value, *details = map(measure_numbers, split_cell(cell))
            widths += [value, _DETAIL_SCALE * max(details, default=0)]
        else:
            widths.append(measure_numbers(cell))
    heading = wrap_text(allow_breaks(column.heading), max(limit / 2, *widths))
    return max(heading.width, *widths)


def _divide_rows(part: Part, panels: Sequence[str], reserved: float) -> Iterator[list[int]]:
    """Yield the rows of each page. A panel is divided only if it fills a page by itself."""
    row_count = max((len(column.cells) for column in part.columns), default=0)
    line_counts = [part.count_lines(row) for row in range(row_count)]
    gap = ROW_GAP if max(line_counts, default=1) > 1 else 0
    heights = [_LINE_HEIGHT * count + gap for count in line_counts]

    room = _PAGE_HEIGHT - _FRAME_HEIGHT - _measure_head(part)
    free = room - reserved
    page: list[int] = []
    for title, members in groupby(range(row_count), key=lambda row: panels[row] if panels else ""):
        rows = list(members)
        title_height = _LINE_HEIGHT * _count_lines(title, TITLE_WIDTH) + _PANEL_GAP if title else 0
        panel_height = sum(heights[row] for row in rows)
        free -= title_height
        for row in rows:
            begins_short_panel = row == rows[0] and title_height + panel_height <= room
            needed = panel_height if begins_short_panel else heights[row]
            if page and needed > free:
                yield page
                page = []
                free = room - title_height
            page.append(row)
            free -= heights[row]
    yield page


def _measure_head(part: Part) -> float:
    headings = [column.heading for column in part.columns]
    line_count = max(map(_count_lines, headings, part.widths), default=1)
    if part.columns and part.columns[-1].spanner:
        line_count += _count_lines(part.columns[-1].spanner, part.measure_spanner_room()) + 1  # and its rule
    return _LINE_HEIGHT * line_count


def _measure_caption_and_note(table: Table, page_width: float) -> float:
    """Return their height. The caption and the bold cautions have wider letters than the table."""
    caption_lines = _count_lines(f"Table 10: {table.caption}", 0.9 * page_width)
    note_lines = _count_lines(" ".join(table.notes), page_width)
    caution_lines = _count_lines(" ".join(table.cautions), 0.9 * page_width)
    return 12 * caption_lines + 9.5 * (note_lines + caution_lines)


def _count_lines(text: str, width: float) -> int:
    return wrap_text(allow_breaks(text), width).line_count
