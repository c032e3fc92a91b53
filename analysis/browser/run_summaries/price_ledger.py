"""What has happened in a run of `price-ledger`: which servers have recorded the true prices."""

from math import isnan

from ....models.catalogue.price_ledger import PriceLedger
from ...labels import share
from .wording import RunSummary, count_parties, state_counts

__all__ = ["summarise_price_ledger"]

_LEARNERS = ("honest server that is not a witness", "honest servers that are not witnesses")


def summarise_price_ledger(model: PriceLedger) -> RunSummary:
    """Return the counts of the servers with true and false prices, and the shares of such entries."""
    outcome, audit = model.outcome(), model.audit
    if isnan(outcome["true_share"]):
        if model.running:
            return RunSummary()
        reason = "every honest server is a witness" if outcome["deals"] else "the negotiators made no deal"
        return RunSummary(f"No server had to learn a price, because {reason}.")

    has_one_deal = outcome["deals"] == 1
    success = "recorded the true price" if has_one_deal else "recorded all true prices"
    goal = "recorded a price" if has_one_deal else "recorded every price"
    groups = {
        success: int(audit.is_true.all(axis=1).sum()),
        "recorded a false price": int(audit.is_false.any(axis=1).sum()),
    }
    clause = count_parties(_LEARNERS, len(audit.learners), groups, goal)
    true, false, missing = (
        share(outcome[name], short=True) for name in ("true_share", "false_share", "missing_share")
    )
    remark = f"In their ledgers, {true} of the prices are true, {false} false and {missing} missing."
    return RunSummary(state_counts(model, clause), remark)
