"""The conditions under which the rows of `FORMER_DEFAULTS` apply.

Each function gets the stored parameters of a scenario, with parts as their texts. A condition may hold needlessly,
because a former default never changes a stored run.
"""

import re
from collections.abc import Mapping
from typing import Any

__all__ = [
    "had_prices_in_pairs",
    "had_random_traitors",
    "has_auction_values",
    "has_default_grid",
    "has_many_commands",
    "has_many_periods",
    "has_own_network",
    "has_own_nodes",
    "has_unfit_tactic",
    "may_have_long_protocol",
    "may_play_rubinstein",
    "read_number",
]

_Stored = Mapping[str, Any]
_FORMER_STEP_LIMIT = 1000


def read_number(stored: _Stored, name: str, default: float = 0) -> float:
    """Return a stored number. A dotted name is a factor, or a parameter in the text of its part.

    >>> read_number({"channel": "constant(delay=2.5)"}, "channel.delay"), read_number({"deadline": None}, "deadline")
    (2.5, 0)
    """
    number = stored.get(name)
    if isinstance(number, int | float):
        return number
    part, _, parameter = name.partition(".")
    found = re.search(rf"\b{parameter}=(\d[\d.e+-]*)", str(stored.get(part))) if parameter else None
    return float(found[1]) if found else default


def has_own_network(stored: _Stored) -> bool:
    """Return whether the network comes from the user's file, object or code."""
    return re.search(r"\b(file|given|function)\(|\.py:", str(stored.get("network"))) is not None


def has_own_nodes(stored: _Stored) -> bool:
    """Return whether the nodes can have attributes, from a table or from the user's network."""
    return stored.get("parties") is not None or has_own_network(stored)


def has_auction_values(stored: _Stored) -> bool:
    """Return whether a market can have private or common values. A user's class can derive from either."""
    return any(mark in str(stored.get("valuation")) for mark in ("private-values", "common-values", ":"))


def had_prices_in_pairs(stored: _Stored) -> bool:
    """Return whether a market has a network, and a call auction without a pricing rule."""
    institution = str(stored.get("institution"))
    has_rule = "price_rule" in institution
    return stored.get("network") is not None and institution.startswith("call-auction") and not has_rule


def had_random_traitors(stored: _Stored) -> bool:
    """Return whether the default placement chose the traitors, and no conduct by name or from an attribute."""
    has_own_traitors = str(stored.get("conduct")).startswith(("{", "attribute"))
    return stored.get("placement") == "random" and not has_own_traitors


def has_unfit_tactic(stored: _Stored, seat: str) -> bool:
    """Return whether `tactic` or `rivals` was the usual tactic in a procedure that now has another default."""
    has_other_default = str(stored.get("procedure")).startswith(("sealed-offers", "monotonic-concession"))
    return has_other_default and stored.get(seat) == "time-dependent"


def may_play_rubinstein(stored: _Stored) -> bool:
    """Return whether all parties may play the equilibrium, and waiting may be costly."""
    tactics = [str(stored.get(name)) for name in ("tactic", "rivals")]
    has_own_tactics = tactics[0].startswith("attribute") or "equilibrium" in str(stored.get("tactics"))
    are_rational = has_own_tactics or all(tactic.startswith("equilibrium") for tactic in tactics)

    domain = str(stored.get("domain"))
    has_discount = "discount=" in domain or "domain.discount" in stored
    may_hide_discount = not domain.startswith(("pie", "trade", "random"))  # a file has its own factors
    is_waiting_costly = has_discount or may_hide_discount or read_number(stored, "break_off") > 0
    return are_rational and stored.get("information") == "complete" and is_waiting_costly


def has_default_grid(stored: _Stored) -> bool:
    """Return whether the domain has `steps`, and its text does not state them."""
    domain = str(stored.get("domain"))
    return domain.startswith(("pie", "trade")) and "steps=" not in domain


def has_many_periods(stored: _Stored) -> bool:
    """Return whether the former step limit cut the periods or the deadline."""
    planned = max(read_number(stored, "periods"), read_number(stored, "deadline"))
    return stored.get("max_steps") == _FORMER_STEP_LIMIT and planned > _FORMER_STEP_LIMIT


def may_have_long_protocol(stored: _Stored) -> bool:
    """Return whether a protocol's rounds may exceed the former step limit. A phase has at most three rounds."""
    phases = read_number(
        stored, "protocol.phases", read_number(stored, "f", read_number(stored, "traitors")) + 1
    )
    rounds = max(read_number(stored, "protocol.rounds"), 3 * phases)
    return _lacks_relay(stored) and rounds * read_number(stored, "pace", 1) > _FORMER_STEP_LIMIT


def has_many_commands(stored: _Stored) -> bool:
    """Return whether the default step limit of a store now exceeds the former one."""
    commands, rate = read_number(stored, "commands"), read_number(stored, "rate")
    service = commands * (12 * read_number(stored, "channel.delay", 1) + read_number(stored, "pause"))
    arrivals = 2 * read_number(stored, "clients") * commands / rate if rate else 0
    return _lacks_relay(stored) and read_number(stored, "warmup") + arrivals + service > _FORMER_STEP_LIMIT


def _lacks_relay(stored: _Stored) -> bool:
    """Return whether no relay can have multiplied the former step limit."""
    return stored.get("relay", False) is False or str(stored.get("network")).startswith("complete")
