"""Advice: what to write in place of the settings that new users try first, such as ``liars=2`` or ``n=10``.

Models and sweeps ask for advice only after they have refused their settings, so it never changes a run. Each mistake
has several fixes in `fixes.py`. The advice names the first one that the scenario accepts with the other settings.
A fix is advised only if it has an effect. If a name has several meanings, the advice lists them.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from .agent_classes import find_chosen_class
from .catalogue import Catalogue, find_catalogue
from .errors import InputError, UnknownNameError, quote_value
from .fields import list_entry_names
from .fixes import (
    COUNTS,
    TRAITOR_WORDS,
    USUAL_ENTRIES,
    Fix,
    asks_for_loss,
    find_part,
    find_sweep_argument,
    list_choosers,
    list_synonyms,
    propose_fixes,
    read_share,
    strip_affixes,
    try_build_scenario,
)
from .hints import find_terms
from .message_loss import state_loss
from .parameters import get_name_for_errors, is_of_accord
from .scenario_protocol import ScenarioLike
from .typed_text import format_as_typed

__all__ = ["COUNTS", "advise_on_settings"]


def advise_on_settings(
    kind: type[ScenarioLike], given: Mapping[str, Any], several: Collection[str] = (), noun: str = ""
) -> str:
    """Return a message that says what to write in place of some settings; empty if there is no advice.

    >>> from accord.models import Market
    >>> print(advise_on_settings(Market.Scenario, {"buyers": 8, "sellers": 5}))
    unknown market parameter 'buyers'; write valuation="smith(buyers=8, sellers=5)" in place of buyers=8, sellers=5

    Parameters
    ----------
    kind
        The class of the scenario.
    given
        The settings. In a sweep, these are the first levels of the factors.
    several
        The factors that have several levels. The advice has dots in place of their values.
    noun
        What an unknown name should be; by default, a parameter of the model.
    """
    if kind.model_config.get("extra") != "forbid":
        return ""
    given = {name: _unwrap_scalar(value) for name, value in given.items()}

    def rank_mistake(name: str) -> tuple[bool, bool]:
        """Put the network before its size, and the size before a share of it."""
        return bool(TRAITOR_WORDS.fullmatch(strip_affixes(name))), not list_synonyms(kind, name)

    wrong = [name for name, value in given.items() if _is_mistake(kind, name, value)]
    wrong.sort(key=rank_mistake)
    settings = {name: value for name, value in given.items() if name not in wrong}
    fixes: dict[str, Fix] = {}
    unknown = f"unknown {noun or f'{get_name_for_errors(kind)} parameter'} "

    for name in wrong:
        if asks_for_loss(kind, name) and not state_loss(kind, 0, {}):
            return (
                f"{unknown}{quote_value(name)}; this model has no channel, and no setting for lost messages"
            )
        proposed = propose_fixes(kind, name, given[name], settings)
        if _lacks_traitors(kind, given, several):
            proposed = _supply_traitor(proposed, given)
        possible = [fix for fix in proposed if not _is_idle(kind, fix, settings)]
        if fix := _choose_fix(kind, possible, settings):
            meanings = _list_meanings(kind, fix, possible, settings, wrong, several)
            if len(meanings) > 1:
                choices = [_describe_meaning(kind, given, name, meaning, several) for meaning in meanings]
                return f"{unknown}{quote_value(name)}; it is ambiguous, so choose among {'; '.join(choices)}"
            fix = meanings[0]
            if refusal := _find_refusal(kind, fix.target, given[name], settings):
                problem = fix.reason or f"{unknown}{quote_value(name)}"
                elsewhere = _refer_to_other_models(kind, name, given[name])
                return f"{problem}; {fix.target} refuses this value too ({refusal}){elsewhere}"
            fixes[name] = fix
            settings |= fix.settings

    for name in wrong:
        if name in fixes:
            continue
        if text := _advise_on_argument(name, given[name], name in several):
            lists_seeds = name in several and find_sweep_argument(name) == "seed"
            if lists_seeds and "model_seed" in kind.__pydantic_fields__:  # only Mesa models take a list
                text = f"list the seeds as in accord.sweep(..., seed=[3, 7]), or {text}"
            return f"{unknown}{quote_value(name)}; {text}"
        if elsewhere := _refer_to_other_models(kind, name, given[name]):
            return f"{unknown}{quote_value(name)}{elsewhere}"
        if text := _advise_on_term(kind, name):
            return f"{unknown}{quote_value(name)}; {text}"
    if not fixes:
        return "" if wrong else _suggest_usable_entries(kind, given)

    first = next((name for name in fixes if name not in kind.__pydantic_fields__), None)
    start = f"{get_name_for_errors(kind)}: " if first is None else f"{unknown}{quote_value(first)}; "
    reasons = "".join(f"{fix.reason}; " for fix in fixes.values() if fix.reason)
    new, old = _format_new_and_old(kind, given, fixes, several)
    # a model can accept a class and still fail to run it
    moves_class = any(find_chosen_class(given[name]) for name in fixes)
    condition = "if your class was designed for this model, " if moves_class else ""
    return f"{start}{reasons}{condition}write {new} in place of {old}"


def _unwrap_scalar(value: Any) -> Any:
    """Return a scalar of NumPy as a value of Python, and other values as they are."""
    return value.item() if getattr(value, "shape", None) == () else value


def _choose_fix(
    kind: type[ScenarioLike], possible: Collection[Fix], settings: Mapping[str, Any]
) -> Fix | None:
    """Return the first fix that the scenario accepts, or else one that is certain; None if there is neither."""
    # another setting can be invalid too, and then the scenario accepts no fix together with it
    for others in (settings, {}):
        for fix in possible:
            if try_build_scenario(kind, {**others, **fix.settings}):
                return fix

    # after these fixes, the scenario itself says what is wrong with the value
    for fix in possible:
        if fix.reason or fix.target in kind.__pydantic_fields__:
            return fix
    return None


def _counts_traitors(name: str) -> bool:
    """Return whether a name, valid or not, stands for the number or the share of traitors."""
    return name == "traitor_share" or bool(TRAITOR_WORDS.fullmatch(strip_affixes(name)))


def _lacks_traitors(kind: type[ScenarioLike], given: Mapping[str, Any], several: Collection[str]) -> bool:
    """Return whether a model can have traitors, but the settings ask for none."""
    fields = kind.__pydantic_fields__
    if "traitors" not in fields:
        return False

    names = [*filter(_counts_traitors, given)]
    if any(name in several for name in names):
        return False
    counts = [given[name] for name in names] or [fields["traitors"].default]
    return all(isinstance(count, int | float) and count == 0 for count in counts)


def _supply_traitor(fixes: Iterable[Fix], given: Mapping[str, Any]) -> Iterator[Fix]:
    """Add a traitor to the fixes that need one. Omit those for a conduct or placement that the user has not named."""
    parts = {"conduct", "placement"}
    for fix in fixes:
        if fix.owner in parts:
            if fix.owner in given and fix.owner not in fix.settings:
                yield fix
        elif parts & fix.settings.keys() and not any(map(_counts_traitors, [*given, *fix.settings])):
            yield fix._replace(settings={**fix.settings, "traitors": 1})
        else:
            yield fix


def _is_idle(kind: type[ScenarioLike], fix: Fix, settings: Mapping[str, Any]) -> bool:
    """Return whether the model would warn that the part which a fix changes has no effect."""
    field = "conduct" if "conduct" in fix.settings else fix.owner
    scenario = try_build_scenario(kind, {**settings, **fix.settings}) if field else None
    if scenario is None:
        return False
    idle = {caution.subject.partition("=")[0] for caution in scenario._list_idle_cautions()}
    if field in idle and field not in scenario.idle_in_baselines:  # a defence may only lack an attack
        return True
    return (fix.target or field) in idle


def _list_meanings(
    kind: type[ScenarioLike],
    first: Fix,
    possible: Collection[Fix],
    settings: Mapping[str, Any],
    mistakes: Collection[str],
    several: Collection[str],
) -> list[Fix]:
    """Return the most likely fixes, given the first one that works."""
    # as in `advise_on_settings`, another setting can be invalid too
    others = settings if try_build_scenario(kind, {**settings, **first.settings}) else {}
    if first.meaning:
        readings = {first.meaning: first}
        for fix in possible:
            is_new = fix.meaning and fix.meaning not in readings
            if is_new and try_build_scenario(kind, {**others, **fix.settings}):
                readings[fix.meaning] = fix
        return [*readings.values()]
    if not first.owner:
        return [first]

    def rate_fix(fix: Fix) -> tuple[int, bool, bool]:
        """Prefer the part that explains most mistakes, then one that is in use, then one that the user chose."""
        part = find_part(kind, fix.owner, {**settings, **fix.settings})
        parameters = getattr(type(part), "model_fields", ())
        explained = [name for name in mistakes if strip_affixes(name) in parameters]
        is_in_use = fix.owner not in fix.settings
        return len(explained), is_in_use, is_in_use and fix.owner in settings

    of_parts = [fix for fix in possible if fix.owner]
    valid = [fix for fix in of_parts if try_build_scenario(kind, {**others, **fix.settings})]
    best = max(map(rate_fix, valid))
    meanings = [fix for fix in valid if rate_fix(fix) == best]
    # `settings` has only the first level of a factor, but a later level may have the parameter
    other_factors = {*several} - {fix.owner for fix in meanings}
    meanings += [fix for fix in valid if fix.owner in other_factors]

    owner = meanings[0].owner
    is_usual = meanings[0].settings.get(owner) in USUAL_ENTRIES
    if is_usual and all(fix.owner == owner for fix in meanings):
        return meanings[:1]
    return meanings


def _describe_meaning(
    kind: type[ScenarioLike], given: Mapping[str, Any], name: str, fix: Fix, several: Collection[str]
) -> str:
    """Return the settings for one meaning of an ambiguous name."""
    new, _ = _format_new_and_old(kind, given, {name: fix}, several)
    return f"{new} for {fix.meaning}" if fix.meaning else new


def _suggest_usable_entries(kind: type[ScenarioLike], given: Mapping[str, Any]) -> str:
    """Return advice on an unknown entry if its catalogue would suggest some that the model refuses; else nothing."""
    for field, value in given.items():
        catalogue = find_catalogue(field)
        if not isinstance(catalogue, Catalogue) or not isinstance(value, str):
            continue
        if value in catalogue or find_part(kind, field, given) is not None:
            continue

        meant = catalogue.meant_by(value)
        usable = [entry for entry in meant if entry in kind.choices(field)]
        if usable and usable != meant:
            error = UnknownNameError(field, value, kind.choices(field), meant=usable)
            return f"{get_name_for_errors(kind)}: {field}: {error}"
    return ""


def _refer_to_other_models(kind: type[ScenarioLike], name: str, value: object) -> str:
    """Return a clause that names the models with a part that this built-in model lacks; empty if there are none."""
    if not is_of_accord(kind) or not isinstance(value, str):
        return ""
    if name in kind.__pydantic_fields__ or list_choosers(kind, value):
        return ""

    owners = []
    for model_name, model in find_catalogue("model").items():
        if name in model.Scenario.model_fields and try_build_scenario(model.Scenario, {name: value}):
            owners.append(model_name)
    if not owners:
        return ""
    setting = _format_setting(name, value, is_varied=False)
    return f"; this model has no replacement for {setting}, which works in {', '.join(owners)}"


def _is_mistake(kind: type[ScenarioLike], name: str, value: Any) -> bool:
    """Return whether a name is unknown, or a value is a number for a part, a percentage, or no count."""
    if name.partition(".")[0] not in kind.__pydantic_fields__:
        return True
    field = kind.__pydantic_fields__.get(name)
    if field is None:
        return False
    if name == "traitors" and isinstance(value, list | tuple):
        return True
    if field.annotation in (int, float, float | None):
        return read_share(value) is not None and (isinstance(value, str) or field.annotation is int)
    return type(value) is int and (name in ("parties", "traders") or bool(list_entry_names(field)))


def _find_refusal(kind: type[ScenarioLike], field: str, value: Any, settings: Mapping[str, Any]) -> str:
    """Return why a parameter refuses a value, both with the other settings and alone; empty if it does not."""
    if field not in kind.__pydantic_fields__ or try_build_scenario(kind, {**settings, field: value}):
        return ""
    try:
        kind(**{field: value})
    except InputError as error:
        return str(error)
    return ""


def _advise_on_term(kind: type[ScenarioLike], name: str) -> str:
    """Return how a built-in model expresses a term such as "reserve_price"; empty for other names."""
    for term in find_terms(name):
        if is_of_accord(kind) and term.model == get_name_for_errors(kind):
            return term.advice
    return ""


def _advise_on_argument(name: str, value: Any, is_varied: bool) -> str:
    """Return how to give a setting that is an argument of sweeps; empty for other names."""
    argument = find_sweep_argument(name)
    if argument is None:
        return ""
    if argument == "seed" and (is_varied or name == "seeds"):
        argument = "replicates"  # each replicate has other random numbers

    number = value if type(value) is int and not is_varied else "N"
    if argument == "out":
        number = "FOLDER"
    receiver = "the model or of accord.sweep" if argument == "seed" else "accord.sweep"
    return (
        f"give {argument}={number} as an argument of {receiver}, or "
        f"above [factors] in a study file; on the command line, write --{argument} {number}"
    )


def _format_new_and_old(
    kind: type[ScenarioLike], given: Mapping[str, Any], fixes: Mapping[str, Fix], several: Collection[str]
) -> tuple[str, str]:
    """Return the new settings and those that they replace. Python, study files and shells all read this form."""
    new = {name: value for fix in fixes.values() for name, value in fix.settings.items()}
    targets = {name: fix.target for name, fix in fixes.items() if fix.target}
    varied_targets = {name: target for name, target in targets.items() if name in several}
    varied = {*several, *varied_targets.values()} - (new.keys() - varied_targets.values())

    # a parameter joins the text of its part, because a name with a dot cannot be an argument in Python
    dotted = [name for name in new if "." in name]
    inner = [name for name in dotted if not varied & {name, name.partition(".")[0]}]
    # the text of a graph from Python has only its checksum, and cannot replace it
    inner = [name for name in inner if not _is_given_object(kind, name.partition(".")[0], given)]
    owners = dict.fromkeys(name.partition(".")[0] for name in inner)

    changed_fields = {*owners, *new} - {*fixes}
    constant = {name: value for name, value in given.items() if name not in varied}
    replaced = [*fixes, *(name for name in given if name.partition(".")[0] in changed_fields)]
    replaced = [name for name in replaced if name in {*fixes, *constant}]
    fixed = {name: value for name, value in constant.items() if name not in fixes} | new
    fixed = {name: value for name, value in fixed.items() if name not in varied}

    texts = {
        owner: format_as_typed(find_part(kind, owner, fixed) or find_part(kind, owner, new))
        for owner in owners
    }
    new = {name: value for name, value in (new | texts).items() if name not in inner}

    new_text = ", ".join(_format_setting(name, value, name in varied) for name, value in new.items())
    old_text = ", ".join(_format_setting(name, given[name], name in varied_targets) for name in replaced)
    if any(name in several and name not in varied_targets for name in replaced):
        old_text += ", and likewise for the other levels"
    return new_text, old_text


def _is_given_object(kind: type[ScenarioLike], field: str, given: Mapping[str, Any]) -> bool:
    """Return whether a part contains an object that its text names only by a checksum, as in "given(given#e113)"."""
    text = str(find_part(kind, field, given))
    return text.startswith("given(") and "#" in text


def _format_setting(name: str, value: Any, is_varied: bool) -> str:
    """Return a setting as text. Dots stand for several levels, and for a value that has no short text."""
    is_plain = type(value) in (int, float) or (isinstance(value, str) and len(value) < 200)
    return f"{name}={json.dumps(value, ensure_ascii=False) if is_plain and not is_varied else '...'}"
