"""A single run of each core model, compared with the same run in a sweep.

A sweep passes its seeds to `run_many`. The baseline is this method with one seed, which leaves out the fixed cost of a
sweep. With many seeds, some models also share the cost of each step between their runs.
"""

from collections.abc import Iterator
from functools import partial
from typing import Any

from accord.models import models
from accord.models.seeds import Seed

from ._turns import Work, compare_times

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
            yield compare_times(f"{name} with {settings}", Work(alone), Work(in_sweep))
