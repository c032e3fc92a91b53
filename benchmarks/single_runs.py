"""A single run of each core model, compared with the same run in a sweep.

A sweep passes its seeds to `run_many`. The baseline is this method with one seed, which leaves out the fixed cost of a
sweep. With many seeds, some models also share the cost of each step between their runs. Both sides are accord, so they
share one process. They alternate 200 times, and their least times count.
"""

from collections.abc import Iterator
from functools import partial
from typing import Any

from accord.models import models
from accord.models.seeds import Seed

from ._timing import fastest

SEED = Seed(1)
CONDUCTS = {
    "averaging": "extreme",
    "price-ledger": "misreport",
    "negotiation": "bluff",
    "market": "bluff",
    "generals": "equivocating",
    "servers": "silent",
}


def _run_alone(name: str, scenario: Any) -> Any:
    return models[name](scenario, rng=SEED).run().recorded()


def _run_as_in_sweep(name: str, scenario: Any) -> Any:
    return models[name].run_many(scenario, [SEED])[0]


def measure() -> Iterator[str]:
    for name, conduct in CONDUCTS.items():
        for settings in ({"traitors": 0}, {"traitors": 1, "conduct": conduct}):
            scenario = models[name].Scenario(**settings)
            alone = partial(_run_alone, name, scenario)
            in_sweep = partial(_run_as_in_sweep, name, scenario)
            assert repr(alone().run) == repr(in_sweep().run)
            single, swept = fastest(200, alone, in_sweep)
            yield f"{name} with {settings}: {single / swept:.2f} times as long (baseline {1000 * swept:.3g} ms)"
