"""The texts in the picture of a negotiation: offers, terms of deals and false claims."""

import math
from typing import Any

import numpy as np

from ....agents.bargaining.outcomes import Continuous, Space
from ....agents.bargaining.profile import Profile
from ....models.bargaining.domains.pie import Pie
from ....models.bargaining.domains.trade import Trade
from ....models.bargaining.session import Table
from ....models.deals.deal import Ending
from ...labels import number, shortened
from ...reports.games import format_value
from .concession_bars import is_mediated, is_signed, list_shown_sessions
from .dealings import PARTIES, TERMS
from .plots import name_in_role
lazy from ....models.catalogue.negotiation import Negotiation

__all__ = [
    "MAX_LINES_OF_TERMS",
    "describe_lies",
    "describe_terms",
    "label_last_offers",
    "label_offers",
    "write_terms",
]


MAX_LINES_OF_TERMS = 4  # largest number of lines for the terms of one deal
_MAX_SESSIONS_WITH_LONG_PRICES = 10  # with more, "price = 36" becomes "at 36", which fits on its link
_UNITS = ("euros", "dollars", "days", "weeks", "months", "years")
_QUOTES = ("bid", "ask")  # by seat, because the buyer is the first party of a trade


def describe_lies(model: Negotiation) -> dict[int, str]:
    """Return a note for each party that claims a false limit. Parties with the same conduct get the same note."""
    conducts = {node: str(conduct) for node, conduct in model.conducts.items()}
    liars = set()
    claims: dict[str, set[tuple[str, str]]] = {}  # by conduct
    for table in model.tables:
        for node, true, claimed in zip(table.nodes, table.bargain.profiles, table.profiles, strict=True):
            if node not in conducts or claimed is true:
                continue
            if claimed.reservation != true.reservation or not np.allclose(claimed.utilities, true.utilities):
                liars.add(node)
                claims.setdefault(conducts[node], set()).add(_describe_claim(model, table, true, claimed))

    notes = {conduct: _join_claims(made) for conduct, made in claims.items()}
    return {node: notes[conducts[node]] for node in liars}


def _describe_claim(model: Negotiation, table: Table, true: Profile, claimed: Profile) -> tuple[str, str]:
    """Return the subject of a lie and its numbers, such as ("value", "48 (truly 80)")."""
    domain = model.scenario.domain
    if isinstance(domain, Trade):
        subject = "value" if true.name == "buyer" else "cost"
        told, truth = (_format_price(table, domain.limit(profile)) for profile in (claimed, true))
    else:
        subject = "to need a gain of"
        told, truth = (number(round(profile.reservation, 9), short=True) for profile in (claimed, true))
    return subject, f"{told} (truly {truth})"


def _join_claims(claims: set[tuple[str, str]]) -> str:
    """Return one note for some claims. It gives their numbers only if these are the same in all sessions."""
    subjects = {subject for subject, _ in claims}
    if len(subjects) < len(claims):
        return "claims a false limit"
    return "claims " + ", ".join(f"{subject} {numbers}" for subject, numbers in sorted(claims, reverse=True))


def label_offers(model: Negotiation) -> dict[Table, str]:
    """Return the latest prices of each open or failed session, if a price is the only issue and there is room."""
    issues = model.tables[0].space.issues
    is_one_number = len(issues) == 1 and not isinstance(issues[0].value(0), str | bool)
    has_room = model.network.n <= PARTIES and len(model.tables) <= TERMS
    if not is_one_number or not has_room or isinstance(model.scenario.domain, Pie):
        return {}
    shown_tables = list_shown_sessions(model.tables)
    return {table: _describe_offers(model, table) for table in shown_tables if not is_signed(table)}


def _describe_offers(model: Negotiation, table: Table) -> str:
    prefix = "" if table.ending is None else "last "
    if is_mediated(table):
        return f"{prefix}proposal {_write_price(table, table.heard[0][-1])}"
    prices = {seat: _write_price(table, offers[-1]) for seat, offers in enumerate(table.mine) if offers}
    if isinstance(model.scenario.domain, Trade):
        return "\n".join(f"{prefix}{_QUOTES[seat]} {price}" for seat, price in prices.items())
    return prefix + " vs ".join(prices.values())


def _write_price(table: Table, outcome: int) -> str:
    (price,) = table.space.outcome(outcome).values()
    return _format_price(table, price)


def _format_price(table: Table, price: Any) -> str:
    """Return a price with three digits, or with more if these would confuse it with the next one on the grid."""
    issue = table.space.issues[0]
    if not isinstance(issue, Continuous) or issue.levels is None:
        return number(price, short=True)

    text = number(round(price, 9), short=True)
    error = abs(float(text.replace(",", "")) - price)
    step = (issue.high - issue.low) / (issue.levels - 1)
    if error <= step / 2:
        return text
    decimals = math.ceil(-math.log10(step) - 1e-6)
    return f"{price:,.{max(decimals, 0)}f}"


def label_last_offers(model: Negotiation, where: Any, winners: set[int]) -> list[Any]:
    """Return the last offer of each outbid party without a deal, if there is one issue and enough room."""
    outbid = [table for table in model.tables if table.ending is Ending.OUTBID]
    offers = []
    for table in outbid:
        middle = where[list(table.nodes)].mean(axis=0)
        for node, own_offers in zip(table.nodes, table.mine, strict=True):
            if node not in winners and own_offers:
                offers.append((middle, table, own_offers[-1]))
    is_pie = isinstance(model.scenario.domain, Pie)  # its issue is the share of the first party
    if is_pie or len(offers) > PARTIES // 2 or len(model.tables[0].space.issues) > 1:
        return []
    return [(place, f"last offer {_write_price(table, outcome)}") for place, table, outcome in offers]


def write_terms(space: Space, outcome: int) -> str:
    """Return the exact value of each issue in an outcome, such as "price = 12, delivery = fast"."""
    levels = zip(space.issues, space.levels(outcome), strict=True)
    return ", ".join(_write_term(issue.name, format_value(issue, level)) for issue, level in levels)


def _write_term(name: str, value: str) -> str:
    """Return an issue with its value. A unit at the end of the name moves behind the value.

    >>> _write_term("salary in euros", "51,000"), _write_term("lease in years", "1"), _write_term("pay in kind", "no")
    ('salary = 51,000 euros', 'lease = 1 year', 'pay in kind = no')
    """
    quantity, _, unit = name.rpartition(" in ")
    if not quantity or unit not in _UNITS:
        return f"{name} = {value}"
    return f"{quantity} = {value} {unit.removesuffix('s') if value == '1' else unit}"


def describe_terms(model: Negotiation, table: Any) -> str:
    """Return the label of a session's deal."""
    if isinstance(model.scenario.domain, Trade):
        price = _write_price(table, table.deal.outcome)
        return f"at {price}" if len(model.tables) > _MAX_SESSIONS_WITH_LONG_PRICES else f"price = {price}"
    terms = table.space.outcome(table.deal.outcome)
    lines = [_write_term(issue, number(value, short=True)) for issue, value in terms.items()]
    if len(lines) > MAX_LINES_OF_TERMS:
        lines[MAX_LINES_OF_TERMS - 1 :] = [f"and {len(lines) - MAX_LINES_OF_TERMS + 1} more"]
    if isinstance(model.scenario.domain, Pie):
        # the issue is the share of the first party, and the picture does not show who that is
        lines = [f"{lines[0].split()[-1]} for {name_in_role(model, table.nodes[0])}"]
    return "\n".join(shortened(line, 32) for line in lines)
