"""Negotiations in words."""

from accord.agents.bargaining.turns import Reply, Turn, played_by
from accord.agents.bargaining.view import Answer
from accord.analysis.reports.game_results import describe_results
from accord.analysis.reports.games import describe_decision, describe_rules, describe_worth
from accord.models import Negotiation


def played(reply: Reply, domain: str) -> tuple[list[str], Turn]:
    turns: list[Turn] = []
    with played_by(lambda turn: turns.append(turn) or turn.answer(reply)):  # type: ignore[func-returns-value]
        model = Negotiation(
            domain=domain, deadline=4, tactic="person", rivals="stubborn(accept=constant(level=0))"
        )
        return describe_results(model.run()), turns[0]


def test_a_deal_is_compared_with_the_equal_split() -> None:
    words, turn = played(Reply(70), "pie(reservation=0.2)")
    assert words[:3] == [
        "Deal in round 1: share=0.7.",
        "Gains over no deal: 0.5 points for you, 0.1 points for second.",
        "Theory: the Nash bargaining solution is share=0.5, with these gains: "
        "0.3 points for you, 0.3 points for second.",
    ]
    assert "is Pareto optimal" in words[3]
    assert describe_decision(turn) == "Round 1 of 4. Leaving is worth 0.2 points to you."
    assert describe_worth(turn, 10) == "0.1 points, which is less than no deal"
    assert "- share: 0.0 -> 0, 1.0 -> 1, and linear between them" in describe_rules(turn)


def test_theory_says_if_no_deal_was_possible() -> None:
    words, _ = played(Reply(Answer.LEAVE), "pie(reservation=0.6)")
    assert words[0].startswith("No deal: a party left")
    assert words[1].startswith("Theory: no deal was possible")


def test_an_accepted_offer_has_the_same_round_in_the_question_and_in_the_result() -> None:
    questions = []

    def answer_turn(turn: Turn) -> str:
        questions.append(describe_decision(turn))
        return turn.answer(Reply(Answer.ACCEPT if len(questions) == 3 else 99))

    with played_by(answer_turn):
        model = Negotiation(domain="pie", deadline=10, tactic="person").run()
    assert questions[-1].startswith("Round 4 of 10. Accepting")
    assert "A counter-offer would open round 5." in questions[-1]
    assert describe_results(model)[0].startswith("Deal in round 4:")
