"""Old runs of the user's code: whether they shared a level, or drew the same random numbers twice.

Nothing in a folder shows this. A few runs are therefore repeated, and examined.
"""

from collections.abc import Collection
from contextlib import suppress
from logging import getLogger
from pathlib import Path
from random import Random
from time import perf_counter
from typing import Any

from ...core.copies import is_immutable
from ...core.errors import InputError
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..folders.shards import read_frame
from ..user_code.value_checksums import value_checksum
from .growing import places_in_larger

__all__ = ["shared_state"]

LEVELS, STREAMS = "own-levels", "own-streams"
_OTHER_NUMBERS = "other numbers"
"""The finding for runs that were right, but whose global random numbers have changed."""

_MOST = 20  # largest number of points that are examined
_SECONDS = 0.5  # no further point is examined after this time
_LONGEST = 2.0  # seconds of the longest run that is repeated
_LOG = getLogger(__name__)


def shared_state(folder: Path, layout: Layout, plan: Plan, names: Collection[str]) -> set[str]:
    """Return those of the named corrections that concern a folder. Warn if its runs differ, but were right."""
    if (
        not {LEVELS, STREAMS} & {*names}
        or len(plan.checked) == len(plan.design)
        or str(folder) in plan.opened
    ):
        return set()
    runs, found, start = _own_runs(folder, layout, plan), set(), perf_counter()
    short = [run for run, seconds in runs.items() if seconds <= _LONGEST]
    for run in short:
        with suppress(Exception, SystemExit):  # the sweep reports failed runs itself
            model = plan.start(run).run()
            if STREAMS in names:
                found |= _streams(model)
            if LEVELS in names and _carries_over(model, plan.scenario(run // plan.replicates)):
                found.add(LEVELS)
        if perf_counter() - start > _SECONDS:
            break
    if runs and not short:
        _LOG.warning(
            "%s has runs from before the corrections %s and %s, which take too long to repeat; docs/upgrading.md "
            "says whether they concern your code",
            *(folder, LEVELS, STREAMS),
        )
    if found == {_OTHER_NUMBERS}:
        _LOG.warning(
            "%s has runs from before the correction %s, so new runs get other numbers from random and numpy.random; "
            "if your code also gives its seed to a Random or RandomState, repeat the sweep with another folder",
            *(folder, STREAMS),
        )
    return found - {_OTHER_NUMBERS}


def _own_runs(folder: Path, layout: Layout, plan: Plan) -> dict[int, float]:
    """Return the seconds of successful runs with the user's code at some points, by their numbers in the plan."""
    places = places_in_larger(folder, plan)
    if places is None and len(plan.design) != len(layout.design):  # the folder has another sweep
        return {}
    try:
        runs = read_frame(folder, "runs", layout).query("status == 'ok'")
    except InputError:  # the session reports damaged shards later, and repeats their runs
        return {}
    points = runs["run"].to_numpy() // layout.replicates
    points = points if places is None else places[points]
    seconds = dict(zip(points.tolist(), runs["seconds"], strict=True))
    own = [point for point in seconds if point not in plan.checked and point not in plan.speaking]
    spread = own[:: len(own) // _MOST + 1]
    return {point * plan.replicates: seconds[point] for point in (*own[-1:], *spread)}


def _streams(model: Any) -> set[str]:
    """Return the findings on the global random numbers of a finished run."""
    plain, of_numpy = model._numbers.drawn
    own = getattr(model, "mesa_model", model).random
    if plain and own.getstate() != Random(model._model_seed).getstate():  # noqa: S311
        return {STREAMS}
    return {_OTHER_NUMBERS} if plain or of_numpy else set()


def _carries_over(model: Any, scenario: Any) -> bool:
    """Return whether a finished run ends differently if it starts with the levels as it has left them."""

    def repeated(levels: Any) -> str:
        return value_checksum(type(model)(levels, rng=model.seed, record=model.record).run().recorded().run)

    if is_immutable(scenario):
        return False
    return repeated(model.scenario) != value_checksum(model.recorded().run) == repeated(scenario)
