"""The fingerprints of a plan's builders, within the time limit of a run. See `user_code/built_parts.py`."""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress

from ...core.errors import InputError
from ..folders.manifest_keys import Manifest
from ..plans.plan import Plan
from ..stored_code.fingerprints import list_changed_builders
from .interrupting import interrupted_after

__all__ = ["list_changed_builds", "take_fingerprints"]

_EXAMPLES = 4
_MAX_BUILDERS_WITH_ALL_EXAMPLES = 10  # of more builders, one example each shows a change of their class


def take_fingerprints(plan: Plan, time_limit: float | None) -> dict[str, list[str]]:
    """Return the fingerprints for a session, by the keys of their builders."""
    builders = plan.points.builders
    examples = _EXAMPLES if len(builders) <= _MAX_BUILDERS_WITH_ALL_EXAMPLES else 1
    fingerprints = {}
    with _stop_at_limit(time_limit):
        for key, builder in builders.items():
            fingerprints[key] = builder.list_fingerprints(examples)
    return fingerprints


def list_changed_builds(manifest: Manifest, plan: Plan, time_limit: float | None) -> list[str]:
    """Return the labels of the parts that now build something else than for the runs in a folder."""
    labels = []
    with _stop_at_limit(time_limit):
        for builder in plan.points.builders.values():
            changed = list_changed_builders(manifest, [builder])
            # a part that draws from a generator of its own builds something else each time, without any edit
            if changed and builder.list_fingerprints(_EXAMPLES) == builder.list_fingerprints(_EXAMPLES):
                labels += changed
    return labels


@contextmanager
def _stop_at_limit(time_limit: float | None) -> Iterator[None]:
    """End the block quietly after the time that a run may take. The runs then report the slow part."""
    with suppress(InputError), interrupted_after(time_limit) if time_limit else nullcontext():
        yield
