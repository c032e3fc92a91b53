"""What a paper says about `Result.tolerance`: the note and the comments of its table, and the caption of its figure."""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ...models.shares import SHARE
from ..labels import join_names
from ..questions.conditions import is_condition, list_names
from ..questions.response_names import describe_covered_agents
from ..reports.latex.settings import list_factors
from ..reports.latex.short_note import Rank, rank_settings
from ..reports.network_sizes import describe_networks
from ..runs.cautions import format_caution, select_placed_runs
from ..runs.fault_thresholds import write_threshold_note
from ..runs.withstanding import list_success_columns
from ..vocabulary.cautions import list_paper_findings
from ..vocabulary.default_notes import write_default_note
from ..vocabulary.results import name_result
from ..vocabulary.setting_sentences import state_settings
from .criteria import list_criterion_cautions
from .failures import LIMIT
from .findings import Finding
from .glossary import define_attacks_and_placements
from .heading import write_heading
from .notes import Trials, compare_with_proofs, list_warnings, name_pooled_levels, summarise_trials
from .rows import Bracket
from .words import Words, name_factors_and_levels

__all__ = ["PaperNote", "write_paper_note"]

_LIMIT_FAILS = "A run that reached the step or event limit counts as a failure."
_SIGNS = {"<=": " ≤ ", ">=": " ≥ ", "==": " = ", "!=": " ≠ ", "<": " < ", ">": " > ", "*": "×", "`": ""}


class PaperNote(NamedTuple):
    """What a paper must say about the whole table. It is kept when a user selects rows or columns."""

    factors: list[str]
    row_count: int
    sentences: list[str]  # all details, for the comments
    cautions: list[str]  # the lines of the figure
    words: Words | None = None  # the pickles of earlier versions lack them
    method: str = ""  # the end of the figure's caption
    ranked: Sequence[tuple[Rank, str]] = ()  # for the note
    warnings: Sequence[str] = ()  # only in the pickles of earlier versions, in place of the findings
    identity: str = ""  # tells the labels of different tables apart
    heading: str = ""  # names the attacks if a search could have found worse ones
    brackets: Mapping[str, Sequence[Bracket]] | None = None  # for all rows, by column
    findings: Sequence[str] | None = None  # the cautions of the table


def write_paper_note(trials: Trials, assumptions: Sequence[str], criterion: str | None) -> PaperNote:
    """Return the findings of the printed notes and cautions without their advice, and what a reader cannot look up."""
    result, rows = trials.result.without_absolute_paths(), trials.rows
    words = name_factors_and_levels(trials.result, rows)
    varied = [factor for factor in result.factors if result.runs[factor].nunique(dropna=False) > 1]
    settings = state_settings(result, result.runs, shown=[*varied, "traitors", SHARE])

    success = _define_success(trials.model) if criterion is None else _state_criterion(result, criterion)
    exact_criterion = f"Criterion: {criterion}" if criterion else ""
    agents = describe_covered_agents(result, criterion or "")
    limit = _LIMIT_FAILS if any(row.failure == LIMIT for row in rows) else ""
    tried = summarise_trials(trials, words)
    warnings = [Finding(_replace_code(finding.clause)) for finding in list_warnings(trials, words)]
    glossary = define_attacks_and_placements(trials, words)
    pooled = name_pooled_levels(trials)
    threshold = write_threshold_note(result, result.runs)
    default_note = write_default_note(result, result.runs)

    shown_results = {*result.runs} - trials.irrelevant_results
    cautions = list_paper_findings(select_placed_runs(trials.result), shown_results)
    cautions += [finding.clause for finding in list_criterion_cautions(result, criterion)]

    scope = [tried and f"{tried}; this is no proof.", *map(str, warnings), *glossary]
    scope += [sentence for factor, sentence in pooled.items() if factor != "placement"]  # see the glossary
    method = [success, *agents, limit, *scope, settings.write(), threshold]
    method.append(default_note)
    return PaperNote(
        factors=list(rows[0].levels),
        row_count=len(rows),
        sentences=[
            *list_factors(result),
            *describe_networks(result),
            *assumptions,
            exact_criterion,
            scope[0],
            *glossary,
            *compare_with_proofs(rows),
        ],
        cautions=list(map(format_caution, cautions)),
        words=words,
        method=" ".join(filter(None, method)).replace("`", ""),
        ranked=[
            (Rank.NEEDED, f"Traitors are tolerated if all runs succeed. {success}"),
            (Rank.NEEDED, tried and f"{tried}."),
            *((Rank.NEEDED, sentence) for sentence in (*pooled.values(), *agents)),
            (Rank.DEFINITION, limit),
            *rank_settings(settings),
            (Rank.NEEDED, threshold),
            (Rank.NEEDED, default_note),
        ],
        findings=[*(warning.clause for warning in warnings), *cautions],
        identity=repr((result.model, result.factors, criterion)),
        heading=write_heading(trials, words),
        brackets={
            "tolerated": [row.tolerated for row in rows],
            "safe": [row.safe for row in rows],
            "proven": [row.proven for row in rows],
        },
    )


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


def _replace_code(sentence: str) -> str:
    return re.sub("`([^`]+)`", lambda code: f"“{code[1].replace('_', ' ')}”", sentence)


def _define_success(model: type[AgreementModel]) -> str:
    """Return a sentence on the model's own criterion."""
    criterion = model.Scenario.tolerance_criterion
    if criterion.meaning:
        return f"A run succeeds if {criterion.meaning}."

    clause = f"it satisfies {join_names(list_success_columns(model))}"
    if criterion.optional:
        clause += f", and does not violate {' or '.join(criterion.optional)}"
    return f"A run succeeds if {clause.replace('_', ' ')}."
