"""One side of a market proposes, and the other side holds its best offers until no better ones come.

**Procedure.** The nodes need `roles` that form two sides. For each free place of its `capacity`, a proposer makes its
best offer that has not been rejected. A receiver holds its best offers, up to its capacity, and rejects the others.
When nobody offers, the held offers become deals. Offers follow the claimed preferences, so tactics have no effect.
As in haggling, the other sessions of a full party end as outbid, unless a silent traitor has left them.
**Guarantee.** By the claimed preferences, no two neighbours could both gain from another deal. Lots break ties between
partners. Stable deals need not have the greatest total gain. A receiver can gain by a false claim.
**Cost.** One step, with at most one offer for each link and outcome. Only the signed offers are recorded.
**Names.** Gale-Shapley algorithm, salary adjustment process, matching with contracts.
"""

from collections import Counter
from collections.abc import Sequence
from typing import ClassVar, Literal

from pydantic import Field

from ....agents.conducts._crashes import is_always_silent
from ....agents.conducts.crash import Crash
from ....agents.conducts.inventing import Inventing
from ....agents.conducts.silent import Silent
from ....core.cautions import Caution
from ....core.errors import InputError
from ...deals.deal import Ending
from ..liars import Lying
from ..session import Table
from ..stable_deals import draw_lots, find_efficient_outcomes, find_stable_deals, has_two_sides
from . import Stepwise
lazy from ...catalogue.negotiation import Negotiation
lazy from ..scenario import NegotiationScenario
lazy from ..seating import Seating

__all__ = ["DeferredAcceptance"]

_IDLE = ("tactic", "rivals", "tactics", "information", "deadline", "break_off", "discounting", "rival_offers")


class DeferredAcceptance(Stepwise):
    """Deferred acceptance, which reaches stable deals."""

    unused: ClassVar[tuple[str, ...]] = (*_IDLE, "discount")

    proposers: Literal["first", "second"] = Field(
        "first",
        title="Proposing side",
        description="side that proposes, in the order of the domain; in trade, the buyers are first",
    )

    def check_market(self, scenario: NegotiationScenario, seating: Seating) -> None:
        """Raise InputError unless the market has two sides, and traitors leave the offers to the procedure."""
        if seating.roles is None:
            first, second = (seating.whole.names or ("ROLE", "OTHER"))[:2]
            roles = f"{{0: {second}, '*': {first}}}"
            raise InputError(
                f"procedure={self} needs two sides", f'add roles="{roles}"', changes=[("roles", roles)]
            )

        is_sure = len(set(seating.roles)) == 2  # the example of a random network can lack sessions
        if not is_sure and (len(seating.meetings[0]) > 2 or not has_two_sides(seating.seats)):
            raise InputError(
                f"procedure={self} needs two sides, but a party of domain={scenario.domain} can meet both an earlier "
                "and a later one",
                "remove the links within each side, and list one side first in the domain",
            )

        if not scenario.traitors:
            return
        for lie in scenario.conduct.singles:
            if isinstance(lie, Inventing) or (lie.lies and lie.quotes and type(lie) not in (Silent, Crash)):
                raise InputError(
                    f"conduct={lie} changes offers, but procedure={self} makes them", "use bluff"
                )

    def idle_settings(self, scenario: NegotiationScenario, seating: Seating) -> list[Caution]:
        """Return a caution for each setting that matters only if parties haggle."""
        idle = [name for name in _IDLE if name in scenario.find_changed()]
        if any(profile.discount < 1 for profile in seating.whole.profiles):
            idle.append("discount")
        if scenario.traitors and any(isinstance(lie, Crash) and lie.at for lie in scenario.conduct.singles):
            idle.append("a crash after the start")

        reason = f"procedure={self} makes all offers in one step"
        fix = "omit it, or use alternating-offers"
        plain = "deferred acceptance involves no haggling, so tactics, information and timing have no effect on it"
        return [
            Caution.idle(name, f"{name} has no effect", reason=reason, fix=fix, plain=plain) for name in idle
        ]

    def play(self, table: Table) -> None:
        """Close a session that has no rivals."""
        self._match_parties([table], [1] * (max(table.nodes) + 1), [0])

    def clear(self, model: Negotiation) -> Sequence[Table]:
        """Close all sessions of a `Negotiation` together, and return them."""
        self.check_market(model.scenario, model.seating)  # a random network can lack two sides in some runs
        tables: Sequence[Table] = model.tables
        capacities = model.scenario.list_deal_capacities(model.network)
        self._match_parties(tables, capacities, draw_lots(model.seed, len(tables)))
        return tables

    def _match_parties(
        self, tables: Sequence[Table], capacities: Sequence[float], lots: Sequence[int]
    ) -> None:
        """Close each session with its stable deal, or without a deal."""
        outcomes, gains = [], []  # by link, with the shapes (k,) and (seats, k) for k efficient outcomes
        silent_links = set()
        for link, table in enumerate(tables):
            link_outcomes, link_gains = find_efficient_outcomes(*table.profiles)
            for seat, tactic in enumerate(table.tactics):
                if isinstance(tactic, Lying) and is_always_silent(tactic.conduct):
                    table.answered(seat, "leave")
                    silent_links.add(link)
                    link_gains = link_gains[:, :0]  # no outcome is possible with a silent party
            outcomes.append(link_outcomes)
            gains.append(link_gains)

        proposer = 0 if self.proposers == "first" else 1
        deals = find_stable_deals([table.nodes for table in tables], gains, capacities, lots, proposer)
        deal_counts = Counter(node for link in deals for node in tables[link].nodes)

        for link, table in enumerate(tables):
            if link in deals:
                outcome = int(outcomes[link][deals[link]])
                table.offered(0, proposer, outcome)
                table.answered(1 - proposer, "accept", outcome)
                table.closed(Ending.AGREED, 0, outcome)
                continue

            # as in haggling, a full party ends all its other sessions, even those without a possible deal
            has_full_party = any(deal_counts[node] >= capacities[node] for node in table.nodes)
            is_outbid = has_full_party and link not in silent_links
            table.closed(Ending.OUTBID if is_outbid else Ending.LEFT, 0)
