"""Released members of `Plan`."""

from collections.abc import Callable
from dataclasses import replace
from operator import attrgetter
from typing import Any

from ...experiments.designs import plan_cautions, plan_notes
from ...experiments.designs.plan import Plan
from ...experiments.designs.wording import build_wording
from ...experiments.executors import scheduling
from ...models.networks.network import Network

_FIELDS = {
    "checked": "points.scenarios",
    "speaking": "points.speakers",
    "warnings": "points.cautions",
    "resized": "points.resized",
    "drawn": "points.drawn",
    "opened": "history.opened",
    "former": "history.build_former",
    "unseated": "history.unseated",
    "reach": "origin.reach",
}

checked = property(attrgetter("points.scenarios"))
speaking = property(attrgetter("points.speakers"))
warnings = property(attrgetter("points.cautions"))
resized = property(attrgetter("points.resized"))
drawn = property(attrgetter("points.drawn"))
opened = property(attrgetter("history.opened"))
former = property(attrgetter("history.build_former"))
unseated = property(attrgetter("history.unseated"))
reach = property(attrgetter("origin.reach"))
input_factors = property(attrgetter("inputs.factors"))

# these methods are now functions, which take the plan as their first argument
notes = plan_notes.list_scenario_notes
warn_of_settings = plan_cautions.warn_of_settings
blocks = scheduling.split_into_blocks
waits = scheduling.compute_threaded_run_mask


def files(plan: Plan) -> dict[str, str]:
    """Call `Plan.inputs.hash_files`."""
    return plan.inputs.hash_files()


def networks(plan: Plan) -> list[str]:
    """Call `Plan.inputs.describe_networks_files_and_tables`."""
    return plan.inputs.describe_networks_files_and_tables()


def made(plan: Plan) -> list[Network]:
    """Call `Plan.inputs.list_in_memory_networks_and_tables`."""
    return plan.inputs.list_in_memory_networks_and_tables()


def create_plan(today: Callable[..., None], plan: Plan, *values: Any, **named: Any) -> None:
    """Initialise a plan, and put each former field into the object that holds it today."""
    if "remarks" in named:
        named["origin"] = named.pop("remarks")
    moved = {path: named.pop(name) for name, path in _FIELDS.items() if name in named}
    today(plan, *values, **named)
    for path, value in moved.items():
        holder, name = path.split(".")
        object.__setattr__(plan, holder, replace(getattr(plan, holder), **{name: value}))


def collect_user_labels_of_levels(plan: Plan, unsized: object, sources: object) -> dict[str, Any]:
    """Return the wording of a plan, whose levels now carry their labels."""
    return build_wording(plan.design)
