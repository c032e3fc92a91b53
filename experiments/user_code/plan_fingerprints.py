"""The fingerprints of a plan's builders, taken without traces in the user's values. See `built_parts.py`."""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from math import inf

from ...core.errors import InputError
from ..designs.plan import Plan
from ..executors.interrupting import interrupted_after
from ..folders.manifest_keys import Manifest
from .built_parts import list_changed_builders

__all__ = ["describe_changed_builds", "take_fingerprints"]

_EXAMPLES = 4
_MAX_BUILDERS_WITH_ALL_EXAMPLES = 10  # of more builders, one example each shows a change of their class


def take_fingerprints(plan: Plan, time_limit: float | None) -> dict[str, list[str]]:
    """Return the fingerprints for a session, by the keys of their builders."""
    builders = plan.points.builders
    examples = _EXAMPLES if len(builders) <= _MAX_BUILDERS_WITH_ALL_EXAMPLES else 1
    fingerprints = {}
    with _undo_draws(plan), _stop_at_limit(time_limit):
        for key, builder in builders.items():
            fingerprints[key] = builder.list_fingerprints(examples)
    return fingerprints


def describe_changed_builds(manifest: Manifest, plan: Plan, time_limit: float | None) -> list[str]:
    """Return a phrase such as "what lattice builds" for the first builder that has changed; none if none has."""
    labels = []
    with _undo_draws(plan), _stop_at_limit(time_limit):
        labels = list_changed_builders(manifest, plan.points.builders.values())
    return [f"what {label} builds" for label in labels[:1]]


@contextmanager
def _undo_draws(plan: Plan) -> Iterator[None]:
    """Restore the user's generators and counters after a block that draws examples, which no run needs."""
    if not any(builder.is_random for builder in plan.points.builders.values()):
        yield
        return

    before = plan.search_code()
    restore = before.snapshot()
    yield
    restore(before.changes(plan.search_code()))


@contextmanager
def _stop_at_limit(time_limit: float | None) -> Iterator[None]:
    """End the block quietly after the time that a run may take. The runs then report the slow part."""
    is_limited = time_limit is not None and time_limit < inf
    with (
        suppress(InputError),
        interrupted_after(time_limit or 0, "too slow") if is_limited else nullcontext(),
    ):
        yield
