"""The assumptions that reports state for models with a message protocol."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ...agents.messages.base import Problem
from ...core.assumptions import SETTING, Explanation
from ...core.protocol_bounds import AGENTS_WITHOUT_PROOF
from ..declarations import Assumptions
from ..placements.spare_witnesses import SpareWitnesses
from .guarantees import may_lie
from .scenario import MessageScenario

__all__ = ["GeneralsAssumptions", "MessageAssumptions", "describe_first_node"]


class MessageAssumptions(Assumptions[MessageScenario]):
    """Adds the relay to the choices, and states `f` as a number."""

    def list_choices(self) -> list[str]:
        """Return the choices, followed by the relay."""
        return list(dict.fromkeys([*super().list_choices(), "relay"]))

    def can_affect_runs(self, name: str, scenario: MessageScenario, unknown: Collection[str]) -> bool:
        """Return whether a choice matters. A relay matters only if links can be missing.

        An adaptive conduct chooses its traitors itself, so a placement can only spare the sender or name a group.
        """
        if name == "relay":
            return _uses_relay(scenario, unknown)
        if name == "placement" and scenario.conduct.adaptive:
            return scenario.placement.spares_sender or scenario.placement.group is not None
        return super().can_affect_runs(name, scenario, unknown)

    def read_value(self, name: str, scenario: MessageScenario) -> object:
        """Return the value of a choice, with a number for the default of `f`."""
        if name == "f" and not isinstance(scenario.f, int):
            return self.count_tolerated_faults(scenario)
        return super().read_value(name, scenario)

    def explain_choice(self, name: str, scenarios: Sequence[MessageScenario]) -> Explanation:
        """Return a setting, and say where a relay is used and who is spared."""
        if name == "placement" and isinstance(scenarios[0].placement, SpareWitnesses):
            remark = "the first node stays honest, even if it is a hub"
            return Explanation(f"{SETTING} ({remark})", remark=remark)
        if name == "relay":
            return Explanation(
                "a `relay` where links are missing", "messages are relayed where links are missing"
            )
        return Explanation()

    def explain_background(self, name: str, scenarios: Sequence[MessageScenario]) -> str:
        """Name the routes that a relay needs if traitors could change messages unnoticed."""
        if name == "relay" and any(may_lie(scenario) for scenario in scenarios):
            return "Byzantine protocols without signatures need 2f + 1 disjoint routes, even against crashes"
        return ""

    def count_tolerated_faults(self, scenario: MessageScenario) -> int:
        """Return the number of faults for which the protocol is set up."""
        return scenario.tolerated(scenario.count_parties())


class GeneralsAssumptions(MessageAssumptions):
    """The assumptions of `generals`, whose defaults of `f` and `initial` depend on the protocol and the network."""

    def correct_stand_in(
        self, scenario: MessageScenario, unknown: list[str], run: Mapping[str, Any]
    ) -> tuple[MessageScenario, list[str]]:
        """Count these defaults as unknown if the protocol is, except for the `f` of a class of agents."""
        if "protocol" not in unknown:
            return scenario, unknown
        if scenario.f is None and str(run.get("uncovered")).endswith(AGENTS_WITHOUT_PROOF):
            scenario = scenario.but(f="traitors")
            scenario.model_fields_set.remove("f")  # the user has not asked for it
        if scenario.f is None:
            unknown = [*unknown, "f"]
        if "initial" not in scenario.model_fields_set:
            unknown = [*unknown, "initial"]
        return scenario, unknown

    def explain_choice(self, name: str, scenarios: Sequence[MessageScenario]) -> Explanation:
        """Give no number for an `f` that follows a random network."""
        if name == "f" and any(map(_has_drawn_f, scenarios)):
            return Explanation(
                "the greatest `f` that the protocol and each random network allow",
                "the fault threshold f is the greatest that the protocol and each random network allow",
            )
        return super().explain_choice(name, scenarios)


def _has_drawn_f(scenario: MessageScenario) -> bool:
    return scenario.f is None and not scenario.does_f_follow_traitors and scenario.network.is_random


def describe_first_node(scenario: MessageScenario) -> str:
    """Return the role that the protocol gives to node 0; empty if it has none."""
    if scenario.protocol.problem is Problem.BROADCAST:
        return "the first node sends"
    return "the first node leads" if scenario.protocol.first_node_leads else ""


def _uses_relay(scenario: MessageScenario, unknown: Collection[str]) -> bool:
    if "protocol" in unknown and scenario.has_implied_relay:
        return False  # the protocol may be a class of agents, which has no relay by default
    return bool(scenario.relay) and scenario._may_lack_links()
