"""Truthful traitors: the runs with opinions in which a traitor differed from an honest party before its fault began."""

from typing import TYPE_CHECKING, Any

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.crash import Crash
from ...agents.conducts.honest import Honest
from ...agents.opinions.rules import Contact
from ...agents.party.parts import Agents
from ...models.networks.built import build
from ...models.networks.changing import ChangingTopology
from .affected_runs import has_delays

if TYPE_CHECKING:
    from ...models.opinions.scenario import AveragingScenario

__all__ = ["has_stale_gossip", "has_suspicious_rest", "has_undelayed_quotes", "may_rest_too_early"]


def has_stale_gossip(scenario: "AveragingScenario") -> bool:
    """Return whether a truthful traitor can change its opinion in one meeting of a step, and speak in a later one."""
    rule = scenario.rule
    if not rule.contact.is_sequential or getattr(rule, "meetings", None) == 1:
        return False
    return _has_true_quotes(scenario, step=1)


def has_undelayed_quotes(scenario: "AveragingScenario") -> bool:
    """Return whether true quotes skipped a delay."""
    # in the first step, a delay changes only when mass arrives
    first_step = 1 if scenario.rule.contact is Contact.PUSH else 2
    return has_delays(scenario) and _has_true_quotes(scenario, step=first_step)


def may_rest_too_early(scenario: "AveragingScenario") -> bool:
    """Return whether a truthful traitor can move in a step in which all honest parties rest."""
    rule = scenario.rule
    if isinstance(scenario.network, ChangingTopology) or not _has_true_quotes(scenario, step=2):
        return False
    if rule.contact is Contact.ALL:
        # a weighted mean comes to rest gradually, whereas a median or a maximum can jump
        return not rule.uses_weights and not isinstance(rule, Agents)

    # on an undirected network, the test of all contacts saw that the traitor differs from a neighbour
    is_directed = build(scenario.topology, np.random.default_rng(0), changing=True).directed
    return rule.contact.is_sequential and bool(is_directed)


def has_suspicious_rest(runs: Any) -> bool:
    """Return whether a run with traitors ended without agreement, or before an opinion could pass all of them."""
    nodes = runs["traitor_nodes"].fillna("")
    has_ended = runs["termination"].eq("held") & nodes.ne("")
    is_brief = runs["steps"] < nodes.str.split().str.len()
    return bool((has_ended & (runs["agreement"].ne("held") | is_brief)).any())


def _has_true_quotes(scenario: "AveragingScenario", *, step: int) -> bool:
    """Return whether a built-in conduct still passes on the honest opinion in this step."""
    return scenario.traitors > 0 and any(_is_truthful(conduct, step) for conduct in scenario.conduct.singles)


def _is_truthful(conduct: Conduct, step: int) -> bool:
    if isinstance(conduct, Crash) and type(conduct).quote is Crash.quote:
        return not conduct.is_down(step)
    return type(conduct).quote is Honest.quote
