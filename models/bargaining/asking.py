"""The tactic that asks the method ``answer_offer`` of an agent for its moves."""

from collections.abc import Mapping

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.view import Act, Answer, View
from ...agents.party.dealing import TableTurn, call
from ...core.cautions import Caution, CautionKind, issue_caution
from ...core.errors import InputError, quote_value
from .liars import Lying
from .session import Table

__all__ = ["let_agent_play_seat"]


class Asking(Tactic):
    """The tactic of a party whose agent makes the moves."""

    agent: object

    def respond(self, view: View, offer: int | None) -> Act:
        if not view.profile.acceptable.size:  # every offer would be a loss
            return super().respond(view, offer)

        turn = TableTurn(view, offer)
        name = f"{type(self.agent).__name__}.answer_offer"
        move = call(self.agent, "answer_offer", turn)
        if isinstance(move, Mapping):
            if turn.gain(move) < 0:
                issue_caution(
                    Caution(
                        f"{name} offered a loss, which became a gain of 0",
                        CautionKind.IDLE_SETTING,
                        fix="check turn.gain(offer), or use turn.asking(gain)",
                        plain="offers by which an agent would have lost were replaced by offers with a gain of 0",
                    )
                )
            return turn.index(move)

        answers = ("leave",) if offer is None else ("accept", "leave")
        if isinstance(move, str) and move in answers:
            return Answer(move)
        raise InputError(
            f"{name} returned {quote_value(move)}{' before the first offer' if offer is None else ''}",
            f"return {', '.join(map(repr, answers))} or an offer such as {turn.asking(0)}",
        )


def let_agent_play_seat(table: Table, seat: int, agent: object) -> None:
    """Let an agent that has ``answer_offer`` make the moves of a seat, under the conduct that the seat has."""
    if callable(getattr(agent, "answer_offer", None)):
        tactics = list(table.tactics)
        own = Asking(agent=agent)
        is_lying = isinstance(tactics[seat], Lying)
        tactics[seat] = tactics[seat].model_copy(update={"honest": own}) if is_lying else own
        table.tactics = tuple(tactics)
        table.uncopied = (*table.uncopied, seat)
