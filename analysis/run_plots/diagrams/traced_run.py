"""What the pictures of runs with messages share: the recorded messages, and the choice of parties that get a row."""

from collections.abc import Iterable

from ....core.side_effects import guard_repeat
lazy from ....models.messages.base import MessageModel

__all__ = ["ensure_trace", "first_of"]


def ensure_trace[Model: MessageModel](model: Model) -> Model:
    """Return a run that has recorded its messages: the run itself, or its repetition up to the same step."""
    if getattr(model.simulation, "trace", None) is not None:
        return model
    with guard_repeat(type(model), model.scenario):
        again = type(model)(model.scenario, rng=model.seed, traced=True)
        while again.running and again.clock < model.clock:
            again.step()
    return again


def first_of(most: int, *groups: Iterable[int]) -> list[int]:
    """Return at most `most` parties in ascending order. Those of earlier groups are preferred.

    >>> first_of(3, [7], range(10))
    [0, 1, 7]
    """
    return sorted([*dict.fromkeys(party for group in groups for party in group)][:most])
