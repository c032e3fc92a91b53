"""What a paper says about `Result.tolerance`: the note and the comments of its table, and the caption of its figure."""

import re
from collections.abc import Sequence
from typing import Any, NamedTuple

import pandas as pd

from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ...models.shares import SHARE
from ...models.society.run import SocietyRun
from ..labels import join_names
from ..questions.conditions import is_condition, list_names
from ..questions.response_names import describe_covered_agents
from ..reports.latex.characters import BREAK
from ..reports.latex.notes import remove_advice
from ..reports.latex.settings import list_factors
from ..reports.latex.short_note import Rank, rank_settings
from ..reports.latex.widths import MAX_LEVEL_LENGTH, allow_breaks
from ..reports.network_sizes import describe_networks, describe_size, describe_time_of_count
from ..runs.cautions import format_caution, select_placed_runs
from ..runs.fault_thresholds import write_threshold_note
from ..runs.frames import select_finished_runs
from ..runs.withstanding import list_success_columns
from ..statistics.by_factor import MAX_LISTED_LEVELS
from ..vocabulary.cautions import list_paper_cautions
from ..vocabulary.results import name_result
from ..vocabulary.setting_sentences import state_settings
from ..vocabulary.settings import describe_fixed_settings
from .criteria import list_criterion_cautions
from .failures import LIMIT
from .glossary import define_attacks_and_placements
from .notes import Trials, describe_scope, list_warnings, summarise_trials, write_notes
from .rows import Row
from .words import Words, name_factors_and_levels

__all__ = ["FACTOR_OF_COLUMN", "PaperNote", "write_paper_note"]

FACTOR_OF_COLUMN = {"attack": "conduct", "weak_spot": "placement"}
"""The columns that name the level of a factor with which a run failed."""

_LIMIT_FAILS = "A run that reached the step or event limit counts as a failure."
_SIGNS = {"<=": " ≤ ", ">=": " ≥ ", "==": " = ", "!=": " ≠ ", "<": " < ", ">": " > ", "*": "×", "`": ""}


class PaperNote(NamedTuple):
    """What a paper must say about the whole table. It is kept when a user selects rows or columns."""

    factors: list[str]
    row_count: int
    sentences: list[str]  # all details, for the comments
    cautions: list[str]
    words: Words | None = None  # the pickles of earlier versions lack them
    method: str = ""  # the end of the figure's caption
    ranked: Sequence[tuple[Rank, str]] = ()  # for the note
    warnings: Sequence[str] = ()  # on why the numbers can be too high
    identity: str = ""  # tells the labels of different tables apart


def write_paper_note(
    model: type[AgreementModel],
    result: Result,
    rows: Sequence[Row],
    assumptions: Sequence[str],
    criterion: str | None = None,
) -> PaperNote:
    """Return the findings of the printed notes and cautions without their advice, and what a reader cannot look up."""
    trials = Trials(model, result, rows)
    # the glossary names the attacks, but only the folder knows the default conduct of a class that is not loaded
    if model is not SocietyRun:
        assumptions = [sentence for sentence in assumptions if not sentence.startswith("Traitors: ")]
    levels: dict[str, list[Any]] = {name: [] for name in FACTOR_OF_COLUMN.values() if name in result.factors}
    levels |= {factor: [row.levels[factor] for row in rows] for factor in rows[0].levels}
    words = name_factors_and_levels(result, levels)
    return PaperNote(
        factors=list(rows[0].levels),
        row_count=len(rows),
        sentences=[
            *list_factors(result.without_absolute_paths()),
            *([_define_success(model)] if criterion is None else []),
            *write_notes(model, result, rows, criterion, for_paper=True),
            *define_attacks_and_placements(trials, words),
            *_state_network_sizes(trials, words),
            *remove_advice(assumptions),
        ],
        cautions=[
            *remove_advice(list_paper_cautions(select_placed_runs(result), list(result.runs.columns))),
            *list_criterion_cautions(result, criterion, for_paper=True),
        ],
        words=words,
        method=_describe_method(trials, criterion, words),
        ranked=_rank_sentences(trials, criterion, words),
        warnings=[format_caution(_write_in_words(warning)) for warning in list_warnings(trials, words)],
        identity=repr((result.model, result.without_absolute_paths().factors, criterion)),
    )


def _rank_sentences(trials: Trials, criterion: str | None, words: Words) -> list[tuple[Rank, str]]:
    """Return when a run succeeds, what was tried, and the fixed settings."""
    result = trials.result.without_absolute_paths()
    success = _define_success(trials.model) if criterion is None else _state_criterion(result, criterion)
    shown = _list_shown_factors(result)
    settings = state_settings(result, result.runs, shown)
    definition = f"Traitors are tolerated if all runs succeed. {success}"
    ranked = [(Rank.NEEDED, definition), (Rank.SETTING, summarise_trials(trials, words))]
    ranked += [(Rank.NEEDED, sentence) for sentence in describe_covered_agents(result, criterion or "")]
    if any(row.failure == LIMIT for row in trials.rows):
        ranked.append((Rank.DEFINITION, _LIMIT_FAILS))
    has_one_attack = "conduct" not in shown
    for rank, text in rank_settings(settings):
        is_needed = has_one_attack and text == settings.traitors
        ranked.append((rank if is_needed else max(rank, Rank.SETTING), text))
    return [*ranked, (Rank.DEFINITION, write_threshold_note(result, result.runs))]


def _list_shown_factors(result: Result) -> list[str]:
    varied = [factor for factor in result.factors if result.runs[factor].nunique(dropna=False) > 1]
    return [*varied, "traitors", SHARE]


def _state_criterion(result: Result, criterion: str) -> str:
    """Return a user's criterion with words for its results and operators."""
    known = {criterion, *list_names(criterion)}
    condition = criterion if criterion in result.runs else re.sub(r"\babs\(([^()]*)\)", r"|\1|", criterion)
    condition = re.sub(
        r"[A-Za-z_]\w*",
        lambda word: name_result(result.runs, word[0]).phrase if word[0] in known else word[0],
        condition,
    )
    for code, sign in _SIGNS.items():
        condition = condition.replace(code, sign)
    condition = " ".join(condition.split())
    return (
        f"A run succeeds if {condition}."
        if is_condition(criterion)
        else f"The criterion of success is “{condition}”."
    )


def _write_in_words(sentence: str) -> str:
    plain = re.sub("`([^`]+)`", lambda code: f"“{code[1].replace('_', ' ')}”", sentence)
    return plain[0].lower() + plain[1:]


def _describe_method(trials: Trials, criterion: str | None, words: Words) -> str:
    """Return when a run succeeds and what was tried. Unlike a table's note, a caption has no columns to explain."""
    result = trials.result.without_absolute_paths()
    hits_limit = any(row.failure == LIMIT for row in trials.rows)
    sentences = [
        _define_success(trials.model) if criterion is None else "",
        _LIMIT_FAILS if hits_limit else "",
        *describe_scope(trials, criterion, for_paper=True),
        *define_attacks_and_placements(trials, words),
        describe_fixed_settings(result, shown=_list_shown_factors(result)),
        write_threshold_note(result, result.runs),
    ]
    return " ".join(filter(None, sentences)).replace("`", "").replace(BREAK, "")


def _define_success(model: type[AgreementModel]) -> str:
    """Return a sentence on the model's own criterion."""
    criterion = model.Scenario.tolerance_criterion
    if criterion.meaning:
        return f"A run succeeds if {criterion.meaning}."

    clause = f"it satisfies {join_names(list_success_columns(model))}"
    if criterion.optional:
        clause += f", and does not violate {' or '.join(criterion.optional)}"
    return f"A run succeeds if {clause.replace('_', ' ')}."


def _state_network_sizes(trials: Trials, words: Words) -> list[str]:
    """Return a sentence with the numbers of nodes and links. It names the networks as the rows do."""
    runs_by_network: dict[str, list[pd.DataFrame]] = {}
    for row in trials.rows:
        levels = {name: level for name, level in row.levels.items() if name.partition(".")[0] == "network"}
        network = words["network"][1][levels.pop("network")] if "network" in levels else ""
        parameters = ", ".join(f"`{name}={level}`" for name, level in levels.items())
        name = " with ".join(filter(None, [allow_breaks(str(network), MAX_LEVEL_LENGTH), parameters]))
        runs_by_network.setdefault(name, []).append(select_finished_runs(row.runs))
    if len(runs_by_network) > MAX_LISTED_LEVELS:
        return describe_networks(trials.result.without_absolute_paths())

    sizes = {name: describe_size(pd.concat(runs)) for name, runs in runs_by_network.items()}
    distinct_sizes = set(sizes.values())
    if not any(distinct_sizes):
        return []
    when = describe_time_of_count(trials.result)
    if len(distinct_sizes) == 1:
        return [f"{'The' if len(sizes) == 1 else 'Each'} network has {distinct_sizes.pop()}{when}."]
    clauses = [f"{name} has {size}{when}" for name, size in sizes.items() if size]
    return [f"Networks: {'; '.join(clauses)}."]
