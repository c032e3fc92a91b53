"""The choice of the initial traitors in the run of a `Society`.

A placement by class has to wait until the user's constructor has named the classes. One that aims at witnesses needs a
run without traitors.
"""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ..deals.same_parties import run_without_traitors
from ..placements._within import restrict_placement
from ..seeds import Purpose
from .witnesses import WitnessLog, aims_at_witnesses
lazy from .run import SocietyRun

__all__ = ["choose_traitors_before_constructor", "place_remaining_traitors"]


def choose_traitors_before_constructor(run: SocietyRun) -> NDArray[np.intp]:
    """Return the traitors' nodes; none if they must wait for `place_remaining_traitors`."""
    scenario = run.scenario
    if aims_at_witnesses(scenario.placement):
        return _choose_nodes_at_witnesses(run)
    if not scenario.needs_classes:
        return run._choose_nodes(scenario.seats()["placement"])
    if not scenario.needs_trials:
        return np.empty(0, dtype=np.intp)

    # The trials of `worst` must not run inside the user's constructor, so another society shows the classes.
    trial = type(run)(scenario.remove_trials(), rng=run.seed)
    return _choose_nodes_by_class(run, trial.mesa_model._roster_of_accord.founder_kinds)


def place_remaining_traitors(run: SocietyRun, classes: Sequence[type]) -> None:
    """Place the traitors if they have waited for the class of each node."""
    if run.scenario.needs_classes and not len(run.traitors):
        # outside a sweep, the setup has ended, and the run refuses assignments to the names of its settings
        vars(run)["traitors"] = _choose_nodes_by_class(run, classes)


def _choose_nodes_by_class(run: SocietyRun, classes: Sequence[type]) -> NDArray[np.intp]:
    placement = restrict_placement(run.scenario, run.scenario.seats()["placement"])
    return run._choose_nodes(placement.with_classes(classes))


def _choose_nodes_at_witnesses(run: SocietyRun) -> NDArray[np.intp]:
    """Aim at the witnesses that `spread` gets in the same run without traitors."""
    log = WitnessLog()
    with log.watch():
        trial = run_without_traitors(run)
    if not isinstance(trial, type(run)):
        raise InputError(
            "placement=witnesses finds them in the run without traitors, but this run failed",
            "sweep traitors=0 to see the error",
        )

    rng = run.seed.stream(Purpose.TIES)
    witnesses = log.draw_group(trial.mesa_model, trial.find_corruptible_nodes(), rng)
    classes = trial.mesa_model._roster_of_accord.founder_kinds
    placement = run.scenario.restricted_placement.with_classes(classes)
    return run._choose_nodes(placement.with_witnesses(witnesses))
