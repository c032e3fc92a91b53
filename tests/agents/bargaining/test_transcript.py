"""A transcript says who made each move, and with which words."""

import pytest
from accord.agents.bargaining.transcript import Move, Transcript

pytestmark = pytest.mark.quick


def test_answers_and_texts_have_their_places_among_the_offers() -> None:
    transcript = Transcript(["a", "b", "c"])
    transcript.offers = [0], [0], [4]
    transcript.answered(Move(0, 1, "accept", 4, "Yes."))
    transcript.offers = [0, 1], [0, 2], [4, 5]
    transcript.texts[1] = "No."
    transcript.answered(Move(1, 0, "leave", None))
    assert list(transcript) == [
        (0, 0, "offer", 4, ""),
        (0, 1, "accept", 4, "Yes."),
        (1, 2, "offer", 5, "No."),
        (1, 0, "leave", None, ""),
    ]


def test_a_party_can_leave_before_any_offer() -> None:
    transcript = Transcript(["a", "b"])
    transcript.answered(Move(0, 0, "leave", None, "Bye."))
    assert [move.text for move in transcript] == ["Bye."]
