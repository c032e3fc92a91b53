"""Attack: search for the strategy of the traitors that does the greatest damage.

**Search.** An optimiser proposes strategies: a conduct, its parameters, and the nodes of the traitors. Each strategy is
simulated a few times, with the same random numbers for all.
**Selection.** The best strategy of a search was often only lucky. The best strategies therefore compete again with new
random numbers. So do the most harmful conducts of the catalogue with their default parameters.
**Check.** The two winners and honest traitors are simulated again, once more with new random numbers. Only these runs
determine the reported damage. The two winners are compared in pairs of runs with equal random numbers.

After an interruption, the same call finds the finished runs in the folder, and continues. So does a call with a larger
budget.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from operator import is_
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
from ...experiments.designs.levels import level_to_label
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...experiments.user_code.loading import load_model
from ...models.catalogue.market import Market
from ..runs.level_names import name_levels_in_table
from ..subjects.guarantees import guaranteed
from .attack_answer import Attack
from .attack_losses import add_points_without_traitors, choose_market_ranking
from .repeated_sweeps import claim, notes_once, overwritable
from .response import Response, counts_deadlocks
from .society_lies import drop_idle_conducts
from .stages import FINALISTS, Stages, check_sizes, warn_of_settings
from .strategies import Strategies, Strategy
from .tally import count_undecided, marks_of, tally_of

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
        of a conduct can be ranges, as in "crash(at=0..50)".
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
        If an argument is invalid, or if the response is the same for all strategies. All finished runs are kept.

    Examples
    --------
    >>> point = {"network": "petersen", "traitors": 1, "max_steps": 10}
    >>> answer = attack("averaging", point, "validity", budget=10, checks=5)
    >>> bool(answer.table["mean"][0] == 1), answer.proven  # all runs violate the property, and no proof forbids it
    (True, ())
    """
    check_sizes(budget, replicates, checks, seed)
    kind = load_model(model)
    is_market_default = response is None and issubclass(kind, Market)
    if is_market_default:
        response = "honest_gain"
        smallest = True
    sign = -1.0 if smallest else 1.0
    factors = prepare_search(kind, factors)
    space = Strategies.of(kind, factors)
    folder = None if out is None else Path(out)

    @cache
    @notes_once()
    def trial() -> Result:
        return Stages(space, seed, None, 1, time_limit).sweep(space.defaults[:1], "trial", 1)

    target = Response.of(kind, response, trial)
    ranking = choose_market_ranking(target, folder) if is_market_default else target
    is_change = ranking != target or ("_change" in target.name and target.name in list_changes(trial().runs))
    space = drop_idle_conducts(
        Stages(space, seed, folder, 1, time_limit), replicates, are_named="conduct" in factors
    )
    stages = Stages(space, seed, folder, workers, time_limit)
    runs = _Runs(stages, target, ranking, needs_baselines=is_change)
    if folder is not None:
        claim(folder, {"response": ranking.name, "smallest": smallest})
    setting_cautions = warn_of_settings(space)

    tried: list[_Tried] = []
    try:
        with notes_once():
            known = runs.simulate(space.defaults, "catalogue", replicates)
            for name, strategies in stages.batches(budget, "attack", progress):
                batch = runs.simulate(strategies, name, replicates)
                stages.optimiser.learn(sign * attempt.mean for attempt in batch)
                if not tried:
                    _check_influence(ranking, [*known, *batch])
                tried += batch
            # with a larger budget, others can win
            final = _select_and_check(runs, known, tried, f"{budget}-{checks}", checks, smallest=smallest)
    except KeyboardInterrupt:
        way_out = f"the same call continues the search in {out}" if folder else "to keep runs, give a folder"
        raise KeyboardInterrupt(f"stopped after {len(tried)} of {budget} strategies; {way_out}") from None

    names = list_given_names(factors)
    return Attack(
        response=target,
        smallest=smallest,
        strategies=name_levels_in_table(_tabulate_strategies(runs, known, tried), names),
        check=runs.last,
        table=name_levels_in_table(_tabulate_check(runs, final), names),
        run=int(np.argmax(np.nan_to_num(sign * final[0].values, nan=-np.inf))),
        beyond=space.beyond(final[0].strategy),
        proven=tuple(runs.proven or ()),
        unproven=runs.unproven,
        broken=tuple(runs.broken.values()),
        tallies=tuple(attempt.tally for attempt in final),
        searched=tuple(attempt.tally for attempt in (*known, *tried)),
        setting_cautions=setting_cautions,
        ranking=None if ranking == target else ranking,
    )


class _Tried(NamedTuple):
    """A strategy, its value in each of its runs, and the tally of these runs.

    `values` rank the strategies. They differ from the `responses` only in the default search in a market.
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
class _Runs:
    """The runs of a search. They are compared with the proofs that apply to them.

    Attributes
    ----------
    ranking
        The result by which strategies are ranked; usually the response.
    needs_baselines
        Whether this result is a change of gains, so that each sweep also needs runs without traitors.
    last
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
    last: Result = field(init=False)
    proven: Sequence[str] | None = None
    unproven: str = ""
    broken: dict[str, str] = field(default_factory=dict)

    def simulate(
        self, strategies: Sequence[Strategy], name: str, replicates: int, stage: int = 0
    ) -> list[_Tried]:
        """Return the response in the runs of strategies; see `Stages.sweep`."""
        if self.needs_baselines:
            points = add_points_without_traitors(strategies, self.stages.space)
            self.last = self.stages.sweep(points, name, replicates, stage).only(
                range(len(strategies) * replicates)
            )
        else:
            self.last = self.stages.sweep(strategies, name, replicates, stage)
        runs = self.last.runs
        self._compare(runs[runs["status"] == "ok"], name)
        if counts_deadlocks(runs, self.response.name):
            self.stages.suffix = "-deadlocks"

        outcome = self.ranking.outcome(runs)
        values = np.asarray(outcome.values, dtype=np.float64)
        responses = np.asarray(self.response.values(runs), dtype=np.float64)
        marks = marks_of(runs, outcome)
        places = (slice(first, first + replicates) for first in range(0, len(runs), replicates))
        return [
            _Tried(strategy, values[own], responses[own], tally_of(marks.iloc[own]))
            for strategy, own in zip(strategies, places, strict=True)
        ]

    def _compare(self, runs: pd.DataFrame, name: str) -> None:
        if "uncovered" in runs.columns and not self.unproven:
            self.unproven = next((reason for reason in runs["uncovered"].fillna("") if reason), "")
        proofs = guaranteed(runs)
        for proof in set(proofs):
            so_far = proof if self.proven is None else self.proven
            self.proven = [guarantee for guarantee in so_far if guarantee in proof]
            for guarantee in proof:
                wrong = runs.loc[(proofs == proof) & (runs[guarantee] == "violated"), "run"]
                if len(wrong):
                    self.broken.setdefault(guarantee, f"{guarantee} in run {wrong.iloc[0]} of {name}")


def _select_and_check(
    runs: _Runs, known: Sequence[_Tried], tried: Sequence[_Tried], label: str, checks: int, *, smallest: bool
) -> list[_Tried]:
    """Return the check of the worst strategy, of the worst conduct of the catalogue, and of honest traitors.

    Earlier versions counted undecided runs and broke no ties. They could choose other winners, whose runs stay in the
    folder. The names of the sweeps therefore add "-decided" and "-ties" to the `label` in these cases.
    """
    sign = -1.0 if smallest else 1.0
    breaks_ties = runs.response.is_property and not smallest

    def choose_finalists(prefers_inconclusive: bool) -> list[_Tried]:
        rankings = (_worst_first(attempts, sign, prefers_inconclusive) for attempts in (known, tried))
        return [attempt for ranked in rankings for attempt in ranked[:FINALISTS]]

    def name_sweep(stage: str, attempts: Sequence[_Tried], has_ties: bool) -> str:
        decided = "-decided" if any(count_undecided(attempt.tally) for attempt in attempts) else ""
        ties = "-ties" if has_ties else ""
        return f"{stage}-{label}{decided}{ties}{runs.stages.suffix}"

    finalists = choose_finalists(breaks_ties)
    has_ties = not all(map(is_, finalists, choose_finalists(False)))
    name = name_sweep("selection", [*known, *tried], has_ties)
    again = runs.simulate([attempt.strategy for attempt in finalists], name, checks, stage=1)

    def choose_winners(prefers_inconclusive: bool) -> list[_Tried]:
        of_catalogue = again[: min(FINALISTS, len(known))]
        return [_worst_first(attempts, sign, prefers_inconclusive)[0] for attempts in (again, of_catalogue)]

    winner, usual = choose_winners(breaks_ties)
    has_ties = has_ties or not all(map(is_, (winner, usual), choose_winners(False)))
    control = {**winner.strategy, "conduct": Honest()}
    name = name_sweep("check", [*known, *tried, *again], has_ties)
    return runs.simulate([winner.strategy, usual.strategy, control], name, checks, stage=2)


def _check_influence(response: Response, tried: Sequence[_Tried]) -> None:
    """Raise InputError if there is only one strategy, or if none changes the response.

    Zeros are accepted, because the damage may be rare or impossible.
    """
    strategies = {str(attempt.strategy) for attempt in tried}
    if len(strategies) == 1:
        raise InputError(
            f"the traitors have only one strategy, {strategies.pop()}; let them choose more, for example without "
            "a setting for the placement"
        )
    values = np.array([attempt.values for attempt in tried])
    known = ~np.isnan(values)
    has_undecided_runs = any(count_undecided(attempt.tally) for attempt in tried)
    if not known.any() and not has_undecided_runs:  # otherwise, later strategies can decide it
        raise InputError(
            f"response={response.name} is empty in all {values.size} runs; choose another response"
        )
    same = all(len(np.unique(column[there])) <= 1 for column, there in zip(values.T, known.T, strict=True))
    if same and not response.is_share and values[known].any():
        is_limit = any(attempt.tally["unfinished"] and attempt.tally["too_short"] for attempt in tried)
        advice = (
            "these runs hit the step limit, so use a greater max_steps"
            if is_limit
            else "choose another response or other settings"
        )
        raise InputError(
            f"response={response.name} does not depend on the traitors: all {len(tried)} strategies lead to "
            f"{response.name}={values[known][0]:g}; {advice}"
        )


def _worst_first(tried: Sequence[_Tried], sign: float, prefers_inconclusive: bool) -> list[_Tried]:
    """Return the strategies, the most harmful first.

    With `prefers_inconclusive`, more inconclusive runs break a tie, because they can hide violations.
    Other ties keep their order.
    """

    def measure_harm(attempt: _Tried) -> tuple[float, int]:
        harm = -np.inf if np.isnan(attempt.mean) else sign * attempt.mean
        return harm, attempt.tally["inconclusive"] if prefers_inconclusive else 0

    return sorted(tried, key=measure_harm, reverse=True)


def _tabulate_strategies(runs: _Runs, known: Sequence[_Tried], tried: Sequence[_Tried]) -> pd.DataFrame:
    """Return the table of all strategies."""
    attempts = [*known, *tried]
    rows = [
        {
            "strategy": number,
            "origin": "catalogue" if number < len(known) else "search",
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
    if runs.ranking != runs.response:
        table[runs.ranking.name] = [attempt.mean for attempt in attempts]
    return table


def _tabulate_check(runs: _Runs, final: Sequence[_Tried]) -> pd.DataFrame:
    """Return the table of the three strategies in the check, and of the difference between the first two."""
    names = ("worst strategy", "worst of the catalogue", "honest traitors")
    rows: list[dict[str, Any]] = [
        {"traitors": name, **{factor: level_to_label(level) for factor, level in attempt.strategy.items()}}
        for name, attempt in zip(names, final, strict=True)
    ]
    table = pd.DataFrame([*rows, {"traitors": "difference"}])

    with watch_padding() as padding:
        columns = _estimate_means(runs.response, [attempt.responses for attempt in final], "mean")
        if runs.ranking != runs.response:
            columns |= _estimate_means(runs.ranking, [attempt.values for attempt in final], runs.ranking.name)
    table = table.assign(**columns)
    if padding.note:
        table.attrs["padding"] = padding.note
    return table


def _estimate_means(
    response: Response, samples: Sequence[NDArray[np.float64]], name: str
) -> dict[str, list[float]]:
    """Return the columns with the mean and the interval of each sample, and of the difference between the first two."""
    means = [*map(_average_known, samples), _average_known(samples[0] - samples[1])]
    intervals = [*map(response.interval, samples), response.compute_change_interval(samples[0], samples[1])]
    return {
        name: means,
        f"{name}_low": [low for low, _ in intervals],
        f"{name}_high": [high for _, high in intervals],
    }
