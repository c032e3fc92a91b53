"""Judge: whether the honest servers of a price ledger all recorded the true prices.

The step of a violation is the one at which it began. For opinions that converge, this is the step from which it
persisted. The column `affected` names a server that shows the violation at the end.
"""

from collections.abc import Callable
from dataclasses import dataclass
from math import inf

import numpy as np

from ...agents.mechanisms import Mechanism
from ...agents.party.parts import Agents
from ..dissemination.audit import Tally
from ..dissemination.history import Ending, History
from ..networks.state_of_rest import SOLVED_REASON
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "the prices that honest servers record for a deal differ by at most twice the tolerance",
        "an honest server recorded a price that it had not witnessed, or refused a false one",
        "ledgers differ",
        violation="honest servers held different prices for the same deal",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "no honest server records a false price",
        "an honest server recorded a price that it had not witnessed, or refused a false one",
        "false price",
        violation="an honest server held a false price",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "every honest server records a price for every deal",
        "there was a deal, and an honest server had to learn its price",
        "missing price",
        violation="the prices had stopped spreading, and some servers still had none",
        success="every honest server had recorded a price for every deal",
    ),
)


@dataclass(frozen=True)
class Account:
    """The facts by which a run is judged: the history of the ledgers, and the mechanism that filled them."""

    history: History
    mechanism: Mechanism


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`."""
    history, mechanism = account.history, account.mechanism
    if not history.clock or (mechanism.converges and not _have_opinions_settled(history)):
        return [Judgement(Status.INCONCLUSIVE, reason="the ledgers have not come to rest")] * 3
    are_decisions = isinstance(mechanism, Agents) and not mechanism.converges
    differ_since = _find_first_round_of_violation(history, lambda tally: tally.differs, are_decisions)
    false_since = _find_first_round_of_violation(history, lambda tally: tally.false > 0, are_decisions)
    return [
        _judge_agreement(account, differ_since),
        _judge_validity(account, false_since),
        _judge_termination(history),
    ]


def _have_opinions_settled(history: History) -> bool:
    """Return whether converging opinions count as entries. Opinions that never moved may still be waiting to start."""
    if history.ending is Ending.OUT_OF_PATIENCE:
        has_moved = any(0 < tally.movement < inf for tally in history.tallies)
        return has_moved or history.has_late_entries or not history.tallies[-1].false
    return history.ending is Ending.AT_REST


def _find_first_round_of_violation(
    history: History, is_violated: Callable[[Tally], bool], are_decisions: bool
) -> int | None:
    """Return the round since which a property is violated; None if it holds. A decision cannot be taken back."""
    if are_decisions:
        return next((step for step, tally in enumerate(history.tallies, 1) if is_violated(tally)), None)
    last_held = history.find_last_round(lambda tally: not is_violated(tally))
    return last_held + 1 if last_held < history.clock else None


def _judge_agreement(account: Account, step: int | None) -> Judgement:
    history = account.history
    audit = history.audit
    if step is None:
        return Judgement(Status.HELD, vacuous=not history.is_tested)
    if not history.tallies[-1].differs:
        return Judgement(
            Status.VIOLATED, step, reason="the ledgers differed until a server changed its decision"
        )

    deal = np.argmax(audit.ranges > 2 * audit.limits)
    farthest = audit.learners[np.fmax(audit.errors[:, deal], -1).argmax()]
    if not account.mechanism.converges:
        return _report_first_victim(history, step, farthest)
    reason = f"this lasted to the end, when the prices of deal {deal} differed by {audit.ranges[deal]:.4g}"
    return Judgement(Status.VIOLATED, step, (farthest,), reason)


def _judge_validity(account: Account, step: int | None) -> Judgement:
    history = account.history
    audit = history.audit
    if step is None:
        return Judgement(Status.HELD, vacuous=not history.is_tested)
    if not history.tallies[-1].false:
        return Judgement(Status.VIOLATED, step, reason="a server decided a false price, and later changed it")

    row, deal = divmod(int(audit.is_false.argmax()), len(audit.prices))
    if not account.mechanism.converges:
        return _report_first_victim(history, step, audit.learners[row])
    price = audit.recorded[row, deal]
    reason = f"this lasted to the end, when deal {deal} was recorded at {price:.4g}, not at {audit.prices[deal]:.4g}"
    return Judgement(Status.VIOLATED, step, (audit.learners[row],), reason)


def _report_first_victim(history: History, step: int, affected: int) -> Judgement:
    """Return a violation whose text describes its first step. The server `affected` shows it at present."""
    victim, deal, price = history.find_worst_entry_at_onset(step)
    reason = f"deal {deal} was recorded at {price:.4g}, not at {history.audit.prices[deal]:.4g}"
    return Judgement(Status.VIOLATED, step, (affected,), reason, named=(victim,))


def _judge_termination(history: History) -> Judgement:
    audit = history.audit
    lacking = np.flatnonzero(audit.is_missing.any(axis=1))
    if not len(lacking):
        reason = SOLVED_REASON if history.is_solved else ""
        return Judgement(Status.HELD, history.last_change, reason=reason, vacuous=not audit.recorded.size)

    reason = f"{len(lacking)} of the {len(audit.learners)} servers that must learn the prices lack one"
    if history.ending is Ending.AT_REST:
        return Judgement(Status.VIOLATED, history.last_change, (audit.learners[lacking[0]],), reason)
    if history.ending is Ending.OUT_OF_PATIENCE:
        reason += ", but they might still learn it; raise patience to wait longer"
    return Judgement(Status.INCONCLUSIVE, reason=reason)
