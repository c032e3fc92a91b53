"""The base class of procedures, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Iterator

from ....agents.bargaining.outcomes import Space
from ....core.errors import InputError
from ....core.parameters import Parameters
from ..session import Table

__all__ = ["Procedure", "Stepwise"]


class Procedure(Parameters, ABC):
    """Base of all procedures."""

    @property
    def rules(self) -> str:
        """The rules in words that address a party. Without them, the procedure refuses tactics that speak."""
        return ""

    @abstractmethod
    def rounds(self, table: Table) -> Iterator[None]:
        """Play one round for each `yield`, until the session is closed."""

    def settle(self, table: Table) -> bool:
        """Compute the result directly, without playing each round. Return False if this is not possible.

        The result must be the same as with `rounds`. If one session of a run cannot be settled, all sessions are played
        with `rounds`.
        """
        return False

    def check(self, parties: int) -> None:
        """Raise InputError unless the procedure works for this number of parties."""

    def check_speaker(self, who: str, space: Space) -> None:
        """Raise InputError unless the procedure works for a tactic that speaks. `who` names it in the message."""
        if not self.rules:
            raise InputError(
                f"{who} needs a procedure in which parties make offers, and which states its rules in words, but "
                f"procedure={self} does not",
                "use procedure=alternating-offers",
                changes=[("procedure", "alternating-offers")],
            )


class Stepwise(Procedure):
    """A procedure that keeps its state in `Table.state`, so that a session can be copied between two rounds."""

    @abstractmethod
    def play(self, table: Table) -> None:
        """Play the next round of an open session."""

    def rounds(self, table: Table) -> Iterator[None]:
        """Play one round for each `yield`, until the session is closed."""
        self.play(table)
        while table.deal is None:
            yield
            if table.deal is None:  # the caller can close the session, too
                self.play(table)
