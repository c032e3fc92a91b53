"""The waves of runs for a panel. Each point has one run, and a few more with shifted initial opinions."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ....core.errors import InputError
from ....experiments.designs.plan import Plan
from ....experiments.executors.running import run_plan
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

# A wave in this file is a sweep of the fit (see `waves.py`), and not a wave of the survey.

_SHIFTED_RUNS = 4  # number of runs with shifted initial opinions at each point
_SHIFT = 0.25  # size of a shift, as a share of the standard deviation of the initial opinions
_TRIAL_REPLICATES = 3  # number of runs that are compared to see whether a setting is deterministic


@dataclass
class PanelWaves(Waves):
    """What the waves of all settings share, if the data are a panel."""

    # By the name of a setting, the initial opinions of each condition. Settings without an entry get no shifted runs.
    _initial_opinions: dict[str, list["pd.Series[float]"]] = field(default_factory=dict)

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
            result = run_plan(
                Plan.of(self.model, design, _TRIAL_REPLICATES, self.seed, self.record),
                workers=1,
                out=None,
                time_limit=self.time_limit,
                progress=False,
            )

        values = self.measure(result).to_numpy(dtype=float).reshape(-1, _TRIAL_REPLICATES, len(self.names))
        tolerance = 1e-9 * np.abs(values).max(axis=1) + 1e-12
        if (np.ptp(values, axis=1) > tolerance).any():
            raise InputError(
                f"the runs with {setting.name} differ by chance, so they do not predict the answers of single persons; "
                "use a deterministic rule, network and initial opinions, or fit statistics of whole groups, such as "
                "disagreement@4"
            )
        if len(result.failed) or any(name.startswith("initial") for name in setting.free):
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
        shift = _SHIFT * float(pd.concat(initial_opinions).std(ddof=0)) or _SHIFT
        conditions = [
            _shift_initial_opinions(
                condition.parameters, opinions, shift * rng.choice([-1, 1], len(opinions))
            )
            for condition, opinions in zip(self.conditions, initial_opinions, strict=True)
            for _ in range(_SHIFTED_RUNS)
        ]
        if not any(name.startswith("network") for name in setting.free):
            ranges, conditions = self._keep_reduced_networks(setting, ranges, conditions)

        design = replace(setting, ranges=ranges).design(self.model, wave.places, conditions)
        with without_notes():
            result, _ = self._run(
                Plan.of(self.model, design, 1, round_seed(self.seed, number), self.record), number
            )
        values = (
            self.measure(result)
            .to_numpy(dtype=float)
            .reshape(len(initial_opinions), _SHIFTED_RUNS, len(places), -1)
        )
        return wave._replace(
            changes=(values.swapaxes(1, 2) - wave.values) / shift,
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
        return omit_network(ranges), [
            {**omit_network(condition), "network": networks[index // _SHIFTED_RUNS]}
            for index, condition in enumerate(conditions)
        ]

    def _likelihoods(
        self, setting: Setting, waves: list[Wave], places: Floats
    ) -> tuple[list[Any], Measurement]:
        """Return one likelihood for all conditions, because they share the error."""
        values = []
        tables = []
        first_column = 0  # the statistics of all conditions are numbered in one sequence
        for index, condition in enumerate(self.conditions):
            is_observed = condition.known
            values.append(np.concatenate([_select_runs(wave, index, is_observed) for wave in waves]))
            answers = condition.groups[:, is_observed]
            group, column = np.nonzero(np.isfinite(answers))
            # A statistic has a name such as "opinion[Ann]@2", whose text before the step identifies the party.
            party, _, step = np.char.rpartition(np.array(self.names)[is_observed][column], "@").T
            rows = {"condition": index, "group": group, "party": party, "step": step}
            tables.append(
                pd.DataFrame({**rows, "answer": answers[group, column], "column": first_column + column})
            )
            first_column += int(is_observed.sum())

        # This table has a row for each person. For each step, it has the answer and the number of its statistic.
        table = pd.concat(tables).pivot(index=["condition", "group", "party"], columns="step")
        all_values = np.concatenate(values, axis=2)
        columns = table["column"].fillna(0).to_numpy(dtype=np.intp)
        if not np.isfinite(all_values).all(axis=(1, 2)).any():
            reason = (
                f"runs failed ({waves[0].errors[0]})" if waves[0].errors else "the runs hit the step limit"
            )
            raise InputError(
                f"no point with {setting.name} has all answers, because {reason}; choose other parameters"
            )
        by_person = table["answer"].to_numpy(dtype=float)
        likelihood = PanelLikelihood(places, all_values, by_person, columns, self.error)
        return [likelihood], likelihood.measurement


def _select_runs(wave: Wave, condition: int, is_observed: NDArray[np.bool_]) -> Floats:
    """Return the known statistics of one condition, followed by their changes in the shifted runs."""
    arrays = [
        array[condition][..., is_observed] for array in (wave.values, wave.changes) if array is not None
    ]
    return np.concatenate(arrays, axis=1)


def _shift_initial_opinions(
    parameters: Mapping[str, Any], opinions: "pd.Series[float]", shifts: Floats
) -> dict[str, Any]:
    """Return a condition with shifted initial opinions. Opinions from 0 to 1 stay there, as some rules require it."""
    shifted = opinions + shifts
    if opinions.between(0, 1).all():
        shifted = shifted.where(shifted.between(0, 1), opinions - shifts)
    other_parameters = {
        name: value for name, value in parameters.items() if name.partition(".")[0] != "initial"
    }
    return {**other_parameters, "initial": Given(nodes=tuple(opinions.index), values=tuple(shifted.round(9)))}
