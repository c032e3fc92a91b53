"""The base class of reputation rules."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping, Sequence, Set
from math import inf

from ....core.parameters import Parameters
from ..tally import Accusation, Dealt, Tally

__all__ = ["Reputation"]


class Reputation(Parameters, ABC):
    """Base class of reputation systems.

    After each period, the market calls `hear` for each deal, `take` for each accusation, and then `close`.
    """

    def begin(self, n: int, secret: bytes) -> None:
        """Create the state for a run with n traders. The secret is that of the run's signatures."""

    def hear(self, deal: Dealt, broken_by: Sequence[int]) -> None:
        """Learn how a deal ended: none, one or both of its traders broke it. Only these two traders know this."""

    def take(self, accusation: Accusation) -> bool:
        """Learn of an accusation, which can be false, and return whether it counts.

        Traders accuse only if a rule defines this method. An honest trader accuses each partner that fails it.
        """
        return False

    def close(self, period: int) -> Iterable[tuple[int | None, int]]:
        """End a period. Return the new bans as pairs of a listener (None: everybody) and the banned name.

        A rule need not return its bans. The market also finds them in the refusals of honest traders.
        """
        return ()

    @abstractmethod
    def accepts(self, party: int, partner: int) -> bool:
        """Return whether a trader would deal with another one in the next period."""

    def refused(self, party: int, partners: Iterable[int]) -> Set[int]:
        """Return the partners that a trader does not accept. A rule can define this method to be faster."""
        return {partner for partner in partners if not self.accepts(party, partner)}

    @property
    def wording(self) -> str:
        """The rule in words, for language models."""
        return ""

    @property
    def takes_accusations(self) -> bool:
        """Whether the rule defines `take`."""
        return type(self).take is not Reputation.take

    @property
    def is_public(self) -> bool:
        """Whether everybody reads the same accusations. Otherwise, an accuser tells each neighbour separately."""
        return True

    @property
    def tallies(self) -> Mapping[int | None, Tally]:
        """The accusations that stand, by the node of the listener. The public record has the key None."""
        return {}

    def most_cheated(self, traitors: int, accidents: int) -> float:
        """Return how many deals with honest traders the traitors can break; infinite if the rule promises nothing."""
        # The arguments count the traitors' names, and the deals that honest traders have broken by accident.
        return inf
