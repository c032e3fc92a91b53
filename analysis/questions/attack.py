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
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...experiments.user_code.loading import load_model
from ...models.catalogue.market import Market
from ..runs.level_names import name_levels_in_table
from ..subjects.guarantees import guaranteed
from .attack_answer import Attack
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
        the traitors in a market minimise `honest_gain`, since efficiency counts stolen units and would hide theft.
        Maximising `traitor_gain` finds the richest party even if its lie gains nothing, so use `accord.incentives` to
        ask whether lying pays.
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
    if response is None and issubclass(kind, Market):
        response, smallest = "honest_gain", True
    sign = -1.0 if smallest else 1.0
    factors = prepare_search(kind, factors)
    space, folder = Strategies.of(kind, factors), None if out is None else Path(out)

    @notes_once()
    def trial() -> Result:
        return Stages(space, seed, None, 1, time_limit).sweep(space.defaults[:1], "trial", 1)

    target = Response.of(kind, response, trial)
    space = drop_idle_conducts(
        Stages(space, seed, folder, 1, time_limit), replicates, are_named="conduct" in factors
    )
    stages = Stages(space, seed, folder, workers, time_limit)
    runs, tried = _Runs(stages, target), list[_Tried]()
    if folder is not None:
        claim(folder, {"response": runs.response.name, "smallest": smallest})
    setting_cautions = warn_of_settings(space)
    try:
        with notes_once():
            known = runs.simulate(space.defaults, "catalogue", replicates)
            for name, strategies in stages.batches(budget, "attack", progress):
                found = runs.simulate(strategies, name, replicates)
                stages.optimiser.learn(sign * each.mean for each in found)
                if not tried:
                    _check_influence(runs.response, [*known, *found])
                tried += found
            last = f"{budget}-{checks}"  # with a larger budget, others can win
            # earlier versions counted undecided runs and could choose other winners, whose runs stay in the folder
            if any(count_undecided(attempt.tally) for attempt in (*known, *tried)):
                last += "-decided"
            prefers_inconclusive = runs.response.is_property and not smallest
            best, earlier = (
                [one for some in (known, tried) for one in _worst_first(some, sign, each)[:FINALISTS]]
                for each in (prefers_inconclusive, False)
            )
            ties = not all(map(is_, best, earlier))  # earlier versions did not break ties
            name = f"selection-{last}{'-ties' * ties}{stages.suffix}"
            again = runs.simulate([each.strategy for each in best], name, checks, stage=1)
            (winner, usual), earlier = (
                [_worst_first(some, sign, each)[0] for some in (again, again[: min(FINALISTS, len(known))])]
                for each in (prefers_inconclusive, False)
            )
            ties = ties or not all(map(is_, (winner, usual), earlier))
            control = {**winner.strategy, "conduct": Honest()}
            if not last.endswith("-decided") and any(count_undecided(each.tally) for each in again):
                last += "-decided"
            name = f"check-{last}{'-ties' * ties}{stages.suffix}"
            final = runs.simulate([winner.strategy, usual.strategy, control], name, checks, stage=2)
    except KeyboardInterrupt:
        way_out = f"the same call continues the search in {out}" if folder else "to keep runs, give a folder"
        raise KeyboardInterrupt(f"stopped after {len(tried)} of {budget} strategies; {way_out}") from None

    names = list_given_names(factors)
    return Attack(
        response=runs.response,
        smallest=smallest,
        strategies=name_levels_in_table(_tabulate_strategies(known, tried), names),
        check=runs.last,
        table=name_levels_in_table(_tabulate_check(runs.response, final), names),
        run=int(np.argmax(np.nan_to_num(sign * final[0].values, nan=-np.inf))),
        beyond=space.beyond(winner.strategy),
        proven=tuple(runs.proven or ()),
        unproven=runs.unproven,
        broken=tuple(runs.broken.values()),
        tallies=tuple(each.tally for each in final),
        searched=tuple(each.tally for each in (*known, *tried)),
        setting_cautions=setting_cautions,
    )


class _Tried(NamedTuple):
    """A strategy, the value of the response in each of its runs, and the tally of these runs."""

    strategy: Strategy
    values: NDArray[np.float64]
    tally: Counter[str]

    @property
    def mean(self) -> float:
        """The mean of the known values; NaN if there are none."""
        known = self.values[~np.isnan(self.values)]
        return float(known.mean()) if len(known) else np.nan


@dataclass
class _Runs:
    """The runs of a search. They are compared with the proofs that apply to them.

    Attributes
    ----------
    last
        The result of the latest sweep.
    proven
        The properties that are guaranteed in all runs so far; None before the first run.
    unproven
        The first reason why no proof covers a run.
    broken
        The first violation of each guaranteed property.
    """

    stages: Stages
    response: Response
    last: Result = field(init=False)
    proven: Sequence[str] | None = None
    unproven: str = ""
    broken: dict[str, str] = field(default_factory=dict)

    def simulate(
        self, strategies: Sequence[Strategy], name: str, replicates: int, stage: int = 0
    ) -> list[_Tried]:
        """Return the response in the runs of strategies; see `Stages.sweep`."""
        self.last = self.stages.sweep(strategies, name, replicates, stage)
        runs = self.last.runs
        self._compare(runs[runs["status"] == "ok"], name)
        if counts_deadlocks(runs, self.response.name):
            self.stages.suffix = "-deadlocks"
        outcome = self.response.outcome(runs)
        values, marks = np.asarray(outcome.values, dtype=np.float64), marks_of(runs, outcome)
        places = (slice(first, first + replicates) for first in range(0, len(runs), replicates))
        return [
            _Tried(strategy, values[own], tally_of(marks.iloc[own]))
            for strategy, own in zip(strategies, places, strict=True)
        ]

    def _compare(self, runs: pd.DataFrame, name: str) -> None:
        if "uncovered" in runs.columns and not self.unproven:
            self.unproven = next((each for each in runs["uncovered"].fillna("") if each), "")
        proofs = guaranteed(runs)
        for proof in set(proofs):
            self.proven = [each for each in (proof if self.proven is None else self.proven) if each in proof]
            for each in proof:
                wrong = runs.loc[(proofs == proof) & (runs[each] == "violated"), "run"]
                if len(wrong):
                    self.broken.setdefault(each, f"{each} in run {wrong.iloc[0]} of {name}")


def _check_influence(response: Response, tried: Sequence[_Tried]) -> None:
    """Raise InputError if there is only one strategy, or if none changes the response.

    Zeros are accepted, because the damage may be rare or impossible.
    """
    strategies = {str(each.strategy) for each in tried}
    if len(strategies) == 1:
        raise InputError(
            f"the traitors have only one strategy, {strategies.pop()}; let them choose more, for example without "
            "a setting for the placement"
        )
    values = np.array([each.values for each in tried])
    known = ~np.isnan(values)
    if not known.any() and not any(
        count_undecided(each.tally) for each in tried
    ):  # other strategies can decide it
        raise InputError(
            f"response={response.name} is empty in all {values.size} runs; choose another response"
        )
    same = all(len(np.unique(column[there])) <= 1 for column, there in zip(values.T, known.T, strict=True))
    if same and not response.is_share and values[known].any():
        is_limit = any(each.tally["unfinished"] and each.tally["too_short"] for each in tried)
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

    def harm(each: _Tried) -> tuple[float, int]:
        return -np.inf if np.isnan(each.mean) else sign * each.mean, prefers_inconclusive * each.tally[
            "inconclusive"
        ]

    return sorted(tried, key=harm, reverse=True)


def _tabulate_strategies(known: Sequence[_Tried], tried: Sequence[_Tried]) -> pd.DataFrame:
    """Return the table of all strategies."""
    rows = [
        {
            "strategy": number,
            "origin": "catalogue" if number < len(known) else "search",
            **{factor: level_to_label(level) for factor, level in each.strategy.items()},
            "runs": int(np.count_nonzero(~np.isnan(each.values))),
            "value": each.mean,
        }
        for number, each in enumerate([*known, *tried])
    ]
    gaps = ("untested", "inconclusive", "unfinished")
    counts = {f"value_{gap}": [each.tally[gap] for each in (*known, *tried)] for gap in gaps}
    return pd.DataFrame(rows).assign(**{name: column for name, column in counts.items() if any(column)})


def _tabulate_check(response: Response, final: Sequence[_Tried]) -> pd.DataFrame:
    """Return the table of the three strategies in the check, and of the difference between the first two."""
    with watch_padding() as padding:
        intervals = [response.interval(tried.values) for tried in final]
        change_interval = response.compute_change_interval(final[0].values, final[1].values)

    rows = []
    names = ("worst strategy", "worst of the catalogue", "honest traitors")
    for name, tried, (low, high) in zip(names, final, intervals, strict=True):
        levels = {factor: level_to_label(level) for factor, level in tried.strategy.items()}
        rows.append({"traitors": name, **levels, "mean": tried.mean, "mean_low": low, "mean_high": high})
    changes = final[0].values - final[1].values
    low, high = change_interval
    mean = _Tried({}, changes, Counter()).mean
    rows.append({"traitors": "difference", "mean": mean, "mean_low": low, "mean_high": high})
    table = pd.DataFrame(rows)
    if padding.note:
        table.attrs["padding"] = padding.note
    return table
