"""Call `mesa.batch_run` with a function that creates the models."""

from collections.abc import Callable
from typing import Any

import mesa

__all__ = ["run_batch"]


def run_batch(
    create_model: Callable[[int], Any], runs: int, steps: int, **options: Any
) -> list[dict[str, Any]]:
    """Return the rows of `mesa.batch_run`. `create_model` gets the number of each run."""
    return mesa.batch_run(
        lambda run, rng=None: create_model(run),  # Mesa passes `rng` even to models that do not take it
        {"run": range(runs)},
        max_steps=steps,
        display_progress=False,
        **options,
    )
