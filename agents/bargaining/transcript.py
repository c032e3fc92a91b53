"""The transcript of a bargaining session: who made each offer or answer, and what the party said with it."""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

__all__ = ["ONE_ROUND", "Kind", "Move", "Transcript"]

ONE_ROUND = "There is only one round."
"""The rules of a procedure begin with this sentence if the deadline does not apply."""

Kind = Literal["offer", "accept", "reject", "leave", "invalid", "refused", "filtered"]


class Move(NamedTuple):
    """An offer or an answer.

    Parameters
    ----------
    round
        Number of the round, from 0. An answer belongs to the round of the offer that it answers.
    party
        Index of the party in its session; -1 stands for a mediator.
    kind
        "reject" stands for a counteroffer that was not made, because no further round followed. "invalid" means that
        the party gave no valid answer. "refused" and "filtered" have the text of a language model that refused, or
        whose answer a filter stopped.
    outcome
        Number of the outcome that the party offered, accepted or rejected; None for other moves.
    text
        The words of the party; empty if it said nothing.
    """

    round: int
    party: int
    kind: Kind
    outcome: int | None
    text: str = ""


class Transcript:
    """The public facts of a session. Iteration yields all moves in order of time.

    Parameters
    ----------
    names
        The names of the parties in the domain, such as buyer and seller; "" for a party without a name.
    rules
        The rules of the procedure, in words that address a party.
    discounts_no_deal
        Whether the utility of no deal is discounted in the same way as the utility of a deal.
    nodes
        The nodes of the parties.

    Attributes
    ----------
    offers : tuple of three lists
        The rounds, the parties and the outcomes of all offers. Lists are faster to fill than one `Move` for each offer.
    texts : dict
        The texts of the offers that have one, by the position of the offer in these lists.

    Examples
    --------
    >>> transcript = Transcript(["buyer", "seller"])
    >>> transcript.offers = [0], [0], [7]
    >>> transcript.answered(Move(0, 1, "accept", 7, "Fine."))
    >>> [(move.party, move.kind, move.text) for move in transcript]
    [(0, 'offer', ''), (1, 'accept', 'Fine.')]
    """

    def __init__(
        self, names: Sequence[str], rules: str = "", discounts_no_deal: bool = True, nodes: Sequence[int] = ()
    ) -> None:
        self.nodes = nodes
        self.names = names
        self.rules = rules
        self.discounts_no_deal = discounts_no_deal

        self.offers: tuple[list[int], list[int], list[int]] = [], [], []
        self.texts: dict[int, str] = {}
        self._answers: dict[int, list[Move]] = {}  # by the number of earlier offers

    def answered(self, move: Move) -> None:
        """Record a move that is not an offer."""
        self._answers.setdefault(len(self.offers[0]), []).append(move)

    def __iter__(self) -> Iterator[Move]:
        """Yield all moves in order of time."""
        yield from self._answers.get(0, ())
        for place, (number, party, outcome) in enumerate(zip(*self.offers, strict=True)):
            yield Move(number, party, "offer", outcome, self.texts.get(place, ""))
            yield from self._answers.get(place + 1, ())
