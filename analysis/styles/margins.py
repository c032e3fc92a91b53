"""Margins: room for the labels and the legend of a panel in the user's own figure, whose size never changes."""

from copy import copy
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.layout_engine import ConstrainedLayoutEngine, TightLayoutEngine
from matplotlib.transforms import Bbox

__all__ = ["EDGE", "make_room", "measure_with_texts"]

EDGE = 0.06
"""Distance between a text and the edge of the figure, in inches."""

_SMALLEST = 0.5  # inches below which a panel does not shrink


def make_room(ax: Axes) -> None:
    """Apply the figure's layout. Without one, take the room for the texts from the Axes."""
    page: Any = ax.get_figure(root=True)
    engine = page.get_layout_engine()
    if isinstance(engine, ConstrainedLayoutEngine | TightLayoutEngine) and ax.get_subplotspec() is not None:
        engine.execute(page)
    elif not page.subfigs and all(map(_follows_margins, page.axes)):
        _widen_margins(page)
    else:
        _shrink_axes(ax)


def _follows_margins(ax: Axes) -> bool:
    """Return whether the margins of the figure decide the place of a panel, as they do after `plt.subplots`."""
    cell: Any = ax.get_subplotspec()
    if cell is None or not ax.get_in_layout():
        return False
    return not cell.get_topmost_subplotspec().get_gridspec().locally_modified_subplot_params()


def _widen_margins(page: Figure) -> None:
    """Widen the margins and gaps that are too narrow for the texts. The others stay, as the user may add titles."""
    before = copy(page.subplotpars)
    TightLayoutEngine(pad=0.5, h_pad=2, w_pad=2).execute(page)
    needed = page.subplotpars
    page.subplots_adjust(
        left=max(before.left, needed.left),
        bottom=max(before.bottom, needed.bottom),
        right=min(before.right, needed.right),
        top=min(before.top, needed.top),
        wspace=max(before.wspace, needed.wspace),
        hspace=max(before.hspace, needed.hspace),
    )


def _shrink_axes(ax: Axes) -> None:
    """Shrink a panel that the user has placed, so that its texts neither leave the figure nor cover another panel."""
    page = ax.figure
    free = _find_free_space(ax)
    needed = measure_with_texts(ax).padded(EDGE * page.dpi)
    box = Bbox.from_extents(
        ax.bbox.x0 + max(free.x0 - needed.x0, 0),
        ax.bbox.y0 + max(free.y0 - needed.y0, 0),
        ax.bbox.x1,
        ax.bbox.y1 - max(needed.y1 - free.y1, 0),
    )
    if min(box.size) < _SMALLEST * page.dpi:  # the data matter more than the texts
        return
    ax.set_position(box.transformed(ax.figure.transSubfigure.inverted()))
    ax.set_in_layout(True)  # `set_position` would let bbox_inches="tight" crop the panel


def _find_free_space(ax: Axes) -> Bbox:
    """Return the part of the figure that the panels above, below and to the left of a panel leave free, in pixels."""
    left, bottom, right, top = ax.figure.bbox.extents
    for other in ax.figure.axes:
        is_in_column = other.bbox.x0 < ax.bbox.x1 and ax.bbox.x0 < other.bbox.x1
        is_in_row = other.bbox.y0 < ax.bbox.y1 and ax.bbox.y0 < other.bbox.y1
        if is_in_column and other.bbox.y1 <= ax.bbox.y0:
            bottom = max(bottom, measure_with_texts(other).y1)
        elif is_in_column and other.bbox.y0 >= ax.bbox.y1:
            top = min(top, measure_with_texts(other).y0)
        elif is_in_row and other.bbox.x1 <= ax.bbox.x0:
            left = max(left, other.bbox.x1)
    return Bbox.from_extents(left, bottom, right, top)


def measure_with_texts(ax: Axes) -> Any:
    """Return the box of a panel with its texts and legend in pixels, but ignore the lengths of its labels."""
    return ax.get_tightbbox(for_layout_only=True) or ax.bbox
