"""Victims accuse, and a quorum of accusers bans a trader.

**Rule.** A trader follows its own experience, and also accuses each partner who fails it. `q` different accusers ban a
trader. Only `quota` accusations of each trader can stand at the same time. With the `record`, an accusation needs a
deal of this period that both traders signed. A ban then excludes the trader from the market, after its `q` Merkle
proofs were checked. An honest trader never again deals with a partner whose accusation against it has entered the
record. Without the record, each trader counts what its neighbours tell it, and a traitor can tell each of them
something else. A trader can lose a `deposit` at a ban, or at each accusation that counts. A traitor also loses the
deposit of a name that it abandons.
**Known.** Assume the record, one unit for each trader and no forgetting. There are f names of traitors, and a accidents
of honest traders. Then at most (f quota + a) / q honest traders are banned, and none if f < q and a = 0. Traitors break
at most f q deals with honest traders, and a quota adds at most f floor((f q + a) / quota). Without a quota, q
slanderers can ban all their partners. A ban is no conviction, because nobody can prove that a delivery did not happen.
**Limits.** Learning traders ignore the quotes of a trader whom the record bans, but it still uses up shouts. Without
such a ban, a trader whom its partners refuse is still heard on its own side. Without the record, true gossip warns only
a neighbour of both the accuser and the accused, so it needs triangles in the network. A ban by a listener counts even
if the listener is no possible partner, but no trader bans itself.
**Names.** Blacklist, ostracism, gossip, community enforcement, complaints.

Examples
--------
>>> Accusers(q=3, quota=2).most_banned(4, 0), Accusers(q=3, quota=2).most_cheated(4, 0)
(2, 36)
"""

from collections.abc import Iterable, Mapping, Sequence
from math import inf
from typing import Literal

from pydantic import Field, NonNegativeFloat

from ....core.fields import declare_optional_count
from ..record import PublicRecord, proves_ban
from ..tally import Accusation, Dealt, Tally
from .own import Own

__all__ = ["Accusers"]

# The words for each value of `forfeit`.
_LOSSES = {"ban": "lost at a ban", "accusation": "lost at each accusation", "accuser": "paid to each accuser"}


class Accusers(Own):
    """Refuse the partners who have failed the trader, and those that enough others have accused."""

    q: int = Field(
        3,
        ge=1,
        title="Number of accusers for a ban",
        description="number of different accusers that ban a trader",
    )
    quota: int | None = Field(
        2,
        ge=1,
        title="Accusation quota per trader",
        description="number of accusations of a trader that can stand at once; none: no limit",
    )
    record: bool = Field(
        True,
        title="Public record of accusations",
        description="whether everybody reads the same signed accusations; false: traders hear only their neighbours",
    )
    forget: int | None = declare_optional_count(
        "number of periods for which an accusation stands; none: for ever",
        title="Lifetime of an accusation (periods)",
    )
    deposit: NonNegativeFloat = Field(
        0.0, title="Deposit (monetary units)", description="money that each name pledges, rounded to the tick"
    )
    forfeit: Literal["ban", "accusation", "accuser"] = Field(
        "ban",
        title="Forfeiture rule",
        description="loss of a deposit: at a ban, at each accusation, or to each accuser",
    )

    def begin(self, n: int, secret: bytes) -> None:
        super().begin(n, secret)
        listeners = [None] if self.record else range(n)  # None stands for the public record
        self._tallies: dict[int | None, Tally] = {node: Tally(self.q, self.quota) for node in listeners}
        self._record = PublicRecord(secret)
        self._deals: dict[tuple[int, int], Dealt] = {}  # of the current period, by accuser and accused

    def hear(self, deal: Dealt, broken_by: Sequence[int]) -> None:
        super().hear(deal, broken_by)
        self._deals[deal.buyer, deal.seller] = deal
        self._deals[deal.seller, deal.buyer] = deal

    def take(self, accusation: Accusation) -> bool:
        _, accuser, accused, listener = accusation
        if not self.record:
            return self._tallies[listener].add(accusation)

        deal = self._deals.get((accuser, accused))
        if deal is None:  # the record takes only accusations about a deal of this period
            return False
        is_counted = self._tallies[None].add(accusation)
        if not is_counted:
            return False
        self._record.write(accusation, deal)
        self._grudges[accused].add(accuser)  # the accused never deals with its accuser again
        return True

    def close(self, period: int) -> Iterable[tuple[int | None, int]]:
        self._deals.clear()
        self._record.close(period)
        bans = []
        for listener, tally in self._tallies.items():
            if self.forget is not None:
                tally.lapse(period - self.forget)
            # `due` returns the traders that have newly reached `q` accusers.
            for accused in tally.due():
                if not self.record or self._is_proven(accused, tally.against[accused].values()):
                    tally.banned.add(accused)
                    bans.append((listener, accused))
        return bans

    def _is_proven(self, accused: int, accusations: Iterable[Accusation]) -> bool:
        record = self._record
        return proves_ban(map(record.entry, accusations), accused, self.q, record.roots, record.keys)

    def _shunned(self, party: int) -> set[int]:
        """Return the traders that a party refuses: those against which it has a grudge, and the banned ones."""
        tally = self._tallies.get(None if self.record else party)
        grudges = self._grudges[party]
        if tally is None or not tally.banned:
            return grudges
        return grudges | tally.banned

    @property
    def wording(self) -> str:
        refusers = "Everybody" if self.record else "Each neighbour of the accusers"
        quota = f" Only {self.quota} accusations of each trader can stand at once." if self.quota else ""
        lapse = f" An accusation lapses after {self.forget} periods." if self.forget else ""
        ban = f"It also accuses this partner. {refusers} refuses a trader with {self.q} accusers."
        deposit = f" Each trader has a {self.deposit_wording}." if self.deposit else ""
        return f"{super().wording} {ban}{quota}{lapse}{deposit}"

    @property
    def deposit_wording(self) -> str:
        """The deposit and its loss in words."""
        return f"deposit of {self.deposit:g} {_LOSSES[self.forfeit]}"

    @property
    def is_public(self) -> bool:
        return self.record

    @property
    def tallies(self) -> Mapping[int | None, Tally]:
        return self._tallies

    def most_banned(self, traitors: int, accidents: int) -> float:
        """Return how many honest traders can be banned, given the traitors' names and the honest traders' accidents."""
        if traitors < self.q and not accidents:
            return 0
        if self.quota is None and traitors:
            return inf
        # Each traitor's name can use its whole quota, each accident causes one accusation, and a ban needs `q`.
        false_accusations = 0 if self.quota is None else traitors * self.quota
        return (false_accusations + accidents) // self.q

    def most_cheated(self, traitors: int, accidents: int) -> float:
        """Return how many deals with honest traders the traitors can break.

        Each name is banned after q victims that can accuse. A victim whose quota is used up can be cheated once by
        each name, and only so many victims exist as the true accusations fill quotas.
        """
        accusations = traitors * self.q
        if self.quota is None:
            return accusations
        # An honest trader uses up its quota with `quota` true accusations, against traitors or after accidents.
        victims_with_used_quota = (accusations + accidents) // self.quota
        return accusations + traitors * victims_with_used_quota
