"""The waves of runs for a panel. Each point has one run, and a few more with shifted initial opinions."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ....core.errors import InputError
from ....core.frame_types import FloatSeries
from ....experiments.executors.running import run_plan
from ....experiments.plans.plan import Plan
from ....experiments.user_code.model_types import has_network
from ....models.networks.topologies.given import Given as GivenNetwork
from ....models.openings.given import Given
from ....models.parties.scenario import PartyScenario
from ..repeated_sweeps import round_seed, without_notes
from .measurement import Measurement
from .panel_likelihood import PanelLikelihood
from .settings import Setting
from .surface import Floats
from .waves import Wave, Waves

__all__ = ["PanelWaves"]

# A wave in this file is a sweep of the fit (see `waves.py`), and not a wave of the survey. A place is a point of the
# unit cube, with a coordinate from 0 to 1 for each free parameter. The runs with shifted initial opinions show how
# errors in the first answers affect the later opinions.

_SHIFTED_RUNS = 4  # number of runs with shifted initial opinions at each point
_SHIFT = 0.25  # size of a shift, as a share of the standard deviation of the initial opinions
_TRIAL_REPLICATES = 3  # number of runs that are compared to see whether a setting is deterministic


@dataclass
class PanelWaves(Waves):
    """What the waves of all settings share, if the data are a panel."""

    # By the name of a setting, the initial opinions of each condition. Settings without an entry get no shifted runs.
    _initial_opinions: dict[str, list[FloatSeries]] = field(default_factory=dict)

    @property
    def replicates(self) -> int:
        """Deterministic runs need no replicates."""
        return 1

    @property
    def points(self) -> int:
        """Number of points of a setting, in all waves together."""
        return min(self.runs // self.runs_of_point, 200)

    @property
    def runs_of_point(self) -> int:
        """Number of runs at each point."""
        return 1 + _SHIFTED_RUNS

    def check(self, setting: Setting) -> None:
        """Also raise InputError if trial runs differ by chance, and remember their initial opinions."""
        super().check(setting)
        # The trial has two points, at which all free parameters are at 25 % and at 90 % of their ranges.
        places = np.outer([0.25, 0.9], np.ones(len(setting.free)))
        if not setting.free:  # all points are equal
            places = places[:1]
        design = setting.design(self.model, places, [condition.parameters for condition in self.conditions])
        with without_notes():
            plan = Plan.of(self.model, design, _TRIAL_REPLICATES, self.seed, self.record)
            result = run_plan(plan, workers=1, out=None, time_limit=self.time_limit, progress=False)

        values = self.measure(result).to_numpy(dtype=float).reshape(-1, _TRIAL_REPLICATES, len(self.names))
        tolerance = 1e-9 * np.abs(values).max(axis=1) + 1e-12
        if (np.ptp(values, axis=1) > tolerance).any():
            raise InputError(
                f"the runs with {setting.name} differ by chance, so they do not predict the answers of single persons",
                "use a deterministic rule, network and initial opinions, or fit statistics of whole groups, such as "
                "disagreement@4",
            )

        # Shifted runs need fixed initial opinions. These are read from the first trial run of each condition.
        has_free_initial_opinions = any(name.startswith("initial") for name in setting.free)
        if len(result.failed) or has_free_initial_opinions:
            return
        initial_rows = result.parties[result.parties["step"] == 0].groupby("run")
        initial_opinions = [
            parties.set_index("label")["opinion"].astype(float) for _, parties in initial_rows
        ]
        runs_per_condition = len(initial_opinions) // len(self.conditions)
        self._initial_opinions[setting.name] = initial_opinions[::runs_per_condition]

    def _simulate(self, setting: Setting, places: Floats, number: int) -> Wave:
        """Simulate a wave, and add how its statistics change if the initial opinions are shifted."""
        wave = super()._simulate(setting, places, number)
        if setting.name not in self._initial_opinions:
            return wave

        ranges = {name: span for name, span in setting.ranges.items() if name.partition(".")[0] != "initial"}
        rng = np.random.default_rng(self.seed)  # all points get the same shifts, so their effect is smooth
        initial_opinions = self._initial_opinions[setting.name]
        shift = _SHIFT * float(pd.concat(initial_opinions).std(ddof=0))
        if shift == 0:  # all initial opinions are equal
            shift = _SHIFT
        # Each shifted run is a condition of its own, in which each opinion moves up or down at random.
        conditions = []
        for condition, opinions in zip(self.conditions, initial_opinions, strict=True):
            for _ in range(_SHIFTED_RUNS):
                signs = rng.choice([-1, 1], len(opinions)).astype(np.float64)
                conditions.append(_shift_initial_opinions(condition.parameters, opinions, shift * signs))
        if not any(name.startswith("network") for name in setting.free):
            ranges, conditions = self._keep_reduced_networks(setting, ranges, conditions)

        design = replace(setting, ranges=ranges).design(self.model, wave.places, conditions)
        with without_notes():
            plan = Plan.of(self.model, design, 1, round_seed(self.seed, number), self.record)
            result, _ = self._run(plan, number)
        values = self.measure(result).to_numpy(dtype=float)
        # After the swap, the axes are the conditions, the points, the shifted runs and the statistics.
        shifted_values = values.reshape(len(initial_opinions), _SHIFTED_RUNS, len(places), -1).swapaxes(1, 2)
        return wave._replace(
            changes=(shifted_values - wave.values) / shift,
            errors=[*wave.errors, *map(str, result.failed["error"])],
        )

    def _keep_reduced_networks(
        self, setting: Setting, ranges: dict[str, Any], conditions: list[dict[str, Any]]
    ) -> tuple[dict[str, Any], list[dict[str, Any]]]:
        """Return the ranges and the conditions of the shifted runs, with the networks of the ordinary runs if needed.

        With `parties.missing=drop`, the ordinary runs drop persons who have no first opinion. The shifted runs get
        their opinions directly and would drop nobody, so they get the reduced networks in place of the parameters
        `network` and `parties`.
        """
        middle = np.full((1, len(setting.free)), 0.5)
        plan = self.plan(setting, middle, 0)
        points = range(len(self.conditions))
        scenarios = [plan.scenario(point) for point in points]
        tables = [scenario.table for scenario in scenarios if isinstance(scenario, PartyScenario)]
        if not any(table is not None and table.missing == "drop" for table in tables):
            return ranges, conditions
        models = [plan.start(point * plan.replicates) for point in points]

        def omit_network(parameters: dict[str, Any]) -> dict[str, Any]:
            names = [name for name in parameters if not name.startswith(("network", "parties"))]
            return {name: parameters[name] for name in names}

        networks = []
        for model in models:
            assert has_network(model)
            networks.append(GivenNetwork(network=model.network, connected="any"))
        # Each ordinary condition has `_SHIFTED_RUNS` consecutive shifted ones, which share its network.
        reduced_conditions = [
            {**omit_network(condition), "network": networks[index // _SHIFTED_RUNS]}
            for index, condition in enumerate(conditions)
        ]
        return omit_network(ranges), reduced_conditions

    def _likelihoods(
        self, setting: Setting, waves: list[Wave], places: Floats
    ) -> tuple[list[Any], Measurement]:
        """Return one likelihood for all conditions, because they share the error."""
        values_by_condition = [
            np.concatenate([_select_runs(wave, index, condition.known) for wave in waves])
            for index, condition in enumerate(self.conditions)
        ]
        values = np.concatenate(values_by_condition, axis=2)  # (points, runs, statistics of all conditions)
        answers, statistic_numbers = self._arrange_answers_by_person()
        is_point_complete = np.isfinite(values).all(axis=(1, 2))
        if not is_point_complete.any():
            reason = (
                f"runs failed ({waves[0].errors[0]})" if waves[0].errors else "the runs hit the step limit"
            )
            raise InputError(
                f"no point with {setting.name} has all answers, because {reason}", "choose other parameters"
            )
        likelihood = PanelLikelihood(places, values, answers, statistic_numbers, self.error)
        return [likelihood], likelihood.measurement

    def _arrange_answers_by_person(self) -> tuple[Floats, NDArray[np.intp]]:
        """Return the answers and the numbers of their statistics, each (persons, steps).

        The statistics of all conditions are numbered in one sequence. A gap has the answer NaN and the number 0.
        """
        tables = []
        first_number = 0
        for index, condition in enumerate(self.conditions):
            is_observed = condition.known
            answers = condition.groups[:, is_observed]
            groups, columns = np.nonzero(np.isfinite(answers))  # the row and the column of each answer
            # A statistic has a name such as "opinion[Ann]@2", whose text before the step identifies the party.
            statistics = np.array(self.names)[is_observed][columns]
            parties, _, steps = np.char.rpartition(statistics, "@").T
            table = {
                "condition": index,
                "group": groups,
                "party": parties,
                "step": steps,
                "answer": answers[groups, columns],
                "number": first_number + columns,
            }
            tables.append(pd.DataFrame(table))
            first_number += int(is_observed.sum())

        by_person = pd.concat(tables).pivot(index=["condition", "group", "party"], columns="step")
        statistic_numbers = by_person["number"].fillna(0).to_numpy(dtype=np.intp)
        return by_person["answer"].to_numpy(dtype=float), statistic_numbers


def _select_runs(wave: Wave, condition: int, is_observed: NDArray[np.bool_]) -> Floats:
    """Return the observed statistics of one condition in the simulation, (points, runs, statistics).

    The first run has the values themselves. Each further one has their changes in a shifted run.
    """
    arrays = [
        array[condition][..., is_observed] for array in (wave.values, wave.changes) if array is not None
    ]
    return np.concatenate(arrays, axis=1)


def _shift_initial_opinions(
    parameters: Mapping[str, Any], opinions: FloatSeries, shifts: Floats
) -> dict[str, Any]:
    """Return a condition with shifted initial opinions. Opinions from 0 to 1 stay there, as some rules require it."""
    shifted = opinions + shifts
    if opinions.between(0, 1).all():  # reverse each shift that would leave this interval
        shifted = shifted.where(shifted.between(0, 1), opinions - shifts)
    other_parameters = {
        name: value for name, value in parameters.items() if name.partition(".")[0] != "initial"
    }
    return {**other_parameters, "initial": Given(nodes=tuple(opinions.index), values=tuple(shifted.round(9)))}
