"""Properties of a treaty, and a judge that checks them in one run.

A ratification is a broadcast of the proposer's draft, and is judged like other broadcasts. Validity has an additional
condition: enough honest parties must approve of the ratified deal.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import ceil

from ...agents.messages.machine import Value
from ..messages import judge as messages
from ..verdict import Judgement, Kind, Property, Status
from .setup import TreatySetup

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "no two honest parties ratify different deals",
        "two honest parties ratified, or nobody followed a faulty proposer",
        violation="honest parties had ratified different deals",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "a deal is ratified only if enough honest parties approve of it: at least the number of votes that it needs, "
        "minus the number of traitors; if the proposer is honest, only the proposer's draft is ratified",
        "an honest party ratified, or nobody followed a faulty proposer",
        violation="a deal was ratified without enough approvals",
    ),
    Property(
        "rationality",
        Kind.SAFETY,
        "no honest party votes for a deal that is worth less to it than no deal",
        "an honest party voted",
        violation="an honest party voted for a deal that harms it",
    ),
    Property(
        "consent",
        Kind.SAFETY,
        "a ratified deal is worth at least as much as no deal to every honest party, also to those that voted no; only "
        "unanimity guarantees this",
        "an honest party ratified, or nobody followed a faulty proposer",
        violation="a deal was ratified that harms an honest party",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "if one honest party ratifies, all honest parties ratify. They also ratify if the proposer is honest and a "
        "quorum of honest parties approves of its draft. If there are fewer honest parties than a quorum, the approval "
        "of all of them is enough",
        "an honest party ratified or had to ratify",
        violation="some honest parties had ratified no deal",
        success="all honest parties had ratified a deal",
    ),
)


@dataclass(frozen=True)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    The decisions in `broadcast` are the drafts that parties ratified. `votes` has the drafts that each honest party
    voted for, by node. `vote_steps` has the step of each vote, by node and draft; the default is `clock`.
    """

    broadcast: messages.Account
    setup: TreatySetup
    votes: Mapping[int, Sequence[Value]]
    clock: int
    vote_steps: Mapping[tuple[int, Value], int] = field(default_factory=dict)


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    broadcast = account.broadcast
    if not broadcast.unguaranteed:
        broadcast = replace(broadcast, unguaranteed=_explain_unwanted_draft(account))
        account = replace(account, broadcast=broadcast)
    agreement, own_draft, _, _, termination = messages.judge(broadcast)
    validity = _validity(account) if own_draft.status is Status.HELD else own_draft
    return [agreement, validity, _rationality(account), _consent(account), termination]


def _explain_unwanted_draft(account: Account) -> str:
    """Return why honest parties need not ratify the draft.

    Return an empty text if they must ratify it, or if one of them has already ratified a deal.
    """
    honest, needed = account.broadcast.honest, account.setup.needed
    approving = account.setup.approving(0, honest)
    if approving >= min(needed, len(honest)) or account.broadcast.first:
        return ""
    return (
        f"the number of honest parties that approve of the draft is {approving}, but the quorum is {needed}"
    )


def _validity(account: Account) -> Judgement:
    broadcast, setup = account.broadcast, account.setup
    # traitors may have voted for anything
    least = setup.needed - (len(broadcast.inputs) - len(broadcast.honest))
    for node, decision in broadcast.first.items():
        approving = setup.approving(decision.value, broadcast.honest)
        if approving < least:
            reason = f"the number of honest parties that approve is {approving}, but must be at least {least}"
            return Judgement(Status.VIOLATED, ceil(decision.time), (node,), reason)
    return Judgement(Status.HELD, vacuous=not (broadcast.first or broadcast.is_abandoned))


def _rationality(account: Account) -> Judgement:
    violations = (
        (account.vote_steps.get((node, vote), account.clock), node, f"it voted for draft {vote}")
        for node, votes in account.votes.items()
        for vote in votes
        if not account.setup.approving(vote, [node])
    )
    return Judgement.of_violations(violations, vacuous=not any(account.votes.values()))


def _consent(account: Account) -> Judgement:
    broadcast = account.broadcast
    for decision in broadcast.first.values():
        losers = [node for node in broadcast.honest if not account.setup.approving(decision.value, [node])]
        if losers:
            reason = f"the deal is worth less than no deal to {len(losers)} of {len(broadcast.honest)} honest parties"
            is_promised = account.setup.needed == len(broadcast.inputs)
            status = Status.VIOLATED if is_promised else Status.INCONCLUSIVE
            return Judgement(status, ceil(decision.time) if is_promised else None, tuple(losers), reason)
    return Judgement(Status.HELD, vacuous=not (broadcast.first or broadcast.is_abandoned))
