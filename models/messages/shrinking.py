"""Shrinking: find a minimal schedule with which a run still violates a property.

A schedule is the list of a run's choices: the order of its events, and the results of its coin flips. The method is
delta debugging [1]_. It leaves out parts of the schedule, and keeps each shorter schedule with which the run still
violates the property. The parts become smaller until no single choice can be left out. Choices that have become
impossible are skipped, and choices after the violation are dropped. Most of a long schedule therefore disappears in the
first few attempts.

The search first leaves out whole parties, then groups of messages (for example, all messages to one party), and finally
parts of the list of choices. The result is minimal: if any single choice is left out, the violation disappears.
However, a shorter schedule may exist.

References
----------
.. [1] A. Zeller, R. Hildebrandt, "Simplifying and isolating failure-inducing input", IEEE Transactions on Software
       Engineering 28 (2002) 183-200, doi:10.1109/32.988498.
"""

from collections.abc import Callable, Hashable, Sequence

from ...core.calls import count_as_one_call
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameters import get_public_name
from ..agreement import AgreementModel
from ..placements.given import Given
from .simulation import Choice, Coin
from .trace import Schedule, has_scheduler
lazy from .base import MessageModel

__all__ = ["minimised", "shrink"]


@count_as_one_call
def shrink(
    model: AgreementModel, violated: str | None = None, watch: Callable[[Schedule], None] | None = None
) -> Schedule:
    """Return a minimal schedule with which a run still violates a property.

    No single choice can be left out of the result. However, a shorter schedule may exist.

    Parameters
    ----------
    model
        A finished run. It may follow a schedule itself.
    violated
        The violated property. The default is the first violated property of the verdict.
    watch
        A function that is called after each attempt. Its argument is the last schedule that violated the property. The
        function can raise an exception to end the search.

    Raises
    ------
    InputError
        If the run has not ended, did not violate the property, or cannot be repeated from its choices, or if the model
        has no scheduler.
    """
    if not isinstance(model, AgreementModel):
        raise InputError(
            f"{quote_value(model)} is not a model", "pass a model that has run, such as result.replay(17)"
        )
    if model.running:
        raise InputError("the run has not ended, so its verdict is not final", "call the model's run() first")
    whole = Schedule.of(model).choices
    assert has_scheduler(model)  # other models have no schedule
    verdict = model.verdict
    if violated is not None and violated not in verdict:
        raise UnknownNameError("property", violated, verdict)
    if (violated or next(iter(verdict.violated), None)) not in verdict.violated:
        raise InputError(
            f"the run does not violate {violated or 'any property'}, so there is nothing to shrink",
            "choose a run that does",
        )
    run = _Run(model, violated or verdict.violated[0], watch)
    choices = [choice for choice in whole if not _is_own(choice)]
    kept = run.violating(choices)
    if kept is None:  # the violation depends on when parties receive their own messages
        run.prompt, choices = False, list(whole)
        kept = run.violating(choices)
    if kept is None:
        scheduler = model.scenario.scheduler
        raise InputError(
            "the run cannot be repeated from its choices: "
            f"its scheduler ({get_public_name(type(scheduler))}) or another "
            "custom part breaks the rules for schedules",
            "repeat the run from its seed instead",
        )
    # Start from all choices, because choices after the violation may replace the omitted ones.
    for party in range(run.parties):
        fewer = [choice for choice in choices if party not in _parties(choice)]
        if (without := run.violating(fewer)) is not None:
            choices, kept = fewer, without
    for group in _recipient, _sender, _pair, _content:
        kept = _minimised_by(group, kept, run.violating)
    return run.schedule(minimised(kept, run.violating))


def minimised[T](items: Sequence[T], attempt: Callable[[list[T]], list[T] | None]) -> list[T]:
    """Return a minimal part of a list that still passes a test. The part fails the test if any item is left out.

    `items` must pass the test. `attempt` tests a part: it returns None if the part fails, and otherwise the items that
    the test needed.

    Examples
    --------
    >>> minimised(range(100), lambda some: some if {17, 64} <= set(some) else None)
    [17, 64]
    """
    kept = list(items)
    size = max(len(kept) // 2, 1)
    while True:
        start = vain = 0
        while vain < len(kept):
            fewer = attempt(kept[:start] + kept[start + size :])
            if fewer is None:
                start, vain = start + size, vain + size
            else:
                kept, vain = fewer, 0
            if start >= len(kept):
                start = 0
                if size > 1:
                    break
        if size == 1:
            return kept
        size = max(min(size, len(kept)) // 2, 1)


def _minimised_by[T](
    group: Callable[[T], Hashable], items: list[T], attempt: Callable[[list[T]], list[T] | None]
) -> list[T]:
    """Return a part of a list that still passes a test. The part fails the test if any whole group is left out."""

    def of_groups(chosen: list[Hashable]) -> list[Hashable] | None:
        nonlocal items
        kept = set(chosen)
        fewer = attempt([item for item in items if group(item) in kept])
        if fewer is None:
            return None
        items = fewer
        return list(dict.fromkeys(map(group, fewer)))

    minimised(list(dict.fromkeys(map(group, items))), of_groups)
    return items


class _Run:
    """A run that violates a property. It can be repeated with other choices."""

    prompt = True

    def __init__(self, model: MessageModel, goal: str, watch: Callable[[Schedule], None] | None) -> None:
        scenario = model.scenario
        self.parties = model.party_setup.parties
        # do not search for the worst placement every time
        if len(model.traitors) and not scenario.conduct.adaptive:
            scenario = scenario.but(placement=Given.at(model.traitors.tolist(), model.network))
        self._make = type(model)
        self._scenario, self._seed, self._goal, self._watch = scenario, model.seed, goal, watch
        self._kept: list[Choice | Coin] | None = None

    def schedule(self, choices: Sequence[Choice | Coin]) -> Schedule:
        """Return the schedule with these choices. It ends when the property is violated."""
        return Schedule(tuple(choices), self.prompt, self._goal)

    def violating(self, choices: list[Choice | Coin]) -> list[Choice | Coin] | None:
        """Run the choices. Return the choices that were made before the violation; None if there is no violation."""
        schedule = self.schedule(choices)
        model = self._make(self._scenario, rng=self._seed, schedule=schedule, record=()).run()
        assert model.script is not None  # the run follows a schedule
        made = model.script.made if self._goal in model.verdict.violated else None
        self._kept = self._kept if made is None else made
        if self._watch is not None and self._kept is not None:
            self._watch(self.schedule(self._kept))
        return made


def _parties(choice: Choice | Coin) -> tuple[int, ...]:
    return (choice.node, choice.sender) if isinstance(choice, Choice) else (choice.node,)


# Groups of choices that are left out together: all messages to a party, all messages from a party, all messages from
# one party to another, and all copies of one message


def _recipient(choice: Choice | Coin) -> Hashable:
    return choice.node if isinstance(choice, Choice) and choice.sender >= 0 else None


def _sender(choice: Choice | Coin) -> Hashable:
    return choice.sender if isinstance(choice, Choice) else None


def _pair(choice: Choice | Coin) -> Hashable:
    return choice.node, _sender(choice)


def _content(choice: Choice | Coin) -> Hashable:
    return (choice.sender, choice.what) if isinstance(choice, Choice) else (choice.node, choice.key)


def _is_own(choice: Choice | Coin) -> bool:
    return isinstance(choice, Choice) and choice.sender == choice.node
