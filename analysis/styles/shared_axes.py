"""Shared axes: a grid of many panels is drawn without matplotlib's repeated visits to all of them.

Whenever the range of a panel is read, matplotlib asks all panels that share its axes whether they have new data. If
one has, it computes a new range and gives it to each of them, and each then asks all the others again. A layout would
therefore take time in proportion to the square of the number of panels, and filling them in proportion to the cube.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from matplotlib.axes import Axes

__all__ = ["PostponedAutoscaling", "hold_ranges"]

# The private method by which Axes ask for new data. If matplotlib renames it, large grids only become slower.
_RANGE_CHECK = "_unstale_viewLim"


@contextmanager
def hold_ranges(panels: Sequence[Axes]) -> Iterator[None]:
    """Bring the ranges of some panels up to date once, for a block that adds no data to them."""
    for ax in panels:
        ax.get_xlim()  # this updates both axes
    with _skip_range_checks(panels):
        yield


@contextmanager
def _skip_range_checks(panels: Sequence[Axes]) -> Iterator[None]:
    checking = [ax for ax in panels if _RANGE_CHECK not in vars(ax)]  # an outer block restores the others
    for ax in checking:
        setattr(ax, _RANGE_CHECK, lambda: None)
    try:
        yield
    finally:
        for ax in checking:
            delattr(ax, _RANGE_CHECK)


class PostponedAutoscaling:
    """Lets only the last panel of a shared axis compute its range, because that range would replace all earlier ones.

    `with_data` has those of the `panels` that get data, in the order in which they are filled.
    """

    def __init__(self, panels: Sequence[Axes], with_data: Sequence[Axes]) -> None:
        self._panels = panels
        self._paused = {direction: _pause_groups(with_data, direction) for direction in "xy"}

    @contextmanager
    def focus_on(self, ax: Axes) -> Iterator[None]:
        """Let a block fill one panel. If it is the last one with data on a shared axis, that axis autoscales again."""
        for direction, paused_by_last in self._paused.items():
            # The last panel was never paused, so it shows whether an earlier one has fixed the range of the group.
            is_on = getattr(ax, f"get_autoscale{direction}_on")()
            _set_autoscaling(paused_by_last.pop(ax, []), direction, is_on=is_on)
        with _skip_range_checks([other for other in self._panels if other is not ax]):
            yield


def _pause_groups(with_data: Sequence[Axes], direction: str) -> dict[Axes, list[Axes]]:
    """Pause all but the last panel of each group that shares the axis "x" or "y". Return them by this last panel."""
    paused_by_last = {}
    seen: set[Axes] = set()
    for last in reversed(with_data):
        if last in seen:
            continue
        group = getattr(last, f"get_shared_{direction}_axes")().get_siblings(last)
        seen.update(group)
        paused_by_last[last] = [ax for ax in group if ax is not last]
        _set_autoscaling(paused_by_last[last], direction, is_on=False)
    return paused_by_last


def _set_autoscaling(panels: Sequence[Axes], direction: str, *, is_on: bool) -> None:
    for ax in panels:
        getattr(ax, f"set_autoscale{direction}_on")(is_on)
