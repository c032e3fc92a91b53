"""The result of a search for the worst strategy, and its answer in sentences."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace

import numpy as np
import pandas as pd

from ...core.cautions import Caution
from ...core.frame_copies import ReturnsFrameCopies
from ...core.printing import escape_unprintable_text
from ...core.text_form import written
from ...experiments.frames.populations import describe_coverage
from ...experiments.result import Result
from ..labels import number, share
from ..reports.escaping import format_code
from ..runs.corruptible_groups import state_group_of_search
from ..statistics.comparisons import compute_sign_test
from .response import Response
from .tally import count_undecided, describe_tally

__all__ = ["Attack", "answer", "describe_event", "restate_by_ranking", "theory"]


@escape_unprintable_text
@dataclass(frozen=True)
class Attack(ReturnsFrameCopies):
    """The answer to the question how much damage the traitors can do. `print` shows it in sentences.

    Attributes
    ----------
    response : Response
    smallest : bool
        Whether the traitors want the smallest value of the response, and not the greatest.
    strategies : DataFrame
        One row for each strategy that was tried: its number `strategy`; `origin`, which is "catalogue" for a conduct
        with its default parameters, at random nodes or a weak spot, and otherwise "search"; one column for each factor
        that the traitors choose; `runs`, the number of runs that have a value; and `value`, the mean of these values.
        The columns `value_untested`, `value_inconclusive` and `value_unfinished` count such runs, unless they are all
        0.
    check : Result
        The runs with new random numbers. The first third has the most harmful strategy, the second third the most
        harmful conduct of the catalogue with its default parameters, and the last third has honest traitors.
    table : DataFrame
        The mean of the response in each third, with its interval. A fourth row has the mean difference between the
        first two thirds, in pairs of runs with equal random numbers.
    run : int
        Number of the most harmful run in `check`.
    beyond : tuple of str
        Conducts with a wider range that may do even more damage, because a parameter of the most harmful strategy is
        close to the end of the searched range.
    proven : tuple of str
        The properties that no strategy can violate, according to a proof.
    unproven : str
        The reason why no proof covers some of the strategies; empty if the model gives no reasons.
    broken : tuple of str
        For each guaranteed property that was violated nevertheless, the first such run.
    omitted : tuple of str
        A sentence for each conduct that the search has left out, but would try with another setting.
    tallies : tuple of mappings
        The numbers of runs that did not end normally in each third of `check`, as in
        `accord.analysis.questions.tally`. A mean with unfinished durations is a lower bound.
    searched : tuple of mappings
        The same numbers for each row of `strategies`.
    setting_cautions
        The cautions about the settings, of which the search warned before its first run.
    ranking : Response or None
        The result that has ranked the strategies, if it is not the response. By default, this is `honest_change` in
        a market. `strategies` and `table` then end with its mean, and `table` also has its interval.
    """

    response: Response
    smallest: bool
    strategies: pd.DataFrame
    check: Result
    table: pd.DataFrame
    run: int
    beyond: tuple[str, ...]
    proven: tuple[str, ...]
    unproven: str
    broken: tuple[str, ...]
    omitted: tuple[str, ...] = ()
    tallies: tuple[Mapping[str, int], ...] = ({}, {}, {})
    searched: tuple[Mapping[str, int], ...] = ()
    setting_cautions: tuple[Caution, ...] = ()
    ranking: Response | None = None

    def __str__(self) -> str:
        return " ".join(answer(self))


def restate_by_ranking(search: Attack) -> Attack:
    """Return a search in which the result that has ranked the strategies takes the place of the response."""
    if search.ranking is None:
        return search

    name = search.ranking.name
    new_names = {name + ending: f"mean{ending}" for ending in ("", "_low", "_high")}
    return replace(
        search,
        response=search.ranking,
        ranking=None,
        strategies=search.strategies.drop(columns="value").rename(columns={name: "value"}),
        table=search.table.drop(columns=[*new_names.values()]).rename(columns=new_names),
    )


def answer(found: Attack) -> list[str]:
    """Return the answer, and then its cautions."""
    checked, searched = (sum(map(Counter, part), Counter[str]()) for part in (found.tallies, found.searched))
    counts = {
        "Final check": describe_tally(checked, advice=False),
        "Search": describe_tally(searched, advice=False),
    }
    is_proven = found.response.name in found.proven and not found.smallest
    cautions = [theory(found) if found.broken or is_proven else "A better attack can exist."]
    cautions += found.omitted
    if found.response.name == "traitor_gain" and not found.smallest:
        cautions.append("These traitors may gain as much without lies; see `accord incentives`.")
    wider = [format_code(f"conduct={written(conduct)}") for conduct in found.beyond]
    cautions += [f"A wider range may do more damage: {setting}." for setting in wider]
    cautions += [f"{stage}: {text}" for stage, text in counts.items() if text]
    if checked["too_short"] or searched["too_short"]:
        cautions.append("Use a greater max_steps, so that more runs end.")
    conclusion = _conclusion(restate_by_ranking(found), is_decided=not count_undecided(checked + searched))
    if found.ranking is not None:
        name = format_code(found.response.name)
        conclusion += (
            f" {name} is {_value(found, 0)} under the worst strategy, and {_value(found, 2)} without lies."
        )
    notes = describe_coverage(found.check, [found.response.name])
    notes = [*state_group_of_search(found.check.runs), *notes]
    return [" ".join([conclusion, *notes]), *cautions]


def _conclusion(found: Attack, *, is_decided: bool) -> str:
    worst, usual, _, change = found.table.to_dict("records")
    name, tried = format_code(found.response.name), f"{len(found.strategies):,} strategies"
    if found.strategies["value"].isna().all() and np.isnan(worst["mean"]):
        return f"The worst of {tried} is unknown, because no run decided {name}."
    if found.response.is_share and not found.strategies["value"].any() and not worst["mean"] > 0:
        doubt = "" if is_decided else ", but some runs did not decide it"
        return f"The search tried {tried}, and no run {describe_event(found)}{doubt}."
    settings = [column for column in found.table.columns if not column.startswith(("traitors", "mean"))]
    strategy, default = (
        format_code(" ".join(f"{key}={written(row[key])}" for key in settings)) for row in (worst, usual)
    )
    harm, known, honest = (_value(found, place) for place in range(3))
    is_share = found.response.is_share and not np.isnan(worst["mean"])
    harm = f"{harm} of the runs {describe_event(found)}" if is_share else f"{name} is {harm}"
    text = f"The worst of {tried} is {strategy}: {harm}. Honest traitors in the same places give {honest}. "
    text += f"The worst conduct with default parameters, {default}, gives {known}."
    if np.isnan(change["mean"]) or _is_clearly_worse(found):
        return text
    return f"{text} The search found nothing clearly worse than this conduct."


def _is_clearly_worse(found: Attack) -> bool:
    """Return whether the worst strategy does significantly more damage than the worst conduct of the catalogue."""
    sign = -1 if found.smallest else 1
    change = found.table.iloc[-1]
    least = sign * change["mean_high" if found.smallest else "mean_low"]
    if not np.isnan(least):
        return bool(least > 0)

    # all pairs of runs have the same difference
    worst, usual, _ = found.response.outcome(found.check.runs).values.notna().to_numpy().reshape(3, -1)
    return bool(sign * change["mean"] > 0 and compute_sign_test(np.count_nonzero(worst & usual)) < 0.05)


def theory(found: Attack) -> str:
    """Return what is proven about the runs, and whether they agree with it."""
    if found.broken:
        return (
            f"A run violated a property that is proven: {'; '.join(found.broken)}. This is a bug in accord, or the run "
            "is outside the assumptions of the proof."
        )
    if found.proven:
        proven = " or ".join(map(format_code, found.proven))
        return f"A proof says that these traitors cannot violate {proven}. No run did."
    if found.unproven:
        return f"No proof covers all of these strategies: {found.unproven}."
    return "accord knows no proof that limits the damage."


def describe_event(found: Attack) -> str:
    """Return what happens in a run if the response is 1."""
    name = format_code(found.response.name)
    return f"violated {name}" if found.response.is_property else f"had {name}"


def _value(found: Attack, place: int) -> str:
    """Return the mean in a row of the table. A lower bound is marked."""
    text = (share if found.response.is_share else number)(found.table["mean"][place])
    return (
        f"at least {text}" if text and found.tallies[place].get("unfinished") else text or "an unknown value"
    )
