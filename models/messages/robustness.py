"""The alternatives that `Result.robustness` tries in the model `generals`."""

lazy import pandas as pd

from ...agents.conducts.crash import Crash
from ...agents.messages.protocols import Problem
from ..declarations import Alternative
from ..parties.numbering import declare_shuffling
from ..parties.robustness import declare_lies
from .assumptions import describe_first_node
from .guarantees import count_traitors_for_routes
from .scenario import MessageScenario

__all__ = ["ALTERNATIVES"]


def _find_bound(scenario: MessageScenario, runs: pd.DataFrame) -> int:
    """Return the number of traitors that a class of agents and its relay can tolerate on the networks of all runs."""
    sizes = runs["nodes"].dropna()
    if sizes.empty:  # all runs failed
        return 0

    nodes = int(sizes.min())
    if "connectivity" not in runs.columns or not (runs["connectivity"] < nodes - 1).any():
        return nodes - 1  # no message is relayed
    routes = int(runs["connectivity"].min())
    return count_traitors_for_routes(scenario, routes)


def _has_plain_crash(scenario: MessageScenario, _runs: pd.DataFrame) -> bool:
    """Return whether the conduct is `crash` without parameters, which never interrupts a broadcast."""
    return scenario.conduct == Crash()


ALTERNATIVES: tuple[Alternative[MessageScenario], ...] = (
    Alternative(
        "initial", "bits(p=1)", applies=lambda scenario, _: scenario.protocol.problem is not Problem.BROADCAST
    ),
    Alternative(
        "f",
        applies=lambda scenario, _: scenario.does_f_follow_traitors,
        raise_within=_find_bound,
        rule="min(most traitors, bound)",
    ),
    Alternative("f", "traitors", applies=lambda scenario, _: not scenario.does_f_follow_traitors),
    *declare_lies("colluding", "corrupting"),
    Alternative("conduct", "crash(at=0, reach=0.5)", applies=_has_plain_crash, replaces_typed=True),
    declare_shuffling(describe_first_node),
)
