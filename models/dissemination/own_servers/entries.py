"""The entry in the ledger of a user's server, which is either its decision or its opinion."""

from math import nan
from numbers import Real

from ....agents.party.base import Party
from ....agents.server import Server
from ....core.errors import InputError, quote_value

__all__ = ["does_ledger_hold_opinion", "read_ledger_price"]


def does_ledger_hold_opinion(agent: Party) -> bool:
    """Return whether the ledger of an agent holds its opinion instead of its decision."""
    return isinstance(agent, Server) and agent.converges


def read_ledger_price(agent: Party) -> float:
    """Return the price in the ledger of an agent; NaN if it has none."""
    entry = agent._opinion_of_accord if does_ledger_hold_opinion(agent) else agent.decision
    if type(entry) is float:  # the test for `Real` is slow
        return entry
    if entry is not None and not isinstance(entry, Real):
        raise InputError(
            f"{type(agent).__name__} has the entry {quote_value(entry)}",
            "give it a number, or None while it knows no price",
        )
    return nan if entry is None else float(entry)
