"""Small sweeps: runs with all combinations of the levels of one or two settings, computed while the user looks on.

They are the same runs as those of the command ``accord sweep``, which the page shows.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ...core.calls import enter_call, identify_call
from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from ...core.parameters import Parameters
from ...core.text_form import written
from ...experiments.designs.attack_levels import expand_attacks
from ...experiments.designs.levels import read_levels
from ...experiments.designs.run_cautions import merge_run_cautions
from ...experiments.designs.shared_seeds import SEED_COLUMNS, build_seed_caution, describe_shared_seeds
from ...experiments.frames.populations import Populations
from ...experiments.frames.proven_zeros import LEDGER_MODEL, note_ledger_code
from ...experiments.plans.plan import Plan
from ...experiments.plans.plan_cautions import list_plan_cautions
from ...experiments.plans.plan_notes import list_scenario_notes
from ...experiments.user_code.loading import get_model_address
from ...models.agreement import AgreementModel
from ...models.mesa_model.model import MesaModel
from ...models.scenario import Scenario
from ...models.verdict import Status
from ..questions.tally import marks_of, tally_of
from ..reports.network_sizes import describe_unequal_networks
from ..runs.frame_cautions import find_explained_cuts, list_frame_cautions
from ..runs.headlines import advise_on_dropped_gain
from ..runs.quantities import quantities
from ..statistics.endings import read_outcome
from ..statistics.missing_values import list_selection_cautions, read_incomplete_outcomes
from ..statistics.population_notes import describe_population
from ..statistics.result_cautions import list_distortion_cautions
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import write_value
from ..vocabulary.results import name_result
from .address import Address
from .allowance import without_answers
from .cell_texts import describe_tally_of_cells, name_result_of_run, run_texts
from .held_settings import list_held_settings, varies_parameter_of
from .mean_notes import list_mean_notes
from .menus import tabulate_parts
from .own_runs import reserve_generators
from .playback import Playback
from .site import SITE
from .sweep_command import format_sweep_command
from .sweep_drawing import Cell, draw_sweep
from .sweep_frame import append_traitor_effects, tabulate_results
from .sweep_results import list_final_results, prefer_traitor_effects, results_of
from .switch_values import name_networks

__all__ = ["SmallSweep", "Watched"]

_MOST = 2_000  # largest number of runs in a page
_TRUTH_VALUES = {"True": True, "False": False}


class Watched(NamedTuple):
    """A run of a small sweep: its address, and the status of each property."""

    address: Address
    verdict: Mapping[str, Status]


def _label_level(level: object) -> str:
    """Return a level as an axis shows it, without quotes."""
    return level if isinstance(level, str) else written(level)


def _name_levels(parts: pd.DataFrame, factor: str, labels: Sequence[str]) -> list[str]:
    """Return the words for the levels of a varied setting. Numbers keep all their digits."""
    words = [write_value(parts, factor, _TRUTH_VALUES.get(label, label)) for label in labels]
    return words if len(set(words)) == len(words) else list(labels)


def _count_runs(levels: Mapping[str, Sequence[object]], replicates: int) -> int:
    """Return the number of runs of a sweep. Raise InputError if there are none, or too many for a page."""
    runs = int(np.prod([len(values) for values in levels.values()])) * replicates
    if not 0 < runs <= _MOST:
        raise InputError(
            f"{runs:,} runs: a page computes 1 to {_MOST:,} runs",
            "use fewer levels, or the command accord sweep",
        )
    return runs


class SmallSweep:
    """Runs with the settings of a playback, except for one or two settings with several levels.

    The playback also provides the seed. `varied` has the levels as text, such as ``{"traitors": "0..4"}``: first the
    setting of the columns, and then that of the rows, if there is one.

    Raises InputError if a level or a combination is invalid, if there are too many runs, or if the code has changed.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> playback = Playback(Averaging, Address("averaging", {"network": "petersen"}, seed=1))
    >>> sweep = SmallSweep(playback, {"traitors": "0,1"}, replicates=2)
    >>> sweep.command
    'accord sweep averaging network=petersen traitors=0,1 --replicates 2 --seed 1 --out results/averaging-...'
    >>> len(list(sweep.compute()))
    4
    """

    def __init__(self, playback: Playback, varied: Mapping[str, str], replicates: int) -> None:
        if playback.is_outdated:
            raise InputError("your code has changed since this run started", "press Reset to load it")

        address = playback.canonical
        # Code is watched if the user can edit it while the server runs. A level can name such a class even if the
        # present run does not use it.
        self.is_watched = playback.is_watched or SITE.code.is_used_by(Address(address.model, varied))
        if self.is_watched:
            SITE.load_edits()
        self.code_version = SITE.code.version

        held = list_held_settings(playback, varied)  # the settings that all runs share, as text
        typed_levels = {name: list(read_levels(text, name)) for name, text in varied.items()}
        # a shorthand stands for several attacks
        levels = expand_attacks(playback.kind.Scenario, typed_levels)
        self.total = _count_runs(levels, replicates)
        self.command = format_sweep_command(playback.kind, {**held, **varied}, replicates, address.seed)
        self.levels = {name: [*map(written, values)] for name, values in levels.items()}
        labels = {name: [*map(_label_level, values)] for name, values in levels.items()}
        if "network" in varied and not varies_parameter_of("network", varied):
            labels["network"] = name_networks(playback.scenario, labels["network"])

        held_levels = {name: list(read_levels(text, name)) for name, text in held.items()}
        factors: dict[str, Any] = {**held_levels, **levels}
        # Caches keep the results of the user's code, such as networks, only within one call of accord. The plan and
        # all its runs therefore enter the same call.
        self._call_id = identify_call()
        with (
            without_answers(),  # no language model may be asked
            reserve_generators(playback.kind, playback.scenario),
            enter_call(self._call_id),
        ):
            self._plan = Plan.of(playback.kind, factors, replicates, address.seed, ())
            self._layout = self._plan.layout
            self._plan_warnings = [*list_plan_cautions(self._plan), *list_scenario_notes(self._plan)]
            is_ledger = get_model_address(playback.kind) == LEDGER_MODEL
            self._ledger_code = self._plan.read_values().code if is_ledger else None

        parts = tabulate_parts(playback.kind, map(self._get_scenario, range(len(self._plan.design))))
        self._axes = [(name_factor(parts, name), _name_levels(parts, name, labels[name])) for name in labels]
        self._model_name = address.model
        self._seed = address.seed
        self._varied = dict(varied)
        self._held = held
        self._original_scenario = playback.scenario

        # `compute` adds each finished run to these attributes, while another thread can read them.
        self._finished_count = 0
        self._runs_by_cell: dict[Cell, list[Watched]] = {}
        self._rows: list[tuple[Cell, dict[str, Any]]] = []  # the cell and the results of each run
        self._cautions: dict[int, tuple[str, ...]] = {}  # by run number, in the order of `_rows`
        # Hidden values are no columns themselves, but columns are derived from them. They are in the order of `_rows`.
        self._hidden: list[Mapping[str, Any]] = []
        self._cached_table: tuple[pd.DataFrame, dict[Cell, list[int]]] = pd.DataFrame(), {}

    def fits(self, playback: Playback) -> bool:
        """Return whether a run is one of this sweep, or differs from its runs only in the varied settings."""
        address = playback.canonical
        if address.seed != self._seed:
            return False
        runs_of_cells = list(self._runs_by_cell.values())  # a copy, because another thread adds runs
        # All runs of a cell have the same settings, so the first one suffices.
        if any(runs and runs[0].address.settings == address.settings for runs in runs_of_cells):
            return True
        if self.select_fitting_levels(playback) != self._varied:
            return False

        # A held setting can have its default value. An address leaves it out, so it is read from the scenario.
        held_in_run = {name: written(value) for name, value in playback.scenario if name in self._held}
        held_in_run |= list_held_settings(playback, self._varied)
        return held_in_run == self._held

    def select_fitting_levels(self, playback: Playback) -> dict[str, str]:
        """Return the levels of the varied settings as text, without the parts whose parameters the user has changed.

        A comparison of networks with 20 nodes does not vary their size, so it says nothing about a ring of 100.
        """
        return {
            path: text for path, text in self._varied.items() if not self._has_new_parameters(playback, path)
        }

    def _has_new_parameters(self, playback: Playback, path: str) -> bool:
        """Return whether the sweep has a run's kind of part, such as a ring, but only with other parameters."""
        part = getattr(playback.scenario, path, None)
        if not isinstance(part, Parameters) or varies_parameter_of(path, self._varied):
            return False
        scenarios = [self._original_scenario, *map(self._get_scenario, range(len(self._plan.design)))]
        compared = [getattr(scenario, path) for scenario in scenarios]
        variants = {str(other) for other in compared if type(other) is type(part)}
        return bool(variants) and str(part) not in variants

    def _get_scenario(self, point: int) -> Scenario:
        """Return the scenario of a point, which is the number of a combination of levels."""
        with enter_call(self._call_id):
            return self._plan.points.scenarios.get(point) or self._plan.scenario(point)

    @property
    def results(self) -> list[str]:
        """The results that the map can show, the most important one first. The order is final after the last run."""
        runs, _ = self._tabulate_runs()
        if len(runs) == self.total:
            results = list_final_results(self._plan.model, runs, self.levels)
        else:
            results = self._list_early_results(runs)
        # in an unfinished replicate, a run can still lack its baseline, which must not replace the chart for a moment
        complete_count = len(runs) - len(runs) % len(self._plan.design)
        return prefer_traitor_effects(results, runs.head(complete_count or len(runs)))

    def _list_early_results(self, runs: pd.DataFrame) -> list[str]:
        """Return the model's results while some runs are missing."""
        results = results_of(self._plan.model, runs)
        if not issubclass(self._plan.model, MesaModel):
            return results
        # the first run of each cell decides the order, so that a later run does not replace the chart
        first_results = results_of(self._plan.model, runs.head(len(self._plan.design)))
        candidates = set(results) - {"steps"}
        leading = [name for name in first_results if name in candidates]
        return [*dict.fromkeys([*leading, *results])]

    @property
    def warnings(self) -> list[str]:
        """The warnings and notes of the command: those on the settings, and those on the finished runs."""
        plan = self._plan
        cautions = self._cautions.copy()  # another thread adds runs
        seeds = {name: [row.get(name) for _, row in self._rows] for name in SEED_COLUMNS}
        runs_by_caution: dict[Caution, set[int]] = {}
        for run, sentences in cautions.items():
            for sentence in sentences:
                runs_by_caution.setdefault(Caution.of(sentence, CautionKind.RUN), set()).add(run)

        run_numbers = np.array(list(cautions), dtype=np.int64)
        attacks = plan.model.Scenario.standard_attacks
        of_runs = merge_run_cautions(runs_by_caution, run_numbers, plan.design, plan.replicates, attacks)
        warnings = [*self._plan_warnings, *of_runs]
        if cautions:
            # A cut run has stopped at `max_steps`. If a caution already explains this, it is not reported again.
            explained_cuts = find_explained_cuts(runs_by_caution)
            runs, _ = self._tabulate_runs()
            warnings += list_frame_cautions(plan.model, runs.head(len(run_numbers)), warnings, explained_cuts)

        shared_seeds = describe_shared_seeds({**seeds, "run": [*cautions]}, plan.replicates)
        if shared_seeds:
            fix = "remove the fixed seed from your code"
            if "model_seed" in plan.design.levels:
                fix = "set model_seed to None"
            warnings.append(build_seed_caution(shared_seeds, fix))
        return [*dict.fromkeys(map(str, warnings))]

    def compute(self) -> Iterator[int]:
        """Compute one run of each combination, then a second one, and so on. Yield the number of finished runs.

        After an interruption, a second call computes only the missing runs.
        """
        plan = self._plan
        point_count = len(plan.design)
        level_indices = plan.design.find_level_indices(np.arange(point_count))
        while self._finished_count < self.total:
            replicate, point = divmod(self._finished_count, point_count)
            run = point * plan.replicates + replicate
            scenario = self._get_scenario(point)
            with without_answers(), reserve_generators(plan.model, scenario), enter_call(self._call_id):
                model = plan.start(run).run()
                verdict = model.verdict
                record = model.recorded()

            address = Address.of(self._model_name, model.scenario, model.seed.number, replicate, step=0)
            statuses = {name: judgement.status for name, judgement in verdict.items()}
            cell = tuple(int(level_indices[name][point]) for name in self.levels)
            self._runs_by_cell.setdefault(cell, []).append(Watched(address, statuses))
            row = {
                **record.run,
                "max_steps": model.scenario.max_steps,
                **_read_parameters_of_quantities(model),
            }
            if self._ledger_code is not None:  # the mechanism decides whether `false_share` has an interval
                row["mechanism"] = written(vars(model.scenario)["mechanism"])
            self._hidden.append(record.hidden)
            self._rows.append((cell, row))
            self._cautions[run] = record.cautions
            self._finished_count += 1
            yield self._finished_count

    def runs(self, cell: tuple[int, ...]) -> list[Watched]:
        """Return the finished runs of a cell: the index of its column, and, if there are rows, the index of its row."""
        return [*self._runs_by_cell.get(cell, ())]

    def where(self, cell: tuple[int, ...]) -> str:
        """Return the levels of a cell in words, such as "number of traitors = 2, update rule = W-MSR"."""
        axes = zip(self._axes, cell, strict=True)
        return ", ".join(f"{title.phrase} = {words[index]}" for (title, words), index in axes)

    def title(self, shown: str) -> str:
        """Return the title of the map of a result."""
        runs, _ = self._tabulate_runs()
        if runs.empty:  # the model's declarations suffice for most titles
            runs = pd.DataFrame(index=[0])
        return str(name_result(runs.assign(model=get_model_address(self._plan.model)), shown))

    def name_result_of_run(self, shown: str) -> str:
        """Return the title of a result in the list of single runs."""
        runs, _ = self._tabulate_runs()
        return name_result_of_run(runs, shown)

    def texts(self, cell: tuple[int, ...], shown: str) -> list[str]:
        """Return a result of each finished run of a cell, as text."""
        runs, rows_by_cell = self._tabulate_runs()
        return run_texts(runs, shown, pd.Index(rows_by_cell[cell])) if cell in rows_by_cell else []

    def endings(self, shown: str) -> str:
        """Return how many runs did not end normally, or lack a result; empty if there are none."""
        runs, _ = self._tabulate_runs()
        if not len(runs):
            return ""
        endings = marks_of(runs, read_outcome(runs, shown))
        return describe_tally_of_cells(tally_of(endings))

    def list_result_cautions(self, shown: str) -> list[Caution]:
        """Return the cautions about the means of one result in the finished runs."""
        runs, _ = self._tabulate_runs()
        if not len(runs):
            return []
        scenarios = map(self._get_scenario, range(len(self._plan.design)))
        return [
            *list_selection_cautions(runs, read_incomplete_outcomes(runs, [shown]), [*self.levels]),
            *list_distortion_cautions(runs, scenarios, [shown]),
        ]

    def list_notes(self, shown: str) -> list[str]:
        """Return the notes that the command prints below the means of a result, and those on whom the means cover."""
        runs, _ = self._tabulate_runs()
        if not len(runs):
            return []
        notes = list_mean_notes(runs, shown, self._plan.model.has or ())
        if shown in runs:
            hidden = pd.DataFrame(self._hidden[: len(runs)])
            populations = Populations(runs["run"].to_numpy(), hidden, self._plan.replicates)
            notes += describe_population(runs, populations, shown)
        if len(runs) == self.total:
            notes.append(advise_on_dropped_gain(self.results, runs).replace("`", ""))
            # the networks may have to be built again, which would be too slow for each picture
            with reserve_generators(self._plan.model, self._original_scenario), enter_call(self._call_id):
                notes += describe_unequal_networks(runs, [*self.levels], self._name_levels_of_run)
        if self._plan.replicates == 1:
            notes.append("Each setting has only one run, so there are no intervals.")
        return [*filter(None, notes)]

    def _name_levels_of_run(self, factors: Sequence[str], row: int) -> str:
        """Return the levels of some varied settings in a row of the frame of runs, in words."""
        cell, _ = self._rows[row]
        names = []
        for factor, (title, words), index in zip(self.levels, self._axes, cell, strict=True):
            if factor in factors:
                names.append(f"{title.phrase} = {words[index]}" if "." in factor else words[index])
        return " with ".join(names)

    def option(self, judged: str) -> dict[str, Any]:
        """Return a chart with the share or the mean of one of the `results`. A click on a mark reports its cell.

        The chart is a curve with confidence intervals if one setting varies, and a heat map if two do.
        """
        runs, rows_by_cell = self._tabulate_runs()
        axes = [(str(title), words) for title, words in self._axes]
        return draw_sweep(runs, rows_by_cell, judged, axes, self.where, self._plan.replicates)

    def _tabulate_runs(self) -> tuple[pd.DataFrame, dict[Cell, list[int]]]:
        """Return the frame of the finished runs, and the numbers of the rows of each cell."""
        finished = list(self._rows)  # a copy, because another thread adds runs
        cached_runs, _ = self._cached_table
        if len(finished) > len(cached_runs):
            rows_by_cell: dict[Cell, list[int]] = {}
            for row, (cell, _) in enumerate(finished):
                rows_by_cell.setdefault(cell, []).append(row)
            runs = tabulate_results(self._plan.model, self._layout, [results for _, results in finished])
            if self._ledger_code is not None:
                note_ledger_code(runs, self._ledger_code)
            runs = append_traitor_effects(runs, self._hidden[: len(runs)], self.levels, self._layout.model)
            self._cached_table = runs, rows_by_cell
        return self._cached_table


def _read_parameters_of_quantities(model: AgreementModel) -> dict[str, Any]:
    """Return the parameters on which the quantities among a model's headlines depend."""
    headlines = [quantities[name] for name in model.headlines if name in quantities]
    names = [name for quantity in headlines for name in quantity.parameters]
    return {name: getattr(model.scenario, name) for name in names if hasattr(model.scenario, name)}
