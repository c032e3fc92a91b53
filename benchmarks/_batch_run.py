"""Call `mesa.batch_run` so that it does the same work in all versions of Mesa."""

import inspect
from collections.abc import Callable
from typing import Any

import mesa

__all__ = ["run_batch"]

# Mesa 3.3, whose `batch_run` has no `rng`, makes one step more than `max_steps`.
_EXTRA_STEPS = 0 if "rng" in inspect.signature(mesa.batch_run).parameters else 1


def run_batch(
    create_model: Callable[[int], Any], runs: int, steps: int, **options: Any
) -> list[dict[str, Any]]:
    """Return the rows of `mesa.batch_run`. `create_model` gets the number of each run."""
    return mesa.batch_run(
        lambda run, rng=None: create_model(run),  # Mesa 3.5 passes `rng` even to models that do not take it
        {"run": range(runs)},
        max_steps=steps - _EXTRA_STEPS,
        display_progress=False,
        **options,
    )
