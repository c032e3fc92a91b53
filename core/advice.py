"""Advice: what to write in place of the settings that new users try first, such as ``liars=2`` or ``n=10``.

Models and sweeps ask for advice only after they have refused their settings, so it never changes a run. Each mistake
has several possible fixes. The advice names the first one that the scenario accepts together with the other settings.
A part's parameter, such as `value`, is advised only if it has an effect. If several parts fit, the advice lists them.
"""

import json
import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from difflib import get_close_matches
from typing import Any, Literal, NamedTuple, get_args, get_origin

from pydantic import BeforeValidator

from .catalogue import Catalogue, find_catalogue
from .errors import InputError, UnknownNameError, quote_value
from .fields import list_entry_names
from .message_loss import LOSS_WORDS, read_loss, state_loss
from .parameters import Parameters, get_name_for_errors, get_public_name, is_of_accord, spelled
from .scenario_protocol import ScenarioLike
from .text_form import written

__all__ = ["COUNTS", "advise_on_settings"]

COUNTS = ("voters", "robots", "nodes", "threads", "processes", "countries")
"""The parameters with which some models count their parties."""

_PARTIES = re.compile(
    "|".join(COUNTS) + "|n|size|agents|parties|players|traders|members|servers|generals|miners|network"
)
_TRAITORS = re.compile("traitors|liars|faulty|faults|byzantine|adversaries|attackers|malicious|cheaters")
_SYNONYMS = {
    "topology graph g net": ("network",),
    "rounds steps periods deadline iterations ticks time duration": (
        "periods",
        "deadline",
        "rounds",
        "max_steps",
    ),
    "strategy algorithm tactic rule protocol": (
        "tactic",
        "trader",
        "rule",
        "protocol",
        "mechanism",
        "procedure",
        "institution",
        "behaviour",
        "conduct",
    ),
    "attack adversary lie behaviour behavior": ("conduct", "behaviour", "lie", "attack"),
    "mechanism auction": ("institution", "procedure"),
    "opinions initial_opinions initial_values opening inputs": ("initial",),
}
"""Words, and the parameters that they can mean, the most likely one first."""
_ARGUMENTS = {
    "seed": "seed seeds rng random_seed random_state",
    "replicates": "replicates replicate replications repetitions repeats reps runs trials",
    "workers": "workers worker jobs cores",
    "out": "out output folder",
}
"""The arguments of sweeps, and the words for them."""
_USUAL = ("ring", "complete", "uniform", "private-values")  # the entries that most users mean
_LISTED = 20  # a message repeats only shorter lists
_AFFIX = re.compile(r"\A(?:n|num|number_of|max)_(?=.)|_(?:count|share|fraction)\Z")


class _Fix(NamedTuple):
    """Settings in place of a mistake. The setting `target` has the user's value; it is empty if none has.

    If the mistake is the name of a part's parameter, `owner` is the field with this part, such as "domain".
    """

    target: str
    settings: dict[str, Any]
    reason: str = ""
    owner: str = ""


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
    given = {
        name: each.item() if getattr(each, "shape", None) == () else each for name, each in given.items()
    }
    # the network comes before its size, and the size before a share of it
    wrong = sorted(
        (name for name, value in given.items() if _is_mistake(kind, name, value)),
        key=lambda name: (bool(_TRAITORS.fullmatch(_word(name))), not _synonyms(kind, name)),
    )
    settings = {name: value for name, value in given.items() if name not in wrong}
    fixes: dict[str, _Fix] = {}
    unknown = f"unknown {noun or f'{get_name_for_errors(kind)} parameter'} "
    for name in wrong:
        if _asks_for_loss(kind, name) and not state_loss(kind, 0, {}):
            return (
                f"{unknown}{quote_value(name)}; this model has no channel, and no setting for lost messages"
            )
        possible = [
            fix
            for fix in _fixes(kind, name, given[name], settings)
            if not _lacks_traitors(kind, fix, given, several) and not _is_idle(kind, fix, settings)
        ]
        # another setting can be invalid too, and then the scenario accepts no fix together with it
        tried = (
            fix
            for others in (settings, {})
            for fix in possible
            if _try_build_scenario(kind, others | fix.settings)
        )
        # after these fixes, the scenario itself says what is wrong with the value
        certain = (fix for fix in possible if fix.reason or fix.target in kind.__pydantic_fields__)
        if fix := next(tried, None) or next(certain, None):
            meanings = _list_meanings(kind, fix, possible, settings, wrong)
            if len(meanings) > 1:
                return f"{unknown}{quote_value(name)}; {_describe_meanings(kind, meanings, settings)}"
            fix = meanings[0]
            if refusal := _refusal(kind, fix.target, given[name], settings):
                problem = fix.reason or f"{unknown}{quote_value(name)}"
                elsewhere = _refer_to_other_models(kind, name, given[name])
                return f"{problem}; {fix.target} refuses this value too ({refusal}){elsewhere}"
            fixes[name] = fix
            settings |= fix.settings
    for name in wrong:
        if name not in fixes and (text := _as_argument(name, given[name], name in several)):
            lists_seeds = name in several and _word(name) in _ARGUMENTS["seed"].split()
            if lists_seeds and "model_seed" in kind.__pydantic_fields__:  # only Mesa models take a list
                text = f"list the seeds as in accord.sweep(..., seed=[3, 7]), or {text}"
            return f"{unknown}{quote_value(name)}; {text}"
        if name not in fixes and (elsewhere := _refer_to_other_models(kind, name, given[name])):
            return f"{unknown}{quote_value(name)}{elsewhere}"
    if not fixes:
        return "" if wrong else _suggest_usable_entries(kind, given)
    first = next((name for name in fixes if name not in kind.__pydantic_fields__), None)
    start = f"{get_name_for_errors(kind)}: " if first is None else f"{unknown}{quote_value(first)}; "
    reasons = "".join(f"{fix.reason}; " for fix in fixes.values() if fix.reason)
    return f"{start}{reasons}{_replacement(kind, given, fixes, several)}"


def _lacks_traitors(
    kind: type[ScenarioLike], fix: _Fix, given: Mapping[str, Any], several: Collection[str]
) -> bool:
    """Return whether a fix is about traitors, although there are none and the user has not chosen this part."""
    fields = kind.__pydantic_fields__
    if fix.owner not in ("conduct", "placement") or "traitors" not in fields:
        return False
    if fix.owner in given and fix.owner not in fix.settings:
        return False

    names = [name for name in given if name == "traitor_share" or _TRAITORS.fullmatch(_word(name))]
    if any(name in several for name in names):
        return False
    counts = [given[name] for name in names] or [fields["traitors"].default]
    return all(isinstance(count, int | float) and count == 0 for count in counts)


def _is_idle(kind: type[ScenarioLike], fix: _Fix, settings: Mapping[str, Any]) -> bool:
    """Return whether the model would warn that the part which a fix changes has no effect."""
    scenario = _try_build_scenario(kind, {**settings, **fix.settings}) if fix.owner else None
    if scenario is None:
        return False
    starts = (f"{fix.owner}=", fix.target)
    return any(sentence.startswith(starts) for sentence in scenario.idle_settings())


def _list_meanings(
    kind: type[ScenarioLike],
    first: _Fix,
    possible: Collection[_Fix],
    settings: Mapping[str, Any],
    mistakes: Collection[str],
) -> list[_Fix]:
    """Return the most likely fixes, given the first one that works. Only parameters of parts can be ambiguous."""
    if not first.owner:
        return [first]

    def rate_fix(fix: _Fix) -> tuple[int, bool, bool]:
        """Prefer the part that explains most mistakes, then one that is in use, then one that the user chose."""
        part = _part(kind, fix.owner, {**settings, **fix.settings})
        parameters = getattr(type(part), "model_fields", ())
        explained = [name for name in mistakes if _word(name) in parameters]
        is_in_use = fix.owner not in fix.settings
        return len(explained), is_in_use, is_in_use and fix.owner in settings

    # as in `advise_on_settings`, another setting can be invalid too
    others = settings if _try_build_scenario(kind, {**settings, **first.settings}) else {}
    valid = [fix for fix in possible if fix.owner and _try_build_scenario(kind, {**others, **fix.settings})]
    best = max(map(rate_fix, valid))
    meanings = [fix for fix in valid if rate_fix(fix) == best]

    owner = meanings[0].owner
    is_usual = meanings[0].settings.get(owner) in _USUAL
    return meanings[:1] if is_usual and all(fix.owner == owner for fix in meanings) else meanings


def _describe_meanings(
    kind: type[ScenarioLike], meanings: Collection[_Fix], settings: Mapping[str, Any]
) -> str:
    """Return a clause that lists the settings for which an ambiguous name can stand."""
    texts = []
    for fix in meanings:
        part = _part(kind, fix.owner, {**settings, **fix.settings}) or _part(kind, fix.owner, fix.settings)
        texts.append(_setting(fix.owner, _text(part), is_varied=False))
    return f"several settings have such a parameter, so choose among {', '.join(texts)}"


def _suggest_usable_entries(kind: type[ScenarioLike], given: Mapping[str, Any]) -> str:
    """Return advice on an unknown entry if its catalogue would suggest some that the model refuses; else nothing."""
    for field, value in given.items():
        catalogue = find_catalogue(field)
        if not isinstance(catalogue, Catalogue) or not isinstance(value, str):
            continue
        if value in catalogue or _part(kind, field, given) is not None:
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
    if name in kind.__pydantic_fields__ or _list_choosers(kind, value):
        return ""

    owners = [
        model_name
        for model_name, model in find_catalogue("model").items()
        if name in model.Scenario.model_fields and _try_build_scenario(model.Scenario, {name: value})
    ]
    if not owners:
        return ""
    setting = _setting(name, value, is_varied=False)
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
        return _share(value) is not None and (isinstance(value, str) or field.annotation is int)
    return type(value) is int and (name in ("parties", "traders") or bool(list_entry_names(field)))


def _word(name: str) -> str:
    return _AFFIX.sub("", name.lower())


def _share(value: Any) -> float | None:
    """Return the share for which 0.2 or "20%" stands; None for other values."""
    if isinstance(value, str) and (found := re.fullmatch(r"(\d{1,3}(?:\.\d+)?) ?%", value)):
        return round(float(found[1]) / 100, 12)
    return float(value) if isinstance(value, float) and 0 < value < 1 else None


def _synonyms(kind: type[ScenarioLike], name: str) -> list[str]:
    meant = [each for words, names in _SYNONYMS.items() if _word(name) in words.split() for each in names]
    return [each for each in (_word(name), *meant) if each in kind.__pydantic_fields__ and each != name]


def _try_build_scenario(kind: type[ScenarioLike], settings: Mapping[str, Any]) -> ScenarioLike | None:
    """Return the scenario with some settings; None if they are invalid."""
    with suppress(InputError):
        return kind(**settings)
    return None


def _refusal(kind: type[ScenarioLike], field: str, value: Any, settings: Mapping[str, Any]) -> str:
    """Return why a parameter refuses a value, both with the other settings and alone; empty if it does not."""
    if field not in kind.__pydantic_fields__ or _try_build_scenario(kind, {**settings, field: value}):
        return ""
    try:
        kind(**{field: value})
    except InputError as error:
        return str(error)
    return ""


def _is_instance(part: Parameters, annotation: object) -> bool:
    """Return whether a part belongs to the class, or the union of classes, in an annotation."""
    if isinstance(annotation, type):
        return isinstance(part, annotation)
    return any(_is_instance(part, member) for member in get_args(annotation))


def _list_choosers(kind: type[ScenarioLike], value: Any) -> list[str]:
    """Return the parameters whose choices include a value, such as "quorum" or a class of the user."""
    choosers = []
    for field, info in kind.__pydantic_fields__.items():
        if get_origin(info.annotation) is Literal:
            is_known = isinstance(value, str) and value in get_args(info.annotation)
        else:
            is_choice = isinstance(value, str | type | Mapping | Parameters)
            part = _part(kind, field, {field: value}) if is_choice else None
            is_known = isinstance(part, Parameters) and _is_instance(part, info.annotation)
        if is_known:
            choosers.append(field)
    # users seldom mean these two, which also have common names such as "random"
    return sorted(choosers, key=lambda field: field in ("conduct", "placement"))


def _asks_for_loss(kind: type[ScenarioLike], name: str) -> bool:
    """Return whether an unknown name asks a built-in model or a society for lost messages."""
    is_known_model = is_of_accord(kind) or hasattr(kind, "_society")
    return is_known_model and name not in kind.__pydantic_fields__ and bool(LOSS_WORDS.fullmatch(name))


def _fix_loss(kind: type[ScenarioLike], value: Any, settings: Mapping[str, Any]) -> _Fix:
    """Return the model's own setting for lost messages. If the value has no probability, it is an example."""
    probability = _share(value) or read_loss(value)
    network = _part(kind, "network", settings) if "network" in kind.__pydantic_fields__ else None
    loss = state_loss(kind, 0.1 if probability is None else probability, {"network": network or "..."})
    reason = "" if "channel" in loss else "this model loses messages without a channel"
    return _Fix("", loss, reason)


def _part(kind: type[ScenarioLike], field: str, settings: Mapping[str, Any]) -> Any:
    """Return the part, such as the network, that some settings or the default choose; None if there is none."""
    info = kind.__pydantic_fields__[field]
    own = {name: value for name, value in settings.items() if name.partition(".")[0] == field}
    if list_entry_names(info):
        for each in info.metadata:
            if isinstance(each, BeforeValidator):
                choose: Any = each.func
                with suppress(InputError):
                    return choose(kind.merge_dotted_parameters(own).get(field, info.default))
    return None


def _fixes(kind: type[ScenarioLike], name: str, value: Any, settings: Mapping[str, Any]) -> Iterator[_Fix]:
    """Yield the possible fixes of a mistake, the most likely one first."""
    fields, word = kind.__pydantic_fields__, _word(name)
    if _TRAITORS.fullmatch(word) or (word == "traitor" and name not in (word, *fields)):
        # in a chain, a share of the computing power belongs to a traitor only together with an attack
        attack = {"attack": "selfish"} if {"share", "attack"} <= fields.keys() - settings.keys() else {}
        yield from (
            fix._replace(settings=fix.settings | attack) for fix in _for_traitors(kind, value, settings)
        )
    elif name in fields and fields[name].annotation in (float, float | None):
        yield _Fix("", {name: _share(value)}, f"{name} is a number")
    elif _asks_for_loss(kind, name):
        yield _fix_loss(kind, value, settings)
    elif _PARTIES.fullmatch(word) and type(value) is int:
        yield from _for_parties(kind, value, settings, is_one_deal=word == "parties")
    elif not _as_argument(name, value, is_varied=False):
        for field in fields:
            if word in getattr(type(_part(kind, field, settings)), "model_fields", ()):
                yield _Fix(f"{field}.{word}", {f"{field}.{word}": value}, owner=field)
        synonyms, choosers = _synonyms(kind, name), _list_choosers(kind, value)
        similar = get_close_matches(name, fields, cutoff=0.8)
        likely = [field for field in (*synonyms, *similar) if field in choosers]
        meant = likely or choosers or synonyms
        is_conduct = word == "traitor" and "conduct" in choosers
        if synonyms or is_conduct or not similar:  # a misspelt name has its own message
            yield from (_Fix(field, {field: value}) for field in meant if field not in settings)
        if name in fields or not similar:
            yield from _in_other_entries(kind, word, value)


def _for_traitors(kind: type[ScenarioLike], value: Any, settings: Mapping[str, Any]) -> Iterator[_Fix]:
    """Yield the number or the share of traitors, whichever the model needs."""
    field = next(
        (each for each in ("traitors", "liars", "share", "biased") if each in kind.__pydantic_fields__), None
    )
    if field is None:
        return
    share, wants_share = _share(value), kind.__pydantic_fields__[field].annotation is not int
    scenario = _try_build_scenario(kind, settings) or _try_build_scenario(kind, {})
    parties = scenario.count_parties() if scenario else 0
    if isinstance(value, list | tuple):
        reason = (
            f"{field} is one number; accord.sweep compares several numbers, and placement chooses the parties"
        )
        if "placement" in kind.__pydantic_fields__ and len(value) < _LISTED:
            yield _Fix("", {field: len(value), "placement": f"given(nodes={written(value)})"}, reason)
    elif share is not None and field == "traitors" and "traitor_share" in kind.__pydantic_fields__:
        target = "" if isinstance(value, str) else "traitor_share"
        yield _Fix(target, {"traitor_share": share}, "traitors is a number of parties")
    elif share is not None and not wants_share:
        reason = f"{field} is a number of parties, and {100 * share:g}% of {parties} is {share * parties:g}"
        yield from [_Fix("", {field: max(1, int(share * parties + 0.5))}, reason)] if parties else []
    elif wants_share and type(value) is int and value and parties:
        yield _Fix(
            "", {field: round(value / parties, 4)}, f"the model needs a share of its {parties} parties"
        )
    elif isinstance(value, str) and share is not None:
        yield _Fix("", {field: share})
    else:
        yield _Fix(field, {field: value})


def _for_parties(
    kind: type[ScenarioLike], number: int, settings: Mapping[str, Any], is_one_deal: bool
) -> Iterator[_Fix]:
    """Yield the settings that give a model a number of parties. With `is_one_deal`, they rather share one domain."""
    fields = kind.__pydantic_fields__
    yield from (_Fix(field, {field: number}) for field in COUNTS if field in fields)
    if "valuation" in fields:
        sides = {"valuation.buyers": number - number // 2, "valuation.sellers": number // 2}
        yield from (_Fix("", entry | sides) for entry in ({}, {"valuation": "uniform"}))
    elif "network" in fields:
        networks = [_Fix("network.n", {"network.n": number})]
        chosen = _part(kind, "network", settings)
        if sized := hasattr(chosen, "sized") and chosen.sized(number):
            networks.append(_Fix("", {"network": _text(sized)}))
        networks += [_Fix("network.n", {"network": each, "network.n": number}) for each in _USUAL[:2]]
        for fix in networks:
            shared = _Fix("", fix.settings | {"domain.parties": number})
            yield from (shared, fix) if is_one_deal else (fix, shared)


def _in_other_entries(kind: type[ScenarioLike], word: str, value: Any) -> Iterator[_Fix]:
    """Yield the entries with a name, or with such a parameter. The catalogue with most of them comes first."""
    found: list[list[_Fix]] = []
    for field in kind.__pydantic_fields__:
        names, target = kind.choices(field), f"{field}.{word}"
        if word in names and (part := _part(kind, field, {field: f"{word}({written(value)})"})):
            yield _Fix("", {field: _text(part)})
        ordered = dict.fromkeys([*(each for each in _USUAL if each in names), *names])
        possible = (_Fix(target, {field: entry, target: value}, owner=field) for entry in ordered)
        parts = ((fix, _part(kind, field, fix.settings)) for fix in possible)
        found.append([fix for fix, part in parts if word in getattr(type(part), "model_fields", ())])
    for fixes in sorted(found, key=len, reverse=True):
        yield from fixes


def _as_argument(name: str, value: Any, is_varied: bool) -> str:
    """Return how to give a setting that is an argument of sweeps; empty for other names."""
    argument = next((each for each, words in _ARGUMENTS.items() if _word(name) in words.split()), None)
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


def _text(part: Any) -> str:
    """Return the text form of a part, with the parameters that were given even if they equal their defaults."""
    return spelled(part, {get_public_name(type(part)): part.model_fields_set})


def _replacement(
    kind: type[ScenarioLike], given: Mapping[str, Any], fixes: Mapping[str, _Fix], several: Collection[str]
) -> str:
    """Return "write ... in place of ...". Python, study files and shells all read the settings in this form."""
    new = {name: value for fix in fixes.values() for name, value in fix.settings.items()}
    kept = {name: fix.target for name, fix in fixes.items() if name in several and fix.target}
    varied = {*several, *kept.values()} - (new.keys() - kept.values())
    # a parameter joins the text of its part, because a name with a dot cannot be an argument in Python
    inner = [name for name in new if "." in name and not varied & {name, name.partition(".")[0]}]
    owners = dict.fromkeys(name.partition(".")[0] for name in inner)
    replaced = [*fixes, *(name for name in given if name.partition(".")[0] in {*owners, *new} - {*fixes})]
    replaced = [name for name in replaced if name in fixes or name not in varied]
    fixed = {name: value for name, value in given.items() if name not in fixes and name not in varied} | new
    fixed = {name: value for name, value in fixed.items() if name not in varied}
    texts = {owner: _text(_part(kind, owner, fixed)) for owner in owners}
    new = {name: value for name, value in (new | texts).items() if name not in inner}

    text = (
        f"write {', '.join(_setting(name, value, name in varied) for name, value in new.items())} in place of "
        f"{', '.join(_setting(name, given[name], name in kept) for name in replaced)}"
    )
    if any(name in several and name not in kept for name in replaced):
        text += ", and likewise for the other levels"
    return text


def _setting(name: str, value: Any, is_varied: bool) -> str:
    """Return a setting as text. Dots stand for several levels, and for a value that has no short text."""
    is_plain = type(value) in (int, float) or (isinstance(value, str) and len(value) < 200)
    return f"{name}={json.dumps(value, ensure_ascii=False) if is_plain and not is_varied else '...'}"
