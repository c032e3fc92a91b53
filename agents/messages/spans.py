"""Spans: an immutable set of integers that takes little room if most of them are consecutive.

A tuple has the start and the end of each span, ascending. The end is not a member, so ``(2, 5, 9, 10)`` is the set of
2, 3, 4 and 9. Equal sets have equal tuples.

>>> add_to_spans((2, 5, 6, 7), 5), is_in_spans((2, 7), 7)
((2, 7), False)
"""

from bisect import bisect_right

__all__ = ["Spans", "add_to_spans", "is_in_spans", "remove_span"]

Spans = tuple[int, ...]


def is_in_spans(spans: Spans, number: int) -> bool:
    """Return whether a number is a member."""
    return bisect_right(spans, number) % 2 == 1


def add_to_spans(spans: Spans, number: int) -> Spans:
    """Return the spans with a number that is not yet a member."""
    place = bisect_right(spans, number)
    before, after = spans[:place], spans[place:]
    start = before[:-1] if before and before[-1] == number else (*before, number)
    end = after[1:] if after and after[0] == number + 1 else (number + 1, *after)
    return start + end


def remove_span(spans: Spans, member: int) -> tuple[Spans, int]:
    """Return the spans without the one that has a given member, and the end of this span."""
    place = bisect_right(spans, member)
    return spans[: place - 1] + spans[place + 1 :], spans[place]
