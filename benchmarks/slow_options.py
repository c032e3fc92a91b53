"""The options that make a run of a core model more than five times slower.

Each model has a baseline with one traitor. One setting changes at a time: each entry of each catalogue with its default
parameters, the other kinds of network, each switch, and each detail that can be recorded. A setting that the model
refuses is left out, and so are language models, persons and NegMAS. Each call has new seeds, so that it cannot gain
from the networks of an earlier one. The steps and messages of the runs show how much of the time is further work.
"""

import logging
import warnings
from collections.abc import Iterator
from itertools import count
from statistics import fmean
from time import process_time
from typing import Any, NamedTuple

from accord import InputError
from accord.core.fields import list_entry_names
from accord.models import models
from accord.models.seeds import Seed

SLOW = 5
RUNS = 5
LEAST_SECONDS = 0.2
OUTSIDE_PARTS = {"language-model", "person", "negmas"}
BASELINES: dict[str, dict[str, Any]] = {
    "averaging": {"network": "complete(n=36)", "rule": "w-msr", "conduct": "extreme", "max_steps": 1000},
    "price-ledger": {"network": "complete(n=36)", "mechanism": "averaging", "conduct": "forging", "pairs": 3},
    "negotiation": {"network": "torus(rows=6, columns=6)", "domain": "trade", "conduct": "bluff"},
    "market": {"trader": "zip", "conduct": "bluff"},
    "generals": {"network": "complete(n=10)", "conduct": "forging", "f": 1, "max_steps": 1000},
    "servers": {"network": "complete(n=7)", "conduct": "silent", "f": 1, "max_steps": 1000},
}
NETWORKS = (
    "complete(n={})",
    "ring(n={})",
    "star(n={})",
    "barabasi-albert(n={}, m=3)",
    "watts-strogatz(n={}, k=4, p=0.2)",
)
NUMBERS = {
    "break_off": 0.01,
    "capacity": 1,
    "resends": 3,
    "accidents": 0.1,
    "tax": 0.1,
    "liars": 1,
    "service": 0.1,
}
_seeds = count()


class Cost(NamedTuple):
    """The means of some runs."""

    seconds: float
    steps: float
    messages: float


def _list_changes(model: Any, baseline: Any) -> Iterator[dict[str, Any]]:
    for name, field in model.Scenario.model_fields.items():
        if name == "network":
            parties = model(baseline, rng=1).network.n
            yield from ({name: network.format(parties)} for network in NETWORKS)
        elif list_entry_names(field):
            yield from ({name: entry} for entry in model.Scenario.choices(name) if entry not in OUTSIDE_PARTS)
        elif field.annotation is bool:
            yield {name: not getattr(baseline, name)}
        elif name in NUMBERS:
            yield {name: NUMBERS[name]}
    for detail in ("parties", "trajectories", *model.frame_outcomes):
        yield {"record": detail}


def _run_new_seeds(model: Any, scenario: Any, record: list[str]) -> list[Any]:
    return model.run_many(scenario, [Seed(next(_seeds)) for _ in range(RUNS)], record)


def _measure_cost(model: Any, settings: dict[str, Any]) -> Cost:
    record = ["steps", settings.pop("record", "steps")]
    scenario = model.Scenario(**settings)
    model.run_many(scenario, [Seed(next(_seeds))], record)  # it imports and compiles

    rows: list[Any] = []
    start = process_time()
    while process_time() - start < LEAST_SECONDS:
        rows += [finished.run for finished in _run_new_seeds(model, scenario, record)]
    seconds = (process_time() - start) / len(rows)
    return Cost(seconds, fmean(row["steps"] for row in rows), fmean(row.get("messages") or 0 for row in rows))


def _describe_change(change: dict[str, Any], cost: Cost, baseline: Cost) -> str:
    work = f"{cost.steps / baseline.steps:.1f} times the steps"
    if baseline.messages:
        work += f" and {cost.messages / baseline.messages:.1f} times the messages"
    return f"{change}: {cost.seconds / baseline.seconds:.0f} times as long, for {work}"


def measure() -> Iterator[str]:
    warnings.simplefilter("ignore")
    logging.disable(logging.WARNING)
    for name, given in BASELINES.items():
        model = models[name]
        settings = {"traitors": 1, **given}
        baseline = _measure_cost(model, dict(settings))
        yield f"{name} with {settings}: {1000 * baseline.seconds:.2g} ms"

        for change in _list_changes(model, model.Scenario(**settings)):
            try:
                cost = _measure_cost(model, settings | change)
            except InputError:
                continue
            if cost.seconds > SLOW * baseline.seconds:
                yield f"{name} with {_describe_change(change, cost, baseline)}"
