"""Stored parts: what the levels in a manifest show without the user's code.

Each function takes the recorded levels by factor, and returns False only if they rule out the part in question.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from ...agents.opinions.rules import rules
from ...models.networks.changing import ChangingTopology
from ...models.networks.topologies import topologies

__all__ = [
    "may_adapt_links",
    "may_change_links",
    "may_cut_mechanism",
    "may_delay_links",
    "may_derive_f",
    "may_derive_range_from_attributes",
    "may_discount_trade",
    "may_gossip",
    "may_lack_links",
    "may_list_quorums",
    "may_mention_conduct",
    "may_mention_strategy",
    "may_read_network_file",
    "may_tell_truth",
    "may_wrap_network",
]


def may_change_links(factors: Mapping[str, Any]) -> bool:
    """Return whether the links of some network may change during a run."""
    return any(
        name not in topologies or ChangingTopology.is_named_by(name) for name in _list_networks(factors)
    )


def may_adapt_links(factors: Mapping[str, Any]) -> bool:
    """Return whether the links of some network may follow the opinions."""
    return any(name not in topologies or name == "adaptive" for name in _list_networks(factors))


def may_delay_links(factors: Mapping[str, Any]) -> bool:
    """Return whether some network may be wrapped in `delayed`."""
    return any(name not in topologies or name == "delayed" for name in _list_networks(factors))


def may_wrap_network(factors: Mapping[str, Any]) -> bool:
    """Return whether some network may have delays or changing links."""
    return may_delay_links(factors) or may_change_links(factors)


def may_lack_links(factors: Mapping[str, Any]) -> bool:
    """Return whether some network may be incomplete, in a model whose default network is complete."""
    return any(_get_name(level) != "complete" for level in factors.get("network", ()))


def may_read_network_file(factors: Mapping[str, Any]) -> bool:
    """Return whether some network may come from a file."""
    levels = factors.get("network", ())
    return any(_get_name(level) in ("file", "shuffled") or isinstance(level, str) for level in levels)


def may_derive_f(factors: Mapping[str, Any]) -> bool:
    """Return whether a rule with further parameters may take `f` from the number of traitors."""
    levels = [rule for rule in factors.get("rule", ()) if isinstance(rule, Mapping) and "f" in rule]
    can_unset_f = None in factors.get("rule.f", ())
    return any((rule["f"] is None or can_unset_f) and rule.keys() > {"name", "f"} for rule in levels)


def may_list_quorums(factors: Mapping[str, Any]) -> bool:
    """Return whether some protocol may have a list of quorums."""
    protocols = [protocol for protocol in factors.get("protocol", ()) if isinstance(protocol, Mapping)]
    return "protocol.quorums" in factors or any(protocol.get("quorums") for protocol in protocols)


def may_gossip(factors: Mapping[str, Any]) -> bool:
    """Return whether the parties of some rule may update their opinions one after another."""
    names = (_get_name(level) for level in factors.get("rule", ()))
    return any(name not in rules or rules[name].contact.is_sequential for name in names)


def may_tell_truth(factors: Mapping[str, Any]) -> bool:
    """Return whether some traitor may have the conduct `honest` or `crash`. A table of parties can assign them."""
    if "conduct" not in factors:
        return "parties" in factors

    levels = list(factors["conduct"])
    for level in factors["conduct"]:
        if isinstance(level, Mapping) and level.get("name") == "conduct":  # conducts by name
            levels += [conduct for _, conduct in level.get("parties", ())]
    return any(_get_name(level) in ("honest", "crash", "attribute") for level in levels)


def may_mention_conduct(factors: Mapping[str, Any], *words: str) -> bool:
    """Return whether the levels of some conduct contain one of the words, or take the conducts from a table."""
    text = repr([levels for factor, levels in factors.items() if "conduct" in factor])
    return any(word in text for word in words) or "attribute" in text


def may_mention_strategy(factors: Mapping[str, Any], *words: str) -> bool:
    """Return whether some level names one of these tactics or traders, or a table assigns such strategies."""
    assigned = [_get_name(level) for factor in ("tactic", "trader") for level in factors.get(factor, ())]
    return any(word in repr(factors) for word in words) or "attribute" in assigned


def may_discount_trade(factors: Mapping[str, Any]) -> bool:
    """Return whether some domain may be a trade with discounting."""
    return any(
        "domain.discount" in factors or trade.get("discount", 1) != 1 for trade in _list_trades(factors)
    )


def may_derive_range_from_attributes(factors: Mapping[str, Any]) -> bool:
    """Return whether some trade may read its limits from attributes, and have neither `low` nor `high`."""
    of_domain = repr([levels for factor, levels in factors.items() if factor.startswith("domain")])
    lacks_range = any(trade.get("low") is trade.get("high") is None for trade in _list_trades(factors))
    return lacks_range and "attribute" in of_domain


def _list_trades(factors: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    levels = factors.get("domain", ())
    return [level for level in levels if isinstance(level, Mapping) and level["name"] == "trade"]


def may_cut_mechanism(factors: Mapping[str, Any], mechanism: str) -> bool:
    """Return whether the placement `cut` may meet a mechanism of `price-ledger`."""
    placements = [levels for factor, levels in factors.items() if factor.partition(".")[0] == "placement"]
    mechanisms = {_get_name(level) for level in factors.get("mechanism", ["quorum"])}
    return mechanism in mechanisms and "cut" in str(placements)


def _get_name(level: Any) -> str:
    """Return the name of the catalogue entry or of the user's class in a level."""
    return str(level.get("name") if isinstance(level, Mapping) else level).partition("(")[0]


def _list_networks(factors: Mapping[str, Any]) -> Iterator[str]:
    """Yield the names of all wrappers, and of the networks in a factor such as `network.of`."""
    for factor, levels in factors.items():
        if factor == "network" or (factor.startswith("network.") and factor.endswith(".of")):
            for level in levels:
                yield from _list_wrappers(level)


def _list_wrappers(level: Any) -> Iterator[str]:
    """Yield the names of the wrappers in a level. A text with parameters counts as an unknown wrapper."""
    if isinstance(level, str):
        yield level
    elif isinstance(level, Mapping) and "of" in level:
        yield str(level.get("name"))
        yield from _list_wrappers(level["of"])
