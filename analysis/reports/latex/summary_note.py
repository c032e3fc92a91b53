"""The note below a table of means, and the comments above it."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from ....experiments.frames.declarations import find_result_rules
from ....experiments.frames.outcomes import is_cut
from ....experiments.frames.proven_zeros import mark_proven_zeros
from ...labels import join_names, plural
from ...runs.fault_thresholds import write_threshold_note
from ...runs.frames import number_groups
from ...runs.missing_runs import describe_missing_runs
from ...runs.replicates import describe_single_replicate
from ...statistics.cells import Cell, RunCount
from ...statistics.ending_notes import RANGE_NOTE, describe_misleading_times, describe_untested_runs
from ...statistics.misleading_means import (
    CHANGING_PARTIES,
    describe_composition_effect,
    describe_misleading_means,
)
from ...statistics.missing_values import describe_missing_values
from ...statistics.population_notes import describe_populations
from ...statistics.worst_attacks import describe_valueless_attacks, find_worst_end
from ...vocabulary.baselines import find_treated_levels, select_described_runs, write_side_phrase
from ...vocabulary.default_notes import write_default_note
from ...vocabulary.definitions import define_in_words, explain_heading
from ...vocabulary.results import name_result, name_time
from ...vocabulary.setting_sentences import state_settings
from ...vocabulary.title import lower_first_word
from .arrangement import Arrangement, Means
from .content import Table, contain_intervals
from .entries import lacks_value
from .notes import PADDING_METHOD, explain_missing_intervals
from .settings import list_exact_settings
from .short_note import MAX_WORDS, Rank, count_and_name, fit_note, rank_settings

__all__ = ["add_note", "can_explain", "rank_sentences"]

_RANGE_OF_CHANGES = "A range allows for either outcome of the inconclusive runs."
_MEANINGS_OF_COUNTS = {
    "error": "failed, and gave no result",
    "no value": "lacked this result",
    "not tested": "gave no evidence",
    "unfinished": "ended before this result was known",
}


def add_note(table: Table, means: Means, names: Sequence[str], ranked: Sequence[tuple[Rank, str]]) -> Table:
    """Return a table of the results `names` with its comments, and with a note of the `ranked` sentences."""
    result = means.result
    notes, surplus = fit_note(ranked)
    needed, _ = fit_note([(rank, text) for rank, text in ranked if rank == Rank.NEEDED])
    if len(" ".join(needed).split()) > MAX_WORDS:  # the warnings must stay, so they join the cautions
        warnings = list(filter(None, _list_warnings(means, names)))
        notes, surplus = fit_note([(rank, text) for rank, text in ranked if text not in warnings])
        cautions = map(lower_first_word, warnings)
        table = table._replace(cautions=[*table.cautions, *cautions])

    comments = list_exact_settings(result)
    comments += [define_in_words(result, name) for name in names]
    if _is_padded(means, names) and contain_intervals(table.values):
        comments.append(PADDING_METHOD)
    comments += describe_misleading_means(result.runs, names)
    return table._replace(notes=notes, comments=[*comments, *surplus])


def can_explain(ranked: Sequence[tuple[Rank, str]]) -> bool:
    """Return whether a note has room for everything but the defaults."""
    _, surplus = fit_note([(Rank.SETTING, text) for rank, text in ranked if rank < Rank.DEFAULT])
    return not surplus


def rank_sentences(
    table: Table, means: Means, arrangement: Arrangement, runs: pd.DataFrame
) -> list[tuple[Rank, str]]:
    """Return all that the note of a table could say, with the rank of each text. `runs` are those behind its rows."""
    result, names = means.result, arrangement.names
    cells = [cell for column in table.values for cell in column.cells]
    baselines = _read_baselines(means)
    ranked = [(Rank.NEEDED, _describe_numbers(means, baselines, runs, contain_intervals(table.values)))]
    ranked += [(Rank.NEEDED, sentence) for sentence in _describe_worst_attacks(means, arrangement)]
    ranked += _explain_intervals(means, names)
    ranked += _explain_marks(means, cells)
    ranked += [(Rank.NEEDED, sentence) for sentence in _list_warnings(means, names)]
    ranked += [(Rank.NEEDED, sentence) for sentence in table.notes]
    rules = find_result_rules(runs)
    ranked += [(Rank.SETTING, rules.qualify_result(name, runs)) for name in names]
    ranked += [(Rank.SETTING, explain_heading(result, name)) for name in names]
    stated = ["max_steps"] if _explains_step_limit(means, cells) else []
    described = select_described_runs(result.runs, baselines.values())
    ranked += rank_settings(state_settings(result, described, shown=[*means.levels.columns, *stated]))
    compares_rules = not {"rule", "protocol"}.isdisjoint(means.levels.columns)
    threshold = write_threshold_note(result, result.runs, may_be_absent=compares_rules)
    ranked.append((Rank.NEEDED, threshold))
    ranked.append((Rank.NEEDED, write_default_note(result, result.runs, follows_settings=True)))
    return ranked


def _read_baselines(means: Means) -> dict[str, dict[str, Any]]:
    """Return the levels of `against` and `versus`, as the runs have them."""
    result, attrs = means.result, means.rows.attrs
    return {
        option: {
            factor: result.select(**{factor: level}).runs[factor].iloc[0]
            for factor, level in attrs[option].items()
        }
        for option in ("against", "versus")
        if option in attrs
    }


def _describe_numbers(
    means: Means, baselines: Mapping[str, Mapping[str, Any]], runs: pd.DataFrame, has_intervals: bool
) -> str:
    """Say whether these are means or differences, and of how many runs. Name the sides that no row shows."""
    count = " to ".join(dict.fromkeys(f"{total:,}" for total in (means.totals.min(), means.totals.max())))
    intervals = ", with 95 % confidence intervals in brackets" if has_intervals else ""
    if not baselines:
        return "Each setting has one run." if count == "1" else f"Means of {count} runs{intervals}."

    subject = "Differences" if count == "1" else f"Means of {count} paired differences"
    treated, baseline = _name_sides(means, runs, baselines["against"])
    if treated:
        sentences = [f"{subject}{intervals}: {treated} minus {baseline}."]
    else:
        sentences = [f"{subject} from {baseline}{intervals}."]
    if "versus" in baselines:
        treated, baseline = _name_sides(means, runs, baselines["versus"])
        where = f" in {treated}" if treated else ""
        sentences.append(f"Each entry is this difference{where}, minus the same difference in {baseline}.")
    if count == "1":
        sentences.append("Each setting has one run.")
    return " ".join(sentences)


def _name_sides(means: Means, runs: pd.DataFrame, baseline: Mapping[str, Any]) -> tuple[str, str]:
    """Return the words for the treated runs and for their baseline. The first are empty if the rows have them."""
    levels = find_treated_levels(runs, baseline)
    hidden = {factor: level for factor, level in levels.items() if factor not in means.levels}
    treated = f"runs {write_side_phrase(means.result, hidden)}" if hidden else ""
    return treated, f"runs {write_side_phrase(means.result, baseline)}"


def _describe_worst_attacks(means: Means, arrangement: Arrangement) -> Iterator[str]:
    if not arrangement.attacks:
        return
    choices = [
        count_and_name(
            means.texts[factor].unique().tolist(), factor, means.result._levels.get_names(factor).values()
        )
        for factor in arrangement.attacks
    ]
    ends = {find_worst_end(means.result.runs, name) for name in arrangement.names}
    extreme = f"the {ends.pop()} mean" if len(ends) == 1 else "the least favourable mean"
    yield f"Each entry is the worst case: {extreme} over {join_names(choices)}."
    groups = number_groups(means.levels, means.levels.columns.difference(list(arrangement.attacks)))
    yield describe_valueless_attacks(means.rows, [means.columns[name] for name in arrangement.names], groups)


def _explain_marks(means: Means, cells: Sequence[Cell]) -> Iterator[tuple[Rank, str]]:
    """Yield the meaning of each mark that occurs, and say if all entries would have one."""
    rows = means.rows
    examples = _find_first_counts(cells)
    counts = _select_counts(means)
    if any(cell.is_unproven for cell in cells):
        yield Rank.NEEDED, "A dagger marks settings outside the protocol's proven bounds."
    elif "covered" in counts and (counts["covered"] < 1).all():
        yield Rank.NEEDED, "All settings have runs outside the protocol's proven bounds."
    if any(cell.is_lower_bound for cell in cells):
        yield Rank.NEEDED, "The sign ≥ marks a lower bound."
    elif "unfinished" in examples and "against" in rows.attrs:
        yield Rank.NEEDED, "Differences of unfinished durations are uncertain in both directions."
    if any(cell.is_range for cell in cells):
        yield Rank.NEEDED, _RANGE_OF_CHANGES if "against" in rows.attrs else RANGE_NOTE
    limit = _name_limit(means.result.runs)
    for reason, meaning in (_MEANINGS_OF_COUNTS | {"stopped": f"reached {limit}"}).items():
        if count := examples.get(reason):
            yield (
                Rank.NEEDED if reason == "stopped" else Rank.SETTING,
                f"“{count.text.capitalize()}” means that {plural(count.runs, 'run')} {meaning}.",
            )
    if _are_all_runs_cut(means):
        yield Rank.NEEDED, f"All runs ended at {limit}."
    if any(lacks_value(cell) and not cell.counts for cell in cells):
        yield Rank.DEFINITION, "A dash means no value."
    if any(cell.is_empty for cell in cells):
        yield Rank.DEFINITION, "Empty cells were not run."


def _find_first_counts(cells: Sequence[Cell]) -> dict[str, RunCount]:
    """Return the first count of runs for each reason."""
    examples: dict[str, RunCount] = {}
    for cell in cells:
        for count in cell.counts:
            examples.setdefault(count.reason, count)
    return examples


def _select_counts(means: Means) -> pd.DataFrame:
    return means.rows.loc[:, "runs":].drop(columns=list(means.columns.values()))


def _are_all_runs_cut(means: Means) -> bool:
    counts = _select_counts(means).filter(["cut", "cut_runs"])
    return any(counts[cut].eq(means.totals).all() for cut in counts)


def _explains_step_limit(means: Means, cells: Sequence[Cell]) -> bool:
    """Return whether the sentences on the marks state the number of steps at which runs were stopped."""
    mentions_limit = "stopped" in _find_first_counts(cells) or _are_all_runs_cut(means)
    return mentions_limit and _find_step_limit(means.result.runs) is not None


def _find_step_limit(runs: pd.DataFrame) -> int | None:
    """Return the duration of the runs that were cut; None unless all have the same."""
    durations = runs.loc[is_cut(runs), "steps"]
    return int(durations.max()) if durations.nunique() == 1 else None


def _name_limit(runs: pd.DataFrame) -> str:
    limit = _find_step_limit(runs)
    if limit is None:
        return "the step or event limit"
    return f"the limit of {plural(limit, name_time(runs).phrase)}"


def _list_warnings(means: Means, names: Sequence[str]) -> list[str]:
    """Return what makes some means misleading."""
    result, runs = means.result, means.result.runs
    warnings = [
        describe_misleading_times(runs, name, f"the {name_result(runs, name).phrase}") for name in names
    ]
    warnings += dict.fromkeys(describe_untested_runs(runs, name) for name in names)
    if describe_composition_effect(runs, names):
        warnings.append(CHANGING_PARTIES)
    uniform = list(filter(means.count_uniform_gap, names))
    warnings += describe_missing_values(runs, [name for name in names if name not in uniform], for_paper=True)
    for name in uniform:
        lacking = (
            f"{plural(means.count_uniform_gap(name), 'run')} per setting without {means.missing_events[name]}"
        )
        warnings.append(f"The {name_result(runs, name).phrase} excludes {lacking}.")
    return [*warnings, *describe_populations(result, names), describe_missing_runs(result)]


def _explain_intervals(means: Means, names: Sequence[str]) -> Iterator[tuple[Rank, str]]:
    """Yield why some means have no interval, and why equal values can have one."""
    result, rows = means.result, means.rows
    if describe_single_replicate(result):
        return
    explained = []
    for name in names:
        is_proven = mark_proven_zeros(result.runs, name)
        lacks_interval = "padding" in rows.attrs and rows[f"{means.columns[name]}_low"].hasnans
        if is_proven is not None and is_proven.any() and lacks_interval:
            explained.append(name)
            phrase = name_result(result.runs, name).phrase
            yield Rank.DEFINITION, f"The {phrase} has no interval where the settings rule out a false price."

    unexplained = set(names) - set(explained)
    hidden = [column for name, column in means.columns.items() if name not in unexplained]
    for sentence in explain_missing_intervals(rows.drop(columns=hidden), brief=True):
        yield Rank.SETTING, sentence
    if _is_padded(means, names):
        yield Rank.METHOD, "Intervals of shares are widened for rare outcomes."


def _is_padded(means: Means, names: Sequence[str]) -> bool:
    return not set(names).isdisjoint(means.rows.attrs.get("padded", ()))
