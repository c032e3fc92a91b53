"""Spans behave like sets of integers."""

import pytest
from accord.agents.messages.spans import Spans, add_to_spans, is_in_spans, remove_span
from hypothesis import given
from hypothesis import strategies as st

pytestmark = pytest.mark.quick


@given(st.lists(st.integers(-6, 6), unique=True))
def test_spans_have_the_members_of_a_set_whatever_the_order(numbers: list[int]) -> None:
    spans: Spans = ()
    for number in numbers:
        spans = add_to_spans(spans, number)

    assert [number for number in range(-8, 9) if is_in_spans(spans, number)] == sorted(numbers)
    borders = [number for number in range(-8, 9) if (number in numbers) != (number - 1 in numbers)]
    assert spans == tuple(borders)


def test_a_whole_span_is_removed() -> None:
    assert remove_span((-3, -1, 2, 5, 9, 10), 2) == ((-3, -1, 9, 10), 5)
