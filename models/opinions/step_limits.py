"""The default step limit: which runs go on after the usual 1,000 steps.

Linear averaging on fixed links comes to rest, however slowly. If such a run were cut off, a slow network would look
resilient, because the lies have not yet spread. Every 1,000 steps, the batch therefore asks which of these runs go on.
W-MSR gets the same limit, so that the two rules can be compared. `solving` has the rest of a linear run that is still
too slow.
"""

__all__ = ["USUAL_LIMIT", "should_extend_run_with_traitors", "should_extend_run_without_traitors"]

USUAL_LIMIT = 1_000

_MAX_STEPS_WITHOUT_TRAITORS = 50_000
_MAX_STEPS_WITH_TRAITORS = 100_000  # their runs must pass a stricter test for rest
_MAX_TRAJECTORY_SIZE = 10_000_000  # number of opinions; more could take too much time or memory
_STEPS_OF_CONSTANT_LIE = 500  # a lie that has lasted so long counts as constant


def should_extend_run_without_traitors(steps: int, opinions: int, expected_steps: float) -> bool:
    """Return whether a run of so many opinions goes on after `steps`, if theory expects it to take `expected_steps`."""
    if steps > USUAL_LIMIT:
        return steps < _MAX_STEPS_WITHOUT_TRAITORS
    return expected_steps <= min(_MAX_STEPS_WITHOUT_TRAITORS, _MAX_TRAJECTORY_SIZE // opinions)


def should_extend_run_with_traitors(steps: int, opinions: int, last_step_with_new_lie: int) -> bool:
    """Return whether the lies are constant, and a run of so many opinions can afford another 1,000 steps.

    >>> [should_extend_run_with_traitors(steps, opinions=4_000, last_step_with_new_lie=1) for steps in (1_000, 2_000)]
    [True, False]
    """
    are_lies_constant = steps - last_step_with_new_lie >= _STEPS_OF_CONSTANT_LIE
    most = min(_MAX_STEPS_WITH_TRAITORS, _MAX_TRAJECTORY_SIZE // opinions)
    return are_lies_constant and steps + USUAL_LIMIT <= most
