"""The limit of rounds in `spread`, and what happens to entries that have not settled by then."""

from numbers import Integral

from ...core.cautions import Caution
from ...core.errors import InputError, quote_value
from ..dissemination.history import History
from ..dissemination.solving import solve_unsettled_ledgers
from ..dissemination.task import Task
from ..mesa_model.cautions import get_caution_counts
from .state import SocietyState

__all__ = ["choose_round_limit", "end_unsettled_spread"]

_DEFAULT_LIMIT = 2_000
_FIX = "give a limit of rounds, as in spread(..., max_steps=20_000)"


def choose_round_limit(max_steps: object) -> int:
    """Return the given limit, or the default for None. Raises InputError if it is no positive integer."""
    if max_steps is None:
        return _DEFAULT_LIMIT
    if isinstance(max_steps, bool) or not isinstance(max_steps, Integral) or int(max_steps) < 1:
        raise InputError(f"max_steps={quote_value(max_steps)} is not a positive integer", _FIX)
    return int(max_steps)


def end_unsettled_spread(society: SocietyState, task: Task, history: History, max_steps: int | None) -> None:
    """Warn at the user's limit. At the default limit, solve for the state of rest, or else raise InputError."""
    finding = (
        f"spread has stopped after {history.clock:,} rounds, before the entries of mechanism={task.mechanism} "
        "had settled"
    )
    if max_steps is None:
        solve_unsettled_ledgers(task, history)
        if not history.is_solved:
            raise InputError(finding, _FIX)
        return

    caution = Caution(
        finding,
        fix="use a greater max_steps, more witnesses, more links or a faster channel",
        plain="the spreading of a price reached its limit of rounds before the entries had settled",
    )
    get_caution_counts(society).tell("spread", caution)
