"""The properties that a negotiation should have, and the function that checks them for a run.

Legislatures have other properties, which are in `legislature/judge.py`.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from ..deals.deal import Deal, Ending
from ..verdict import Judgement, Kind, Property, Status
from .session import Table

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES: tuple[Property, ...] = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "every session ends with a deal, unless it is outbid",
        "a session was closed",
        "no deal",
        violation="a session had no deal that its parties kept",
        success="there was a deal",
        dates_violation=False,
        times_success=True,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "each deal is a possible outcome, and is worth at least as much as no deal at that time to each honest party",
        "there was a deal",
        violation="an honest party accepted a deal that is worse for it than no deal",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "every session ends, with or without a deal",
        "there was an offer",
        violation="a session did not end",
        success="the last session ended",
    ),
    Property(
        "within_capacity",
        Kind.SAFETY,
        "no party signs more deals than its capacity",
        "some party had more sessions than capacity, and there was a deal",
        violation="a party signed more deals than its capacity",
        title="Capacity constraint",
    ),
)


@dataclass(frozen=True)
class Account:
    """The facts about a finished or unfinished run that the function `judge` needs.

    Parameters
    ----------
    tables
        The bargaining sessions with all their offers.
    deals
        The results of the closed sessions, in the order in which they closed.
    traitors
        Nodes of the traitors.
    has_deadline
        Whether the number of rounds is limited.
    clock
        Number of rounds played.
    capacities
        The greatest number of deals of each party, by node; empty if no capacity binds.
    """

    tables: Sequence[Table]
    deals: Sequence[Deal]
    traitors: frozenset[int]
    has_deadline: bool
    clock: int
    capacities: Sequence[float] = ()


def judge(account: Account) -> list[Judgement]:
    """Return one judgement for each property, in the order of `PROPERTIES`."""
    return [
        _judge_agreement(account),
        _judge_validity(account),
        _judge_termination(account),
        _judge_capacity(account),
    ]


def _judge_agreement(account: Account) -> Judgement:
    if len(account.deals) < len(account.tables):
        return Judgement(Status.INCONCLUSIVE, reason="a session is still open", vacuous=not account.deals)

    failed = [deal for deal in account.deals if deal.ending not in (Ending.AGREED, Ending.OUTBID)]
    if not failed:
        is_idle = all(deal.ending is Ending.OUTBID for deal in account.deals)  # because of capacities of 0
        return Judgement(Status.HELD, account.clock, vacuous=is_idle and bool(account.deals))

    witnesses = tuple(dict.fromkeys(node for deal in failed for node in deal.parties))
    endings = ", ".join(dict.fromkeys(deal.ending.value for deal in failed))
    reason = f"a session ended without a kept deal ({endings}), but a deal is not guaranteed"
    return Judgement(Status.INCONCLUSIVE, witnesses=witnesses, reason=reason)


def _date_deal(table: Table) -> int:
    """Return the step in which a session reached its deal. Rounds count from 0, and steps from 1."""
    assert table.deal is not None
    return table.deal.round + 1


def _judge_validity(account: Account) -> Judgement:
    agreed = [(table, table.agreed) for table in account.tables if table.agreed is not None]
    for table, outcome in sorted(agreed, key=lambda pair: _date_deal(pair[0])):
        if not 0 <= outcome < table.space.size:
            reason = f"there is no outcome {outcome}"
            return Judgement(Status.VIOLATED, _date_deal(table), table.nodes, reason)

        for seat, node in enumerate(table.nodes):
            profile = table.in_round(table.bargain.profiles[seat], table.latest)
            if profile.utilities[outcome] < profile.reservation and node not in account.traitors:
                payoff = table.payoffs()[seat]
                reservation = table.no_deal()[seat]
                reason = f"the utility {payoff:g} is less than the reservation value {reservation:g}"
                return Judgement(Status.VIOLATED, _date_deal(table), (node,), reason)
    return Judgement(Status.HELD, vacuous=not agreed)


def _judge_termination(account: Account) -> Judgement:
    vacuous = not any(map(len, account.tables))  # the length of a session is its number of offers
    if all(table.deal is not None for table in account.tables):
        return Judgement(Status.HELD, account.clock, vacuous=vacuous)

    reason = (
        "a session is still open, and its deadline has not passed"
        if account.has_deadline
        else "without a deadline, termination is not guaranteed"
    )
    return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=vacuous)


def _judge_capacity(account: Account) -> Judgement:
    deals = account.deals if account.capacities else ()
    signed = Counter[int]()
    exceeded: dict[int, int] = {}  # the step of the first deal too many, by node
    for deal in deals:
        if deal.outcome is None:
            continue
        signed.update(deal.parties)
        for node in deal.parties:
            if signed[node] > account.capacities[node]:
                exceeded.setdefault(node, deal.round + 1)

    if exceeded:
        return Judgement(Status.VIOLATED, min(exceeded.values()), tuple(exceeded))
    return Judgement(Status.HELD, vacuous=not signed)
