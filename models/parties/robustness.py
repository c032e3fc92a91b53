"""The alternatives for `Result.robustness` that several models share: other places and other lies of the traitors."""

from typing import Any

lazy import pandas as pd

from ...agents.conducts import Conduct
from ...agents.conducts.crash import Crash
from ...agents.conducts.delaying import Delaying
from ...agents.conducts.hunting import Hunting
from ...agents.conducts.selective import Selective
from ...agents.conducts.silent import Silent
from ...core.parameters import has_own_code
from ..declarations import Alternative
from ..networks.built import Same
from ..networks.topologies.random_regular import RandomRegular
from ..placements._ties import draw_degrees
from ..scenario import Scenario
from .scenario import PartyScenario

__all__ = ["TRAITORS_AT_HUBS", "declare_lies", "has_unequal_degrees"]

_BENIGN_FAULTS = (Crash, Delaying, Hunting, Selective, Silent)


def declare_lies(*conducts: str) -> list[Alternative[Any]]:
    """Return alternatives that replace the default conduct or a typed lie, but no typed crash or silence."""
    return [
        Alternative("conduct", name, applies=_permits_other_lies, replaces_typed=True, is_other_lie=True)
        for name in conducts
    ]


def _permits_other_lies(scenario: PartyScenario, runs: pd.DataFrame) -> bool:
    if "conduct" not in runs.columns:
        return True
    conduct: Conduct = vars(scenario)["conduct"]
    return conduct.lies and not any(isinstance(single, _BENIGN_FAULTS) for single in conduct.singles)


def has_unequal_degrees(scenario: Scenario) -> bool:
    """Return whether some parties can have more neighbours than others."""
    network = vars(scenario).get("network")
    if network is None:
        return False
    if type(network) is RandomRegular and not network.directed:
        return False  # draws would only cost time
    if network.is_random and has_own_code(network):
        return True  # a summary must not run the user's code to find out

    topology = scenario.topology if isinstance(scenario, PartyScenario) else network
    return any(degrees.min() < degrees.max() for degrees in draw_degrees(Same(topology)))


TRAITORS_AT_HUBS: Alternative[Any] = Alternative(
    "placement", "highest-degree", applies=lambda scenario, _: has_unequal_degrees(scenario)
)
