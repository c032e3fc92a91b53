"""Waves: the sweeps of a fit. The first wave covers the ranges evenly, and each later one the values that fit so far.

Each wave has its own seed, and each of its points has its own random numbers. The name of a wave's folder contains a
checksum of its points. The first wave does not depend on the observed values, so other data can use it again.
"""

import hashlib
import json
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy.stats import qmc

from ....core.errors import InputError
from ....experiments.designs.plan import Plan
from ....experiments.designs.plan_cautions import warn_of_settings
from ....experiments.executors.running import run_plan
from ....experiments.folders.identities import describe_identity_difference
from ....experiments.folders.manifest import read_manifest_and_layout
from ....experiments.folders.separators import unify_paths
from ....experiments.result import Result
from ....experiments.user_code.origins import list_edited_user_code_names
from ....experiments.user_code.stored_files import line_end_variants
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

_REPLICATES = 5
LEAST_RUNS = 100
_POINTS = 200  # with more runs, the points get more replicates, because the time for a surface grows fast
# powers of the likelihood for each later wave, which thus also covers the edge of the posterior
_POWERS = (0.25, 0.5)
_ROUGH, _PRECISE = 50, 1000  # effective draws of the posterior between the waves, and at the end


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
        return sum(array[..., 0].size for array in (self.values, self.changes) if array is not None)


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
        return max(_REPLICATES, -(-self.runs // _POINTS))

    @property
    def points(self) -> int:
        """Number of points of a setting, in all waves together."""
        return self.runs // self.replicates

    def check(self, setting: Setting) -> None:
        """Raise InputError if the model refuses values near the ends of the ranges. Warn of idle settings there."""
        size = len(setting.free)
        ends = np.vstack([np.zeros(size), np.ones(size), np.eye(size), 1 - np.eye(size)])
        warn_of_settings(self.plan(setting, ends.clip(1e-6, 1 - 1e-6), 0))

    def plan(self, setting: Setting, places: Floats, number: int) -> Plan:
        """Return the plan of a wave."""
        replicates = self.replicates
        if not setting.free:  # all points are equal
            replicates *= len(places)
            places = places[:1]
        design = setting.design(self.model, places, [condition.parameters for condition in self.conditions])
        return Plan.of(self.model, design, replicates, round_seed(self.seed, number), self.record)

    def explore(self, setting: Setting, finished: Callable[[int], None]) -> Explored:
        """Run the waves of a setting. After each of them, call `finished` with its number of runs."""
        size = len(setting.free)
        rng = np.random.default_rng(self.seed)
        powers = _POWERS if size else ()
        later = 3 * self.points // 10
        first = self.points - later * len(powers)
        places = qmc.Halton(size, rng=rng).random(first) if size else np.zeros((first, 0))

        waves: list[Wave] = []
        while True:
            waves.append(self._simulate(setting, places, len(waves)))
            finished(waves[-1].runs)
            is_last = len(waves) > len(powers)
            explored = self._learn(setting, waves, _PRECISE if is_last else _ROUGH, rng)
            if is_last:
                return explored
            places = explored.posterior.draws(later, rng, powers[len(waves) - 1])

    def _simulate(self, setting: Setting, places: Floats, number: int) -> Wave:
        """Simulate a wave, or read it from its folder."""
        # rounding errors must not change the name of the folder
        places = places.round(6).clip(1e-6, 1 - 1e-6)
        result, folder = self._run(self.plan(setting, places, number), number)
        values = self.measure(result)[list(self.names)].to_numpy(dtype=float)
        values = np.where(np.isfinite(values), values, np.nan)
        shape = len(self.conditions), len(places), self.replicates, len(self.names)
        errors = [str(error) for error in result.failed["error"]]
        return Wave(places, values.reshape(shape), errors, folder, self.count(result) if self.count else {})

    def _run(self, plan: Plan, number: int) -> tuple[Result, Path | None]:
        """Return the runs of a plan, and their folder."""
        folder = None
        if self.folder is not None:
            identity = plan.identity()
            # git can have converted the line ends of the user's files since the wave was simulated
            variants = line_end_variants([identity[name] for name in ("factors", "replicates", "record")])
            sums = [hashlib.sha256(json.dumps(variant).encode()).hexdigest()[:8] for variant in variants]
            folders = [self.folder / "rounds" / f"{number:03}-{checksum}" for checksum in sums]
            # a version of accord that lacked a parameter gave the same wave another checksum
            candidates = sorted(folders[0].parent.glob(f"{number:03}-*"))
            older = (candidate for candidate in candidates if _has(candidate, identity))
            folder = next(chain(filter(Path.exists, folders), older), folders[0])
        result = run_plan(plan, workers=self.workers, out=folder, time_limit=self.time_limit, progress=False)
        return result, folder

    def _learn(self, setting: Setting, waves: list[Wave], enough: int, rng: np.random.Generator) -> Explored:
        """Return what the waves so far say about the parameters."""
        places = setting.nearest(np.vstack([wave.places for wave in waves]))
        likelihoods, measurement = self._likelihoods(setting, waves, places)

        def log(at: Floats) -> Floats:
            logs = [likelihood.log(setting.nearest(at)) for likelihood in likelihoods]
            return np.asarray(np.sum(logs, axis=0))

        return Explored(
            setting, waves, likelihoods, Posterior.of(log, len(setting.free), enough, rng), measurement
        )

    def _likelihoods(
        self, setting: Setting, waves: list[Wave], places: Floats
    ) -> tuple[list[Any], Measurement]:
        """Return the likelihood of each condition, and the error of measurement."""
        simulated = np.concatenate([wave.values for wave in waves], axis=1)
        likelihoods = []
        for condition, values in zip(self.conditions, simulated, strict=True):
            empty_places = np.flatnonzero(condition.known & np.isnan(values).all(axis=(0, 1)))
            if len(empty_places):
                errors = waves[0].errors
                reason = f"{len(errors)} runs failed ({errors[0]})" if errors else "the model leaves it empty"
                name = self.names[int(empty_places[0])]
                tally = waves[0].tallies.get(name, Counter())
                caution = f". {describe_tally(tally)}" if has_gaps(tally) else ""
                raise InputError(
                    f"no run with {setting.name} has {name}, because {reason}; choose other parameters, or ignore this "
                    f"column{caution}"
                )
            known = condition.known
            likelihoods.append(Likelihood(places, values[..., known], condition.groups[:, known]))
        return likelihoods, add_error(likelihoods, setting, self.error)


def _has(folder: Path, identity: Mapping[str, Any]) -> bool:
    """Return whether a folder has the sweep with an identity."""
    try:
        recorded = read_manifest_and_layout(folder)[0]["identity"]
    except InputError:
        return False
    there, here = unify_paths([recorded, json.loads(json.dumps(identity))])
    same = there["factors"].keys() == here["factors"].keys() and not describe_identity_difference(there, here)
    return same and not list_edited_user_code_names([there, here])
