"""What is the same in all runs of a sweep, in the sentences that an author would write below a table."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import chain
from typing import NamedTuple

import pandas as pd

from ...core.assumptions import Assumption, AssumptionKind
from ...core.parameters import Parameters
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names, plural
from ..runs.assumptions import find_assumptions
from ..runs.dependent_defaults import DependentDefault
from ..runs.fault_thresholds import find_fixed_threshold
from ..runs.moves import are_all_conducts_changed, was_conduct_replaced
from ..runs.setting_columns import find_model_class, get_field_name
from .call_settings import write_call_clauses
from .clauses import Clause, write_decisive_clause
from .default_notes import describe_defaults
from .factor_labels import factor_labels
from .factors import find_built_in_fields, find_declaring_model, name_factor
from .fixed_values import FixedSetting, build_stored_value, read_fixed_settings
from .move_sentences import state_moves
from .named_levels import define_levels
from .parts import read_parts
from .plain_values import read_calls
from .setting_clauses import find_parts, join_deeds, write_clauses, write_part_clauses
from .size_sentence import state_size

__all__ = ["SettingSentences", "form_sentences", "state_settings"]

_MECHANISMS = ("institution", "mechanism", "protocol", "rule", "procedure")  # they come first
_IN_SIZE_SENTENCE = ("network", "traitors", SHARE)
_OF_TRAITORS = {
    "traitors": ("placement", "conduct"),
    "faulty clients": ("client_conduct",),
    "faulty servers": ("server_placement", "server_conduct"),
}
_MAX_CLAUSES = 3  # in one sentence


class SettingSentences(NamedTuple):
    """The fixed settings. All but the `defaults` are typed or assumed, and must be stated. Each text can be empty."""

    names: str  # what the user's names of levels mean
    size: str
    chosen: list[str]  # clauses on what the user has set, and on the assumptions
    defaults: list[str]  # clauses on further defaults
    traitors: str
    others: str  # the settings that have no wording of their own

    def write(self) -> str:
        """Return all sentences."""
        clauses = form_sentences([*self.chosen, *self.defaults])
        return " ".join(filter(None, [self.names, self.size, *clauses, self.traitors, self.others]))


def state_settings(result: Result, runs: pd.DataFrame, shown: Collection[str] = ()) -> SettingSentences:
    """Return the size of the model, the traitors and the other settings that some runs share, unless they are `shown`.

    >>> from accord import sweep
    >>> result = sweep("generals", traitors=1, conduct="crash(at=2)", channel="loss(p=0.2)")
    >>> sentences = state_settings(result, result.runs)
    >>> sentences.size
    'There are 4 parties on a complete network, including 1 traitor.'
    >>> sentences.traitors
    'The traitor is placed at random and crashes after 2 rounds.'
    >>> sentences.chosen[:2]
    ['the protocol is Bracha', 'messages are lost with probability 0.2']
    """
    assumptions = find_assumptions(result, runs)
    settings = read_fixed_settings(result, runs, shown, assumptions)
    special = {name: settings.pop(name) for name in list(settings) if _has_own_sentence(runs, settings[name])}
    clauses = _write_clauses_by_setting(result, runs, settings)

    chosen: list[Clause] = []
    defaults: list[Clause] = []
    for name in sorted(clauses, key=lambda name: name not in _MECHANISMS):
        group = defaults if name in settings and not settings[name].is_needed else chosen
        group += clauses[name]
    chosen += map(Clause, _list_assumed_clauses(result, runs, assumptions, shown))
    defaults += map(Clause, _list_decisive_conducts(result, runs, shown))

    noun = name_factor(runs, "traitors").phrase.removeprefix("number of ")
    traitors = [*_state_deeds(runs, noun, special), *_state_conduct_notes(assumptions), state_moves(runs)]
    equations = [clause.text for clause in (*chosen, *defaults) if clause.is_equation]
    others = [_state_equations(equations), _state_stored_dependencies(runs, assumptions)]
    return SettingSentences(
        names=define_levels(result, runs, shown),
        size=state_size(result, runs, special, noun),
        chosen=_list_texts(chosen),
        defaults=[text for text in _list_texts(defaults) if text not in _list_texts(chosen)],
        traitors=" ".join(filter(None, traitors)),
        others=" ".join(filter(None, others)),
    )


def form_sentences(clauses: Sequence[str]) -> list[str]:
    """Return sentences of a few clauses each. No clause is left alone.

    >>> form_sentences(["there is no escrow", "prices are posted", "bids are shaded", "traitors collude"])
    ['There is no escrow, and prices are posted.', 'Bids are shaded, and traitors collude.']
    """
    sentences = []
    rest = list(clauses)
    while rest:
        size = 2 if len(rest) == _MAX_CLAUSES + 1 else _MAX_CLAUSES
        sentences.append(_write_sentence(rest[:size]))
        del rest[:size]
    return sentences


def _write_sentence(clauses: Sequence[str]) -> str:
    *others, last = clauses
    has_inner_joints = any(", " in clause or " and " in clause for clause in others)
    text = "; ".join(clauses) if has_inner_joints or not others else f"{', '.join(others)}, and {last}"
    return f"{text[0].upper()}{text[1:]}."


def _has_own_sentence(runs: pd.DataFrame, setting: FixedSetting) -> bool:
    """Return whether a setting belongs to the size or to the traitors. A user's Mesa model can have the same names."""
    names = [*_IN_SIZE_SENTENCE, *chain.from_iterable(_OF_TRAITORS.values())]
    has_value = setting.values[0] is not None
    return setting.name in names and has_value and bool(find_built_in_fields(runs, setting.name))


def _list_texts(clauses: Sequence[Clause]) -> list[str]:
    return list(dict.fromkeys(clause.text for clause in clauses if clause.text and not clause.is_equation))


def _write_clauses_by_setting(
    result: Result, runs: pd.DataFrame, settings: Mapping[str, FixedSetting]
) -> dict[str, list[Clause]]:
    """Return the clauses of the settings, and those on what the runs have worked out for themselves."""
    clauses = {}
    for name, setting in settings.items():
        clauses[name] = write_clauses(runs, setting, _find_users(name, settings, result.factors))
        if name == "channel" and setting.values[0] != setting.values[-1]:
            parts = find_parts(runs, setting)
            if len(parts) == 1 and not parts[0].values:
                del clauses[name]  # the title of its only parameter, which is varied, says the same

    clients, commands = (
        settings[name].values[0] if name in settings else 0 for name in ("clients", "commands")
    )
    if isinstance(clients, int) and clients > 1 and commands and find_built_in_fields(runs, "commands"):
        first = "commands" if settings["commands"].is_needed else "clients"
        del clauses["clients"], clauses["commands"]
        clauses[first] = [Clause(f"each of {clients} clients sends {plural(commands, 'command')}")]

    model = find_model_class(runs)
    if model is None:
        return clauses
    for name, clause in model.reported_assumptions.state_derived_settings(runs).items():
        if name not in result.factors:
            clauses[name] = [Clause(clause)]
    is_assumed = "f" in settings and not settings["f"].is_typed
    if not is_assumed and (threshold := find_fixed_threshold(model, runs)):
        clauses["fault threshold"] = [Clause(f"the fault threshold is f = {threshold}")]
    return clauses


def _find_users(field: str, settings: Collection[str], factors: Collection[str]) -> str:
    """Return who uses a strategy or a tactic, if the name of its field would be misleading; otherwise nothing."""
    fields = set(map(get_field_name, factors))
    if field == "trader" and fields & {"mix", "traders", "sellers"}:
        return "other traders" if fields & {"mix", "traders"} else "buyers"
    if field != "tactic" or "rivals" in {*settings, *fields}:
        return ""
    return "other parties" if "tactics" in fields else "all parties"


def _list_assumed_clauses(
    result: Result, runs: pd.DataFrame, assumptions: Sequence[Assumption], shown: Collection[str]
) -> Iterator[str]:
    """Yield the clauses on the assumptions that are not the values of fixed fields."""
    for assumption in assumptions:
        name = assumption.setting
        is_compared = name in result.factors and (name in shown or runs[name].nunique(dropna=False) > 1)
        if assumption.kind is AssumptionKind.ROLE:
            yield assumption.explanation.clause
        elif assumption.kind in (AssumptionKind.THRESHOLD, AssumptionKind.CHOICE) and is_compared:
            yield _write_decisive_clause(result, runs, name, assumption.values[0])
        elif assumption.kind is AssumptionKind.CONDUCT and not name:
            yield f"the attack of the {assumption.subject} consists of {join_names(assumption.values, 'or')}"
        if assumption.kind in (AssumptionKind.CHOICE, AssumptionKind.CONDUCT):
            yield assumption.explanation.remark
    yield from write_call_clauses(result)


def _list_decisive_conducts(result: Result, runs: pd.DataFrame, shown: Collection[str]) -> Iterator[str]:
    """Yield a clause for each compared conduct whose label lacks its decisive parameter."""
    if "conduct" not in shown or "conduct" not in result.factors or find_model_class(runs) is None:
        return
    levels_by_name: dict[str, list[str]] = {}
    for level in map(str, runs["conduct"].unique()):
        levels_by_name.setdefault(level.partition("(")[0], []).append(level)
    for name, levels in levels_by_name.items():
        is_defined = levels[0] in result._levels.get_names("conduct")
        if len(levels) == 1 and not is_defined and not was_conduct_replaced(runs, name):
            yield _write_decisive_clause(result, runs, "conduct", levels[0])


def _write_decisive_clause(result: Result, runs: pd.DataFrame, factor: str, text: str) -> str:
    """Return the clause for one of the compared parts, without what the labels or other factors show."""
    value = build_stored_value(runs, factor, text)
    if not isinstance(value, Parameters) or len(value.joined) != 1:
        return ""
    (part,) = read_parts([value], text, ())
    shown = [other.removeprefix(f"{factor}.") for other in result.factors if other.startswith(f"{factor}.")]
    named = result._levels.get_names(factor)
    for level, label in factor_labels(result, factor, keeps_typed=True).items():
        for name, parameters in read_calls(str(level) if level in named else label):
            if name == part.name:
                shown += parameters
    if any(str(level).partition("(")[0] == part.name for level in named) and part.name == "quorum":
        return ""  # the definition of the name has the size
    return write_decisive_clause(part, shown)


def _state_deeds(runs: pd.DataFrame, noun: str, settings: Mapping[str, FixedSetting]) -> Iterator[str]:
    """Yield for each kind of traitors where they are and what they do, as far as this is fixed."""
    has_one = "traitors" in runs and runs["traitors"].dtype.kind in "iu" and runs["traitors"].max() == 1
    for kind, fields in _OF_TRAITORS.items():
        is_singular = has_one and kind == "traitors"
        subject = noun if kind == "traitors" else kind
        deeds: list[str] = []
        sentences: list[str] = []
        for setting in (settings[field] for field in fields if field in settings):
            parts = find_parts(runs, setting)
            is_replaced = setting.name == "conduct" and are_all_conducts_changed(runs)
            clauses = write_part_clauses(
                runs, setting.name, parts, is_singular=is_singular and not is_replaced
            )
            texts = [clause.text for clause in clauses]
            if any(part.party for part in parts):
                sentences += form_sentences(
                    [f"at the start, {text}" for text in texts] if is_replaced else texts
                )
            elif is_replaced and texts:
                sentences.append(f"At the start, {subject} are set to {join_deeds(texts)}.")
            else:
                deeds += texts
        if deeds:
            subject = f"The {subject.removesuffix('s')}" if is_singular else subject.capitalize()
            yield f"{subject} {join_deeds(deeds)}."
        yield from sentences


def _state_conduct_notes(assumptions: Sequence[Assumption]) -> list[str]:
    notes = [note.explanation.remark for note in assumptions if note.kind is AssumptionKind.CONDUCT_NOTE]
    return form_sentences([*filter(None, notes)])


def _state_equations(equations: Sequence[str]) -> str:
    if not equations:
        return ""
    return f"The runs use {join_names(equations)}."


def _state_stored_dependencies(runs: pd.DataFrame, assumptions: Sequence[Assumption]) -> str:
    """Return the note of `write_default_note`, which only the folder knows if the model's class is not loaded."""
    if find_model_class(runs) is not None or find_declaring_model(runs) is None:
        return ""
    stored = [assumption for assumption in assumptions if assumption.kind is AssumptionKind.DEPENDENCY]
    defaults = map(DependentDefault.of, stored)
    return describe_defaults(
        runs, [default for default in defaults if runs.filter(default.factors).nunique().max() > 1]
    )
