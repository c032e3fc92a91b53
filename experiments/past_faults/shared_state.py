"""Old runs of the user's code: whether they shared a level, drew the same numbers twice, or had faulty lies.

Nothing in a folder shows this. A few runs are therefore repeated, and examined.
"""

from collections.abc import Collection
from contextlib import suppress
from logging import getLogger
from pathlib import Path
from random import Random

import numpy as np
from numpy.typing import NDArray

from ...core.copies import is_immutable
from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.catalogue.price_ledger import PriceLedger
from ...models.dissemination.own_servers.rounds import ServerRounds
from ...models.scenario import Scenario
from ...models.society.run import SocietyRun
from ...models.society.society import Society
from ..designs.plan import Plan
from ..folders.code_changes import list_edited_files
from ..folders.layout import Layout
from ..folders.manifest import read_manifest_and_layout
from ..maintenance.growing import locate_points_in_larger_plan
from ..user_code.repeats import chosen_runs, guard_runs
from ..user_code.value_checksums import compute_value_checksum

__all__ = ["find_own_places", "shared_state"]

LEVELS, STREAMS = "own-levels", "own-streams"
_TRUTH_VALUES = "truth-values"
_WAITING_LIARS = "waiting-liars"
_OTHER_NUMBERS = "other numbers"
"""The finding for runs that were right, but whose global random numbers have changed."""

_POINTS = 20  # largest number of points that are examined
_LOG = getLogger(__name__)


def shared_state(folder: Path, layout: Layout, plan: Plan, names: Collection[str]) -> set[str]:
    """Return those of the named corrections that concern a folder. Warn if its runs differ, but were right."""
    possible = [LEVELS, STREAMS, _TRUTH_VALUES] if issubclass(plan.model, SocietyRun) else [LEVELS, STREAMS]
    if issubclass(plan.model, PriceLedger):
        possible.append(_WAITING_LIARS)
    names = [name for name in possible if name in names]
    if not names or len(plan.points.scenarios) == len(plan.design) or str(folder) in plan.history.opened:
        return set()
    if list_edited_files(folder, read_manifest_and_layout(folder)[0], plan.layout.model):
        # `check_user_code_unchanged` refuses the folder, unless all its runs still give their results
        return set()
    found: set[str] = set()
    try:
        runs = chosen_runs(folder, plan, find_own_places(folder, layout, plan), few=_POINTS)
        with guard_runs(plan, set()):
            for run in runs:
                # the sweep reports failed runs itself
                with suppress(Exception, SystemExit), interrupt_on_quit():
                    model = plan.start(run).run()
                    if STREAMS in names:
                        found |= _streams(model)
                    if _TRUTH_VALUES in names and isinstance(model, SocietyRun) and _has_corrected_lie(model):
                        found.add(_TRUTH_VALUES)
                    if _WAITING_LIARS in names and _have_liars_spoken_first(model):
                        found.add(_WAITING_LIARS)
                    if LEVELS in names and _carries_over(model, plan.scenario(run // plan.replicates)):
                        found.add(LEVELS)
    except InputError as error:
        _LOG.warning(
            "%s has runs from before the corrections %s, which accord cannot repeat because %s; "
            "docs/upgrading.md says whether the corrections concern your code",
            *(folder, " and ".join(names), str(error).partition("; ")[0]),
        )
    if found == {_OTHER_NUMBERS}:
        _LOG.warning(
            "%s has runs from before the correction %s, so new runs get other numbers from random and numpy.random; "
            "if your code also gives its seed to a Random or RandomState, repeat the sweep with another folder",
            *(folder, STREAMS),
        )
    return found - {_OTHER_NUMBERS}


def find_own_places(folder: Path, layout: Layout, plan: Plan) -> NDArray[np.int64]:
    """Return the number that each point of a folder has in the plan; -1 if it has no code of the user."""
    places = locate_points_in_larger_plan(folder, plan)
    if places is None and len(plan.design) != len(layout.design):  # the folder has another sweep
        return np.full(len(layout.design), -1)
    places = np.arange(len(layout.design)) if places is None else places
    return np.where(np.isin(places, [*plan.points.scenarios]), -1, places)


def _has_corrected_lie(model: SocietyRun) -> bool:
    assert isinstance(model.mesa_model, Society)
    return any(topic.has_corrected_lie for topic in model.mesa_model._topics.values())


def _have_liars_spoken_first(model: AgreementModel) -> bool:
    assert isinstance(model, PriceLedger)
    return isinstance(model.rounds, ServerRounds) and bool(model.rounds.forger.may_speak_first)


def _streams(model: AgreementModel) -> set[str]:
    """Return the findings on the global random numbers of a finished run."""
    plain, of_numpy = model._numbers.drawn
    own = getattr(model, "mesa_model", model).random
    if plain and own.getstate() != Random(model._model_seed).getstate():  # noqa: S311
        return {STREAMS}
    return {_OTHER_NUMBERS} if plain or of_numpy else set()


def _carries_over(model: AgreementModel, scenario: Scenario) -> bool:
    """Return whether a finished run ends differently if it starts with the levels as it has left them."""

    def repeated(levels: Scenario) -> str:
        return compute_value_checksum(
            type(model)(levels, rng=model.seed, record=model.record).run().recorded().run
        )

    if is_immutable(scenario):
        return False
    return repeated(model.scenario) != compute_value_checksum(model.recorded().run) == repeated(scenario)
