"""What has happened in a run, in one or two sentences. The six core models count who decided, was served or dealt."""

from collections.abc import Callable
from typing import Any

from ...models.agreement import AgreementModel
from ...models.catalogue.averaging import Averaging
from ...models.catalogue.exchange import Exchange
from ...models.catalogue.generals import Generals
from ...models.catalogue.market import Market
from ...models.catalogue.negotiation import Negotiation
from ...models.catalogue.price_ledger import PriceLedger
from ...models.catalogue.servers import Servers
from ...models.verdict import Kind, Status, Verdict
from ..runs.reached_limit import name_reached_limit
from .run_summaries.averaging import summarise_averaging
from .run_summaries.generals import summarise_generals
from .run_summaries.market import summarise_market
from .run_summaries.negotiation import summarise_negotiation
from .run_summaries.price_ledger import summarise_price_ledger
from .run_summaries.servers import summarise_servers
from .run_summaries.wording import RunSummary

__all__ = ["RunSummary", "summarise_run"]

_SUMMARIES: dict[type[AgreementModel], Callable[[Any], RunSummary]] = {
    PriceLedger: summarise_price_ledger,
    Averaging: summarise_averaging,
    Generals: summarise_generals,
    Servers: summarise_servers,
    Market: summarise_market,
    Negotiation: summarise_negotiation,
}


def summarise_run(model: AgreementModel) -> RunSummary:
    """Return what has happened up to the present step.

    >>> summarise_run(Generals(network="complete(n=4)", initial="bits(p=1)", rng=1).run()).counts
    'In the end, all 4 honest generals have decided to attack (1).'
    """
    if model.running and not model.clock:
        return RunSummary()
    for kind, summarise in _SUMMARIES.items():
        if isinstance(model, kind) and model.properties == kind.properties:  # a subclass can have other goals
            return summarise(model)
    limit = name_reached_limit(model)
    return RunSummary(f"The run stopped at {limit}." if limit else "", _describe_verdict(model))


def _describe_verdict(model: AgreementModel) -> str:
    """Return a sentence on a violation during the run, or else on a goal that the run has missed or reached."""
    verdict = model.verdict
    violations = [judgement for judgement in verdict.judgements if judgement.status is Status.VIOLATED]
    if model.running or any(violation.step for violation in violations):
        return verdict.event

    missed_goal = _describe_missed_goal(model, verdict)
    if missed_goal:
        return missed_goal
    has_deals = bool(verdict.deal_counts)
    if verdict.event or has_deals or name_reached_limit(model):
        return verdict.event
    return f"The run ended at step {model.clock}."


def _describe_missed_goal(model: AgreementModel, verdict: Verdict) -> str:
    """Return a sentence on the first goal that a finished run has missed; empty if there is none.

    A goal is a liveness property, which says that something happens in the end.
    """
    has_deals = bool(verdict.deal_counts)
    for declared, judgement in zip(verdict.properties, verdict.judgements, strict=True):
        is_agreement_open = declared.name == "agreement" and judgement.status is Status.INCONCLUSIVE
        if has_deals and is_agreement_open:  # in a model with deals, this is no missed goal
            if isinstance(model, Exchange) and not model.rule.priced:
                return ""  # an exchange of money has no end, so its later goals are not missed either
            continue
        is_missed = declared.kind is Kind.LIVENESS and judgement.status is not Status.HELD
        if is_missed and declared.violation:  # `violation` has the words for a failure of this property
            return f"At step {model.clock}, {declared.violation}."
    return ""
