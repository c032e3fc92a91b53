"""Find the measures and figures that suit a sweep, by trying each of them on its runs."""

from contextlib import suppress
from functools import lru_cache

from ...experiments.result import Result
from ..figures import figures
from ..measures import measures
from ..runs.frames import select_finished_runs

__all__ = ["find_suitable_entries"]

_SAMPLE_SIZE = 50  # approximate number of runs on which measures are tried


@lru_cache(maxsize=1)  # the report and the command line both call this
def find_suitable_entries(result: Result) -> dict[str, tuple[str, ...]]:
    """Return the names of the measures and figures that work for a result, under the keys "measure" and "figure".

    Any error counts as not working. A bug is reported only when the user asks for its measure or figure.
    """
    runs = select_finished_runs(result.runs)
    stride = max(1, len(runs) // _SAMPLE_SIZE)
    sample = runs.iloc[::stride]

    measure_names = []
    for name in list(measures):
        with suppress(Exception):
            measures[name].of(result, sample)
            measure_names.append(name)

    figure_names = []
    for name in list(figures):
        with suppress(Exception):
            figures[name].cases(result)  # raises an error if the figure does not suit the runs
            figure_names.append(name)
    return {"measure": tuple(measure_names), "figure": tuple(figure_names)}
