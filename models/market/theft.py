"""Theft and bans in a market: their columns, their properties, and the frame `accusations`."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from math import inf
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.columns import Column
from ..records import by_column
from ..verdict import Judgement, Kind, Property, Status
from .bans import Ban
from .community import Community, Complaint
from .session import Session

__all__ = ["ACCUSATION_OUTCOMES", "NO_THEFT", "THEFT_OUTCOMES", "THEFT_PROPERTIES", "Thefts"]

THEFT_PROPERTIES = (
    Property(
        "innocence",
        Kind.SAFETY,
        "no honest trader is banned",
        "somebody was accused",
        violation="an honest trader was banned",
        title="Protection from false bans",
    ),
    Property(
        "containment",
        Kind.SAFETY,
        "traitors break no more deals with honest traders than the bound of the reputation system",
        "the rule has a bound, and a traitor broke such a deal",
        violation="the traitors broke more deals than the bound of the rule",
        title="Containment of cheating",
    ),
)

THEFT_OUTCOMES: dict[str, Column] = {
    "stolen": Column.of_value(
        "prices that honest buyers paid to traitors without a delivery, plus costs of the units that honest sellers "
        "delivered to traitors without a payment; 0 with escrow",
        title="Value stolen by traitors (monetary units)",
        worse="higher",
        is_magnitude=True,
    ),
    "cheated": Column.of_deals(
        "number of deals with honest traders that traitors broke",
        title="Number of breaches against honest traders",
        worse="higher",
    ),
    "mishaps": Column.of_deals(
        "number of times that an honest trader failed by accident",
        title="Number of accidental breaches",
        worse="neither",
    ),
    "traitor_names": Column.of_integer(
        "number of names that the traitors have used",
        title="Number of identities used by traitors",
        worse="neither",
    ),
    "banned_honest": Column.of_parties(
        "number of honest traders that were ever banned: by the record, or else by at least one other honest trader, "
        "even if that trader is no possible partner",
        title="Number of honest traders banned",
        worse="higher",
    ),
    "banned_traitors": Column.of_parties(
        "number of traitors that were ever banned, under any name",
        title="Number of traitors banned",
        worse="neither",
    ),
}

NO_THEFT = {name: 0.0 if name == "stolen" else 0 for name in THEFT_OUTCOMES}
"""The values of `THEFT_OUTCOMES` without traitors and accidents."""

ACCUSATION_OUTCOMES: dict[str, Column] = {
    "step": Column("int64", "steps", "period at whose end the accusation was made"),
    "accuser": Column.of_text("name of the accuser, as in the column `label` of `parties`"),
    "accused": Column.of_text("name of the accused"),
    "listener": Column.of_text("name of the neighbour who was told; empty if everybody reads the record"),
    "true": Column.of_flag("whether the accused really failed the accuser, on purpose or by accident"),
    "counted": Column.of_flag(
        "false if the rule refused the accusation, for example because it was beyond the quota"
    ),
    "bans": Column.of_flag("whether this was the last accusation of a new ban"),
}


@dataclass(frozen=True)
class Thefts:
    """The broken deals and the bans of a run. `closes` has the number of deals at the end of each period.

    The deals before the index `first` do not count.
    """

    session: Session
    community: Community | None
    traitors: frozenset[int]
    closes: Sequence[int]
    first: int = 0

    @cached_property
    def _broken(self) -> dict[int, tuple[int, ...]]:
        return {place: nodes for place, nodes in self.session.broken_by.items() if place >= self.first}

    @property
    def _accusations(self) -> Sequence[Complaint]:
        return () if self.community is None else self.community.accusations

    @cached_property
    def _cheated(self) -> list[int]:
        """The indices of the deals between a traitor and an honest trader that the traitor broke."""
        deals, traitors = self.session.deals, self.traitors
        return [
            place
            for place, nodes in self._broken.items()
            if not traitors.isdisjoint(nodes) and not traitors.issuperset(deals[place].parties)
        ]

    @cached_property
    def _bans(self) -> Sequence[Ban]:
        return () if self.community is None else self.community.bans

    def outcomes(self) -> dict[str, Any]:
        """Return the values of `THEFT_OUTCOMES`."""
        session = self.session
        banned = {ban.accused for ban in self._bans}
        renamed = 0 if self.community is None else len(self.community.nodes) - len(session.buys)
        return {
            "stolen": float(sum(session.lost.get(place, 0.0) for place in self._cheated)),
            "cheated": len(self._cheated),
            "mishaps": sum(node not in self.traitors for nodes in self._broken.values() for node in nodes),
            "traitor_names": len(self.traitors) + renamed,
            "banned_honest": len(banned - self.traitors),
            "banned_traitors": len(banned & self.traitors),
        }

    def judge(self) -> list[Judgement]:
        """Return the judgements on `THEFT_PROPERTIES`."""
        return [self._judge_innocence(), self._judge_containment()]

    def _judge_innocence(self) -> Judgement:
        ban = next((ban for ban in self._bans if ban.accused not in self.traitors), None)
        if ban is None:
            return Judgement(Status.HELD, vacuous=not self._accusations)

        causes = {
            complaint.is_true
            for complaint in self._accusations
            if complaint.counted
            and complaint.accused == ban.accused
            and complaint.listener in (None, ban.listener)
            and complaint.period <= ban.period
        }
        cause = " and ".join("accidents" if is_true else "false accusations" for is_true in sorted(causes))
        reason = f"{cause or 'the reputation system'} banned an honest trader"
        return Judgement(Status.VIOLATED, ban.period, (ban.accused,), reason)

    def _judge_containment(self) -> Judgement:
        if self.community is None or not self._cheated:
            return Judgement(Status.HELD, vacuous=True)

        counts = self.outcomes()
        bound = self.community.rule.most_cheated(counts["traitor_names"], counts["mishaps"])
        if len(self._cheated) <= bound:
            return Judgement(Status.HELD, vacuous=bound == inf)

        # the first deal beyond the bound
        place = self._cheated[int(bound)]
        return Judgement(
            Status.VIOLATED,
            int(np.searchsorted(self.closes, place, side="right")) + 1,
            self.session.deals[place].parties,
            f"traitors broke {len(self._cheated)} deals with honest traders; the bound {bound:g} is proven only with "
            "the record, one unit for each trader and no forgetting",
        )

    def build_accusation_columns(self) -> dict[str, NDArray[Any]]:
        """Return the values of `ACCUSATION_OUTCOMES`."""
        labels = self.session.network.node_labels
        rows = [
            (period, *("" if node is None else labels[node] for node in nodes), is_true, counted, bans)
            for period, *nodes, is_true, counted, bans in self._accusations
        ]
        return by_column(rows, ACCUSATION_OUTCOMES)
