"""What is the same in all runs of a sweep, in the sentences that an author would write below a table."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import pandas as pd

from ...core.parameters import Parameters, get_public_name, is_of_accord, list_changed_parameters
from ...experiments.frames.outcomes import find_model_of_runs
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names, number, share
from ..runs.fault_thresholds import find_fixed_threshold
from ..runs.moves import was_conduct_replaced
from ..runs.stored_fields import read_field_values
from .call_settings import write_call_clauses
from .clauses import name_part, put_in_singular, write_decisive_clause, write_part_clause, write_value_clause
from .factor_labels import factor_labels, find_level_label
from .factors import name_factor
from .fixed_values import read_fixed_values
from .levels import name_levels_in_words, write_value
from .move_sentences import state_moves
from .results import name_time
from .size_sentence import count_nodes, count_traitors, state_size

__all__ = ["SettingSentences", "state_settings", "write_sentence"]

# as important as the user's settings
_MECHANISMS = ("institution", "mechanism", "protocol", "rule", "rivals")
_IN_OWN_SENTENCES = ("network", "traitors", SHARE, "conduct", "placement")


class SettingSentences(NamedTuple):
    """The fixed settings, in the order of their importance. Each text can be empty."""

    size: str
    traitors: str
    chosen: list[str]  # clauses on the mechanism, and on what the user has set
    defaults: list[str]  # clauses on the main defaults
    lists: list[str]  # the factors without a clause, because their level is a list


def state_settings(result: Result, runs: pd.DataFrame, shown: Collection[str] = ()) -> SettingSentences:
    """Return the size of the model, the traitors and the other settings that some runs share, unless they are `shown`.

    >>> from accord import sweep
    >>> result = sweep("generals", traitors=1, conduct="crash(at=2)", channel="loss(p=0.2)")
    >>> sentences = state_settings(result, result.runs)
    >>> sentences.size
    'There are 4 parties on a complete network, including 1 traitor.'
    >>> sentences.traitors
    'The traitor is placed at random and crashes after 2 rounds.'
    >>> sentences.chosen, sentences.defaults  # doctest: +ELLIPSIS
    (['the protocol is Bracha', 'messages are lost with probability 0.2'], ['the fault threshold is f = 1', ...])
    """
    values_by_field = read_fixed_values(result, runs, shown)
    clauses = {
        field: _write_clauses(
            result, runs, field, values, _find_users(field, values_by_field, result.factors)
        )
        for field, values in values_by_field.items()
    }
    if clauses.get("clients") and clauses.get("commands") and (count := values_by_field["clients"][0]) > 1:
        clauses["commands"] = [clauses["commands"][0].replace("each client", f"each of {count} clients")]
        del clauses["clients"]
    set_fields = {*_MECHANISMS, *(factor.partition(".")[0] for factor in result.factors)}
    others = [field for field in clauses if field not in _IN_OWN_SENTENCES]
    others.sort(key=lambda field: field not in _MECHANISMS or field == "rivals")

    chosen = _describe_sessions(runs)
    defaults = list(_list_derived_settings(result, runs))
    for field in others:
        group = chosen if field in set_fields else defaults
        group += clauses[field]
    main_calls, minor_calls = write_call_clauses(result)
    chosen += main_calls
    defaults += minor_calls

    noun = name_factor(runs, "traitors").phrase.removeprefix("number of ")
    deeds = [*clauses.get("placement", ()), *clauses.get("conduct", ())]
    return SettingSentences(
        size=state_size(result, runs, clauses.get("network", []), count_traitors(values_by_field, noun)),
        traitors=" ".join(filter(None, [_state_deeds(runs, noun, deeds), state_moves(runs)])),
        chosen=chosen,
        defaults=[*defaults, *filter(None, _list_decisive_defaults(result, runs, shown))],
        lists=[field for field in others if not clauses[field] and _is_typed_list(result, runs, field)],
    )


def write_sentence(clauses: Sequence[str]) -> str:
    """Return some clauses as a sentence; empty if there are none.

    >>> write_sentence(["there is no escrow", "prices are posted"]), write_sentence(["k = 4"])
    ('There is no escrow, and prices are posted.', 'k = 4.')
    """
    if not clauses:
        return ""
    *others, last = clauses
    has_inner_joints = any(re.search(", | and ", clause) for clause in others)
    text = "; ".join(clauses) + "." if has_inner_joints or not others else f"{', '.join(others)}, and {last}."
    return text if re.match(r"\S+ = ", text) else text[0].upper() + text[1:]


def _write_clauses(
    result: Result, runs: pd.DataFrame, field: str, values: Sequence[Any], users: str
) -> list[str]:
    """Return a clause for a plain value, or one for each component of a part; none if the values differ in kind."""
    title = name_factor(runs, field)
    first = values[0]
    if not isinstance(first, Parameters):
        words = _write_words(result, runs, field, first)
        is_collection = re.search(r"[{\[#]|^\(", words)  # a list or a mapping has no words
        if is_collection or len(set(map(str, values))) > 1:
            return []
        if field == "network":
            return [f"the network “{words}”"]
        if field in ("conduct", "placement"):
            return [f"have the {field} “{words}”"]
        return [write_value_clause(title, first, words)]

    if field == "mix" and len(set(map(str, values))) > 1:
        return []
    if field == "mix":
        mixed = zip(vars(first)["shares"], vars(first)["strategies"], strict=True)
        return [
            f"the {name_part(get_public_name(type(kind)))} strategy has a share of {share(size)}"
            for size, kind in mixed
        ]
    if field in ("tactics", "traders"):
        return ["some parties have strategies of their own"]
    if len({tuple(map(type, part.joined)) for part in values if isinstance(part, Parameters)}) > 1:
        return []
    typed = {factor.partition(".")[2] for factor in result.factors if factor.startswith(f"{field}.")}
    if field in result.factors:
        label = find_level_label(runs[field].iloc[0], factor_labels(result, field, keeps_typed=True))
        typed.update(re.findall(r"(\w+)=", label))

    clauses = []
    for components in zip(*(part.joined for part in values), strict=True):
        shared = _read_shared_parameters(components)
        changed = list_changed_parameters(components[0])
        shown = {*typed, *changed}
        if field == "domain":  # its lists of points say little without the issues
            shown = {name for name in shown if not isinstance(shared.get(name), tuple)}
        if field == "network" and count_nodes(runs):
            shown.discard("n")
        name = get_public_name(type(components[0]))
        if name in ("file", "given"):  # their parameters are data
            shown.clear()
        has_swept_parameter = len(shared) < len(type(components[0]).model_fields)
        if field != "channel" or not has_swept_parameter or len(first.joined) > 1:  # else a heading says it
            clauses.append(
                write_part_clause(users, title, name, shared | {"step": name_time(runs).phrase}, shown)
            )
        if (field, name) == ("domain", "trade"):
            clauses += _describe_drawn_values(shared)
    return clauses


def _is_typed_list(result: Result, runs: pd.DataFrame, field: str) -> bool:
    """Return whether the user has set a field to a list of plain values."""
    return field in result.factors and bool(re.fullmatch(r"[\[(][^#{]+", str(runs[field].iloc[0])))


def _describe_sessions(runs: pd.DataFrame) -> list[str]:
    is_negotiation = {"outcome_count", "tables", "outbid", "edges"} <= set(runs.columns)
    if not is_negotiation or not runs["tables"].max() > 1:
        return []
    has_idle_links = (runs["tables"] + runs["outbid"] < runs["edges"]).any()
    return [f"each link {'between different roles ' if has_idle_links else ''}has its own session"]


def _describe_drawn_values(trade: Mapping[str, Any]) -> list[str]:
    drawn = [f"{name}s" for name in ("value", "cost") if trade.get(name, "") is None]
    if not drawn or not {"low", "high"} <= trade.keys():
        return []
    low, high = trade["low"] or 0, 100 if trade["high"] is None else trade["high"]
    return [f"{join_names(drawn)} are uniform between {number(low)} and {number(high)}"]


def _find_users(field: str, values_by_field: Mapping[str, list[Any]], factors: Collection[str]) -> str:
    """Return who uses a strategy or a tactic, if the name of its field would be misleading; otherwise this name."""
    fields = {factor.partition(".")[0] for factor in factors}
    if field == "trader" and fields & {"mix", "traders", "sellers"}:
        return "other traders" if fields & {"mix", "traders"} else "buyers"
    has_other_rivals = "rivals" in values_by_field or bool(fields & {"rivals", "tactics"})
    return "all parties" if field == "tactic" and not has_other_rivals else field


def _list_derived_settings(result: Result, runs: pd.DataFrame) -> Iterator[str]:
    """Yield clauses on the numbers that the runs have worked out for themselves."""
    model = find_model_of_runs(runs)
    if model is None:
        return
    if threshold := find_fixed_threshold(model, runs):
        yield f"the fault threshold is f = {threshold}"
    has_default_witnesses = "witnesses" in model.outcomes and "witnesses" not in result.factors
    if has_default_witnesses and runs["witnesses"].nunique() == 1:
        count = int(runs["witnesses"].max())
        yield f"prices are first known to {count:,} {'witnesses' if count > 1 else 'witness'}"


def _list_decisive_defaults(result: Result, runs: pd.DataFrame, factors: Collection[str]) -> Iterator[str]:
    """Yield a clause for each compared part whose label lacks its decisive parameter, such as the size of a quorum."""
    for factor in factors:
        if factor not in ("conduct", "mechanism", "reputation") or find_model_of_runs(runs) is None:
            continue
        labels = factor_labels(result, factor, keeps_typed=True).values()
        parts = read_field_values(runs.drop_duplicates([factor]), factor)
        for kind in dict.fromkeys(map(type, parts)):
            if issubclass(kind, Parameters) and is_of_accord(kind):
                name = get_public_name(kind)
                if factor == "conduct" and was_conduct_replaced(runs, name):
                    continue
                typed = re.findall(
                    r"(\w+)=", " ".join(label for label in labels if label.startswith(f"{name}("))
                )
                swept = [other.removeprefix(f"{factor}.") for other in result.factors]
                shared = _read_shared_parameters([part for part in parts if type(part) is kind])
                yield write_decisive_clause(name, shared, [*typed, *swept])


def _write_words(result: Result, runs: pd.DataFrame, field: str, value: object) -> str:
    if field not in result.factors:
        return write_value(runs, field, value)
    return find_level_label(runs[field].iloc[0], name_levels_in_words(result, field))


def _read_shared_parameters(parts: Sequence[Parameters]) -> dict[str, Any]:
    first = vars(parts[0])
    names = [name for name in type(parts[0]).model_fields if name in first]
    texts = {name: {str(vars(part)[name]) for part in parts} for name in names}
    return {name: first[name] for name in names if len(texts[name]) == 1}


def _state_deeds(runs: pd.DataFrame, noun: str, deeds: Sequence[str]) -> str:
    """Return where the traitors are and what they do; empty if neither is fixed."""
    if not deeds:
        return ""
    subject = noun.capitalize()
    if "traitors" in runs and runs["traitors"].dtype.kind in "iu" and runs["traitors"].max() == 1:
        subject, deeds = f"The {noun.removesuffix('s')}", [put_in_singular(deed) for deed in deeds]
    if " and " in "".join(deeds[1:]):
        return f"{subject} {', '.join(deeds)}."
    conjunction = ", and " if "," in deeds[0] else " and "
    return f"{subject} {conjunction.join(deeds)}."
