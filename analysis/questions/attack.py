"""Attack: search for the strategy of the traitors that does the greatest damage.

**Search.** An optimiser proposes strategies: a conduct, its parameters, and the nodes of the traitors. Each strategy is
simulated a few times, with the same random numbers for all.
**Selection.** The best strategy of a search was often only lucky. The best strategies therefore compete again with new
random numbers. So do the most harmful conducts of the catalogue with their default parameters, which are
tried at random nodes and at the weak spots.
**Check.** The two winners and honest traitors are simulated again, once more with new random numbers. Only these runs
determine the reported damage. The two winners are compared in pairs of runs with equal random numbers.

After an interruption, the same call finds the finished runs in the folder, and continues. So does a call with a larger
budget.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...agents.conducts.honest import Honest
from ...core.calls import count_as_one_call
from ...core.errors import InputError
from ...core.notebook_errors import shorten_tracebacks
from ...experiments.designs.given_factors import list_given_names, prepare_search
from ...experiments.designs.level_forms import level_to_label
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...experiments.user_code.loading import load_model
from ...models.catalogue.market import Market
from ...models.deals.party_gains import CHANGES
from ..runs.level_names import name_levels_in_table
from ..subjects.guarantees import guaranteed
from .attack_answer import Attack
from .attack_losses import MARKET_RANKING, add_points_without_traitors
from .repeated_sweeps import claim, notes_once, overwritable
from .response import Response
from .society_lies import drop_idle_conducts
from .stages import FINALISTS, Stages, check_sizes, warn_of_settings
from .strategies import Strategies, Strategy
from .tally import count_undecided, marks_of, tally_of
from .weak_spots import add_weak_spots

__all__ = ["Attack", "attack"]


@shorten_tracebacks()
@count_as_one_call
@overwritable
def attack(
    model: object,
    factors: Mapping[str, Any],
    response: str | None = None,
    *,
    smallest: bool = False,
    budget: int = 100,
    replicates: int = 5,
    checks: int = 50,
    seed: int = 0,
    workers: int = 1,
    out: Path | str | None = None,
    overwrite: bool = False,
    time_limit: float | None = None,
    progress: bool | None = None,
) -> Attack:
    """Search for the most harmful strategy of the traitors.

    Parameters
    ----------
    model
        The name of a model, a class, or "file.py:Class".
    factors
        The parameters of the model, including `traitors`. Where a parameter has several levels, the traitors choose
        among them, and they also choose their conduct and placement unless you fix these at one level. The parameters
        of a conduct can be ranges, as in "crash(at=0..50)". Among several networks, the traitors choose only nodes that
        the first one has.
    response
        The traitors' objective: a numeric or boolean column of the runs, such as a reporter or `issue_price`, or a
        property that they try to violate. For a property, the share is taken among the runs that decided it. With None,
        the traitors in a market minimise `honest_change`, the change of the honest parties' own gains. The tables
        then have it in a further column, beside the mean of `honest_gain`. Maximising `traitor_gain` finds the
        richest party even if its lie gains nothing, so use `traitor_change`, or ask `accord.incentives`.
    smallest
        Whether the traitors minimise the response. By default, they maximise it.
    budget
        Number of strategies that the search tries, in addition to the conducts with their default parameters.
        Unless you set the placement, these are also tried at each weak spot, as by the placement `worst`.
        In a `Society`, a few trial runs first show which conducts cannot act, and the search leaves these out.
    replicates
        Number of runs with each of these strategies.
    checks
        Number of further runs, with fresh random numbers, that check each of the best strategies.
    seed
        A non-negative integer.
    workers, overwrite, time_limit, progress
        As in `accord.sweep`.
    out
        Folder for the runs. If it already contains runs of this search, only the missing runs are computed.

    Raises
    ------
    InputError
        If an argument is invalid, or if no strategy within the budget changes the response. All finished runs are kept.

    Examples
    --------
    >>> point = {"network": "petersen", "traitors": 1, "max_steps": 10}
    >>> answer = attack("averaging", point, "validity", budget=10, checks=5)
    >>> bool(answer.table["mean"][0] == 1), answer.proven  # all runs violate the property, and no proof forbids it
    (True, ())
    """
    check_sizes(budget, replicates, checks, seed)
    model_class = load_model(model)
    is_market_default = response is None and issubclass(model_class, Market)
    if is_market_default:
        response = "honest_gain"
        smallest = True
    sign = -1.0 if smallest else 1.0  # a value times this sign is the harm, which the traitors maximise
    factors = prepare_search(model_class, factors)
    space = Strategies.of(model_class, factors)
    is_placement_given = any(factor.partition(".")[0] == "placement" for factor in factors)
    if not is_placement_given:
        space = add_weak_spots(space)
    folder = None if out is None else Path(out)

    @cache
    @notes_once()
    def simulate_trial_run() -> Result:
        """Return one run of the first strategy. It shows the columns that the model does not declare."""
        trial_stages = Stages(space, seed, folder=None, workers=1, time_limit=time_limit)
        return trial_stages.sweep(space.defaults[:1], "trial", replicates=1)

    # The tables report the `target`. It also ranks the strategies, except in the default search in a market.
    target = Response.of(model_class, response, simulate_trial_run)
    ranking = MARKET_RANKING if is_market_default else target
    # A change, such as `honest_change`, compares each run with a baseline: the same run without traitors.
    needs_baselines = ranking != target
    if not needs_baselines and target.name.startswith(tuple(CHANGES)):
        # A reporter of the user can have such a name, too, so a run must show whether it is a change.
        needs_baselines = target.name in list_changes(simulate_trial_run().runs)

    serial_stages = Stages(space, seed, folder, workers=1, time_limit=time_limit)
    space = drop_idle_conducts(serial_stages, replicates, are_named="conduct" in factors)
    stages = Stages(space, seed, folder, workers, time_limit)
    simulator = _Simulator(stages, target, ranking, needs_baselines)
    if folder is not None:
        # This records the question in the folder, and refuses a folder that belongs to another question.
        claim(folder, {"response": ranking.name, "smallest": smallest}, overwrite=overwrite)
    setting_cautions = warn_of_settings(space)

    from_search: list[_Attempt] = []
    try:
        with notes_once():
            standard = [*space.defaults, *space.defaults_at_weak_spots]
            from_catalogue = simulator.simulate(standard, "catalogue", replicates)
            for sweep_name, strategies in stages.batches(budget, "attack", progress):
                batch = simulator.simulate(strategies, sweep_name, replicates)
                stages.optimiser.learn(sign * attempt.mean for attempt in batch)
                is_first_batch = not from_search
                if is_first_batch:
                    _check_question(ranking, [*from_catalogue, *batch])
                from_search += batch
            _check_influence(ranking, [*from_catalogue, *from_search], is_placement_given)
            # The names of the last sweeps contain the budget, because a larger budget can have other winners.
            label = f"{budget}-{checks}"
            checked = _select_and_check(
                simulator, from_catalogue, from_search, label, checks, smallest=smallest
            )
    except KeyboardInterrupt:
        way_out = f"the same call continues the search in {out}" if folder else "to keep runs, give a folder"
        raise KeyboardInterrupt(
            f"stopped after {len(from_search)} of {budget} strategies; {way_out}"
        ) from None

    level_names = list_given_names(factors)
    winner, _, _ = checked
    harm_by_run = np.nan_to_num(sign * winner.values, nan=-np.inf)
    return Attack(
        response=target,
        smallest=smallest,
        strategies=name_levels_in_table(
            _tabulate_strategies(simulator, from_catalogue, from_search), level_names
        ),
        check=simulator.last_result,
        table=name_levels_in_table(_tabulate_check(simulator, checked), level_names),
        run=int(np.argmax(harm_by_run)),
        beyond=space.beyond(winner.strategy),
        proven=tuple(simulator.proven or ()),
        unproven=simulator.unproven,
        broken=tuple(simulator.broken.values()),
        omitted=space.omitted,
        tallies=tuple(attempt.tally for attempt in checked),
        searched=tuple(attempt.tally for attempt in (*from_catalogue, *from_search)),
        setting_cautions=setting_cautions,
        ranking=None if ranking == target else ranking,
    )


class _Attempt(NamedTuple):
    """A strategy and the results of its runs.

    `values` and `responses` have a number for each run, or NaN. The `values` rank the strategies, and differ from the
    `responses` only in the default search in a market. `tally` counts the runs that were ok, failed, cut and so on.
    """

    strategy: Strategy
    values: NDArray[np.float64]
    responses: NDArray[np.float64]
    tally: Counter[str]

    @property
    def mean(self) -> float:
        """The mean of the known values; NaN if there are none."""
        return _average_known(self.values)


def _average_known(values: NDArray[np.float64]) -> float:
    known = values[~np.isnan(values)]
    return float(known.mean()) if len(known) else np.nan


@dataclass
class _Simulator:
    """Simulates the strategies of a search, and compares their runs with the proofs that apply to them.

    Attributes
    ----------
    ranking
        The result by which strategies are ranked; usually the response.
    needs_baselines
        Whether this result is a change of gains, so that each sweep also needs runs without traitors.
    last_result
        The result of the latest sweep, without the runs that have no traitors.
    proven
        The properties that are guaranteed in all runs so far; None before the first run.
    unproven
        The first reason why no proof covers a run.
    broken
        The first violation of each guaranteed property.
    """

    stages: Stages
    response: Response
    ranking: Response
    needs_baselines: bool
    last_result: Result = field(init=False)
    proven: Sequence[str] | None = None
    unproven: str = ""
    broken: dict[str, str] = field(default_factory=dict)

    def simulate(
        self, strategies: Sequence[Strategy], sweep_name: str, replicates: int, stage: int = 0
    ) -> list[_Attempt]:
        """Run the strategies in one sweep, and return an attempt for each.

        Each `stage` has its own random numbers: 0 is the search, 1 the selection, and 2 the check.
        """
        if self.needs_baselines:
            # The points without traitors come after those of the strategies.
            points = add_points_without_traitors(strategies, self.stages.space)
            result = self.stages.sweep(points, sweep_name, replicates, stage)
            self.last_result = result.only(range(len(strategies) * replicates))
        else:
            self.last_result = self.stages.sweep(strategies, sweep_name, replicates, stage)
        runs = self.last_result.runs
        self._compare_with_proofs(runs[runs["status"] == "ok"], sweep_name)

        outcome = self.ranking.outcome(runs)
        values = np.asarray(outcome.values, dtype=np.float64)
        responses = np.asarray(self.response.values(runs), dtype=np.float64)
        flags = marks_of(runs, outcome)  # a row of flags for each run, such as "ok", "failed" and "untested"
        row_slices = (slice(first, first + replicates) for first in range(0, len(runs), replicates))
        return [
            _Attempt(strategy, values[rows], responses[rows], tally_of(flags.iloc[rows]))
            for strategy, rows in zip(strategies, row_slices, strict=True)
        ]

    def _compare_with_proofs(self, runs: pd.DataFrame, sweep_name: str) -> None:
        """Update `unproven`, `proven` and `broken` with the finished runs of a sweep."""
        if "uncovered" in runs.columns and not self.unproven:
            reasons = runs["uncovered"].fillna("")
            self.unproven = next((reason for reason in reasons if reason), "")

        guarantees_by_run = guaranteed(runs)  # each run has a tuple with the names of properties
        for guarantees in set(guarantees_by_run):
            proven_so_far = guarantees if self.proven is None else self.proven
            self.proven = [guarantee for guarantee in proven_so_far if guarantee in guarantees]
            for guarantee in guarantees:
                is_violation = (guarantees_by_run == guarantees) & (runs[guarantee] == "violated")
                violating_runs = runs.loc[is_violation, "run"]
                if len(violating_runs) and guarantee not in self.broken:
                    self.broken[guarantee] = f"{guarantee} in run {violating_runs.iloc[0]} of {sweep_name}"


def _select_and_check(
    simulator: _Simulator,
    from_catalogue: Sequence[_Attempt],
    from_search: Sequence[_Attempt],
    label: str,
    checks: int,
    *,
    smallest: bool,
) -> list[_Attempt]:
    """Run the selection and the check, and return the three attempts of the check.

    These belong to the most harmful strategy, to the most harmful conduct of the catalogue, and to honest traitors.
    """
    sign = -1.0 if smallest else 1.0
    breaks_ties = simulator.response.is_property and not smallest

    catalogue_finalists = _sort_by_harm(from_catalogue, sign, breaks_ties)[:FINALISTS]
    search_finalists = _sort_by_harm(from_search, sign, breaks_ties)[:FINALISTS]
    finalists = [attempt.strategy for attempt in (*catalogue_finalists, *search_finalists)]
    selection = simulator.simulate(finalists, f"selection-{label}", checks, stage=1)

    winner = _sort_by_harm(selection, sign, breaks_ties)[0]
    catalogue_winner = _sort_by_harm(selection[: len(catalogue_finalists)], sign, breaks_ties)[0]
    control = {**winner.strategy, "conduct": Honest()}
    return simulator.simulate(
        [winner.strategy, catalogue_winner.strategy, control], f"check-{label}", checks, stage=2
    )


def _check_question(response: Response, attempts: Sequence[_Attempt]) -> None:
    """Raise InputError if there is only one strategy, or if the response is empty."""
    strategies = {str(attempt.strategy) for attempt in attempts}
    if len(strategies) == 1:
        raise InputError(
            f"the traitors have only one strategy, {strategies.pop()}",
            "let them choose more, for example without a setting for the placement",
        )

    values = np.array([attempt.values for attempt in attempts])
    has_value = ~np.isnan(values)
    # Undecided runs are no reason to stop, because later strategies may decide the response.
    has_undecided_runs = any(count_undecided(attempt.tally) for attempt in attempts)
    if not has_value.any() and not has_undecided_runs:
        raise InputError(
            f"response={response.name} is empty in all {values.size} runs", "choose another response"
        )


def _check_influence(response: Response, attempts: Sequence[_Attempt], is_placement_given: bool) -> None:
    """Raise InputError if no strategy has changed the response.

    Zeros are accepted, because the damage may be rare or impossible.
    """
    # a row for each strategy, and a column for each replicate
    values = np.array([attempt.values for attempt in attempts])
    # Within a replicate, all strategies have the same random numbers, so only their influence can change the value.
    has_influence = any(len(np.unique(replicate[~np.isnan(replicate)])) > 1 for replicate in values.T)
    known_values = np.unique(values[~np.isnan(values)])
    if has_influence or response.is_share or not known_values.any():
        return

    outcome = f"{response.name}={known_values[0]:g}" if len(known_values) == 1 else "the same values"
    if any(attempt.tally["unfinished"] and attempt.tally["too_short"] for attempt in attempts):
        advice = "these runs hit the step limit, so use a greater max_steps"
    elif is_placement_given:
        advice = "your placement can miss the few nodes that matter, so remove this setting"
    else:
        advice = "use a greater budget, another response or other settings"
    raise InputError(
        f"response={response.name} did not change: all {len(attempts)} strategies led to {outcome}", advice
    )


def _sort_by_harm(attempts: Sequence[_Attempt], sign: float, prefers_inconclusive: bool) -> list[_Attempt]:
    """Return the strategies, the most harmful first.

    With `prefers_inconclusive`, more inconclusive runs break a tie, because they can hide violations.
    Other ties keep their order.
    """

    def measure_harm(attempt: _Attempt) -> tuple[float, int]:
        harm = -np.inf if np.isnan(attempt.mean) else sign * attempt.mean
        tie_breaker = attempt.tally["inconclusive"] if prefers_inconclusive else 0
        return harm, tie_breaker

    return sorted(attempts, key=measure_harm, reverse=True)


def _tabulate_strategies(
    simulator: _Simulator, from_catalogue: Sequence[_Attempt], from_search: Sequence[_Attempt]
) -> pd.DataFrame:
    """Return the table of all strategies."""
    attempts = [*from_catalogue, *from_search]
    rows = [
        {
            "strategy": number,
            "origin": "catalogue" if number < len(from_catalogue) else "search",
            **{factor: level_to_label(level) for factor, level in attempt.strategy.items()},
            "runs": int(np.count_nonzero(~np.isnan(attempt.responses))),
            "value": _average_known(attempt.responses),
        }
        for number, attempt in enumerate(attempts)
    ]
    table = pd.DataFrame(rows)
    for gap in ("untested", "inconclusive", "unfinished"):
        counts = [attempt.tally[gap] for attempt in attempts]
        if any(counts):
            table[f"value_{gap}"] = counts
    if simulator.ranking != simulator.response:
        table[simulator.ranking.name] = [attempt.mean for attempt in attempts]
    return table


def _tabulate_check(simulator: _Simulator, checked: Sequence[_Attempt]) -> pd.DataFrame:
    """Return the table of the three strategies in the check, and of the difference between the first two."""
    names = ("worst strategy", "worst of the catalogue", "honest traitors")
    rows: list[dict[str, Any]] = [
        {"traitors": name, **{factor: level_to_label(level) for factor, level in attempt.strategy.items()}}
        for name, attempt in zip(names, checked, strict=True)
    ]
    table = pd.DataFrame([*rows, {"traitors": "difference"}])

    # Some intervals are padded, which means widened to allow for rare extreme runs. The table then gets a note.
    with watch_padding() as padding:
        columns = _estimate_means(simulator.response, [attempt.responses for attempt in checked], "mean")
        if simulator.ranking != simulator.response:
            columns |= _estimate_means(
                simulator.ranking, [attempt.values for attempt in checked], simulator.ranking.name
            )
    table = table.assign(**columns)
    if padding.note:
        table.attrs["padding"] = padding.note
    return table


def _estimate_means(
    response: Response, samples: Sequence[NDArray[np.float64]], name: str
) -> dict[str, list[float]]:
    """Return the columns with the mean and the interval of each sample, and of the difference between the first two."""
    first, second, *_ = samples
    means = [*map(_average_known, samples), _average_known(first - second)]
    intervals = [*map(response.interval, samples), response.compute_change_interval(first, second)]
    return {
        name: means,
        f"{name}_low": [low for low, _ in intervals],
        f"{name}_high": [high for _, high in intervals],
    }
