"""Waves: the sweeps of a fit. The first wave covers the ranges evenly, and each later one the values that fit so far.

Each wave has its own seed, and each of its points has its own random numbers. The name of a wave's folder contains a
checksum of its points. The first wave does not depend on the observed values, so other data can use it again.
"""

import hashlib
import json
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy.stats import qmc

from ....core.errors import InputError
from ....experiments.executors.running import run_plan
from ....experiments.folders.identities import describe_identity_difference
from ....experiments.plans.plan import Plan
from ....experiments.plans.plan_cautions import warn_of_settings
from ....experiments.result import Result
from ....experiments.storage.manifest import read_manifest_and_layout
from ....experiments.user_code.file_checksums import line_end_variants
from ....experiments.user_code.origins import list_edited_user_code_names
from ....experiments.user_code.separators import unify_paths
from ....models.agreement import AgreementModel
from ..repeated_sweeps import round_seed
from ..tally import describe_tally, has_gaps
from .likelihood import Likelihood
from .measurement import Measurement, add_error
from .panel_likelihood import PanelLikelihood
from .posterior import Posterior
from .settings import Setting
from .surface import Floats

__all__ = ["LEAST_RUNS", "Condition", "Explored", "Wave", "Waves"]

# A place is a point of the unit cube, with a coordinate from 0 to 1 for each free parameter.

_MIN_REPLICATES = 5
LEAST_RUNS = 100
_MAX_POINTS = 200  # with more runs, the points get more replicates, because the time for a surface grows fast
# Each later wave draws its points with the likelihood raised to one of these powers. A power below 1 widens the
# posterior, so that the wave also covers its edge.
_POWERS = (0.25, 0.5)
# The posterior is a weighted sample. These are its effective sizes between the waves and after the last one.
_ROUGH_DRAWS = 50
_PRECISE_DRAWS = 1000


class Condition(NamedTuple):
    """The observed groups that have the same parameters.

    The data set the `parameters`. `groups` has the shape (groups, statistics), with NaN for an empty cell.
    """

    parameters: Mapping[str, Any]
    groups: Floats

    @property
    def known(self) -> NDArray[np.bool_]:
        """Whether any group has each statistic."""
        return np.asarray(np.isfinite(self.groups).any(axis=0))


class Wave(NamedTuple):
    """The runs of one sweep.

    Parameters
    ----------
    places : (points, parameters)
    values : (conditions, points, replicates, statistics)
        In the order of the runs. NaN if a run lacks a statistic.
    errors
        The error of each failed run.
    folder
        None if the runs were not kept.
    tallies
        For each statistic of the model, the numbers of runs that did not end normally.
    changes : (conditions, points, shifted runs, statistics)
        For a panel, the changes of the values for each unit by which the initial opinions are shifted.
    """

    places: Floats
    values: Floats
    errors: list[str]
    folder: Path | None
    tallies: Mapping[str, Counter[str]] = {}
    changes: Floats | None = None

    @property
    def runs(self) -> int:
        """Number of runs."""
        # The last axis has the statistics, so the values of the first statistic count the runs.
        ordinary_runs = self.values[..., 0].size
        shifted_runs = 0 if self.changes is None else self.changes[..., 0].size
        return ordinary_runs + shifted_runs


class Explored(NamedTuple):
    """The waves of a setting, the likelihood of each condition or of a whole panel, the posterior, and the error."""

    setting: Setting
    waves: list[Wave]
    likelihoods: Sequence[Likelihood | PanelLikelihood]
    posterior: Posterior
    measurement: Measurement = Measurement()


@dataclass
class Waves:
    """What the waves of all settings share.

    `names` are the statistics, and `record` has the details of the runs that they need. `measure` returns the
    statistics of each run. `count` returns the tally of the runs for each statistic of the model. `conditions` has the
    observed groups. `fit` explains the other fields.
    """

    model: type[AgreementModel]
    conditions: Sequence[Condition]
    names: Sequence[str]
    record: tuple[str, ...]
    measure: Callable[[Result], pd.DataFrame]
    runs: int
    seed: int
    folder: Path | None = None
    workers: int = 1
    time_limit: float | None = None
    count: Callable[[Result], Mapping[str, Counter[str]]] | None = None
    error: float | None = None

    @property
    def runs_of_point(self) -> int:
        """Number of runs at each point."""
        return self.replicates

    @property
    def replicates(self) -> int:
        """Number of runs with the same parameters."""
        return max(_MIN_REPLICATES, -(-self.runs // _MAX_POINTS))  # the division rounds up

    @property
    def points(self) -> int:
        """Number of points of a setting, in all waves together."""
        return self.runs // self.replicates

    def check(self, setting: Setting) -> None:
        """Raise InputError if the model refuses values near the ends of the ranges. Warn of idle settings there."""
        # The corners: all parameters low, all high, each one high alone, and each one low alone.
        high = np.ones(len(setting.free))
        high_alone = np.diag(high)
        corners = np.vstack([1 - high, high, high_alone, 1 - high_alone])
        # Building the plan raises the error. The places stay just inside the ranges.
        plan = self.plan(setting, corners.clip(1e-6, 1 - 1e-6), number=0)
        warn_of_settings(plan)

    def plan(self, setting: Setting, places: Floats, number: int) -> Plan:
        """Return the plan of a wave."""
        replicates = self.replicates
        if not setting.free:  # all points would be equal, so one point gets all the runs
            replicates *= len(places)
            places = places[:1]
        design = setting.design(self.model, places, [condition.parameters for condition in self.conditions])
        return Plan.of(self.model, design, replicates, round_seed(self.seed, number), self.record)

    def explore(self, setting: Setting, finished: Callable[[int], None]) -> Explored:
        """Run the waves of a setting. After each of them, call `finished` with its number of runs."""
        parameter_count = len(setting.free)
        rng = np.random.default_rng(self.seed)
        powers = _POWERS if parameter_count else ()
        # Each later wave gets 30 % of the points, and the first wave gets the rest.
        later_points = 3 * self.points // 10
        first_points = self.points - later_points * len(powers)
        if parameter_count:
            places = qmc.Halton(parameter_count, rng=rng).random(first_points)  # covers the cube evenly
        else:
            places = np.zeros((first_points, 0))

        waves = [self._simulate(setting, places, number=0)]
        finished(waves[-1].runs)
        for number, power in enumerate(powers, 1):
            rough = self._infer_posterior(setting, waves, _ROUGH_DRAWS, rng)
            places = rough.posterior.draws(later_points, rng, power)
            waves.append(self._simulate(setting, places, number))
            finished(waves[-1].runs)
        return self._infer_posterior(setting, waves, _PRECISE_DRAWS, rng)

    def _simulate(self, setting: Setting, places: Floats, number: int) -> Wave:
        """Simulate a wave, or read it from its folder."""
        # rounding errors must not change the name of the folder
        places = places.round(6).clip(1e-6, 1 - 1e-6)
        result, folder = self._run(self.plan(setting, places, number), number)
        values = self.measure(result)[list(self.names)].to_numpy(dtype=float)
        values = np.where(np.isfinite(values), values, np.nan)
        shape = len(self.conditions), len(places), self.replicates, len(self.names)
        errors = [str(error) for error in result.failed["error"]]
        tallies = self.count(result) if self.count else {}
        return Wave(places, values.reshape(shape), errors, folder, tallies)

    def _run(self, plan: Plan, number: int) -> tuple[Result, Path | None]:
        """Return the runs of a plan, and their folder."""
        folder = None if self.folder is None else _choose_folder(self.folder / "rounds", plan, number)
        result = run_plan(plan, workers=self.workers, out=folder, time_limit=self.time_limit, progress=False)
        return result, folder

    def _infer_posterior(
        self, setting: Setting, waves: list[Wave], effective_draws: int, rng: np.random.Generator
    ) -> Explored:
        """Return what the waves so far say about the parameters."""
        # For a parameter with listed values, `nearest` moves a coordinate to that of the value which it selects.
        places = setting.nearest(np.vstack([wave.places for wave in waves]))
        likelihoods, measurement = self._likelihoods(setting, waves, places)

        def log_likelihood(candidates: Floats) -> Floats:
            logs = [likelihood.log(setting.nearest(candidates)) for likelihood in likelihoods]
            return np.asarray(np.sum(logs, axis=0))

        posterior = Posterior.of(log_likelihood, len(setting.free), effective_draws, rng)
        return Explored(setting, waves, likelihoods, posterior, measurement)

    def _likelihoods(
        self, setting: Setting, waves: list[Wave], places: Floats
    ) -> tuple[list[Any], Measurement]:
        """Return the likelihood of each condition, and the error of measurement."""
        simulated = np.concatenate([wave.values for wave in waves], axis=1)
        likelihoods = []
        for condition, values in zip(self.conditions, simulated, strict=True):
            # `values` has the shape (points, replicates, statistics). Each observed statistic needs a simulated value.
            is_always_missing = np.isnan(values).all(axis=(0, 1))
            never_simulated = np.flatnonzero(condition.known & is_always_missing)
            if len(never_simulated):
                errors = waves[0].errors
                reason = f"{len(errors)} runs failed ({errors[0]})" if errors else "the model leaves it empty"
                name = self.names[int(never_simulated[0])]
                tally = waves[0].tallies.get(name, Counter())
                caution = f". {describe_tally(tally)}" if has_gaps(tally) else ""
                raise InputError(
                    f"no run with {setting.name} has {name}, because {reason}",
                    f"choose other parameters, or ignore this column{caution}",
                )
            is_observed = condition.known
            likelihoods.append(Likelihood(places, values[..., is_observed], condition.groups[:, is_observed]))
        return likelihoods, add_error(likelihoods, setting, self.error)


def _choose_folder(parent: Path, plan: Plan, number: int) -> Path:
    """Return the folder that already has the wave with this plan and number, or else the path for a new one."""
    identity = plan.identity()
    # The identity has checksums of the user's files. Git can have converted their line ends since the wave was
    # simulated, so there are variants for the files as they are now, and with the line ends of Unix and of Windows.
    variants = line_end_variants([identity[name] for name in ("factors", "replicates", "record")])
    checksums = [hashlib.sha256(json.dumps(variant).encode()).hexdigest()[:8] for variant in variants]
    folders = [parent / f"{number:03}-{checksum}" for checksum in checksums]
    for folder in folders:
        if folder.exists():
            return folder

    # A part can gain a parameter within a revision, which gives the same wave another checksum.
    for folder in sorted(parent.glob(f"{number:03}-*")):
        if _has_sweep(folder, identity):
            return folder
    return folders[0]


def _has_sweep(folder: Path, identity: Mapping[str, Any]) -> bool:
    """Return whether a folder has the sweep with this identity, and the user's code is unchanged."""
    try:
        manifest, _ = read_manifest_and_layout(folder)
    except InputError:
        return False
    # The stored identity has passed through JSON, so the wanted one must do the same before they are compared.
    stored, wanted = unify_paths([manifest["identity"], json.loads(json.dumps(identity))])
    has_same_factors = stored["factors"].keys() == wanted["factors"].keys()
    if not has_same_factors or describe_identity_difference(stored, wanted):
        return False
    return not list_edited_user_code_names([stored, wanted])
