"""Fit a table to the page of the class `article`, whose text is narrower than that of most journals.

A wide table first wraps its longest texts, then moves its intervals below their means, and then wraps shorter texts
too. After that, its columns move closer, and each interval takes two lines. Columns and rows that still do not fit
continue in a further *part*. All lengths are in points.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from ...statistics.cells import Cell
from .content import Column, Table, list_lines, write_in_line
from .widths import allow_breaks, measure_numbers, wrap_text

__all__ = ["MAX_ROWS", "ROW_GAP", "TITLE_WIDTH", "Part", "divide_table", "fits_one_float"]

ROW_GAP = 2
TITLE_WIDTH = 300  # for the titles of panels, whose italics can be wider than the estimate

_PAGE_WIDTH = 343  # LaTeX has 345 by 550 points
_WIDE_PAGE_WIDTH = 467  # with the option `twocolumn`, it has 469
_PAGE_HEIGHT = 540
_MAX_KEYS_WIDTH = 260
_LINE_HEIGHT = 11
MAX_ROWS = _PAGE_HEIGHT // _LINE_HEIGHT  # a float never has room for more rows, nor for as many columns
_FRAME_HEIGHT = 40  # the rules, and the space around the caption and the note
_PANEL_GAP = 6
_NARROW_GAP = 5
_DETAIL_SCALE = 0.88  # the width of the font of intervals, relative to that of the table

# widths at which cells may wrap, in the order of preference; headings wrap at half of them
_LIMITS = (2 * _PAGE_WIDTH, *range(340, 30, -10))
_GENEROUS_LIMIT = 120
_DIVIDED_LIMIT = 60  # narrower cells are worthwhile only if they keep a table in one piece


class _Style(NamedTuple):
    is_stacked: bool  # whether intervals stand below their means
    gap: float = 8  # between columns
    breaks_intervals: bool = False  # whether each end of an interval has its own line

    def stack_cell(self, cell: Cell) -> list[str]:
        """Return the lines of a numeric cell whose details stand below its value."""
        return list_lines(cell, breaks_interval=self.breaks_intervals)


class Part(NamedTuple):
    """The columns and rows of one environment `table`. Its `content` has only these columns, but all rows."""

    content: Table
    widths: Sequence[float]
    style: _Style
    page_width: float
    rows: Sequence[int] = ()

    @property
    def columns(self) -> list[Column]:
        """The keys, followed by the values."""
        return [*self.content.keys, *self.content.values]

    def list_cells(self, row: int) -> list[Cell]:
        """Return the cells of a row, without repeated headings."""
        keys = self.content.list_keys(row, follows_row=row not in self.rows[:1])
        return [*keys, *(column.cells[row] for column in self.content.values)]

    def count_lines(self, row: int) -> int:
        """Return the number of lines in the tallest cell of a row. An overhanging heading takes only one."""
        counts = [self._count_lines_of_values(row)]
        for position, cell in enumerate(self.list_cells(row)[: len(self.content.keys)]):
            if not self.can_overhang(position, row):
                counts.append(_count_lines(cell.value, self.widths[position]))
        return max(counts)

    def can_overhang(self, position: int, row: int) -> bool:
        """Return whether the lines of a row's heading can continue into the blank cells below it."""
        if position >= len(self.content.keys):
            return False
        needed = _count_lines(self.columns[position].cells[row].value, self.widths[position])
        free = self._count_lines_of_values(row)
        below = row + 1
        while free < needed and below in self.rows and self.list_cells(below)[position].is_empty:
            free += self._count_lines_of_values(below)
            below += 1
        return free >= needed

    def _count_lines_of_values(self, row: int) -> int:
        counts = [1]
        for column, width in zip(self.content.values, self.widths[len(self.content.keys) :], strict=True):
            if not column.is_numeric:
                counts.append(_count_lines(column.cells[row].value, width))
            elif self.style.is_stacked:
                counts.append(len(self.style.stack_cell(column.cells[row])))
        return max(counts)

    def measure_spanner_room(self) -> float:
        """Return the width that is left for the heading above the values of a grid."""
        keys = [width for column, width in zip(self.columns, self.widths, strict=True) if not column.spanner]
        return self.page_width - sum(keys) - self.style.gap * len(keys)


def fits_one_float(table: Table, *, wide: bool = False) -> bool:
    """Return whether a table fits one environment, with unbroken intervals and with its means below each other."""
    row_count = max((len(column.cells) for column in table.values), default=0)
    if row_count > MAX_ROWS or 20 * len(table.values) > _WIDE_PAGE_WIDTH:  # saves time
        return False
    first, *others = divide_table(table, wide=wide)
    is_untidy = not first.style.is_stacked and any(map(_is_ragged, table.values))
    return not (others or is_untidy or first.style.breaks_intervals)


def divide_table(table: Table, *, wide: bool = False) -> list[Part]:
    """Return the parts of a table, in the first style that needs the fewest. The first has room for the note."""
    page_width = _WIDE_PAGE_WIDTH if wide else _PAGE_WIDTH
    inline, stacked = _Style(is_stacked=False), _Style(is_stacked=True)
    columns = [*table.keys, *table.values]
    is_grid = any(column.spanner for column in table.values)
    if is_grid or _measure_width(columns, _GENEROUS_LIMIT, inline) > page_width:
        narrow = stacked._replace(gap=_NARROW_GAP)
        # the inline style suits a grid that is narrow, but too tall
        styles = [stacked, narrow, inline, narrow._replace(breaks_intervals=True)]
    else:
        styles = [stacked, inline] if any(map(_is_ragged, table.values)) else [inline]

    divisions = []
    for style in styles:
        divisions.append(_divide_in_style(table, style, page_width))
        if len(divisions[-1]) == 1:
            break
    return min(divisions, key=len)


def _is_ragged(column: Column) -> bool:
    """Return whether the means of a column would not stand below each other if their details followed them."""
    lengths = {len(write_in_line(cell._replace(value=""))) for cell in column.cells if not cell.is_empty}
    return column.is_numeric and len(lengths) > 1


def _divide_in_style(table: Table, style: _Style, page_width: float) -> list[Part]:
    parts: list[Part] = []
    for content in _divide_columns(table, style, page_width):
        columns = [*content.keys, *content.values]
        fitting_limits = (limit for limit in _LIMITS if _measure_width(columns, limit, style) <= page_width)
        limit = next(fitting_limits, _LIMITS[-1])
        widths = [_measure_column(column, limit, style) for column in columns]
        _widen_tall_headings(columns, widths, spare=page_width - _measure_width(columns, limit, style))
        all_rows = range(max((len(column.cells) for column in columns), default=0))
        part = Part(content, widths, style, page_width, all_rows)
        reserved = 0 if parts else _measure_caption_and_note(table, page_width)
        parts += [part._replace(rows=rows) for rows in _divide_rows(part, reserved)]
    return parts


def _widen_tall_headings(columns: Sequence[Column], widths: list[float], spare: float) -> None:
    """Give some spare width to the columns whose headings have the most lines, as long as this lowers the head."""
    headings = [allow_breaks(column.heading) for column in columns]
    height = max(map(_count_lines, headings, widths, strict=True), default=0)
    while height > 2:
        height -= 1
        needed = []
        for heading, width in zip(headings, widths, strict=True):
            limits = (width + extra for extra in range(0, _PAGE_WIDTH, 2))
            needed.append(
                next((limit for limit in limits if _count_lines(heading, limit) <= height), _PAGE_WIDTH)
            )
        spare -= sum(needed) - sum(widths)
        if spare < 0:
            return
        widths[:] = needed


def _divide_columns(table: Table, style: _Style, page_width: float) -> list[Table]:
    """Return a table with the columns of each part."""
    keys = list(table.keys)
    values = list(table.values)
    if _measure_width([*keys, *values], _LIMITS[-1], style) <= page_width:
        return [table]

    def measure_room(column: Column) -> float:
        return _measure_column(column, _DIVIDED_LIMIT, style) + style.gap

    keys_width = sum(map(measure_room, keys))
    widest_value = max(map(measure_room, values), default=0)
    if keys_width > min(_MAX_KEYS_WIDTH, page_width - widest_value):
        # the keys are too wide to be repeated, so numbers connect the rows of the parts
        values = [*keys, *values]
        numbers = [Cell(str(row + 1)) for row in range(len(values[0].cells))]
        keys = [Column("Row", numbers, is_numeric=True)]

    room = page_width + style.gap - sum(map(measure_room, keys))
    widths = [measure_room(column) for column in values]
    groups = _pack_columns(widths, room)
    # use the least room that needs no further part, so that the parts are about equally wide
    while room > 0 and len(tighter := _pack_columns(widths, room)) == len(groups):
        groups = tighter
        room -= style.gap
    return [table._replace(keys=keys, values=[values[position] for position in group]) for group in groups]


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


def _measure_width(columns: Sequence[Column], limit: float, style: _Style) -> float:
    widths = [_measure_column(column, limit, style) for column in columns]
    return sum(widths) + style.gap * (len(columns) - 1)


def _measure_column(column: Column, limit: float, style: _Style) -> float:
    widths = [0.0]
    for cell in set(column.cells):
        if not column.is_numeric:
            widths.append(wrap_text(allow_breaks(cell.value), limit).width)
        elif style.is_stacked:
            value, *details = map(measure_numbers, style.stack_cell(cell))
            widths += [value, _DETAIL_SCALE * max(details, default=0)]
        else:
            widths.append(measure_numbers(write_in_line(cell)))
    heading = wrap_text(allow_breaks(column.heading), max(limit / 2, *widths))
    return max(heading.width, *widths)


def _divide_rows(part: Part, reserved: float) -> Iterator[list[int]]:
    """Yield the rows of each page. A panel is divided only if it fills a page by itself."""
    panels = part.content.panels
    line_counts = [part.count_lines(row) for row in part.rows]
    gap = ROW_GAP if max(line_counts, default=1) > 1 else 0
    heights = [_LINE_HEIGHT * count + gap for count in line_counts]

    room = _PAGE_HEIGHT - _FRAME_HEIGHT - _measure_head(part)
    title_count = len(list(groupby(panels)))
    if sum(heights) + title_count * (_LINE_HEIGHT + _PANEL_GAP) > room - reserved:
        room -= _measure_broken_overhangs(part)
    free = room - reserved
    page: list[int] = []
    for title, members in groupby(part.rows, key=lambda row: panels[row] if panels else ""):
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


def _measure_broken_overhangs(part: Part) -> float:
    """Return the height that the first and the last rows of a page can add, because their headings cannot overhang."""
    line_counts = [1]
    for key, width in zip(part.content.keys, part.widths, strict=False):
        line_counts += [_count_lines(str(cell), width) for cell in set(key.cells)]
    return 2 * _LINE_HEIGHT * (max(line_counts) - 1)


def _measure_head(part: Part) -> float:
    headings = [column.heading for column in part.columns]
    line_count = max(map(_count_lines, headings, part.widths, strict=True), default=1)
    if part.columns and part.columns[-1].spanner:
        line_count += _count_lines(part.columns[-1].spanner, part.measure_spanner_room()) + 1  # and its rule
    return _LINE_HEIGHT * line_count


def _measure_caption_and_note(table: Table, page_width: float) -> float:
    """Return their height. The caption and the bold cautions have wider letters than the table."""
    caption_lines = _count_lines(f"Table 10: {table.caption}", 0.9 * page_width)
    note_lines = _count_lines(" ".join(table.notes), page_width)
    caution_lines = _count_lines(" ".join(table.write_cautions()), 0.9 * page_width)
    return 12 * caption_lines + 9.5 * (note_lines + caution_lines)


def _count_lines(text: str, width: float) -> int:
    return wrap_text(allow_breaks(text), width).line_count
