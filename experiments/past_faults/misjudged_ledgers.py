"""Misjudged ledgers: the conditions and symptoms of the corrections of the verdict of `servers`.

Those that take `factors` examine the stored levels, and return False only if these rule out the correction.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

import numpy as np

from ...agents.conducts.forging import Forging
from ...agents.conducts.random import Random
from ...agents.conducts.silent import Silent
from ...agents.messages.base import Faults
from ...agents.stores.protocols.raft import Raft
from ...models.messages.borders import Border
from ...models.messages.channels import Row
from ...models.messages.guarantees import is_safety_required_of_traitors
from ...models.networks.built import build
from .stored_parts import may_mention_conduct

if TYPE_CHECKING:
    import pandas as pd

    from ...models.stores.scenario import StoreScenario

__all__ = [
    "could_hide_fork",
    "has_loss_without_fork",
    "has_raft_liars",
    "ignored_truthful_ledgers",
    "may_have_truthful_traitors",
]


def has_raft_liars(scenario: "StoreScenario") -> bool:
    """Return whether a liar can lead Raft. The conducts that invent answers are left out, as their losses are real."""
    if not (isinstance(scenario.protocol, Raft) and _ignored_traitors(scenario)):
        return False
    return not any(isinstance(single, Forging | Random) for single in scenario.conduct.singles)


def has_loss_without_fork(runs: "pd.DataFrame") -> bool:
    """Return whether a run violated durability, although its judged ledgers agreed and had only valid commands."""
    has_sound_ledgers = runs["agreement"].ne("violated") & runs["validity"].ne("violated")
    return bool((runs["durability"].eq("violated") & has_sound_ledgers).any())


def ignored_truthful_ledgers(scenario: "StoreScenario") -> bool:
    """Return whether the verdict ignored the ledgers of traitors that act honestly or only crash."""
    conduct = scenario.conduct
    is_silent = all(isinstance(single, Silent) for single in conduct.singles)
    return _ignored_traitors(scenario) and conduct.faults is Faults.CRASH and not is_silent


def could_hide_fork(scenario: "StoreScenario") -> bool:
    """Return whether a partition and weakened quorums can give honest traitors a ledger of their own."""
    if scenario.conduct.lies or not _ignored_traitors(scenario):
        return False
    if not any(isinstance(stage, Border) for stage in Row.of(scenario.channel).stages):
        return False
    n = build(scenario.topology, np.random.default_rng(0)).n
    return bool(scenario.protocol.unproven(n, scenario.tolerated(n)))


def may_have_truthful_traitors(factors: Mapping[str, Any]) -> bool:
    """Return whether some traitor may act honestly or only crash, under another protocol than the default."""
    return "protocol" in factors and may_mention_conduct(factors, "honest", "crash", "hunting")


def _ignored_traitors(scenario: "StoreScenario") -> bool:
    return scenario.traitors > 0 and not is_safety_required_of_traitors(scenario)
