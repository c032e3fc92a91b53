"""Opinion rules with random meetings, bounded confidence and traitors, compared with numpy and NDlib."""

import time
from collections.abc import Callable, Iterator
from importlib import import_module
from importlib.util import find_spec

import numpy as np
from accord.agents.conducts import conducts
from accord.agents.opinions.rules import rules
from accord.agents.opinions.rules.hegselmann_krause import HegselmannKrause
from accord.core.compiled import is_fast
from accord.models.networks import network
from accord.models.networks.schemes import schemes
from accord.models.opinions.engine import Opinions
from accord.models.opinions.setup import Setting


def _medians(*tasks: Callable[[], object], repetitions: int = 5) -> list[float]:
    """Return the median processor time of each task. The tasks take turns, so the machine affects them equally."""
    times: list[list[float]] = [[] for _ in tasks]
    for _ in range(repetitions + 1):
        for task, found in zip(tasks, times, strict=True):
            start = time.process_time()
            task()
            found.append(time.process_time() - start)
    return [sorted(found[1:])[repetitions // 2] for found in times]


def _engine(spec: str, rule: str) -> Opinions:
    graph = network(spec, rng=1)
    generators = [np.random.default_rng(seed) for seed in range(3)]
    opinions = generators[0].random(graph.n)
    matrix = schemes.choose("metropolis").matrix(graph)
    setting = Setting(graph, matrix, opinions, np.zeros(0, dtype=np.intp), *generators[1:])
    return Opinions([setting], rules.choose(rule), conducts.choose("silent"))


def _ndlib(name: str, **parameters: float) -> Callable[[], object]:
    """Return the iteration of a model of NDlib with 10,000 parties and 10 neighbours for each."""
    import networkx as nx
    from ndlib.models import ModelConfig, opinions

    model = getattr(opinions, name)(nx.random_regular_graph(10, 10_000, seed=1))
    settings = ModelConfig.Configuration()
    for parameter, value in parameters.items():
        settings.add_model_parameter(parameter, value)
    model.set_initial_status(settings)
    model.iteration()  # the first iteration only returns the initial opinions
    iteration: Callable[[], object] = model.iteration
    return iteration


def _compared() -> Iterator[str]:
    """Compare the updates of 10,000 parties with NDlib.

    An iteration of both models of NDlib computes as many updates as there are parties. `HKModel` keeps only the last of
    them, but each one counts here.
    """
    n = 10_000
    for rule, updates, name, parameters in (
        ("hegselmann-krause", n, "HKModel", {"epsilon": 0.2}),
        ("deffuant(meetings=100000)", 10 * n, "AlgorithmicBiasModel", {"epsilon": 0.2, "gamma": 0.0}),
    ):
        engine, iteration = _engine(f"random-regular(n={n}, d=10)", rule), _ndlib(name, **parameters)

        def steps(engine: Opinions = engine) -> None:
            for _ in range(30):
                engine.step(1)

        ours, theirs = _medians(steps, iteration, repetitions=3)
        ours, theirs = ours / (30 * updates), theirs / n
        yield (
            f"{rule}, 10,000 parties with 10 neighbours: {1e6 * ours:.3f} µs for an update, {theirs / ours:.0f} times "
            f"as fast as {name} of NDlib (target at least 1,000)"
        )


def measure() -> Iterator[str]:
    numba = "with" if is_fast() else "without"
    if is_fast():
        import_module("numba")  # otherwise, the first steps would not use compiled loops
    opinions = np.random.default_rng(1).random(1_000_000)
    ranked, rule = np.sort(opinions), HegselmannKrause(epsilon=0.1)
    step, sort = _medians(lambda: rule.on_complete_network(ranked), lambda: np.sort(opinions))
    yield (
        f"Hegselmann-Krause, 1,000,000 parties that all hear each other: {1000 * step:.0f} ms for a step, "
        f"{step / sort:.1f} times numpy.sort {numba} numba (target at most 3 with numba, and 8 without)"
    )
    gossip = _engine("random-regular(n=100000, d=10)", "pairwise-gossip")
    (seconds,) = _medians(lambda: gossip.step(1))
    yield f"Gossip, 100,000 parties: {0.1 / seconds:.1f} million exchanges a second (target at least 5)"
    resilient = _engine("random-regular(n=1000000, d=10)", "w-msr(f=1)")
    matrix, state = resilient._settings[0].matrix, resilient.now[:, 0].copy()
    step, product = _medians(lambda: resilient.step(1), lambda: matrix @ state, repetitions=3)
    yield (
        f"W-MSR, 1,000,000 parties with 10 neighbours: {1000 * step:.0f} ms for a step, {step / product:.1f} times the "
        "sparse product (target at most 12)"
    )
    if find_spec("ndlib") is None:
        yield 'NDlib is not installed: pip install -e ".[bench]"'
    else:
        yield from _compared()
