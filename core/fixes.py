"""Fixes: the settings that a user may have meant by an unknown name. `advice.py` chooses among them."""

# In this file, `kind` is the scenario class of a model, and its fields are the model's parameters. Some fields have a
# catalogue of named entries, such as "ring" for `network`. The object of an entry is a part of the scenario. It has
# parameters of its own, which a dotted name such as "network.n" sets.
#
# A fix is only a proposal, which can be invalid. `word` is always the user's name without its affixes.

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from difflib import get_close_matches
from typing import Any, Literal, NamedTuple, get_args, get_origin

from pydantic import BeforeValidator

from .errors import InputError
from .fields import list_entry_names
from .hints import find_terms
from .message_loss import LOSS_WORDS, read_loss, state_loss
from .parameters import Parameters, is_of_accord
from .scenario_protocol import ScenarioLike
from .text_form import written
from .typed_text import format_as_typed

__all__ = [
    "COUNTS",
    "TRAITOR_WORDS",
    "USUAL_ENTRIES",
    "Fix",
    "asks_for_loss",
    "find_part",
    "find_sweep_argument",
    "list_choosers",
    "list_synonyms",
    "propose_fixes",
    "read_share",
    "strip_affixes",
    "try_build_scenario",
]

COUNTS = ("voters", "robots", "nodes", "threads", "processes", "countries")
"""The parameters with which some models count their parties."""

_PARTY_WORDS = re.compile(
    "|".join(COUNTS) + "|n|size|agents|parties|players|traders|members|servers|generals|miners|network"
)
TRAITOR_WORDS = re.compile("traitors|liars|faulty|faults|byzantine|adversaries|attackers|malicious|cheaters")
_DURATION_FIELDS = ("periods", "deadline", "rounds", "max_steps")
_STRATEGY_FIELDS = ("tactic", "trader", "rule", "protocol", "mechanism", "procedure", "institution")
_SYNONYMS = {
    "topology graph g net": ("network",),
    "rounds steps periods deadline iterations ticks time duration": _DURATION_FIELDS,
    "strategy algorithm tactic rule protocol": (*_STRATEGY_FIELDS, "behaviour", "conduct"),
    "attack adversary lie behaviour behavior": ("conduct", "behaviour", "lie", "attack"),
    "mechanism auction auction_type auction_format": ("institution", "procedure"),
    "opinions initial_opinions initial_values opening inputs": ("initial",),
}
"""The key lists words, separated by spaces. The value has the parameters that they can mean, the most likely first."""
_SIDE_WORD = re.compile(r"(?P<side>buyer|seller)s?(?:_\w+)?")  # such as "buyers" or "seller_strategy"
_SWEEP_ARGUMENTS = {
    "seed": "seed seeds rng random_seed random_state",
    "replicates": "replicates replicate replications repetitions repeats reps runs trials",
    "workers": "workers worker jobs cores",
    "out": "out output folder",
}
"""The arguments of sweeps, and the words for them."""
USUAL_ENTRIES = ("ring", "complete", "uniform", "private-values")  # the entries that most users mean
_MAX_QUOTED_LIST_LENGTH = 20  # a message repeats only shorter lists
# a prefix such as "num_", or a suffix such as "_count"
_AFFIX = re.compile(r"\A(?:n|num|number_of|max)_(?=.)|_(?:count|share|fraction)\Z")


class Fix(NamedTuple):
    """Settings in place of a mistake. The setting `target` has the user's value; it is empty if none has.

    If the mistake is the name of a part's parameter, `owner` is the field with this part, such as "domain". If the
    mistake can be read in several ways, `meaning` describes this reading, as in "the number of parties".
    """

    target: str
    settings: dict[str, Any]
    reason: str = ""
    owner: str = ""
    meaning: str = ""


def propose_fixes(
    kind: type[ScenarioLike], name: str, value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield the possible fixes of a mistake, the most likely one first.

    The mistake is the setting ``name=value`` for the scenario class `kind`, and `settings` are the other settings.
    """
    fields = kind.__pydantic_fields__
    word = strip_affixes(name)
    # a name such as traitor_count asks for a number, but the bare word "traitor" can mean a conduct
    is_traitor_with_affix = word == "traitor" and name not in (word, *fields)
    counts_traitors = TRAITOR_WORDS.fullmatch(word) or is_traitor_with_affix
    side_match = _SIDE_WORD.fullmatch(word)

    if counts_traitors:
        # in the model of a blockchain, `share` is the computing power of an attacker, so the fix also sets an attack
        unset_fields = fields.keys() - settings.keys()
        attack = {"attack": "selfish"} if {"share", "attack"} <= unset_fields else {}
        for fix in _propose_traitor_counts(kind, value, settings):
            yield fix._replace(settings=fix.settings | attack)
    elif name in fields and fields[name].annotation in (float, float | None):
        yield Fix("", {name: read_share(value)}, f"{name} is a number")
    elif asks_for_loss(kind, name):
        yield _build_loss_fix(kind, value, settings)
    elif _PARTY_WORDS.fullmatch(word) and type(value) is int:
        if word == "size":
            for fix in _propose_parameters_in_use(kind, word, value, settings):
                yield fix._replace(meaning=f"the parameter of the {fix.owner}")
        for fix in _propose_party_counts(kind, value, settings, is_one_deal=word == "parties"):
            yield fix._replace(meaning="the number of parties")
    elif side_match and list_choosers(kind, value):
        yield from _propose_for_side(kind, side_match["side"], value, settings)
    elif not find_sweep_argument(name):
        yield from _propose_parameters_in_use(kind, word, value, settings)
        yield from _propose_for_term(kind, name, value, settings)
        yield from _propose_other_fields(kind, name, value, settings)


def _propose_other_fields(
    kind: type[ScenarioLike], name: str, value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield the fields that the name can mean or that accept the value, and then entries of their catalogues."""
    fields = kind.__pydantic_fields__
    word = strip_affixes(name)
    synonyms = list_synonyms(kind, name)
    accepting = list_choosers(kind, value)  # the fields whose choices include the value
    similar = get_close_matches(name, fields, cutoff=0.8)  # the fields with almost the same spelling

    # the best candidates fit both the name and the value; the next best fit only the value, or only the name
    fitting_name_and_value = [field for field in (*synonyms, *similar) if field in accepting]
    candidates = fitting_name_and_value or accepting or synonyms
    is_conduct = word == "traitor" and "conduct" in accepting
    is_only_misspelt = bool(similar) and not synonyms and not is_conduct
    if not is_only_misspelt:  # a misspelt name has its own message
        yield from (Fix(field, {field: value}) for field in candidates if field not in settings)
    if name in fields or not similar:
        yield from _propose_named_entries(kind, word, value, settings)
        yield from _propose_other_entries(kind, word, value)


def _propose_parameters_in_use(
    kind: type[ScenarioLike], word: str, value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield a fix for each chosen or default part that has a parameter with this name."""
    for field in kind.__pydantic_fields__:
        if _has_parameter(find_part(kind, field, settings), word):
            yield Fix(f"{field}.{word}", {f"{field}.{word}": value}, owner=field)


def _has_parameter(part: object, name: str) -> bool:
    return name in getattr(type(part), "model_fields", ())


def _propose_for_term(
    kind: type[ScenarioLike], name: str, value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield the parameters of the model and of its parts for which a term such as "patience" stands."""
    for term in find_terms(name):
        parameter, *other_meanings = term.names
        # skip a term that is ambiguous, or that is already accord's name for the parameter
        if other_meanings or parameter == strip_affixes(name):
            continue
        if parameter in kind.__pydantic_fields__ and parameter not in settings:
            yield Fix(parameter, {parameter: value})
        yield from _propose_parameters_in_use(kind, parameter, value, settings)


def _propose_for_side(
    kind: type[ScenarioLike], side: str, value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield the settings that give a strategy or a conduct only to the buyers, or only to the sellers."""
    accepting = list_choosers(kind, value)
    # in a negotiation, the first party has `tactic` and the others have `rivals`
    if "rivals" in accepting:
        field = "tactic" if side == "buyer" else "rivals"
        yield Fix(field, {field: value}, f"in the domain trade, the {side} uses {field}")
    elif "sellers" in accepting and side == "seller":
        yield Fix("sellers", {"sellers": value})
    elif "trader" in accepting and "sellers" in accepting:
        # The buyers are meant. `trader` also applies to the sellers, unless `sellers` states their present strategy.
        current_strategy = settings.get("trader") or _find_default_trader(kind, settings)
        sellers = {} if "sellers" in settings else {"sellers": current_strategy}
        yield Fix("trader", {"trader": value, **sellers})
    elif "conduct" in accepting and "conduct" not in settings and kind.has_buyers_and_sellers:
        yield Fix("conduct", {"conduct": value, "placement": side})


def _find_default_trader(kind: type[ScenarioLike], settings: Mapping[str, Any]) -> object:
    """Return the trader that the other settings bring, or the declared one if they ask for a trader."""
    try:
        return str(vars(kind(**settings))["trader"])
    except InputError:
        return kind.__pydantic_fields__["trader"].default


def _propose_named_entries(
    kind: type[ScenarioLike], word: str, value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield the entries with this name. In ``crash=2``, the number can be a parameter or count the traitors."""
    fields = kind.__pydantic_fields__
    can_count_traitors = type(value) is int and "traitors" in fields and "traitors" not in settings
    for field in fields:
        if word not in kind.choices(field):
            continue
        if field == "conduct" and can_count_traitors:
            yield Fix("traitors", {field: word, "traitors": value}, meaning="the number of such traitors")
        text_form = f"{word}({written(value)})"  # such as "crash(2)"
        if part := find_part(kind, field, {field: text_form}):
            yield Fix("", {field: format_as_typed(part)}, meaning=f"the parameter of {word}")


def _propose_traitor_counts(
    kind: type[ScenarioLike], value: Any, settings: Mapping[str, Any]
) -> Iterator[Fix]:
    """Yield the number or the share of traitors, whichever the model needs."""
    fields = kind.__pydantic_fields__
    # models have different names for the field that says how many parties misbehave
    field = next((name for name in ("traitors", "liars", "share", "biased") if name in fields), None)
    if field is None:
        return

    share = read_share(value)
    wants_share = fields[field].annotation is not int
    scenario = try_build_scenario(kind, settings) or try_build_scenario(kind, {})
    party_count = scenario.count_parties() if scenario else 0

    if isinstance(value, list | tuple):  # the user may have listed the nodes of the traitors
        reason = (
            f"{field} is one number; accord.sweep compares several numbers, and placement chooses the parties"
        )
        if "placement" in fields and len(value) < _MAX_QUOTED_LIST_LENGTH:
            yield Fix("", {field: len(value), "placement": f"given(nodes={written(value)})"}, reason)
    elif share is not None and field == "traitors" and "traitor_share" in fields:
        # a text such as "20%" becomes 0.2, so no setting then has the user's own value
        target = "" if isinstance(value, str) else "traitor_share"
        yield Fix(target, {"traitor_share": share}, "traitors is a number of parties")
    elif share is not None and not wants_share:  # convert a share to a count
        reason = f"{field} is a number of parties, and {100 * share:g}% of {party_count} is {share * party_count:g}"
        if party_count:
            rounded = int(share * party_count + 0.5)
            yield Fix("", {field: max(1, rounded)}, reason)
    elif wants_share and type(value) is int and value and party_count:  # convert a count to a share
        reason = f"the model needs a share of its {party_count} parties"
        yield Fix("", {field: round(value / party_count, 4)}, reason)
    elif isinstance(value, str) and share is not None:  # convert a percentage to a share
        yield Fix("", {field: share})
    else:
        yield Fix(field, {field: value})


def _propose_party_counts(
    kind: type[ScenarioLike], number: int, settings: Mapping[str, Any], is_one_deal: bool
) -> Iterator[Fix]:
    """Yield the settings that give a model a number of parties.

    Each fix of the network has a variant that also sets `domain.parties`, so that all parties negotiate one deal.
    With `is_one_deal`, the user probably wants this variant, and it comes first.
    """
    fields = kind.__pydantic_fields__
    yield from (Fix(field, {field: number}) for field in COUNTS if field in fields)
    if "valuation" in fields:  # a market, whose parties are divided into buyers and sellers
        sides = {"valuation.buyers": number - number // 2, "valuation.sellers": number // 2}
        yield Fix("", dict(sides))
        yield Fix("", {"valuation": "uniform", **sides})
    elif "network" in fields:
        network_fixes = [Fix("network.n", {"network.n": number})]
        network = find_part(kind, "network", settings)
        resized = network.sized(number) if hasattr(network, "sized") else None
        if resized:
            network_fixes.append(Fix("", {"network": format_as_typed(resized)}))
        topologies = USUAL_ENTRIES[:2]  # ring and complete
        network_fixes += [Fix("network.n", {"network": name, "network.n": number}) for name in topologies]
        for fix in network_fixes:
            with_one_domain = Fix("", fix.settings | {"domain.parties": number})
            yield from (with_one_domain, fix) if is_one_deal else (fix, with_one_domain)


def _propose_other_entries(kind: type[ScenarioLike], word: str, value: Any) -> Iterator[Fix]:
    """Yield fixes that choose an entry which has a parameter named `word`, and give it the value.

    The fixes are grouped by field, and the field with the most such entries comes first.
    """
    by_field: list[list[Fix]] = []
    for field in kind.__pydantic_fields__:
        names = kind.choices(field)
        target = f"{field}.{word}"
        usual_names = [name for name in USUAL_ENTRIES if name in names]
        fixes = []
        for entry in dict.fromkeys([*usual_names, *names]):
            fix = Fix(target, {field: entry, target: value}, owner=field)
            if _has_parameter(find_part(kind, field, fix.settings), word):
                fixes.append(fix)
        by_field.append(fixes)
    for fixes in sorted(by_field, key=len, reverse=True):
        yield from fixes


def asks_for_loss(kind: type[ScenarioLike], name: str) -> bool:
    """Return whether an unknown name asks a built-in model or a society for lost messages."""
    is_built_in_or_society = is_of_accord(kind) or hasattr(kind, "_society")
    return (
        is_built_in_or_society and name not in kind.__pydantic_fields__ and bool(LOSS_WORDS.fullmatch(name))
    )


def _build_loss_fix(kind: type[ScenarioLike], value: Any, settings: Mapping[str, Any]) -> Fix:
    """Return the model's own setting for lost messages. If the value states no probability, 0.1 is the example."""
    probability = read_share(value) or read_loss(value)
    network = find_part(kind, "network", settings) if "network" in kind.__pydantic_fields__ else None
    if probability is None:
        probability = 0.1
    # if the settings choose no valid network, the advice shows "..." in its place
    loss_setting = state_loss(kind, probability, {"network": network or "..."})
    reason = "" if "channel" in loss_setting else "this model loses messages without a channel"
    if "network" in loss_setting:
        reason = (
            "this model has only failing links, which are cut in both directions and therefore conserve the mean "
            "(with the default rule and weights), whereas lost messages would bias it"
        )
    return Fix("", loss_setting, reason)


def find_sweep_argument(name: str) -> str | None:
    """Return the argument of sweeps for which a name such as "reps" stands; None for other names."""
    for argument, words in _SWEEP_ARGUMENTS.items():
        if strip_affixes(name) in words.split():
            return argument
    return None


def strip_affixes(name: str) -> str:
    """Return a name in lower case, without affixes such as "num_" and "_count"."""
    return _AFFIX.sub("", name.lower())


def read_share(value: Any) -> float | None:
    """Return the share for which 0.2 or "20%" stands; None for other values."""
    percentage = re.fullmatch(r"(\d{1,3}(?:\.\d+)?) ?%", value) if isinstance(value, str) else None
    if percentage:
        # rounding removes the floating-point error of the division
        return round(float(percentage[1]) / 100, 12)
    return float(value) if isinstance(value, float) and 0 < value < 1 else None


def list_synonyms(kind: type[ScenarioLike], name: str) -> list[str]:
    """Return the parameters that a name can mean, the most likely one first."""
    word = strip_affixes(name)
    meant = [word]
    for words, parameters in _SYNONYMS.items():
        if word in words.split():
            meant += parameters
    other_fields = kind.__pydantic_fields__.keys() - {name}
    return [parameter for parameter in meant if parameter in other_fields]


def list_choosers(kind: type[ScenarioLike], value: Any) -> list[str]:
    """Return the parameters whose choices include a value, such as "quorum" or a class of the user."""
    choosers = []
    for field, info in kind.__pydantic_fields__.items():
        if get_origin(info.annotation) is Literal:
            accepts_value = isinstance(value, str) and value in get_args(info.annotation)
        else:
            can_name_part = isinstance(value, str | type | Mapping | Parameters)
            part = find_part(kind, field, {field: value}) if can_name_part else None
            accepts_value = isinstance(part, Parameters) and _is_instance(part, info.annotation)
        if accepts_value:
            choosers.append(field)
    # These two fields come last. Users seldom mean them, but their entries have common names such as "random".
    return sorted(choosers, key=lambda field: field in ("conduct", "placement"))


def _is_instance(part: Parameters, annotation: object) -> bool:
    """Return whether a part belongs to the class, or the union of classes, in an annotation."""
    if isinstance(annotation, type):
        return isinstance(part, annotation)
    return any(_is_instance(part, member) for member in get_args(annotation))


def try_build_scenario(kind: type[ScenarioLike], settings: Mapping[str, Any]) -> ScenarioLike | None:
    """Return the scenario with some settings; None if they are invalid."""
    with suppress(InputError):
        return kind(**settings)
    return None


def find_part(kind: type[ScenarioLike], field: str, settings: Mapping[str, Any]) -> Any:
    """Return the part, such as the network, that some settings or the default choose; None if there is none."""
    info = kind.__pydantic_fields__[field]
    part_settings = {name: value for name, value in settings.items() if name.partition(".")[0] == field}
    if not list_entry_names(info):  # the field has no catalogue
        return None

    # the field of a catalogue has a validator that turns a name or a mapping into the part
    for validator in info.metadata:
        if isinstance(validator, BeforeValidator):
            build_part: Any = validator.func
            with suppress(InputError):
                merged_settings = kind.merge_dotted_parameters(part_settings)
                return build_part(merged_settings.get(field, info.default))
    return None
