"""One party makes an offer, and the first party that rejects it makes the next offer.

**Procedure.** Each round has one offer. The other parties answer in turn, starting with the one after the proposer. The
first party that rejects the offer makes a counter-offer, which is the offer of the next round. If all other parties
accept, the offer becomes a deal.
**Guarantee.** Every deal is accepted by all parties. With two parties, the procedure is Rubinstein's game, in which a
rejection costs one round.
**Cost.** With n parties, one offer and up to n - 1 answers in each round.
**Names.** Alternating-offers protocol. With more than two parties, it is the stacked alternating offers protocol
(SAOP).

References
----------
.. [1] A. Rubinstein, "Perfect equilibrium in a bargaining model", Econometrica 50 (1982) 97-109, doi:10.2307/1912531.
.. [2] R. Aydogan, D. Festen, K. V. Hindriks, C. M. Jonker, "Alternating offers protocols for multilateral
       negotiation", in: Modern Approaches to Agent-based Complex Automated Negotiation, Studies in Computational
       Intelligence 674, Springer 2017, 153-167, doi:10.1007/978-3-319-51563-2_10.
"""

from dataclasses import dataclass

from ....agents.bargaining.view import Act, Answer
from ....core.errors import InputError
from ...deals.deal import Ending
from ..plans import follow_plan, plan_session
from ..session import Table
from . import Stepwise

__all__ = ["AlternatingOffers"]


@dataclass
class State:
    """The state of a session between two moves.

    Attributes
    ----------
    seat
        The party that moves next.
    offer
        The outcome that this party can accept; None before the first offer.
    proposer
        The party that made this offer.
    round
        The round of this offer, from 0.
    is_waiting
        Whether the offer is a counter-offer that waits for its round. The session records it with the next move.
    """

    seat: int = 0
    offer: int | None = None
    proposer: int = 0
    round: int = 0
    is_waiting: bool = False


class AlternatingOffers(Stepwise):
    """The alternating-offers protocol.

    Examples
    --------
    >>> from accord.models import Negotiation
    >>> (table,) = Negotiation(domain="pie(steps=10)", rivals="stubborn").tables
    >>> procedure = AlternatingOffers()
    >>> procedure.move(table, 7)  # the first party offers outcome 7
    >>> procedure.move(table)  # the tactic of the second party makes a counter-offer
    >>> procedure.state(table)
    State(seat=0, offer=0, proposer=1, round=1, is_waiting=True)
    >>> procedure.move(table, Answer.ACCEPT)
    >>> table.agreed
    0
    """

    @property
    def rules(self) -> str:
        """The rules in words that address a party."""
        return (
            "Each round has one offer, which the other parties answer in turn. If all of them accept, the offer is the "
            "deal. The first party that does not accept makes the offer of the next round. If a party leaves, there is "
            "no deal."
        )

    def state(self, table: Table) -> State:
        """Return who moves next in an open session, and which offer this party answers."""
        if not isinstance(table.state, State):
            table.state = State()
        return table.state

    def move(self, table: Table, act: Act | None = None) -> None:
        """Make one move: the party whose turn it is makes an offer, accepts the standing offer, or leaves.

        This changes only the session. To make the moves of a party in a run, use `Negotiation.wait_for`.

        Parameters
        ----------
        table
            An open session.
        act
            The number of an outcome, `Answer.ACCEPT` or `Answer.LEAVE`. It is never corrected, even if the party loses
            by it. By default, the party's tactic chooses the act. A counter-offer in the last round is a rejection.

        Raises
        ------
        InputError
            If the session is closed, or the act is not possible. The session then stays as it is.
        """
        if table.deal is not None:
            raise InputError(
                f"the session has ended ({table.deal.ending.value}), so no party can move",
                "move only while its deal is None",
            )
        state = self.state(table)
        _make_move(table, state, None if act is None else table.checked(act, state.offer))

    def play(self, table: Table) -> None:
        """Make moves until the round ends: all other parties accept the offer, or one party does not."""
        state = self.state(table)
        number = state.round
        while table.deal is None and state.round == number:
            _make_move(table, state, None)

    def settle(self, table: Table) -> bool:
        """Compute the result directly. This is possible if the session has a plan, and no random break-off."""
        plan = None if table.break_off else plan_session(table)
        if plan is None:
            return False
        follow_plan(table, plan)
        return True


def _make_move(table: Table, state: State, act: Act | None) -> None:
    """Make one move. Without an act, ask the tactic of the party whose turn it is."""
    seat, offer, number = state.seat, state.offer, state.round
    if state.is_waiting and offer is not None:
        table.offered(number, state.proposer, offer)
        state.is_waiting = False

    if act is None:
        act = table.respond(seat, offer, number if offer is None else number + 1)
    else:
        table.given(seat, offer, act)
    state.seat = (seat + 1) % len(table.nodes)

    if isinstance(act, Answer):
        if act is Answer.LEAVE or offer is None:
            table.closed(Ending.LEFT, number)
        elif state.seat == state.proposer:  # all other parties have accepted
            table.closed(Ending.AGREED, number, offer)
    elif offer is None:  # the opening offer
        table.offered(number, seat, act)
        state.offer = act
    elif table.goes_on(number):
        # The counter-offer belongs to the next round, so the record of this step must not show it yet.
        state.round = number + 1
        state.proposer = seat
        state.offer = act
        state.is_waiting = True
    else:
        table.answered(seat, "reject", offer)
