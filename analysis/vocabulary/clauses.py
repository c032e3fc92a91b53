"""One fixed setting as a clause of a sentence, such as "messages are lost with probability 0.05".

A template has the parameters of a part in braces. A passage in square brackets is left out if its parameter is unknown,
as it is if a sweep varies it. "{name}" stands for the words of the part, and "{step}" for the model's unit of time.
Other parameters follow in parentheses.
"""

import re
from collections.abc import Collection, Mapping
from typing import Any

from ...core.parameters import Parameters
from ..labels import number
from .text_forms import write_text_form
from .title import Title, lower_first_word

__all__ = ["name_part", "put_in_singular", "write_decisive_clause", "write_part_clause", "write_value_clause"]

_MAX_VALUE_LENGTH = 30
_OPTIONAL_PASSAGE = re.compile(r"\[([^][]*)\]")
_FIELD = re.compile(r"\{(\w+)\}")

# The entry "" is for all other parts. Networks are nouns, and conducts and placements are what "traitors" do.
_TEMPLATES_OF_PARTS = {
    "network": {
        "": "a {name} network",
        **dict.fromkeys(("balanced-tree", "gnm", "hypercube", "path", "ring", "star", "wheel"), "a {name}"),
        **dict.fromkeys(("grid", "torus"), "a[ {rows} × {columns}] {name}"),
        "davis-southern-women": "the network of Davis's Southern Women",
        "florentine-families": "the network of Florentine families",
        "karate": "Zachary's karate club network",
        "les-miserables": "the network of Les Misérables",
        "petersen": "the Petersen graph",
        "random-regular": "a random regular network[ of degree {d}]",
        "watts-strogatz": "a Watts-Strogatz network[ with degree {k} and rewiring probability {p}]",
        "barabasi-albert": "a Barabási-Albert network[ with m = {m}]",
        "erdos-renyi": "an Erdős-Rényi network[ with link probability {p}]",
        **dict.fromkeys(("file", "given"), "a given network"),
    },
    "conduct": {
        "": "use the {name} attack",
        "bluff": "bluff[ by {share} of the largest credible lie]",
        "breach": "break the deals that they sign",
        "colluding": "collude",
        "corrupting": "corrupt their messages",
        "crash": "crash[ after {at} {step}s][ and restart {recover} {step}s later]",
        "delaying": "delay their messages[ by {by} {step}s]",
        "drift": "let their quotes drift",
        "equivocating": "equivocate",
        "extreme": "quote extreme values",
        "forging": "forge messages",
        "honest": "act honestly",
        "hunting": "crash when they become leader",
        "inventing": "invent rival offers",
        "misreport": "misreport[ by a factor of {factor}]",
        "plausible": "quote the most extreme plausible value",
        "random": "send random values",
        "replaying": "replay messages",
        "ring": "form a bidding ring",
        "selective": "send messages to only some parties",
        "shill": "make shill offers",
        "silent": "stay silent",
        "slander": "make false accusations",
        "stale": "answer from an old state",
        "stubborn": "quote a fixed value[ of {value}]",
    },
    "placement": {
        "": "have the {name} placement",
        "among": "are drawn from the group[ “{value}”]",
        "around": "surround one victim",
        "buyer": "are buyers",
        "cut": "occupy a smallest cut, if there is one",
        "first": "occupy the first nodes",
        "given": "occupy given nodes",
        "highest-degree": "occupy the best-connected nodes",
        "last": "occupy the last nodes",
        "local": "are placed at random[, with at most {most} next to any honest node]",
        "random": "are placed at random",
        "seller": "are sellers",
        "spare-witnesses": "are never witnesses or the sender",
        "witnesses": "take the places of witnesses first",
        "worst": "have the worst placement that a search[ with {draws} random draws] found",
    },
    "channel": {
        "constant": "messages have a constant delay[ of {delay} {step}s]",
        "duplication": "messages are duplicated[ with probability {p}]",
        "exponential": "delays are exponential[ with a mean of {mean} {step}s]",
        "heavy-tailed": "delays are heavy-tailed",
        "loss": "messages are lost[ with probability {p}]",
        "partition": "the network is partitioned[ from {step} {at} to {until}]",
        "reordering": "some reordering of messages occurs",
        "stabilisation": "the network stabilises[ at {step} {at}]",
        "uniform": "delays are uniform[ between {low} and {high} {step}s]",
    },
    "initial": {
        "attribute": "initial values come from the parties' attributes",
        "bits": "initial values are random bits",
        "categories": "initial values are[ {k}] random categories",
        "given": "initial values are given",
        "halves": "the parties start in two camps[, at {low} and {high}]",
        "normal": "initial values are normally distributed",
        "ramp": "initial values are evenly spaced",
        "uniform": "initial values are uniform[ between {low} and {high}]",
    },
    "mechanism": {
        "": "the mechanism is {name}",
        "merkle": "prices come with Merkle proofs",
        "quorum": "a price needs a quorum[ of {size} votes]",
        **dict.fromkeys(("signed-median", "signed-quorum"), "the mechanism is a {name}"),
    },
    "domain": {
        "": "negotiations concern a {name}",
        "file": "preferences are given",
        "flat": "negotiations concern the lease of a flat",
        "given": "preferences are given",
        "items": "several kinds of goods are divided",
        "job-points": "negotiations concern a job offer",
        "pie": "a pie[ of size {size}] is divided",
        "random": "preferences[ over {issues} issues] are random",
        "trade": "the first party of a session buys one good[ worth {value}] from the second[, whose cost is {cost}]",
    },
    "valuation": {
        "": "values and costs follow the {name} design",
        "common-values": "buyers have a common value[ between {low} and {high}]",
        "file": "values and costs are given",
        "given": "values and costs are given",
        "private-values": "one seller faces buyers with private values[, uniform between {low} and {high}]",
        "smith": "values and costs are those of Smith's first experiment",
        "uniform": "values and costs are uniform[ between {low} and {high}]",
    },
    "reputation": {
        "accusers": "traders are banned after[ {q}] accusations",
        "none": "there is no reputation system",
        "own": "traders avoid those who cheated them",
    },
    "institution": {"": "trade takes place in a {name}", "posted-prices": "prices are posted"},
    "procedure": {"": "bargaining is by {name}", "single-text": "the parties revise a single text"},
    "parties": {"": "the parties come from a table"},
    "protocol": {"": "the protocol is {name}"},
    "rivals": {"": "opponents use the {name} tactic[ with β = {beta}]"},
    "rule": {"": "updates follow the {name} rule"},
    "sellers": {"": "sellers use the {name} strategy"},
    "tactic": {"": "the first party uses the {name} tactic[ with β = {beta}]"},
    "trader": {"shaded": "bids and asks are shaded", "": "bids and asks follow the {name} strategy"},
    "buyers": {"": "buyers use the {name} strategy"},
    "other traders": {"": "the other traders use the {name} strategy"},
    "all parties": {"": "all parties use the {name} tactic[ with β = {beta}]"},
    "weights": {"": "links have {name} weights"},
}
# by title, because other models can give the same name another meaning
_TEMPLATES_OF_VALUES = {
    "Escrow": {"True": "payments are held in escrow", "False": "there is no escrow"},
    "Head start for traitors": {"True": "traitors speak first", "False": "traitors have no head start"},
    "Configured fault threshold f": {
        "": "the fault threshold is f = {value}",
        "traitors": "the fault threshold f is the number of traitors",
    },
    "Fixed step limit": {"": "runs have at most {value} steps"},
    "Step limit": {"": "runs have at most {value} steps"},
    "Fixed time limit": {"": "runs have at most {value} rounds"},
    "Time limit": {"": "runs have at most {value} rounds"},
    "Number of trading periods": {"1": "trading lasts one period", "": "trading lasts {value} periods"},
    "Number of commands per client": {"": "each client sends {value} commands"},
    "Number of bargaining pairs": {
        "1": "the ledger records one negotiation",
        "": "the ledger records {value} negotiations",
    },
    "Collusion among traitors": {"True": "traitors collude", "False": "traitors do not collude"},
    "Information": {"": "information is {lower}"},
}

_SINGULARS = {
    "^buyers": "a buyer",
    "^sellers": "a seller",
    "never witnesses": "never a witness",
    "the places of witnesses first": "the place of a witness",
    "their": "its",
    "they sign": "it signs",
    "they become": "it becomes",
    "and restart": "and restarts",
    "given nodes": "a given node",
    "(first|last|best-connected) nodes": r"\1 node",
}
# for the compared parts whose names do not show their decisive parameter
_DECISIVE_PARAMETERS = {
    "accusers": ("q", "a ban needs {} accusations"),
    "bluff": ("share", "bluffs are {} of the largest credible lie"),
    "crash": ("at", "crashes occur at time {}"),
    "misreport": ("factor", "misreports have a factor of {}"),
    "quorum": ("size", "the plain quorum needs {} votes"),
    "trimmed-averaging": ("f", "trimmed averaging has f = {}"),
}


def write_decisive_clause(name: str, values: Mapping[str, Any], shown: Collection[str]) -> str:
    """Return a clause with the decisive parameter of a compared part; empty if it is unknown or `shown` anyway."""
    parameter, template = _DECISIVE_PARAMETERS.get(name, ("", ""))
    return (
        template.format(number(values[parameter])) if parameter in values and parameter not in shown else ""
    )


def write_part_clause(field: str, title: Title, name: str, values: Mapping[str, Any], shown: set[str]) -> str:
    """Return the clause for a built-in part, given the known `values` of its parameters and those to be `shown`.

    >>> values = {"at": 3.0, "reach": 0.5, "step": "round"}
    >>> write_part_clause("conduct", Title("Conduct"), "crash", values, {"at", "reach"})
    'crash after 3 rounds (reach = 0.5)'
    >>> write_part_clause("institution", Title("Institution"), "english", {}, set())
    'trade takes place in an English auction'
    """
    templates = _TEMPLATES_OF_PARTS.get(field, {})
    template = (
        templates.get(name) or templates.get("") or f"the {title.phrase} {_choose_verb(title)} “{{name}}”"
    )
    known = {parameter: number(value) for parameter, value in values.items() if value is not None}
    template = _OPTIONAL_PASSAGE.sub(
        lambda passage: passage[1] if known.keys() >= {*_FIELD.findall(passage[1])} else "", template
    )
    clause = template.format_map(known | {"name": name_part(name)})
    clause = re.sub(r"\ba (?=[AEIOaeio])", "an ", clause)
    clause = re.sub(rf"( 1 {known.get('step')})s\b", r"\1", clause)

    short_settings = []
    for parameter in [name for name in values if name in shown]:
        setting = f"{parameter}={_write_value(values[parameter])}"
        is_readable = len(setting) <= _MAX_VALUE_LENGTH and "<" not in setting
        if is_readable and f"{{{parameter}}}" not in template:
            short_settings.append(setting)
    words = write_text_form(f"part({', '.join(short_settings)})", ["part"])
    return clause + words.removeprefix("Part")


def write_value_clause(title: Title, value: object, words: str) -> str:
    """Return the clause for any other setting. `words` are those for its value.

    >>> write_value_clause(Title("Number of keys"), 5, "5")
    'there are 5 keys'
    >>> write_value_clause(Title("Deadline", "rounds"), 20, "20")
    'the deadline is 20 rounds'
    """
    templates = _TEMPLATES_OF_VALUES.get(title.words, {})
    template = templates.get(str(value), templates.get(""))
    if template and value is not None:
        return re.sub(r"( 1 \w+)s$", r"\1", template.format(value=words, lower=words.lower()))
    if title.is_own or len(title.words) == 1:
        return f"{title.words} = {words}"
    if words == "None":
        return f"there {_choose_verb(title)} no {title.phrase}"
    if isinstance(value, bool):
        return f"the option “{title.words}” is {'on' if value else 'off'}"
    if not isinstance(value, int | float):
        return f"the {title.phrase} {_choose_verb(title)} “{words}”"
    counted = title.words.removeprefix("Number of ")
    is_count = counted != title.words or bool(re.fullmatch(r"[A-Z][a-z]+[^s]s", counted))
    counted = lower_first_word(counted)
    if is_count and value != 1:
        return f"there are {words} {counted}"
    if is_count and re.fullmatch(r"[a-z ]+[^es]s", counted):
        return f"there is one {counted[:-1]}"
    unit = title.unit.removesuffix("s") if value == 1 else title.unit
    return f"the {title.phrase} is {words} {'' if unit.startswith('share') else unit}".rstrip()


def put_in_singular(deed: str) -> str:
    """Return what one traitor does.

    >>> [put_in_singular(deed) for deed in ("are buyers", "occupy a smallest cut", "break the deals that they sign")]
    ['is a buyer', 'occupies a smallest cut', 'breaks the deals that it signs']
    """
    verb, space, rest = deed.partition(" ")
    for plural, singular in _SINGULARS.items():
        rest = re.sub(rf"\b{plural}\b", singular, rest)
    irregular = {"are": "is", "have": "has", "occupy": "occupies", "crash": "crashes"}
    return irregular.get(verb, f"{verb}s") + space + rest


def name_part(name: str) -> str:
    """Return the words for a built-in part within a sentence. Only proper names keep their capitals."""
    return lower_first_word(write_text_form(name, [name]))


def _choose_verb(title: Title) -> str:
    return "are" if re.search("[^su]s$", title.words) and " of " not in title.words else "is"


def _write_value(value: object) -> str:
    if isinstance(value, Parameters):
        return lower_first_word(write_text_form(str(value), [str(value).partition("(")[0]]))
    return str(list(value) if isinstance(value, tuple) else value)
