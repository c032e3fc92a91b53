"""The conditions under which the rows of `FORMER_DEFAULTS` apply.

Each function gets the stored parameters of a scenario, with parts as their texts. A condition may hold needlessly,
because a former default never changes a stored run.
"""

import re
from collections.abc import Mapping
from typing import Any

from pydantic import BaseModel

__all__ = [
    "had_adaptive_traitors_anywhere",
    "had_no_wait_for_own_code",
    "had_prices_in_pairs",
    "had_random_traitors",
    "had_traitors_outside_group",
    "has_auction_values",
    "has_group_as_default",
    "has_long_matching",
    "has_long_sampling",
    "has_many_commands",
    "has_many_periods",
    "has_own_network",
    "has_own_nodes",
    "has_unfit_tactic",
    "may_average_with_traitors",
    "may_be_broadcast",
    "may_get_finer_grid",
    "may_have_long_protocol",
    "may_lose_deadline",
]

_Stored = Mapping[str, Any]
_GROUP = re.compile(r"(.*of=)?(among|buyer|seller)\b")  # a placement that implies `corruptible`
_FORMER_STEP_LIMIT = 1000
_PROTOCOLS_WITHOUT_SENDER = (
    *("approximate", "ben-or", "ben-or-byzantine", "berman-garay-perry", "flood-set"),
    *("minimum", "paxos", "phase-king", "two-phase-commit"),
)
# the entries of revision 6, by parameter
_BUILT_IN_PARTS = {
    "rule": "broadcast-gossip deffuant friedkin-johnsen galam geometric-median hegselmann-krause linear majority max "
    "median min momentum pairwise-gossip push-sum q-voter quantised sznajd trimmed-mean voter w-msr",
    "conduct": "adaptive bluff breach colluding corrupting crash delaying drift equivocating extreme forging honest "
    "hunting inventing language-model misreport plausible random replaying ring selective shill silent slander stale "
    "stubborn",
    "controller": "average-estimator double-integral integral proportional",
    "algorithm": "admm extra gradient-descent gradient-tracking",
    "behaviour": "coverage cucker-smale formation rendezvous vicsek",
}


def _read_number(stored: _Stored, name: str, default: float = 0) -> float:
    """Return a stored number. A dotted name is a factor, or a parameter in the text of its part.

    >>> _read_number({"channel": "constant(delay=2.5)"}, "channel.delay"), _read_number({"deadline": None}, "deadline")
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


def has_group_as_default(owner: type[BaseModel]) -> bool:
    """Return whether a user's scenario has `among`, `buyer` or `seller` as its default placement."""
    field = owner.model_fields.get("placement")
    if field is None or field.is_required():
        return False
    return bool(_GROUP.match(str(field.get_default(call_default_factory=True))))


def had_traitors_outside_group(stored: _Stored) -> bool:
    """Return whether the user chose a placement without a group, which then drew from all parties."""
    placement = stored.get("placement")
    return (
        placement is not None and not _GROUP.match(str(placement)) and not str(placement).startswith("given")
    )


def had_adaptive_traitors_anywhere(stored: _Stored) -> bool:
    """Return whether a conduct chose its traitors during the run, and ignored the group of the placement."""
    is_adaptive = re.search(r"\b(adaptive|hunting)\b", str(stored.get("conduct")))
    return bool(is_adaptive and _GROUP.match(str(stored.get("placement"))))


def had_random_traitors(stored: _Stored) -> bool:
    """Return whether the default placement chose the traitors, and no conduct by name or from an attribute."""
    has_own_traitors = str(stored.get("conduct")).startswith(("{", "attribute"))
    return stored.get("placement") == "random" and not has_own_traitors


def has_unfit_tactic(stored: _Stored, seat: str) -> bool:
    """Return whether `tactic` or `rivals` was the usual tactic in a procedure that now has another default."""
    has_other_default = str(stored.get("procedure")).startswith(("sealed-offers", "monotonic-concession"))
    return has_other_default and stored.get(seat) == "time-dependent"


def may_lose_deadline(stored: _Stored) -> bool:
    """Return whether a negotiation had the usual deadline, but may now get none, or a later one."""
    return stored.get("deadline") == 100 and _may_play_rubinstein(stored)


def may_get_finer_grid(stored: _Stored) -> bool:
    """Return whether the domain's text does not state its `steps`, and it may now get more."""
    domain = str(stored.get("domain"))
    return domain.startswith(("pie", "trade")) and "steps=" not in domain and _may_play_rubinstein(stored)


def _may_play_rubinstein(stored: _Stored) -> bool:
    """Return whether all parties may play the equilibrium, and waiting may be costly."""
    tactics = [str(stored.get(name)) for name in ("tactic", "rivals")]
    has_own_tactics = tactics[0].startswith("attribute") or "equilibrium" in str(stored.get("tactics"))
    are_rational = has_own_tactics or all(tactic.startswith("equilibrium") for tactic in tactics)

    domain = str(stored.get("domain"))
    has_discount = "discount=" in domain or "domain.discount" in stored
    may_hide_discount = not domain.startswith(("pie", "trade", "random"))  # a file has its own factors
    is_waiting_costly = has_discount or may_hide_discount or _read_number(stored, "break_off") > 0
    return are_rational and stored.get("information") == "complete" and is_waiting_costly


def may_average_with_traitors(stored: _Stored) -> bool:
    """Return whether a model of opinions has traitors, and a rule that may be linear, as a user's class can be."""
    rule = str(stored.get("rule", "linear"))
    return (rule.startswith("linear") or ":" in rule) and _has_traitors(stored)


def _has_traitors(stored: _Stored) -> bool:
    """Return whether a number, a share, a conduct or a placement chooses some traitors."""
    has_number = _read_number(stored, "traitors") > 0 or _read_number(stored, "traitor_share") > 0
    choosers = [str(stored.get(name)) for name in ("conduct", "placement")]
    return has_number or any(text.startswith(("{", "attribute")) for text in choosers)


def has_long_matching(stored: _Stored) -> bool:
    """Return whether the former step limit of the model `matching` cut its rounds."""
    return _read_number(stored, "matching.rounds") > 10_000


def has_long_sampling(stored: _Stored) -> bool:
    """Return whether `beta` and the 100 rounds in which a majority forms exceed the former step limit."""
    return _read_number(stored, "beta") + 100 > _FORMER_STEP_LIMIT


def has_many_periods(stored: _Stored) -> bool:
    """Return whether the former step limit cut the periods or the deadline."""
    planned = max(_read_number(stored, "periods"), _read_number(stored, "deadline"))
    return stored.get("max_steps") == _FORMER_STEP_LIMIT and planned > _FORMER_STEP_LIMIT


def may_have_long_protocol(stored: _Stored) -> bool:
    """Return whether a protocol's rounds may exceed the former step limit. A phase has at most three rounds."""
    faults = _read_number(stored, "f", _read_number(stored, "traitors"))
    phases = _read_number(stored, "protocol.phases", faults + 1)
    rounds = max(_read_number(stored, "protocol.rounds"), 3 * phases)
    return _lacks_relay(stored) and rounds * _read_number(stored, "pace", 1) > _FORMER_STEP_LIMIT


def may_be_broadcast(stored: _Stored) -> bool:
    """Return whether the sender of a broadcast may have had the default input. A user's protocol can be a broadcast."""
    name = str(stored.get("protocol")).partition("(")[0]
    has_typed_input = any(parameter.startswith("initial.") for parameter in stored)
    return name not in _PROTOCOLS_WITHOUT_SENDER and not has_typed_input


def has_many_commands(stored: _Stored) -> bool:
    """Return whether the default step limit of a store now exceeds the former one."""
    commands, rate = _read_number(stored, "commands"), _read_number(stored, "rate")
    service = commands * (12 * _read_number(stored, "channel.delay", 1) + _read_number(stored, "pause"))
    arrivals = 2 * _read_number(stored, "clients") * commands / rate if rate else 0
    return _lacks_relay(stored) and _read_number(stored, "warmup") + arrivals + service > _FORMER_STEP_LIMIT


def had_no_wait_for_own_code(stored: _Stored) -> bool:
    """Return whether data from before `patience` name a part that is not built in.

    >>> [had_no_wait_for_own_code({"conduct": text}) for text in ("drift(rate=1e+3) + silent", "silent + mine.py:Late")]
    [False, True]
    """
    if "patience" in stored:
        return False
    for parameter, built_in in _BUILT_IN_PARTS.items():
        without_arguments = re.sub(r"\([^()]*\)", "", str(stored.get(parameter) or ""))
        if set(without_arguments.replace("+", " ").split()) - set(built_in.split()):
            return True
    return False


def _lacks_relay(stored: _Stored) -> bool:
    """Return whether no relay can have multiplied the former step limit."""
    return stored.get("relay", False) is False or str(stored.get("network")).startswith("complete")
