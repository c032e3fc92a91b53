"""Given the same traitors and initial opinions, `averaging` and its plain Mesa model agree run by run."""

from functools import cache
from random import Random

import numpy as np
import pytest
from accord import models

from .comparison import (
    CASE_RANGES,
    IGNORE_SETTING_WARNINGS,
    QUICK_CASES,
    Run,
    compare_runs,
    draw_network,
    find_traitors,
    load_plain_model,
    read_columns,
)

pytestmark = [pytest.mark.quick, IGNORE_SETTING_WARNINGS]

FAULTS = {
    "smaller degree": ("max(degree[self.node]", "min(degree[self.node]"),
    "silence goes unnoticed": ("self.model.f - silent_neighbours", "self.model.f"),
    "trims regardless of own opinion": ("quote < self.opinion and rank", "rank"),
    "stops early with traitors": ("SLOW_DRIFT = 1e-3", "SLOW_DRIFT = 1e-2"),
}


def draw_settings(random):
    return {
        "graph": draw_network(random, max_nodes=12),
        "f": random.choice([0, 0, 1, 2]),
        "weights": random.choice(["metropolis", "uniform"]),
        "traitors": random.randint(0, 3),
        "conduct": random.choice(["stubborn", "silent"]),
        "lie": random.choice([None, 0.25, 2]),
        "tolerance": random.choice([1e-2, 1e-3, 1e-6]),
        "max_steps": random.choice([30, 300]),
    }


def translate_settings(settings):
    parameters = {
        name: settings[name] for name in ("weights", "traitors", "conduct", "tolerance", "max_steps")
    }
    parameters["network"] = settings["graph"]
    parameters["rule"] = f"w-msr(f={settings['f']})" if settings["f"] else "linear"
    if settings["conduct"] == "stubborn" and settings["lie"] is not None:
        parameters["conduct"] = f"stubborn(value={settings['lie']})"
    return parameters


@cache
def run_accord(case):
    random = Random(case)  # noqa: S311
    settings = draw_settings(random)
    parameters = translate_settings(settings)
    if random.random() < 0.3:  # equal opinions test how W-MSR breaks ties
        opinions = [random.randint(0, 4) / 4 for _ in settings["graph"]]
        parameters["initial"] = f"given(values={opinions})"

    model = models.Averaging(**parameters, rng=case)
    initial = model.opinions.tolist()
    columns = read_columns(model.run(), parameters, case)
    traitors = find_traitors(model)
    results = {
        "opinions": np.delete(model.opinions, traitors),
        "final_mean": columns["final_mean"],
        "steps": model.steps,
        "agreement": columns["agreement"] == "held",
        "validity": columns["validity"] != "violated",
    }
    return Run(settings, {"traitors": traitors, "opinions": initial}, results)


def repeat_run(plain, run):
    class Replay(plain.Averaging):
        def draw_traitors(self, count):
            assert len(run.inputs["traitors"]) == count
            return run.inputs["traitors"]

        def draw_opinion(self, node):
            return run.inputs["opinions"][node]

    model = Replay(**run.settings)
    model.run_model()
    return {
        "opinions": model.opinions,
        "final_mean": np.mean(model.opinions),
        "steps": model.steps,
        "agreement": model.has_agreed,
        "validity": model.is_valid,
    }


@pytest.mark.slow
@pytest.mark.parametrize("cases", CASE_RANGES)
def test_the_plain_model_repeats_the_runs_of_accord(cases):
    compare_runs(cases, run_accord, repeat_run, load_plain_model("averaging"))


@pytest.mark.slow
@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_caught(fault):
    faulty = load_plain_model("averaging", FAULTS[fault])
    with pytest.raises(AssertionError, match="differs from accord"):
        compare_runs(QUICK_CASES, run_accord, repeat_run, faulty)
