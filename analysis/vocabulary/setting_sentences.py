"""What is the same in all runs of a sweep, in the sentences that an author would write below a table."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

import pandas as pd

from ...core.assumptions import Assumption, AssumptionKind
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names, plural
from ..runs.assumptions import find_assumptions
from ..runs.dependent_defaults import DependentDefault
from ..runs.fault_thresholds import find_fixed_threshold
from ..runs.setting_columns import find_model_class, get_field_name
from .call_settings import write_call_clauses
from .clauses import Clause
from .compared_parts import list_decisive_conducts, state_decisive_parameter
from .default_limit import state_solved_runs, write_default_limit_clause
from .default_notes import describe_defaults
from .factors import find_built_in_fields, find_declaring_model, name_factor
from .fixed_values import FixedSetting, read_fixed_settings
from .level_phrases import write_level_phrase
from .named_levels import define_levels
from .own_parameters import list_compared_parameters
from .sentences import form_sentences
from .setting_clauses import find_parts, write_clauses
from .size_sentence import state_size
from .traitor_sentences import FIELDS_OF_TRAITORS, state_traitors

__all__ = ["SettingSentences", "state_settings"]

_MECHANISMS = ("institution", "mechanism", "protocol", "rule", "procedure")  # they come first
_OVERRIDES = {
    "trader": ("mix", "traders", "sellers"),
    "tactic": ("tactics",),
}  # these replace it for some parties
_MAX_LEVELS_IN_SCOPE = 3
_IN_SIZE_SENTENCE = ("network", "traitors", SHARE)


class SettingSentences(NamedTuple):
    """The fixed settings. All but the `defaults` are typed or assumed, and must be stated. Each text can be empty."""

    names: str  # what the user's names of levels mean
    size: str
    chosen: list[str]  # clauses on what the user has set, and on the assumptions
    defaults: list[str]  # clauses on further defaults
    traitors: str
    others: str  # the settings that have no wording of their own, and the solved runs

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
    noun = name_factor(runs, "traitors").phrase.removeprefix("number of ")
    size = state_size(result, runs, special, noun)
    if "network.n" in settings and size.startswith(f"There are {settings['network.n'].values[0]} "):
        del settings["network.n"]
    clauses = _write_clauses_by_setting(result, runs, settings)

    chosen: list[Clause] = []
    defaults: list[Clause] = []
    for name in _order_settings(clauses):
        group = defaults if name in settings and not settings[name].is_needed else chosen
        group += clauses[name]
    chosen += map(Clause, _list_assumed_clauses(result, runs, assumptions, shown))
    chosen += map(Clause, list_compared_parameters(result, runs, shown))
    defaults += map(Clause, list_decisive_conducts(result, runs, shown))

    equations = [clause.text for clause in (*chosen, *defaults) if clause.is_equation]
    others = [
        _state_equations(equations),
        _state_stored_dependencies(runs, assumptions),
        state_solved_runs(runs),
    ]
    return SettingSentences(
        names=define_levels(result, runs, shown),
        size=size,
        chosen=_list_texts(chosen),
        defaults=[text for text in _list_texts(defaults) if text not in _list_texts(chosen)],
        traitors=state_traitors(runs, noun, special, assumptions),
        others=" ".join(filter(None, others)),
    )


def _has_own_sentence(runs: pd.DataFrame, setting: FixedSetting) -> bool:
    """Return whether a setting belongs to the size or to the traitors. A user's Mesa model can have the same names."""
    names = [*_IN_SIZE_SENTENCE, *FIELDS_OF_TRAITORS]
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
        written = write_clauses(runs, setting, _find_users(name, settings, result.factors))
        clauses[name] = [_add_scope(result, clause, setting) for clause in written]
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


def _order_settings(names: Collection[str]) -> list[str]:
    """Put the mechanism first, and the strategy of "the other traders" right after those of some traders."""
    ordered = sorted(names, key=lambda name: name not in _MECHANISMS)
    for field, overrides in _OVERRIDES.items():
        stated = [name for name in ordered if name in overrides]
        if field in ordered and stated:
            ordered.remove(field)
            ordered.insert(ordered.index(stated[-1]) + 1, field)
    return ordered


def _add_scope(result: Result, clause: Clause, setting: FixedSetting) -> Clause:
    """Add the levels at which a setting applies, if there are others."""
    if setting.scope is None or setting.scope.factor not in result.factors:
        return clause
    factor, levels = setting.scope
    is_for_rest = get_field_name(factor) in _OVERRIDES.get(setting.name, ())
    if is_for_rest or setting.name == "relay":  # these clauses have their own condition
        return clause
    if len(levels) > _MAX_LEVELS_IN_SCOPE:
        return clause._replace(text=f"{clause.text} (where this applies)")
    phrases = [write_level_phrase(result, factor, level) for level in levels]
    return clause._replace(text=f"{clause.text} (only {join_names(phrases, 'or')})")


def _find_users(field: str, settings: Mapping[str, FixedSetting], factors: Collection[str]) -> str:
    """Return who uses a strategy or a tactic, if the name of its field would be misleading; otherwise nothing."""
    fields = set(map(get_field_name, factors))
    overrides = fields.intersection(_OVERRIDES.get(field, ()))
    # "the other traders" needs a clause on the first ones
    are_stated = all(
        name in settings and len(set(map(str, settings[name].values))) == 1 for name in overrides
    )
    if field == "trader" and overrides:
        if overrides == {"sellers"}:
            return "buyers"
        return "other traders" if are_stated else "traders by default"
    if field != "tactic" or "rivals" in {*settings, *fields}:
        return ""
    if overrides:
        return "other parties" if are_stated else "parties by default"
    return "all parties"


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
            yield state_decisive_parameter(result, runs, name, assumption.values[0])
        elif assumption.kind is AssumptionKind.CONDUCT and not name:
            yield f"the attack of the {assumption.subject} consists of {join_names(assumption.values, 'or')}"
        if assumption.kind in (AssumptionKind.CHOICE, AssumptionKind.CONDUCT):
            yield assumption.explanation.remark
    yield from write_call_clauses(result)
    if "max_steps" not in shown:
        yield write_default_limit_clause(result, runs)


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
