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
from .errors import ErrorKind, InputError, UnknownNameError, quote_value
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

# In this file, `kind` is the class of the scenario, `given` has all settings of the user, and `settings` has only those
# that are no mistakes. `several` names the factors with several levels. A part is an object with parameters of its own,
# such as the network. A `Fix` has the `settings` that replace a mistake. Its `target` is the one among them that takes
# the user's value, and if this is a parameter of a part, its `owner` is the field with that part. For example, the
# mistake `buyers=8` is a parameter of the part in the field `valuation`. A fix can also have a `reason`, which explains
# the mistake, and a `meaning`, which describes one reading of an ambiguous name.


def advise_on_settings(
    kind: type[ScenarioLike], given: Mapping[str, Any], several: Collection[str] = (), noun: str = ""
) -> InputError | None:
    """Return an error that says what to write in place of some settings; None if there is no advice.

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
    if kind.model_config.get("extra") != "forbid":  # this scenario does not refuse unknown names
        return None
    given = {name: _unwrap_scalar(value) for name, value in given.items()}

    def rank_mistake(name: str) -> tuple[bool, bool]:
        """Return the key that sorts the mistakes. A fix can build on the fixes of earlier mistakes.

        Names with a synonym, such as one for the network, come first. Other names follow, such as that of the network's
        size. Traitors come last, because their number can be a share of this size.
        """
        is_about_traitors = bool(TRAITOR_WORDS.fullmatch(strip_affixes(name)))
        has_no_synonym = not list_synonyms(kind, name)
        return is_about_traitors, has_no_synonym

    mistakes = [name for name, value in given.items() if _is_mistake(kind, name, value)]
    mistakes.sort(key=rank_mistake)
    settings = {name: value for name, value in given.items() if name not in mistakes}
    fixes: dict[str, Fix] = {}
    noun = noun or f"{get_name_for_errors(kind)} parameter"

    for name in mistakes:
        # `state_loss` returns the setting with which the model loses messages, which is empty if it has none
        if asks_for_loss(kind, name) and not state_loss(kind, 0, {}):
            return _refuse_name(
                kind, noun, name, "this model has no channel, and no setting for lost messages"
            )
        proposed = propose_fixes(kind, name, given[name], settings)
        if _lacks_traitors(kind, given, several):
            proposed = _supply_traitor(proposed, given)
        effective = [fix for fix in proposed if not _has_no_effect(kind, fix, settings)]
        fix = _choose_fix(kind, effective, settings)
        if fix is None:
            continue

        meanings = _list_meanings(kind, fix, effective, settings, mistakes, several)
        if len(meanings) > 1:
            choices = [_describe_meaning(kind, given, name, meaning, several) for meaning in meanings]
            return _refuse_name(kind, noun, name, f"it is ambiguous, so choose among {'; '.join(choices)}")
        fix = meanings[0]
        if refusal := _find_refusal(kind, fix.target, given[name], settings):
            error = InputError(fix.reason, setting=name) if fix.reason else _refuse_name(kind, noun, name)
            error = error.add_fix(f"{fix.target} refuses this value too ({refusal})")
            return error.add_fix(_refer_to_other_models(kind, name, given[name]))
        fixes[name] = fix
        settings |= fix.settings

    for name in mistakes:
        if name in fixes:
            continue
        if clause := _advise_without_fix(kind, name, given[name], is_varied=name in several):
            return _refuse_name(kind, noun, name, clause)
    if not mistakes:
        return _suggest_usable_entries(kind, given)
    if not fixes:
        return None
    return _advise_fixes(kind, given, fixes, several, noun)


def _refuse_name(kind: type[ScenarioLike], noun: str, name: str, fix: str = "") -> InputError:
    """Return the error for a name that the scenario does not have. `noun` says what the name should be."""
    values = {"noun": noun, "name": name, "suggestions": (), "owner": get_name_for_errors(kind)}
    sentence = f"unknown {noun} {quote_value(name)}"
    return InputError(sentence, fix, kind=ErrorKind.UNKNOWN_PARAMETER, setting=name, values=values)


def _advise_without_fix(kind: type[ScenarioLike], name: str, value: Any, is_varied: bool) -> str:
    """Return a clause that advises on a mistake without a fix; empty if there is no advice."""
    if advice := _advise_on_argument(name, value, is_varied):
        lists_seeds = is_varied and find_sweep_argument(name) == "seed"
        if lists_seeds and "model_seed" in kind.__pydantic_fields__:  # only Mesa models take a list
            advice = f"list the seeds as in accord.sweep(..., seed=[3, 7]), or {advice}"
        return advice
    return _refer_to_other_models(kind, name, value) or _advise_on_term(kind, name)


def _advise_fixes(
    kind: type[ScenarioLike],
    given: Mapping[str, Any],
    fixes: Mapping[str, Fix],
    several: Collection[str],
    noun: str,
) -> InputError:
    """Return the error that advises some fixes, which are given by the names of their mistakes."""
    reasons = "".join(f"{fix.reason}; " for fix in fixes.values() if fix.reason)
    new, old = _format_new_and_old(kind, given, fixes, several)
    # a model can accept a class and still fail to run it
    moves_class = any(find_chosen_class(given[name]) for name in fixes)
    condition = "if your class was designed for this model, " if moves_class else ""
    advice = f"{reasons}{condition}write {new} in place of {old}"

    first_unknown = next((name for name in fixes if name not in kind.__pydantic_fields__), None)
    if first_unknown is not None:
        return _refuse_name(kind, noun, first_unknown, advice)
    return InputError(advice, setting=next(iter(fixes)), owners=[get_name_for_errors(kind)])


def _unwrap_scalar(value: Any) -> Any:
    """Return a scalar of NumPy as a value of Python, and other values as they are."""
    return value.item() if getattr(value, "shape", None) == () else value


def _choose_fix(
    kind: type[ScenarioLike], possible: Collection[Fix], settings: Mapping[str, Any]
) -> Fix | None:
    """Return the first fix that the scenario accepts.

    If it accepts none, return the first fix that has a reason or whose target is a field; None if there is none.
    """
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
    """Yield the fixes, adapted to settings that have no traitors.

    A fix for a parameter of the traitors' conduct or placement stays only if the user chose this part and the fix keeps
    it. Another fix that chooses such a part also gets `traitors=1`, unless the number of traitors is already set.
    """
    traitor_parts = {"conduct", "placement"}
    for fix in fixes:
        chooses_traitor_part = not traitor_parts.isdisjoint(fix.settings)
        has_traitor_count = any(_counts_traitors(name) for name in [*given, *fix.settings])
        if fix.owner in traitor_parts:
            if fix.owner in given and fix.owner not in fix.settings:
                yield fix
        elif chooses_traitor_part and not has_traitor_count:
            yield fix._replace(settings={**fix.settings, "traitors": 1})
        else:
            yield fix


def _has_no_effect(kind: type[ScenarioLike], fix: Fix, settings: Mapping[str, Any]) -> bool:
    """Return whether the model would warn that the part which a fix changes has no effect."""
    field = "conduct" if "conduct" in fix.settings else fix.owner
    scenario = try_build_scenario(kind, {**settings, **fix.settings}) if field else None
    if scenario is None:
        return False
    # A setting is idle if it has no effect.
    idle_settings = {caution.subject for caution in scenario._list_idle_cautions()}
    # The fields in `idle_in_baselines` may be idle on purpose, such as a defence in a run without an attack.
    if field in idle_settings and field not in scenario.idle_in_baselines:
        return True
    return (fix.target or field) in idle_settings


def _list_meanings(
    kind: type[ScenarioLike],
    first: Fix,
    possible: Collection[Fix],
    settings: Mapping[str, Any],
    mistakes: Collection[str],
    several: Collection[str],
) -> list[Fix]:
    """Return the fixes among which the user must choose; a single one unless the mistake is ambiguous.

    `first` is the result of `_choose_fix`. If it names its meaning, the result has one fix for each meaning. If it sets
    a parameter of a part, the result has the fixes for the most likely parts with this parameter.
    """
    # as in `_choose_fix`, leave out the other settings if one of them is invalid too
    other_settings = settings if try_build_scenario(kind, {**settings, **first.settings}) else {}
    if first.meaning:
        fix_by_meaning = {first.meaning: first}
        for fix in possible:
            is_new = fix.meaning and fix.meaning not in fix_by_meaning
            if is_new and try_build_scenario(kind, {**other_settings, **fix.settings}):
                fix_by_meaning[fix.meaning] = fix
        return [*fix_by_meaning.values()]
    if not first.owner:
        return [first]

    def rate_fix(fix: Fix) -> tuple[int, bool, bool]:
        """Prefer the part that explains most mistakes, then one that is in use, then one that the user chose."""
        part = find_part(kind, fix.owner, {**settings, **fix.settings})
        parameters = getattr(type(part), "model_fields", ())
        explained = [name for name in mistakes if strip_affixes(name) in parameters]
        is_in_use = fix.owner not in fix.settings
        is_chosen_by_user = is_in_use and fix.owner in settings
        return len(explained), is_in_use, is_chosen_by_user

    fixes_of_parts = [fix for fix in possible if fix.owner]
    valid = [fix for fix in fixes_of_parts if try_build_scenario(kind, {**other_settings, **fix.settings})]
    best_rating = max(map(rate_fix, valid))
    meanings = [fix for fix in valid if rate_fix(fix) == best_rating]
    # `settings` has only the first level of a factor, but a later level may have the parameter
    other_factors = {*several} - {fix.owner for fix in meanings}
    meanings += [fix for fix in valid if fix.owner in other_factors]

    # If all meanings only choose different entries for one part, and the first is a usual one, advise only that one.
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


def _suggest_usable_entries(kind: type[ScenarioLike], given: Mapping[str, Any]) -> InputError | None:
    """Return an error about an unknown name of a part, which suggests only parts that this model accepts.

    The result is None if the catalogue's own suggestions are all usable, or if none of them is.
    """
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
            return InputError.of(error).but(setting=field).add_owners(get_name_for_errors(kind), field)
    return None


def _refer_to_other_models(kind: type[ScenarioLike], name: str, value: object) -> str:
    """Return a clause that names the models with a part that this built-in model lacks; empty if there are none."""
    if not is_of_accord(kind) or not isinstance(value, str):
        return ""
    # `list_choosers` returns the parameters of this model that accept the value.
    if name in kind.__pydantic_fields__ or list_choosers(kind, value):
        return ""

    other_models = []
    for model_name, model in find_catalogue("model").items():
        if name in model.Scenario.model_fields and try_build_scenario(model.Scenario, {name: value}):
            other_models.append(model_name)
    if not other_models:
        return ""
    setting = _format_setting(name, value, is_varied=False)
    return f"this model has no replacement for {setting}, which works in {', '.join(other_models)}"


def _is_mistake(kind: type[ScenarioLike], name: str, value: Any) -> bool:
    """Return whether a setting is a mistake for which there can be advice.

    These are an unknown name, a list in place of the number of traitors, a percentage in place of a number, a share in
    place of a count, and a whole number in place of a part.
    """
    if _get_field(name) not in kind.__pydantic_fields__:
        return True
    field = kind.__pydantic_fields__.get(name)
    if field is None:  # a parameter of a part, such as "network.n"
        return False
    if name == "traitors" and isinstance(value, list | tuple):
        return True
    if field.annotation in (int, float, float | None):
        is_share = read_share(value) is not None  # such as 0.2 or "20%"
        is_percentage = is_share and isinstance(value, str)
        return is_percentage or (is_share and field.annotation is int)
    if type(value) is not int:
        return False
    # a field takes parts if it has a catalogue with named entries
    return name in ("parties", "traders") or bool(list_entry_names(field))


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

    shown_value = value if type(value) is int and not is_varied else "N"
    if argument == "out":
        shown_value = "FOLDER"
    receiver = "the model or of accord.sweep" if argument == "seed" else "accord.sweep"
    return (
        f"give {argument}={shown_value} as an argument of {receiver}, or "
        f"above [factors] in a study file; on the command line, write --{argument} {shown_value}"
    )


def _format_new_and_old(
    kind: type[ScenarioLike], given: Mapping[str, Any], fixes: Mapping[str, Fix], several: Collection[str]
) -> tuple[str, str]:
    """Return the new settings and those that they replace. Python, study files and shells all read this form."""
    new = {name: value for fix in fixes.values() for name, value in fix.settings.items()}

    # A new setting has several levels only if it takes the value of a mistake that has several levels.
    target_by_varied_mistake = {
        name: fix.target for name, fix in fixes.items() if fix.target and name in several
    }
    untouched_factors = set(several) - set(new)
    varied = untouched_factors | set(target_by_varied_mistake.values())

    merged = [name for name in new if _can_merge_into_part(kind, name, given, varied)]
    owners = dict.fromkeys(_get_field(name) for name in merged)  # the fields of their parts, in order

    # The advice replaces the mistakes, and the user's other settings with one level in the fields that change.
    changed_fields = {*owners, *new} - set(fixes)
    constant = {name: value for name, value in given.items() if name not in varied}
    in_changed_fields = [name for name in given if _get_field(name) in changed_fields]
    replaced = [*fixes, *(name for name in in_changed_fields if name in fixes or name in constant)]

    # Build each part that takes merged parameters from the corrected settings, or else from the new ones alone.
    corrected = {name: value for name, value in constant.items() if name not in fixes}
    corrected |= {name: value for name, value in new.items() if name not in varied}
    advised = {name: value for name, value in new.items() if name not in merged}
    for owner in owners:
        part = find_part(kind, owner, corrected) or find_part(kind, owner, new)
        advised[owner] = format_as_typed(part)

    new_text = ", ".join(_format_setting(name, value, name in varied) for name, value in advised.items())
    old_text = ", ".join(
        _format_setting(name, given[name], name in target_by_varied_mistake) for name in replaced
    )
    shows_only_first_level = any(
        name in several and name not in target_by_varied_mistake for name in replaced
    )
    if shows_only_first_level:
        old_text += ", and likewise for the other levels"
    return new_text, old_text


def _can_merge_into_part(
    kind: type[ScenarioLike], name: str, given: Mapping[str, Any], varied: Collection[str]
) -> bool:
    """Return whether a setting such as "network.n" can be written inside the text of its part, as in "ring(n=9)".

    The advice prefers this form, because a name with a dot cannot be an argument in Python. It is impossible if the
    setting or the part has several levels, and for a graph from Python, whose text has only its checksum.
    """
    field = _get_field(name)
    if "." not in name or name in varied or field in varied:
        return False
    return not _is_given_object(kind, field, given)


def _get_field(name: str) -> str:
    """Return the field of the scenario to which a setting belongs, such as "network" for "network.n"."""
    return name.partition(".")[0]


def _is_given_object(kind: type[ScenarioLike], field: str, given: Mapping[str, Any]) -> bool:
    """Return whether a part contains an object that its text names only by a checksum, as in "given(given#e113)"."""
    text = str(find_part(kind, field, given))
    return text.startswith("given(") and "#" in text


def _format_setting(name: str, value: Any, is_varied: bool) -> str:
    """Return a setting as text. Dots stand for several levels, and for a value that has no short text."""
    has_short_text = type(value) in (int, float) or (isinstance(value, str) and len(value) < 200)
    if is_varied or not has_short_text:
        return f"{name}=..."
    return f"{name}={json.dumps(value, ensure_ascii=False)}"
