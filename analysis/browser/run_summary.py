"""What has happened in a run, in one or two sentences. The six core models count who decided, was served or dealt."""

from collections import Counter
from collections.abc import Callable, Mapping
from math import isfinite, isnan
from typing import Any, NamedTuple

from ...agents.messages.protocols import Problem
from ...core.protocol_bounds import is_within_bounds
from ...models.agreement import AgreementModel
from ...models.catalogue.averaging import Averaging
from ...models.catalogue.exchange import Exchange
from ...models.catalogue.generals import Generals
from ...models.catalogue.market import Market
from ...models.catalogue.negotiation import Negotiation
from ...models.catalogue.price_ledger import PriceLedger
from ...models.catalogue.servers import Servers
from ...models.deals.deal import Ending
from ...models.messages.base import MessageModel
from ...models.messages.judge import Account
from ...models.verdict import Kind, Status, Verdict
from ..labels import join_names, number, plural, share
from ..run_plots.diagrams.accusations import Accusations, has_accusations

__all__ = ["RunSummary", "summarise_run"]

_MAX_DECISIONS = 3  # largest number of different decisions that are counted one by one
_GENERALS = ("honest general", "honest generals")
_LEARNERS = ("honest server that is not a witness", "honest servers that are not witnesses")
_VIOLATIONS = {
    "agreement": "agreement",
    "validity": "validity (the inputs do not allow such a decision)",
    "integrity": "integrity (a general decided twice, or on a value that nobody proposed)",
}
_SESSION_ENDINGS = {
    Ending.DEADLINE: "reached the deadline",
    Ending.STUCK: "got stuck",
    Ending.LEFT: "ended when a party left",
    Ending.BROKEN_OFF: "broke off by chance",
}


class RunSummary(NamedTuple):
    """A sentence with the counts of a run, and one with their reason or another event. Both can be empty."""

    counts: str = ""
    remark: str = ""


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
    return RunSummary(remark=_describe_verdict(model))


def _state_counts(model: AgreementModel, clause: str) -> str:
    """Return a clause as a sentence, which also says whether the run goes on, has ended, or was cut off."""
    if model.running:
        return f"So far, {clause}."
    if model.verdict.termination is not Status.HELD:
        if isinstance(model, MessageModel) and model.simulation.cut:
            return f"At the limit of events, {clause}."
        if model.clock == model.scenario.max_steps:
            return f"At the limit of {plural(model.clock, 'step')}, {clause}."
    return f"In the end, {clause}."


def _count_parties(nouns: tuple[str, str], total: int, groups: Mapping[str, int], goal: str) -> str:
    """Return a clause on how many parties have done what. Those in no group have not reached the `goal`.

    >>> _count_parties(("voter", "voters"), 5, {"said yes": 3, "said no": 1}, "voted")
    '3 of the 5 voters have said yes, 1 has said no and 1 has not voted'
    """
    noun, plural_noun = nouns
    rest = total - sum(groups.values())
    counts = {act: count for act, count in {**groups, f"not {goal}": rest}.items() if count}
    first_act = next(iter(counts))
    if total == 1:
        return f"the only {noun} has {first_act}"
    if rest == total:
        return f"none of the {total:,} {plural_noun} has {goal}"
    if len(counts) == 1:
        return f"all {total:,} {plural_noun} have {first_act}"

    clauses = [f"{count:,} {'has' if count == 1 else 'have'} {act}" for act, count in counts.items()]
    clauses[0] = clauses[0].replace(" ", f" of the {total:,} {plural_noun} ", 1)
    return join_names(clauses)


def _write_range(low: float, high: float) -> str:
    """Return the words for a range of numbers, with enough digits to tell its ends apart.

    >>> _write_range(0.51234, 0.8), _write_range(0.94976, 0.94981)
    ('from 0.512 to 0.8', 'from 0.94976 to 0.94981')
    """
    if number(low, short=True) != number(high, short=True):
        return f"from {number(low, short=True)} to {number(high, short=True)}"
    digits = next((digits for digits in range(4, 17) if f"{low:.{digits}g}" != f"{high:.{digits}g}"), 17)
    return f"from {low:.{digits}g} to {high:.{digits}g}"


def _summarise_price_ledger(model: PriceLedger) -> RunSummary:
    outcome, audit = model.outcome(), model.audit
    if isnan(outcome["true_share"]):
        if model.running:
            return RunSummary()
        reason = "every honest server is a witness" if outcome["deals"] else "the negotiators made no deal"
        return RunSummary(f"No server had to learn a price, because {reason}.")

    groups = {
        "recorded all true prices": int(audit.is_true.all(axis=1).sum()),
        "recorded a false price": int(audit.is_false.any(axis=1).sum()),
    }
    clause = _count_parties(_LEARNERS, len(audit.learners), groups, "recorded every price")
    true, false, missing = (
        share(outcome[name], short=True) for name in ("true_share", "false_share", "missing_share")
    )
    remark = f"In their ledgers, {true} of the prices are true, {false} false and {missing} missing."
    return RunSummary(_state_counts(model, clause), remark)


def _summarise_averaging(model: Averaging) -> RunSummary:
    outcome, verdict = model.outcome(), model.verdict
    low, high = outcome["final_low"], outcome["final_high"]
    parties = f"the {model.network.n - len(model.traitors):,} honest parties"
    if verdict.termination is Status.VIOLATED or not isfinite(high - low):
        clause = f"the opinions of {parties} have diverged"
    elif isnan(outcome["value"]):
        clause = f"{parties} do not agree: their opinions range {_write_range(low, high)}"
    else:
        about = "" if number(low, short=True) == number(high, short=True) else "about "
        clause = f"{parties} agree on {about}{number(outcome['value'], short=True)}"

    remark = f"At the start, the mean honest opinion was {number(outcome['initial_mean'], short=True)}"
    if verdict.validity is Status.VIOLATED:
        step = verdict["validity"].step
        remark += (
            f", and at step {step}, the first honest party left the range of the initial honest opinions"
        )
    return RunSummary(_state_counts(model, clause), f"{remark}.")


def _summarise_generals(model: Generals) -> RunSummary:
    account = model.collect_decisions()
    values = sorted(decision.value for decision in account.first.values())
    groups = {f"decided {_write_decision(account, value)}": count for value, count in Counter(values).items()}
    are_words_distinct = sum(groups.values()) == len(values)  # rounding can hide a difference
    if len(groups) > _MAX_DECISIONS or not are_words_distinct:
        groups = {f"decided on values {_write_range(values[0], values[-1])}": len(values)}
    clause = _count_parties(_GENERALS, len(account.honest), groups, "decided")
    return RunSummary(_state_counts(model, clause), _explain_decisions(model, account))


def _write_decision(account: Account, value: float) -> str:
    """Return the words after "decided". Only a choice between 0 and 1 has names."""
    is_choice = account.problem is not Problem.APPROXIMATE and {value, *account.inputs} <= {0, 1}
    if not is_choice:
        return f"on {number(value, short=True)}"
    if account.problem is Problem.COMMIT:
        return "to commit (1)" if value else "to abort (0)"
    return "to attack (1)" if value else "to retreat (0)"


def _explain_decisions(model: Generals, account: Account) -> str:
    """Return a sentence on why the decisions are a failure or a success; empty if the counts already say so."""
    verdict = model.verdict
    violated = [name for name in _VIOLATIONS if name in verdict.violated]
    if violated:
        witnesses = {node for name in violated for node in verdict[name].witnesses}
        is_by_traitor = not witnesses.issubset(account.honest)
        aside = "; here, the decisions of generals that fail also count" if is_by_traitor else ""
        return f"The run violates {join_names([_VIOLATIONS[name] for name in violated])}{aside}."
    if account.is_abandoned and not is_within_bounds(model.uncovered):
        return "A broadcast allows this if the sender is a traitor, but outside the proven bounds it is not a success."
    if account.is_abandoned:
        return "This is allowed, because the sender is a traitor: then either all honest generals must decide, or none."
    if len(account.first) < len(account.honest):
        return "The run is blocked: the undecided generals can no longer decide." if account.over else ""
    if len({decision.value for decision in account.first.values()}) > 1:
        return f"They agree within the tolerance of {number(account.tolerance, short=True)}."
    return ""


def _summarise_servers(model: Servers) -> RunSummary:
    outcome = model.outcome()
    whose = " of honest clients" if model.scenario.liars else ""
    commands = plural(outcome["asked"], "command")
    counts = _state_counts(model, f"the servers have answered {outcome['answered']:,} of {commands}{whose}")

    for declared in model.properties:
        if declared.kind is Kind.SAFETY and declared.name in model.verdict.violated:
            return RunSummary(counts, f"No command counts as served, because {declared.violation}.")
    if outcome["quorum_lost"]:
        reason = "too many servers have crashed, are silent or are cut off"
        return RunSummary(counts, f"A client can no longer reach a quorum, because {reason}.")
    if outcome["ended"] == "blocked":
        return RunSummary(counts, "The run is blocked: no further answer can come.")
    return RunSummary(counts)


def _summarise_market(model: Market) -> RunSummary:
    remark = Accusations.of(model).story if has_accusations(model) else ""
    remark = remark or model.verdict.event
    price = number(model.outcome()["price"], short=True)
    if price and not remark:
        remark = f"The mean price of the kept deals is {price}."
    return RunSummary(_state_counts(model, str(model.count_deals())), remark)


def _summarise_negotiation(model: Negotiation) -> RunSummary:
    counts = _state_counts(model, str(model.count_deals()))
    endings = Counter(table.ending for table in model.tables)
    failures = {words: endings[ending] for ending, words in _SESSION_ENDINGS.items() if endings[ending]}
    if not failures:
        return RunSummary(counts, model.verdict.event)
    if len(model.tables) == 1:
        return RunSummary(counts, f"The session {next(iter(failures))}.")
    sessions = [f"{plural(count, 'session')} that {words}" for words, count in failures.items()]
    return RunSummary(counts, f"No deal was made in {join_names(sessions)}.")


_SUMMARIES: dict[type[AgreementModel], Callable[[Any], RunSummary]] = {
    PriceLedger: _summarise_price_ledger,
    Averaging: _summarise_averaging,
    Generals: _summarise_generals,
    Servers: _summarise_servers,
    Market: _summarise_market,
    Negotiation: _summarise_negotiation,
}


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
    if verdict.event or has_deals:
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
